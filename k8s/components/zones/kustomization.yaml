# The pods spread evenly over three zones or more, for certain: the loss of a zone is the loss of one replica. A node whose
# zone is away waits for it, since its volume is there, too.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      name: murmur
    patch: |
      - op: test
        path: /spec/template/spec/topologySpreadConstraints/0/topologyKey
        value: topology.kubernetes.io/zone
      # Not on a machine that does not say which zone it is in.
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      # With fewer zones a pod waits rather than share one.
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/minDomains
        value: 3
      # A fourth pod shares a zone, so it gets no replicas until "murmur plan zone" has said which one.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: MURMUR_CLUSTER_JOIN_AT_ONCE
          value: "off"
