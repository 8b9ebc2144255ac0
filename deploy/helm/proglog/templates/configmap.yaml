apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "proglog.fullname" . }}-formation
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "node") | nindent 4 }}
data:
  formation.mjs: |
    {{- .Files.Get "files/formation.mjs" | nindent 4 }}
  settings.json: |
    {{ dict "replicas" (include "proglog.nodeCount" . | int) "enabled" .Values.formation.enabled | toJson }}
---
# The pods keep the files of a ConfigMap that is deleted, but lose a key that is removed from one.
# So a separate ConfigMap lets the hook work during a rollback to a chart without it.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "proglog.fullname" . }}-stop
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "node") | nindent 4 }}
data:
  stop.mjs: |
    {{- .Files.Get "files/stop.mjs" | nindent 4 }}
