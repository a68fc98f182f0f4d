# A nightly backup of the running cluster to a volume, and jobs to rehearse and restore it. See k8s/kustomize.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - volume.yaml
  - job.yaml
  - restore.yaml
  - rehearsal.yaml
images:
  - name: murmur
    newTag: 0.8.0-SNAPSHOT
