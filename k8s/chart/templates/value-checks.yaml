{{- /* Creates no object. Refuses values that contradict each other, or whose fault the schema cannot explain. */ -}}
{{- $name := include "murmur.name" . -}}
{{- $nodes := int .Values.nodes -}}

{{- /* The name of a CronJob has at most 52 characters. */ -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,36}[a-z0-9])?$" $name) -}}
  {{- include "murmur.refuse" (list
    (printf "The objects cannot be named %s. Choose another release name, or set fullnameOverride." $name)
    "The name must start with a letter, and have at most 38 letters, digits and dashes.") -}}
{{- end -}}
{{- if eq $nodes 1 -}}
  {{- if not (has (int .Values.copies) (list 1 3)) -}}
    {{- include "murmur.refuse" (list "A single node has one copy of each key. Remove the value copies.") -}}
  {{- else if .Values.zones.enabled -}}
    {{- include "murmur.refuse" (list "zones.enabled needs at least 3 nodes.") -}}
  {{- end -}}
{{- else if lt (min $nodes .Values.copies) 3 -}}
  {{- include "murmur.refuse" (list
    "nodes and copies must be at least 3, so that a majority survives a failure. For tests, set nodes=1.") -}}
{{- else if gt (int .Values.copies) $nodes -}}
  {{- include "murmur.refuse" (list
    (printf "copies is %d, so nodes must be at least that, but it is %d." (int .Values.copies) $nodes)) -}}
{{- end -}}
{{- /* The file has three copies. When a hook raises them, 2 would become a majority, and 3 all copies. */ -}}
{{- range $namespace, $settings := .Values.namespaces -}}
  {{- range $key, $quorum := pick $settings "write-quorum" "read-quorum" -}}
    {{- if and (ne (include "murmur.copies" $) "3") (gt (int $quorum) 1) -}}
      {{- include "murmur.refuse" (list
        (printf "Unless there are three copies, namespaces.%s.%s must be 1 or majority." $namespace $key)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- range $namespace, $_ := .Values.namespaces -}}
  {{- if and (eq (lower $namespace) "default") (ne $namespace "default") -}}
    {{- include "murmur.refuse" (list
      (printf "namespaces.%s would not be the default namespace. Write namespaces.default." $namespace)) -}}
  {{- end -}}
{{- end -}}
{{- $ownLabels := include "murmur.ownLabels" . | fromYaml | keys -}}
{{- range concat $ownLabels (list "app.kubernetes.io/component" "grafana_dashboard") -}}
  {{- if hasKey $.Values.commonLabels . -}}
    {{- include "murmur.refuse" (list (printf "Remove %s from commonLabels. The chart sets that label itself." .)) -}}
  {{- end -}}
{{- end -}}
{{- $containers := list "murmur" -}}
{{- range .Values.sidecars -}}
  {{- if has .name $containers -}}
    {{- include "murmur.refuse" (list (printf "The pod already has a container %s. Rename the sidecar." .name)) -}}
  {{- end -}}
  {{- $containers = append $containers .name -}}
{{- end -}}
{{- /* Only a registry, which has a dot or a port, may have capital letters. */ -}}
{{- $repositories := "^([a-zA-Z0-9-]+([.:][a-zA-Z0-9-]+)+/)?[a-z0-9._-]+(/[a-z0-9._-]+)*$" -}}
{{- if not .Values.image.repository -}}
  {{- include "murmur.refuse" (list
    "Murmur has no public image. Build and push one as k8s/README.md says, and name it in image.repository."
    "If you have loaded it into kind or minikube, use --set image.repository=murmur.") -}}
{{- else if regexMatch "@|:[^/]*$" .Values.image.repository -}}
  {{- include "murmur.refuse" (list "image.repository cannot have a tag or digest. Set image.tag or image.digest.") -}}
{{- else if not (regexMatch $repositories .Values.image.repository) -}}
  {{- include "murmur.refuse" (list
    (printf "image.repository is %q, but must be a name in lower case, without https://." .Values.image.repository)
    "An example is registry.example.com/team/murmur.") -}}
{{- else if not (kindIs "string" .Values.image.tag) -}}
  {{- include "murmur.refuse" (list
    "image.tag is a number, but must be a string. Use --set-string, or quote it in the values file.") -}}
{{- end -}}
{{- $cpu := "^([1-9][0-9]*m?|[0-9]+\\.[0-9]{0,2}[1-9]|[1-9][0-9]*\\.0)$" -}}
{{- if not (regexMatch $cpu (toString .Values.cores)) -}}
  {{- include "murmur.refuse" (list
    (printf "cores is %v, but must be a number of cores or millicores, such as 2, 0.5 or 500m." .Values.cores)) -}}
{{- end -}}
{{- range $key, $request := dict "nodes" .Values.cores "jobs" "100m" -}}
  {{- with get $.Values.cpuLimits $key -}}
    {{- $isLow := lt (include "murmur.millicores" . | atoi) (include "murmur.millicores" $request | atoi) -}}
    {{- if or $isLow (not (regexMatch $cpu (toString .))) -}}
      {{- include "murmur.refuse" (list
        (printf "cpuLimits.%s is %v, but must be a number of cores or millicores, at least %v as requested." $key . $request)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.service.loadBalancerSourceRanges (ne .Values.service.type "LoadBalancer") -}}
  {{- include "murmur.refuse" (list "service.loadBalancerSourceRanges needs service.type=LoadBalancer.") -}}
{{- else if and .Values.service.externalTrafficPolicy (eq .Values.service.type "ClusterIP") -}}
  {{- include "murmur.refuse" (list "service.externalTrafficPolicy needs service.type=NodePort or LoadBalancer.") -}}
{{- else if and .Values.service.ports (not (has "single" .Values.service.ports)) -}}
  {{- include "murmur.refuse" (list "service.ports must contain single, the port for ordinary Redis clients.") -}}
{{- end -}}
{{- /* The pods would stay pending, and Helm would time out without a message. */ -}}
{{- if ge (float64 .Values.cores) 100.0 -}}
  {{- $cores := int .Values.cores -}}
  {{- include "murmur.refuse" (list
    (printf "cores is %d, which means %d whole cores for each node. Did you mean %dm?" $cores $cores $cores)
    (printf "If your machines do have that many, write %d000m." $cores)) -}}
{{- end -}}
{{- /* Nodes keep 1 GiB of their volumes free. */ -}}
{{- range list
  (list "memory" .Values.memory "512Mi")
  (list "storage.size" .Values.storage.size "2Gi")
  (list "backup.memory" .Values.backup.memory "256Mi")
  (list "backup.temporary.size" .Values.backup.temporary.size "256Mi")
  (list "backup.volume.size" .Values.backup.volume.size "1Mi") -}}
  {{- $size := index . 1 | toString -}}
  {{- if not (regexMatch "^[1-9][0-9]*(Mi|Gi|Ti)$" $size) -}}
    {{- include "murmur.refuse" (list
      (printf "%s is %s, but must be a whole number with Mi, Gi or Ti, such as 2Gi or 1536Mi." (first .) $size)) -}}
  {{- else if lt (include "murmur.mebibytes" $size | atoi) (include "murmur.mebibytes" (last .) | atoi) -}}
    {{- include "murmur.refuse" (list (printf "%s is %s, but must be at least %s." (first .) $size (last .))) -}}
  {{- end -}}
{{- end -}}
{{- range $key, $time := pick .Values.selfRepair "rebuildAfter" "replaceAfter" -}}
  {{- $isOff := and (eq $key "rebuildAfter") (has $time (list "off" false)) -}}
  {{- $units := "ms|s|m|min|h|d|milliseconds?|seconds?|minutes?|hours?|days?" -}}
  {{- if not (or $isOff (regexMatch (printf "^[0-9]+(\\.[0-9]+)? ?(%s)$" $units) (toString $time))) -}}
    {{- include "murmur.refuse" (list
      (printf "selfRepair.%s is %v, but must be a number with one unit (s, m, h or d), as in 90m." $key $time)) -}}
  {{- end -}}
{{- end -}}
{{- with .Values.auth -}}
  {{- if and .password (or .existingSecret (not .enabled)) -}}
    {{- include "murmur.refuse" (list "auth.password has no effect with auth.existingSecret or auth.enabled=false.") -}}
  {{- else if regexMatch "[\r\n]$" .password -}}
    {{- include "murmur.refuse" (list "auth.password ends with a line break. Remove it from the file.") -}}
  {{- else if and .passwordKey (not .existingSecret) -}}
    {{- include "murmur.refuse" (list "auth.passwordKey needs auth.existingSecret.") -}}
  {{- end -}}
{{- end -}}
{{- with .Values.tls -}}
  {{- if and .certManager.enabled (or .existingSecret (not .enabled)) -}}
    {{- include "murmur.refuse" (list "tls.certManager has no effect with tls.existingSecret or tls.enabled=false.") -}}
  {{- else if and .certManager.enabled (not .certManager.issuerRef.name) -}}
    {{- include "murmur.refuse" (list "tls.certManager needs issuerRef.name.") -}}
  {{- else if and .certManager.issuerRef.name (not .certManager.enabled) -}}
    {{- include "murmur.refuse" (list "tls.certManager.issuerRef has no effect without tls.certManager.enabled.") -}}
  {{- else if and .extraNames .existingSecret -}}
    {{- include "murmur.refuse" (list "tls.extraNames cannot change the certificate in tls.existingSecret.") -}}
  {{- else if and .trustBundle.secret .trustBundle.configMap -}}
    {{- include "murmur.refuse" (list "Set only one of tls.trustBundle.secret and tls.trustBundle.configMap.") -}}
  {{- else if and (ne .trustBundle.key "ca.crt") (not .trustBundle.secret) (not .trustBundle.configMap) -}}
    {{- include "murmur.refuse" (list "tls.trustBundle.key needs a secret or a configMap.") -}}
  {{- end -}}
{{- end -}}
{{- with .Values.tls.certManager -}}
  {{- $now := now -}}
  {{- /* These are the minimums of cert-manager. */ -}}
  {{- range $key, $minimum := dict "duration" "1h" "renewBefore" "5m" -}}
    {{- $time := get $.Values.tls.certManager $key | toString -}}
    {{- $problem := printf "tls.certManager.%s is %s, but" $key $time -}}
    {{- if not (regexMatch "^([0-9]+[hms])+$" $time) -}}
      {{- include "murmur.refuse" (list
        (printf "%s must be a whole number with the unit h, m or s, such as 2160h for 90 days." $problem)) -}}
    {{- else if (dateModify $time $now).Before (dateModify $minimum $now) -}}
      {{- include "murmur.refuse" (list (printf "%s must be at least %s." $problem $minimum)) -}}
    {{- end -}}
  {{- end -}}
  {{- if not ((dateModify .renewBefore $now).Before (dateModify .duration $now)) -}}
    {{- include "murmur.refuse" (list
      (printf "tls.certManager.renewBefore is %s, but must be below the duration of %s." .renewBefore .duration)) -}}
  {{- end -}}
{{- end -}}
{{- with .Values.backup -}}
  {{- if and .s3.url .volume.existingClaim -}}
    {{- include "murmur.refuse" (list "Set only one of backup.s3.url and backup.volume.existingClaim.") -}}
  {{- else if and (not .s3.url) (or .s3.region .s3.endpoint .s3.existingSecret) -}}
    {{- include "murmur.refuse" (list "The values in backup.s3 need backup.s3.url.") -}}
  {{- else if and .serviceAccount.existingName .serviceAccount.annotations -}}
    {{- include "murmur.refuse" (list "backup.serviceAccount.annotations cannot change an existing account.") -}}
  {{- end -}}
{{- end -}}
