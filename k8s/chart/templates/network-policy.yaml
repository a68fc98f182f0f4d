{{- if .Values.networkPolicy.enabled -}}
# Restricts who can connect to the nodes. It does not restrict outgoing connections.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "murmur.metadata" (list . "") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    # Other nodes, and the commands that an operator runs in their pods.
    - from:
        - podSelector:
            matchLabels:
              {{- include "murmur.selector" . | nindent 14 }}
      ports: [{port: 7355}, {port: 7356}, {port: 7378}, {port: 7379}, {port: 7380}]
    # The chart's jobs.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: {{ quote .Release.Name }}
            matchExpressions:
              - {key: app.kubernetes.io/component, operator: In, values: [hook, test, backup, restore, follow]}
      ports: [{port: 7378}, {port: 7379}, {port: 7380}]
    # Redis clients.
    - from:
        {{- .Values.networkPolicy.clients | default (list (dict "podSelector" dict)) | toYaml | nindent 8 }}
      ports: [{port: 7378}, {port: 7379}, {port: 26379}]
    {{- /* A rule with an empty "from" would admit everyone. */}}
    {{- with .Values.networkPolicy.http }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports: [{port: 7380}]
    {{- end }}
{{- end }}
