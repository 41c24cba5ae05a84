id: policy-ingress
title:
  en: 'NetworkPolicy: deny, then allow'
  ko: 'NetworkPolicy: 차단과 허용'
minutes: 5
domains: [cka/networking, ckad/networking, ckne/policy]
background: chapter-security/ingress
about:
  en: Block all incoming traffic to a set of Pods, then allow a single client.
  ko: Pod로 들어오는 트래픽을 모두 차단한 뒤, 클라이언트 하나만 허용합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - run: kubectl run stranger --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: deny
    text:
      en: Any Pod can reach `web`. Apply the policy in the editor, then try `kubectl exec client -- curl -sS -m 2 web`.
      ko: 지금은 모든 Pod가 `web`에 접속할 수 있습니다. 편집기의 정책을 적용한 뒤 `kubectl exec client -- curl -sS -m 2 web`을 실행해 보세요.
    view: application
    panel: terminal
    open: deny
    question:
      text:
        en: What will the client see?
        ko: 클라이언트에는 무엇이 보일까요?
      observe:
        request: http://web
        from: client
        cel: output.find('[0-9]+')
      options:
        - value: '7'
          text:
            en: Connection refused
            ko: 연결 거부
        - value: '28'
          text:
            en: A timeout
            ko: 시간 초과
        - value: '22'
          text:
            en: HTTP 403
            ko: HTTP 403
    check:
      - request: http://web
        from: client
        fails: true
        contains: (28)
        label:
          en: A policy keeps `client` from reaching `web`
          ko: 정책이 `client`의 `web` 접속을 막습니다
      - ready: deployment/web
        label:
          en: The `web` Pods keep running
          ko: '`web`의 Pod는 계속 실행됩니다'
      - sent: POST .*/networkpolicies|curl|wget
        response: ^(201|timeout)
        matches: curl|wget
        label:
          en: You have tried a request since then
          ko: 그 뒤에 요청을 보내 보았습니다
        found:
          en: No request has been sent since the policy was applied.
          ko: 정책을 적용한 뒤에는 보내지 않았습니다.
    for: 2s
    solution:
      - apply: deny
      - wait: 1s
      - run: kubectl exec client -- curl -sS -m 2 web
        mayFail: true
    after:
      en: Once a policy selects a Pod, the Pod receives only traffic that a policy allows. This policy allows nothing, so packets are dropped silently. Policies take effect only if the network plugin supports them.
      ko: 정책이 Pod를 선택하면 어느 정책에서든 허용한 트래픽만 들어올 수 있습니다. 이 정책은 아무것도 허용하지 않으므로 패킷이 응답 없이 버려집니다. 정책은 네트워크 플러그인이 지원해야만 적용됩니다.

  - id: allow
    text:
      en: All traffic to `web` is denied. Allow traffic from the Pod `client`, but not from `stranger`. The editor contains a draft policy.
      ko: '`web`으로 가는 트래픽이 모두 차단되어 있습니다. Pod `client`만 허용하고 `stranger`는 계속 차단하세요. 편집기에 초안이 있습니다.'
    exam: true
    open: allow-draft
    hints:
      - en: '`podSelector: {}` selects every Pod. Find a label with `kubectl get pods --show-labels`.'
        ko: '`podSelector: {}`는 모든 Pod를 선택합니다. `kubectl get pods --show-labels`로 쓸 레이블을 찾으세요.'
      - en: 'Under `from`, replace `{}` with `{matchLabels: {KEY: VALUE}}`, using the label of `client`, and press **Apply**.'
        ko: '`from` 아래의 `{}`를 `{matchLabels: {KEY: VALUE}}` 형식으로 바꾸고, `client`의 레이블을 채운 뒤 **적용**을 누르세요.'
    check:
      - request: http://web
        from: client
        label:
          en: '`client` reaches `web`'
          ko: '`client`가 `web`에 접속됩니다'
      - request: http://web
        from: stranger
        fails: true
        label:
          en: '`stranger` cannot reach `web`'
          ko: '`stranger`는 접속되지 않습니다'
        found:
          en: '`stranger` reaches `web` too.'
          ko: '`stranger`도 `web`에 접속됩니다.'
      - ready: pod/stranger
        label:
          en: '`stranger` keeps running'
          ko: '`stranger`는 계속 실행됩니다'
    for: 1s
    solution:
      - apply: allow
    after:
      en: 'Policies are additive: they have no order and no deny rules. Replies on an allowed connection do not need a rule.'
      ko: 정책은 합쳐서 적용되며 순서도 거부 규칙도 없습니다. 허용된 연결의 응답은 별도 규칙 없이 통과합니다.
    result:
      show: matrix
      subject: default
      cell: { from: Pod/default/client, to: Deployment/default/web }
files:
  deny: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: deny
    spec:
      podSelector: {}
      policyTypes:
        - Ingress
  allow-draft: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow
    spec:
      podSelector:
        matchLabels:
          app: web
      ingress:
        - from:
            - podSelector: {}
  allow: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow
    spec:
      podSelector:
        matchLabels:
          app: web
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  run: client
