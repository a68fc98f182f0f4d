# For fewer than three machines. Nodes share a machine if necessary, so losing that machine may stop the cluster.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      name: murmur
    patch: |
      - op: replace
        path: /spec/template/spec/affinity/podAntiAffinity
        value:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: murmur
