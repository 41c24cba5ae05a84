id: dead-node
question:
  en: What happens to my Pods when a node dies?
  ko: 노드가 죽으면 Pod는 어떻게 될까요?
topic: cluster
search:
  en:
    - what happens when a worker node goes down
    - why does it take 5 minutes to reschedule Pods
    - node is NotReady but its Pods are still Running
    - Pods do not move to another node after a node failure
    - node.kubernetes.io/unreachable
    - how long until Pods are rescheduled after a node crashes
    - a server lost power or was shut down
    - when are Pods evicted from a failed node
  ko:
    - 워커 노드가 다운되면 어떻게 되나요
    - 노드 장애 후 Pod가 옮겨지는 데 왜 5분이 걸리나요
    - 노드가 NotReady인데 Pod는 Running이에요
    - Pod가 다른 노드로 안 넘어가요
    - 서버 전원이 꺼지면 Pod는 언제 옮겨지나요
    - 노드가 죽었는데 Pod가 복구되지 않아요
cases:
  - id: stateful-set
    question:
      en: Why is a StatefulSet’s Pod not replaced after a node failure?
      ko: 노드 장애 후 StatefulSet의 Pod는 왜 교체되지 않을까요?
    values: { kind: StatefulSet }
    search:
      en:
        - Pod stays Terminating on a NotReady node
        - StatefulSet Pod is not recreated after a node failure
      ko:
        - NotReady 노드의 Pod가 계속 Terminating이에요
        - 노드 장애 후 StatefulSet Pod가 안 떠요
  - id: toleration
    question:
      en: How does tolerationSeconds speed up failover?
      ko: tolerationSeconds로 페일오버를 앞당길 수 있을까요?
    values: { toleration: 30 }
    search:
      en:
        - make failover faster
        - what does tolerationSeconds do
      ko:
        - 페일오버 시간을 줄이려면
        - tolerationSeconds가 뭔가요
  - id: drain
    question:
      en: Why drain a node before maintenance?
      ko: 노드를 점검하기 전에 왜 드레인할까요?
    values: { help: drain }
    search:
      en:
        - what does kubectl drain do
        - take a node down for maintenance
      ko:
        - 노드를 드레인하면 어떻게 되나요
        - 노드 점검 전에 Pod 옮기기
  - id: cordon
    question:
      en: Does cordoning a node move its Pods?
      ko: cordon을 하면 Pod가 옮겨질까요?
    before: { help: drain }
    values: { help: cordon }
    search:
      en:
        - difference between cordon and drain
      ko:
        - cordon과 드레인 차이
  - id: force
    question:
      en: When should I force delete a Pod?
      ko: Pod는 언제 강제로 삭제해야 할까요?
    before: { kind: StatefulSet }
    values: { kind: StatefulSet, help: force }
    search:
      en:
        - when to force delete a Pod
      ko:
        - Pod 강제 삭제
lead:
  en: The node that runs your Pod loses power. Two other nodes have room for it.
  ko: Pod가 실행 중인 노드의 전원이 꺼집니다. 다른 노드 2개에는 자리가 있습니다.
background: chapter-nodes/five-minutes
start:
  steps:
    - apply: web.yaml
    - apply: service.yaml
    - wait: 15s
controls:
  - id: kind
    path: kind
    file: web.yaml
    values: [Deployment, StatefulSet]
  - id: toleration
    path: spec.template.spec.tolerations[0].tolerationSeconds
    values: [300, 30]
  - id: help
    sets: steps
    label: { en: What you do, ko: 관리자의 조치 }
    values:
      - name: nothing
        label: { en: nothing, ko: 없음 }
        steps:
          - fault: { kind: stop, target: '${{ node }}', how: power }
          - wait: 90s
      - name: cordon
        label: { en: cordon first, ko: 미리 cordon }
        steps:
          - run: kubectl cordon ${{ node }}
          - fault: { kind: stop, target: '${{ node }}', how: power }
          - wait: 90s
      - name: drain
        label: { en: drain first, ko: 미리 드레인 }
        steps:
          - run: kubectl drain ${{ node }} --ignore-daemonsets
          - wait: 90s
          - fault: { kind: stop, target: '${{ node }}', how: power }
      - name: force
        label: { en: force delete, ko: 강제 삭제 }
        steps:
          - fault: { kind: stop, target: '${{ node }}', how: power }
          - wait: 90s
          - run: kubectl delete pod ${{ pod }} --force
action:
  label: { en: Power off the node, ko: 노드 전원 끄기 }
  let:
    pod: { get: pods, labels: { app: web }, jsonpath: '{.items[0].metadata.name}' }
    node: { get: pods, labels: { app: web }, jsonpath: '{.items[0].spec.nodeName}' }
  steps:
    - control: help
duration: 290s
measure: timeUntilReady
goal:
  text: { en: ready in 2 minutes, ko: 2분 안에 새 Pod 준비 }
  when: { atMost: 120 }
  solution: { toleration: 30 }
predict:
  values: { kind: StatefulSet }
  lead:
    en: The Pod now belongs to a StatefulSet instead of a Deployment.
    ko: 이번에는 Deployment 대신 StatefulSet으로 Pod를 실행합니다.
  text:
    en: When is a replacement ready?
    ko: 새 Pod는 언제 준비될까요?
  options:
    - id: sooner
      text: { en: Much sooner, ko: 훨씬 빨리 }
      when: { atMost: 240 }
    - id: same
      text: { en: At about the same time, ko: 비슷한 때에 }
      when: { atMost: 380 }
    - id: never
      text: { en: None is created, ko: 만들어지지 않음 }
      when: { note: notReplaced }
picture:
  show: time
  subject: ${{ kind }}/default/web
sentences:
  - when: { note: drained }
    text:
      en: '**Draining evicts the Pod while its node can still stop it.** A replacement starts right away, so drain a node before maintenance.'
      ko: '**드레인은 노드가 살아 있을 때 Pod를 축출합니다.** 새 Pod가 곧바로 시작되므로 점검 전에는 노드를 드레인하세요.'
  - when: { note: notReplaced }
    text:
      en: '**After its eviction, the Pod stays in Terminating, because no kubelet confirms that it stopped.** A StatefulSet does not risk running `web-0` twice.'
      ko: '**축출된 뒤에는 종료를 확인해 줄 kubelet이 없어 Pod가 Terminating에 머뭅니다.** StatefulSet은 `web-0`이 둘이 될 위험을 피하려고 기다립니다.'
  # A replacement that is ready before the deletion at 90 s is due to the toleration.
  - when: { note: forceDeleted, atLeast: 90 }
    text:
      en: '**Force deletion removes the Pod without waiting for its kubelet.** Use it only if you know that the node is off, or two copies might run.'
      ko: '**강제 삭제는 kubelet의 확인 없이 Pod를 지웁니다.** 둘이 동시에 실행될 수 있으므로 노드가 꺼진 것이 확실할 때만 쓰세요.'
  - when: { note: tolerated, atMost: 120 }
    text:
      en: '**A shorter toleration brings the replacement sooner.** Noticing the failure takes just as long, so run several replicas on different nodes.'
      ko: '**톨러레이션을 줄이면 새 Pod가 더 빨리 생깁니다.** 장애 감지 시간은 그대로이므로 레플리카를 여러 노드에 나눠 두세요.'
  - when: { note: tolerated, chosen: { help: cordon } }
    text:
      en: '**Cordoning only keeps new Pods off the node.** Unlike draining, it leaves the running Pod where it is.'
      ko: '**cordon은 새 Pod가 배정되는 것만 막습니다.** 드레인과 달리 실행 중인 Pod는 그대로 둡니다.'
  - when: { note: [nodeNoticed, tolerated], atLeast: 300 }
    text:
      en: '**Kubernetes waits twice before it replaces the Pod.** It takes almost a minute to notice, then allows five more for the node to return.'
      ko: '**쿠버네티스는 두 번 기다린 뒤에 Pod를 대체합니다.** 장애를 알아채는 데 1분 가까이 걸리고, 노드가 돌아오기를 5분 더 기다립니다.'
real:
  en: A cloud provider removes the Node of a deleted machine, so Pods can be replaced sooner.
  ko: 클라우드에서는 머신이 삭제되면 Node 오브젝트도 지워지므로 Pod가 더 빨리 대체될 수 있습니다.
source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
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
          tolerations:
          - key: node.kubernetes.io/unreachable
            tolerationSeconds: 300
            operator: Exists
            effect: NoExecute
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
      - port: 80
