apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: murmur
spec:
  minReadySeconds: 2
  template:
    spec:
      containers:
        - name: murmur
          resources:
            requests:
              cpu: 100m
              memory: 768Mi
            limits:
              memory: 768Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 2Gi
