id: network-policy
question:
  en: How do I let only one app reach my database?
  ko: 특정 앱만 데이터베이스에 접근하게 하려면 어떻게 할까요?
topic: network
search:
  en:
    - how does a NetworkPolicy work
    - allow traffic only from specific Pods
    - block traffic between Pods
    - can every Pod reach every other Pod by default
    - isolate Pods with a firewall
    - only allow the frontend to talk to the backend
    - stop other Pods from connecting to my database
  ko:
    - NetworkPolicy는 어떻게 동작하나요
    - 특정 Pod에서만 접근 허용
    - Pod 간 통신 차단
    - Pod끼리는 기본적으로 다 통신되나요
    - DB 접근 제한
    - Pod 방화벽과 격리
    - 백엔드만 DB에 접속하도록 허용하기
cases:
  - id: blocks-nothing
    question:
      en: Why does my NetworkPolicy block nothing?
      ko: NetworkPolicy가 왜 아무것도 막지 못할까요?
    before: { source: api }
    search:
      en:
        - NetworkPolicy does not block traffic
      ko:
        - 네트워크 정책이 효과가 없어요
  - id: default-deny
    question:
      en: What does a default deny policy block?
      ko: 기본 차단 정책은 무엇을 막을까요?
    before: { source: api }
    values: { source: none }
    search:
      en:
        - NetworkPolicy blocks everything
        - default deny all
        - connection times out after adding a network policy
      ko:
        - 네트워크 폴리시를 적용했더니 통신이 다 막혔어요
        - 기본 차단 정책
  - id: empty-selector
    question:
      en: What does an empty podSelector mean?
      ko: 빈 podSelector는 무슨 뜻일까요?
    before: { source: api }
    values: { target: all, source: api }
    search:
      ko:
        - 빈 podSelector의 의미
  - id: egress
    question:
      en: Why does an egress policy break DNS?
      ko: egress 정책을 걸면 왜 DNS가 안 될까요?
    before: { source: api }
    values: { target: all, types: both, source: api }
    search:
      en:
        - difference between ingress and egress rules
        - DNS stops working after a NetworkPolicy
      ko:
        - ingress와 egress 규칙 차이
        - NetworkPolicy 적용 후 DNS가 안 돼요
background: chapter-security/network-policy
lead:
  en: '`web` calls `api`, and `api` calls `db`. A NetworkPolicy should keep `web` away from `db`.'
  ko: '`web`은 `api`를, `api`는 `db`를 호출합니다. NetworkPolicy로 `web`이 `db`에 접근하지 못하게 하려고 합니다.'
start:
  steps:
    - run: kubectl create deployment web --image=nginx:1.27 --port=80
    - run: kubectl create deployment api --image=nginx:1.27 --port=80
    - run: kubectl create deployment db --image=redis:7 --port=6379
    - wait: 15s
controls:
  - id: target
    path: spec.podSelector
    values:
      - { name: db, label: 'app: db', to: { matchLabels: { app: db } } }
      - { name: all, label: '{}', to: {} }
  - id: types
    path: spec.policyTypes
    values:
      - { name: Ingress, to: [Ingress] }
      - { name: both, label: 'Ingress, Egress', to: [Ingress, Egress] }
  - id: source
    path: spec.ingress
    values:
      - { name: all, label: 'from {}', to: [{ from: [{ podSelector: {} }] }] }
      - name: api
        label: from api
        to: [{ from: [{ podSelector: { matchLabels: { app: api } } }] }]
      - { name: none, label: '[]', to: [] }
action:
  label: { en: Apply the policy, ko: 정책 적용 }
  steps:
    - apply: policy.yaml
duration: 3s
measure: { picture: dropped }
goal:
  text:
    {
      en: 'only api reaches db, and web still reaches api',
      ko: 'db에는 api만 접근, web → api는 유지',
    }
  when: { picture: web>db, equals: dropped, chosen: { target: db, source: api } }
  solution: { source: api }
predict:
  values: { source: none }
  lead:
    en: The policy still selects `db`, but we empty its list of ingress rules.
    ko: 정책은 여전히 `db`를 선택하지만, `ingress` 규칙 목록을 비웁니다.
  text:
    en: Who can reach `db` now?
    ko: 이제 누가 `db`에 접속할 수 있을까요?
  options:
    - id: both
      text: { en: Both web and api, ko: web과 api 모두 }
      when: { picture: web>db, equals: allowed }
    - id: api
      text: { en: Only api, ko: api만 }
      when: { picture: api>db, equals: allowed }
    - id: neither
      text: { en: Neither, ko: 둘 다 접속 불가 }
      when: { picture: api>db, equals: dropped }
picture:
  show: matrix
  namespace: default
sentences:
  - when: { picture: api>db, equals: dropped, chosen: { target: all, types: both } }
    outcome:
      en: Even DNS is blocked
      ko: DNS까지 차단됨
    tone: bad
    text:
      en: '**`Egress` without rules blocks all outgoing connections, even DNS.** Both the sender’s and the receiver’s policies must allow a connection.'
      ko: '**규칙 없는 `Egress`는 DNS를 포함해 나가는 연결을 모두 막습니다.** 보내는 쪽과 받는 쪽 정책이 모두 허용해야 연결됩니다.'
  - when: { picture: api>db, equals: dropped }
    outcome:
      en: api is blocked too
      ko: api도 차단됨
    tone: bad
    text:
      en: '**A selected Pod accepts only what a rule allows.** With no rules, this is a default deny policy, which blocks `api` too.'
      ko: '**정책이 선택한 Pod는 규칙이 허용한 연결만 받습니다.** 규칙이 없으면 기본 차단 정책이 되어 `api`도 막힙니다.'
  - when: { picture: web>api, equals: dropped }
    outcome:
      en: web cannot reach api
      ko: web → api도 차단됨
    tone: bad
    text:
      en: '**An empty `podSelector` applies the policy to every Pod in the namespace.** Now `web` cannot call `api` either.'
      ko: '**빈 `podSelector`는 네임스페이스의 모든 Pod에 정책을 적용합니다.** 이제 `web`이 `api`도 호출하지 못합니다.'
  - when: { picture: web>db, equals: dropped }
    outcome:
      en: Only api reaches db
      ko: api만 db에 접근
    tone: good
    text:
      en: '**`podSelector` chooses the Pods to protect, and `from` chooses who may connect.** Pods that no policy selects stay open to everyone.'
      ko: '**`podSelector`는 보호할 Pod를, `from`은 허용할 상대를 고릅니다.** 어떤 정책도 선택하지 않은 Pod는 모두에게 열려 있습니다.'
  - when: { picture: web>db, equals: allowed, chosen: { types: both } }
    outcome:
      en: web reaches db
      ko: web이 db에 접근
    tone: bad
    text:
      en: '**`Egress` restricts only the connections that `db` opens.** It does not change who may connect to `db`.'
      ko: '**`Egress`는 `db`가 맺는 연결만 제한합니다.** `db`로 들어오는 연결은 달라지지 않습니다.'
  - when: { picture: web>db, equals: allowed }
    outcome:
      en: web reaches db
      ko: web이 db에 접근
    tone: bad
    text:
      en: '**An empty selector means every Pod, not none.** This rule lets the whole namespace connect to `db`.'
      ko: '**빈 셀렉터는 모든 Pod를 뜻합니다.** 이 규칙은 네임스페이스 전체에 `db` 접근을 허용합니다.'
real:
  en: Some network plugins silently ignore NetworkPolicies.
  ko: 네트워크 플러그인이 NetworkPolicy를 지원하지 않으면 정책을 만들어도 아무 효과가 없습니다.
source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: protect-db
    spec:
      podSelector:
        matchLabels:
          app: db
      policyTypes: [Ingress]
      ingress:
      - from:
        - podSelector: {}
