{{- if .Values.networkPolicy.enabled }}
{{- range $component := ternary (list "node" "gateway") (list "node") .Values.gateway.enabled }}
{{- $isGateway := eq $component "gateway" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "proglog.fullname" $ }}{{ if $isGateway }}-gateway{{ end }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list $ $component) | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "proglog.selectorLabels" (list $ $component) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ include "proglog.name" $ }}
              app.kubernetes.io/instance: {{ $.Release.Name }}
        {{- with $.Values.networkPolicy.clients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- with and $isGateway $.Values.networkPolicy.gatewayClients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - port: http
        {{- if not $isGateway }}
        - port: grpc
        {{- if include "proglog.hasKafka" $ }}
        - port: kafka
        {{- end }}
        {{- end }}
{{- end }}
{{- end }}
