apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: evidenced
  labels:
    app.kubernetes.io/name: evidenced
    app.kubernetes.io/instance: evidenced
spec:
  # The store is one directory of one daemon. For several daemons there is deploy/kubernetes/mongodb.
  replicas: 1
  serviceName: evidenced
  selector:
    matchLabels:
      app.kubernetes.io/name: evidenced
      app.kubernetes.io/instance: evidenced
  template:
    metadata:
      labels:
        app.kubernetes.io/name: evidenced
        app.kubernetes.io/instance: evidenced
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8081"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false # their variables would begin as the options do
      terminationGracePeriodSeconds: 45 # the daemon ends itself after 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: evidenced
          image: evidenced:1.0.0
          env:
            - name: EVIDENCED_MEMORY_MIB
              valueFrom:
                resourceFieldRef:
                  resource: limits.memory
                  divisor: 1Mi
          envFrom:
            - configMapRef:
                name: evidenced
          ports:
            - name: http
              containerPort: 8080
            - name: admin
              containerPort: 8081
          startupProbe: # a start reads the store's log; half an hour is more than the longest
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
            failureThreshold: 8 # a brief outage gets the daemon's own retryable problem, not the proxy's error
          # A store that is down does not fail it, as a restart would not bring it back; nor do clients that take up all the
          # connections there are for them: this port has its own.
          livenessProbe:
            httpGet:
              path: /livez
              port: admin
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /data
            - name: jwks # a directory, so that new keys arrive; the daemon watches the file
              mountPath: /etc/evidenced/jwks
              readOnly: true
        # Daily, into /data/backups. Copy them elsewhere too: docs/operating/backups.md.
        - name: backup
          image: evidenced:1.0.0
          command:
            - sh
            - -c
            - "trap exit TERM; while :; do if evidenced-backup 14; then sleep 1d; else sleep 10m; fi & wait; done"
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
      volumes:
        - name: jwks
          configMap:
            name: evidenced-jwks
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 20Gi
