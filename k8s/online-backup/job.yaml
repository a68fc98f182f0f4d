# Backs up the running cluster every night, and then keeps the 14 newest backups. It stops no pod.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: murmur-online-backup
spec:
  schedule: "17 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # 20 hours. A pod that hangs or stays pending would otherwise prevent all later backups.
      activeDeadlineSeconds: 72000
      # A retry skips the data that an earlier attempt has already uploaded.
      backoffLimit: 3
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
          initContainers:
            - name: backup
              image: murmur
              imagePullPolicy: IfNotPresent
              args:
                - backup
                - --to=/backup/murmur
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
          containers:
            - name: prune
              image: murmur
              imagePullPolicy: IfNotPresent
              args:
                - backup
                - --prune=/backup/murmur
                - --keep=14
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
            - name: tls
              secret:
                secretName: murmur-tls
                items:
                  - key: ca.crt
                    path: ca.crt
            - name: tmp
              emptyDir:
                sizeLimit: 256Mi
