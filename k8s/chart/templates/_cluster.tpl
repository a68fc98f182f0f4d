{{/*
Describes what exists in Kubernetes, as JSON. Without a connection, as in "helm template", nothing exists.
- pods, volumes: the highest number of a node's pod or volume, plus one
- ready: the names of the pods that are ready
- replicas: the count of the StatefulSet
- installed: the value "nodes" of the last install, upgrade or rollback
*/}}
{{- define "murmur.existing" -}}
{{- $name := include "murmur.name" . -}}
{{- $found := dict "pods" 0 "volumes" 0 "ready" list -}}
{{- range (lookup "v1" "Pod" .Release.Namespace "").items -}}
  {{- if and (regexMatch (printf "^%s-[0-9]+$" $name) .metadata.name) (not .metadata.deletionTimestamp) -}}
    {{- $_ := set $found "pods" (regexFind "[0-9]+$" .metadata.name | atoi | add1 | max $found.pods) -}}
    {{- $pod := .metadata.name -}}
    {{- range dig "status" "conditions" list . -}}
      {{- if and (eq .type "Ready") (eq .status "True") -}}
        {{- $_ := set $found "ready" (append $found.ready $pod) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items -}}
  {{- if regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name -}}
    {{- $_ := set $found "volumes" (regexFind "[0-9]+$" .metadata.name | atoi | add1 | max $found.volumes) -}}
  {{- end -}}
{{- end -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $_ := set $found "replicas" (dig "spec" "replicas" 0 $set) -}}
{{- $_ := set $found "installed" (dig "metadata" "annotations" "murmur/nodes" "0" $set | atoi) -}}
{{- toJson $found -}}
{{- end }}

{{/*
The names of the ports of the service for clients, as a JSON list. By default, the administrative port is published
outside Kubernetes only if it already is, or if an upgrade cannot see the service.
*/}}
{{- define "murmur.servicePorts" -}}
{{- $hasHttp := eq .Values.service.type "ClusterIP" -}}
{{- if not $hasHttp -}}
  {{- with (lookup "v1" "Service" .Release.Namespace (include "murmur.name" .)).spec -}}
    {{- $isPublished := ne (.type | default "ClusterIP") "ClusterIP" -}}
    {{- range .ports }}{{ $hasHttp = or $hasHttp (and $isPublished (eq (.name | default "") "http")) }}{{ end -}}
  {{- else -}}
    {{- $hasHttp = .Release.IsUpgrade -}}
  {{- end -}}
{{- end -}}
{{- $all := list "redis" "http" "single" "sentinel" -}}
{{- .Values.service.ports | default (ternary $all (without $all "http") $hasHttp) | toJson -}}
{{- end }}

{{/* The number of nodes that form the cluster, which is also its first number of copies. They always exist. */}}
{{- define "murmur.founders" -}}
{{- min 3 .Values.nodes -}}
{{- end }}

{{/* The number of copies of each key. A single node has one, although the default of the value is three. */}}
{{- define "murmur.copies" -}}
{{- min .Values.copies .Values.nodes -}}
{{- end }}

{{/* Ends the rendering with a message. Takes a list of its lines. */}}
{{- define "murmur.refuse" -}}
{{- fail (printf "\n\n%s" (join "\n" .)) -}}
{{- end }}
