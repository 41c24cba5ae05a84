id: scheduler
title:
  en: Why a Pod is Pending
  ko: Pod가 Pending인 이유
minutes: 2
domains: [kcna/fundamentals, cka/workloads]
background: chapter-scheduling/node-selector
about:
  en: A Pod stays Pending until a node has the label that it requires.
  ko: 필요한 레이블이 붙은 노드가 생길 때까지 Pod는 Pending 상태로 남습니다.
start:
  cluster: default
  pace: story
tasks:
  - id: pending
    text:
      en: Apply the Pod `picky` in the editor. It requires a node with the label `disktype=ssd`.
      ko: 편집기의 Pod `picky`를 적용하세요. `disktype=ssd` 레이블이 있는 노드에서만 실행되는 Pod입니다.
    open: pending
    select: Pod/default/picky
    question:
      text:
        en: No node has this label. What will the Pod's phase be?
        ko: 이 레이블이 있는 노드는 없습니다. Pod는 어떤 상태가 될까요?
      observe:
        get: pod/picky
        jsonpath: '{.status.phase}'
      options:
        - value: Running
        - value: Pending
        - value: Failed
    check:
      - get: pod/picky
        jsonpath: '{.spec.nodeSelector.disktype}'
        equals: ssd
        label:
          en: The Pod `picky` requires `disktype=ssd`
          ko: Pod `picky`가 `disktype=ssd`를 요구합니다
      - get: pod/picky
        jsonpath: '{.status.conditions[*].reason}'
        contains: Unschedulable
        label:
          en: The scheduler has checked it against the unchanged nodes
          ko: 스케줄러가 지금의 노드들과 Pod를 비교했습니다
        found:
          en: The scheduler has not reported yet, or a node already has the label.
          ko: 스케줄러의 보고가 아직 없거나, 이미 레이블이 있는 노드가 있습니다.
    solution:
      - apply: pending
    after:
      en: The Pod is stored and is waiting for a node. The **Why** tab in the inspector shows why each node was ruled out.
      ko: Pod는 저장된 채로 기다립니다. Pod를 선택하면 인스펙터의 **이유** 탭에서 노드마다 탈락한 이유를 볼 수 있습니다.

  - id: label
    text:
      en: 'Label a node in the terminal: `kubectl label node worker-2 disktype=ssd`'
      ko: '터미널에서 노드에 레이블을 붙이세요: `kubectl label node worker-2 disktype=ssd`'
    panel: terminal
    select: Pod/default/picky
    warnings:
      - when:
          get: pod/picky
          jsonpath: '{.status.phase}'
          equals: Failed
        text:
          en: The kubelet rejected the Pod because it had not seen the new label yet. A failed Pod is not rescheduled, so run `kubectl delete pod picky` and apply the file again.
          ko: kubelet이 새 레이블을 보기 전에 Pod를 받아 거부했습니다. 실패한 Pod는 다시 스케줄링되지 않으니 `kubectl delete pod picky`를 실행하고 다시 적용하세요.
    check:
      - get: nodes
        labels:
          disktype: ssd
        label:
          en: A node has the label `disktype=ssd`
          ko: '`disktype=ssd` 레이블이 붙은 노드가 있습니다'
      - ready: pod/picky
        jsonpath: '{.spec.nodeSelector.disktype}'
        equals: ssd
        label:
          en: '`picky` is ready on a node with that label'
          ko: '`picky`가 그 노드에서 준비되었습니다'
        found:
          en: This Pod no longer requires the label.
          ko: 이 Pod는 더 이상 레이블을 요구하지 않습니다.
    within: 30s
    solution:
      - run: kubectl label node worker-2 disktype=ssd --overwrite
    after:
      en: When the node changed, the scheduler tried again and bound the Pod to that node. The scheduler never contacts a node. It sends its decision to the API server.
      ko: 스케줄러는 노드가 바뀐 것을 보고 Pod를 다시 검토해 배정했습니다. 노드와 직접 통신하지 않고 결정을 API 서버에 기록할 뿐입니다.
    result:
      view: cluster
      show: workers
      focus: [Pod/default/picky]
