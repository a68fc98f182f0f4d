# Gives each pod a stable DNS name even before the pod is ready, because pods must reach each other to become ready.
apiVersion: v1
kind: Service
metadata:
  {{- include "murmur.metadata" (list . "-headless") | nindent 2 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
  ports:
    - name: peer
      port: 7355
      targetPort: peer
    - name: redis
      port: 7379
      targetPort: redis
    - name: http
      port: 7380
      targetPort: http
---
# The service for clients, which selects only ready pods.
apiVersion: v1
kind: Service
metadata:
  {{- include "murmur.metadata" (list . "") | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
  ports:
    - name: redis
      port: 7379
      targetPort: redis
    - name: http
      port: 7380
      targetPort: http
    - name: single
      port: 6379
      targetPort: single
    - name: sentinel
      port: 26379
      targetPort: sentinel
