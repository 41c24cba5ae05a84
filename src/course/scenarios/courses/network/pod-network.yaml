id: pod-network
title:
  en: The Pod network
  ko: Pod 네트워크
minutes: 3
domains: [cka/networking, ckne/core]
background: chapter-services/pod-ip
about:
  en: See how Pods on different nodes communicate by IP address.
  ko: 서로 다른 노드의 Pod가 IP 주소로 통신하는 과정을 봅니다.
start:
  steps:
    - run: kubectl cordon worker-2 worker-3
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 1s
    - run: kubectl cordon worker-1
    - run: kubectl uncordon worker-3
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=1
    - wait: 6s
    - run: kubectl uncordon worker-1 worker-2
tasks:
  - id: call
    text:
      en: 'The `web` Pod runs on another node. Call the Pod by its IP address: `kubectl exec client -- curl -s ${{ ip }}`'
      ko: '다른 노드에 있는 `web`의 Pod를 IP로 호출하세요: `kubectl exec client -- curl -s ${{ ip }}`'
    view: traffic
    leg: network
    panel: terminal
    let:
      ip:
        get: pods
        labels:
          app: web
        jsonpath: '{.items[0].status.podIP}'
      client:
        get: pod/client
        jsonpath: '{.status.podIP}'
    question:
      text:
        en: Which source address will the server see?
        ko: 서버에는 어떤 출발지 주소가 보일까요?
      observe:
        request: http://${{ ip }}
        from: client
        cel: "output.contains('RemoteAddr: ' + vars.client)"
      options:
        - value: 'true'
          text:
            en: The client Pod's IP
            ko: client Pod의 주소
        - value: 'false'
          text:
            en: Its node's IP
            ko: 노드의 주소
    check:
      - sent: curl|wget
        response: ^2
        contains: ${{ ip }}
        label:
          en: You have sent a request to `${{ ip }}`
          ko: '`${{ ip }}`에 요청을 보냈습니다'
        found:
          en: Your last request went elsewhere.
          ko: 마지막 요청은 다른 곳으로 보냈습니다.
      - request: http://${{ ip }}
        from: client
        label:
          en: The Pod responds to `client`
          ko: Pod가 `client`에 응답합니다
    for: 1s
    solution:
      - run: kubectl exec client -- curl -s ${{ ip }}
    after:
      en: "`RemoteAddr` is `${{ client }}`, the client's own address. Each node gives its Pods addresses from its own range, and Pods reach each other directly, with those addresses unchanged."
      ko: '`RemoteAddr`는 client 자신의 주소인 `${{ client }}`입니다. 노드는 저마다의 대역에서 Pod에 주소를 나눠 주고, Pod끼리는 그 주소 그대로 통신합니다.'

  - id: replace
    text:
      en: "Delete the server's Pod and wait for its replacement: `kubectl delete pod -l app=web`"
      ko: '서버 Pod를 삭제하고 새 Pod를 기다리세요: `kubectl delete pod -l app=web`'
    view: cluster
    panel: terminal
    let:
      old:
        get: pods
        labels:
          app: web
    question:
      text:
        en: Who will respond at the old address?
        ko: 이전 주소로 요청하면 누가 응답할까요?
      observe:
        request: http://${{ ip }}
        from: client
        cel: ok
      options:
        - value: 'false'
          text:
            en: Nobody
            ko: 응답 없음
        - value: 'true'
          text:
            en: The new Pod
            ko: 새 Pod
    check:
      - ready: pods
        labels:
          app: web
        cel: '!output.contains(vars.old)'
        label:
          en: A new Pod has replaced the old one
          ko: 새 Pod가 이전 Pod를 대신합니다
        found:
          en: The old Pod is still there.
          ko: 이전 Pod가 아직 있습니다.
    solution:
      - run: kubectl delete pod -l app=web --wait=false
    after:
      en: A Pod's IP address is released when the Pod is deleted. Clients need a stable address, which a Service provides.
      ko: IP는 Pod 하나에 속하고 Pod와 함께 사라집니다. 그래서 바뀌지 않는 주소인 Service가 필요합니다.
    result:
      view: application
      stop: 99
      do:
        - run: kubectl exec client -- curl -s -m 2 ${{ ip }}
