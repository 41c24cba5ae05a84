id: policy-egress
title:
  en: 'NetworkPolicy: egress'
  ko: 'NetworkPolicy: 나가는 트래픽'
minutes: 5
domains: [cka/networking, ckad/networking, ckne/policy]
background: chapter-security/egress
about:
  en: Restrict a Pod's outgoing traffic without breaking the connections that it needs.
  ko: 필요한 연결은 유지하면서 Pod에서 나가는 트래픽을 제한합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=1
    - run: kubectl expose deployment web --port=80
    - run: kubectl run billing --image=traefik/whoami:v1.11 --port=80 --expose
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: limit
    text:
      en: '`client` should reach `web`, but not `billing`. Apply the policy in the editor.'
      ko: '`client`는 `web`에만 접속하고 `billing`에는 접속하지 못해야 합니다. 편집기의 정책을 적용하세요.'
    view: application
    panel: terminal
    let:
      billing:
        get: pod/billing
        jsonpath: '{.status.podIP}'
      web:
        get: service/web
        jsonpath: '{.spec.clusterIP}'
    open: egress
    question:
      text:
        en: What will `curl web` print in `client`?
        ko: '`client`에서 `curl web`을 실행하면 무엇이 나올까요?'
      observe:
        request: http://web
        from: client
        cel: ok
      options:
        - value: 'false'
          text:
            en: An error
            ko: 오류
        - value: 'true'
          text:
            en: The page
            ko: 페이지
    check:
      - request: http://${{ billing }}
        from: client
        fails: true
        label:
          en: '`client` cannot reach `billing`'
          ko: '`client`가 `billing`에 접속되지 않습니다'
      - request: http://${{ web }}
        from: client
        label:
          en: '`client` can still reach the `web` Pods'
          ko: '`web`의 Pod는 `client`에 계속 열려 있습니다'
      - ready: pod/billing
        same: true
        label:
          en: '`billing` keeps running'
          ko: '`billing`은 계속 실행됩니다'
    solution:
      - apply: egress
    after:
      en: '`curl ${{ web }}` works, but resolving a name requires a query to CoreDNS, and that is egress too. Run `kubectl exec client -- curl -m 2 web` and see where the request stops.'
      ko: '`curl ${{ web }}` 명령은 성공합니다. 하지만 이름을 쓰려면 먼저 CoreDNS에 질의해야 하고, 이것도 나가는 트래픽입니다. `kubectl exec client -- curl -m 2 web`을 실행해 어디에서 막히는지 보세요.'

  - id: dns
    text:
      en: An egress policy breaks `curl web` in the Pod `client`. Make the command work while keeping `billing` unreachable.
      ko: egress 정책 때문에 Pod `client`에서 `curl web`이 실패합니다. `billing`은 계속 차단한 채 이 요청이 성공하게 하세요.
    exam: true
    open: egress
    hints:
      - en: Add an egress rule for port 53. The default protocol is TCP, but DNS mostly uses UDP.
        ko: 53번 포트를 허용하는 egress 규칙을 추가하세요. 프로토콜의 기본값은 TCP지만 DNS는 주로 UDP를 씁니다.
    check:
      - request: http://web
        from: client
        label:
          en: '`curl web` works in `client`'
          ko: '`client`에서 `curl web`이 성공합니다'
      - request: http://${{ billing }}
        from: client
        fails: true
        label:
          en: '`client` cannot reach `billing`'
          ko: '`client`가 `billing`에 접속되지 않습니다'
      - ready: pod/billing
        same: true
        label:
          en: '`billing` keeps running'
          ko: '`billing`은 계속 실행됩니다'
      - run: kubectl exec client -- dig +time=1 +tries=1 web.default.svc.cluster.local
        spoiler: true
        label:
          en: The cluster's DNS responds to `client`
          ko: 클러스터 DNS가 `client`에 응답합니다
        found:
          en: It does not respond. An entry in `/etc/hosts` helps with only one name.
          ko: 응답하지 않습니다. `/etc/hosts`는 적어 둔 이름만 해결합니다.
    solution:
      - apply: allow-dns
    after:
      en: Nearly every egress policy needs a rule for DNS. Policies apply after a Service's address is translated, so they select Pods rather than Services. Policies take effect only if the network plugin supports them.
      ko: egress 정책에는 거의 항상 DNS 규칙이 필요합니다. 정책은 Service 주소가 변환된 뒤에 적용되므로 Service가 아닌 Pod를 지정합니다. 정책은 네트워크 플러그인이 지원해야만 적용됩니다.
    result:
      show: matrix
      namespace: default
      cell: { from: Pod/default/client, to: dns }
files:
  egress: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: egress
    spec:
      podSelector:
        matchLabels:
          run: client
      policyTypes:
        - Egress
      egress:
        - to:
            - podSelector:
                matchLabels:
                  app: web
  allow-dns: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-dns
    spec:
      podSelector:
        matchLabels:
          run: client
      policyTypes:
        - Egress
      egress:
        - to:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: kube-system
          ports:
            - port: 53
              protocol: UDP
            - port: 53
              protocol: TCP
