# Mail, for either store. Edit the options and the port, list this directory under `components`, and store the password:
#
#     kubectl create secret generic evidenced-smtp --from-file=password
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: evidenced
      data:
        EVIDENCED_SMTP_SERVER: mail.example.org:587
        EVIDENCED_SMTP_FROM: reviews@example.org
        EVIDENCED_SMTP_USER: reviews
        EVIDENCED_SMTP_PASSWORD_FILE: /etc/evidenced/smtp/password
  - target:
      kind: NetworkPolicy
    patch: |
      - op: add
        path: /spec/egress/-
        value:
          ports: [{ port: 587 }, { port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  - target:
      kind: StatefulSet|Deployment
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: { name: smtp, mountPath: /etc/evidenced/smtp, readOnly: true }
      - op: add
        path: /spec/template/spec/volumes/-
        value: { name: smtp, secret: { secretName: evidenced-smtp, defaultMode: 288 } } # 0440
