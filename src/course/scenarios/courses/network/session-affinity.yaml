id: session-affinity
title:
  en: Session affinity
  ko: 세션 어피니티
minutes: 3
domains: [ckne/services, cka/networking]
background: chapter-proxy/affinity
about:
  en: Use sticky sessions to send all requests from a client to the same Pod.
  ko: 한 클라이언트의 요청이 모두 같은 Pod로 가도록 설정합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: spread
    text:
      en: Press **× 12**, and watch which Pods the twelve requests reach.
      ko: '**× 12**를 누르고 요청 12개가 어느 Pod로 가는지 보세요.'
    view: traffic
    check:
      - sent: curl|wget
        response: ^2
        label:
          en: You have sent requests
          ko: 요청을 보냈습니다
      - request: http://web
        from: client
        label:
          en: The Service `web` responds to `client`
          ko: Service `web`이 `client`에 응답합니다
    for: 2s
    solution:
      - run: kubectl exec client -- sh -c 'for i in 1 2 3 4 5 6; do curl -s web; done' | grep Hostname
    after:
      en: iptables picks a random Pod for each new connection. A session that one Pod keeps in memory would be lost.
      ko: iptables는 새 연결마다 Pod를 무작위로 고릅니다. 세션을 Pod의 메모리에 두는 앱이라면 세션이 끊깁니다.

  - id: stick
    text:
      en: Make the Service `web` send all connections from one client to the same Pod. Keep 3 Pods.
      ko: 한 클라이언트의 연결이 항상 같은 Pod로 가도록 Service `web`을 설정하세요. Pod는 3개를 유지합니다.
    exam: true
    panel: terminal
    hints:
      - en: See `kubectl explain service.spec.sessionAffinity`.
        ko: '`kubectl explain service.spec.sessionAffinity`를 참고하세요.'
    check:
      - run: kubectl exec client -- sh -c 'for i in 1 2 3 4 5 6; do curl -s web; done'
        cel: "output.findAll('Hostname: .*').distinct().size()"
        equals: 1
        label:
          en: Six connections from `client` reach one Pod
          ko: '`client`의 연결 6개가 한 Pod로 갑니다'
        found:
          en: They reach ${{ value }} Pods.
          ko: Pod ${{ value }}개로 갑니다.
      - get: endpointslices
        labels:
          kubernetes.io/service-name: web
        cel: items.filter(s, has(s.endpoints) && s.endpoints != null).map(s, s.endpoints.filter(e, e.conditions.ready)).flatten().size()
        atLeast: 3
        label:
          en: The Service keeps 3 ready Pods
          ko: Service에 준비된 Pod가 3개 있습니다
        found:
          en: It has ${{ value }}.
          ko: ${{ value }}개입니다.
      - get: service/web
        jsonpath: '{.spec.sessionAffinity}'
        equals: ClientIP
        spoiler: true
        label:
          en: The Service remembers each client
          ko: Service가 클라이언트를 기억합니다
        found:
          en: '`sessionAffinity` is `${{ value }}`.'
          ko: '`sessionAffinity`가 `${{ value }}`입니다.'
    solution:
      - run: kubectl patch service web -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    after:
      en: The node's kernel now stores the endpoint for each source address, by default for 3 hours. It does not use cookies, so clients behind one NAT all get the same Pod.
      ko: 이제 노드의 커널이 출발지 주소별로 엔드포인트를 기억합니다(기본 3시간). 쿠키를 쓰지 않으므로 같은 NAT 뒤의 클라이언트는 모두 같은 Pod로 갑니다.
    result:
      view: picks
      do:
        - run: kubectl exec client -- sh -c 'for i in $(seq 12); do curl -s web; done'
