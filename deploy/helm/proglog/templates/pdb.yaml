{{- if .Values.podDisruptionBudget.enabled }}
{{- $tolerated := int (include "proglog.tolerated" (list . (include "proglog.nodeCount" .))) }}
{{- $wanted := int .Values.podDisruptionBudget.maxUnavailable }}
{{- if gt $tolerated 0 }}
{{- if gt $wanted $tolerated }}
{{- fail (printf "podDisruptionBudget.maxUnavailable: %d pods away would leave no quorum; at most %d may be" $wanted $tolerated) }}
{{- end }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "proglog.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "node") | nindent 4 }}
spec:
  maxUnavailable: {{ $wanted }}
  # Without a leader no pod is ready. By default, no pod could be evicted then.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "proglog.selectorLabels" (list . "node") | nindent 6 }}
{{- end }}
{{- if and .Values.gateway.enabled (gt (int .Values.gateway.replicas) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "proglog.fullname" . }}-gateway
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "gateway") | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "proglog.selectorLabels" (list . "gateway") | nindent 6 }}
{{- end }}
{{- end }}
