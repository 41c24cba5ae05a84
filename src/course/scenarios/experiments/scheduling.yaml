id: scheduling
question:
  en: Which node gets my Pod?
  ko: 내 Pod는 어느 노드에 배정될까요?
topic: cluster
search:
  en:
    - how does the scheduler choose a node
    - why did my Pod land on this node
    - what does kube-scheduler do
    - filtering and scoring of nodes
    - why do all Pods go to the same node
    - who decides where a Pod runs
    - NodeResourcesFit score
  ko:
    - 스케줄러는 노드를 어떻게 고르나요
    - Pod가 왜 이 노드에 떴나요
    - kube-scheduler는 무슨 일을 하나요
    - 노드 필터링과 스코어링
    - Pod가 한 노드에만 몰려요
    - Pod를 어디서 실행할지 누가 정하나요
    - Pod 배치 기준
    - 스케줄링 원리
cases:
  - id: node-selector
    question:
      en: How do I choose nodes with a nodeSelector?
      ko: nodeSelector로 노드를 어떻게 지정할까요?
    values: { selector: ssd }
    search:
      en:
        - how do I run a Pod on a specific node
        - how does nodeSelector work
        - Pod placement by node label
      ko:
        - 특정 노드에 Pod를 띄우는 방법
        - nodeSelector는 어떻게 동작하나요
  - id: requests
    question:
      en: Does the scheduler look at requests or actual usage?
      ko: 스케줄러는 requests와 실제 사용량 중 무엇을 볼까요?
    values: { neighbor: 5 }
    search:
      en:
        - does the scheduler look at actual CPU usage
        - how do resource requests affect scheduling
      ko:
        - 스케줄러는 실제 CPU 사용량을 보나요
        - requests가 스케줄링에 미치는 영향
lead:
  en: The workers have 4, 6, and 8 CPUs. The first two have SSDs, and a database runs on the third.
  ko: 워커의 CPU는 4개, 6개, 8개입니다. 앞의 두 노드에는 SSD가 있고, 세 번째 노드에서는 데이터베이스가 실행 중입니다.
background: chapter-scheduling/score
start:
  nodes:
    - { cpu: 4, memory: 8Gi, labels: { disk: ssd } }
    - { cpu: 6, memory: 12Gi, labels: { disk: ssd } }
    - { cpu: 8, memory: 16Gi }
  steps:
    - apply: db.yaml
    - wait: 2s
controls:
  - id: selector
    file: web.yaml
    path: spec.nodeSelector
    values:
      - { name: none, label: { en: none, ko: 없음 }, absent: true }
      - { name: ssd, label: 'disk: ssd', to: { disk: ssd } }
  - id: cpu
    label: { en: CPUs for web, ko: web의 CPU }
    file: web.yaml
    path: spec.containers[0].resources.requests.cpu
    values: [2, 4, 6]
    heading:
      en: web requests ${{ cpu }} CPUs
      ko: web의 CPU 요청량 ${{ cpu }}
  - id: neighbor
    label: { en: CPUs for db, ko: db의 CPU }
    file: db.yaml
    path: spec.containers[0].resources.requests.cpu
    values: [250m, 5]
    heading:
      en: db requests ${{ neighbor }} CPU
      ko: db의 CPU 요청량 ${{ neighbor }}
action:
  label: { en: Create the Pod, ko: Pod 만들기 }
  steps:
    - apply: web.yaml
duration: 2s
measure:
  picture: node
  text:
    en: Assigned to ${{ value }}
    ko: ${{ value }}에 배정
predict:
  values: { neighbor: 5 }
  lead:
    en: The database on worker-3 now requests 5 CPUs, but it is still idle.
    ko: worker-3의 데이터베이스가 CPU 5개를 요청합니다. 실제로는 여전히 거의 쓰지 않습니다.
  text:
    en: Which node gets the Pod now?
    ko: 이제 Pod는 어느 노드에 배정될까요?
  options:
    - id: worker-1
      text: worker-1
      when: { equals: worker-1 }
    - id: worker-2
      text: worker-2
      when: { equals: worker-2 }
    - id: worker-3
      text: worker-3
      when: { equals: worker-3 }
picture:
  scene: schedule
  select: Pod/default/web
sentences:
  - when: { equals: none }
    outcome:
      en: Stays Pending
      ko: Pending 상태
    tone: warning
    text:
      en: '**No node passes the filters, so the Pod stays Pending.** The system needs some CPU too, so a Pod cannot request all that a node has.'
      ko: '**필터를 통과한 노드가 없어 Pod가 Pending 상태로 남습니다.** 시스템에도 CPU가 필요하므로 노드의 CPU를 전부 요청하면 들어갈 수 없습니다.'
  - when: { picture: fitting, equals: 1 }
    text:
      en: '**Only ${{ value }} passes the filters.** With one candidate left, the scheduler skips scoring.'
      ko: '**${{ value }}만 필터를 통과합니다.** 후보가 하나뿐이면 스케줄러는 점수를 매기지 않습니다.'
  - when: { equals: worker-2, chosen: { selector: ssd } }
    text:
      en: '**The nodeSelector rules out worker-3 before any scoring.** Of the two nodes with an SSD, worker-2 has more room.'
      ko: '**worker-3은 점수를 받기도 전에 nodeSelector 때문에 제외됩니다.** SSD가 있는 두 노드 중에서는 worker-2의 여유가 더 많습니다.'
  - when: { equals: worker-2, chosen: { neighbor: 5 } }
    text:
      en: '**The largest node loses, although its database is idle.** The scheduler counts what Pods request, not what they use.'
      ko: '**데이터베이스가 쉬고 있는데도 가장 큰 노드가 선택되지 않습니다.** 스케줄러는 실제 사용량이 아니라 요청량을 계산합니다.'
  - when: { picture: reason, equals: room }
    text:
      en: '**${{ value }} wins because it has the most room left.** The scheduler filters out nodes that do not fit, and then scores the rest.'
      ko: '**여유가 가장 많은 ${{ value }}에 배정됩니다.** 스케줄러는 맞지 않는 노드를 걸러 낸 뒤 남은 노드에 점수를 매깁니다.'
real:
  en: The scheduler may have other scoring rules, for example to fill the busiest node first.
  ko: 클러스터에 따라 가장 많이 찬 노드부터 채우는 등 다른 점수 규칙을 쓸 수 있습니다.
source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      nodeSelector: {disk: ssd}
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests:
            cpu: 2
            memory: 4Gi
  db.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
    spec:
      nodeName: worker-3
      containers:
      - name: db
        image: redis:7
        resources:
          requests:
            cpu: 250m
            memory: 512Mi
