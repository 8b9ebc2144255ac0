{{- with and (include "proglog.tlsSecret" .) .Values.tls.issuerRef }}
# cert-manager writes the certificate to the Secret, and renews it.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "proglog.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "proglog.labels" (list $ "node") | nindent 4 }}
spec:
  secretName: {{ include "proglog.tlsSecret" $ }}
  issuerRef:
    {{- toYaml . | nindent 4 }}
  # Nodes call each other, so they are clients too.
  usages: [digital signature, server auth, client auth]
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
  dnsNames:
    # Nodes recognize each other by this name.
    - node.proglog
    # For port-forwards.
    - localhost
    {{- $name := include "proglog.fullname" $ }}
    {{- $headless := include "proglog.headless" $ }}
    {{- $namespace := printf ".%s" $.Release.Namespace }}
    {{- $service := printf "%s.svc" $namespace }}
    {{- $whole := printf "%s.%s" $service $.Values.clusterDomain }}
    {{- range $host := list $name (printf "%s-gateway" $name) $headless (printf "*.%s" $headless) }}
    {{- range list "" $namespace $service $whole }}
    - {{ printf "%s%s" $host . | quote }}
    {{- end }}
    {{- end }}
    {{- with $.Values.tls.dnsNames }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
