# docs/guides/sandboxes.md is the guide.

images:
  # Default: drydock/server and drydock/sandbox, tagged with the chart's appVersion. An image is pulled only if its name
  # includes a registry; otherwise it must be on the nodes.
  server: ""
  sandbox: ""
  # Names of Secrets. They must exist in the release's namespace and in the sandboxes'.
  pullSecrets: []

class:
  title: ""
  # The URL that students open. Default: that of the Ingress.
  address: ""
  # Further options of `drydock class`, such as --roster.
  extraArgs: []
  # The class, its backups and the mirror's cache. `helm uninstall` keeps the claim.
  storage:
    size: 20Gi
    className: ""
    existingClaim: ""

# Further servers that take over the connections to sandboxes. The Ingress routes /gateway to them.
gateways:
  replicas: 0

# For the class server and the gateways alike.
servers:
  # Such as --course and --mirror.
  extraArgs: []
  # For the mirror: the name of a Secret in the release's namespace, with the keys username and token.
  dockerHubSecret: ""
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 2Gi }
  nodeSelector: {}
  tolerations: []

sandboxes:
  # Default: <release's namespace>-<release>-sandboxes. It allows privileged Pods, so put nothing else into it.
  namespace: ""
  createNamespace: true
  max: 40
  pool: 2
  # Limits of each sandbox. Memory and disk are in MB.
  memory: 2048
  cpus: 2
  processes: 4096
  disk: 8192
  # Minutes.
  idle: 60
  hidden: 30
  total: 480
  runtimeClassName: ""
  # No user namespace: root in a sandbox is root on its node.
  trustedStudents: false
  # nodeSelector, affinity, tolerations, topologySpreadConstraints, priorityClassName, schedulerName and requests.
  pod: {}
  # Keeps the image on every node that may run sandboxes.
  prePull: true
  # Without it, whoever controls a server can run any privileged Pod.
  admissionPolicy: true

service:
  type: ClusterIP
  # For the Services of the class server and the gateways, such as the name of a BackendConfig on GKE.
  annotations: {}

ingress:
  enabled: false
  host: ""
  className: ""
  # The Secret with the host's certificate.
  tlsSecret: ""
  annotations: {}

# Prometheus metrics on port 9090 of each server's Pod, without authentication. The Ingress does not expose them.
metrics:
  enabled: true
