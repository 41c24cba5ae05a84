id: lost-node
title:
  en: A Pod is stuck on a dead node
  ko: 돌아오지 않는 노드
minutes: 4
domains: [cka/troubleshooting, cka/architecture]
causes: hidden
background: chapter-nodes/out-of-service
about:
  en: A node has failed permanently, and its StatefulSet Pod is not replaced.
  ko: 노드가 완전히 고장 났는데도 그 노드에 있던 StatefulSet의 Pod가 교체되지 않습니다.
start:
  steps:
    - run: kubectl cordon worker-1 worker-3
    - apply: queue
    - wait: 5s
    - run: kubectl uncordon worker-1 worker-3
    - fault:
        kind: stop
        target: worker-2
        how: power
    - wait: 60s
tasks:
  - id: fix
    text:
      en: '`worker-2` has a hardware fault and must stay off. Get the Pod `queue-0` ready on another node.'
      ko: '`worker-2`는 하드웨어 고장으로 다시 켤 수 없습니다. Pod `queue-0`이 다른 노드에서 준비되게 하세요.'
    exam: true
    panel: terminal
    select: Pod/default/queue-0
    hints:
      - en: A StatefulSet recreates `queue-0` only when the old Pod object is gone.
        ko: StatefulSet은 이전 Pod 오브젝트가 사라져야 `queue-0`을 다시 만듭니다.
      - en: A normal deletion waits for the kubelet. Force-delete the Pod, or delete the Node object.
        ko: 일반 삭제는 kubelet의 확인을 기다립니다. 강제로 삭제하거나 Node 오브젝트를 삭제하세요.
    warnings:
      - when:
          get: pod/queue-0
          jsonpath: '{.metadata.deletionTimestamp}'
        text:
          en: The Pod stays Terminating because no kubelet can confirm that it has stopped.
          ko: 종료를 확인해 줄 kubelet이 없어서 Pod가 Terminating에 머뭅니다.
    check:
      - ready: pod/queue-0
        cel: object.spec.nodeName != 'worker-2'
        label:
          en: '`queue-0` is ready on another node'
          ko: '`queue-0`이 다른 노드에서 준비되었습니다'
        found:
          en: It is on `worker-2`.
          ko: '`worker-2`에 있습니다.'
      - cel: "'worker-2' in off"
        label:
          en: '`worker-2` stays powered off'
          ko: '`worker-2`의 전원이 계속 꺼져 있습니다'
        found:
          en: It is still powered on.
          ko: 전원이 켜져 있습니다.
      - get: statefulset/queue
        label:
          en: The StatefulSet `queue` still exists
          ko: StatefulSet `queue`가 그대로 있습니다
    within: 90s
    solution:
      - run: kubectl delete pod queue-0 --force --grace-period=0
    after:
      en: The cluster cannot distinguish a dead node from an unreachable one. A StatefulSet never runs two Pods with the same name, so it would have waited forever. Remove such a Pod only when you are sure that the machine is off.
      ko: 클러스터는 꺼진 노드와 통신만 끊긴 노드를 구별하지 못하고, StatefulSet은 같은 이름의 Pod를 둘 실행하지 않으므로 끝없이 기다립니다. 이런 Pod는 머신이 꺼진 것이 확실할 때만 강제로 지우세요.
    result:
      view: cluster
      focus: [StatefulSet/default/queue]
files:
  queue: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: queue
    spec:
      serviceName: queue
      selector:
        matchLabels:
          app: queue
      template:
        metadata:
          labels:
            app: queue
        spec:
          containers:
            - name: redis
              image: redis:7.4
