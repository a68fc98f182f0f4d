# Nodes find each other through DNS, so they need no Kubernetes permissions and get no API token.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "murmur.metadata" (list . "") | nindent 2 }}
automountServiceAccountToken: false
