{{/*
Warns about values that are accepted, but have no effect or are dangerous. Returns a JSON list. The notes print it, and
the StatefulSet has it as an annotation, because Argo CD and "helm template" show no notes.
*/}}
{{- define "murmur.warnings" -}}
{{- $warnings := list -}}

{{- $defaults := .Files.Get "defaults.yaml" | fromYaml -}}
{{- range $section := list "auth" "tls" "selfRepair" "networkPolicy" "monitoring" "backup" -}}
  {{- $values := get $.Values $section -}}
  {{- range $key, $default := omit (get $defaults $section) "enabled" "required" -}}
    {{- if and (not $values.enabled) (ne (toJson $default) (get $values $key | toJson)) -}}
      {{- $warnings = append $warnings (printf "%s.%s has no effect without %s.enabled." $section $key $section) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.backup.s3.url (not .Values.backup.enabled) -}}
  {{- $warnings = append $warnings (printf "No backups are written to %s." .Values.backup.s3.url) -}}
{{- end -}}

{{- with include "murmur.globalClass" . -}}
  {{- if and (not $.Values.storage.storageClass) (ne . (include "murmur.storageClass" $)) -}}
    {{- $warnings = append $warnings (printf "The nodes keep their storage class, instead of the global %s." .) -}}
  {{- end -}}
  {{- $volume := $.Values.backup.volume -}}
  {{- $hasClaim := and $.Values.backup.enabled (not $.Values.backup.s3.url) (not $volume.existingClaim) -}}
  {{- if and $hasClaim (not $volume.storageClass) (ne . (include "murmur.backupClass" $)) -}}
    {{- $warnings = append $warnings (printf "The backups keep their storage class, instead of the global %s." .) -}}
  {{- end -}}
{{- end -}}
{{- with include "murmur.globalRegistry" . -}}
  {{- if not (hasPrefix . (include "murmur.repository" $)) -}}
    {{- $warnings = append $warnings (printf "The image is not from the global %v. Set image.repository." .) -}}
  {{- end -}}
{{- end -}}

{{- $type := .Values.service.type -}}
{{- if and (ne $type "ClusterIP") (has "http" (include "murmur.servicePorts" . | fromJsonArray)) -}}
  {{- $warnings = append $warnings (printf
    "The %s publishes the administrative port 7380. To close it, set service.ports without http." $type) -}}
{{- end -}}

{{- /* Argo CD renders every installation as a new one, although earlier releases may have set it up differently. */ -}}
{{- if not (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "murmur.name" .)) -}}
  {{- $hasGlobalClass := and (include "murmur.globalClass" .) (not .Values.storage.storageClass) -}}
  {{- if or $hasGlobalClass (ne .Values.image.repository (include "murmur.repository" .)) -}}
    {{- $warnings = append $warnings
      "Global values choose the storage class or registry. If Argo CD upgrades an older chart, set ignoreGlobalValues." -}}
  {{- end -}}
  {{- if not (or .Values.service.ports (has "http" (include "murmur.servicePorts" . | fromJsonArray))) -}}
    {{- $warnings = append $warnings (printf
      "The %s omits the administrative port 7380. To publish it, list http in service.ports." $type) -}}
  {{- end -}}
{{- end -}}
{{- if not (include "murmur.isSecure" .) -}}
  {{- $risk := "Use this only if you trust every pod in Kubernetes." -}}
  {{- if ne $type "ClusterIP" -}}
    {{- $harm := ternary "Passwords and data can travel unencrypted" "Anyone can read and delete all data"
      .Values.auth.enabled -}}
    {{- $risk = printf "%s from outside Kubernetes, through the %s." $harm $type -}}
  {{- end -}}
  {{- $warnings = append $warnings (printf "TLS or passwords are not required. %s" $risk) -}}
{{- end -}}
{{- if .Values.networkPolicy.enabled -}}
  {{- if and .Values.monitoring.enabled (not .Values.networkPolicy.http) -}}
    {{- $warnings = append $warnings "The network policy blocks Prometheus. List it in networkPolicy.http." -}}
  {{- end -}}
  {{- if and (ne $type "ClusterIP") (not .Values.networkPolicy.clients) -}}
    {{- $warnings = append $warnings (printf
      "The network policy may block the clients of the %s. List them in networkPolicy.clients." $type) -}}
  {{- else if and (ne $type "ClusterIP") (ne .Values.service.externalTrafficPolicy "Local") -}}
    {{- $warnings = append $warnings (printf
      "The network policy may not see the clients' addresses behind the %s. Set service.externalTrafficPolicy=Local."
      $type) -}}
  {{- end -}}
{{- end -}}
{{- if eq (int .Values.nodes) 1 -}}
  {{- $warnings = append $warnings "A single node has the only copy of the data. Use it only for tests." -}}
{{- else if .Values.sharedMachines -}}
  {{- $warnings = append $warnings "Nodes may share a machine, so the failure of one machine can stop the cluster." -}}
{{- end -}}
{{- toJson $warnings -}}
{{- end }}
