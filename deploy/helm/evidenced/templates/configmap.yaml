apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "evidenced.name" . }}
  labels:
    {{- include "evidenced.labels" . | nindent 4 }}
data:
  EVIDENCED_LISTEN: 0.0.0.0:8080
  EVIDENCED_ADMIN_LISTEN: 0.0.0.0:8081
  EVIDENCED_DATA: /data
  EVIDENCED_TOKEN_JWKS: {{ .Values.tokens.jwks | default "/etc/evidenced/jwks/jwks.json" | quote }}
  EVIDENCED_TOKEN_ISSUER: {{ .Values.tokens.issuer | quote }}
  EVIDENCED_TOKEN_AUDIENCE: {{ .Values.tokens.audience | quote }}
  EVIDENCED_TRUSTED_PROXIES: {{ join "," .Values.trustedProxies | quote }}
  {{- if .Values.mongodb.uri }}
  EVIDENCED_STORE: {{ .Values.mongodb.uri | quote }}
  EVIDENCED_STORE_PASSWORD_FILE: /etc/evidenced/mongodb/password
  {{- else if and (not (hasKey (.Values.options | default dict) "project-files-max-mib")) (regexMatch "^[1-9][0-9]*Gi?$" (toString .Values.storage.size)) }}
  EVIDENCED_PROJECT_FILES_MAX_MIB: {{ regexFind "^[0-9]+" .Values.storage.size | atoi | mul 512 | min 20480 | quote }}
  {{- end }}
  {{- if include "evidenced.mountsSmtpSecret" . }}
  EVIDENCED_SMTP_PASSWORD_FILE: /etc/evidenced/smtp/password
  {{- end }}
  {{- $options := deepCopy (.Values.options | default dict) }}
  {{- if .Values.holdActivation }}
  {{- $_ := set $options "activation" "hold" }}
  {{- end }}
  {{- range $name, $value := $options }}
  {{- if not (has $name ($.Files.Lines "option-names.txt")) }}
  {{- fail (printf "options.%s is not an option of evidenced %s. `evidenced --help` lists them." $name $.Chart.AppVersion) }}
  {{- end }}
  {{ include "evidenced.variable" $name }}: {{ include "evidenced.value" $value }}
  {{- end }}
