id: kubernetes
edition: 2
title:
  en: Kubernetes
  ko: 쿠버네티스
chapters:
  - id: why
    part:
      en: The basics
      ko: 기초
    title:
      en: Containers and Kubernetes
      ko: 컨테이너와 쿠버네티스
    question:
      en: What is a container, and why Kubernetes?
      ko: 컨테이너는 무엇이고, 쿠버네티스는 왜 필요할까요?
    about:
      en: Start with one program on one machine. End with a small shop that repairs itself. There is nothing to install.
      ko: 서버 1대의 프로그램 하나에서 시작해, 스스로 복구되는 작은 쇼핑몰까지 만들어 봅니다. 설치할 것은 없습니다.
    misconceptions:
      - en: A container is a small virtual machine.
        ko: 컨테이너는 작은 가상 머신입니다.
      - en: Kubernetes runs a list of commands once.
        ko: 쿠버네티스는 명령 목록을 한 번 실행하고 끝냅니다.
    understand: [lecture/chapter-why]
    predict: [experiment/one-machine]
    practice:
      - lesson/first-pod
      - lesson/first-deployment
      - lesson/first-service
      - lesson/first-config
      - lesson/first-storage
      - lesson/first-way-in
      - lesson/first-rollout
    fix: [lesson/first-repair]

  - id: pods
    title:
      en: Pods and images
      ko: Pod와 이미지
    question:
      en: What happens when I press Apply?
      ko: 적용을 누르면 무슨 일이 일어날까요?
    about:
      en: Follow a manifest until it becomes a running process, and find out why some Pods never start.
      ko: 매니페스트가 실행 중인 프로세스가 되기까지를 따라가고, 어떤 Pod는 왜 시작되지 않는지 알아봅니다.
    needs: [why]
    misconceptions:
      - en: “Created” means running.
        ko: “created”가 나오면 이미 실행 중입니다.
      - en: The API server picks the node.
        ko: 노드는 API 서버가 고릅니다.
      - en: Nodes can see my laptop’s images.
        ko: 내 노트북에 있는 이미지는 노드에서도 쓸 수 있습니다.
    understand: [lecture/chapter-pods]
    predict: [experiment/ubuntu, experiment/local-image]
    practice: [lesson/write-pod, lesson/build-image]
    fix: [lesson/bad-image]
    optional: [lecture/more-pods, lesson/template]

  - id: controllers
    title:
      en: Controllers
      ko: 컨트롤러
    question:
      en: Who brings my Pod back?
      ko: 지운 Pod는 누가 다시 만들까요?
    about:
      en: Delete a Pod, and another appears. See who notices, and choose the right controller for each kind of work.
      ko: Pod는 지워도 다시 생깁니다. 누가 알아채는지 살펴보고, 작업에 맞는 컨트롤러를 골라 봅니다.
    needs: [pods]
    misconceptions:
      - en: The same Pod comes back.
        ko: 지운 Pod가 그대로 돌아옵니다.
      - en: The scheduler creates Pods.
        ko: Pod는 스케줄러가 만듭니다.
      - en: Everything should be a Deployment.
        ko: 무엇이든 Deployment로 실행하면 됩니다.
    understand: [lecture/chapter-controllers]
    predict: [experiment/controllers]
    practice: [lesson/write-deployment, lesson/jobs]
    fix: [lesson/undeletable-pod]
    optional:
      [
        lecture/more-controllers,
        lesson/controllers,
        lesson/init-and-sidecar,
        experiment/cronjob,
        lesson/custom-resources,
      ]

  - id: services
    title:
      en: Services and DNS
      ko: Service와 DNS
    question:
      en: How do Pods find each other?
      ko: Pod는 서로를 어떻게 찾을까요?
    about:
      en: Pods come and go, and their addresses change. Give them one stable name, and trace a request that never arrives.
      ko: Pod가 바뀌면 주소도 바뀝니다. 변하지 않는 이름을 붙여 주고, 요청이 어디서 막히는지 찾아봅니다.
    needs: [controllers]
    misconceptions:
      - en: A Service points at a Deployment.
        ko: Service는 Deployment를 가리킵니다.
      - en: Setting `containerPort` opens a port.
        ko: 포트는 `containerPort`를 적어야 열립니다.
      - en: A namespace is a separate cluster.
        ko: 네임스페이스는 별개의 클러스터입니다.
    understand: [lecture/chapter-services]
    predict: [experiment/service-unreachable]
    practice: [lesson/write-service, lesson/namespaces, lesson/dns]
    fix: [lesson/wrong-selector, lesson/logs-and-debug, lesson/page-not-found]
    optional:
      [
        lecture/more-services,
        lesson/pod-network,
        lesson/endpoints,
        lesson/wrong-port,
        lesson/broken-dns,
      ]

  - id: updates
    part:
      en: Ship an app
      ko: 앱 배포
    title:
      en: Probes and rollouts
      ko: 프로브와 롤아웃
    question:
      en: How do I update without downtime?
      ko: 중단 없이 업데이트하려면 어떻게 할까요?
    about:
      en: Release a new version while visitors keep arriving, and roll it back when it goes wrong.
      ko: 방문자가 계속 들어오는 동안 새 버전을 배포하고, 문제가 생기면 이전 버전으로 되돌려 봅니다.
    needs: [services]
    misconceptions:
      - en: Running means ready.
        ko: Running이면 요청을 받을 준비가 된 것입니다.
      - en: A bad rollout undoes itself.
        ko: 잘못된 롤아웃은 저절로 롤백됩니다.
      - en: A rolling update loses no requests.
        ko: 롤링 업데이트 중에는 요청이 실패하지 않습니다.
    understand: [lecture/chapter-updates]
    predict: [experiment/slow-start, experiment/deploy]
    practice: [lesson/write-probes, lesson/rollback]
    fix: [lesson/failing-probe, lesson/bad-gateway]
    optional:
      - experiment/probes
      - experiment/readiness
      - experiment/rollout
      - experiment/same-tag
      - lesson/rollout
      - lesson/kubelet
      - lesson/canary

  - id: config
    title:
      en: Configuration and Helm
      ko: 설정과 Helm
    question:
      en: How does one app run with different settings?
      ko: 같은 앱을 다른 설정으로 실행하려면 어떻게 할까요?
    about:
      en: Keep settings and passwords out of the image, and install a whole app from a chart.
      ko: 설정과 비밀번호를 이미지에서 분리하고, 차트 하나로 앱 전체를 설치해 봅니다.
    needs: [updates]
    misconceptions:
      - en: Editing a ConfigMap restarts Pods.
        ko: ConfigMap을 고치면 Pod가 재시작됩니다.
      - en: Base64 is encryption.
        ko: Base64는 암호화입니다.
      - en: Helm runs in the cluster.
        ko: Helm은 클러스터 안에서 실행됩니다.
    understand: [lecture/chapter-config]
    predict: [experiment/configmap]
    practice: [lesson/write-config, lesson/helm]
    fix: [lesson/missing-configmap]
    optional:
      - lecture/more-config
      - lesson/config-variables
      - lesson/secrets
      - lesson/helm-repository
      - experiment/private-image
      - lesson/config-files
      - lesson/kustomize

  - id: ingress
    title:
      en: Ingress and load balancers
      ko: Ingress와 로드 밸런서
    question:
      en: How do visitors reach my app?
      ko: 방문자는 내 앱에 어떻게 접속할까요?
    about:
      en: Expose your app outside the cluster, and route each host and path to the right Service.
      ko: 앱을 클러스터 외부에 공개하고, 호스트와 경로에 따라 알맞은 Service로 요청을 보내 봅니다.
    needs: [services]
    misconceptions:
      - en: A NodePort opens only where the Pod runs.
        ko: NodePort는 Pod가 있는 노드에서만 열립니다.
      - en: An Ingress works without a controller.
        ko: Ingress는 컨트롤러 없이도 동작합니다.
    understand: [lecture/chapter-ingress]
    predict: [experiment/service-types, experiment/ingress]
    practice: [lesson/write-ingress]
    fix: [lesson/wrong-class, lesson/nothing-changed]
    build: [lesson/write-blog, lecture/real-cluster]
    optional: [lesson/node-port, lesson/ingress, lesson/gateway]

  - id: scheduling
    part:
      en: Share a cluster
      ko: 클러스터 함께 쓰기
    title:
      en: Scheduling
      ko: 스케줄링
    question:
      en: How does the scheduler choose a node?
      ko: 스케줄러는 노드를 어떻게 고를까요?
    about:
      en: See why a Pod lands where it does, and how to send it somewhere else.
      ko: Pod가 왜 그 노드에 배정되었는지 알아보고, 원하는 노드로 직접 보내 봅니다.
    needs: [controllers]
    misconceptions:
      - en: The scheduler looks at actual usage.
        ko: 스케줄러는 실제 사용량을 봅니다.
      - en: A toleration attracts a Pod to a node.
        ko: 톨러레이션이 있으면 Pod가 그 노드로 갑니다.
      - en: Pods are rebalanced later.
        ko: 한쪽에 몰린 Pod는 나중에 고르게 옮겨집니다.
    understand: [lecture/chapter-scheduling]
    predict: [experiment/scheduling, experiment/pending]
    practice: [lesson/scheduler, lesson/affinity, lesson/daemon-sets]
    fix: [lesson/taint]
    optional: [experiment/room, lesson/priority, lesson/unschedulable]

  - id: resources
    title:
      en: Limits and autoscaling
      ko: 리소스와 오토스케일링
    question:
      en: What if my app needs more?
      ko: 앱에 리소스가 더 필요하면 어떻게 될까요?
    about:
      en: See what happens when a container runs short of CPU or memory, and add Pods automatically as traffic grows.
      ko: 컨테이너에 CPU나 메모리가 모자라면 어떻게 되는지 살펴보고, 트래픽에 맞춰 Pod를 자동으로 늘려 봅니다.
    needs: [services, scheduling]
    misconceptions:
      - en: A request is a ceiling.
        ko: 컨테이너는 `requests`보다 많이 쓸 수 없습니다.
      - en: Using too much CPU kills a container.
        ko: CPU를 너무 많이 쓰면 컨테이너가 종료됩니다.
      - en: “50%” means half of the node.
        ko: “50%”는 노드 용량의 절반이라는 뜻입니다.
    understand: [lecture/chapter-resources]
    predict: [experiment/limits, experiment/autoscaler]
    practice: [lesson/limits, lesson/write-autoscaler]
    fix: [lesson/out-of-memory]
    optional: [lesson/autoscaling, lesson/quota, lesson/rush-hour]

  - id: storage
    title:
      en: Storage
      ko: 스토리지
    question:
      en: Where does my data live?
      ko: 내 데이터는 어디에 저장될까요?
    about:
      en: Find out which files outlive a Pod, and give each replica a volume of its own.
      ko: Pod가 사라져도 남는 파일은 무엇인지 알아보고, 레플리카마다 전용 볼륨을 연결해 봅니다.
    needs: [updates, scheduling]
    misconceptions:
      - en: A restart keeps a container’s files.
        ko: 컨테이너를 재시작해도 파일은 남습니다.
      - en: ReadWriteOnce means one Pod.
        ko: ReadWriteOnce 볼륨은 Pod 1개만 쓸 수 있습니다.
      - en: A StatefulSet copies data.
        ko: StatefulSet이 데이터를 복제해 줍니다.
    understand: [lecture/chapter-storage]
    predict: [experiment/volumes, experiment/access-modes]
    practice: [lesson/write-claim, lesson/stateful-sets]
    fix: [lesson/cloud-disk]
    optional:
      [
        lesson/claims,
        lesson/static-volume,
        experiment/pending-claim,
        lesson/what-survives,
        lesson/objects,
      ]

  - id: security
    title:
      en: Security
      ko: 보안
    question:
      en: Who is allowed to do what?
      ko: 누가 무엇을 할 수 있을까요?
    about:
      en: Give an app only the access that it needs, in the API, on the network, and inside its container.
      ko: API, 네트워크, 컨테이너 내부에서 앱에 꼭 필요한 권한만 허용해 봅니다.
    needs: [services]
    misconceptions:
      - en: A Role can deny access.
        ko: Role에 거부 규칙을 적을 수 있습니다.
      - en: Namespaces block traffic.
        ko: 네임스페이스가 다르면 트래픽이 차단됩니다.
      - en: Setting `runAsNonRoot` changes the user.
        ko: 실행 사용자는 `runAsNonRoot`로 바꿉니다.
    understand: [lecture/chapter-security]
    predict: [experiment/access, experiment/network-policy]
    practice: [lesson/service-account, lesson/write-policy, lesson/security-context]
    fix: [lesson/who-may, lesson/endless-spinner]
    optional: [lesson/pod-security, lesson/policy-ingress, lesson/policy-egress]

  - id: proxy
    part:
      en: Run the cluster
      ko: 클러스터 운영
    title:
      en: Inside kube-proxy
      ko: kube-proxy의 동작
    question:
      en: What is behind a Service’s address?
      ko: Service의 주소 뒤에는 무엇이 있을까요?
    about:
      en: Follow one request through the rules on a node, and compare kube-proxy’s modes as the cluster grows.
      ko: 요청 하나가 노드의 규칙을 거치는 과정을 따라가고, 클러스터가 커질 때 kube-proxy의 모드별 차이를 비교해 봅니다.
    needs: [updates, scheduling]
    misconceptions:
      - en: Packets pass through kube-proxy.
        ko: 패킷은 kube-proxy를 거쳐 갑니다.
      - en: ipvs is always faster.
        ko: ipvs가 항상 더 빠릅니다.
      - en: A Service retries failed requests.
        ko: 실패한 요청은 Service가 재시도합니다.
    understand: [lecture/chapter-proxy]
    predict: [experiment/proxy-speed, experiment/proxy-retry]
    practice: [lesson/proxy, lesson/rule-cost]
    fix: [lesson/coin-toss]
    optional:
      [experiment/keep-alive, experiment/leave-ipvs, lesson/session-affinity, lesson/source-address]

  - id: control-plane
    title:
      en: etcd and the control plane
      ko: etcd와 컨트롤 플레인
    question:
      en: What if the control plane fails?
      ko: 컨트롤 플레인이 고장 나면 어떻게 될까요?
    about:
      en: Stop the control plane one piece at a time. See who takes over, and what keeps working.
      ko: 컨트롤 플레인의 구성 요소를 하나씩 중지하면서, 누가 일을 이어받고 무엇이 계속 동작하는지 살펴봅니다.
    needs: [controllers]
    misconceptions:
      - en: My Pods stop when the control plane does.
        ko: 컨트롤 플레인이 중지되면 내 Pod도 중지됩니다.
      - en: Four etcd members are safer than three.
        ko: etcd 멤버는 3개보다 4개가 안전합니다.
      - en: Three schedulers share the work.
        ko: 스케줄러 3개가 일을 나눠서 합니다.
    understand: [lecture/chapter-control-plane]
    predict: [experiment/etcd-members]
    practice: [lesson/raft, lesson/leaders]
    fix: [lesson/lost-control-plane]

  - id: nodes
    title:
      en: Nodes and upgrades
      ko: 노드 관리와 업그레이드
    question:
      en: How do I keep a cluster running?
      ko: 클러스터를 계속 운영하려면 어떻게 할까요?
    about:
      en: Take a node out for maintenance, add a new one, restore a backup, and upgrade the cluster.
      ko: 점검할 노드를 비우고 새 노드를 추가한 뒤, 백업 복원과 클러스터 업그레이드까지 해 봅니다.
    needs: [storage, control-plane]
    misconceptions:
      - en: Pods leave a dead node at once.
        ko: 노드가 고장 나면 Pod가 즉시 다른 노드로 옮겨집니다.
      - en: A disruption budget prevents outages.
        ko: PodDisruptionBudget이 있으면 장애가 나지 않습니다.
      - en: An etcd backup includes volumes.
        ko: etcd 백업에는 볼륨의 데이터도 들어 있습니다.
    understand: [lecture/chapter-nodes]
    predict: [experiment/dead-node, experiment/drain]
    practice: [lesson/drain, lesson/join, lesson/etcd-restore, lesson/upgrade]
    fix: [lesson/broken-kubelet]
    optional: [experiment/disk-follows, lesson/node, lesson/lost-node, lesson/broken-api-server]

  - id: extending
    title:
      en: Operators and webhooks
      ko: 오퍼레이터와 웹훅
    question:
      en: How do I teach Kubernetes something new?
      ko: 쿠버네티스에 새로운 일을 가르치려면 어떻게 할까요?
    about:
      en: Add a kind of your own, write its controller, and have the API server call a webhook.
      ko: 나만의 종류를 추가하고 컨트롤러를 작성한 뒤, API 서버가 웹훅을 호출하게 해 봅니다.
    needs: [controllers, security]
    misconceptions:
      - en: A CRD makes something happen.
        ko: CRD만 만들면 무언가 실행됩니다.
      - en: A controller must be part of the control plane.
        ko: 컨트롤러는 컨트롤 플레인에서만 실행됩니다.
      - en: A webhook that is down is skipped.
        ko: 멈춘 웹훅은 건너뜁니다.
    understand: [lecture/chapter-extending]
    predict: [experiment/operator]
    practice: [lesson/custom-resources, lesson/write-controller, lesson/webhook]
    fix: [lesson/no-new-pods]
