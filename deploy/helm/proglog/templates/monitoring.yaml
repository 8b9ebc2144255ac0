{{- $monitoring := default dict .Values.monitoring }}
{{- $tlsSecret := include "proglog.tlsSecret" . }}
{{- with $monitoring.serviceMonitor }}
{{- if .enabled }}
{{- if and (include "proglog.requiresTls" $) (not $.Values.accessSecret) (not .certificateSecret) }}
{{- fail "monitoring.serviceMonitor: the nodes require TLS; set certificateSecret or accessSecret, so that Prometheus may read the metrics" }}
{{- end }}
{{- $settings := . }}
{{- range $component := ternary (list "node" "gateway") (list "node") $.Values.gateway.enabled }}
{{- $name := printf "%s%s" (include "proglog.fullname" $) (ternary "-gateway" "" (eq $component "gateway")) }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list $ $component) | nindent 4 }}
    {{- with $settings.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "proglog.selectorLabels" (list $ $component) | nindent 6 }}
      {{- if eq $component "node" }}
      proglog/nodes: all
      {{- end }}
  endpoints:
    - port: http
      path: /metrics
      interval: {{ default "30s" $settings.interval }}
      {{- if $tlsSecret }}
      scheme: https
      tlsConfig:
        serverName: node.proglog
        ca:
          secret:
            name: {{ $tlsSecret }}
            key: ca.crt
        {{- with $settings.certificateSecret }}
        cert:
          secret:
            name: {{ . }}
            key: tls.crt
        keySecret:
          name: {{ . }}
          key: tls.key
        {{- end }}
      {{- end }}
      {{- with $.Values.accessSecret }}
      authorization:
        credentials:
          name: {{ . }}
          key: token
      {{- end }}
      relabelings:
        - targetLabel: job
          replacement: {{ $name }}
        # A restarted pod keeps its name, but gets a new IP address.
        - targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_name]
{{- end }}
{{- end }}
{{- end }}
{{- with $monitoring.alerts }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "proglog.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list $ "node") | nindent 4 }}
    {{- with .labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $url := ternary (printf "%s/" (trimSuffix "/" (default "" .repositoryUrl))) "" (not (empty .repositoryUrl)) }}
  {{- $.Files.Get "files/alerts.yaml" | replace "runbook_url: " (printf "runbook_url: %s" $url) | nindent 2 }}
{{- end }}
{{- end }}
{{- with $monitoring.dashboard }}
{{- if .enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "proglog.fullname" $ }}-dashboard
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list $ "node") | nindent 4 }}
    {{- merge (dict) (default dict .labels) (dict "grafana_dashboard" "1") | toYaml | nindent 4 }}
data:
  proglog.json: |
    {{- $.Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
{{- end }}
