# Values of the chart. docs/operate/kubernetes.md explains how to use them. Unknown values are refused
# (values.schema.json).

# Only for the `condition` of a parent chart. This chart doesn't read it.
enabled: true

# Number of nodes. 3 nodes survive the loss of one, 5 the loss of two. An even number is no safer
# than the odd number below it. Remove members before you lower it (docs/operate/kubernetes.md).
replicas: 3

# There is no published image. Build one from deploy/Dockerfile and push it to your own registry.
image:
  repository: proglog
  # If empty, the appVersion of the chart.
  tag: ""
  # Pins the image, as sha256:...
  digest: ""
  pullPolicy: IfNotPresent
# A parent chart's global.imagePullSecrets are added. Its global.imageRegistry applies unless the
# repository names a registry.
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local

# Options of the nodes, by their keys in the options file (docs/reference/options.md). The chart itself sets
# names, addresses, the data directory and --join.
options:
  # Every node accepts writes and relays them to the leader. A redirect to a pod's name would lead
  # nowhere for clients behind a port-forward or an Ingress.
  followerWrites: forward

# More environment variables for nodes and gateways, in the form of a container's `env`. Examples
# are NODE_OPTIONS and OTEL_TRACES_SAMPLER. Names that start with PROGLOG_ are refused: use options.
extraEnv: []
# More volumes for nodes and gateways, in the form of a pod's `volumes` and `volumeMounts`.
extraVolumes: []
extraVolumeMounts: []

# Name of a Secret with the access file of the nodes under the key access.yaml, and a token that may
# read under the key token (docs/operate/security.md). All its keys are files in /access, so an issuer's
# jwks can name one. Changes apply without a restart.
accessSecret: ""

# The chart needs accessSecret, required TLS, or true here. With true and neither of the others,
# everyone who can reach the ports may do anything. Add the name of an Ingress to options.allowHost.
allowUnauthenticated: false

# TLS on all ports of the nodes and gateways.
tls:
  # Name of a Secret with the keys tls.crt, tls.key and ca.crt, as cert-manager writes it. The
  # certificate needs the DNS name node.proglog.
  secretName: ""
  # require: only TLS works. This is the default with a certificate. accept: plain text works too.
  # Use it while you turn TLS on or off in a running release. off: the certificate isn't used.
  mode: ""
  # cert-manager's issuer, as {name: ..., kind: Issuer}. The chart then requests the certificate.
  # Use an authority that signs only for this cluster.
  issuerRef: {}
  # More names for the requested certificate, such as that of a load balancer.
  dnsNames: []

# Port 9092 for Kafka's clients inside the Kubernetes cluster (docs/guide/kafka.md).
kafka:
  enabled: false

# A bucket for the continuous backup and for old segments (docs/operate/kubernetes.md). Only the
# nodes get these values and the credentials.
bucket:
  # s3://name/prefix. If empty, there is no bucket.
  address: ""
  # Address of the bucket's server, if it isn't AWS.
  endpoint: ""
  region: ""
  # True if the server needs the bucket's name in its host name, instead of in the path.
  virtualHosted: ""
  # Name of a Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Without it, the nodes
  # use the role of their serviceAccount, through IRSA or Pod Identity.
  credentialsSecret: ""
  # Name of a Secret with the key ca.crt, if a private authority has signed the server's certificate.
  caSecret: ""
  # The options bucketCacheBytes, bucketBytesPerSecond, backupIntervalMs and backupKeepMs. If empty,
  # a node uses its default. Careful: backupKeepMs: 0 deletes the backup.
  cacheBytes: ""
  bytesPerSecond: ""
  backupIntervalMs: ""
  backupKeepMs: ""

# Pod 0 forms the cluster if its volume is empty and all other nodes have answered that they don't
# belong to one. With false, no cluster is ever formed. Use false once the cluster exists, so that
# the loss of all volumes doesn't start a new, empty one.
formation:
  enabled: true
  # Of the init container. If empty, it requests 50m and 64Mi, and may use 128Mi.
  resources: {}

# The pod of `helm test`.
test:
  # If empty, it requests 50m and 64Mi, and may use 256Mi.
  resources: {}
  podAnnotations: {}

persistence:
  size: 10Gi
  # If empty, the default storage class.
  storageClass: ""
  accessModes: [ReadWriteOnce]
  annotations: {}
  # Careful: with whenScaled: Delete, scaling to 0 to stop the cluster deletes every volume.
  retention:
    whenDeleted: Retain
    whenScaled: Retain

# Nodes and gateways size their buffers for their limit of memory (--memory-bytes).
resources:
  requests:
    cpu: 250m
    memory: 512Mi
  limits:
    memory: 1Gi

service:
  type: ClusterIP
  annotations: {}

# How many nodes may be evicted at once. A number that would leave no quorum is refused. With fewer
# than three voters there's no budget, because it would forbid every eviction. Two or more gateways
# are evicted one at a time.
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

# preferred: put each node on a host of its own if possible. required: let a pod wait until it can
# have a host of its own. Both also prefer different zones. none: put the nodes anywhere.
antiAffinity:
  mode: preferred
  topologyKey: kubernetes.io/hostname

# The zone of each pod, starting with pod 0. Only needed before Kubernetes 1.35, and only if there
# are more nodes than voters or leaderZone is set (docs/operate/kubernetes.md).
zones: []

# A healthy voter in this zone leads, if there is one.
leaderZone: ""

# Seconds between the removal of a pod from its Services and the signal to stop.
preStopSeconds: 5
# Seconds that a pod must be ready before the next one is updated, so that DNS can catch up.
minReadySeconds: 10
# Seconds that a pod goes on running after it's told to stop, if the quorum needs its node.
quorumWaitSeconds: 600
# RollingUpdate: an upgrade replaces the pods. OnDelete: a pod is only updated when you delete it.
updateStrategy: RollingUpdate

# A node answers /livez only after it has recovered its files, so it gets 10 minutes to start.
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

# Labels of all objects, except the volumes' claims.
commonLabels: {}
podLabels: {}
# Of nodes and gateways.
podAnnotations: {}

# Each replaces the chart's own settings, unless it's empty. By default, pods meet the Pod Security
# level restricted, and run as user 1000. On OpenShift, they run as the user that it assigns.
podSecurityContext: {}
containerSecurityContext: {}

# Where all pods run. A podAntiAffinity in affinity replaces antiAffinity.
affinity: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""

serviceAccount:
  create: true
  # If empty, the full name of the release.
  name: ""
  # For IRSA: {eks.amazonaws.com/role-arn: ...}. Pod Identity needs no annotation.
  annotations: {}

# Gateways: processes without data that serve REST for the whole cluster (docs/operate/start.md).
gateway:
  enabled: false
  replicas: 2
  # The name of an existing service account. If empty, gateways use that of the nodes, unless it
  # gives access to a bucket.
  serviceAccountName: ""
  # Each replaces the setting of the same name above, unless it's empty.
  affinity: {}
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints: []
  priorityClassName: ""
  resources:
    requests:
      cpu: 100m
      memory: 128Mi
    limits:
      memory: 512Mi
  service:
    type: ClusterIP
    annotations: {}

# If enabled, only pods of this release and the listed clients can reach the nodes and gateways. The
# entries have the form of `from` in a NetworkPolicy.
networkPolicy:
  enabled: false
  clients: []
  # Clients that can reach only the gateways.
  gatewayClients: []

# Objects for Prometheus and Grafana (docs/operate/kubernetes.md). serviceMonitor and alerts need the
# Prometheus Operator. `labels` are added to each object, because many installations only look for
# objects with certain labels.
monitoring:
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    # If the nodes require TLS: a Secret with Prometheus's own certificate, under the keys tls.crt and
    # tls.key. With accessSecret, Prometheus uses the token instead.
    certificateSecret: ""
  alerts:
    enabled: false
    labels: {}
    # Where people can read proglog's repository. The alerts link to its pages.
    repositoryUrl: ""
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"
