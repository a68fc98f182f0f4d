# For programs that were written for Redis: the default namespace of a new cluster has a leader.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: statefulset.yaml
