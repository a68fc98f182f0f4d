{{/* Names and labels. With the release name "murmur", they are those of the kustomize files. */}}

{{- define "murmur.name" -}}
{{- $derived := ternary .Release.Name (printf "%s-murmur" .Release.Name) (contains "murmur" .Release.Name) -}}
{{- .Values.fullnameOverride | default $derived -}}
{{- end }}

{{/*
The selector has only one label, so that it also selects the pods of an adopted cluster. The label's value differs
between releases. The pods of jobs must not have this label.
*/}}
{{- define "murmur.selector" -}}
app.kubernetes.io/name: {{ include "murmur.name" . | quote }}
{{- end }}

{{- define "murmur.ownLabels" -}}
{{ include "murmur.selector" . }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- end }}

{{/* The labels of an object. Never use them in a selector or a claim template, which Kubernetes cannot change. */}}
{{- define "murmur.labels" -}}
{{ include "murmur.ownLabels" . }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The name, namespace and labels of an object. Takes a list of the root and the suffix of the name. */}}
{{- define "murmur.metadata" -}}
{{- $root := first . -}}
name: {{ include "murmur.name" $root }}{{ last . }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "murmur.labels" $root | nindent 2 }}
{{- end }}

{{- define "murmur.image" -}}
{{- $repository := include "murmur.repository" . -}}
{{- with .Values.image -}}
{{- if .digest -}}
{{ $repository }}@{{ .digest }}
{{- else -}}
{{ $repository }}:{{ .tag | default $.Chart.AppVersion }}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The domain of the pods' host names. It ends in "svc", so that it works with every cluster domain. */}}
{{- define "murmur.podDomain" -}}
{{ include "murmur.name" . }}-headless.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "murmur.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "murmur.name" .)) }}
{{- end }}

{{/* Is not empty if the certificate comes from the chart's own authority. */}}
{{- define "murmur.issuesCertificate" -}}
{{- with .Values.tls }}{{ if and .enabled (not .existingSecret) (not .certManager.enabled) }}yes{{ end }}{{ end -}}
{{- end }}

{{/* Says where the trusted authorities are, as JSON with "kind" (secret or configMap), "name" and "key". */}}
{{- define "murmur.trust" -}}
{{- $bundle := .Values.tls.trustBundle -}}
{{- $name := $bundle.configMap | default $bundle.secret | default (include "murmur.tlsSecret" .) -}}
{{- dict "kind" (ternary "secret" "configMap" (empty $bundle.configMap)) "name" $name "key" $bundle.key | toJson -}}
{{- end }}

{{- define "murmur.usersSecret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-users" (include "murmur.name" .)) }}
{{- end }}

{{- define "murmur.metricsSecret" -}}
{{ .Values.monitoring.existingSecret | default (printf "%s-metrics" (include "murmur.name" .)) }}
{{- end }}

{{/* The DNS names of the certificate, as a JSON list. The wildcard covers all future pods. */}}
{{- define "murmur.dnsNames" -}}
{{- $name := include "murmur.name" . -}}
{{- $service := printf "%s.%s" $name .Release.Namespace -}}
{{- $pods := printf "*.%s" (include "murmur.podDomain" .) -}}
{{- $domain := .Values.clusterDomain -}}
{{- $names := list $pods (printf "%s.%s" $pods $domain) $name $service (printf "%s.svc" $service) -}}
{{- concat $names (list (printf "%s.svc.%s" $service $domain)) .Values.tls.extraNames | uniq | toJson -}}
{{- end }}

{{/* Converts a quantity in Mi, Gi or Ti. Kubernetes may store a quantity in another unit than it was given in. */}}
{{- define "murmur.mebibytes" -}}
{{- $factor := get (dict "Mi" 1 "Gi" 1024 "Ti" 1048576) (regexFind "[A-Za-z]+$" .) | default 0 -}}
{{- mul (regexFind "^[0-9]+" . | atoi) $factor -}}
{{- end }}

{{- define "murmur.millicores" -}}
{{- $text := toString . -}}
{{- trimSuffix "m" $text | float64 | mulf (ternary 1 1000 (hasSuffix "m" $text)) | int -}}
{{- end }}
