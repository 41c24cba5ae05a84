id: endless-spinner
title:
  en: The page that never loads
  ko: 끝나지 않는 로딩
minutes: 5
domains: [cka/troubleshooting, cka/networking, ckad/networking, ckne/policy]
causes: hidden
background: chapter-security/both-ends
about:
  en: The front page loads immediately, but the book list times out.
  ko: 첫 페이지는 바로 열리는데 도서 목록은 끝내 열리지 않습니다.
start:
  steps:
    - apply: shop
    - wait: 12s
    - apply: audit
    - wait: 1s
    - load: books.example.com/books/
    - wait: 5s
tasks:
  - id: repair
    text:
      en: '**“The front page opens immediately. But when I click on the books, the wheel just spins and spins.”** You are on call for the namespace `bookshop`. Stop the errors without removing features or weakening security.'
      ko: '**“첫 화면은 바로 뜨는데, 도서 목록을 누르면 빙글빙글 로딩만 계속돼요.”** 오늘 `bookshop` 네임스페이스 당직입니다. 서점의 기능과 보안은 지키면서 오류를 없애세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Follow the request one hop at a time. Does `web` reach `catalog`? `kubectl exec -n bookshop deploy/web -- curl -sS -m 2 catalog:5678`
        ko: 경로를 한 구간씩 확인하세요. `web`에서 `catalog`에 접속되나요? `kubectl exec -n bookshop deploy/web -- curl -sS -m 2 catalog:5678`
      - en: A closed port refuses connections immediately. A timeout suggests dropped packets. `kubectl get networkpolicies -n bookshop`
        ko: 닫힌 포트는 바로 거부합니다. 응답이 없다면 패킷이 버려지는 것입니다. `kubectl get networkpolicies -n bookshop`
      - en: 'A connection must be allowed for both egress and ingress. Allow just the connection from `web` to `catalog`: `kubectl edit networkpolicy audit-egress -n bookshop`'
        ko: 나가는 쪽과 들어오는 쪽이 모두 허용해야 합니다. 이 호출만 허용하세요. `kubectl edit networkpolicy audit-egress -n bookshop`
    check:
      - load: books.example.com/books/
        label:
          en: No errors for 10 seconds
          ko: 10초 동안 오류가 없습니다
      - get: deployments
        namespace: bookshop
        cel: >-
          [['web', 'nginx', '2'], ['catalog', 'http-echo', '2'], ['stock', 'redis', '1']].filter(p, !items.exists(d,
          d.metadata.name == p[0] && d.spec.template.spec.containers.exists(c, c.image.contains(p[1]))
          && has(d.status.readyReplicas) && d.status.readyReplicas >= int(p[2]))).map(p, p[0]).join(', ')
        equals: ''
        label:
          en: '`web`, `catalog`, and `stock` keep running'
          ko: '`web`, `catalog`, `stock`이 계속 실행됩니다'
        found:
          en: '`${{ value }}` has fewer ready Pods than at the start, or runs a different program.'
          ko: '`${{ value }}`: 준비된 Pod가 처음보다 적거나 다른 프로그램입니다.'
      - run: |
          page() { kubectl exec -n ingress-nginx deploy/ingress-nginx-controller -- curl -sSf -m 1 -H 'Host: books.example.com' "localhost$1"; }
          page / | grep -q nginx && page '/books/?sample' | grep -q '312 books in stock' &&
            kubectl logs -n bookshop -l app=catalog | grep -q sample
        spoiler: true
        label:
          en: The shop serves its own pages
          ko: 서점의 원래 페이지가 나옵니다
        found:
          en: The front page or the list from `catalog` is missing.
          ko: 첫 페이지나 `catalog`의 도서 목록이 나오지 않습니다.
      - run: kubectl exec -n bookshop deploy/stock -- timeout 1 redis-cli -h catalog -p 5678 ping; test $? = 124
        spoiler: true
        label:
          en: Only `web` can call `catalog`
          ko: '`web`만 `catalog`를 호출할 수 있습니다'
        found:
          en: '`stock` is not blocked.'
          ko: '`stock`의 호출이 차단되지 않습니다.'
      - run: kubectl exec -n bookshop deploy/web -- curl -s -m 1 stock:6379; test $? = 28
        spoiler: true
        label:
          en: Calls that the shop does not need stay blocked
          ko: 서점에 필요 없는 호출은 계속 차단됩니다
        found:
          en: '`web` can reach the database `stock`.'
          ko: '`web`에서 데이터베이스 `stock`에 접속됩니다.'
    solution:
      - apply: web-to-catalog
    after:
      en: '**What happened:** After an audit, the NetworkPolicy `audit-egress` let `web` call only DNS. `only-web` still allowed the call into `catalog`, but the request could no longer leave `web`. **Prevention:** List the calls that an application makes, and allow them before you deny all other traffic. Then test a page that depends on all those calls.'
      ko: '**원인:** 보안 점검 후 추가한 NetworkPolicy `audit-egress`가 `web`에 DNS 호출만 허용했습니다. `catalog`로 들어오는 호출은 `only-web`이 허용했지만, 그 호출이 `web`에서 나가지 못했습니다. **재발 방지:** 애플리케이션에 필요한 호출을 정리해 허용 규칙부터 적용한 뒤 나머지를 차단하고, 그 호출을 모두 거치는 페이지로 테스트하세요.'
    result:
      show: matrix
      subject: bookshop
      cell: { from: Deployment/bookshop/web, to: Deployment/bookshop/catalog }
files:
  audit: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: audit-egress
      namespace: bookshop
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes: [Egress]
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
  web-to-catalog: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-to-catalog
      namespace: bookshop
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes: [Egress]
      egress:
        - to:
            - podSelector:
                matchLabels:
                  app: catalog
          ports:
            - port: 5678
