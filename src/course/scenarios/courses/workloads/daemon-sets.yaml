id: daemon-sets
title:
  en: 'DaemonSets: one Pod per node'
  ko: '노드마다 하나씩: DaemonSet'
minutes: 3
domains: [ckad/design, cka/workloads]
background: chapter-scheduling/dedicated
about:
  en: Use labels and tolerations to control which nodes a DaemonSet runs on.
  ko: 레이블과 톨러레이션으로 DaemonSet이 실행될 노드를 정합니다.
start:
  steps:
    - run: kubectl label node worker-1 logs=collect
    - apply: logs
    - wait: 5s
tasks:
  - id: workers
    text:
      en: The DaemonSet `logs` runs on one node only. Without changing the DaemonSet, make it run on all 3 workers.
      ko: DaemonSet `logs`가 노드 하나에서만 실행됩니다. DaemonSet은 고치지 말고 워커 3개 모두에서 실행되게 하세요.
    exam: true
    panel: terminal
    select: DaemonSet/default/logs
    hints:
      - en: Check the NODE SELECTOR column in `kubectl get daemonset logs`.
        ko: '`kubectl get daemonset logs`에서 NODE SELECTOR를 확인하세요.'
      - en: 'Give the other workers that label: `kubectl label node NAME KEY=VALUE`'
        ko: '나머지 워커에도 그 레이블을 붙이세요: `kubectl label node NAME KEY=VALUE`'
    check:
      - ready: daemonset/logs
        jsonpath: '{.status.numberReady}'
        atLeast: 3
        label:
          en: '`logs` is ready on 3 workers'
          ko: '`logs`가 워커 3개에서 준비되었습니다'
        found:
          en: 'Nodes with a ready Pod: ${{ value }}.'
          ko: Pod가 준비된 노드는 ${{ value }}개입니다.
      - get: daemonset/logs
        jsonpath: '{.spec}'
        same: true
        label:
          en: The DaemonSet is unchanged
          ko: DaemonSet이 그대로입니다
        found:
          en: Its `spec` was changed. Use Undo, or reset the task.
          ko: '`spec`이 바뀌었습니다. 되돌리기를 누르거나 과제를 초기화하세요.'
    solution:
      - run: kubectl label node worker-2 worker-3 logs=collect --overwrite
    after:
      en: A DaemonSet has no `replicas`. Its controller watches the nodes and creates one Pod for each matching node.
      ko: DaemonSet에는 `replicas`가 없습니다. 컨트롤러가 노드를 지켜보다가 조건에 맞는 노드마다 Pod를 하나씩 만듭니다.

  - id: control-plane
    text:
      en: Make the DaemonSet `logs` run on `cp-1` too. The node must keep its taint.
      ko: DaemonSet `logs`가 `cp-1`에서도 실행되게 하세요. 노드의 테인트는 그대로 둡니다.
    exam: true
    open: logs
    hints:
      - en: 'The node needs the label, and the template needs a toleration: `kubectl describe node cp-1`.'
        ko: '노드에는 레이블이, 템플릿에는 톨러레이션이 필요합니다: `kubectl describe node cp-1`'
      - en: 'The Taints line reads `KEY:EFFECT`. In the editor, add `tolerations: [{key: KEY, effect: EFFECT}]` on a line above `nodeSelector`, with the same indentation, and press **Apply**.'
        ko: 'Taints 줄은 `KEY:EFFECT` 형식입니다. 편집기에서 `nodeSelector` 윗줄에 같은 들여쓰기로 `tolerations: [{key: KEY, effect: EFFECT}]`를 채워 넣고 **적용**을 누르세요.'
    check:
      - ready: daemonset/logs
        jsonpath: '{.status.numberReady}'
        atLeast: 4
        label:
          en: '`logs` is ready on the workers and on `cp-1`'
          ko: '`logs`가 워커와 `cp-1`에서 준비되었습니다'
        found:
          en: 'Nodes with a ready Pod: ${{ value }}.'
          ko: Pod가 준비된 노드는 ${{ value }}개입니다.
      - get: node/cp-1
        jsonpath: '{.spec.taints[?(@.key=="node-role.kubernetes.io/control-plane")].effect}'
        matches: \bNoSchedule
        label:
          en: '`cp-1` keeps its taint'
          ko: '`cp-1`의 테인트가 그대로입니다'
        found:
          en: It was removed or weakened.
          ko: 테인트가 없어졌거나 약해졌습니다.
    solution:
      - run: kubectl label node cp-1 logs=collect --overwrite
      - run: kubectl patch daemonset logs -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}]}}}}'
    after:
      en: The template changed, so the other Pods were replaced too, one node at a time. kube-proxy also uses a toleration to run on every node.
      ko: 템플릿이 바뀌었으므로 다른 Pod도 한 노드씩 교체되었습니다. kube-proxy도 같은 방식으로 톨러레이션을 써서 모든 노드에서 실행됩니다.
    result:
      view: cluster
      focus: [DaemonSet/default/logs]
files:
  logs: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: logs
    spec:
      selector:
        matchLabels:
          app: logs
      template:
        metadata:
          labels:
            app: logs
        spec:
          nodeSelector:
            logs: collect
          terminationGracePeriodSeconds: 1
          containers:
            - name: logs
              image: busybox:1.36
              command:
                - sleep
                - infinity
