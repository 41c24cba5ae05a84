id: rush-hour
title:
  en: Slow under load
  ko: 손님이 몰리면 느려짐
minutes: 5
domains: [cka/troubleshooting, cka/workloads, ckad/observability]
causes: hidden
background: chapter-resources/throttling
about:
  en: The shop works at night, but stops responding when traffic increases.
  ko: 밤에는 잘 되던 서점이 손님이 몰리자 버티지 못합니다.
start:
  steps:
    - apply: shop
    - wait: 12s
    - run: kubectl set resources deployment catalog -n bookshop --requests=cpu=10m --limits=cpu=10m
    - wait: 5s
    - load: books.example.com/books/
      perSecond: 10
    - wait: 15s
tasks:
  - id: repair
    text:
      en: '**“Last night it was just slow. Since the sale began, the books never load.”** You are on call for the namespace `bookshop`. Stop the errors without removing features or weakening security.'
      ko: '**“어젯밤에는 조금 느린 정도였는데, 할인이 시작되고부터는 아무리 기다려도 책이 안 나와요.”** 오늘 `bookshop` 네임스페이스 당직입니다. 서점의 기능과 보안은 지키면서 오류를 없애세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: The problem depends on the number of customers, so some resource is running out. Are the machines overloaded? `kubectl top nodes`
        ko: 손님 수에 따라 달라진다면 어떤 자원이 바닥난 것입니다. 머신이 바쁜가요? `kubectl top nodes`
      - en: The machines are idle. Which Pods are stuck at a constant level of CPU usage? `kubectl top pods -n bookshop`
        ko: 머신은 한가합니다. 사용량이 같은 값에 붙어 있는 Pod가 있나요? `kubectl top pods -n bookshop`
      - en: 'Raise the limit with `kubectl set resources deploy/NAME -n bookshop --limits=RESOURCE=AMOUNT`. To see the current limit, run: `kubectl describe deploy catalog -n bookshop | grep -A3 Limits`'
        ko: limit과 비교하고 `kubectl set resources deploy/NAME -n bookshop --limits=RESOURCE=AMOUNT`로 여유를 주세요. `kubectl describe deploy catalog -n bookshop | grep -A3 Limits`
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
      - get: deployment/catalog
        namespace: bookshop
        jsonpath: '{.spec.template.metadata.annotations.kubarium/cpu-per-request}'
        same: true
        spoiler: true
        label:
          en: Each request needs as much CPU as before
          ko: 요청 하나의 처리 비용이 그대로입니다
        found:
          en: '`kubarium/cpu-per-request` simulates the cost of the application’s code. Set it back to `7ms`.'
          ko: '`kubarium/cpu-per-request`는 프로그램 코드를 대신하는 값입니다. `7ms`로 되돌리세요.'
    solution:
      - run: kubectl set resources deployment catalog -n bookshop --requests=cpu=100m --limits=cpu=500m
    after:
      en: '**What happened:** To save money, `catalog` was limited to 10m of CPU. That is 1 ms out of every 100 ms, but each request needs 7 ms. A CPU limit does not kill containers or produce events; requests just queue up. Even the autoscaler’s 5 Pods are too few. **Prevention:** Base limits on a load test rather than a quiet night, and alert on throttling.'
      ko: '**원인:** 비용을 줄이려고 `catalog`의 CPU limit을 10m로 낮췄습니다. 100ms마다 1ms만 쓸 수 있는데 요청 하나에 7ms가 듭니다. CPU limit은 컨테이너를 종료하지도 이벤트를 남기지도 않고, 요청만 밀립니다. 오토스케일러의 최대치인 Pod 5개로도 모자랍니다. **재발 방지:** limit은 한가한 밤의 사용량이 아니라 부하 테스트로 정하고, 스로틀링에 알림을 설정하세요.'
    result:
      view: application
      focus: [Deployment/bookshop/catalog]
