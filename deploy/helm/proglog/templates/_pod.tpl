{{/* The settings that all pods of the chart share: rights, pull secrets and scheduling. */}}

{{/* Takes (list root component). */}}
{{- define "proglog.podSettings" -}}
{{- $root := index . 0 -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- $secrets := default list $root.Values.imagePullSecrets }}
{{- range (default dict $root.Values.global).imagePullSecrets }}
{{- $secrets = append $secrets (ternary (dict "name" .) . (kindIs "string" .)) }}
{{- end }}
{{- with uniq $secrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  {{- include "proglog.podSecurity" $root | nindent 2 }}
{{- include "proglog.placement" . }}
{{- end -}}

{{/* OpenShift assigns the ids, and refuses a pod that names others. */}}
{{- define "proglog.podSecurity" -}}
{{- with .Values.podSecurityContext -}}
{{ toYaml . }}
{{- else -}}
runAsNonRoot: true
{{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
runAsUser: 1000
runAsGroup: 1000
fsGroup: 1000
{{- end }}
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end -}}
{{- end -}}

{{- define "proglog.containerSecurity" -}}
{{- with .Values.containerSecurityContext -}}
{{ toYaml . }}
{{- else -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end -}}
{{- end -}}

{{/*
Which hosts and zones the pods run in. Gateways may have settings of their own. The test's single
pod isn't spread. Takes (list root component).
*/}}
{{- define "proglog.placement" -}}
{{- $values := (index . 0).Values -}}
{{- $component := index . 1 -}}
{{- $own := ternary $values.gateway dict (eq $component "gateway") -}}
{{- $affinity := deepCopy (default dict (default $values.affinity $own.affinity)) -}}
{{- if and (ne $component "test") (not $affinity.podAntiAffinity) -}}
{{- $affinity = merge $affinity (include "proglog.antiAffinity" . | fromYaml) -}}
{{- end -}}
{{- with $affinity }}
affinity:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- range $key := list "nodeSelector" "tolerations" "priorityClassName" "topologySpreadConstraints" }}
{{- $value := default (get $values $key) (get $own $key) }}
{{- if and $value (not (and (eq $component "test") (eq $key "topologySpreadConstraints"))) }}
{{ dict $key $value | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{/* Takes (list root component). */}}
{{- define "proglog.antiAffinity" -}}
{{- with (index . 0).Values.antiAffinity }}
{{- if ne .mode "none" }}
podAntiAffinity:
  {{- if eq .mode "required" }}
  requiredDuringSchedulingIgnoredDuringExecution:
    - topologyKey: {{ .topologyKey }}
      labelSelector:
        matchLabels:
          {{- include "proglog.selectorLabels" $ | nindent 10 }}
  {{- end }}
  preferredDuringSchedulingIgnoredDuringExecution:
    {{- if ne .mode "required" }}
    - weight: 100
      podAffinityTerm:
        topologyKey: {{ .topologyKey }}
        labelSelector:
          matchLabels:
            {{- include "proglog.selectorLabels" $ | nindent 12 }}
    {{- end }}
    - weight: 50
      podAffinityTerm:
        topologyKey: topology.kubernetes.io/zone
        labelSelector:
          matchLabels:
            {{- include "proglog.selectorLabels" $ | nindent 12 }}
{{- end }}
{{- end }}
{{- end -}}

{{/* The resources of a container that runs only briefly. Takes (list given memoryLimit). */}}
{{- define "proglog.briefResources" -}}
{{- with (default dict (index . 0)).resources -}}
{{ toYaml . }}
{{- else -}}
requests:
  cpu: 50m
  memory: 64Mi
limits:
  memory: {{ index . 1 }}
{{- end -}}
{{- end -}}

{{/* The mounts that both nodes and gateways have. */}}
{{- define "proglog.serverMounts" -}}
{{- include "proglog.accessMount" . }}
{{- include "proglog.tlsMount" . }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "proglog.serverVolumes" -}}
{{- include "proglog.accessVolume" . }}
{{- include "proglog.tlsVolume" . }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}
