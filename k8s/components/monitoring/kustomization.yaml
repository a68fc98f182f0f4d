# Adds monitoring. Requires the Prometheus operator, and Grafana with its dashboard sidecar.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - service-monitor.yaml
  - alerts.yaml
configMapGenerator:
  - name: murmur-dashboard
    files:
      - murmur.json
    options:
      disableNameSuffixHash: true
      labels:
        grafana_dashboard: "1"
