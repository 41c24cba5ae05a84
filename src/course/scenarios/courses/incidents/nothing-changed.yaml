id: nothing-changed
title:
  en: But nothing has changed
  ko: 아무도 건드리지 않았는데
minutes: 5
domains: [cka/troubleshooting, cka/workloads, ckad/configuration]
causes: hidden
background: chapter-config/edit
about:
  en: Every other visit fails, and there was no release today.
  ko: 두 번에 한 번꼴로 실패하는데, 오늘은 배포도 없었습니다.
start:
  steps:
    - apply: shop
    - wait: 12s
    - run: kubectl get configmap settings -n bookshop -o yaml | sed 's|catalog:5678|127.0.0.1:5678|' | kubectl replace -f -
    - wait: 10s
    - run: kubectl delete -n bookshop --wait=false $(kubectl get pods -n bookshop -l app=web -o name | head -1)
    - wait: 7s
    - load: books.example.com/books/
    - wait: 5s
tasks:
  - id: repair
    text:
      en: '**“About half the time, I get an error page instead of the books. Your support team says that nothing was changed today.”** You are on call for the namespace `bookshop`. Stop the errors without removing features or weakening security.'
      ko: '**“두 번에 한 번은 책 대신 오류 화면이 나와요. 고객센터에서는 오늘 바꾼 게 없다던데요.”** 오늘 `bookshop` 네임스페이스 당직입니다. 서점의 기능과 보안은 지키면서 오류를 없애세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Half of the requests fail, and there are two servers. Which one fails, and what does it call? `kubectl logs -n bookshop -l app=web --prefix --tail=2`
        ko: 서버는 둘인데 절반이 실패합니다. 어느 쪽이 어디를 호출하다 실패하나요? `kubectl logs -n bookshop -l app=web --prefix --tail=2`
      - en: The failing Pod is the newer one. What did it read at startup? `kubectl describe configmap settings -n bookshop | grep -C2 proxy`
        ko: 실패하는 쪽은 나중에 생긴 Pod입니다. 시작할 때 무엇을 읽었나요? `kubectl describe configmap settings -n bookshop | grep -C2 proxy`
      - en: The book list is served at `catalog:5678`. Correct the address with `kubectl edit configmap settings -n bookshop`, and only then restart `web`.
        ko: 도서 목록은 `catalog:5678`에 있습니다. `kubectl edit configmap settings -n bookshop`으로 먼저 고친 다음 `web`을 재시작하세요.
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
      - run: kubectl get configmap settings -n bookshop -o yaml | sed 's|127.0.0.1:5678|catalog:5678|' | kubectl replace -f -
      - run: kubectl rollout restart deployment web -n bookshop
    after:
      en: '**What happened:** A developer’s address, `127.0.0.1`, ended up in the ConfigMap. nginx reads its configuration only at startup, so nothing failed until one Pod was replaced. Restarting `web` first would have broken both Pods. **Prevention:** Give each version of a ConfigMap a new name, as Kustomize does. A change then triggers a rollout, so you see the failure right away and can roll back.'
      ko: '**원인:** 개발용 주소 `127.0.0.1`이 ConfigMap에 들어갔습니다. nginx는 시작할 때만 설정을 읽으므로 Pod 하나가 교체되고 나서야 문제가 드러났습니다. 재시작부터 했다면 남은 Pod도 고장 났을 것입니다. **재발 방지:** Kustomize처럼 ConfigMap의 버전마다 새 이름을 붙이세요. 설정 변경이 곧 롤아웃이 되므로 문제가 바로 드러나고 롤백할 수도 있습니다.'
    result:
      view: application
      focus: [ConfigMap/bookshop/settings]
