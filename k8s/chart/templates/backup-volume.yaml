{{- if and .Values.backup.enabled (not .Values.backup.s3.url) (not .Values.backup.volume.existingClaim) -}}
{{- $claim := include "murmur.backupClaim" . -}}
# The labels lack the selector of the nodes, so that deleting the nodes' volumes by that label spares the backups.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- omit (include "murmur.labels" . | fromYaml) "app.kubernetes.io/name" | toYaml | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: ["ReadWriteOnce"]
  {{- with include "murmur.backupClass" . }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.volume.size }}
{{- if ne (dig "status" "phase" "" (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim)) "Bound" }}
{{- $settings := include "murmur.podSettings" . }}
{{- $settings = printf "%s\n%s" $settings (include "murmur.claimAffinity" .) | trim }}
{{- $container := include "murmur.containerSettings" . }}
{{- $resources := include "murmur.jobResources" (list . "256Mi" "256Mi") }}
---
# Many storage classes bind a claim only when a pod uses it. Without this job, "helm --wait" would wait for the first
# backup. A job cannot be changed, so its name depends on its pod.
apiVersion: batch/v1
kind: Job
metadata:
  {{- $hash := print .Chart.Version $settings $container $resources (toJson .Values.commonLabels) | sha256sum | trunc 8 }}
  {{- include "murmur.metadata" (list . (printf "-bind-%s" $hash)) | nindent 2 }}
spec:
  template:
    metadata:
      labels:
        {{- include "murmur.jobLabels" (list . "backup" (include "murmur.claimLabel" . | fromYaml)) | nindent 8 }}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- $settings | nindent 6 }}
      containers:
        - name: bind
          {{- $container | nindent 10 }}
          args: ["--version"]
          {{- $resources | nindent 10 }}
          volumeMounts:
            - name: backup
              mountPath: /backup
      volumes:
        - name: backup
          persistentVolumeClaim:
            claimName: {{ $claim }}
{{- end }}
{{- end }}
