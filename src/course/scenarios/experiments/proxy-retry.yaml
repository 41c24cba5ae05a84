id: proxy-retry
question:
  en: Which kube-proxy mode retries a refused connection?
  ko: 연결이 거부되면 어느 kube-proxy 모드가 재시도할까요?
topic: network
background: chapter-proxy/retry
search:
  en:
    - does kube-proxy retry another Pod
    - does a Service retry failed requests
    - userspace vs iptables when a Pod does not respond
    - does a Service fail over to a healthy Pod
    - how does kube-proxy pick a Pod
    - how does a request get from a Service to a Pod
    - what happens when one backend is down
  ko:
    - kube-proxy는 다른 Pod로 재시도하나요
    - 서비스는 실패한 요청을 다시 보내나요
    - Pod가 응답하지 않을 때 userspace와 iptables의 차이
    - iptables 모드는 재시도를 안 하나요
    - kube-proxy는 Pod를 어떻게 고르나요
    - 요청은 Service에서 Pod까지 어떻게 전달되나요
    - 백엔드 하나가 죽으면 어떻게 되나요
cases:
  - id: sometimes
    question:
      en: Why are only some connections to my Service refused?
      ko: Service 연결이 왜 가끔씩만 거부될까요?
    before: { probe: tcp }
    search:
      en:
        - intermittent connection refused through a Service
        - every third request fails
        - the Service sends traffic to a broken Pod
      ko:
        - 간헐적으로 connection refused가 나요
        - 세 번에 한 번씩 요청이 실패해요
        - 고장 난 Pod로 트래픽이 가요
  - id: ipvs
    question:
      en: Does ipvs check the health of backends?
      ko: ipvs는 백엔드의 상태를 확인할까요?
    before: { mode: ipvs, probe: tcp }
    values: { mode: ipvs }
    search:
      ko:
        - ipvs는 헬스 체크를 하나요
  - id: readiness
    question:
      en: Why does iptables mode need a readiness probe?
      ko: iptables 모드에는 왜 readiness 프로브가 필요할까요?
    values: { probe: tcp }
    search:
      ko:
        - iptables 모드에 readiness 프로브가 필요한 이유
lead:
  en: A client sends 12 requests to a Service with three Pods. One of them, web-3, is running but does not listen on its port.
  ko: 클라이언트가 Pod 3개를 둔 Service에 요청 12개를 보냅니다. 그중 web-3은 실행 중이지만 포트를 리슨하지 않습니다.
start:
  cluster: small
  steps:
    - apply: others.yaml
    - apply: web-3.yaml
    - wait: 15s
controls:
  - id: mode
    sets: mode
    label: { en: kube-proxy mode, ko: kube-proxy 모드 }
    heading: ${{ mode }}
    values: [userspace, iptables, ipvs, nftables]
    default: iptables
  - id: probe
    file: web-3.yaml
    path: spec.containers[0].readinessProbe
    values:
      - { name: none, label: { en: none, ko: 없음 }, absent: true }
      - { name: tcp, label: TCP, to: { tcpSocket: { port: 80 } } }
action:
  label: { en: Send 12 requests, ko: 요청 12개 보내기 }
  steps:
    - run: kubectl exec client -- sh -c 'for i in $(seq 12); do wget -qO- 10.96.0.80; done'
      mayFail: true
duration: 1s
compare: { mode: userspace }
measure:
  picture: failed
  text:
    en: ${{ value }} of 12 failed
    ko: 12개 중 ${{ value }}개 실패
predict:
  values: { mode: ipvs }
  lead:
    en: We switch kube-proxy from iptables to ipvs.
    ko: kube-proxy 모드를 iptables에서 ipvs로 바꿉니다.
  text:
    en: How many of the 12 requests fail now?
    ko: 이제 요청 12개 중 몇 개가 실패할까요?
  options:
    - id: none
      text: { en: None, ko: 하나도 없음 }
      when: { equals: 0 }
    - id: one
      text: { en: Only one, ko: 1개만 }
      when: { equals: 1 }
    - id: third
      text: { en: About a third, ko: 3분의 1쯤 }
      when: { atMost: 6 }
picture:
  scene: request
sentences:
  - when: { atLeast: 1 }
    tone: bad
    text:
      en: '**In ${{ mode }} mode, nothing retries.** The kernel picks a Pod once for each connection, so the refusal reaches the client.'
      ko: '**${{ mode }} 모드는 재시도하지 않습니다.** 커널은 연결마다 Pod를 한 번만 고르므로 거부 응답이 그대로 클라이언트에 전달됩니다.'
  - when: { picture: retried, atLeast: 1 }
    tone: good
    text:
      en: '**Only the userspace mode tries the next Pod.** kube-proxy opens the connection itself, so it sees the refusal. The other modes need a readiness probe.'
      ko: '**userspace 모드만 다음 Pod로 재시도합니다.** kube-proxy가 직접 연결하므로 거부된 것을 알 수 있습니다. 다른 모드에는 readiness 프로브가 필요합니다.'
  - when: { atMost: 0, chosen: { probe: tcp } }
    tone: good
    text:
      en: '**With a readiness probe, there is nothing to retry.** web-3 is not ready, so no mode sends it a connection.'
      ko: '**readiness 프로브가 있으면 재시도할 일이 없습니다.** web-3은 준비되지 않았으므로 어느 모드에서도 연결을 받지 않습니다.'
real:
  en: Kubernetes 1.26 removed the userspace mode, so retries now come from the client, an ingress controller, or a service mesh.
  ko: userspace 모드는 쿠버네티스 1.26에서 제거되어, 지금은 클라이언트나 Ingress 컨트롤러, 서비스 메시가 재시도를 맡습니다.
source: https://kubernetes.io/docs/reference/networking/virtual-ips/
files:
  web-3.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web-3
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
        command: ["sleep", "86400"]
        readinessProbe:
          tcpSocket: {port: 80}
  others.yaml: |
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
      name: web-1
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
      name: web-2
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
