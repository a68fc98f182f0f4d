# All values of the chart, with their defaults. See k8s/README.md for the commands. A key without a value has its
# default. After a change here, make the same change in defaults.yaml.

image:
  # Required. The image that you have built and pushed, without its tag, such as registry.example.com/murmur. An image
  # that you have loaded into kind or minikube is named murmur.
  repository: ""
  # Empty means the appVersion of the chart.
  tag: ""
  # A digest such as sha256:... takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # The names of secrets with credentials for the registry.
  pullSecrets: []

# The number of nodes, at least 3. If you lower it, the nodes with the highest numbers hand over their data first.
# For tests, 1 installs a single node, which has one copy of each key and cannot grow.
nodes: 3
# The number of copies of each key, from 3 to the number of nodes. It can be raised later, but not lowered. With
# more than 3, the quorums in "namespaces" must be 1 or majority.
copies: 3

# The memory request and limit of each node, at least 512Mi. The heap, the caches and the limits follow it.
# Below 1Gi, the limit is 96Mi higher, which leaves room for commands such as "murmur status".
# Like all sizes of memory and volumes here, it is a whole number with Mi, Gi or Ti: 1536Mi, but not 1.5Gi or 2G.
memory: 2Gi
# The CPU request of each node, such as 2 or 500m. Thread counts follow it.
cores: 1
# CPU limits, for a quota that demands them. Empty means none, because a throttled node looks like a failed node.
cpuLimits:
  nodes: ""
  # For hooks, backups and "helm test", which request 100m.
  jobs: ""

# The volume of each node, at least 2Gi. To change these values later, see k8s/README.md, "Grow the volumes".
storage:
  # A whole number with Mi, Gi or Ti.
  size: 20Gi
  # Empty means global.storageClass, or else the default storage class.
  storageClass: ""

# Whether nodes may share a machine if there are too few machines. One machine failure can then stop a majority.
sharedMachines: false

zones:
  # Requires an even spread of the pods over three or more zones, and puts the copies of a key into different zones.
  # It needs Kubernetes 1.28, and creates a ClusterRole that can read the zones of the machines.
  enabled: false

# Murmur's namespaces, with the keys of murmur.namespaces in reference.conf. For example:
#   sessions: {protocol: active, conflict: last-writer, conditions: best-effort}
#   cache: {protocol: passive, size-max: 2 GiB, when-full: evict, expendable: on}
namespaces:
  default:
    protocol: raft
# The chart never removes a namespace; "murmur plan" does. If this is false, an upgrade is refused while the cluster has
# a namespace that the values lack. If it is true, such a namespace stays as it is.
keepUnlistedNamespaces: false

# Further settings in HOCON, which override those of the chart. They are stored in a ConfigMap, so refer to variables
# from extraEnv for passwords.
extraConfig: ""

selfRepair:
  enabled: true
  # How long a node must be absent before its replicas are rebuilt on the other nodes. "off" means never.
  rebuildAfter: 30 minutes
  # How long a node must have been back with an empty volume before it is replaced.
  replaceAfter: 10 s

auth:
  # Without passwords, anyone who can reach the pods can read and write all data.
  enabled: true
  # The password of the user "default" for a new secret. Empty means a random one.
  password: ""
  # A secret of yours. Empty means <name>-users, which the chart creates if it is missing.
  existingSecret: ""
  # The key of existingSecret that holds only the password of "default". If this is empty, the secret must have the key
  # users.conf, with murmur.access.users in HOCON.
  passwordKey: ""

tls:
  enabled: true
  # If false, clients and nodes may also connect without TLS. Use this only while you switch TLS on or off.
  required: true
  # A secret of yours with tls.crt, tls.key and ca.crt. Empty means <name>-tls, which cert-manager manages or the chart
  # creates if it is missing.
  existingSecret: ""
  # Further DNS names for the certificate, such as that of a load balancer.
  extraNames: []
  # A secret or ConfigMap of yours with the authorities to trust, instead of the ca.crt beside the certificate. It must
  # exist before the installation. Put the old and the new authority into it to change the authority.
  trustBundle:
    secret: ""
    configMap: ""
    key: ca.crt
  certManager:
    enabled: false
    # For example: {name: my-ca, kind: ClusterIssuer}. Without trustBundle, the issuer must provide ca.crt, as the CA
    # and Vault issuers do. Its authority must outlast the certificates: see k8s/examples/authority.yaml.
    issuerRef: {}
    duration: 8760h
    # Murmur warns from 30 days before the expiry, so renew earlier than that.
    renewBefore: 1440h

# Links to the releases in other regions, which share all active and passive namespaces.
links:
  # A secret of yours with the same content in all regions. Its key "password" is that of the user "link", which the
  # chart adds. With TLS, its key "ca.crt" holds the authorities of all regions.
  secret: ""
  # The address of each other region, such as {west: "rediss://west.example.com:6379"}. Removing one does not unlink it.
  regions: {}

# The service for clients.
service:
  type: ClusterIP
  # Some of single (6379, required), redis (7379), sentinel (26379) and http (7380, for administration). Empty means
  # all, but a NodePort or LoadBalancer has http only if it already publishes that port.
  ports: []
  # The networks that may connect to a LoadBalancer, such as 203.0.113.0/24. Empty means all.
  loadBalancerSourceRanges: []
  # Cluster or Local, for a NodePort or LoadBalancer. Empty means Cluster, with which nodes and network policies can see
  # the address of a machine instead of the client's. Local keeps the client's address unless the load balancer is a
  # proxy, but only machines with a ready node accept connections.
  externalTrafficPolicy: ""
  annotations: {}

# Restricts who can connect to the nodes. The nodes and the chart's jobs always can. Both lists have the entries of a
# NetworkPolicy's "from": podSelector, namespaceSelector or ipBlock.
networkPolicy:
  enabled: false
  # Who may use the Redis ports. Empty means all pods in the Kubernetes namespace of the release.
  clients: []
  # Who else may use port 7380, such as Prometheus.
  http: []

# Needs the Prometheus operator.
monitoring:
  # Creates a ServiceMonitor, and the user "metrics" for it.
  enabled: false
  interval: 15s
  # Labels for the ServiceMonitor and the alerts, by which your Prometheus selects them.
  labels: {}
  # A secret of yours with "username" (metrics) and "password". Empty means <name>-metrics, which the chart creates if
  # it is missing.
  existingSecret: ""
  # The alerts and the Grafana dashboard cover all releases that Prometheus scrapes, so one release needs to have them.
  alerts: true
  dashboard: true

backup:
  # Creates a CronJob that backs up the running cluster, and job templates for restores and rehearsals.
  enabled: false
  # Minute, hour, day of the month, month and day of the week, as in cron.
  schedule: "17 2 * * *"
  # Such as Europe/Berlin. Empty means the time zone of the Kubernetes controller manager.
  timeZone: ""
  # Stops the schedules of backups and rehearsals. Jobs can still be started by hand.
  suspend: false
  # Runs "backup follow", so that namespaces with a change feed can be restored to any moment.
  follow: false
  # The number of backups to keep.
  keep: 14
  # Also keeps what is needed to restore this far back, such as 14d or 36h.
  keepFor: ""
  rehearsal:
    # Runs "backup verify --rehearse" on this schedule. The alert MurmurRehearsalOld expects it at least once a week.
    enabled: false
    schedule: "47 5 * * *"
  # The directory /tmp of restores and rehearsals. It must hold the keys that have changed since the last backup.
  temporary:
    size: 10Gi
    # Gives each such pod a volume of this class. Empty means the disk of the pod's machine.
    storageClass: ""
  # A backup or rehearsal that hangs or stays pending is ended after this time, because it would prevent later ones.
  deadlineSeconds: 72000
  memory: 1Gi
  # The target, unless s3.url is set.
  volume:
    size: 50Gi
    storageClass: ""
    # A claim of yours. Empty means <name>-online-backup, which the chart creates and never deletes.
    existingClaim: ""
  s3:
    # The target, as s3://BUCKET/PREFIX.
    url: ""
    region: ""
    # The server, if it is not Amazon S3.
    endpoint: ""
    pathStyle: false
    # A secret with variables such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Leave it empty to use the identity
    # of the service account.
    existingSecret: ""
  # A secret with the key backup.key, which encrypts the backups.
  encryptionSecret: ""
  serviceAccount:
    # An account of yours. Empty means <name>-backup, which the chart creates with these annotations.
    existingName: ""
    annotations: {}
  # Further options for all backup commands and "restore", such as --s3-sse=aws:kms.
  targetArgs: []
  # Further options for "backup create" and "backup follow" only, such as --require-existing or --skip-namespace=cache.
  createArgs: []
  # Additions to the pods that back up and restore.
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Allows an upgrade that stops a pod while another one is not ready. Keys with replicas on both are then unavailable.
restartWhileUnready: false

# The jobs that check the new values, let nodes leave, and apply namespaces.
hooks:
  # Without the jobs, the chart refuses fewer nodes and changes to copies, namespaces and extraConfig. A rollback
  # runs its jobs in any case, because the chart cannot refuse it. The job that creates missing secrets also runs.
  enabled: true
  # How long each job waits for the cluster. Keep it below Helm's --timeout, so that you see the job's message.
  waitSeconds: 270
  # For the pods of these jobs and of "helm test".
  podAnnotations: {}

# The name of the objects, <name> above. Empty means the name of the release if it contains "murmur", and otherwise
# <release>-murmur. The nodes and their volumes are named after it, so it cannot be changed later.
fullnameOverride: ""
# Only the certificate uses the domain, for clients that connect to fully qualified names.
clusterDomain: cluster.local

# A parent chart can set global.storageClass, global.defaultStorageClass, global.imagePullSecrets, and
# global.imageRegistry for a repository without a registry. An existing installation keeps its class and registry if
# Helm can see it. Argo CD cannot, so set this there to keep them.
ignoreGlobalValues: false

# Labels for all objects and pods, except the nodes' volumes and the secrets that a job generates. More specific values,
# such as podLabels, take precedence. A change restarts the nodes.
commonLabels: {}

# For all pods, including those of the jobs.
nodeSelector: {}
tolerations: []
priorityClassName: ""
# OpenShift assigns the ids itself. There, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# For the pods of the nodes.
nodeAffinity: {}
podLabels: {}
podAnnotations: {}
# Further containers, as in a pod's "containers". They can mount extraVolumes. A pod gets no clients while its sidecar
# is not ready. With networkPolicy, a sidecar's port needs a policy of your own.
sidecars: []
# For the nodes, and for the hooks, which read the same configuration.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
