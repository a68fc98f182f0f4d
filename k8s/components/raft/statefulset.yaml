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
            # Jedis and redis-py use their client-side caches only if the server has this name.
            - name: MURMUR_REDIS_SERVER_NAME
              value: redis
