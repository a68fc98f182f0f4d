# A copy of values.yaml, which templates cannot read. See templates/values/defaults.yaml.
image:
  repository: ""
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
nodes: 3
copies: 3
memory: 2Gi
cores: 1
cpuLimits:
  nodes: ""
  jobs: ""
storage:
  size: 20Gi
  storageClass: ""
sharedMachines: false
zones:
  enabled: false
namespaces:
  default:
    protocol: raft
keepUnlistedNamespaces: false
extraConfig: ""
selfRepair:
  enabled: true
  rebuildAfter: 30 minutes
  replaceAfter: 10 s
auth:
  enabled: true
  password: ""
  existingSecret: ""
  passwordKey: ""
tls:
  enabled: true
  required: true
  existingSecret: ""
  extraNames: []
  trustBundle:
    secret: ""
    configMap: ""
    key: ca.crt
  certManager:
    enabled: false
    issuerRef: {}
    duration: 8760h
    renewBefore: 1440h
links:
  secret: ""
  regions: {}
service:
  type: ClusterIP
  ports: []
  loadBalancerSourceRanges: []
  externalTrafficPolicy: ""
  annotations: {}
networkPolicy:
  enabled: false
  clients: []
  http: []
monitoring:
  enabled: false
  interval: 15s
  labels: {}
  existingSecret: ""
  alerts: true
  dashboard: true
backup:
  enabled: false
  schedule: "17 2 * * *"
  timeZone: ""
  suspend: false
  follow: false
  keep: 14
  keepFor: ""
  rehearsal:
    enabled: false
    schedule: "47 5 * * *"
  temporary:
    size: 10Gi
    storageClass: ""
  deadlineSeconds: 72000
  memory: 1Gi
  volume:
    size: 50Gi
    storageClass: ""
    existingClaim: ""
  s3:
    url: ""
    region: ""
    endpoint: ""
    pathStyle: false
    existingSecret: ""
  encryptionSecret: ""
  serviceAccount:
    existingName: ""
    annotations: {}
  targetArgs: []
  createArgs: []
  podLabels: {}
  podAnnotations: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []
restartWhileUnready: false
hooks:
  enabled: true
  waitSeconds: 270
  podAnnotations: {}
fullnameOverride: ""
clusterDomain: cluster.local
ignoreGlobalValues: false
commonLabels: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
nodeAffinity: {}
podLabels: {}
podAnnotations: {}
sidecars: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
