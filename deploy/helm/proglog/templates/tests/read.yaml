# `helm test`: asks the Service for the end of the log, which the leader must confirm. It doesn't
# write anything.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "proglog.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- $labels := include "proglog.labels" (list . "test") | fromYaml }}
    {{- merge $labels (default dict .Values.podLabels) | toYaml | nindent 4 }}
  annotations:
    {{- with (default dict .Values.test).podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "proglog.clientAccountName" . }}
  {{- include "proglog.podSettings" (list . "test") | nindent 2 }}
  containers:
    - name: read
      image: {{ include "proglog.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [node, /app/bin/proglog.js, consume, --from, latest, --timeout, 60s]
      env:
        - name: PROGLOG_SERVER
          value: {{ include "proglog.fullname" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:8400
        {{- with .Values.accessSecret }}
        - name: PROGLOG_TOKEN
          valueFrom:
            secretKeyRef:
              name: {{ . }}
              key: token
        {{- end }}
        {{- include "proglog.tlsEnv" . | trim | nindent 8 }}
      securityContext:
        {{- include "proglog.containerSecurity" . | nindent 8 }}
      resources:
        {{- include "proglog.briefResources" (list .Values.test "256Mi") | nindent 8 }}
      {{- with include "proglog.tlsMount" . | trim }}
      volumeMounts:
        {{- . | nindent 8 }}
  volumes:
    {{- include "proglog.tlsVolume" $ | trim | nindent 4 }}
      {{- end }}
