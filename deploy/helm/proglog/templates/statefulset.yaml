{{- $pod := include "proglog.nodePod" . }}
{{- $strategy := default "RollingUpdate" .Values.updateStrategy }}
{{- $rollout := ternary (fromYaml $pod | toJson | sha256sum) "" (eq $strategy "RollingUpdate") }}
{{- include "proglog.checkVersion" . }}
{{- include "proglog.checkQuorum" (list . $rollout) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "proglog.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "node") | nindent 4 }}
  # The next upgrade compares these with its own (_update.tpl).
  annotations:
    proglog/replicas: {{ int .Values.replicas | quote }}
    proglog/rollout: {{ $rollout | quote }}
spec:
  replicas: {{ include "proglog.replicas" . }}
  serviceName: {{ include "proglog.headless" . }}
  # Start all pods at once: no node is ready before a quorum runs, and pod 0 needs answers from all
  # others before it forms the cluster. Updates still replace one available pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  updateStrategy:
    type: {{ $strategy }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .Values.persistence.retention.whenDeleted }}
    whenScaled: {{ .Values.persistence.retention.whenScaled }}
  selector:
    matchLabels:
      {{- include "proglog.selectorLabels" (list . "node") | nindent 6 }}
  template:
    {{- $pod | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- include "proglog.selectorLabels" (list . "node") | nindent 10 }}
        {{- with .Values.persistence.annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes:
          {{- toYaml .Values.persistence.accessModes | nindent 10 }}
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
