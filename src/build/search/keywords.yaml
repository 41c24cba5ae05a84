# Words that people search for and that the title of a page lacks. Korean queries reach them through
# `src/search/terms.txt`. A troubleshooting lesson lists its symptoms here, not its cause.
manual:
  application: diagram dependencies visualize
  autoscaling: HPA CPU usage top scale automatically
  changes: changelog release notes new version
  cluster: break fault inject failure control plane components puzzle static
  command-line: CLI install npm CI local test validate manifests
  compose: Docker convert import kompose manifests
  containers: own custom image registry supported real container
  credits: license upstream open source
  embeds: blog website iframe LMS add page
  first-minutes: intro beginner getting started tutorial learn
  formats: privacy data stored upload
  glossary: terms definition
  hosting: publish deploy own school server site offline internet host students upload static
  large: thousands nodes maximum size many
  lectures: create own slides record demonstrate present handout print share class material phone notes
  lessons: practice exam CKA CKAD progress hints solution submit grade
  library: JavaScript TypeScript API automated unit test code CI
  links: share send URL cluster state students
  measured: performance accuracy
  modelled: simulator real cluster difference limitations supported features accuracy version minikube version Kubernetes
  nodes: add remove change worker number size CPU memory
  page: theme language
  page#files: import upload open own YAML file
  page#the-parts-of-the-screen: layout font size zoom
  problems: troubleshooting error cause
  real-cluster: connect view existing kubeconfig EKS GKE AKS
  serve: connect real local kubectl k9s Helm Lens tools client
  teachers: class students progress homework prepare
  terminal: supported kubectl commands
  terminal#use-the-shell: exec command connect inside container
  tls: HTTPS certificate
  writing-lectures: own slides YAML format
  writing-lessons: create own exercise task quiz course grade
lesson:
  affinity: anti-affinity nodeSelector specific node zones topology scheduling
  autoscaling: HPA scale automatically CPU traffic
  bad-gateway: 502 Bad Gateway error
  bad-image: ImagePullBackOff ErrImagePull image pull error
  broken-dns: DNS resolve Service name fails
  broken-kubelet: kubelet journalctl systemctl
  canary: blue green split traffic
  claims: PV PVC StorageClass storage reclaim
  config-variables: change update apply
  controllers: Deployment ReplicaSet difference self-healing
  custom-resources: CRD operator
  daemon-sets: every node
  dns: CoreDNS discovery headless find Service namespace
  drain: PDB cordon maintenance evict move safely
  endpoints: ClusterIP targetPort labels selector
  failing-probe: readiness probe fails NotReady
  first-config: ConfigMap
  first-deployment: replicas scale number Deployment
  first-pod: intro beginner learn start Docker Pod container difference
  first-service: labels selector Service ClusterIP
  first-storage: volume PVC persistent keep database lost
  first-way-in: LoadBalancer external access
  ingress: route domain HTTP
  init-and-sidecar: multiple containers
  jobs: CronJob batch run task
  kubelet: liveness health check
  leaders: control plane node power failure
  limits: ResourceQuota LimitRange resource requests CPU memory
  logs-and-debug: CrashLoopBackOff crash exec container
  lost-node: stuck Terminating delete
  missing-configmap: CreateContainerConfigError
  namespaces: teams separate
  node: NotReady worker down power evict
  node-port: Service types ClusterIP LoadBalancer difference expose outside access
  out-of-memory: OOMKilled out of memory limit killed
  pod-network: CNI communicate IP
  policy-ingress: block traffic communicate Pods
  raft: Raft quorum leader election
  rollback: undo previous version deploy stuck
  rollout: maxSurge maxUnavailable zero downtime strategy
  scheduler: stuck nodeSelector scheduling specific node
  secrets: password base64
  service-account: RBAC permissions RoleBinding
  source-address: externalTrafficPolicy SNAT preserve
  stateful-sets: database Deployment difference
  taint: taint toleration
  template: CrashLoopBackOff keeps restarting container exits lifecycle
  unschedulable: FailedScheduling insufficient stuck
  what-survives: emptyDir volume lost
  who-may: RBAC Forbidden user
  wrong-port: Service connect fails
  wrong-selector: Service connect unreachable empty endpoints
template:
  crash: CrashLoopBackOff keeps restarting
  pending: Pending nodeSelector
  too-large: Pending insufficient
  toleration: taint
