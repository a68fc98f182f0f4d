# Requires an even spread of the pods over three or more zones, so that losing a zone loses only one replica. If a
# zone is down, its node waits for the zone to return, because its volume is in that zone.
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
      # Never schedule a pod on a machine that has no zone label.
      - op: replace
        path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
        value: DoNotSchedule
      # With fewer than three zones, a pod stays pending instead of sharing a zone.
      - op: add
        path: /spec/template/spec/topologySpreadConstraints/0/minDomains
        value: 3
      # A fourth pod shares a zone with another pod, so it gets no replicas until "murmur plan zone" has set its zone.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: MURMUR_CLUSTER_JOIN_AT_ONCE
          value: "off"
