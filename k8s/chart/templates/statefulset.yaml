{{- /* k8s/base/statefulset.yaml gives the reasons for the fields that both files have. */ -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "murmur.metadata" (list . "") | nindent 2 }}
  annotations:
    murmur/nodes: {{ int .Values.nodes | quote }}
    murmur/copies: {{ include "murmur.copies" . | quote }}
    murmur/pod-checksum: {{ include "murmur.nodePod" . | sha256sum | quote }}
    {{- with include "murmur.warnings" . | fromJsonArray }}
    murmur/warnings: {{ join " " . | quote }}
    {{- end }}
spec:
  replicas: {{ int .Values.nodes }}
  serviceName: {{ include "murmur.name" . }}-headless
  podManagementPolicy: Parallel
  minReadySeconds: 10
  updateStrategy:
    type: RollingUpdate
    {{- /* With a partition, "kubectl rollout status" also waits for pods that a new StatefulSet has adopted. */}}
    rollingUpdate:
      partition: 0
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      {{- include "murmur.selector" . | nindent 6 }}
  template:
    {{- include "murmur.nodePod" . | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "murmur.selector" . | nindent 10 }}
          {{- if eq (int .Values.nodes) 1 }}
          murmur/single-node: "true"
          {{- end }}
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with include "murmur.storageClass" . }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
