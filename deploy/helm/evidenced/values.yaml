# helm install evidenced deploy/helm/evidenced -f my-values.yaml
#
# By default one daemon with a store of its own. With mongodb.uri, `replicas` daemons on that database.

fullnameOverride: "" # the name of the resources; empty: derived from the release

image:
  repository: evidenced
  tag: "" # empty: the chart's appVersion. To go back, set the previous release
  pullPolicy: "" # empty: Kubernetes' default
imagePullSecrets: [] # [{name: registry}]

# Authentication: the expected `iss` and `aud`, and the public keys. The ConfigMap holds
# jwks.json; new keys in it are loaded without a restart.
#   kubectl create configmap evidenced-jwks --from-file=jwks.json
tokens:
  issuer: https://login.example.org
  audience: evidenced
  jwksConfigMap: evidenced-jwks
  jwks: "" # discover, or a JWKS URL, replaces the ConfigMap
  providerPort: 443 # opened in the network policy when jwks is set

# The gateway's or ingress controller's addresses or networks, exempt from the per-address limit on failed authentication.
# The default lists all private networks; narrow it to yours.
trustedProxies: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, "fc00::/7"]

# Lets you go back to the last release without a backup, until you run `evidencectl upgrade activate`.
holdActivation: false

# Any other option of `evidenced --help`, by its name:
#   allowed-origins: https://review.example.org
options: {}

# Mail is set in `options`: smtp-server (whose port the network policy opens), smtp-from and smtp-user.
# This secret holds that user's `password`.
#   kubectl create secret generic evidenced-smtp --from-file=password
smtp:
  secret: evidenced-smtp

# The embedded store's volume, which also holds the full texts. With a size in Gi, those of one project may take half of it,
# and at most 20 GiB, unless you set the option project-files-max-mib.
# storageClass empty: the cluster's default.
storage:
  size: 20Gi
  storageClass: ""
  backupDays: 14 # how many days of daily backups /data/backups keeps

# Another store than the embedded one. The secret holds `password` and `ca.crt`.
#   uri: mongodb://evidenced@mongodb-0.mongodb,mongodb-1.mongodb/evidenced?replicaSet=rs0&authSource=admin&tls=true&tlsCAFile=/etc/evidenced/mongodb/ca.crt
#   kubectl create secret generic evidenced-mongodb --from-file=password --from-file=ca.crt
mongodb:
  uri: ""
  secret: evidenced-mongodb
  port: 27017 # what the NetworkPolicy lets through
  dataSize: 6Gi # each pod's local disk: 3Gi for uploads in progress, and 2 KB a study for its index

# Daemons, with mongodb.uri. The embedded store always has one.
replicas: 3

# Study locks across the replicas; see docs/api/locks.md. The secret holds ca.crt, and POD.crt and POD.key for each pod.
locks:
  enabled: false
  secret: evidenced-locks

service:
  type: ClusterIP
  port: 80
  # With mongodb.uri. ClientIP keeps a browser on one release during an upgrade. Choose None if your gateway or ingress has its own affinity.
  sessionAffinity: ClientIP

# Clients reach the API, the namespace of the monitoring the metrics; the daemon calls only the servers set above.
networkPolicy:
  enabled: true
  monitoringNamespace: monitoring

# docs/operating/operating.md, "Sizing", explains these values. The daemon takes its memory-mib from the limit,
# unless `options` sets it.
resources:
  requests:
    cpu: 250m
    memory: 512Mi
  limits:
    memory: 2Gi

podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
