# The fields of the StatefulSet that Kubernetes cannot change, as the chart of release 0.5 rendered them.
serviceName: murmur-headless
podManagementPolicy: Parallel
selector:
  matchLabels:
    app.kubernetes.io/name: "murmur"
volumeClaimTemplates:
  - metadata:
      name: data
      labels:
        app.kubernetes.io/name: "murmur"
    spec:
      accessModes: ["ReadWriteOnce"]
      resources:
        requests:
          storage: 20Gi
