{{/* The environment of a lock node. Its name is the pod's. */}}
{{- define "evidenced.lockEnvironment" -}}
{{- $name := include "evidenced.name" . -}}
{{- $homes := list -}}
{{- range until (int .Values.replicas) -}}
{{- $homes = append $homes (printf "%s-%d=%s-%d.%s-peers:8082" $name . $name . $name) -}}
{{- end -}}
- name: EVIDENCED_LOCK_NODE
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: EVIDENCED_LOCK_HOMES
  value: {{ join "," $homes | quote }}
- name: EVIDENCED_LOCK_LISTEN
  value: 0.0.0.0:8082
- name: EVIDENCED_LOCK_CERT_FILE
  value: /etc/evidenced/locks/$(EVIDENCED_LOCK_NODE).crt
- name: EVIDENCED_LOCK_KEY_FILE
  value: /etc/evidenced/locks/$(EVIDENCED_LOCK_NODE).key
- name: EVIDENCED_LOCK_CA_FILE
  value: /etc/evidenced/locks/ca.crt
{{- end -}}
