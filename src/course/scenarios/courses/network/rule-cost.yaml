id: rule-cost
title:
  en: The cost of kube-proxy rules
  ko: 프록시 모드와 규칙의 비용
minutes: 5
domains: [cka/networking, ckne/services, ckne/core]
background: chapter-proxy/many-services
about:
  en: See how the rules on each node grow with the number of endpoints and Services.
  ko: 엔드포인트가 늘 때마다 모든 노드에 규칙이 추가됩니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: grow
    text:
      en: Press **Send**, and read the probabilities next to the dice. Then scale `web` to 5 Pods in the **Terminal**, and send another request.
      ko: '**보내기**를 누르고 주사위 옆의 확률을 읽어 보세요. 그다음 **터미널**에서 `web`의 Pod를 5개로 늘리고 다시 보내세요.'
    view: traffic
    hints:
      - en: Run `kubectl scale deployment web --replicas=NUMBER`, and send the request once the new Pods are ready.
        ko: '`kubectl scale deployment web --replicas=NUMBER`로 늘리고, 새 Pod가 준비되면 요청을 보내세요.'
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 5
        label:
          en: '`web` has 5 ready Pods'
          ko: '`web`의 Pod 5개가 준비되었습니다'
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
      - sent: (PATCH|PUT) .*/deployments/web|curl|wget
        response: ^2
        matches: curl|wget
        label:
          en: You have sent a request since then
          ko: 그 뒤에 요청을 보냈습니다
        found:
          en: No request has been sent since you scaled.
          ko: 개수를 바꾼 뒤에는 보내지 않았습니다.
    for: 2s
    solution:
      - run: kubectl scale deployment web --replicas=5
      - wait: 6s
      - run: kubectl exec client -- curl -s web
    after:
      en: iptables has one rule for each endpoint, tried in order with the probabilities 1/5, 1/4, 1/3, 1/2, and 1. Before that, a new connection is checked against a list with one rule for each Service port.
      ko: iptables에는 엔드포인트마다 규칙이 있고 1/5, 1/4, 1/3, 1/2, 1의 확률로 차례로 시도합니다. 그에 앞서 새 연결은 Service 포트마다 하나씩 있는 규칙 목록을 위에서부터 훑습니다.

  - id: choose
    text:
      en: Raise the **Services** slider and compare the modes. Then open the **Path** tab, and choose the kube-proxy mode that stays fast and is not deprecated.
      ko: '**Service 수**를 늘려 가며 모드를 비교하세요. 그다음 **경로** 탭을 열고, 느려지지 않으면서 사용 중단(deprecated) 상태도 아닌 kube-proxy 모드로 바꾸세요.'
    view: race
    warnings:
      - when:
          cel: proxyModes == ['ipvs']
        text:
          en: ipvs also needs only one lookup, but it has been deprecated since Kubernetes 1.35.
          ko: ipvs도 한 번만 조회하지만 1.35부터 사용 중단(deprecated) 상태입니다.
    check:
      - cel: proxyModes.join(', ')
        equals: nftables
        label:
          en: kube-proxy's mode stays fast and is not deprecated
          ko: 느려지지 않고 사용 중단(deprecated) 상태도 아닌 kube-proxy 모드입니다
        found:
          en: The mode is `${{ value }}`.
          ko: '`${{ value }}` 모드입니다.'
      - request: http://web
        from: client
        label:
          en: The Service `web` responds to `client`
          ko: Service `web`이 `client`에 응답합니다
    for: 2s
    solution:
      - mode: nftables
    after:
      en: nftables finds a Service with one map lookup. This matters only with thousands of Services (the picture assumes 30,000), and only for a connection's first packet. Later packets are handled by conntrack.
      ko: nftables는 맵 조회 한 번으로 Service를 찾습니다. 차이는 Service가 수천 개일 때(그림은 30,000개를 가정), 그것도 연결의 첫 패킷에서만 납니다. 이후의 패킷은 conntrack이 처리합니다.
    result:
      view: race
      services: 30000
