apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: murmur
spec:
  template:
    spec:
      containers:
        - name: murmur
          env:
            - name: MURMUR_NAMESPACES_DEFAULT_PROTOCOL
              value: raft
