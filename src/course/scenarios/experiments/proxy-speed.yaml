id: proxy-speed
question:
  en: Which kube-proxy mode is faster, and when?
  ko: 어느 kube-proxy 모드가 언제 더 빠를까요?
topic: network
background: chapter-proxy/many-services
search:
  en:
    - which kube-proxy mode should I use
    - kube-proxy performance with many Services
    - why does iptables not scale
    - Service latency in a large cluster
    - compare the kube-proxy modes
    - too many iptables rules
    - how much latency does a Service add
  ko:
    - kube-proxy 모드는 무엇을 써야 하나요
    - 서비스가 많으면 느려지나요
    - 프록시 모드별 성능 차이
    - 대규모 클러스터의 Service 지연 시간
    - kube-proxy 모드 속도 비교
    - iptables 규칙이 너무 많아요
cases:
  - id: ipvs
    question:
      en: Is ipvs faster than iptables?
      ko: ipvs가 iptables보다 빠를까요?
    before: { services: 30000 }
    values: { services: 30000, mode: ipvs }
    search:
      en:
        - iptables vs ipvs
      ko:
        - iptables와 ipvs의 차이
        - ipvs가 iptables보다 빠른가요
  - id: nftables
    question:
      en: Should I switch from iptables to nftables?
      ko: iptables에서 nftables로 바꿔야 할까요?
    before: { services: 30000 }
    values: { services: 30000, mode: nftables }
    search:
      en:
        - difference between iptables and nftables mode
        - should I switch to nftables
      ko:
        - iptables와 nftables 모드 비교
        - nftables로 바꿔야 하나요
  - id: userspace
    question:
      en: Why is the userspace mode slow?
      ko: userspace 모드는 왜 느릴까요?
    values: { mode: userspace }
    search:
      en:
        - why is userspace mode slow
      ko:
        - userspace 모드는 왜 느린가요
        - 유저스페이스 모드와 커널 모드의 차이
lead:
  en: Each bar is the median response time of a new connection. Gray is the network, and the rest is what the mode adds.
  ko: 막대는 새 연결의 응답 시간 중앙값입니다. 회색은 네트워크에서 걸린 시간이고, 나머지는 모드 때문에 늘어난 시간입니다.
start:
  cluster: small
  steps:
    - apply: web.yaml
    - wait: 12s
controls:
  - id: services
    sets: services
    label: { en: Services in the cluster, ko: 클러스터의 Service 수 }
    values:
      - name: 10
        label: '10'
        heading: { en: '10 Services', ko: 'Service 10개' }
      - name: 1000
        label: '1,000'
        heading: { en: '1,000 Services', ko: 'Service 1,000개' }
      - name: 10000
        label: '10,000'
        heading: { en: '10,000 Services', ko: 'Service 10,000개' }
      - name: 30000
        label: '30,000'
        heading: { en: '30,000 Services', ko: 'Service 30,000개' }
  - id: mode
    sets: mode
    label: { en: Mode, ko: 모드 }
    heading: ${{ mode }}
    values: [userspace, iptables, ipvs, nftables, ebpf]
    default: iptables
action:
  label: { en: Send a request, ko: 요청 보내기 }
  steps:
    - run: kubectl exec client -- wget -qO- 10.96.0.80
duration: 1s
compare: { services: 30000 }
measure:
  picture: latency
  text: '${{ mode }}: ${{ value }} µs'
predict:
  values: { services: 30000 }
  lead:
    en: The cluster grows from 10 Services to 30,000.
    ko: Service가 10개에서 30,000개로 늘어납니다.
  text:
    en: How long does iptables take, compared with kube-proxy’s fastest mode?
    ko: iptables는 가장 빠른 kube-proxy 모드보다 얼마나 오래 걸릴까요?
  options:
    - id: same
      text: { en: About as long, ko: 거의 같음 }
      when: { picture: ratio, atMost: 1.2 }
    - id: longer
      text: { en: Up to 10 times as long, ko: 더 걸리지만 10배 이내 }
      when: { picture: ratio, atMost: 10 }
    - id: far-longer
      text: { en: Over 10 times as long, ko: 10배 넘게 }
      when: { picture: ratio, atLeast: 10 }
picture:
  view: race
  select: Service/default/web
sentences:
  - when: { picture: ratio, atLeast: 1.5, chosen: { mode: userspace } }
    tone: warning
    text:
      en: '**The userspace mode is the slowest at any size.** Every packet passes through the kube-proxy process. Kubernetes 1.26 removed this mode.'
      ko: '**userspace 모드는 규모와 관계없이 가장 느립니다.** 모든 패킷이 kube-proxy 프로세스를 거칩니다. 이 모드는 쿠버네티스 1.26에서 제거되었습니다.'
  - when: { picture: ratio, atLeast: 1.3, chosen: { mode: iptables } }
    tone: warning
    text:
      en: '**With this many Services, iptables falls behind.** It checks rules one by one for each new connection, while ipvs and nftables need one lookup.'
      ko: '**Service가 이만큼 많으면 iptables가 뒤처집니다.** 새 연결마다 규칙을 하나씩 확인하기 때문입니다. ipvs와 nftables는 한 번만 조회합니다.'
  - when: { picture: ratio, atMost: 1.2, chosen: { services: [10, 1000], mode: [ipvs, ebpf] } }
    tone: good
    outcome: &bound '${{ mode }}: ≥ ${{ value }} µs'
    text: &equal
      en: '**At this size, all modes but userspace are about equally fast.** Switching between them saves a few microseconds at most.'
      ko: '**이 규모에서는 userspace를 뺀 모든 모드의 속도가 거의 같습니다.** 모드를 바꿔도 차이는 몇 마이크로초뿐입니다.'
  - when: { picture: ratio, atMost: 1.2, chosen: { services: [10, 1000] } }
    tone: good
    text: *equal
  - when: { picture: ratio, atMost: 1.2, chosen: { mode: ipvs } }
    tone: good
    outcome: *bound
    text:
      en: '**ipvs needs one lookup, but this time is a lower bound.** In a published test, it took 1.5 times as long as nftables with 10,000 Services. Kubernetes 1.35 deprecated it.'
      ko: '**ipvs는 한 번만 조회하지만 이 시간은 하한값입니다.** 공개 측정에서는 Service 10,000개일 때 nftables의 1.5배가 걸렸습니다. 쿠버네티스 1.35부터 사용 중단(deprecated) 상태입니다.'
  - when: { picture: ratio, atMost: 1.2, chosen: { mode: nftables } }
    tone: good
    text:
      en: '**nftables finds the Service with one lookup, however many there are.** The gain applies only to new connections, because open ones skip these rules.'
      ko: '**nftables는 Service가 아무리 많아도 한 번의 조회로 찾습니다.** 이미 열린 연결은 이 규칙을 거치지 않으므로 새 연결에서만 차이가 납니다.'
  - when: { picture: ratio, atMost: 1.2, chosen: { mode: ebpf } }
    tone: good
    outcome: *bound
    text:
      en: '**ebpf replaces kube-proxy and picks the Pod at `connect()`.** This time is a lower bound, because Cilium does more than the program we measured.'
      ko: '**ebpf는 kube-proxy를 대체하며 `connect()` 시점에 Pod를 고릅니다.** Cilium은 측정에 쓴 프로그램보다 더 많은 일을 하므로 이 시간은 하한값입니다.'
real:
  en: Times vary with the CPU and the kernel; these come from a model fitted to measurements on one machine.
  ko: 이 시간은 머신 한 대의 측정값에 맞춘 모델로 계산한 것이므로 CPU와 커널에 따라 달라집니다.
source: https://kubernetes.io/docs/reference/networking/virtual-ips/
files:
  web.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: client
    spec:
      containers:
      - name: client
        image: busybox:1.36
        command: ["sleep", "86400"]
