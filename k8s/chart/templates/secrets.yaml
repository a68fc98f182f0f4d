{{- /*
Creates the secrets that are missing. They are hooks, so that they exist before the other hooks run and do not belong
to the release. An upgrade, a rollback or an uninstall therefore never changes or deletes them. The only exception is
the chart's own certificate, which the same authority issues again if its names have changed.
*/ -}}
{{- $name := include "murmur.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- $secrets := list -}}

{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) -}}
  {{- $old := lookup "v1" "Secret" $namespace (printf "%s-users" $name) -}}
  {{- if not $old -}}
    {{- $password := .Values.auth.password | default (randAlphaNum 32) -}}
    {{- $users := printf "murmur.access.users.default.password = %s\n" (toJson $password) -}}
    {{- $secrets = append $secrets (dict "suffix" "-users" "data" (dict "password" $password "users.conf" $users)) -}}
  {{- else if and .Values.auth.password (ne .Values.auth.password (dig "data" "password" "" $old | b64dec)) -}}
    {{- include "murmur.refuse" (list
      (printf "auth.password differs from the key \"password\" of the secret %s-users, which the chart keeps." $name)
      "Remove auth.password from the values. To change the password, see k8s/README.md.") -}}
  {{- end -}}
{{- end -}}

{{- if and .Values.auth.enabled .Values.monitoring.enabled (not .Values.monitoring.existingSecret) -}}
  {{- if not (lookup "v1" "Secret" $namespace (printf "%s-metrics" $name)) -}}
    {{- $login := dict "username" "metrics" "password" (randAlphaNum 32) -}}
    {{- $secrets = append $secrets (dict "suffix" "-metrics" "data" $login) -}}
  {{- end -}}
{{- end -}}

{{- if and .Values.tls.enabled (not .Values.tls.existingSecret) (not .Values.tls.certManager.enabled) -}}
  {{- $old := lookup "v1" "Secret" $namespace (printf "%s-tls" $name) -}}
  {{- $oldNames := dig "metadata" "annotations" "murmur/dns-names" "" $old -}}
  {{- $names := include "murmur.dnsNames" . | fromJsonArray -}}
  {{- if and $old (not $oldNames) .Values.tls.extraNames -}}
    {{- include "murmur.refuse" (list
      (printf "tls.extraNames cannot change the certificate in %s-tls, because the chart did not issue it." $name)) -}}
  {{- else if or (not $old) (and $oldNames (ne $oldNames (join "," $names))) -}}
    {{- $authority := dict -}}
    {{- with (lookup "v1" "Secret" $namespace (printf "%s-ca" $name)).data -}}
      {{- $authority = buildCustomCert (get . "tls.crt") (get . "tls.key") -}}
    {{- else -}}
      {{- if or $old (and .Values.tls.required (include "murmur.existing" . | fromJson).ready) -}}
        {{- include "murmur.refuse" (list
          (printf "The nodes need a new certificate, but its authority, the secret %s-ca, does not exist." $name)
          "Running nodes would not trust a new authority. Restore the secrets, or set tls.existingSecret."
          "If the cluster has run without TLS, set tls.required=false first. See k8s/README.md.") -}}
      {{- end -}}
      {{- $authority = genCAWithKey (printf "%s authority" $name) 7300 (genPrivateKey "ecdsa") -}}
      {{- $pair := dict "tls.crt" $authority.Cert "tls.key" $authority.Key -}}
      {{- $secrets = append $secrets (dict "suffix" "-ca" "type" "kubernetes.io/tls" "data" $pair) -}}
    {{- end -}}
    {{- /* The local names are for "kubectl port-forward". */ -}}
    {{- $hosts := append $names "localhost" -}}
    {{- $own := genSignedCertWithKey $name (list "127.0.0.1") $hosts 3650 $authority (genPrivateKey "ecdsa") -}}
    {{- $files := dict "tls.crt" $own.Cert "tls.key" $own.Key "ca.crt" $authority.Cert -}}
    {{- $secrets = append $secrets (dict "suffix" "-tls" "type" "kubernetes.io/tls" "data" $files "names" $names) -}}
  {{- end -}}
{{- end -}}

{{- range $secrets }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "murmur.metadata" (list $ .suffix) | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-10"
    {{- with .names }}
    murmur/dns-names: {{ join "," . | quote }}
    {{- end }}
type: {{ .type | default "Opaque" }}
data:
  {{- range $key, $value := .data }}
  {{ $key }}: {{ b64enc $value | quote }}
  {{- end }}
{{- end }}
