{{- /* Lock nodes need stable names and addresses, so they replace the Deployment with a StatefulSet. */}}
{{- if .Values.locks.enabled }}
{{- if not .Values.mongodb.uri }}{{ fail "locks.enabled is for mongodb.uri; the embedded store has locks without it" }}{{ end }}
{{- if gt (int .Values.replicas) 16 }}{{ fail "locks.enabled allows at most 16 replicas" }}{{ end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "evidenced.name" . }}-peers
  labels:
    {{- include "evidenced.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "evidenced.selector" . | nindent 4 }}
  ports:
    - name: locks
      port: 8082
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "evidenced.name" . }}
  labels:
    {{- include "evidenced.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "evidenced.name" . }}-peers
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "evidenced.selector" . | nindent 6 }}
  template:
    {{- include "evidenced.pod" . | nindent 4 }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "evidenced.name" . }}-peers
  labels:
    {{- include "evidenced.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "evidenced.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- range $direction, $peers := dict "ingress" "from" "egress" "to" }}
  {{ $direction }}:
    - ports:
        - port: 8082
      {{ $peers }}:
        - podSelector:
            matchLabels:
              {{- include "evidenced.selector" $ | nindent 14 }}
  {{- end }}
{{- end }}
{{- end }}
