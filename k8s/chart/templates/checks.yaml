{{- /* Creates no object. Refuses values that do not fit the existing cluster. */ -}}
{{- $name := include "murmur.name" . -}}
{{- $kubectl := printf "  kubectl -n %s" .Release.Namespace -}}
{{- $nodes := int .Values.nodes -}}

{{- /* Helm would merge its fields into objects from kustomize, whose old variables would override the values. */ -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $orphan := printf "%s delete statefulset %s --cascade=orphan" $kubectl $name -}}
{{- if and $set (not (dig "metadata" "annotations" "murmur/nodes" "" $set)) -}}
  {{- include "murmur.refuse" (list
    (printf "The StatefulSet %s was not created by this chart. To adopt its cluster, read k8s/README.md." $name)
    "Then delete only the StatefulSet, which keeps the pods running, and use --take-ownership:" $orphan) -}}
{{- end -}}
{{- range ternary (list "online-backup" "restore" "rehearsal") list .Values.backup.enabled -}}
  {{- $job := lookup "batch/v1" "CronJob" $.Release.Namespace (printf "%s-%s" $name .) -}}
  {{- if and $job (not (dig "metadata" "labels" "helm.sh/chart" "" $job)) -}}
    {{- include "murmur.refuse" (list
      (printf "The CronJob %s was not created by this chart. Delete it, which keeps the backups:" $job.metadata.name)
      (printf "%s delete cronjob %s" $kubectl $job.metadata.name)) -}}
  {{- end -}}
{{- end -}}

{{- /* Other names would start an empty cluster, and Helm would delete the pods of the present one. */ -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
  {{- $isOurs := eq (dig "metadata" "labels" "app.kubernetes.io/instance" "" .) $.Release.Name -}}
  {{- $isOurChart := regexMatch (printf "^%s-[0-9]" $.Chart.Name) (dig "metadata" "labels" "helm.sh/chart" "" .) -}}
  {{- if and $isOurs $isOurChart (ne .metadata.name $name) -}}
    {{- include "murmur.refuse" (list
      (printf "The nodes cannot be renamed. Set fullnameOverride=%s." .metadata.name)) -}}
  {{- end -}}
{{- end -}}

{{- /* A single node and a cluster have different founders. After an uninstall, only the volume tells them apart. */ -}}
{{- $firstClaim := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) -}}
{{- with dig "spec" "volumeClaimTemplates" (list $firstClaim) $set | first -}}
  {{- $wasSingle := hasKey (.metadata.labels | default dict) "murmur/single-node" -}}
  {{- if ne $wasSingle (eq $nodes 1) -}}
    {{- include "murmur.refuse" (list
      (ternary "A single node cannot grow, so nodes must be 1." "A cluster cannot shrink to a single node." $wasSingle)
      "Install another release and restore a backup into it, or uninstall this one and delete its volumes.") -}}
  {{- end -}}
{{- end -}}

{{- $existing := include "murmur.existing" . | fromJson -}}
{{- $replicas := int $existing.replicas -}}
{{- $pods := int $existing.pods -}}
{{- $volumes := int $existing.volumes -}}
{{- if $set -}}
  {{- if and (gt $replicas $nodes) (ne $replicas (int $existing.installed)) -}}
    {{- include "murmur.refuse" (list
      (printf "The StatefulSet was scaled to %d pods without Helm, but nodes is %d." $replicas $nodes)
      (printf "Upgrade with --set nodes=%d first. After that, you can lower nodes." $replicas)) -}}
  {{- end -}}
  {{- $claim := (first $set.spec.volumeClaimTemplates).spec -}}
  {{- $size := $claim.resources.requests.storage -}}
  {{- $class := $claim.storageClassName | default "" -}}
  {{- if ne (include "murmur.mebibytes" $size) (include "murmur.mebibytes" .Values.storage.size) -}}
    {{- $lines := list
      (printf "storage.size is %s, but Kubernetes cannot change the %s of the StatefulSet." .Values.storage.size $size)
      "Volumes cannot shrink. To grow them, run these commands, which keep the pods running, and upgrade again:" -}}
    {{- $patch := dict "spec" (dict "resources" (dict "requests" (dict "storage" .Values.storage.size))) | toJson -}}
    {{- range until $replicas -}}
      {{- $lines = append $lines (printf "%s patch pvc data-%s-%d -p '%s'" $kubectl $name . $patch) -}}
    {{- end -}}
    {{- include "murmur.refuse" (append $lines $orphan) -}}
  {{- else if ne $class (include "murmur.storageClass" .) -}}
    {{- include "murmur.refuse" (list
      (printf "Kubernetes cannot change storage.storageClass, which was %q. Existing volumes keep their class." $class)
      "To use another class for new volumes, run this command, which keeps the pods running, and upgrade again:"
      $orphan) -}}
  {{- end -}}
{{- else if $pods -}}
  {{- if or (lt $nodes $pods) (gt $nodes (max $pods $volumes)) -}}
    {{- include "murmur.refuse" (list
      (printf "The cluster has %d pods, but nodes is %d." $pods $nodes)
      (printf "Use --set nodes=%d now, and change the number in a later upgrade." $pods)) -}}
  {{- end -}}
{{- else if gt $volumes $nodes -}}
  {{- include "murmur.refuse" (list
    (printf "The volume data-%s-%d exists and may hold replicas, but nodes is %d." $name (sub $volumes 1) $nodes)
    (printf "Use --set nodes=%d now, and lower the number in a later upgrade." $volumes)
    "If that node has left the cluster, you can delete its volume instead.") -}}
{{- end -}}

{{- /* Kubernetes restarts pods from the highest number down, and waits only for those that it has restarted. */ -}}
{{- $checksum := dig "metadata" "annotations" "murmur/pod-checksum" "" $set -}}
{{- if and (ne $checksum (include "murmur.nodePod" . | sha256sum)) (not .Values.restartWhileUnready) -}}
  {{- $unready := "" -}}
  {{- range until $nodes -}}
    {{- $pod := printf "%s-%d" $name . -}}
    {{- if not (has $pod $existing.ready) -}}
      {{- $unready = $pod -}}
    {{- else if $unready -}}
      {{- include "murmur.refuse" (list
        (printf "This upgrade would restart %s while %s is not ready, so some keys would be unavailable." $pod $unready)
        "Wait until all pods are ready. If the upgrade is meant to fix that pod, set restartWhileUnready=true.") -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- if not .Values.hooks.enabled -}}
  {{- if gt $replicas $nodes -}}
    {{- $lines := list "With hooks.enabled=false, the nodes cannot leave by themselves. Run these commands first:" -}}
    {{- $plan := printf "%s exec %s-0 -- murmur plan" $kubectl $name -}}
    {{- range untilStep $nodes $replicas 1 -}}
      {{- $lines = append $lines (printf "%s leave %s-%d" $plan $name .) -}}
    {{- end -}}
    {{- include "murmur.refuse" (concat $lines (list
      (printf "%s commit" $plan)
      (printf "%s scale statefulset/%s --replicas=%d" $kubectl $name $nodes))) -}}
  {{- end -}}
  {{- $old := (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-config" $name)).data -}}
  {{- $new := include "murmur.configFiles" . | fromYaml -}}
  {{- $copies := dig "metadata" "annotations" "murmur/copies" (include "murmur.founders" .) $set -}}
  {{- $isChanged := ne $copies (include "murmur.copies" .) -}}
  {{- range ternary (list "namespaces.conf" "extra.conf") list (not (empty $old)) -}}
    {{- $isChanged = or $isChanged (ne (get $old .) (get $new .)) -}}
  {{- end -}}
  {{- /* After an uninstall, or in an adoption, there are volumes but no earlier values to compare with. */ -}}
  {{- if or $isChanged (and $volumes (not $old)) -}}
    {{- include "murmur.refuse" (list
      "With hooks.enabled=false, a change to copies, namespaces or extraConfig might not take effect."
      "Make that change in an upgrade with hooks.enabled=true.") -}}
  {{- end -}}
{{- end -}}
