{{/* The parts that the pods for backups and restores have in common. */}}

{{- define "murmur.backupTarget" -}}
{{ .Values.backup.s3.url | default "/backup/murmur" }}
{{- end }}

{{/* The name of the claim that holds the backups. It is empty if they go to S3. */}}
{{- define "murmur.backupClaim" -}}
{{- if not .Values.backup.s3.url -}}
{{ .Values.backup.volume.existingClaim | default (printf "%s-online-backup" (include "murmur.name" .)) }}
{{- end -}}
{{- end }}

{{/*
Only one machine can mount a ReadWriteOnce volume, so the pods that use the backups' claim must run together. Each has
this label, and requires a machine with a pod that has it. Kubernetes waives that if no such pod runs. The result is
empty for S3, and for a claim that Helm sees to be ReadWriteMany.
*/}}
{{- define "murmur.claimLabel" -}}
{{- with $claim := include "murmur.backupClaim" . -}}
  {{- $existing := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $claim -}}
  {{- if not (has "ReadWriteMany" (dig "spec" "accessModes" list $existing)) -}}
    murmur/backup-claim: {{ trunc 63 $claim | trimAll "-." | quote }}
  {{- end -}}
{{- end -}}
{{- end }}

{{- define "murmur.claimAffinity" -}}
{{- with include "murmur.claimLabel" . -}}
affinity:
  podAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{ . }}
{{- end -}}
{{- end }}

{{/* A pod template, up to its containers. Takes a list of the root and the component. */}}
{{- define "murmur.backupPod" -}}
{{- $root := first . -}}
{{- $backup := $root.Values.backup -}}
{{- $account := $backup.serviceAccount.existingName | default (printf "%s-backup" (include "murmur.name" $root)) -}}
metadata:
  labels:
    {{- $labels := merge (include "murmur.claimLabel" $root | fromYaml) $backup.podLabels }}
    {{- include "murmur.jobLabels" (append . $labels) | nindent 4 }}
  {{- with $backup.podAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  restartPolicy: {{ eq (index . 1) "follow" | ternary "Always" "Never" }}
  serviceAccountName: {{ quote $account }}
  automountServiceAccountToken: false
  {{- include "murmur.podSettings" $root | nindent 2 }}
  {{- with include "murmur.claimAffinity" $root }}
  {{- . | nindent 2 }}
  {{- end }}
  volumes:
    {{- $temporary := has (index . 1) (list "restore" "rehearsal") | ternary $backup.temporary dict }}
    {{- include "murmur.volumes" (dict "root" $root "config" "-config" "temporary" $temporary) | trim | nindent 4 }}
    {{- with include "murmur.backupClaim" $root }}
    - name: backup
      persistentVolumeClaim:
        claimName: {{ quote . }}
    {{- end }}
    {{- with $backup.encryptionSecret }}
    - name: encryption
      secret:
        secretName: {{ quote . }}
        defaultMode: 288 # 0440
    {{- end }}
    {{- with $backup.extraVolumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/* A container. Takes a dict with "root", "name", "args", and "connects" if the command needs the cluster. */}}
{{- define "murmur.backupContainer" -}}
{{- $backup := .root.Values.backup -}}
- name: {{ .name }}
  {{- include "murmur.containerSettings" .root | nindent 2 }}
  args:
    {{- toYaml .args | nindent 4 }}
    {{- if .connects }}
    - --config=/etc/murmur/node.conf
    {{- include "murmur.addressArgs" .root | trim | nindent 4 }}
    {{- end }}
    {{- with $backup.s3.region }}
    - {{ printf "--s3-region=%s" . | quote }}
    {{- end }}
    {{- with $backup.s3.endpoint }}
    - {{ printf "--s3-endpoint=%s" . | quote }}
    {{- end }}
    {{- if and $backup.s3.url $backup.s3.pathStyle }}
    - --s3-path-style
    {{- end }}
    {{- if $backup.encryptionSecret }}
    - --key-file=/etc/murmur-backup/backup.key
    {{- end }}
    {{- with $backup.targetArgs }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  env:
    {{- include "murmur.jobEnv" .root | trim | nindent 4 }}
    {{- with $backup.extraEnv }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with $backup.s3.existingSecret }}
  envFrom:
    - secretRef:
        name: {{ quote . }}
  {{- end }}
  {{- include "murmur.jobResources" (list .root $backup.memory $backup.memory) | nindent 2 }}
  volumeMounts:
    {{- include "murmur.mounts" .root | trim | nindent 4 }}
    {{- if include "murmur.backupClaim" .root }}
    - name: backup
      mountPath: /backup
    {{- end }}
    {{- if $backup.encryptionSecret }}
    - name: encryption
      mountPath: /etc/murmur-backup
      readOnly: true
    {{- end }}
    {{- with $backup.extraVolumeMounts }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
