{{/* What the nodes need for a bucket. No other pod gets any of it. */}}

{{/* The values under `bucket`, each with its option. */}}
{{- define "proglog.bucketOptions" -}}
address: bucket
endpoint: bucketEndpoint
region: bucketRegion
virtualHosted: bucketVirtualHosted
cacheBytes: bucketCacheBytes
bytesPerSecond: bucketBytesPerSecond
backupIntervalMs: backupIntervalMs
backupKeepMs: backupKeepMs
{{- end -}}

{{/* The options and the credentials. A value of 0 counts as set. */}}
{{- define "proglog.bucketEnv" -}}
{{- $bucket := default dict .Values.bucket -}}
{{- range $name, $option := include "proglog.bucketOptions" . | fromYaml }}
{{- if hasKey (default dict $.Values.options) $option }}
{{- fail (printf "options.%s: set bucket.%s instead" $option $name) }}
{{- end }}
{{- $value := get $bucket $name }}
{{- if and $bucket.address (ne (toString $value) "") }}
{{- include "proglog.optionEnv" (list $option $value) | nindent 0 }}
{{- end }}
{{- end }}
{{- if and $bucket.address $bucket.credentialsSecret }}
{{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" "AWS_SESSION_TOKEN" }}
- name: {{ . }}
  valueFrom:
    secretKeyRef:
      name: {{ $bucket.credentialsSecret | quote }}
      key: {{ . }}
      optional: {{ eq . "AWS_SESSION_TOKEN" }}
{{- end }}
{{- end }}
{{- if include "proglog.bucketCaSecret" . }}
{{- /* A node reads both variables, and a container can have each only once. */}}
{{- $free := list "NODE_EXTRA_CA_CERTS" "AWS_CA_BUNDLE" }}
{{- range .Values.extraEnv }}{{ $free = without $free .name }}{{ end }}
{{- if not $free }}
{{- fail "bucket.caSecret needs NODE_EXTRA_CA_CERTS or AWS_CA_BUNDLE, but extraEnv sets both" }}
{{- end }}
- name: {{ first $free }}
  value: /bucket/ca.crt
{{- end }}
{{- end -}}

{{- define "proglog.bucketCaSecret" -}}
{{- $bucket := default dict .Values.bucket -}}
{{- if $bucket.address }}{{ default "" $bucket.caSecret }}{{ end -}}
{{- end -}}

{{- define "proglog.bucketMount" -}}
{{- if include "proglog.bucketCaSecret" . }}
- name: bucket
  mountPath: /bucket
  readOnly: true
{{- end }}
{{- end -}}

{{- define "proglog.bucketVolume" -}}
{{- with include "proglog.bucketCaSecret" . }}
- name: bucket
  secret:
    secretName: {{ quote . }}
    defaultMode: 0440
    items:
      - key: ca.crt
        path: ca.crt
{{- end }}
{{- end -}}

{{/*
True if the nodes' service account gives access to the bucket. IRSA and Pod Identity add a token of
their own to each pod of that account, even with automountServiceAccountToken: false.
*/}}
{{- define "proglog.hasBucketRole" -}}
{{- $bucket := default dict .Values.bucket -}}
{{- if and $bucket.address (not $bucket.credentialsSecret) -}}
true
{{- end -}}
{{- end -}}

{{/* The service account of the pods that aren't nodes. */}}
{{- define "proglog.clientAccountName" -}}
{{- if .Values.gateway.serviceAccountName -}}
{{- .Values.gateway.serviceAccountName -}}
{{- else if not (include "proglog.hasBucketRole" .) -}}
{{- include "proglog.serviceAccountName" . -}}
{{- else if .Values.serviceAccount.create -}}
{{- include "proglog.fullname" . }}-client
{{- else -}}
default
{{- end -}}
{{- end -}}
