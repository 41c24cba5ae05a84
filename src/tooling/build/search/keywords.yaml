# Words that people search for and that the title of a page lacks. Korean queries reach them through
# `src/help/search/terms.txt`. A troubleshooting lesson lists its symptoms here, not its cause.
# A section of the manual is `page#anchor`, with the English anchor. Its translation shares the keywords.
# A paragraph of the course is `chapter/step`. Each of its phrases, between commas, counts as another headline.
# A bold term opens it for "What is X?", and "X Y difference" opens it for "X vs Y".
paragraph:
  why/image: image container difference
  why/container: container VM difference
  why/by-hand: why use Kubernetes instead of Docker Compose, Compose Kubernetes difference, Kubernetes unnecessary
  why/cluster: orchestration, **master node**, **worker node**, Docker difference, same as Docker, need Docker, master worker node difference, node cluster difference
  why/desired-state: declarative imperative, Pod node difference
  pods/manifest: apiVersion kind metadata spec, YAML file structure
  pods/api-server: kube-apiserver, kubectl apply, apply create difference
  pods/kubelet: containerd CRI, Docker runtime, starts containers, kubelet kubectl difference
  pods/components: control plane components, parts, **CNI**
  pods/pod: multiple containers in one Pod, two containers share IP, READY column, **Pod**
  pods/crash-loop: restart delay backoff
  pods/env: fix CrashLoopBackOff
  pods/logs: Pod logs, previous output
  pods/registry: Docker Hub, download image
  pods/tags: latest tag, imagePullPolicy
  pods/describe: describe Pod, troubleshooting Pod start
  pods/build: create image from code
  config/digest: tag digest, sha256
  controllers/number: desired **replicas**
  controllers/count: reconcile, control loop, self-healing, recreates Pod
  controllers/replace: Pod name changes
  controllers/owners: ownerReferences
  controllers/scale: scale Deployment, number of replicas, stop Pods, scale to zero
  controllers/rollout: Deployment ReplicaSet difference, **rollout**
  controllers/daemon-set: run on every node
  controllers/kinds: stateless stateful
  controllers/job: run task once
  controllers/retries: backoffLimit, Job fails retry
  controllers/cronjob: cron syntax, run task CronJob, Job CronJob difference
  controllers/init: wait before app starts, container order
  controllers/sidecar: init container sidecar difference
  services/pod-ip: Pods communicate, talk across nodes, CNI
  services/old-ip: Pod IP changes after restart
  services/service: Service Deployment difference, labels selectors, Service finds Pods
  services/endpoints: Service sends traffic to Pods
  services/labels: select by **label**
  services/annotations: label annotation difference
  services/container-port: containerPort, targetPort
  services/debug: debug without shell, distroless
  services/localhost: connect to database on localhost, containers in same Pod communicate
  services/dns: Service discovery, call Service by name
  services/namespaces: default namespace, separate teams, delete namespace
  services/same-cluster: namespace cluster difference
  services/full-name: FQDN, svc.cluster.local
  updates/running: Running ready difference
  updates/readiness: readinessProbe
  updates/liveness: livenessProbe
  updates/startup: startupProbe
  updates/surge: update app to new version
  updates/updated: rollout history, old ReplicaSets
  updates/stuck: automatic rollback, deploy stuck, progressDeadlineSeconds
  updates/rollback: undo Deployment
  updates/canary: canary rolling update difference
  updates/grace-period: wait before killing Pod, Terminating slow, SIGTERM SIGKILL, terminationGracePeriodSeconds
  config/variables: add env to container
  config/configmap: envFrom valueFrom, create ConfigMap, from-literal
  config/restart: rollout restart, restart Deployment
  config/files: add configuration file to Pod
  config/secret: store database password, create Secret, **Secret**
  config/stored: stringData, encoding
  config/base64: Secret safe, secure, decode, Git
  config/pull-secret: imagePullSecrets
  config/values: Helm values.yaml override, dev production
  ingress/port-forward: local laptop
  ingress/node-port: port range 30000, port targetPort nodePort
  ingress/pending: MetalLB, bare metal, external IP stuck
  ingress/load-balancer: expose internet
  ingress/many: LoadBalancer Service cost
  ingress/no-controller: Ingress controller difference
  ingress/class: Ingress address empty
  ingress/hosts: host routing, subdomain, multiple websites
  ingress/paths: Ingress path routing, URL
  scheduling/requests: CPU units, millicores, cores
  scheduling/filter: scheduler picks node
  scheduling/pending: split Pod across multiple nodes
  scheduling/busy: resource requests not set
  scheduling/affinity: nodeSelector nodeAffinity difference
  scheduling/taint: NoSchedule NoExecute effects, Pods scheduled on control plane
  scheduling/anti-affinity: podAntiAffinity, spread replicas, same node
  scheduling/spread: topologySpreadConstraints, maxSkew, availability zones
  scheduling/cordon: uncordon, SchedulingDisabled
  scheduling/drain: node maintenance, cordon drain difference
  scheduling/rebalance: new node empty, move existing Pods to added node
  resources/usage: kubectl top, Pod memory, resource usage
  resources/units: Gi G, MB GB
  resources/out-of-memory: exit code 137
  resources/eviction: node out of memory, killed first
  resources/quota: limit team resources, ResourceQuota LimitRange
  resources/autoscaler: autoscaling, scale automatically
  resources/scale-down: HPA scale down slow, immediately, cooldown, HPA does not scale down Pods, HPA가 Pod를 줄이지 않음
  resources/autoscalers: horizontal vertical scaling, scale nodes automatically
  storage/volume: volumes volumeMounts
  storage/empty-dir: containers share files
  storage/host-path: emptyDir hostPath difference
  storage/persistent-volume: NFS
  storage/bound: PV PVC difference, PersistentVolume PersistentVolumeClaim
  storage/read-write-many: RWX, access modes
  storage/read-write-once: RWO, access modes, Multi-Attach
  storage/storage-class: PVC WaitForFirstConsumer
  storage/expand: expand volume, increase disk size, bigger
  storage/reclaim: Retain, reclaimPolicy, delete PVC data lost
  storage/stateful-set: volumeClaimTemplates
  security/forbidden: authentication authorization difference, 401 403
  security/binding: grant permission, Role RoleBinding difference
  security/namespaces: namespaces isolate, Pods communicate across namespaces
  security/run-as-user: run container as non-root, UID
  proxy/no-proxy: kube-proxy fails
  proxy/rules: ping Service
  proxy/random: Service load balancing
  proxy/affinity: sticky session
  proxy/source-address: real client IP, Pod cannot see client IP, externalTrafficPolicy
  proxy/ebpf: Cilium
  control-plane/etcd: cluster state stored
  control-plane/power-off: master node fails, Service
  control-plane/high-availability: multiple masters
  control-plane/leaders: managed, EKS GKE AKS
  nodes/join: add new worker node, kubeadm kubectl difference
  nodes/backup: etcd backup, restore
  nodes/upgrade: upgrade cluster, order, version skew
  extending/loop: write custom controller, reconcile loop
  extending/operator: operator controller difference, operator pattern
  extending/finalizer: namespace stuck Terminating, finalizers remaining
  extending/webhook: mutating validating webhook difference
manual:
  application: diagram dependencies visualize
  autoscaling: HPA CPU usage top scale automatically
  autoscaling#cpu-throttling-oomkilled-and-eviction: node memory pressure
  changes: changelog release notes new version
  cluster: break fault inject failure control plane components puzzle static
  cluster#do-applications-keep-running-when-the-control-plane-is-down: master node fails dies Service Pods
  command-line: CLI install npm CI local test validate manifests
  compose: Docker convert import kompose manifests
  containers: own custom image registry supported real container code run Java application
  containers#describe-what-an-image-does: memory leak slow start bad version error
  containers#images: private registry pull Docker Hub
  containers#liveness-readiness-and-startup-probes: slow start killed
  containers#processes-and-resource-limits: graceful SIGTERM signal
  containers#time-zones: timezone
  containers#volumes: hostPath emptyDir subPath mount
  containers#why-a-container-fails-to-start: ContainerCreating stuck
  containers#why-a-job-never-finishes: Job stuck complete
  containers#why-deleting-a-pod-takes-30-seconds: slow long Terminating grace period
  credits: license upstream open source
  embeds: blog website iframe LMS add page
  errors#yaml-errors: indentation tabs parse
  first-minutes: intro beginner getting started tutorial learn
  formats: privacy data stored upload
  formats#browser-storage: privacy data server cookies
  glossary: terms definition
  hosting: publish deploy own school server site offline internet host students upload static
  large: thousands nodes maximum size many
  lectures: class material built-in
  lectures#giving-a-lecture: present slides fullscreen speaker notes projector swipe keyboard timer live demo
  lectures#printing-a-handout: export slides PDF material
  lectures#recording-a-lecture: create own slides add edit delete order demo notes
  lectures#sharing-a-lecture: send slides link students hide private speaker notes QR
  lectures#writing-a-lecture: add quiz translate edit built-in
  lessons: practice exam CKA CKAD progress hints solution submit grade
  lessons#respond-to-an-incident: practice failure troubleshooting
  lessons#review-your-students-progress: grade results CSV
  lessons#save-and-submit-your-progress: homework resume another computer
  lessons#take-a-cka-practice-exam: time limit score pass
  lessons#take-a-lesson: stuck hint solution skip reset
  library: JavaScript TypeScript API automated unit test code CI
  links: share send URL cluster state students
  links#share-your-current-cluster: send friend another computer
  measured: performance accuracy
  modelled: simulator real cluster difference limitations supported features accuracy version minikube version Kubernetes production Istio mesh
  modelled#comparison-with-other-tools: minikube kind Killercoda alternative
  nodes: add new cluster label remove change worker number size CPU memory
  page#after-a-reload: page screen stuck refresh
  page#browsers-and-devices: phone tablet Windows Mac supported requirements install run desktop
  page#control-the-simulation-speed: animation pause skip caption step play
  page#files: import upload open own YAML file download export zip
  page#language-and-theme: change menu screen English Korean dark light background
  page#nodes-on-the-map: color icon legend
  page#pods-on-the-map: color letter
  page#presenting: fullscreen projector clicker speaker notes window
  page#reset-the-cluster: delete everything clear
  page#save-a-picture-or-a-slide: export image PNG diagram
  page#saved-work: lose close tab browser previous cluster resume automatic persist
  page#simulate-a-failure: kill node power chaos break
  page#the-parts-of-the-screen: layout font size zoom text small terminal panel resize hide Details multiple clusters profile
  page#undo-a-change-or-go-back-in-time: mistake history redo
  problems: troubleshooting error cause
  real-cluster: connect view existing kubeconfig EKS GKE AKS
  serve: connect real local kubectl k9s Helm Lens tools client
  teachers: class students progress homework prepare multiple number
  teachers#assign-exercises: homework
  teachers#cost-and-license: free commercial school class account video
  teachers#the-weekly-plan: syllabus semester curriculum
  terminal: supported kubectl commands
  terminal#access-an-application: port-forward localhost curl
  terminal#edit-files-with-vi-or-nano: Vim quit save
  terminal#format-kubectl-output: JSONPath extract field sort list YAML JSON wide
  terminal#nodes: SSH connect
  terminal#the-kubeconfig: change context default namespace
  terminal#use-the-shell: exec command connect inside container completion alias copy paste
  terminal#why-an-external-ip-stays-pending: LoadBalancer Service stuck
  kubeadm#certificates: expired renew
  tls: HTTPS certificate site Ingress
  writing-courses: own course syllabus chapters YAML format
  writing-experiments: create own experiment controls YAML format
  writing-lectures: own slides YAML format
  writing-lessons: create own exercise task quiz course grade
lesson:
  affinity: anti-affinity nodeSelector specific node zones topology scheduling replicas same
  autoscaling: HPA scale automatically CPU traffic
  bad-gateway: 502 Bad Gateway error
  bad-image: ImagePullBackOff ErrImagePull image pull error
  broken-dns: DNS resolve Service name fails
  broken-kubelet: kubelet journalctl systemctl
  canary: blue green split traffic
  claims: PV PVC StorageClass storage reclaim stuck Pending Bound volume size access mode
  config-variables: change update apply restart Deployment
  controllers: Deployment ReplicaSet difference self-healing
  custom-resources: CRD operator
  daemon-sets: every node agent
  dns: CoreDNS discovery headless find Service namespace
  drain: PDB cordon maintenance evict move safely
  endpoints: ClusterIP targetPort labels selector
  failing-probe: readiness probe fails NotReady traffic application start
  first-config: ConfigMap
  first-deployment: replicas scale number Deployment
  first-pod: intro beginner learn start Docker Pod container difference
  first-service: labels selector Service ClusterIP IP change stable
  first-storage: volume PVC persistent keep database lost
  first-way-in: LoadBalancer external access
  ingress: route domain HTTP
  init-and-sidecar: multiple containers wait before start order share volume folder
  jobs: CronJob batch run task once migration retry
  kubelet: liveness health check runtime
  kustomize: environment dev production configuration
  leaders: control plane node power failure
  limits: ResourceQuota LimitRange resource requests CPU memory
  logs-and-debug: CrashLoopBackOff crash exec container
  lost-control-plane: control plane node down application Service keeps running
  lost-node: stuck Terminating delete
  missing-configmap: CreateContainerConfigError
  namespaces: teams separate
  node: NotReady worker down power evict
  node-port: Service types ClusterIP LoadBalancer difference expose outside access
  out-of-memory: OOMKilled out of memory limit killed
  pod-network: CNI communicate IP
  policy-egress: block outgoing internet external reach
  policy-ingress: block traffic communicate Pods access specific database
  raft: Raft quorum leader election
  rollback: undo previous version deploy stuck history revision
  rollout: maxSurge maxUnavailable zero downtime strategy change image version
  scheduler: stuck nodeSelector scheduling specific node
  secrets: password base64 store database
  service-account: RBAC permissions RoleBinding
  session-affinity: sticky requests same Pod
  source-address: externalTrafficPolicy SNAT preserve
  stateful-sets: database Deployment difference
  taint: taint toleration
  template: CrashLoopBackOff keeps restarting container exits lifecycle status phase
  unschedulable: FailedScheduling insufficient stuck
  static-volume: PV NFS static provisioning Released claimRef Retain
  cloud-disk: EBS StorageClass expand resize Multi-Attach out-of-service
  what-survives: emptyDir volume lost
  who-may: RBAC Forbidden user
  write-controller: operator custom controller reconcile
  webhook: MutatingWebhookConfiguration admission caBundle failurePolicy
  no-new-pods: failed calling webhook FailedCreate
  wrong-port: Service connect fails
  wrong-selector: Service connect unreachable empty endpoints
template:
  crash: CrashLoopBackOff keeps restarting
  pending: Pending nodeSelector
  toleration: taint
  too-large: Pending insufficient
