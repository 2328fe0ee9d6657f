# Puts a backup in the place of the store. It is no part of the kustomization; docs/operating/backups.md, "Restoring", has the steps:
#   kubectl scale statefulset/evidenced --replicas=0
#   sed s/2026-03-01T030000.000Z/BACKUP/ deploy/kubernetes/embedded/restore.yaml | kubectl replace --force -f -
#   kubectl wait --for=condition=complete --timeout=1h job/evidenced-restore && kubectl scale statefulset/evidenced --replicas=1
apiVersion: batch/v1
kind: Job
metadata:
  name: evidenced-restore
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 3600
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: restore
          image: evidenced:1.0.0
          envFrom:
            - configMapRef:
                name: evidenced
          env:
            - name: BACKUP
              value: /data/backups/2026-03-01T030000.000Z
          command:
            - sh
            - -ec
            # The daemon holds the lock until its store is closed, which may be half a minute after it was told to end, and none
            # can start while it is held here. The old store goes aside only once the backup has been opened, and is not deleted.
            - |
              exec 9</data
              if ! flock -n 9; then
                  echo "The daemon runs: waiting for its end." >&2
                  flock -w 60 9 || { echo "It still runs: scale it to 0 first." >&2; exit 1; }
              fi
              mkdir -p /data/restored
              [ ! -e /data/access-losses ] || ln -sf /data/access-losses /data/restored/
              evidenced --restore "$BACKUP" --data /data/restored --restored-access hold
              rm -f /data/restored/access-losses
              mv /data/store "/data/store-before-$(date -u +%Y%m%dT%H%M%SZ)"
              mv /data/restored/store /data/store
              rmdir /data/restored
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
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data-evidenced-0
