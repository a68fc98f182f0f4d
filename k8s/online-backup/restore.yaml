# Restores the newest backup into the running cluster, and overwrites no key. It never runs by itself:
# "kubectl create job murmur-restore --from=cronjob/murmur-restore" starts it.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: murmur-restore
spec:
  suspend: true
  # February 31 never comes, so resuming all CronJobs does not start a restore.
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      backoffLimit: 0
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
            - name: restore
              image: murmur
              imagePullPolicy: IfNotPresent
              args:
                - restore
                - --from=/backup/murmur
                - --address=murmur-0.murmur-headless.$(POD_NAMESPACE).svc:7380
                - --address=murmur-1.murmur-headless.$(POD_NAMESPACE).svc:7380
                - --address=murmur-2.murmur-headless.$(POD_NAMESPACE).svc:7380
                - --authorities=/etc/murmur-tls/ca.crt
              env:
                - name: POD_NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: MURMUR_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: murmur-backup
                      key: password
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
                - name: tls
                  mountPath: /etc/murmur-tls
                  readOnly: true
          volumes:
            - name: backup
              persistentVolumeClaim:
                claimName: murmur-online-backup
            - name: tls
              secret:
                secretName: murmur-tls
                items:
                  - key: ca.crt
                    path: ca.crt
            - name: tmp
              emptyDir:
                sizeLimit: 10Gi
