id: unschedulable
title:
  en: Pending on an idle cluster
  ko: 한가한 클러스터에서 Pending
minutes: 3
domains: [cka/troubleshooting, cka/workloads]
causes: hidden
background: chapter-scheduling/requests
about:
  en: Pods cannot be scheduled, even though the nodes are empty.
  ko: 노드가 비어 있는데도 Pod가 배정되지 않습니다.
start:
  steps:
    - apply: web
    - wait: 3s
tasks:
  - id: fix
    text:
      en: Each of the three `web` Pods should reserve half a CPU. All are Pending, although the workers are idle. Get them running with that reservation.
      ko: '`web`의 Pod 3개는 CPU를 0.5개씩 예약해야 합니다. 워커가 한가한데도 모두 Pending입니다. 이 예약량으로 실행되게 하세요.'
    exam: true
    panel: terminal
    open: web
    hints:
      - en: What does the scheduler report? `kubectl describe pods -l app=web --show-events`
        ko: 스케줄러가 어떤 이벤트를 남겼나요? `kubectl describe pods -l app=web --show-events`
      - en: 'What is the unit of `cpu: 500`?'
        ko: '`cpu: 500`의 단위는 무엇일까요?'
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: '`web` has 3 ready Pods'
          ko: '`web`의 Pod 3개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - get: pods
        labels:
          app: web
        cel: items.map(p, p.spec.containers[0].resources.requests.cpu).distinct().join(', ')
        equals: 500m
        spoiler: true
        label:
          en: Each Pod reserves half a CPU
          ko: Pod마다 CPU 0.5개를 예약합니다
        found:
          en: They request `${{ value }}`.
          ko: request가 `${{ value }}`입니다.
    solution:
      - run: kubectl set resources deployment web --requests=cpu=500m
    after:
      en: '`500` means 500 CPUs; half a CPU is `500m`. The scheduler compares requests with what each node can still allocate. Actual usage does not matter.'
      ko: '`500`은 CPU 500개이고, 0.5개는 `500m`입니다. 스케줄러는 request를 노드의 남은 할당 가능량과 비교할 뿐 실제 사용량은 보지 않습니다.'
    result:
      view: cluster
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              resources:
                requests:
                  cpu: 500
