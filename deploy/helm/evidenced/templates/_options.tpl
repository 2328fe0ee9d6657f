{{/* An option's name as a variable, and its value as a string. */}}
{{- define "evidenced.variable" -}}
EVIDENCED_{{ . | upper | replace "-" "_" }}
{{- end -}}

{{- define "evidenced.value" -}}
{{ kindIs "string" . | ternary . (int64 .) | quote }}
{{- end -}}
