{{/* The pod template of the nodes. k8s/base/statefulset.yaml explains the fields that both files have. */}}
{{- define "murmur.nodePod" -}}
{{- $selector := include "murmur.selector" . | fromYaml -}}
{{- $scheme := ternary "HTTPS" "HTTP" .Values.tls.enabled -}}
metadata:
  labels:
    {{- $release := dict "app.kubernetes.io/instance" .Release.Name }}
    {{- merge dict $selector $release .Values.podLabels .Values.commonLabels | toYaml | nindent 4 }}
  annotations:
    {{- $checksum := dict "checksum/config" (include "murmur.configFiles" . | sha256sum) }}
    {{- $default := empty .Values.sidecars | ternary dict (dict "kubectl.kubernetes.io/default-container" "murmur") }}
    {{- merge $checksum .Values.podAnnotations $default | toYaml | nindent 4 }}
spec:
  serviceAccountName: {{ include "murmur.name" . }}
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 30
  {{- include "murmur.podSettings" . | nindent 2 }}
  affinity:
    {{- with .Values.nodeAffinity }}
    nodeAffinity:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    podAntiAffinity:
      {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $selector) }}
      {{- if .Values.sharedMachines }}
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            {{- toYaml $term | nindent 12 }}
      {{- else }}
      requiredDuringSchedulingIgnoredDuringExecution:
        {{- toYaml (list $term) | nindent 8 }}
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
          {{- toYaml $selector | nindent 10 }}
  containers:
    - name: murmur
      {{- include "murmur.containerSettings" . | nindent 6 }}
      args: ["node", "--config", "/etc/murmur/murmur.conf"]
      env:
        - name: MURMUR_NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        {{- include "murmur.configEnv" . | trim | nindent 8 }}
        - name: MURMUR_NODE_CORES
          valueFrom:
            resourceFieldRef:
              resource: requests.cpu
        {{- with include "murmur.passwordEnv" . }}
        {{- trim . | nindent 8 }}
        {{- end }}
        {{- with .Values.extraEnv }}
        {{- toYaml . | nindent 8 }}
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
        - name: links
          containerPort: 7356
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
        successThreshold: 6
      resources:
        requests:
          cpu: {{ quote .Values.cores }}
          memory: {{ .Values.memory }}
        limits:
          {{- with .Values.cpuLimits.nodes }}
          cpu: {{ quote . }}
          {{- end }}
          memory: {{ include "murmur.memoryLimit" . }}
      volumeMounts:
        - name: data
          mountPath: /data
        {{- include "murmur.mounts" . | trim | nindent 8 }}
        {{- if and .Values.links.secret .Values.tls.enabled }}
        - name: links
          mountPath: /etc/murmur-links
          readOnly: true
        {{- end }}
        {{- with .Values.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with .Values.sidecars }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  volumes:
    {{- include "murmur.volumes" (dict "root" . "config" "-config" "isNode" true) | trim | nindent 4 }}
    {{- if and .Values.links.secret .Values.tls.enabled }}
    - name: links
      secret:
        secretName: {{ quote .Values.links.secret }}
        defaultMode: 288 # 0440
        items:
          - key: ca.crt
            path: ca.crt
    {{- end }}
    {{- with .Values.extraVolumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
