{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "evidenced.name" . }}
  labels:
    {{- include "evidenced.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "evidenced.selector" . | nindent 6 }}
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - ports:
        - port: http
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ .Values.networkPolicy.monitoringNamespace }}
      ports:
        - port: admin
  {{- $smtpServer := index .Values.options "smtp-server" }}
  {{- if or .Values.mongodb.uri .Values.tokens.jwks $smtpServer }}
  egress:
    {{- if or .Values.mongodb.uri .Values.tokens.jwks }}
    - ports:
        {{- if .Values.mongodb.uri }}
        - port: {{ .Values.mongodb.port }}
        {{- end }}
        {{- if .Values.tokens.jwks }}
        - port: {{ .Values.tokens.providerPort }}
        {{- end }}
        - port: 53 # names, wherever the cluster resolves them
          protocol: UDP
        - port: 53
          protocol: TCP
    {{- end }}
    {{- with $smtpServer }}
    - ports:
        - port: {{ regexFind "[0-9]+$" (regexFind ":[0-9]+$" .) | required "options.smtp-server must be HOST:PORT" }}
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    {{- end }}
  {{- else }}
  egress: []
  {{- end }}
{{- end }}
