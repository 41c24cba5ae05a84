id: taint
title:
  en: The reserved node
  ko: 전용 노드에 들어가지 못함
minutes: 4
domains: [cka/troubleshooting, cka/workloads]
causes: hidden
background: chapter-scheduling/dedicated
about:
  en: A Pod stays Pending instead of running on the node that is dedicated to it.
  ko: Pod가 전용 노드에서 실행되지 않고 Pending 상태로 남아 있습니다.
start:
  steps:
    - run: kubectl taint node worker-3 dedicated=batch:NoSchedule
    - apply: batch
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3
    - wait: 5s
tasks:
  - id: fix
    text:
      en: '`worker-3` is reserved for the Deployment `batch`, but the `batch` Pod is Pending. Get the Pod running on that node while keeping other Pods off it.'
      ko: '`worker-3`은 Deployment `batch` 전용 노드인데 그 Pod가 Pending입니다. 이 노드에서 실행되게 하세요. 다른 Pod는 계속 들어올 수 없어야 합니다.'
    exam: true
    panel: terminal
    open: batch
    hints:
      - en: Look at the Taints field in `kubectl describe node worker-3`.
        ko: '`kubectl describe node worker-3`에서 Taints를 확인하세요.'
      - en: 'A taint reads `KEY=VALUE:EFFECT`. In the editor, add `tolerations: [{key: KEY, value: VALUE, effect: EFFECT}]` on a line above `nodeSelector`, with the same indentation, and press **Apply**.'
        ko: '테인트는 `KEY=VALUE:EFFECT` 형식입니다. 편집기에서 `nodeSelector` 윗줄에 같은 들여쓰기로 `tolerations: [{key: KEY, value: VALUE, effect: EFFECT}]`를 채워 넣고 **적용**을 누르세요.'
    warnings:
      - when:
          get: node/worker-3
          cel: '!has(object.spec.taints)'
        text:
          en: 'Now any Pod can use the node. Restore the taint: `kubectl taint node worker-3 dedicated=batch:NoSchedule`'
          ko: '이제 아무 Pod나 이 노드를 쓸 수 있습니다. 테인트를 되돌리세요: `kubectl taint node worker-3 dedicated=batch:NoSchedule`'
    check:
      - ready: pods
        labels:
          app: batch
        cel: items.map(p, p.spec.nodeName).distinct().join(', ')
        equals: worker-3
        label:
          en: The `batch` Pod is ready on `worker-3`
          ko: '`batch`의 Pod가 `worker-3`에서 준비되었습니다'
        found:
          en: It runs on `${{ value }}`.
          ko: 실행 중인 노드는 `${{ value }}`입니다.
      - get: node/worker-3
        jsonpath: '{.spec.taints[?(@.key=="dedicated")].effect}'
        matches: \bNo(Schedule|Execute)
        label:
          en: Other Pods are still kept off the node
          ko: 다른 Pod는 이 노드에 들어올 수 없습니다
        found:
          en: Its taint no longer repels them.
          ko: 테인트가 더는 다른 Pod를 막지 않습니다.
      - ready: deployment/batch
        jsonpath: '{.spec.template.spec.tolerations}'
        spoiler: true
        label:
          en: The scheduler is allowed to place the Pod there
          ko: 스케줄러가 이 노드에 배정할 수 있습니다
        found:
          en: The template has no toleration; `nodeName` only bypasses the scheduler.
          ko: 템플릿에 톨러레이션이 없습니다. `nodeName`은 스케줄러를 건너뛸 뿐입니다.
    solution:
      - run: kubectl patch deployment batch -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","value":"batch","effect":"NoSchedule"}]}}}}'
    after:
      en: The `nodeSelector` ruled out all other nodes, and the taint ruled out this one. The Pod needs both a toleration to allow it on the reserved node and a selector to keep it off the others.
      ko: '`nodeSelector` 때문에 다른 노드가, 테인트 때문에 이 노드가 탈락했습니다. 전용 노드에는 둘 다 필요합니다. 톨러레이션은 그 노드를 허용할 뿐이고, 그 노드로 보내는 것은 셀렉터입니다.'
    result:
      scene: schedule
      select: Pod/default/batch
files:
  batch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: batch
    spec:
      selector:
        matchLabels:
          app: batch
      template:
        metadata:
          labels:
            app: batch
        spec:
          nodeSelector:
            kubernetes.io/hostname: worker-3
          containers:
            - name: nginx
              image: nginx:1.27
