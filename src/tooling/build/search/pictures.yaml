# The pictures that no experiment shows. The search opens each at its `url`, or else at the first slide
# of a built-in lecture that shows the scene with its name.
election:
  title: { en: etcd leader election, ko: etcd 리더 선출 }
  text:
    en: The leader fails, a follower times out, and the members vote for a new leader.
    ko: 리더에 장애가 나면 팔로워의 타이머가 만료되고, 멤버들이 투표로 새 리더를 선출합니다.
  keywords: Raft term heartbeat
lease:
  title: { en: Failover with a Lease, ko: Lease로 리더 넘겨받기 }
  text:
    en: The active scheduler fails, and a standby takes over when the Lease expires.
    ko: 리더 스케줄러에 장애가 나면 Lease가 만료된 뒤 다른 스케줄러가 넘겨받습니다.
  keywords: control plane high availability leader election failure
lookup:
  title: { en: DNS lookup of a Service, ko: Service 이름의 DNS 조회 }
  text:
    en: A Pod asks CoreDNS to resolve the name of a Service to its IP address.
    ko: Pod가 CoreDNS에 Service 이름을 조회해 IP 주소를 받습니다.
  keywords: DNS resolve find name discovery ndots resolv.conf
request:
  title: { en: How a Service routes a request to a Pod, ko: Service가 요청을 Pod로 전달하는 과정 }
  text:
    en: Follow a packet through the rules that kube-proxy wrote, from the ClusterIP to a Pod.
    ko: kube-proxy가 만든 규칙을 따라 패킷이 ClusterIP에서 Pod까지 가는 경로를 봅니다.
  keywords: kube-proxy iptables DNAT load balancing traffic reach
  url: ?lecture=core-concepts&step=iptables
network:
  title: { en: A packet crosses the Pod network, ko: Pod 네트워크를 지나는 패킷 }
  text:
    en: Follow a packet through each interface between two Pods on different nodes.
    ko: 서로 다른 노드에 있는 두 Pod 사이에서 패킷이 지나는 인터페이스를 하나씩 봅니다.
  keywords: CNI veth bridge overlay VXLAN communicate nodes
write:
  title: { en: How etcd stores a write, ko: etcd가 쓰기를 저장하는 과정 }
  text:
    en: The leader replicates an entry and commits it once a majority of the members has it.
    ko: 리더가 엔트리를 복제하고, 과반수의 멤버가 받으면 커밋합니다.
  keywords: Raft quorum data
gates:
  title: { en: How the API server checks a request, ko: API 서버가 요청을 검사하는 과정 }
  text:
    en: A request passes authentication, authorization, admission and validation before it is stored.
    ko: 요청은 인증, 인가, 어드미션, 검증을 거친 뒤에 저장됩니다.
  keywords: kubectl apply apiserver authentication authorization admission
reconcile:
  title: { en: How a controller reconciles Pods, ko: 컨트롤러가 Pod 개수를 맞추는 과정 }
  text:
    en: A ReplicaSet compares the desired number of Pods with the actual number and creates the missing ones.
    ko: ReplicaSet이 원하는 Pod 개수와 실제 개수를 비교하고 모자란 만큼 만듭니다.
  keywords: control loop desired state self-healing Deployment ReplicaSet deleted comes back recreated
cluster:
  title: { en: The Cluster view, ko: 클러스터 보기 }
  text:
    en: See the control plane, the worker nodes and the Pods that run on them.
    ko: 컨트롤 플레인과 워커 노드, 그 위에서 실행되는 Pod를 봅니다.
  keywords: architecture components map
  url: ?details=0&scenario=mixed#template=deployment&wait=20s
controlplane:
  title: { en: Inside the control plane, ko: 컨트롤 플레인 내부 }
  text:
    en: See the etcd members, the API servers, the schedulers and the controller managers.
    ko: etcd 멤버, API 서버, 스케줄러, 컨트롤러 매니저를 봅니다.
  keywords: components
  url: ?details=0&panel=controlplane#template=deployment&wait=20s
application:
  title: { en: The Application view, ko: 애플리케이션 보기 }
  text:
    en: See how the Ingress, Services and Deployments of an example application are connected.
    ko: 예제 애플리케이션의 Ingress, Service, Deployment가 어떻게 연결되는지 봅니다.
  keywords: diagram
  url: ?details=0&view=application#template=shop&wait=45s
pod:
  title: { en: Inside a Pod, ko: Pod 내부 }
  text:
    en: See the containers, ports and volumes of a Pod.
    ko: Pod의 컨테이너, 포트, 볼륨을 봅니다.
  keywords: Pod container
  url: ?details=0&view=application&show=Pod/bookshop/web#template=shop&wait=45s
matrix:
  title: { en: Connectivity between Pods, ko: 서로 통신할 수 있는 Pod }
  text:
    en: A matrix shows the connections that NetworkPolicies allow and block.
    ko: NetworkPolicy가 허용하거나 차단하는 연결을 표로 봅니다.
  keywords: NetworkPolicy talk communicate
  url: ?details=0&view=application&show=matrix#template=shop&wait=45s
time:
  title: { en: Pods over time, ko: 시간에 따른 Pod의 변화 }
  text:
    en: A timeline shows when and why containers start, fail their probes, and restart.
    ko: 컨테이너가 언제, 왜 시작하고 프로브에 실패하고 재시작하는지 타임라인에서 봅니다.
  keywords: timeline Gantt chart lifecycle SIGTERM SIGKILL preStop terminationGracePeriodSeconds
  url: ?details=0&view=application&show=time&subject=Pod/default/liveness-exec#template=liveness&wait=160s
access:
  title: { en: RBAC permissions, ko: RBAC 권한 }
  text:
    en: Trace a permission from a user or ServiceAccount through its binding to a Role.
    ko: 사용자나 ServiceAccount의 권한을 바인딩을 거쳐 Role까지 따라갑니다.
  keywords: RoleBinding ClusterRole
  url: ?details=0&panel=access#template=deployment&do=kubectl+create+rolebinding+readers+--clusterrole=view+--user=intern&wait=20s
storage:
  title: { en: Where the data lives, ko: 데이터가 저장되는 곳 }
  text:
    en: Follow a path through its claim and its volume to the disk that holds the files.
    ko: 경로에서 PVC와 PV를 거쳐 파일이 있는 디스크까지 따라갑니다.
  keywords: StorageClass stored
  url: ?details=0&view=application&show=storage&subject=StorageClass/standard#template=volume&wait=30s
traffic:
  title: { en: The Traffic view, ko: 트래픽 보기 }
  text:
    en: Send a request to a Service and follow it to a Pod in each kube-proxy mode.
    ko: Service에 요청을 보내고, kube-proxy 모드별로 Pod까지 가는 경로를 따라갑니다.
  keywords: packet path
  url: ?details=0&view=traffic#template=service&do=kubectl+run+client+--image=nicolaka/netshoot+--+sleep+infinity&wait=60s
sequence:
  title: { en: What happens after kubectl apply, ko: kubectl apply 이후에 일어나는 일 }
  text:
    en: A sequence diagram shows each message between the components until the Pod is running.
    ko: Pod가 실행될 때까지 컴포넌트 사이에 오가는 메시지를 시퀀스 다이어그램으로 봅니다.
  keywords: Pod creation inside flow lifecycle sequence timeline
  url: ?details=0&panel=sequence#template=nginx&wait=20s
