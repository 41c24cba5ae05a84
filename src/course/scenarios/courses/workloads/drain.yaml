id: drain
title:
  en: Drain a node safely
  ko: PDB를 지키는 드레인
minutes: 5
domains: [cka/architecture, cka/workloads]
background: chapter-nodes/budget
about:
  en: Use a PodDisruptionBudget to keep an application available during node maintenance.
  ko: PodDisruptionBudget으로 노드 점검 중에도 애플리케이션의 가용성을 유지합니다.
start:
  steps:
    - run: kubectl cordon worker-2 worker-3
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
    - wait: 6s
    - run: kubectl uncordon worker-2 worker-3
tasks:
  - id: budget
    text:
      en: All three `web` Pods run on one node. Create a PodDisruptionBudget `web` that keeps two of them available during maintenance.
      ko: '`web`의 Pod 3개가 모두 한 노드에 있습니다. 점검 중에도 2개는 사용 가능하도록 PodDisruptionBudget `web`을 만드세요.'
    exam: true
    panel: terminal
    hints:
      - en: Use `kubectl create pdb NAME --selector=KEY=VALUE --min-available=NUMBER`. The Pods have the label `app=web`.
        ko: '`kubectl create pdb NAME --selector=KEY=VALUE --min-available=NUMBER` 형식으로 실행하세요. Pod의 레이블은 `app=web`입니다.'
    check:
      - get: pdb/web
        jsonpath: '{.status.expectedPods}'
        equals: 3
        label:
          en: The budget `web` covers the 3 Pods
          ko: PDB `web`이 Pod 3개에 적용됩니다
        found:
          en: 'Pods that it covers: ${{ value }}.'
          ko: 적용되는 Pod는 ${{ value }}개입니다.
      - get: pdb/web
        jsonpath: '{.status.desiredHealthy}'
        equals: 2
        label:
          en: It keeps 2 of them available
          ko: 그중 2개를 사용 가능하게 유지합니다
        found:
          en: It keeps ${{ value }}.
          ko: 유지하는 Pod는 ${{ value }}개입니다.
    solution:
      - run: kubectl create pdb web --selector=app=web --min-available=2
    after:
      en: One disruption is allowed at a time. A budget limits evictions only; it does not stop `kubectl delete` or a power outage.
      ko: 한 번에 1개까지만 중단할 수 있습니다. PDB는 축출만 제한하며 `kubectl delete`나 정전은 막지 못합니다.

  - id: drain
    text:
      en: Prepare `worker-1` for maintenance. Move the `web` Pods elsewhere without violating their disruption budget, and keep new Pods off the node.
      ko: '`worker-1`을 점검할 수 있게 준비하세요. PDB를 지키면서 `web`의 Pod를 옮기고 새 Pod도 배정되지 않게 합니다.'
    exam: true
    show: time
    subject: Deployment/default/web
    hints:
      - en: '`kubectl drain NAME --ignore-daemonsets` closes a node to new Pods, and evicts all of its Pods except those of DaemonSets.'
        ko: '`kubectl drain NAME --ignore-daemonsets`는 노드에 새 Pod가 오지 못하게 막고, DaemonSet의 Pod만 남기고 모두 축출합니다.'
    check:
      - ready: pods
        labels:
          app: web
        cel: items.filter(p, p.spec.nodeName != 'worker-1').size() >= 3 && items.all(p, p.spec.nodeName != 'worker-1')
        label:
          en: All three `web` Pods are ready on other nodes
          ko: '`web`의 Pod 3개가 다른 노드에서 준비되었습니다'
        found:
          en: Some are missing or still on `worker-1`.
          ko: '`worker-1`에 남아 있거나 모자란 Pod가 있습니다.'
      - get: node/worker-1
        cel: object.spec.?unschedulable.orValue(false)
        label:
          en: '`worker-1` does not accept new Pods'
          ko: '`worker-1`에 새 Pod가 배정되지 않습니다'
        found:
          en: It is schedulable.
          ko: 스케줄링이 가능한 상태입니다.
      - get: pdb/web
        jsonpath: '{.spec}'
        same: true
        label:
          en: The budget is unchanged
          ko: PDB가 그대로입니다
        found:
          en: Its `spec` was changed. Use Undo, or reset the task.
          ko: '`spec`이 바뀌었습니다. 되돌리기를 누르거나 과제를 초기화하세요.'
      - sent: DELETE .*/(pods/web-|poddisruptionbudgets/|replicasets/|deployments/)
        response: ^2
        fails: true
        label:
          en: Nothing has bypassed the budget
          ko: PDB를 우회하지 않았습니다
        found:
          en: Deleting a Pod bypasses the budget. Use Undo, or reset the task.
          ko: 삭제는 PDB를 무시합니다. 되돌리기를 누르거나 과제를 초기화하세요.
    solution:
      - run: kubectl drain worker-1 --ignore-daemonsets
    after:
      en: A drain cordons the node and requests evictions. The API server rejects them with status 429 while the budget is used up, and kubectl retries every 5 seconds.
      ko: 드레인은 노드를 cordon한 뒤 축출을 요청합니다. PDB에 여유가 없는 동안 API 서버는 429로 거부하고, kubectl은 5초마다 재시도합니다.

  - id: uncordon
    text:
      en: 'The maintenance is over. Uncordon the node: `kubectl uncordon worker-1`'
      ko: '점검이 끝났습니다: `kubectl uncordon worker-1`'
    question:
      text:
        en: How many Pods will move back?
        ko: Pod는 몇 개 돌아올까요?
      observe:
        get: pods
        labels:
          app: web
        cel: items.filter(p, p.spec.nodeName == 'worker-1').size()
      options:
        - value: '0'
        - value: '1'
        - value: '3'
    check:
      - get: node/worker-1
        cel: '!object.spec.?unschedulable.orValue(false)'
        label:
          en: '`worker-1` accepts new Pods again'
          ko: '`worker-1`에 다시 새 Pod가 배정될 수 있습니다'
        found:
          en: It is still cordoned.
          ko: 아직 cordon 상태입니다.
    for: 3s
    solution:
      - run: kubectl uncordon worker-1
    after:
      en: The scheduler places each Pod once and never rebalances. The node fills up again as new Pods are created.
      ko: 스케줄러는 Pod를 한 번 배정할 뿐 다시 분산하지 않습니다. 이 노드는 앞으로 생기는 Pod로 채워집니다.
    result:
      view: cluster
      show: workers
      light: [worker-1]
      focus: [Deployment/default/web]
