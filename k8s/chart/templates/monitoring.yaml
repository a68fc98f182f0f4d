{{- if .Values.monitoring.enabled -}}
{{- $labels := include "murmur.ownLabels" . | fromYaml -}}
{{- $labels = merge $labels .Values.monitoring.labels .Values.commonLabels -}}
{{- $metadata := dict "name" (include "murmur.name" .) "namespace" .Release.Namespace "labels" $labels -}}
# Each pod reports only its own metrics, so Prometheus scrapes all pods, ready or not, through the headless service.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.monitoring.interval }}
      {{- if .Values.tls.enabled }}
      scheme: https
      tlsConfig:
        ca:
          {{- $trust := include "murmur.trust" . | fromJson }}
          {{ $trust.kind }}:
            name: {{ quote $trust.name }}
            key: {{ quote $trust.key }}
        serverName: {{ include "murmur.name" . }}
      {{- end }}
      {{- if .Values.auth.enabled }}
      basicAuth:
        {{- range list "username" "password" }}
        {{ . }}:
          name: {{ include "murmur.metricsSecret" $ | quote }}
          key: {{ . }}
        {{- end }}
      {{- end }}
{{- if .Values.monitoring.alerts }}
---
{{ set (.Files.Get "monitoring/alerts.yaml" | fromYaml) "metadata" $metadata | toYaml }}
{{- end }}
{{- if .Values.backup.enabled }}
---
# Tells the alerts what this release runs. The nodes cannot know of a follower or a rehearsal that never reported.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- merge (dict "name" (printf "%s-backup" $metadata.name)) $metadata | toYaml | nindent 2 }}
spec:
  groups:
    - name: murmur-backup-expected
      rules:
        {{- range $task, $isOn := dict "follow" .Values.backup.follow "rehearsal" .Values.backup.rehearsal.enabled }}
        - record: murmur:backup_expected
          expr: vector({{ ternary 1 0 $isOn }})
          labels:
            namespace: {{ quote $.Release.Namespace }}
            task: {{ $task }}
        {{- end }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "murmur.metadata" (list . "-dashboard") | nindent 2 }}
    grafana_dashboard: "1"
data:
  {{- (.Files.Glob "monitoring/murmur.json").AsConfig | nindent 2 }}
{{- end }}
{{- end }}
