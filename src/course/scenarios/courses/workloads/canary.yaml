id: canary
title:
  en: A canary with two Deployments
  ko: Deployment 2개로 하는 카나리 배포
minutes: 5
domains: [ckad/deployment, cka/workloads]
background: chapter-updates/canary
about:
  en: Send part of a Service's traffic to a new version before you release it fully.
  ko: 새 버전을 전체에 배포하기 전에 Service 트래픽의 일부만 보내 봅니다.
start:
  steps:
    - apply: shop
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: share
    text:
      en: The Service `shop` sends all traffic to the Deployment `stable`. Send about a quarter of the connections to `canary`, with 4 Pods in total.
      ko: Service `shop`은 모든 연결을 Deployment `stable`로 보냅니다. Pod는 모두 4개로 하고, 연결의 약 4분의 1이 `canary`로 가게 하세요.
    exam: true
    view: application
    panel: terminal
    open: shop
    hints:
      - en: A Service has no weights, so the traffic split depends on the number of Pods.
        ko: Service에는 가중치가 없습니다. 비율은 Pod 수로 정해집니다.
      - en: The Service's selector must contain only the label that both Deployments share.
        ko: 셀렉터에는 두 Deployment에 공통인 레이블만 있어야 합니다.
    check:
      - get: pods
        labels:
          app: shop
        cel: items.size()
        equals: 4
        label:
          en: There are 4 Pods in total
          ko: Pod가 모두 4개입니다
        found:
          en: There are ${{ value }}.
          ko: ${{ value }}개입니다.
      - get: endpointslices
        labels:
          kubernetes.io/service-name: shop
        cel: items.filter(s, has(s.endpoints) && s.endpoints != null).map(s, s.endpoints.filter(e, e.conditions.ready)).flatten().size()
        equals: 4
        label:
          en: The Service sends traffic to all 4
          ko: Service가 4개 모두에 보냅니다
        found:
          en: It sends traffic to ${{ value }}.
          ko: ${{ value }}개에 보냅니다.
      - get: endpointslices
        labels:
          kubernetes.io/service-name: shop
        cel: items.filter(s, has(s.endpoints) && s.endpoints != null).map(s, s.endpoints.filter(e, e.conditions.ready)).flatten().filter(e, e.targetRef.name.startsWith('canary-')).size()
        equals: 1
        label:
          en: A quarter of its endpoints belong to `canary`
          ko: 엔드포인트의 4분의 1이 `canary`입니다
        found:
          en: 'Endpoints of `canary`: ${{ value }}.'
          ko: '`canary`의 엔드포인트는 ${{ value }}개입니다.'
    solution:
      - run: kubectl patch service shop -p '{"spec":{"selector":{"track":null}}}'
      - run: kubectl scale deployment canary --replicas=1
      - run: kubectl scale deployment stable --replicas=3
    after:
      en: One of the four endpoints is the canary. Repeat `kubectl exec client -- curl -s shop` to see it respond. Sending 1% of the traffic to a canary would take 100 Pods or a proxy that supports weights.
      ko: 엔드포인트 4개 중 1개가 카나리입니다. `kubectl exec client -- curl -s shop`을 반복해 확인해 보세요. 1%만 보내려면 Pod 100개나 가중치를 지원하는 프록시가 필요합니다.

  - id: promote
    text:
      en: The canary works. Update `stable` to run 4 Pods with the canary's image, `traefik/whoami:v1.11`. Then remove the canary's Pod.
      ko: 카나리가 정상입니다. `stable`을 같은 이미지 `traefik/whoami:v1.11`의 Pod 4개로 업데이트하고 카나리 Pod는 없애세요.
    check:
      - ready: deployment/stable
        jsonpath: '{.spec.replicas} × {.spec.template.spec.containers[0].image}'
        equals: 4 × traefik/whoami:v1.11
        label:
          en: '`stable` has 4 ready Pods running `traefik/whoami:v1.11`'
          ko: '`stable`의 `traefik/whoami:v1.11` Pod 4개가 준비되었습니다'
      - get: pods
        labels:
          track: canary
        fails: true
        label:
          en: '`canary` has no Pods'
          ko: '`canary`에 Pod가 없습니다'
      - request: http://shop
        from: client
        label:
          en: The Service `shop` responds
          ko: Service `shop`이 응답합니다
    solution:
      - run: kubectl set image deployment/stable app=traefik/whoami:v1.11
      - run: kubectl scale deployment stable --replicas=4
      - run: kubectl scale deployment canary --replicas=0
    after:
      en: The Service and its address never changed. If the canary had failed, you could have scaled it to 0.
      ko: Service의 주소는 한 번도 바뀌지 않았습니다. 카나리에 문제가 있었다면 0개로 줄이기만 하면 됩니다.
    result:
      view: application
      focus: [Service/default/shop]
files:
  shop: |
    apiVersion: v1
    kind: Service
    metadata:
      name: shop
    spec:
      selector:
        app: shop
        track: stable
      ports:
        - port: 80
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: stable
    spec:
      replicas: 4
      selector:
        matchLabels:
          track: stable
      template:
        metadata:
          labels:
            app: shop
            track: stable
        spec:
          containers:
            - name: app
              image: traefik/whoami:v1.10
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: canary
    spec:
      replicas: 0
      selector:
        matchLabels:
          track: canary
      template:
        metadata:
          labels:
            app: shop
            track: canary
        spec:
          containers:
            - name: app
              image: traefik/whoami:v1.11
