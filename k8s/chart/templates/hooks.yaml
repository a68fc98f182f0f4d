{{- /*
Jobs that run "murmur plan apply". Before Helm changes anything, "prepare" checks the new configuration against the
cluster, and lets surplus nodes leave. Afterwards, "apply" waits for the pods, and applies zones, copies and namespaces.

Helm renders nothing for a rollback, but runs the hooks that it stored with the old revision. Those must therefore not
depend on what exists now. They are also the only checks of a rollback, so hooks.enabled=false keeps them.
The old values do not know what was added since, so these jobs keep the namespaces and protections that they omit.
*/ -}}
{{- $name := include "murmur.name" . -}}
{{- $existing := include "murmur.existing" . | fromJson -}}
{{- $nodes := list -}}
{{- range until (int .Values.nodes) }}{{ $nodes = append $nodes (printf "%s-%d" $name .) }}{{ end -}}

{{- /* An upgrade may be the cure for a cluster that is down. But nodes can only leave a cluster that runs. */ -}}
{{- $shrinks := lt (len $nodes) (max $existing.replicas $existing.installed) -}}
{{- $mayBeDown := not (or $existing.ready $shrinks) -}}
{{- /* cert-manager creates its secret only after the release is installed. */ -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace (include "murmur.tlsSecret" .) -}}
{{- $before := ternary "pre-upgrade" "pre-install,pre-upgrade" (and .Values.tls.certManager.enabled (not $secret)) -}}
{{- $jobs := list
  (dict "suffix" "-prepare" "events" $before "isBefore" true "mayBeDown" $mayBeDown)
  (dict "suffix" "-apply" "events" "post-install,post-upgrade") -}}
{{- $jobs = append (ternary $jobs list .Values.hooks.enabled)
  (dict "suffix" "-prepare-rollback" "events" "pre-rollback" "isBefore" true "mayBeDown" true "isRollback" true) -}}
{{- $jobs = append $jobs (dict "suffix" "-apply-rollback" "events" "post-rollback" "isRollback" true) -}}
# The new configuration, for the jobs that run before Helm updates the ConfigMap of the nodes.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "murmur.metadata" (list . "-next-config") | nindent 2 }}
  annotations:
    helm.sh/hook: {{ if .Values.hooks.enabled }}{{ $before }},{{ end }}pre-rollback
    helm.sh/hook-weight: "-5"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  {{- include "murmur.configFiles" . | nindent 2 }}
{{- range $jobs }}
{{- $readsZones := and $.Values.zones.enabled (not .isBefore) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "murmur.metadata" (list $ .suffix) | nindent 2 }}
  annotations:
    helm.sh/hook: {{ .events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    # The check warns of the changes that weaken a namespace, so Helm shows its output even if it succeeds.
    helm.sh/hook-output-log-policy: hook-failed{{ if .isBefore }},hook-succeeded{{ end }}
    {{- if and .isBefore (not .isRollback) }}
    # As a PreSync hook, the job would run before every secret of the application. This wave still precedes the nodes.
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/sync-wave: "-1"
    {{- end }}
spec:
  backoffLimit: 0
  # A pod that stays pending must not start its work long after Helm has given up.
  activeDeadlineSeconds: {{ add $.Values.hooks.waitSeconds 120 }}
  template:
    metadata:
      labels:
        {{- include "murmur.jobLabels" (list $ "hook" dict) | nindent 8 }}
      {{- with $.Values.hooks.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      restartPolicy: Never
      {{- if $readsZones }}
      serviceAccountName: {{ $name }}-zones
      {{- end }}
      automountServiceAccountToken: {{ $readsZones }}
      {{- include "murmur.podSettings" $ | nindent 6 }}
      containers:
        - name: plan
          {{- include "murmur.containerSettings" $ | nindent 10 }}
          args:
            - plan
            - apply
            - /etc/murmur/murmur.conf
            - --config=/etc/murmur/murmur.conf
            {{- include "murmur.addressArgs" $ | trim | nindent 12 }}
            - --nodes={{ join "," $nodes }}
            - --replicas={{ include "murmur.copies" $ }}
            - --wait={{ int $.Values.hooks.waitSeconds }}s
            {{- if .isBefore }}
            - --before-rollout
            {{- end }}
            {{- if .mayBeDown }}
            - --allow-down
            {{- end }}
            {{- if or .isRollback $.Values.keepUnlistedNamespaces }}
            - --keep-unlisted
            {{- end }}
            {{- if .isRollback }}
            - --keep-protections
            {{- end }}
            {{- if $.Values.zones.enabled }}
            - --zones-from-kubernetes
            {{- end }}
            {{- if not (include "murmur.isSecure" $) }}
            # Without TLS and a password, nodes accept no plans from other pods. The job prints the commands instead.
            - --check
            {{- end }}
          env:
            {{- include "murmur.jobEnv" $ | trim | nindent 12 }}
            {{- include "murmur.configEnv" $ | trim | nindent 12 }}
            {{- with $.Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          # The limit is the memory of a node, because it determines which sizes are valid in the configuration.
          {{- include "murmur.jobResources" (list $ "256Mi" $.Values.memory) | nindent 10 }}
          volumeMounts:
            {{- include "murmur.mounts" $ | trim | nindent 12 }}
            {{- with $.Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- $config := ternary "-next-config" "-config" (not (empty .isBefore)) }}
        {{- include "murmur.volumes" (dict "root" $ "config" $config) | trim | nindent 8 }}
        {{- with $.Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
