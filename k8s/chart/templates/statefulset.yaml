{{- /* k8s/base/statefulset.yaml gives the reasons for the fields that both files have. */ -}}
{{- $selector := include "murmur.selector" . | fromYaml -}}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.tls.enabled -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "murmur.metadata" (list . "") | nindent 2 }}
  annotations:
    murmur/nodes: {{ int .Values.nodes | quote }}
    murmur/copies: {{ int .Values.copies | quote }}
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
      {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- $release := dict "app.kubernetes.io/instance" .Release.Name }}
        {{- merge dict $selector $release .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        {{- $checksum := dict "checksum/config" (include "murmur.configFiles" . | sha256sum) }}
        {{- merge $checksum .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "murmur.name" . }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      {{- include "murmur.podSettings" . | nindent 6 }}
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        podAntiAffinity:
          {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $selector) }}
          {{- if .Values.sharedMachines }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                {{- toYaml $term | nindent 16 }}
          {{- else }}
          requiredDuringSchedulingIgnoredDuringExecution:
            {{- toYaml (list $term) | nindent 12 }}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          {{- if .Values.zones.enabled }}
          whenUnsatisfiable: DoNotSchedule
          minDomains: 3
          {{- else }}
          whenUnsatisfiable: ScheduleAnyway
          {{- end }}
          labelSelector:
            matchLabels:
              {{- toYaml $selector | nindent 14 }}
      containers:
        - name: murmur
          {{- include "murmur.containerSettings" . | nindent 10 }}
          args: ["node", "--config", "/etc/murmur/murmur.conf"]
          env:
            - name: MURMUR_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            {{- include "murmur.configEnv" . | trim | nindent 12 }}
            - name: MURMUR_NODE_CORES
              valueFrom:
                resourceFieldRef:
                  resource: requests.cpu
            {{- with include "murmur.passwordEnv" . }}
            {{- trim . | nindent 12 }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: redis
              containerPort: 7379
            - name: single
              containerPort: 7378
            - name: sentinel
              containerPort: 26379
            - name: http
              containerPort: 7380
            - name: peer
              containerPort: 7355
          startupProbe:
            httpGet:
              path: /health/live
              port: http
              scheme: {{ $scheme }}
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
              scheme: {{ $scheme }}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
              scheme: {{ $scheme }}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          resources:
            requests:
              cpu: {{ quote .Values.cores }}
              memory: {{ .Values.memory }}
            limits:
              memory: {{ .Values.memory }}
          volumeMounts:
            - name: data
              mountPath: /data
            {{- include "murmur.mounts" . | trim | nindent 12 }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- include "murmur.volumes" (dict "root" . "config" "-config" "isNode" true) | trim | nindent 8 }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- toYaml $selector | nindent 10 }}
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with .Values.storage.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
