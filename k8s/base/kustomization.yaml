apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service-account.yaml
  - services.yaml
  - statefulset.yaml
  - disruption-budget.yaml
labels:
  - includeSelectors: true
    includeTemplates: true
    pairs:
      app.kubernetes.io/name: murmur
# The generated name contains a hash of the content, so changing a setting triggers a rolling restart.
configMapGenerator:
  - name: murmur-config
    files:
      - murmur.conf
      - memory.conf
      - security.conf
images:
  - name: murmur
    newTag: 0.8.0-SNAPSHOT
