id: room
question:
  en: Which node has room for my Pod?
  ko: 어느 노드에 내 Pod가 들어갈 자리가 있을까요?
lead:
  en: Other Pods have already requested part of each node's four CPUs.
  ko: 노드마다 CPU 4개 중 일부를 다른 Pod가 이미 요청했습니다.
background: chapter-scheduling/filter
start:
  steps:
    - apply: tenants.yaml
    - wait: 2s
controls:
  - id: cpu
    file: web.yaml
    path: spec.containers[0].resources.requests.cpu
    values: [500m, 1250m, 2, 3]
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
      en: '**No node has enough room, so the Pod stays Pending.** A Pod cannot be split across nodes.'
      ko: '**자리가 충분한 노드가 없어 Pod가 Pending 상태로 남습니다.** Pod 하나를 여러 노드에 나눌 수는 없습니다.'
  - when: { picture: fitting, equals: 1 }
    text:
      en: '**Only ${{ value }} has enough room.** The scheduler rejects the other nodes with the reason `Insufficient cpu`.'
      ko: '**${{ value }}에만 자리가 있습니다.** 다른 노드는 `Insufficient cpu` 때문에 제외됩니다.'
  - when: { picture: fitting, atLeast: 2 }
    text:
      en: '**The Pod fits on several nodes and is assigned to ${{ value }}.** The scheduler considers resource requests, not actual usage.'
      ko: '**들어갈 수 있는 여러 노드 중 ${{ value }}에 배정됩니다.** 스케줄러는 실제 사용량이 아니라 요청량을 봅니다.'
real:
  en: A node autoscaler may add a node for a Pod that fits nowhere.
  ko: 어디에도 들어가지 못하는 Pod가 있으면 노드 오토스케일러가 노드를 추가할 수 있습니다.
source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests:
            cpu: 500m
  tenants.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: tenant-1
    spec:
      nodeName: worker-1
      containers:
      - name: tenant-1
        image: redis:7
        resources:
          requests:
            cpu: 2900m
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: tenant-2
    spec:
      nodeName: worker-2
      containers:
      - name: tenant-2
        image: redis:7
        resources:
          requests:
            cpu: 1400m
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: tenant-3
    spec:
      nodeName: worker-3
      containers:
      - name: tenant-3
        image: redis:7
        resources:
          requests:
            cpu: 2400m
