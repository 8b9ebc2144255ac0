# Gives each node a DNS name, and all nodes a common one. Nodes that aren't ready are included,
# because nodes must find each other before any of them can be ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "proglog.headless" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "node") | nindent 4 }}
    # Prometheus finds the nodes here, because the other Service leaves out those that aren't ready.
    proglog/nodes: all
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "proglog.selectorLabels" (list . "node") | nindent 4 }}
  ports:
    - name: http
      port: 5000
      targetPort: http
      appProtocol: {{ include "proglog.protocol" (list . "http") }}
    - name: grpc
      port: 8400
      targetPort: grpc
      appProtocol: {{ include "proglog.protocol" (list . "kubernetes.io/h2c") }}
    {{- if include "proglog.hasKafka" . }}
    - name: kafka
      port: 9092
      targetPort: kafka
      appProtocol: tcp
    {{- end }}
---
# The nodes that are ready, for clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "proglog.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "node") | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "proglog.selectorLabels" (list . "node") | nindent 4 }}
  ports:
    - name: http
      port: 5000
      targetPort: http
      appProtocol: {{ include "proglog.protocol" (list . "http") }}
    - name: grpc
      port: 8400
      targetPort: grpc
      appProtocol: {{ include "proglog.protocol" (list . "kubernetes.io/h2c") }}
    {{- if include "proglog.hasKafka" . }}
    - name: kafka
      port: 9092
      targetPort: kafka
      appProtocol: tcp
    {{- end }}
