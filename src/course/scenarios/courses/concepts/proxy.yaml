id: proxy
title:
  en: The four kube-proxy modes
  ko: kube-proxy의 네 가지 모드
minutes: 4
domains: [kcna/fundamentals, cka/networking, ckne/services]
background: chapter-proxy/rules
about:
  en: Follow the same request to a Service in iptables, IPVS, nftables, and userspace modes.
  ko: 같은 요청을 iptables, userspace, ipvs, nftables 모드로 보내 봅니다.
start:
  cluster: default
  pace: story
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: service
    text:
      en: Press **Send**, and follow the request from `client` to the Service `web`.
      ko: '**보내기**를 누르고, `client`의 요청이 Service `web`으로 가는 길을 따라가 보세요.'
    view: traffic
    check:
      - sent: curl|wget
        response: ^2
        label:
          en: You have sent a request
          ko: 요청을 보냈습니다
      - request: http://web
        from: client
        label:
          en: The Service `web` responds to `client`
          ko: Service `web`이 `client`에 응답합니다
    for: 1s
    solution:
      - run: kubectl exec client -- curl -s web
    after:
      en: A Service has a virtual IP address that no process listens on. kube-proxy wrote iptables rules on every node, and the kernel sends each connection straight to a random Pod.
      ko: Service는 어떤 프로세스도 리슨하지 않는 가상 주소입니다. kube-proxy가 모든 노드에 iptables 규칙을 써 두었고, 커널이 연결마다 Pod를 무작위로 골라 바로 보냅니다.

  - id: ipvs
    text:
      en: Choose **ipvs** in the **Traffic** view. The same request is sent again.
      ko: '**트래픽**에서 **ipvs**를 고르세요. 같은 요청을 다시 보냅니다.'
    check:
      - cel: proxyModes.join(', ')
        equals: ipvs
        label:
          en: All kube-proxy Pods use ipvs
          ko: 모든 kube-proxy가 ipvs 모드입니다
        found:
          en: They use `${{ value }}`.
          ko: '`${{ value }}` 모드입니다.'
      - sent: proxyMode|curl|wget
        response: ^2
        matches: curl|wget
        label:
          en: A request was sent in this mode
          ko: 이 모드에서 요청을 보냈습니다
        found:
          en: No request has been sent since the mode changed.
          ko: 모드를 바꾼 뒤에는 보내지 않았습니다.
      - request: http://web
        from: client
        label:
          en: The Service `web` responds to `client`
          ko: Service `web`이 `client`에 응답합니다
    for: 1s
    solution:
      - mode: ipvs
      - wait: 2s
      - run: kubectl exec client -- curl -s web
    after:
      en: The address is now a virtual server in the kernel, found with one lookup no matter how many Services exist. This mode has been deprecated since Kubernetes 1.35.
      ko: 같은 주소가 이제 커널의 가상 서버입니다. Service가 아무리 많아도 한 번에 찾습니다. 이 모드는 1.35부터 사용 중단(deprecated) 상태입니다.

  - id: nftables
    text:
      en: Choose **nftables**, the successor to iptables and ipvs.
      ko: 두 모드의 후속인 **nftables**를 고르세요.
    check:
      - cel: proxyModes.join(', ')
        equals: nftables
        label:
          en: All kube-proxy Pods use nftables
          ko: 모든 kube-proxy가 nftables 모드입니다
        found:
          en: They use `${{ value }}`.
          ko: '`${{ value }}` 모드입니다.'
      - sent: proxyMode|curl|wget
        response: ^2
        matches: curl|wget
        label:
          en: A request was sent in this mode
          ko: 이 모드에서 요청을 보냈습니다
        found:
          en: No request has been sent since the mode changed.
          ko: 모드를 바꾼 뒤에는 보내지 않았습니다.
      - request: http://web
        from: client
        label:
          en: The Service `web` responds to `client`
          ko: Service `web`이 `client`에 응답합니다
    for: 1s
    solution:
      - mode: nftables
      - wait: 2s
      - run: kubectl exec client -- curl -s web
    after:
      en: A single nftables map holds all Services, so this mode also needs only one lookup. Click the blue key to see its rule.
      ko: 맵 하나에 모든 Service가 들어 있어 역시 한 번에 찾습니다. 파란 키를 누르면 그 규칙을 볼 수 있습니다.

  - id: userspace
    text:
      en: Choose **userspace**, the mode that gave kube-proxy its name.
      ko: kube-proxy라는 이름의 유래인 **userspace**를 고르세요.
    check:
      - cel: proxyModes.join(', ')
        equals: userspace
        label:
          en: All kube-proxy Pods use userspace
          ko: 모든 kube-proxy가 userspace 모드입니다
        found:
          en: They use `${{ value }}`.
          ko: '`${{ value }}` 모드입니다.'
      - sent: proxyMode|curl|wget
        response: ^2
        matches: curl|wget
        label:
          en: A request was sent in this mode
          ko: 이 모드에서 요청을 보냈습니다
        found:
          en: No request has been sent since the mode changed.
          ko: 모드를 바꾼 뒤에는 보내지 않았습니다.
      - request: http://web
        from: client
        label:
          en: The Service `web` responds to `client`
          ko: Service `web`이 `client`에 응답합니다
    for: 1s
    solution:
      - mode: userspace
      - wait: 2s
      - run: kubectl exec client -- curl -s web
    after:
      en: kube-proxy itself accepted the connection and opened a second one to a Pod. This mode can retry, but it is slow and was removed in Kubernetes 1.26. **Race all five** compares these modes and ebpf.
      ko: kube-proxy가 직접 연결을 받고 Pod로 두 번째 연결을 열었습니다. 재시도할 수 있지만 느려서 1.26에서 제거되었습니다. **속도 비교**에서 네 모드와 ebpf를 비교할 수 있습니다.
