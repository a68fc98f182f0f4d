# A nightly backup of the running cluster to a volume. k8s/README.md says how to set it up.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - volume.yaml
  - job.yaml
images:
  - name: murmur
    newTag: 0.1.0
