# A volume for backups, and a job that copies the volume of a stopped node. See k8s/kustomize.md for how to run it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - volume.yaml
  - job.yaml
images:
  - name: murmur
    newTag: 0.8.0-SNAPSHOT
