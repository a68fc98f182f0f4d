# Turns off certificates and users. List this component after components/monitoring.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: statefulset.yaml
  - target:
      kind: ServiceMonitor
      name: murmur
    patch: |
      - op: remove
        path: /spec/endpoints/0/scheme
      - op: remove
        path: /spec/endpoints/0/tlsConfig
      - op: remove
        path: /spec/endpoints/0/basicAuth
configMapGenerator:
  - name: murmur-config
    behavior: merge
    files:
      - security.conf
