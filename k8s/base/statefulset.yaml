# A StatefulSet, because a node is its volume: the pod comes back under its name, with the data it answers for.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: murmur
spec:
  # Three or more. Before you lower it, let the last pods leave: see k8s/README.md.
  replicas: 3
  serviceName: murmur-headless
  # All at once: the first formation needs every node, so waiting for the first to be ready would wait for ever.
  podManagementPolicy: Parallel
  # A restarted pod must stay ready this long before the next one is restarted.
  minReadySeconds: 10
  updateStrategy:
    type: RollingUpdate
  # Volumes are deleted by a person who knows that the data lives elsewhere, and by nothing else.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    spec:
      serviceAccountName: murmur
      automountServiceAccountToken: false
      # Else the service named murmur would put variables named MURMUR_... into the pod, which Murmur reads as settings.
      enableServiceLinks: false
      # More than murmur.shutdown.limit.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          # Two nodes on one machine would lose their quorum with it. A spread constraint would allow that on two machines.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: murmur
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: murmur
      containers:
        - name: murmur
          image: murmur
          imagePullPolicy: IfNotPresent
          args: ["node", "--config", "/etc/murmur/murmur.conf"]
          env:
            - name: MURMUR_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # murmur.conf names the nodes with it, so that clients of other namespaces find them, too.
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: MURMUR_HEAP
              value: 1g
          ports:
            - name: redis
              containerPort: 7379
            - name: single
              containerPort: 7378
            - name: http
              containerPort: 7380
            - name: peer
              containerPort: 7355
          # Recovery of a long journal: up to ten minutes before anybody asks whether the process is alive.
          startupProbe:
            httpGet:
              path: /health/live
              port: http
              scheme: HTTPS
            periodSeconds: 5
            failureThreshold: 120
          # Of the process only, never of its peers.
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Of this node only: formed, caught up, accepting. Not "is there a quorum": else an outage would empty the service.
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          # Memory: what is asked for is what may be used. The heap, and as much again for RocksDB, buffers and threads.
          # No limit of CPU: a throttled node looks like a failed one.
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /etc/murmur
              readOnly: true
            - name: tls
              mountPath: /etc/murmur-tls
              readOnly: true
            - name: users
              mountPath: /etc/murmur-users
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: murmur-config
        # Both secrets are yours to create, see k8s/README.md.
        - name: tls
          secret:
            secretName: murmur-tls
            defaultMode: 0440
        - name: users
          secret:
            secretName: murmur-users
            defaultMode: 0440
        # RocksDB unpacks its native library there.
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 20Gi
