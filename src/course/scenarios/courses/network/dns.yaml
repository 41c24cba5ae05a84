id: dns
title:
  en: DNS for Services and Pods
  ko: 클러스터 DNS
minutes: 4
domains: [cka/networking, ckad/networking, ckne/services]
background: chapter-services/short-name
about:
  en: Reach a Service in another namespace by its DNS name, then create a headless Service.
  ko: 다른 네임스페이스의 Service에 DNS 이름으로 접속한 뒤, 헤드리스 Service를 만듭니다.
start:
  steps:
    - run: kubectl create namespace shop
    - run: kubectl create deployment cart -n shop --image=traefik/whoami:v1.11
    - run: kubectl expose deployment cart -n shop --port=80
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: across
    text:
      en: 'The Service `cart` is in the namespace `shop`. Call it by name from `default`: `kubectl exec client -- curl -sS NAME`'
      ko: 'Service `cart`는 네임스페이스 `shop`에 있습니다. `default`에서 이름으로 호출하세요: `kubectl exec client -- curl -sS NAME`'
    view: application
    panel: terminal
    question:
      text:
        en: Where does a Pod look for the short name `cart`?
        ko: '`cart`라고만 적으면 어디에서 찾을까요?'
      observe:
        request: http://cart
        from: client
        cel: ok
      options:
        - value: 'true'
          text:
            en: In every namespace
            ko: 모든 네임스페이스
        - value: 'false'
          text:
            en: In its own namespace
            ko: 자기 네임스페이스
    hints:
      - en: The full name is `SERVICE.NAMESPACE.svc.cluster.local`.
        ko: 전체 이름은 `SERVICE.NAMESPACE.svc.cluster.local`입니다.
    check:
      - sent: (curl|wget).*cart\.shop(\.svc(\.cluster\.local\.?)?)?($|[\s/:])
        response: ^2
        label:
          en: You have called the Service by a name that works in `default`
          ko: '`default`에서 통하는 이름으로 호출했습니다'
      - request: http://cart.shop
        from: client
        label:
          en: The Service `cart` in `shop` responds
          ko: '`shop`의 Service `cart`가 응답합니다'
    for: 1s
    solution:
      - run: kubectl exec client -- curl -sS cart.shop
    after:
      en: "A Pod appends the search domains in `/etc/resolv.conf`: first `default.svc.cluster.local`, then `svc.cluster.local`. As a result, a short name works only within the Service's own namespace."
      ko: Pod는 `/etc/resolv.conf`의 검색 도메인을 `default.svc.cluster.local`, `svc.cluster.local` 순서로 붙여 봅니다. 그래서 짧은 이름은 같은 네임스페이스에서만 쓸 수 있습니다.
    result:
      scene: lookup
      do:
        - run: kubectl exec client -- curl -sS cart.shop

  - id: headless
    text:
      en: 'Create a Service `peers` whose name resolves to the addresses of all three `web` Pods. This is a headless Service, with `clusterIP: None`.'
      ko: '이름을 조회하면 `web`의 Pod 3개의 IP가 모두 나오는 Service `peers`를 만드세요. `clusterIP: None`인 헤드리스 Service를 쓰면 됩니다.'
    exam: true
    hints:
      - en: 'Replace the words in capitals: `kubectl expose deployment web --port=80 --name=NAME --cluster-ip=VALUE`'
        ko: '대문자 부분을 바꿔서 실행하세요: `kubectl expose deployment web --port=80 --name=NAME --cluster-ip=VALUE`'
    check:
      - get: service/peers
        label:
          en: The Service `peers` exists
          ko: Service `peers`가 있습니다
      - run: kubectl exec client -- dig +short peers.default.svc.cluster.local
        cel: output.findAll('[0-9.]{7,}').size()
        atLeast: 3
        label:
          en: Its name resolves to the addresses of the 3 Pods
          ko: 이름을 조회하면 Pod 3개의 IP가 나옵니다
        found:
          en: 'Addresses in the response: ${{ value }}.'
          ko: 응답에 든 주소는 ${{ value }}개입니다.
    solution:
      - run: kubectl expose deployment web --name=peers --port=80 --cluster-ip=None
    after:
      en: A headless Service has no virtual address and no kube-proxy rules. DNS returns the Pod addresses, and the client chooses one. Try `kubectl exec client -- nslookup peers`.
      ko: 헤드리스 Service에는 가상 주소도 규칙도 없습니다. DNS가 Pod의 IP를 돌려주고 클라이언트가 직접 고릅니다. `kubectl exec client -- nslookup peers`로 확인해 보세요.
    result:
      scene: lookup
      do:
        - run: kubectl exec client -- curl -sS peers
