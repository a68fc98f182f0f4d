{{- if .Values.backup.enabled -}}
{{- $backup := .Values.backup -}}
{{- $target := include "murmur.backupTarget" . -}}
{{- $create := concat (list "backup" "create" $target) $backup.createArgs -}}
{{- $prune := list "backup" "prune" $target (printf "--keep=%d" (int $backup.keep)) -}}
{{- with $backup.keepFor }}{{ $prune = append $prune (printf "--keep-for=%s" .) }}{{ end -}}
{{- $restore := list "restore" (printf "--from=%s" $target) -}}
# Backs up the running cluster, and then deletes the oldest backups. It stops no pod.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "murmur.metadata" (list . "-online-backup") | nindent 2 }}
spec:
  schedule: {{ quote $backup.schedule }}
  {{- with $backup.timeZone }}
  timeZone: {{ quote . }}
  {{- end }}
  suspend: {{ $backup.suspend }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: {{ int $backup.deadlineSeconds }}
      # A retry skips the data that an earlier attempt has already uploaded.
      backoffLimit: 3
      template:
        {{- include "murmur.backupPod" (list . "backup") | nindent 8 }}
          initContainers:
            {{- $container := dict "root" . "name" "backup" "args" $create "connects" true }}
            {{- include "murmur.backupContainer" $container | nindent 12 }}
          containers:
            {{- include "murmur.backupContainer" (dict "root" . "name" "prune" "args" $prune) | nindent 12 }}
{{- range $suffix, $args := dict "-restore" $restore "-restore-last" (append $restore "--at=latest") }}
---
# Restores the newest backup, or the latest moment, into the running cluster, and overwrites no key. Only
# "kubectl create job" starts it.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "murmur.metadata" (list $ $suffix) | nindent 2 }}
spec:
  suspend: true
  # February 31 never comes, so resuming all CronJobs does not start a restore.
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        {{- include "murmur.backupPod" (list $ "restore") | nindent 8 }}
          containers:
            {{- $container = dict "root" $ "name" "restore" "args" $args "connects" true }}
            {{- include "murmur.backupContainer" $container | nindent 12 }}
{{- end }}
---
# Replays the latest moment that can be restored, without the cluster, and records the success in the target.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "murmur.metadata" (list . "-rehearsal") | nindent 2 }}
spec:
  schedule: {{ quote $backup.rehearsal.schedule }}
  {{- with $backup.timeZone }}
  timeZone: {{ quote . }}
  {{- end }}
  suspend: {{ or $backup.suspend (not $backup.rehearsal.enabled) }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: {{ int $backup.deadlineSeconds }}
      backoffLimit: 1
      template:
        {{- include "murmur.backupPod" (list . "rehearsal") | nindent 8 }}
          containers:
            {{- $container = dict "root" . "name" "rehearsal" "args" (list "backup" "verify" $target "--rehearse") }}
            {{- include "murmur.backupContainer" $container | nindent 12 }}
{{- if $backup.follow }}
---
# Copies the change feeds to the backup target, every five seconds.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "murmur.metadata" (list . "-backup-follow") | nindent 2 }}
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ quote .Release.Name }}
      app.kubernetes.io/component: follow
  template:
    {{- include "murmur.backupPod" (list . "follow") | nindent 4 }}
      containers:
        {{- $follow := concat (list "backup" "follow" $target) $backup.createArgs }}
        {{- $container = dict "root" . "name" "follow" "args" $follow "connects" true }}
        {{- include "murmur.backupContainer" $container | nindent 8 }}
{{- end }}
{{- if not $backup.serviceAccount.existingName }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "murmur.metadata" (list . "-backup") | nindent 2 }}
  {{- with $backup.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
{{- end }}
