{{/* The pod of both stores; deploy/kubernetes says why it is as it is. */}}
{{- define "evidenced.pod" -}}
metadata:
  labels:
    {{- include "evidenced.selector" . | nindent 4 }}
  annotations:
    prometheus.io/scrape: "true"
    prometheus.io/port: "8081"
    # Options are read at the start: a change of them is a new pod.
    checksum/options: {{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}
    {{- with .Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 45
  {{- with .Values.imagePullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  {{- if .Values.mongodb.uri }}
  topologySpreadConstraints:
    {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
    - topologyKey: {{ . }}
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "evidenced.selector" $ | nindent 10 }}
    {{- end }}
  {{- end }}
  {{- with .Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.affinity }}
  affinity:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: evidenced
      image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
      {{- with .Values.image.pullPolicy }}
      imagePullPolicy: {{ . }}
      {{- end }}
      {{- $takesMemoryLimit := not (hasKey (.Values.options | default dict) "memory-mib") }}
      {{- if or $takesMemoryLimit .Values.locks.enabled }}
      env:
      {{- end }}
      {{- if $takesMemoryLimit }}
        - name: EVIDENCED_MEMORY_MIB
          valueFrom:
            resourceFieldRef:
              resource: limits.memory
              divisor: 1Mi
      {{- end }}
      {{- if .Values.locks.enabled }}
        {{- include "evidenced.lockEnvironment" . | nindent 8 }}
      {{- end }}
      envFrom:
        - configMapRef:
            name: {{ include "evidenced.name" . }}
      ports:
        - name: http
          containerPort: 8080
        - name: admin
          containerPort: 8081
      startupProbe:
        httpGet:
          path: /startupz
          port: admin
        periodSeconds: 2
        failureThreshold: 900
      readinessProbe:
        httpGet:
          path: /readyz
          port: http
        periodSeconds: 5
        timeoutSeconds: 2
        failureThreshold: 8 # outlasts an election, during which all daemons are unready
      livenessProbe:
        httpGet:
          path: /livez
          port: admin
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 3
      resources:
        {{- toYaml .Values.resources | nindent 8 }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      volumeMounts:
        - name: data
          mountPath: /data
        - name: jwks
          mountPath: /etc/evidenced/jwks
          readOnly: true
        {{- if .Values.mongodb.uri }}
        - name: mongodb
          mountPath: /etc/evidenced/mongodb
          readOnly: true
        {{- end }}
        {{- if .Values.locks.enabled }}
        - name: locks
          mountPath: /etc/evidenced/locks
          readOnly: true
        {{- end }}
        {{- if include "evidenced.mountsSmtpSecret" . }}
        - name: smtp
          mountPath: /etc/evidenced/smtp
          readOnly: true
        {{- end }}
    {{- if not .Values.mongodb.uri }}
    - name: backup
      image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
      {{- with .Values.image.pullPolicy }}
      imagePullPolicy: {{ . }}
      {{- end }}
      command:
        - sh
        - -c
        - "trap exit TERM; while :; do if evidenced-backup {{ .Values.storage.backupDays | default 14 }}; then sleep 1d; else sleep 10m; fi & wait; done"
      resources:
        requests:
          cpu: 10m
          memory: 32Mi
        limits:
          memory: 512Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      volumeMounts:
        - name: data
          mountPath: /data
    {{- end }}
  volumes:
    {{- if .Values.locks.enabled }}
    - name: locks
      secret:
        secretName: {{ .Values.locks.secret }}
        defaultMode: 0440
    {{- end }}
    {{- if .Values.mongodb.uri }}
    - name: data
      emptyDir:
        sizeLimit: {{ .Values.mongodb.dataSize | default "6Gi" }}
    {{- end }}
    - name: jwks
      configMap:
        name: {{ .Values.tokens.jwksConfigMap }}
        {{- if .Values.tokens.jwks }}
        optional: true
        {{- end }}
    {{- if .Values.mongodb.uri }}
    - name: mongodb
      secret:
        secretName: {{ .Values.mongodb.secret }}
        defaultMode: 0440
    {{- end }}
    {{- if include "evidenced.mountsSmtpSecret" . }}
    - name: smtp
      secret:
        secretName: {{ .Values.smtp.secret }}
        defaultMode: 0440
    {{- end }}
{{- end -}}
