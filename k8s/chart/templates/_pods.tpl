{{/* The parts that the pods of the nodes and of the jobs have in common. */}}

{{- define "murmur.podSettings" -}}
{{- /* Otherwise the service "murmur" would cause variables named MURMUR_..., which Murmur reads as settings. */ -}}
enableServiceLinks: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with include "murmur.pullSecrets" . | fromJsonArray }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $field }}
{{ toYaml (dict $field .) }}
{{- end }}
{{- end }}
{{- end }}

{{- define "murmur.containerSettings" -}}
image: {{ include "murmur.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: ["ALL"]
{{- end }}

{{/* The resources of a job's container. Takes a list of the root, the memory request and the memory limit. */}}
{{- define "murmur.jobResources" -}}
resources:
  requests:
    cpu: 100m
    memory: {{ index . 1 }}
  limits:
    {{- with (first .).Values.cpuLimits.jobs }}
    cpu: {{ quote . }}
    {{- end }}
    memory: {{ last . }}
{{- end }}

{{/*
The labels of a job's pod. Without the selector's label, the services, the disruption budget and the anti-affinity do
not take it for a node. Takes a list of the root, the component and further labels.
*/}}
{{- define "murmur.jobLabels" -}}
{{- $own := dict "app.kubernetes.io/instance" (first .).Release.Name "app.kubernetes.io/component" (index . 1) -}}
{{- omit (merge $own (last .) (first .).Values.commonLabels) "app.kubernetes.io/name" | toYaml -}}
{{- end }}

{{/* The options with which a job finds the cluster. */}}
{{- define "murmur.addressArgs" -}}
{{- range until (include "murmur.founders" . | atoi) }}
- --address={{ include "murmur.name" $ }}-{{ . }}.{{ include "murmur.podDomain" $ }}:7380
{{- end }}
{{- end }}

{{- define "murmur.passwordEnv" -}}
{{- if and .Values.auth.enabled .Values.auth.passwordKey }}
- name: DEFAULT_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ include "murmur.usersSecret" . | quote }}
      key: {{ quote .Values.auth.passwordKey }}
{{- end }}
{{- end }}

{{/* The variables that node.conf needs in a job, which reads it in the name of the first node. */}}
{{- define "murmur.jobEnv" }}
- name: MURMUR_NODE_NAME
  value: {{ include "murmur.name" . }}-0
{{- include "murmur.passwordEnv" . }}
{{- end }}

{{/*
The memory limit of a node's container. A command such as "murmur status" needs about 75 MiB beside the node. Below 1Gi,
the node leaves less than that unused, and the kernel could kill the whole container.
*/}}
{{- define "murmur.memoryLimit" -}}
{{- $mebibytes := include "murmur.mebibytes" (toString .Values.memory) | atoi -}}
{{- ternary (printf "%dMi" (add $mebibytes 96)) .Values.memory (lt $mebibytes 1024) -}}
{{- end }}

{{/* The further variables that murmur.conf needs. */}}
{{- define "murmur.configEnv" }}
- name: POD_NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
- name: MURMUR_NODE_MEMORY
  {{- if eq (include "murmur.memoryLimit" .) (toString .Values.memory) }}
  valueFrom:
    resourceFieldRef:
      resource: limits.memory
  {{- else }}
  value: {{ .Values.memory }}
  {{- end }}
{{- if and .Values.monitoring.enabled .Values.auth.enabled }}
- name: METRICS_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ include "murmur.metricsSecret" . | quote }}
      key: password
{{- end }}
{{- if and .Values.links.secret .Values.auth.enabled }}
- name: LINK_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ quote .Values.links.secret }}
      key: password
{{- end }}
{{- end }}

{{- define "murmur.mounts" }}
- name: config
  mountPath: /etc/murmur
  readOnly: true
{{- if .Values.tls.enabled }}
- name: tls
  mountPath: /etc/murmur-tls
  readOnly: true
{{- end }}
{{- if and .Values.auth.enabled (not .Values.auth.passwordKey) }}
- name: users
  mountPath: /etc/murmur-users
  readOnly: true
{{- end }}
- name: tmp
  mountPath: /tmp
{{- end }}

{{/*
The volumes for "murmur.mounts". Takes a dict with "root", with "config" as the suffix of the ConfigMap's name, and with
"isNode". Only a node gets the private key. The optional "temporary" has the size and the storage class of /tmp.
*/}}
{{- define "murmur.volumes" }}
- name: config
  configMap:
    name: {{ include "murmur.name" .root }}{{ .config }}
{{- $bundle := .root.Values.tls.trustBundle }}
{{- if and .root.Values.tls.enabled (or $bundle.secret $bundle.configMap) }}
{{- $trust := include "murmur.trust" .root | fromJson }}
- name: tls
  projected:
    defaultMode: 288 # 0440
    sources:
      - {{ $trust.kind }}:
          name: {{ quote $trust.name }}
          items:
            - key: {{ quote $trust.key }}
              path: ca.crt
      {{- if .isNode }}
      - secret:
          name: {{ include "murmur.tlsSecret" .root | quote }}
          items:
            - key: tls.crt
              path: tls.crt
            - key: tls.key
              path: tls.key
      {{- end }}
{{- else if .root.Values.tls.enabled }}
- name: tls
  secret:
    secretName: {{ include "murmur.tlsSecret" .root | quote }}
    defaultMode: 288 # 0440
    {{- if not .isNode }}
    items:
      - key: ca.crt
        path: ca.crt
    {{- end }}
{{- end }}
{{- if and .root.Values.auth.enabled (not .root.Values.auth.passwordKey) }}
- name: users
  secret:
    secretName: {{ include "murmur.usersSecret" .root | quote }}
    defaultMode: 288 # 0440
{{- end }}
{{- /* RocksDB unpacks its native library into this directory. */}}
{{- $temporary := .temporary | default (dict "size" "256Mi") }}
- name: tmp
  {{- if $temporary.storageClass }}
  ephemeral:
    volumeClaimTemplate:
      spec:
        accessModes: ["ReadWriteOnce"]
        storageClassName: {{ quote $temporary.storageClass }}
        resources:
          requests:
            storage: {{ $temporary.size }}
  {{- else }}
  emptyDir:
    sizeLimit: {{ $temporary.size }}
  {{- end }}
{{- end }}
