id: keep-alive
question:
  en: Why does one Pod get all the traffic?
  ko: 왜 Pod 하나에만 트래픽이 몰릴까요?
topic: network
background: chapter-proxy/keep-alive
search:
  en:
    - Service does not load balance
    - all requests go to the same Pod
    - new Pods get no traffic after scaling up
    - uneven load across replicas
    - HTTP keep-alive and load balancing
    - gRPC load balancing does not work
    - long-lived connections and WebSockets stay on one Pod
    - only one of my replicas is busy
    - traffic is not spread evenly between Pods
  ko:
    - 로드 밸런싱이 안 돼요
    - 요청이 한 Pod로만 가요
    - 스케일 아웃했는데 새 Pod에 트래픽이 안 가요
    - 부하 분산이 고르지 않아요
    - 트래픽 쏠림
    - keep-alive와 로드밸런싱
    - gRPC 요청이 분산되지 않아요
    - 커넥션을 재사용하면 같은 Pod로 가나요
    - 요청이 Pod 하나에만 몰려요
    - 레플리카를 늘려도 한쪽만 바빠요
cases:
  - id: affinity
    question:
      en: What does session affinity do?
      ko: 세션 어피니티는 어떤 역할을 할까요?
    before: { connection: new }
    values: { affinity: ClientIP, connection: new }
    search:
      en:
        - what does sessionAffinity ClientIP do
        - sticky sessions
      ko:
        - 세션 어피니티 sessionAffinity
        - 스티키 세션
  - id: connections
    question:
      en: Does a Service balance requests or connections?
      ko: Service는 요청과 연결 중 무엇을 분산할까요?
    before: { connection: new }
    search:
      en:
        - how does a Service distribute traffic
        - is a Service round robin
      ko:
        - Service는 트래픽을 어떻게 분배하나요
        - Service는 라운드 로빈인가요
lead:
  en: A client sends 10 requests a second to a Service while you scale from one Pod to three.
  ko: 클라이언트가 Service로 초당 10개의 요청을 보내는 동안 Pod를 1개에서 3개로 늘립니다.
start:
  steps:
    - apply: web.yaml
    - run: kubectl run client --image=busybox:1.36 -- sleep 86400
    - wait: 15s
    - control: connection
controls:
  - id: affinity
    path: spec.sessionAffinity
    values: [None, ClientIP]
  - id: mode
    sets: mode
    values: [iptables, ipvs]
  - id: connection
    sets: steps
    label: { en: Connection, ko: 연결 방식 }
    values:
      - name: kept
        label: keep-alive
        steps:
          - {
              load: 'http://10.96.0.80',
              from: client,
              perSecond: 10,
              keepAlive: true,
              connections: 1,
            }
      - name: new
        label: { en: new for each request, ko: 요청마다 새로 연결 }
        steps:
          - { load: 'http://10.96.0.80', from: client, perSecond: 10 }
action:
  label: { en: Scale up, ko: Pod 늘리기 }
  steps:
    - run: kubectl scale deploy/web --replicas=3
duration: 15s
measure: podsReached
goal:
  text: { en: all 3 Pods get requests, ko: Pod 3개 모두 요청을 받음 }
  when: { atLeast: 3 }
  solution: { connection: new }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { note: keptAlive, chosen: { mode: ipvs } }
    text:
      en: '**Round robin in IPVS does not help.** Every proxy mode picks a Pod only when a connection opens.'
      ko: '**IPVS의 라운드 로빈도 소용없습니다.** 어느 프록시 모드든 연결을 맺을 때만 Pod를 고릅니다.'
  - when: { note: keptAlive }
    text:
      en: '**A Service balances connections, not requests.** An open connection stays with its Pod, as with gRPC, WebSockets, and connection pools.'
      ko: '**Service는 요청이 아니라 연결을 분산합니다.** gRPC, WebSocket, 커넥션 풀처럼 열어 둔 연결은 계속 같은 Pod로 갑니다.'
  - when: { note: sticksToPod }
    text:
      en: '**Session affinity sends even new connections to the same Pod.** All of these requests come from one IP address.'
      ko: '**세션 어피니티는 새 연결도 같은 Pod로 보냅니다.** 이 요청들은 모두 같은 IP 주소에서 옵니다.'
  - when: { atLeast: 3 }
    text:
      en: '**Each new connection can go to any ready Pod.** In practice, limit how long connections live, or use a proxy that balances requests.'
      ko: '**새 연결은 준비된 어느 Pod로든 갈 수 있습니다.** 실무에서는 연결 수명을 제한하거나 요청 단위로 분산하는 프록시를 쓰세요.'
real:
  en: HTTP/1.1 clients often open several connections and renew them, so the load can even out over time.
  ko: HTTP/1.1 클라이언트는 흔히 연결을 여러 개 열고 교체하므로 시간이 지나면 부하가 고르게 퍼지기도 합니다.
source: https://kubernetes.io/blog/2018/11/07/grpc-load-balancing-on-kubernetes-without-tears/
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: nginx:1.27
            readinessProbe:
              httpGet: {port: 80}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: 10.96.0.80
      sessionAffinity: None
      selector:
        app: web
      ports:
      - port: 80
