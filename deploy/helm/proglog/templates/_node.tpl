{{/* The template of the pods that run the nodes. */}}
{{- define "proglog.nodePod" -}}
{{- $waitSeconds := dig "quorumWaitSeconds" 600 .Values.AsMap | int -}}
{{- /* Before 1.34, the controller ignores minReadySeconds with `Parallel`, so the hook pauses. */ -}}
{{- $isIgnored := semverCompare "<1.34.0-0" .Capabilities.KubeVersion.Version -}}
{{- $pauseSeconds := max .Values.preStopSeconds (ternary .Values.minReadySeconds 0 $isIgnored) -}}
{{- $longerSeconds := sub (add $waitSeconds $pauseSeconds) .Values.preStopSeconds -}}
metadata:
  labels:
    {{- include "proglog.podLabels" (list . "node") | nindent 4 }}
  annotations:
    # Restarts the pods if formation.mjs changes. A change of its settings needs no restart,
    # because only a pod with an empty volume uses them.
    checksum/formation: {{ .Files.Get "files/formation.mjs" | sha256sum }}
    {{- with .Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ include "proglog.serviceAccountName" . }}
  terminationGracePeriodSeconds: {{ add (include "proglog.gracePeriod" .) $longerSeconds }}
  {{- include "proglog.podSettings" (list . "node") | nindent 2 }}
  initContainers:
    - name: formation
      image: {{ include "proglog.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [node, /formation/formation.mjs]
      env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: DOMAIN
          value: {{ include "proglog.domain" . }}
        - name: HTTP_PORT
          value: "5000"
        - name: DATA_DIRECTORY
          value: /data
        - name: SETTINGS_FILE
          value: /formation/settings.json
        - name: OPTIONS_FILE
          value: /run/proglog/options.json
        - name: TAGS
          value: {{ (default dict .Values.options).tag | default "" | quote }}
        - name: ZONES
          value: {{ join "," .Values.zones | quote }}
        # Kubernetes 1.35 and later copy this label from the host. Otherwise, it's empty.
        - name: POD_ZONE
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['topology.kubernetes.io/zone']
        {{- if include "proglog.requiresTls" . }}
        - name: CA_FILE
          value: /tls/ca.crt
        {{- end }}
      securityContext:
        {{- include "proglog.containerSecurity" . | nindent 8 }}
      resources:
        {{- include "proglog.briefResources" (list .Values.formation "128Mi") | nindent 8 }}
      volumeMounts:
        - name: data
          mountPath: /data
          readOnly: true
        - name: formation
          mountPath: /formation
          readOnly: true
        - name: run
          mountPath: /run/proglog
        {{- include "proglog.tlsMount" . | trim | nindent 8 }}
  containers:
    - name: node
      image: {{ include "proglog.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      args: [start]
      env:
        {{- include "proglog.identityEnv" . | nindent 8 }}
        # A restarted pod keeps its name, but gets a new IP address.
        - name: PROGLOG_ADVERTISE_HTTP_ADDR
          value: $(POD_NAME).{{ include "proglog.domain" . }}:5000
        - name: PROGLOG_ADVERTISE_RPC_ADDR
          value: $(POD_NAME).{{ include "proglog.domain" . }}:8400
        - name: PROGLOG_HTTP_ADDR
          value: "[::]:5000"
        - name: PROGLOG_PROBE_ADDR
          value: "[::]:5099"
        - name: PROGLOG_RPC_ADDR
          value: "[::]:8400"
        {{- if include "proglog.hasKafka" . }}
        - name: PROGLOG_KAFKA_ADDR
          value: "[::]:9092"
        - name: PROGLOG_ADVERTISE_KAFKA_ADDR
          value: $(POD_NAME).{{ include "proglog.domain" . }}:9092
        {{- end }}
        - name: PROGLOG_DATA_DIR
          value: /data
        - name: PROGLOG_CONFIG
          value: /run/proglog/options.json
        {{- include "proglog.accessEnv" . | trim | nindent 8 }}
        {{- include "proglog.tlsEnv" . | trim | nindent 8 }}
        {{- include "proglog.optionsEnv" . | trim | nindent 8 }}
        {{- include "proglog.bucketEnv" . | trim | nindent 8 }}
        {{- with .Values.accessSecret }}
        # Lets stop.mjs ask the node for the members.
        - name: STATUS_TOKEN
          valueFrom:
            secretKeyRef:
              name: {{ . }}
              key: token
              optional: true
        {{- end }}
        {{- include "proglog.extraEnv" . | nindent 8 }}
      ports:
        - name: http
          containerPort: 5000
        - name: grpc
          containerPort: 8400
        - name: probe
          containerPort: 5099
        {{- if include "proglog.hasKafka" . }}
        - name: kafka
          containerPort: 9092
        {{- end }}
      {{- include "proglog.probes" . | nindent 6 }}
      lifecycle:
        preStop:
          exec:
            command: [node, /stop/stop.mjs, "{{ $waitSeconds }}", "{{ $pauseSeconds }}"]
      securityContext:
        {{- include "proglog.containerSecurity" . | nindent 8 }}
      resources:
        {{- toYaml .Values.resources | nindent 8 }}
      volumeMounts:
        - name: data
          mountPath: /data
        - name: run
          mountPath: /run/proglog
          readOnly: true
        - name: stop
          mountPath: /stop
          readOnly: true
        {{- include "proglog.serverMounts" . | trim | nindent 8 }}
        {{- include "proglog.bucketMount" . | trim | nindent 8 }}
  volumes:
    - name: formation
      configMap:
        name: {{ include "proglog.fullname" . }}-formation
    - name: stop
      configMap:
        name: {{ include "proglog.fullname" . }}-stop
    # The cluster autoscaler keeps the host of a pod whose emptyDir is on disk.
    - name: run
      emptyDir:
        medium: Memory
        sizeLimit: 1Mi
    {{- include "proglog.serverVolumes" . | trim | nindent 4 }}
    {{- include "proglog.bucketVolume" . | trim | nindent 4 }}
{{- end -}}
