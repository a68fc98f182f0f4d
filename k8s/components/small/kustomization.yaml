# Runs three nodes on one small machine, with little memory. If the machine fails, all nodes fail.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../shared-machines
patches:
  - path: statefulset.yaml
configMapGenerator:
  - name: murmur-config
    behavior: merge
    files:
      - memory.conf
