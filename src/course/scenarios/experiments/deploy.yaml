id: deploy
question:
  en: Why do requests fail during a deploy?
  ko: 배포하는 동안 왜 요청이 실패할까요?
topic: deploying
search:
  en:
    - zero downtime deployment
    - 502 errors during a rolling update
    - connection refused during a rollout
    - requests are dropped when a Pod terminates
    - graceful shutdown and SIGTERM
    - a few errors every time we deploy
    - a terminating Pod still receives traffic
    - what happens when a Pod shuts down
    - downtime despite a readiness probe
    - users see errors every time we release a new version
    - short outage on every deploy
    - in-flight requests are lost when a Pod is killed
    - traffic still goes to a terminating Pod
    - what happens when a Pod is terminated
  ko:
    - 무중단 배포
    - 롤링 업데이트 중 502 에러
    - 배포할 때마다 연결이 끊겨요
    - Pod가 종료될 때 요청 유실
    - 그레이스풀 셧다운과 SIGTERM
    - 배포 중에 잠깐 오류가 나요
    - 종료 중인 Pod로 트래픽이 가요
    - Pod 종료 과정
    - 배포할 때 순단이 생겨요
    - 다운타임 없이 배포하려면
    - 새 버전을 올릴 때마다 순단이 생겨요
    - 배포 중에 잠깐 접속이 안 돼요
cases:
  - id: pre-stop
    question:
      en: Why do I need a preStop hook?
      ko: preStop 훅은 왜 필요할까요?
    values: { sleep: 5 }
    search:
      en:
        - how long should preStop sleep
      ko:
        - preStop 훅은 왜 필요한가요
  - id: grace-period
    question:
      en: Does a longer grace period prevent failed requests?
      ko: 종료 유예 기간을 늘리면 요청 실패가 없어질까요?
    values: { grace: 120 }
    search:
      en:
        - what does terminationGracePeriodSeconds do
      ko:
        - terminationGracePeriodSeconds가 뭔가요
lead:
  en: A client sends 20 requests a second while the Pods are replaced.
  ko: Pod가 교체되는 동안 클라이언트가 초당 20개의 요청을 보냅니다.
background: chapter-updates/shutdown
start:
  steps:
    - apply: web.yaml
    - apply: client.yaml
    - wait: 15s
    - { load: 'http://10.96.0.80', from: client, perSecond: 20 }
    - wait: 1s
controls:
  - id: replicas
    path: spec.replicas
    values: [2, 3, 4]
  - id: grace
    path: spec.template.spec.terminationGracePeriodSeconds
    values: [30, 120]
  - id: sleep
    path: spec.template.spec.containers[0].lifecycle.preStop.sleep.seconds
    values: [0, 1, 5]
    heading:
      en: preStop sleeps ${{ sleep }} s
      ko: preStop에서 ${{ sleep }}초 대기
action:
  label: { en: Deploy again, ko: 다시 배포 }
  steps:
    - run: kubectl rollout restart deploy/web
duration: 11s
measure: failedRequests
goal:
  text: { en: no request fails, ko: 실패하는 요청 없음 }
  when: { atMost: 0 }
  solution: { sleep: 5 }
predict:
  values: { grace: 120 }
  lead:
    en: We give the old Pods 120 seconds to shut down, instead of 30.
    ko: 이전 Pod의 종료 유예 기간을 30초에서 120초로 늘립니다.
  text:
    en: How many requests fail now?
    ko: 이제 요청이 얼마나 실패할까요?
  options:
    - id: none
      text: { en: None, ko: 하나도 없음 }
      when: { atMost: 0 }
    - id: fewer
      text: { en: Far fewer, ko: 훨씬 적게 }
      when: { atMost: 4 }
    - id: same
      text: { en: About as many, ko: 비슷하게 }
      when: { atMost: 20 }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { atMost: 0, chosen: { sleep: 1 } }
    text:
      en: '**One second is only just enough.** The nodes can take that long to update their rules, so leave a margin.'
      ko: '**1초는 빠듯합니다.** 노드가 규칙을 바꾸는 데 그만큼 걸릴 수 있으므로 여유를 두세요.'
  - when: { atMost: 0, note: preStop }
    text:
      en: '**The old Pods now outlive their traffic.** The sleep delays the stop signal, which gives the nodes time to stop sending requests.'
      ko: '**이제 이전 Pod는 트래픽이 끊긴 뒤에 종료됩니다.** sleep이 종료 시그널을 늦추는 동안 노드가 요청 전달을 멈춥니다.'
  - when: { atLeast: 1, chosen: { grace: 120 } }
    text:
      en: '**A longer grace period does not help.** It is only a deadline, and this server exits as soon as it gets the stop signal.'
      ko: '**유예 기간을 늘려도 소용없습니다.** 유예 기간은 상한일 뿐이고, 이 서버는 종료 시그널을 받자마자 끝납니다.'
  - when: { atLeast: 1, chosen: { replicas: [3, 4] } }
    text:
      en: '**More replicas do not close the gap.** Old Pods still exit before the nodes stop sending them requests.'
      ko: '**레플리카를 늘려도 요청은 여전히 실패합니다.** 노드가 요청 전달을 중지하기 전에 이전 Pod가 종료되는 것은 같습니다.'
  - when: { atLeast: 1 }
    text:
      en: '**The old Pods exit before their traffic stops.** The kubelet stops a Pod without waiting for the nodes to update their rules.'
      ko: '**트래픽이 끊기기 전에 이전 Pod가 종료됩니다.** kubelet은 노드의 규칙이 갱신되기를 기다리지 않고 Pod를 종료합니다.'
real:
  en: A cloud load balancer can take much longer than these nodes to stop sending requests.
  ko: 클라우드 로드 밸런서는 요청 전달을 중지하기까지 이 노드들보다 훨씬 오래 걸릴 수 있습니다.
source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          terminationGracePeriodSeconds: 30
          containers:
          - name: web
            lifecycle:
              preStop:
                sleep:
                  seconds: 0
            image: nginx:1.27
            readinessProbe:
              httpGet:
                path: /
                port: 80
              periodSeconds: 2
    ---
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
  client.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: client
    spec:
      containers:
      - name: client
        image: busybox:1.36
        command: ["sleep", "86400"]
