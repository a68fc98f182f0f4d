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
      appProtocol: tcp
    - name: redis
      port: 7379
      targetPort: redis
      appProtocol: tcp
    - name: http
      port: 7380
      targetPort: http
      appProtocol: tcp
    - name: links
      port: 7356
      targetPort: links
      appProtocol: tcp
    - name: single
      port: 7378
      targetPort: single
      appProtocol: tcp
    - name: sentinel
      port: 26379
      targetPort: sentinel
      appProtocol: tcp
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
  {{- with .Values.service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  {{- with .Values.service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  selector:
    {{- include "murmur.selector" . | nindent 4 }}
  ports:
    {{- $numbers := dict "redis" 7379 "http" 7380 "single" 6379 "sentinel" 26379 }}
    {{- range include "murmur.servicePorts" . | fromJsonArray }}
    - name: {{ . }}
      port: {{ get $numbers . }}
      targetPort: {{ . }}
      appProtocol: tcp
    {{- end }}
