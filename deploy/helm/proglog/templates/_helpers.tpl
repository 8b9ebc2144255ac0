{{/*
`helm upgrade --reuse-values` never adds the defaults of a newer chart, so every value that the first
chart didn't have may be missing. The templates repeat the defaults of these values.
*/}}

{{/* Name of the chart, or nameOverride. A parent chart's alias may have capitals. */}}
{{- define "proglog.name" -}}
{{- default .Chart.Name .Values.nameOverride | lower | replace "_" "-" | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/* Name of all objects. With the longest suffix it still fits into a label of 63 characters. */}}
{{- define "proglog.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" -}}
{{- else if contains (include "proglog.name" .) .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name (include "proglog.name" .) | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "proglog.headless" -}}
{{- printf "%s-headless" (include "proglog.fullname" .) -}}
{{- end -}}

{{/* DNS name that resolves to every node of the set, ready or not. */}}
{{- define "proglog.domain" -}}
{{- printf "%s.%s.svc.%s" (include "proglog.headless" .) .Release.Namespace .Values.clusterDomain -}}
{{- end -}}

{{- define "proglog.serviceAccountName" -}}
{{- if .Values.serviceAccount.create -}}
{{- default (include "proglog.fullname" .) .Values.serviceAccount.name -}}
{{- else -}}
{{- default "default" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{/* A parent chart's registry applies unless the repository names one. */}}
{{- define "proglog.image" -}}
{{- $image := .Values.image -}}
{{- $registry := (default dict .Values.global).imageRegistry -}}
{{- if and $registry (not (regexMatch "^(localhost|[^/]*[.:][^/]*)/" $image.repository)) -}}
{{- trimSuffix "/" $registry }}/
{{- end -}}
{{- $image.repository }}:{{ default .Chart.AppVersion $image.tag -}}
{{- with $image.digest }}@{{ . }}{{ end -}}
{{- end -}}

{{/* Labels for selectors. They never change for a release. Takes (list root component). */}}
{{- define "proglog.selectorLabels" -}}
{{- $root := index . 0 -}}
app.kubernetes.io/name: {{ include "proglog.name" $root }}
app.kubernetes.io/instance: {{ $root.Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end -}}

{{/* Labels of pods. A new chart version alone restarts no pod. Takes (list root component). */}}
{{- define "proglog.podLabels" -}}
{{- $root := index . 0 -}}
{{ include "proglog.selectorLabels" . }}
app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
{{- with merge dict (default dict $root.Values.podLabels) (default dict $root.Values.commonLabels) }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* All labels. Takes (list root component). */}}
{{- define "proglog.labels" -}}
{{- $root := index . 0 -}}
helm.sh/chart: {{ printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" }}
{{ include "proglog.selectorLabels" . }}
app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ $root.Release.Service }}
{{- with $root.Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/*
An option as an environment variable. Large numbers are written out: 10000000, not 1e+07. Takes
(list key value).
*/}}
{{- define "proglog.optionEnv" -}}
{{- $value := index . 1 -}}
- name: PROGLOG_{{ index . 0 | snakecase | upper }}
  value: {{ if kindIs "float64" $value }}{{ int64 $value | toString | quote }}{{ else }}{{ $value | toString | quote }}{{ end }}
{{- end -}}

{{/*
`options` as environment variables. The tags are left out, because formation.mjs adds each node's
zone to them. "proglog.accessEnv" sets allowHost.
*/}}
{{- define "proglog.optionsEnv" -}}
{{- $options := omit (default dict .Values.options) "tag" "allowHost" }}
{{- with .Values.leaderZone }}{{ $_ := set $options "leaderZone" . }}{{ end }}
{{- range $key, $value := $options }}
{{ include "proglog.optionEnv" (list $key $value) }}
{{- end }}
{{- end -}}

{{/*
`extraEnv`. A variable of proglog could override what the chart has decided, such as whether a node
forms a cluster.
*/}}
{{- define "proglog.extraEnv" -}}
{{- range .Values.extraEnv }}
{{- if regexMatch "^(PROGLOG_.*|POD_NAME|STATUS_TOKEN)$" .name }}
{{- fail (printf "extraEnv: %s belongs to the chart; set the options of proglog under options" .name) }}
{{- end }}
{{- end }}
{{- with .Values.extraEnv }}{{ toYaml . }}{{ end }}
{{- end -}}

{{/* How many pods may stop while a quorum of the voters still runs. Takes (list root nodeCount). */}}
{{- define "proglog.tolerated" -}}
{{- with index . 0 -}}
{{- $voters := min (int (index $ 1)) (int (default 5 (default dict .Values.options).voters)) -}}
{{- div (sub $voters 1) 2 -}}
{{- end -}}
{{- end -}}

{{/* preStopSeconds, the node's own time to stop, and a margin. */}}
{{- define "proglog.gracePeriod" -}}
{{- $given := default 10000 (default dict .Values.options).shutdownTimeoutMs -}}
{{- $stopMs := int64 $given -}}
{{- $unitsMs := dict "ms" 1 "s" 1000 "m" 60000 "h" 3600000 "d" 86400000 "w" 604800000 -}}
{{- range regexFindAll "[0-9.]+(ms|[smhdw])" (nospace (toString $given)) -1 -}}
{{- $partMs := mulf (regexFind "[0-9.]+" .) (get $unitsMs (regexFind "[a-z]+" .)) -}}
{{- $stopMs = add $stopMs (int64 (ceil $partMs)) -}}
{{- end -}}
{{- add .Values.preStopSeconds (div (add $stopMs 999) 1000) 10 -}}
{{- end -}}

{{/* True if the nodes listen for Kafka's clients. */}}
{{- define "proglog.hasKafka" -}}
{{- if (default dict .Values.kafka).enabled -}}
true
{{- end -}}
{{- end -}}

{{/*
Path of the access file. A release without one and without required TLS is open to everyone, and
answers only to the names of its Services and pods.
*/}}
{{- define "proglog.accessEnv" -}}
{{- if .Values.accessSecret }}
- name: PROGLOG_ACCESS_FILE
  value: /access/access.yaml
{{- else if not (include "proglog.requiresTls" .) }}
{{- if not .Values.allowUnauthenticated }}
{{- fail "Everyone who can reach the pods could read and delete all records. Set accessSecret, or require TLS with tls.secretName or tls.issuerRef. If you trust the whole network, set allowUnauthenticated: true" }}
{{- end }}
{{- $name := include "proglog.fullname" . }}
{{- $headless := include "proglog.headless" . }}
{{- $hosts := list }}
{{- range list $name (printf "%s-gateway" $name) $headless (printf "*.%s" $headless) }}
{{- $short := printf "%s.%s" . $.Release.Namespace }}
{{- $hosts = concat $hosts (list $short (printf "%s.svc.%s" $short (trimSuffix "." $.Values.clusterDomain))) }}
{{- end }}
{{- $hosts = concat $hosts (list (printf "*.%s" $headless) (default dict .Values.options).allowHost) (default list (default dict .Values.tls).dnsNames) }}
- name: PROGLOG_ALLOW_UNAUTHENTICATED
  value: "true"
- name: PROGLOG_ALLOW_HOST
  value: {{ compact $hosts | join "," | quote }}
{{- end }}
{{- end -}}

{{- define "proglog.accessMount" -}}
{{- if .Values.accessSecret }}
- name: access
  mountPath: /access
  readOnly: true
{{- end }}
{{- end -}}

{{/* All keys of the Secret, because the access file may name key sets beside it. */}}
{{- define "proglog.accessVolume" -}}
{{- if .Values.accessSecret }}
- name: access
  secret:
    secretName: {{ .Values.accessSecret }}
    defaultMode: 0440
{{- end }}
{{- end -}}

{{/* Name of the Secret with the certificate. Empty without TLS. YAML reads `off` as false. */}}
{{- define "proglog.tlsSecret" -}}
{{- $tls := default dict .Values.tls -}}
{{- if has (toString $tls.mode) (list "off" "false") -}}
{{- else if $tls.secretName -}}
{{- $tls.secretName -}}
{{- else if $tls.issuerRef -}}
{{- printf "%s-tls" (include "proglog.fullname" .) -}}
{{- else if $tls.mode -}}
{{- fail (printf "tls.mode: %s needs a certificate; set tls.secretName or tls.issuerRef" $tls.mode) -}}
{{- end -}}
{{- end -}}

{{/* True if the ports refuse plain text, except for probes. */}}
{{- define "proglog.requiresTls" -}}
{{- if and (include "proglog.tlsSecret" .) (ne (default "require" .Values.tls.mode) "accept") -}}
true
{{- end -}}
{{- end -}}

{{/* The command proglog reads these variables too, so it works in every container with them. */}}
{{- define "proglog.tlsEnv" -}}
{{- if include "proglog.tlsSecret" . }}
- name: PROGLOG_TLS
  value: {{ default "require" .Values.tls.mode }}
- name: PROGLOG_TLS_CERT
  value: /tls/tls.crt
- name: PROGLOG_TLS_KEY
  value: /tls/tls.key
- name: PROGLOG_TLS_CA
  value: /tls/ca.crt
{{- end }}
{{- end -}}

{{- define "proglog.tlsMount" -}}
{{- if include "proglog.tlsSecret" . }}
- name: tls
  mountPath: /tls
  readOnly: true
{{- end }}
{{- end -}}

{{- define "proglog.tlsVolume" -}}
{{- with include "proglog.tlsSecret" . }}
- name: tls
  secret:
    secretName: {{ . }}
    defaultMode: 0440
    items:
      - key: tls.crt
        path: tls.crt
      - key: tls.key
        path: tls.key
      - key: ca.crt
        path: ca.crt
{{- end }}
{{- end -}}

{{/*
The protocol of a Service's port, for load balancers and meshes. Takes (list root plain), where
plain is the protocol without TLS.
*/}}
{{- define "proglog.protocol" -}}
{{- ternary "https" (index . 1) (eq (include "proglog.requiresTls" (index . 0)) "true") -}}
{{- end -}}

{{- define "proglog.identityEnv" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: PROGLOG_NODE_NAME
  value: $(POD_NAME)
- name: PROGLOG_JOIN
  value: {{ include "proglog.domain" . }}:8400
{{- end -}}

{{/*
Liveness doesn't depend on other nodes, because a restart can't bring a quorum back. A process that
hangs doesn't get the time that a node may wait for other voters.
*/}}
{{- define "proglog.probes" -}}
startupProbe:
  httpGet:
    path: /livez
    port: probe
  terminationGracePeriodSeconds: {{ include "proglog.gracePeriod" . }}
  {{- toYaml .Values.probes.startup | nindent 2 }}
livenessProbe:
  httpGet:
    path: /livez
    port: probe
  terminationGracePeriodSeconds: {{ include "proglog.gracePeriod" . }}
  {{- toYaml .Values.probes.liveness | nindent 2 }}
readinessProbe:
  httpGet:
    path: /readyz
    port: probe
  {{- toYaml .Values.probes.readiness | nindent 2 }}
{{- end -}}
