apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: murmur-online-backup
spec:
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: 50Gi
