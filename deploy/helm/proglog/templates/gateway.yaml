{{- if .Values.gateway.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "proglog.fullname" . }}-gateway
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "gateway") | nindent 4 }}
spec:
  replicas: {{ .Values.gateway.replicas }}
  selector:
    matchLabels:
      {{- include "proglog.selectorLabels" (list . "gateway") | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "proglog.podLabels" (list . "gateway") | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "proglog.clientAccountName" . }}
      terminationGracePeriodSeconds: {{ include "proglog.gracePeriod" . }}
      {{- include "proglog.podSettings" (list . "gateway") | nindent 6 }}
      containers:
        - name: gateway
          image: {{ include "proglog.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [gateway]
          env:
            {{- include "proglog.identityEnv" . | nindent 12 }}
            - name: PROGLOG_HTTP_ADDR
              value: "[::]:5000"
            - name: PROGLOG_PROBE_ADDR
              value: "[::]:5099"
            {{- include "proglog.accessEnv" . | trim | nindent 12 }}
            {{- include "proglog.tlsEnv" . | trim | nindent 12 }}
            # A gateway ignores the options that only nodes have.
            {{- include "proglog.optionsEnv" . | trim | nindent 12 }}
            {{- include "proglog.extraEnv" . | nindent 12 }}
          ports:
            - name: http
              containerPort: 5000
            - name: probe
              containerPort: 5099
          {{- include "proglog.probes" . | nindent 10 }}
          lifecycle:
            preStop:
              exec:
                command: [node, -e, "setTimeout(() => undefined, {{ mul .Values.preStopSeconds 1000 }})"]
          securityContext:
            {{- include "proglog.containerSecurity" . | nindent 12 }}
          resources:
            {{- toYaml .Values.gateway.resources | nindent 12 }}
          {{- with include "proglog.serverMounts" . | trim }}
          volumeMounts:
            {{- . | nindent 12 }}
          {{- end }}
      {{- with include "proglog.serverVolumes" . | trim }}
      volumes:
        {{- . | nindent 8 }}
      {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "proglog.fullname" . }}-gateway
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list . "gateway") | nindent 4 }}
  {{- with .Values.gateway.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.gateway.service.type }}
  selector:
    {{- include "proglog.selectorLabels" (list . "gateway") | nindent 4 }}
  ports:
    - name: http
      port: 5000
      targetPort: http
      appProtocol: {{ include "proglog.protocol" (list . "http") }}
{{- end }}
