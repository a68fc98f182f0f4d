apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "murmur.metadata" (list . "-config") | nindent 2 }}
data:
  {{- include "murmur.configFiles" . | nindent 2 }}
