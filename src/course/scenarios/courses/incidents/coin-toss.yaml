id: coin-toss
title:
  en: It works for only some customers
  ko: 운에 따라 열리는 서점
minutes: 6
domains: [cka/troubleshooting, cka/networking, ckne/services]
causes: hidden
background: chapter-proxy/stale
about:
  en: For some customers, the book list hangs. The shop’s own manifests are all correct.
  ko: 일부 고객에게만 도서 목록이 뜨지 않습니다. 서점의 매니페스트에는 잘못이 없습니다.
start:
  steps:
    - apply: shop
    - wait: 12s
    - run: |
        nodes() { kubectl get pods -n bookshop -l app=$1 -o jsonpath='{range .items[*]}{.spec.nodeName}{"\n"}{end}'; }
        kubectl label node $(nodes web | grep -v $(nodes stock) | head -1) network-test=true
    - run: |
        kubectl patch daemonset kube-proxy -n kube-system -p '
        spec: {template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
          {nodeSelectorTerms: [{matchExpressions: [{key: network-test, operator: DoesNotExist}]}]}}}}}}'
    - wait: 5s
    - run: kubectl rollout restart deployment catalog -n bookshop
    - wait: 5s
    - load: books.example.com/books/
    - wait: 5s
tasks:
  - id: repair
    text:
      en: '**“My friend next to me sees the books immediately, but my screen stays blank. A minute later, it’s the other way around.”** You are on call for the namespace `bookshop`. Stop the errors without removing features or weakening security.'
      ko: '**“옆자리 친구는 책이 바로 뜨는데 제 화면은 계속 하얘요. 조금 뒤에는 또 반대고요.”** 오늘 `bookshop` 네임스페이스 당직입니다. 서점의 기능과 보안은 지키면서 오류를 없애세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Which `web` Pod gets responses for `/books/`, and which does not? `kubectl logs -n bookshop -l app=web --prefix --tail=2`
        ko: 어느 `web` Pod가 `/books/`에 응답하고, 어느 Pod가 못 하나요? `kubectl logs -n bookshop -l app=web --prefix --tail=2`
      - en: The Pods differ only in which node they run on. On each node, kube-proxy routes Service traffic. `kubectl get pods -A -o wide | grep -E ' web-|kube-proxy'`
        ko: 두 Pod는 노드만 다릅니다. Service로 가는 길은 노드의 kube-proxy가 만듭니다. `kubectl get pods -A -o wide | grep -E ' web-|kube-proxy'`
      - en: Which label keeps kube-proxy off that node? Find its key with `kubectl get ds kube-proxy -n kube-system -o yaml | grep -A6 affinity:`, and remove it with `kubectl label node NAME KEY-`.
        ko: 어떤 레이블 때문에 그 노드에 kube-proxy가 없을까요? `kubectl get ds kube-proxy -n kube-system -o yaml | grep -A6 affinity:`로 키를 찾고, `kubectl label node NAME KEY-`로 지우세요.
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
      - run: |
          served=$(kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide | grep Running)
          for node in $(kubectl get nodes --field-selector spec.unschedulable=false -o name); do
            echo "$served" | grep -q " ${node#node/} " || exit 1
          done
        spoiler: true
        label:
          en: New Pods will work on any node
          ko: 다음 Pod는 어느 노드에서든 안전합니다
        found:
          en: A new Pod would still have the same problem on one node.
          ko: 새 Pod가 같은 문제를 겪을 노드가 남아 있습니다.
    solution:
      - run: kubectl label nodes -l network-test network-test-
    after:
      en: '**What happened:** A label left over from a network test kept kube-proxy off one node. The node stayed Ready and kept its old rules, which worked until the `catalog` Pods were replaced. Then the rules pointed to addresses that no longer existed. **Prevention:** Drain a node before you experiment on it, and alert when kube-proxy has fewer Pods than there are nodes.'
      ko: '**원인:** 네트워크 테스트 후 남은 레이블 때문에 노드 하나에서 kube-proxy가 실행되지 않았습니다. 노드는 Ready인 채로 예전 규칙을 썼고, `catalog`의 Pod가 교체되자 그 규칙이 이미 사라진 주소로 요청을 보냈습니다. **재발 방지:** 노드에서 실험하기 전에 먼저 드레인하고, kube-proxy의 Pod 수가 노드 수보다 적으면 알림이 오게 하세요.'
    result:
      view: cluster
      show: workers
      light: [kube-proxy]
