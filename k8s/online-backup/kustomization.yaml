# A nightly backup of the running cluster to a volume, and a job to restore it. See k8s/kustomize.md for the setup.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - volume.yaml
  - job.yaml
  - restore.yaml
images:
  - name: murmur
    newTag: 0.8.0-SNAPSHOT
