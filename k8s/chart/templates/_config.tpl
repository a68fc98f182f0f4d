{{/*
The configuration files. They are the same for three or more nodes, so scaling restarts no pod.

Text from the values is written with toJson, because a JSON string is also a HOCON string without substitutions.
*/}}

{{- define "murmur.configFiles" -}}
{{- $files := dict "extra.conf" .Values.extraConfig -}}
{{- range list "murmur.conf" "node.conf" "namespaces.conf" -}}
{{- $_ := set $files . (printf "%s\n" (include (printf "murmur.file.%s" .) $)) -}}
{{- end -}}
{{- toYaml $files -}}
{{- end }}

{{/* Writes a value of a setting. YAML reads the words on and off as booleans, so this turns them back. */}}
{{- define "murmur.setting" -}}
{{- if kindIs "bool" . }}{{ ternary "on" "off" . }}{{ else }}{{ toJson . }}{{ end -}}
{{- end }}

{{/* Is not empty if TLS and passwords are required. Only then do nodes accept plans from other pods. */}}
{{- define "murmur.isSecure" -}}
{{- if and .Values.auth.enabled .Values.tls.enabled .Values.tls.required }}yes{{ end -}}
{{- end }}

{{- define "murmur.file.murmur.conf" -}}
include "node.conf"
include "namespaces.conf"
murmur {
  self-repair {
    enabled = {{ include "murmur.setting" .Values.selfRepair.enabled }}
    rebuild-after = {{ include "murmur.setting" .Values.selfRepair.rebuildAfter }}
    replace-after = {{ include "murmur.setting" .Values.selfRepair.replaceAfter }}
  }
  {{- if ge (include "murmur.mebibytes" .Values.storage.size | atoi) 10240 }}
  storage.reserve = 1 GiB
  {{- end }}
  {{- if eq .Values.namespaces.default.protocol "raft" }}
  # Jedis and redis-py use their client-side caches only if the server has this name.
  redis.server-name = redis
  {{- end }}
  {{- if include "murmur.isSecure" . }}
  # The hooks commit their plans from pods of their own.
  http.remote-plans = on
  {{- end }}
  {{- if and .Values.monitoring.enabled .Values.auth.enabled }}
  access.users.metrics { password = ${METRICS_PASSWORD}, rules = "+info" }
  {{- end }}
  {{- if and .Values.links.secret .Values.auth.enabled }}
  access.users.link { password = ${LINK_PASSWORD}, rules = "allkeys +kv.link" }
  links { user = link, password = ${LINK_PASSWORD} }
  {{- end }}
  {{- if and .Values.links.secret .Values.tls.enabled }}
  links.authorities = "/etc/murmur-links/ca.crt"
  {{- end }}
}
include "extra.conf"
{{- end }}

{{/* The addresses and credentials. Backups and "helm test" read only this file. */}}
{{- define "murmur.file.node.conf" -}}
{{- $name := include "murmur.name" . -}}
{{- $domain := include "murmur.podDomain" . -}}
{{- if and .Values.auth.enabled (not .Values.auth.passwordKey) -}}
include file("/etc/murmur-users/users.conf")
{{ end -}}
murmur {
  node {
    name = ${MURMUR_NODE_NAME}
    host = ${MURMUR_NODE_NAME}".{{ $domain }}"
    bind = "0.0.0.0"
    data = "/data"
  }
  # With a fixed port for links, peers reach a restarted pod immediately, even while DNS returns its old address.
  ports { single = 7378, sentinel = 26379, links = 7356 }
  # Keep serving briefly, because services need a moment to stop sending clients to a terminating pod.
  shutdown { leave = 5 s, limit = 20 s }
  cluster {
    # These nodes form the cluster. Additional pods join through them, so this list never needs to change.
    nodes = [
      {{- range until (include "murmur.founders" . | atoi) }}
      "{{ $name }}-{{ . }}={{ $name }}-{{ . }}.{{ $domain }}:7355"
      {{- end }}
    ]
    # The cluster is formed with this many copies of each key. A hook raises that to the value "copies".
    replicas = {{ include "murmur.founders" . }}
    # This is not a secret. It keeps out the pods of other releases that list these nodes by mistake.
    join-token = "{{ $name }}.{{ .Release.Namespace }}"
    # With zones, a new node gets its data only after a hook has set its zone.
    join-at-once = {{ include "murmur.setting" (not .Values.zones.enabled) }}
  }
  {{- if .Values.tls.enabled }}
  tls {
    certificate = "/etc/murmur-tls/tls.crt"
    key = "/etc/murmur-tls/tls.key"
    authorities = "/etc/murmur-tls/ca.crt"
    clients = {{ ternary "required" "optional" .Values.tls.required }}
    nodes = {{ ternary "required" "optional" .Values.tls.required }}
  }
  {{- else }}
  tls { clients = off, nodes = off }
  {{- end }}
  {{- if and .Values.auth.enabled .Values.auth.passwordKey }}
  access.users.default.password = ${DEFAULT_PASSWORD}
  {{- end }}
  {{- if not (include "murmur.isSecure" .) }}
  access.dangerously-open-to-the-network = true
  {{- end }}
}
{{- end }}

{{- define "murmur.file.namespaces.conf" -}}
murmur.namespaces {
  {{- range $name, $settings := .Values.namespaces }}
  {{ toJson $name }} {
    {{- range $key, $value := $settings }}
    {{ $key }} = {{ include "murmur.setting" $value }}
    {{- end }}
  }
  {{- end }}
}
{{- with .Values.links.regions }}
{{- if and (or $.Values.auth.enabled $.Values.tls.enabled) (not $.Values.links.secret) }}
{{- fail "links.regions needs links.secret, with the password of the link and the authorities of the regions" }}
{{- end }}
murmur.links.regions = [
  {{- range $name, $address := . }}
  {{ toJson (printf "%s=%s" $name $address) }}
  {{- end }}
]
{{- end }}
{{- end }}
