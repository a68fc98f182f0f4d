# Each pod reports only its own metrics. Prometheus therefore scrapes all pods, ready or not, through the headless
# service.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: murmur
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: murmur
      app.kubernetes.io/component: nodes
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      scheme: https
      tlsConfig:
        ca:
          secret:
            name: murmur-tls
            key: ca.crt
        serverName: murmur
      basicAuth:
        username:
          name: murmur-metrics
          key: username
        password:
          name: murmur-metrics
          key: password
