# Makes the default namespace of a new cluster use raft, which suits applications written for Redis.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: statefulset.yaml
