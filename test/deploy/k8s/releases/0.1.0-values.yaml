# The defaults of the first chart. `helm upgrade --reuse-values` carries them into every later one.
replicas: 3
image:
  repository: proglog
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local
options:
  followerWrites: forward
accessSecret: ""
formation:
  enabled: true
persistence:
  size: 10Gi
  storageClass: ""
  accessModes: [ReadWriteOnce]
  annotations: {}
  retention:
    whenDeleted: Retain
    whenScaled: Retain
resources:
  requests:
    cpu: 250m
    memory: 512Mi
  limits:
    memory: 1Gi
service:
  type: ClusterIP
  annotations: {}
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
antiAffinity:
  mode: preferred
  topologyKey: kubernetes.io/hostname
preStopSeconds: 5
minReadySeconds: 10
probes:
  startup:
    periodSeconds: 2
    timeoutSeconds: 5
    failureThreshold: 300
  liveness:
    periodSeconds: 10
    timeoutSeconds: 5
    failureThreshold: 6
  readiness:
    periodSeconds: 2
    timeoutSeconds: 5
    failureThreshold: 2
podLabels: {}
podAnnotations: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
serviceAccount:
  create: true
  name: ""
  annotations: {}
gateway:
  enabled: false
  replicas: 2
  resources:
    requests:
      cpu: 100m
      memory: 128Mi
    limits:
      memory: 512Mi
  service:
    type: ClusterIP
    annotations: {}
networkPolicy:
  enabled: false
  clients: []
