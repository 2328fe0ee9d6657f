# Builds what indexes the database lacks over the records it holds, before an update whose changelog asks for it. It is no
# part of the kustomization; the image is that of the new version, and the daemons go on meanwhile:
#   kubectl replace --force -f deploy/kubernetes/mongodb/indexes.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/evidenced-indexes      kubectl logs job/evidenced-indexes: how far?
apiVersion: batch/v1
kind: Job
metadata:
  name: evidenced-indexes
spec:
  backoffLimit: 3
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels: # not the daemons': their service would send it requests
        app.kubernetes.io/name: evidenced-indexes
        app.kubernetes.io/part-of: evidenced
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: indexes
          image: evidenced:1.0.0
          args:
            - --build-indexes
          envFrom:
            - configMapRef:
                name: evidenced
          resources:
            requests:
              cpu: 50m
              memory: 64Mi
            limits:
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: mongodb
              mountPath: /etc/evidenced/mongodb
              readOnly: true
      volumes:
        - name: mongodb
          secret:
            secretName: evidenced-mongodb
            defaultMode: 0440
