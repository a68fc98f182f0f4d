# Nodes find each other through DNS, so Murmur needs no Kubernetes permissions and gets no API token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: murmur
automountServiceAccountToken: false
