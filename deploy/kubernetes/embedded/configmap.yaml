# Every option of `evidenced --help` can stand here. They are read at the start: kubectl rollout restart after a change.
apiVersion: v1
kind: ConfigMap
metadata:
  name: evidenced
  labels:
    app.kubernetes.io/name: evidenced
    app.kubernetes.io/instance: evidenced
data:
  EVIDENCED_LISTEN: 0.0.0.0:8080
  EVIDENCED_ADMIN_LISTEN: 0.0.0.0:8081
  EVIDENCED_DATA: /data
  EVIDENCED_TOKEN_JWKS: /etc/evidenced/jwks/jwks.json
  EVIDENCED_TOKEN_ISSUER: https://login.example.org
  EVIDENCED_TOKEN_AUDIENCE: evidenced
  # Where the ingress controller's pods are: all who come through it share its address, and one's wrong tokens would keep the
  # others out. These are all private networks; yours is one of them.
  EVIDENCED_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,fc00::/7
  # Half of the volume in statefulset.yaml, so that the PDFs of one project cannot fill it.
  EVIDENCED_PROJECT_FILES_MAX_MIB: "10240"
