id: page-not-found
title:
  en: Intermittent 404 errors
  ko: 됐다 안 됐다 하는 페이지
minutes: 4
domains: [cka/troubleshooting, ckad/networking, ckne/services]
causes: hidden
background: chapter-services/labels
about:
  en: The book list sometimes loads and sometimes returns Not Found.
  ko: 도서 목록이 나왔다가, 없다고 했다가, 다시 나옵니다.
start:
  steps:
    - apply: shop
    - wait: 12s
    - run: kubectl run preview -n bookshop --image=nginx:1.27 --labels=app=web
    - wait: 4s
    - load: books.example.com/books/
    - wait: 5s
tasks:
  - id: repair
    text:
      en: '**“Your book list says ‘Not Found.’ When I reload, the list comes back, and then it’s gone again.”** You are on call for the namespace `bookshop`. Stop the errors without removing features or weakening security.'
      ko: '**“도서 목록을 누르면 페이지가 없다고 나와요. 새로고침하면 됐다가 또 안 돼요.”** 오늘 `bookshop` 네임스페이스 당직입니다. 서점의 기능과 보안은 지키면서 오류를 없애세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Only some requests fail, so the servers must differ. Which one returns 404? `kubectl logs -n bookshop -l app=web --prefix --tail=2`
        ko: 일부만 실패한다면 서버마다 응답이 다른 것입니다. 누가 404로 응답하나요? `kubectl logs -n bookshop -l app=web --prefix --tail=2`
      - en: '`web` should have 2 Pods. How many endpoints does its Service have? `kubectl get endpointslices -n bookshop`'
        ko: '`web`의 Pod는 2개여야 합니다. Service의 엔드포인트는 몇 개인가요? `kubectl get endpointslices -n bookshop`'
      - en: 'A Service includes every Pod that matches its selector. Remove the Pod that does not belong: `kubectl get pods -n bookshop --show-labels`'
        ko: Service는 셀렉터에 맞는 Pod를 모두 씁니다. 잘못 끼어든 Pod를 빼세요. `kubectl get pods -n bookshop --show-labels`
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
      - get: endpointslices
        namespace: bookshop
        labels:
          kubernetes.io/service-name: web
        cel: "!items.exists(s, s.endpoints.exists(e, e.targetRef.name == 'preview'))"
        spoiler: true
        label:
          en: No request can hit the error again
          ko: 오류가 우연히 되살아날 수 없습니다
        found:
          en: A request can still reach a Pod without the book list.
          ko: 도서 목록이 없는 Pod에 아직 요청이 갈 수 있습니다.
    solution:
      - run: kubectl label pod preview -n bookshop app-
    after:
      en: '**What happened:** Someone started the test Pod `preview` with the label `app=web`. The Service sent a third of the requests to that Pod, which runs plain nginx and has no `/books/` page. **Prevention:** Experiment in another Namespace, and let only the release pipeline create Pods in this one.'
      ko: '**원인:** 누군가 테스트용 Pod `preview`에 `app=web` 레이블을 붙여 실행했습니다. Service가 요청의 3분의 1을 이 Pod로 보냈는데, 기본 설정의 nginx에는 `/books/`가 없습니다. **재발 방지:** 실험은 다른 Namespace에서 하고, 운영 Namespace에는 배포 파이프라인만 Pod를 만들 수 있게 하세요.'
    result:
      view: application
      focus: [Service/bookshop/web, Pod/bookshop/preview]
