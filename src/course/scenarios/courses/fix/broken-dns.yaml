id: broken-dns
title:
  en: IP addresses work, but names do not
  ko: IP는 되는데 이름은 안 됨
minutes: 3
domains: [cka/troubleshooting, cka/networking, ckne/services]
causes: hidden
background: more-services/no-dns
about:
  en: A Pod can reach a Service by its IP address, but not by its name.
  ko: 주소로 보낸 요청은 도착하지만 이름으로 보낸 요청은 도착하지 않습니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - run: kubectl scale deployment coredns -n kube-system --replicas=0
    - wait: 10s
tasks:
  - id: fix
    text:
      en: The Pod `client` reaches the Service at `${{ ip }}`, but `kubectl exec client -- curl -sS web` fails. Make the Service reachable by name.
      ko: Pod `client`에서 `${{ ip }}` 주소로는 Service에 접속되는데 `kubectl exec client -- curl -sS web`은 실패합니다. 이름으로도 접속되게 하세요.
    exam: true
    view: application
    panel: terminal
    let:
      ip:
        get: service/web
        jsonpath: '{.spec.clusterIP}'
    hints:
      - en: Which server resolves names? `kubectl exec client -- cat /etc/resolv.conf`
        ko: 어느 서버가 이름을 해석하나요? `kubectl exec client -- cat /etc/resolv.conf`
      - en: What is behind that address? `kubectl get services,deployments -n kube-system`
        ko: 그 주소 뒤에는 무엇이 있나요? `kubectl get services,deployments -n kube-system`
    check:
      - request: http://web
        from: client
        label:
          en: '`curl web` works in `client`'
          ko: '`client`에서 `curl web`이 성공합니다'
      - run: kubectl exec client -- dig +time=1 +tries=1 web.default.svc.cluster.local
        spoiler: true
        label:
          en: Cluster DNS responds
          ko: 클러스터 DNS가 응답합니다
        found:
          en: It does not respond. An entry in `/etc/hosts` helps only one Pod.
          ko: 응답하지 않습니다. `/etc/hosts`에 적은 이름은 그 Pod에서만 쓸 수 있습니다.
    solution:
      - run: kubectl scale deployment coredns -n kube-system --replicas=2
    after:
      en: CoreDNS was scaled to 0, so the Service `kube-dns` had no endpoints. Cluster DNS is an ordinary Deployment behind an ordinary Service. Connecting by IP address still worked because kube-proxy's rules do not depend on DNS.
      ko: CoreDNS의 레플리카가 0개여서 Service `kube-dns`에 엔드포인트가 없었습니다. 클러스터 DNS도 평범한 Deployment와 Service입니다. kube-proxy의 규칙은 이름을 쓰지 않으므로 IP 접속은 계속 되었습니다.
    result:
      scene: lookup
      do:
        - run: kubectl exec client -- curl -sS web
