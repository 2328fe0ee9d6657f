{{- if and .Values.mongodb.uri (not .Values.locks.enabled) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "evidenced.name" . }}
  labels:
    {{- include "evidenced.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    rollingUpdate: # the new one serves before an old one goes
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      {{- include "evidenced.selector" . | nindent 6 }}
  template:
    {{- include "evidenced.pod" . | nindent 4 }}
{{- end }}
