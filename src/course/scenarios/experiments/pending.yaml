id: pending
question:
  en: Why is my Pod stuck in Pending?
  ko: Pod가 왜 계속 Pending 상태일까요?
topic: pods
search:
  en:
    - Pod stays Pending
    - what does Pending mean
    - FailedScheduling
    - '0/3 nodes are available'
    - Insufficient cpu
    - node(s) had untolerated taint
    - node(s) didn't match Pod's node affinity/selector
    - how do taints and tolerations work
    - my Pod is not scheduled although the node is idle
    - Pod is unschedulable
    - what does NoSchedule mean
    - my Pod never starts and has no node assigned
    - not enough resources to schedule my Pod
  ko:
    - Pod가 Pending에서 안 넘어가요
    - Pod가 스케줄링되지 않아요
    - FailedScheduling 해결 방법
    - CPU가 부족해서 Pod가 안 떠요
    - 테인트와 톨러레이션은 어떻게 동작하나요
    - 노드가 한가한데 Pod가 배정되지 않아요
    - 펜딩 상태의 원인
    - NoSchedule은 무슨 뜻인가요
    - 노드 셀렉터가 맞지 않아요
    - Pod가 계속 대기 중이에요
    - 노드에 리소스가 남는데 스케줄링이 안 돼요
    - 리소스 부족으로 Pod가 안 떠요
cases:
  - id: affinity
    question:
      en: How do taints, tolerations, and node affinity differ?
      ko: 테인트, 톨러레이션, 노드 어피니티는 어떻게 다를까요?
    lead:
      en: The Pod tolerates the taint of the GPU node, worker-2, and also fits on worker-1. Then it gets a node affinity.
      ko: Pod에는 GPU 노드인 worker-2의 톨러레이션이 있고, worker-1에도 자리가 있습니다. 여기에 노드 어피니티를 추가합니다.
    before: { toleration: gpu, cpu: 500m }
    values: { toleration: gpu, affinity: gpu, cpu: 500m }
    search:
      en:
        - toleration vs node affinity
        - my Pod has a toleration but lands on another node
        - difference between a toleration and a nodeSelector
        - how do I reserve a node for certain Pods
      ko:
        - 톨러레이션과 어피니티의 차이
        - 톨러레이션이 있는데 다른 노드에 배정돼요
        - 톨러레이션과 nodeSelector의 차이
        - 특정 Pod 전용 노드 만들기
lead:
  en: The Pod needs a node with an SSD. Each of the three workers has a different reason to reject it.
  ko: 이 Pod에는 SSD가 있는 노드가 필요합니다. 워커 3개가 저마다 다른 이유로 Pod를 받지 못합니다.
background: chapter-scheduling/pending
start:
  nodes:
    - { cpu: 3, labels: { disk: ssd } }
    - { cpu: 16, labels: { disk: ssd, gpu: 'true' }, taints: ['gpu:NoSchedule'] }
    - { cpu: 4, labels: { disk: hdd } }
  steps:
    - apply: db.yaml
    - apply: training.yaml
    - wait: 2s
controls:
  - id: toleration
    file: web.yaml
    path: spec.tolerations
    values:
      - { name: none, label: { en: none, ko: 없음 }, absent: true }
      - { name: gpu, to: [{ key: gpu }] }
  - id: affinity
    file: web.yaml
    path: spec.affinity
    values:
      - { name: none, label: { en: none, ko: 없음 }, absent: true }
      - name: gpu
        to:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [matchExpressions: [{ key: gpu, operator: Exists }]]
  - id: cpu
    file: web.yaml
    path: spec.containers[0].resources.requests.cpu
    values: [2, 500m]
    heading: 'requests.cpu: ${{ cpu }}'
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
  values: { affinity: gpu, cpu: 500m }
  lead:
    en: We lower the request until every node has room, and add a required node affinity for worker-2, the GPU node.
    ko: 어느 노드에나 들어갈 만큼 요청량을 줄입니다. GPU 노드인 worker-2를 고르는 노드 어피니티도 필수 조건으로 추가합니다.
  text:
    en: Where does the Pod go now?
    ko: 이제 Pod는 어디로 갈까요?
  options:
    - id: worker-2
      text: { en: To worker-2, ko: worker-2로 감 }
      when: { equals: worker-2 }
    - id: worker-1
      text: { en: To worker-1, ko: worker-1로 감 }
      when: { equals: worker-1 }
    - id: pending
      text: { en: It stays Pending, ko: 계속 Pending }
      when: { equals: none }
picture:
  scene: schedule
  select: Pod/default/web
goal:
  text: { en: the Pod gets a node, ko: Pod가 노드에 배정됨 }
  when: { picture: fitting, atLeast: 1 }
  solution: { cpu: 500m }
sentences:
  - when: { equals: none, chosen: { affinity: gpu } }
    outcome:
      en: Stays Pending
      ko: Pending 상태
    tone: bad
    text:
      en: '**Node affinity does not override a taint.** The Pod now accepts only the GPU node, which rejects it without a toleration.'
      ko: '**노드 어피니티가 있어도 테인트는 그대로 적용됩니다.** Pod는 GPU 노드만 원하지만, 그 노드는 톨러레이션이 없는 Pod를 받지 않습니다.'
  - when: { equals: none }
    outcome:
      en: Stays Pending
      ko: Pending 상태
    tone: bad
    text:
      en: '**No node passes every filter.** One has too little CPU left, one has a taint, and one does not match the nodeSelector.'
      ko: '**모든 필터를 통과하는 노드가 없습니다.** 하나는 CPU가 부족하고, 하나는 테인트가 있고, 하나는 nodeSelector와 맞지 않습니다.'
  - when: { picture: fitting, atLeast: 2 }
    text:
      en: '**A toleration allows a tainted node, but does not attract the Pod.** Two nodes fit, and ${{ value }} has the higher score. To require a node, add affinity.'
      ko: '**톨러레이션은 그 노드를 허용할 뿐, Pod를 끌어당기지 않습니다.** 조건에 맞는 노드 2개 중 ${{ value }}의 점수가 더 높습니다. 노드를 지정하려면 어피니티를 쓰세요.'
  - when: { equals: worker-2, chosen: { affinity: gpu } }
    text:
      en: '**A taint keeps Pods off a node, and affinity ties a Pod to certain nodes.** The toleration allows the GPU node, and the affinity rules out the others.'
      ko: '**테인트는 노드가 Pod를 막고, 어피니티는 Pod가 노드를 고릅니다.** 톨러레이션은 GPU 노드를 허용하고, 어피니티는 나머지 노드를 제외합니다.'
  - when: { equals: worker-2 }
    text:
      en: '**The toleration lets the Pod use worker-2.** It goes there only because no other node fits.'
      ko: '**톨러레이션 덕분에 worker-2를 쓸 수 있습니다.** 조건에 맞는 다른 노드가 없어서 그곳에 배정되었을 뿐입니다.'
  - when: { equals: worker-1 }
    text:
      en: '**The smaller request fits beside the database on worker-1.** One suitable node is enough.'
      ko: '**요청량을 줄이니 worker-1의 데이터베이스 옆에 들어갑니다.** 조건에 맞는 노드는 하나만 있으면 됩니다.'
real:
  en: A node autoscaler may add a node for a Pending Pod, and a Pod with a higher priority can preempt others.
  ko: 노드 오토스케일러가 Pending Pod를 위해 노드를 추가하거나, 우선순위가 높은 Pod가 다른 Pod의 자리를 선점할 수 있습니다.
source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      nodeSelector: {disk: ssd}
      tolerations: [{key: gpu}]
      affinity: {}
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests:
            cpu: 2
  db.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
    spec:
      nodeName: worker-1
      containers:
      - name: db
        image: redis:7
        resources:
          requests:
            cpu: 1100m
  training.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: training
    spec:
      nodeName: worker-2
      tolerations: [{key: gpu}]
      containers:
      - name: training
        image: busybox:1.37
        command: [sleep, infinity]
        resources:
          requests:
            cpu: 13
