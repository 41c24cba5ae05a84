id: quota
title:
  en: Only two of four Pods exist
  ko: 4개 중 2개만 생성됨
minutes: 3
domains: [cka/troubleshooting, ckad/configuration]
causes: hidden
background: chapter-resources/not-created
about:
  en: A Deployment is missing replicas, and the missing Pods do not even show up as Pending.
  ko: 모자란 Pod가 Pending으로도 나타나지 않습니다.
start:
  steps:
    - run: kubectl create quota team --hard=pods=2
    - wait: 2s
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=4
    - wait: 4s
tasks:
  - id: fix
    text:
      en: The Deployment `web` should have 4 Pods but has only 2. Get all 4 ready. The namespace must remain limited to at most 6 Pods.
      ko: Deployment `web`은 Pod 4개를 원하는데 2개뿐입니다. 4개 모두 준비되게 하세요. 네임스페이스의 Pod 수는 계속 6개 이하로 제한되어야 합니다.
    exam: true
    view: application
    panel: terminal
    hints:
      - en: A Pod that was never created has no events. Try `kubectl describe replicaset`.
        ko: 생성되지 않은 Pod에는 이벤트도 없습니다. `kubectl describe replicaset`을 보세요.
      - en: Check `kubectl get quota`, and raise `spec.hard.pods`.
        ko: '`kubectl get quota`를 확인하고 `spec.hard.pods`를 올리세요.'
    warnings:
      - when:
          get: resourcequotas
          cel: items.exists(q, int(q.spec.hard.pods) in [4, 5, 6])
        text:
          en: The quota has room now. The ReplicaSet retries with an increasing delay, so wait or press **Fast-forward**.
          ko: 이제 쿼터에 여유가 있습니다. ReplicaSet은 간격을 늘려 가며 재시도하니 기다리거나 **빨리 감기**를 누르세요.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 4
        label:
          en: '`web` has 4 ready Pods'
          ko: '`web`의 Pod 4개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - get: resourcequotas
        cel: items.map(q, ['pods', 'count/pods'].filter(r, r in q.spec.hard).map(r, int(q.spec.hard[r]))).flatten().sort().map(n, string(n)).first().orValue('')
        atMost: 6
        label:
          en: The namespace is limited to at most 6 Pods
          ko: 네임스페이스의 Pod 수가 6개 이하로 제한됩니다
        found:
          en: The limit is ${{ value }}.
          ko: 한도가 ${{ value }}개입니다.
    within: 6m
    solution:
      - run: kubectl patch quota team -p '{"spec":{"hard":{"pods":"6"}}}'
    after:
      en: A ResourceQuota allowed 2 Pods, so the API server rejected the others at admission. The request came from the ReplicaSet controller, which is why the error was in the ReplicaSet's events and not in your terminal.
      ko: ResourceQuota가 Pod를 2개까지만 허용해 API 서버가 어드미션에서 나머지를 거부했습니다. 요청한 쪽이 ReplicaSet 컨트롤러여서 오류도 터미널이 아닌 ReplicaSet의 이벤트에 남았습니다.
    result:
      view: application
      focus: [Deployment/default/web]
