# Replays the newest backup without the cluster, and records the success beside it. To run it every day, set "suspend"
# to false.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: murmur-rehearsal
spec:
  suspend: true
  schedule: "47 5 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 72000
      backoffLimit: 1
      template:
        metadata:
          labels:
            murmur/backup-claim: murmur-online-backup
        spec:
          # Only one machine can mount the claim. Kubernetes waives this rule if no pod with the label runs.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      murmur/backup-claim: murmur-online-backup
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
            - name: rehearsal
              image: murmur
              imagePullPolicy: IfNotPresent
              args:
                - backup
                - verify
                - /backup/murmur
                - --rehearse
              resources:
                requests:
                  cpu: 100m
                  memory: 1Gi
                limits:
                  memory: 1Gi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: ["ALL"]
              volumeMounts:
                - name: backup
                  mountPath: /backup
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: backup
              persistentVolumeClaim:
                claimName: murmur-online-backup
            - name: tmp
              emptyDir:
                sizeLimit: 10Gi
