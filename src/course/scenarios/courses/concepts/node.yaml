id: node
title:
  en: When a node fails
  ko: 노드 장애
minutes: 3
domains: [kcna/fundamentals, cka/troubleshooting]
background: chapter-nodes/not-ready
about:
  en: Power off a node and see why it stays Ready for almost a minute.
  ko: 노드의 전원을 끄고, 그 노드가 1분 가까이 Ready로 남아 있는 이유를 알아봅니다.
start:
  cluster: default
  pace: story
  steps:
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
    - wait: 6s
tasks:
  - id: off
    text:
      en: Select `worker-1` on the map and press **Power off** in the inspector.
      ko: 지도에서 `worker-1`을 선택하고 인스펙터의 **전원 끄기**를 누르세요.
    select: Node/worker-1
    question:
      text:
        en: What will `kubectl get nodes` show right afterward?
        ko: 직후에 `kubectl get nodes`에는 어떻게 보일까요?
      observe:
        get: node/worker-1
        jsonpath: '{.status.conditions[?(@.type=="Ready")].status}'
      options:
        - value: 'True'
          text:
            en: Ready
            ko: Ready
        - value: Unknown
          text:
            en: NotReady
            ko: NotReady
    check:
      - cel: "'worker-1' in off"
        label:
          en: '`worker-1` is powered off'
          ko: '`worker-1`의 전원이 꺼져 있습니다'
        found:
          en: It is still powered on.
          ko: 전원이 켜져 있습니다.
    for: 1s
    solution:
      - fault:
          kind: stop
          target: worker-1
          how: power
    after:
      en: A machine that loses power cannot report its own failure. At first, the API keeps the kubelet's last status, so the node is Ready and its Pods are Running.
      ko: 전원이 꺼진 머신은 그 사실을 알릴 수 없습니다. 한동안 API에는 kubelet의 마지막 보고(노드 Ready, Pod Running)가 그대로 남습니다.

  - id: noticed
    text:
      en: Wait until the cluster notices the missing heartbeats and marks the node NotReady.
      ko: 응답이 끊긴 것을 보고 클러스터가 노드를 NotReady로 표시할 때까지 기다리세요.
    show: time
    subject: Node/worker-1
    check:
      - get: node/worker-1
        jsonpath: '{.status.conditions[?(@.type=="Ready")].status}'
        equals: Unknown
        label:
          en: The API lists `worker-1` as NotReady
          ko: API에서 `worker-1`이 NotReady입니다
        found:
          en: Its Ready condition is still `${{ value }}`.
          ko: Ready 컨디션이 아직 `${{ value }}`입니다.
    within: 70s
    after:
      en: The node's Lease was not renewed for 50 seconds, so the controller manager marked the node NotReady. After 5 more minutes, the Pods are evicted, and their ReplicaSet creates new ones elsewhere.
      ko: 노드의 Lease가 50초 동안 갱신되지 않자 컨트롤러 매니저가 노드 상태를 바꿨습니다. 5분이 더 지나면 Pod를 축출(evict)하고, ReplicaSet이 다른 노드에 새 Pod를 만듭니다.

  - id: back
    text:
      en: Select `worker-1` and press **Power on**.
      ko: '`worker-1`을 선택하고 **전원 켜기**를 누르세요.'
    view: cluster
    select: Node/worker-1
    check:
      - ready: node/worker-1
        label:
          en: '`worker-1` is Ready'
          ko: '`worker-1`이 Ready입니다'
    solution:
      - fault:
          kind: start
          target: worker-1
    after:
      en: The kubelet reported its status again, and the node is Ready.
      ko: kubelet이 다시 상태를 보고해 노드가 Ready가 되었습니다.
    result:
      show: time
      subject: Node/worker-1
