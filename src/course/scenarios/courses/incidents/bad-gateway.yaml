id: bad-gateway
title:
  en: All green, but nothing works
  ko: 모두 정상이라는데 안 됨
minutes: 4
domains: [cka/troubleshooting, cka/workloads, ckad/deployment]
causes: hidden
background: chapter-updates/running
about:
  en: Customers have been getting 502 Bad Gateway since lunch, but every status looks healthy.
  ko: 점심 이후로 아무도 책을 볼 수 없는데, 상태는 모두 정상으로 보입니다.
start:
  steps:
    - apply: shop
    - wait: 12s
    - run: kubectl annotate deployment catalog -n bookshop kubernetes.io/change-cause='Release 2.3'
    - wait: 1s
    - run: |
        kubectl patch deployment catalog -n bookshop -p '
        metadata: {annotations: {kubernetes.io/change-cause: Release 2.4}}
        spec: {template: {spec: {containers: [{name: catalog, args: ["-listen=:8080", "-text=312 books in stock"]}]}}}'
    - wait: 6s
    - load: books.example.com/books/
    - wait: 5s
tasks:
  - id: repair
    text:
      en: '**“This morning everything was fine. Since lunch, all I get is ‘Bad Gateway’ when I look for a book.”** You are on call for the namespace `bookshop`. Stop the errors without removing features or weakening security.'
      ko: '**“아침에는 잘 됐는데, 점심 이후로는 책을 찾으면 ‘Bad Gateway’만 떠요.”** 오늘 `bookshop` 네임스페이스 당직입니다. 서점의 기능과 보안은 지키면서 오류를 없애세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: A proxy returns 502 when its upstream request fails. Which upstream did the proxy call? `kubectl logs -n bookshop deploy/web --tail=4`
        ko: 502는 프록시가 뒤쪽 서버를 호출하다 실패했다는 뜻입니다. 어디를 호출했나요? `kubectl logs -n bookshop deploy/web --tail=4`
      - en: The errors started at a specific time, so check what changed. `kubectl rollout history deployment catalog -n bookshop`
        ko: 특정 시점부터 생긴 문제라면 바뀐 것부터 찾으세요. `kubectl rollout history deployment catalog -n bookshop`
      - en: Compare the port in `kubectl logs -n bookshop deploy/catalog` with the port that `web` calls. Rolling back is the quickest fix. Use `kubectl rollout undo deployment NAME -n bookshop`.
        ko: '`kubectl logs -n bookshop deploy/catalog`에 나온 포트와 호출한 포트를 비교하세요. 가장 빠른 복구는 롤백입니다. 명령은 `kubectl rollout undo deployment NAME -n bookshop`입니다.'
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
    solution:
      - run: kubectl rollout undo deployment catalog -n bookshop
    after:
      en: '**What happened:** Release 2.4 of `catalog` listens on port 8080, but its Service forwards to 5678. Without a readiness probe, the new Pods counted as ready immediately, so the rollout removed all the working ones. **Prevention:** With a readiness probe on port 5678, the rollout would have stalled at its first Pod, and no customer would have noticed.'
      ko: '**원인:** `catalog` 2.4는 8080 포트에서 리슨하는데 Service는 5678로 보냅니다. readiness 프로브가 없어 새 Pod가 곧바로 준비된 것으로 처리되었고, 롤아웃이 정상 Pod를 모두 없앴습니다. **재발 방지:** 5678 포트에 readiness 프로브가 있었다면 롤아웃이 첫 Pod에서 더 나아가지 않아 고객은 아무것도 몰랐을 것입니다.'
    result:
      view: application
      focus: [Service/bookshop/catalog]
