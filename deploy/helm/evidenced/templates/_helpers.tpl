{{/* The release's name, with the chart's unless it says that already. */}}
{{- define "evidenced.name" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 52 | trimSuffix "-" -}}
{{- else if contains .Chart.Name .Release.Name -}}
{{- .Release.Name | trunc 52 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name .Chart.Name | trunc 52 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "evidenced.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "evidenced.labels" -}}
{{ include "evidenced.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end -}}

{{/* Not empty if the mail password comes from smtp.secret. */}}
{{- define "evidenced.mountsSmtpSecret" -}}
{{- if and (index .Values.options "smtp-user") (not (index .Values.options "smtp-password-file")) }}true{{ end }}
{{- end -}}
