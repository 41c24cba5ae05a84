id: drain
question:
  en: Why does kubectl drain never finish?
  ko: kubectl drain이 왜 끝나지 않을까요?
topic: cluster
search:
  en:
    - draining a node is stuck
    - why does a node drain hang
    - Cannot evict pod as it would violate the pod's disruption budget
    - error when evicting pods, will retry after 5s
    - what does a PodDisruptionBudget do
    - a PDB blocks my node upgrade
    - ALLOWED DISRUPTIONS is 0
    - drain --force does not help
    - drain timed out
    - drain a node without downtime
  ko:
    - 노드 드레인이 안 끝나요
    - 드레인이 중간에 멈춰요
    - Pod 축출이 계속 거부돼요
    - PodDisruptionBudget이 뭔가요
    - PDB 때문에 노드 업그레이드가 막혀요
    - ALLOWED DISRUPTIONS가 0이에요
    - 드레인에 --force를 붙여도 안 돼요
    - 드레인 타임아웃
    - 중단 없이 노드 비우기
    - disruption budget 위반 에러
cases:
  - id: budgets
    question:
      en: How do minAvailable and maxUnavailable differ in a PDB?
      ko: PDB의 minAvailable과 maxUnavailable은 어떻게 다를까요?
    values: { budget: maxUnavailable }
    search:
      en:
        - minAvailable vs maxUnavailable in a PDB
        - PDB with a single replica
      ko:
        - PDB의 minAvailable과 maxUnavailable 차이
        - 레플리카가 1개일 때 PDB 설정
lead:
  en: You drain a node for maintenance. The app on it has a PodDisruptionBudget.
  ko: 점검하려고 노드를 드레인합니다. 그 노드의 앱에는 PodDisruptionBudget(PDB)이 있습니다.
background: chapter-nodes/budget
start:
  steps:
    - { image: 'shop/web:v1', description: start=8s }
    - apply: web.yaml
    - run: kubectl rollout status deploy/web
    - wait: 2s
controls:
  - id: replicas
    path: spec.replicas
    values: [1, 2]
  - id: budget
    sets: key
    path: spec.minAvailable
    values: [minAvailable, maxUnavailable]
  - id: force
    sets: variable
    label: kubectl drain
    values:
      - { name: plain, label: { en: without --force, ko: --force 없이 }, to: 'false' }
      - { name: force, label: --force, to: 'true' }
action:
  label: { en: Drain the node, ko: 노드 비우기 }
  let:
    node: { get: pods, labels: { app: web }, jsonpath: '{.items[0].spec.nodeName}' }
  steps:
    - run: kubectl drain ${{ node }} --ignore-daemonsets --force=${{ force }} --timeout=20s
      mayFail: true
duration: 15s
measure:
  check: { get: pods, cel: 'size(items.filter(pod, pod.spec.nodeName == vars.node))' }
  text: { en: 'Pods left on the node: ${{ value }}', ko: '노드에 남은 Pod ${{ value }}개' }
goal:
  text: { en: drain without downtime, ko: 중단 없이 노드 비우기 }
  when: { note: drained, picture: fewestReady, atLeast: 1 }
  solution: { replicas: 2 }
predict:
  values: { replicas: 2 }
  lead:
    en: 'We run two replicas instead of one. The budget still says `minAvailable: 1`.'
    ko: '레플리카를 2개로 늘립니다. PodDisruptionBudget은 `minAvailable: 1` 그대로입니다.'
  text:
    en: Does the drain finish now?
    ko: 이제 드레인이 끝날까요?
  options:
    - id: smooth
      text: { en: 'Yes, without downtime', ko: 서비스 중단 없이 끝남 }
      when: { note: drained, picture: fewestReady, atLeast: 1 }
    - id: downtime
      text: { en: 'Yes, with downtime', ko: 끝나지만 서비스가 중단됨 }
      when: { note: drained }
    - id: stuck
      text: { en: 'No, it is still stuck', ko: 여전히 끝나지 않음 }
      when: { atLeast: 1 }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { note: budgetHolds, atLeast: 1, chosen: { force: force } }
    outcome: { en: The drain is stuck, ko: 드레인이 끝나지 않음 }
    tone: bad
    text:
      en: '**Forcing the drain does not override the budget.** `--force` only lets it remove Pods that have no controller.'
      ko: '**강제로 드레인해도 PDB는 지켜집니다.** `--force`는 컨트롤러가 없는 Pod도 내보내도록 허용할 뿐입니다.'
  - when: { note: budgetHolds, atLeast: 1 }
    outcome: { en: The drain is stuck, ko: 드레인이 끝나지 않음 }
    tone: bad
    text:
      en: '**The budget requires one ready Pod, and this is the only one.** A replacement is created only after an eviction, so waiting does not help.'
      ko: '**PDB는 준비된 Pod 1개를 요구하는데 Pod가 하나뿐입니다.** 새 Pod는 축출한 뒤에야 생기므로 기다려도 소용없습니다.'
  - when: { note: drained, picture: fewestReady, equals: 0 }
    outcome: { en: Drained with downtime, ko: '완료, 앱 중단됨' }
    tone: warning
    text:
      en: '**This budget lets the only Pod go.** The drain finishes, but the app is down until the replacement is ready.'
      ko: '**이 PDB는 하나뿐인 Pod의 축출도 허용합니다.** 드레인은 끝나지만 새 Pod가 준비될 때까지 앱이 중단됩니다.'
  - when: { note: drained, equals: 0 }
    outcome: { en: 'Drained, no downtime', ko: 중단 없이 완료 }
    tone: good
    text:
      en: '**With a second replica, the budget can spare one Pod.** The other stays ready while a replacement starts on another node.'
      ko: '**레플리카가 2개면 하나를 축출해도 PDB가 지켜집니다.** 다른 노드에서 새 Pod가 시작되는 동안 남은 Pod가 준비 상태를 유지합니다.'
real:
  en: Without `--timeout`, which is 20 seconds here, the drain retries forever. Finalizers and long grace periods also delay it.
  ko: '`--timeout`(여기서는 20초)이 없으면 끝없이 재시도합니다. 파이널라이저나 긴 종료 유예 기간도 드레인을 늦춥니다.'
source: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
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
            image: shop/web:v1
            ports:
            - containerPort: 80
            readinessProbe:
              httpGet:
                port: 80
              periodSeconds: 2
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: web
    spec:
      minAvailable: 1
      selector:
        matchLabels:
          app: web
