id: ingress
title:
  en: 'Ingress: hosts and paths'
  ko: 'Ingress: 호스트와 경로'
minutes: 5
domains: [cka/networking, ckad/networking]
background: chapter-ingress/rules
about:
  en: Use an Ingress to route HTTP requests to Services by host and path.
  ko: Ingress로 HTTP 요청을 호스트와 경로에 맞는 Service에 전달합니다.
start:
  steps:
    - apply: ingress
    - run: kubectl delete ingress shop
    - wait: 16s
tasks:
  - id: host
    text:
      en: An Ingress controller for the class `nginx` is running. Create an Ingress `shop` that sends all requests for `shop.example.com` to port 80 of the Service `front`.
      ko: '`nginx` 클래스의 Ingress 컨트롤러가 실행 중입니다. `shop.example.com`의 모든 경로를 Service `front`의 80번 포트로 보내는 Ingress `shop`을 만드세요.'
    exam: true
    view: application
    panel: terminal
    let:
      ip:
        get: service/ingress-nginx-controller
        namespace: ingress-nginx
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    hints:
      - en: Use `kubectl create ingress NAME --class=CLASS --rule='HOST/*=SERVICE:PORT'`. The `*` makes the path a prefix.
        ko: "`kubectl create ingress NAME --class=CLASS --rule='HOST/*=SERVICE:PORT'`를 쓰세요. `*`를 붙이면 Prefix 경로가 됩니다."
    warnings:
      - when:
          get: ingress/shop
          cel: object.spec.rules.all(r, r.http.paths.all(p, p.pathType == 'Exact'))
        text:
          en: The path has the type `Exact`, so it matches no subpaths. Run `kubectl delete ingress shop`, and create it again with `/*`.
          ko: 경로 타입이 `Exact`여서 하위 경로에는 적용되지 않습니다. `kubectl delete ingress shop` 명령으로 지우고, 경로를 `/*`로 바꿔 다시 만드세요.
    check:
      - get: ingress/shop
        label:
          en: The Ingress `shop` exists
          ko: Ingress `shop`이 있습니다
      - request: http://${{ ip }}/
        host: shop.example.com
        contains: 'Hostname: front-'
        label:
          en: '`shop.example.com/` reaches `front`'
          ko: '`shop.example.com/`이 `front`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
      - request: http://${{ ip }}/about
        host: shop.example.com
        contains: 'Hostname: front-'
        label:
          en: Subpaths such as `/about` reach `front` too
          ko: '`/about` 같은 하위 경로도 `front`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
    solution:
      - run: kubectl create ingress shop --class=nginx --rule='shop.example.com/*=front:80'
    visit: shop.example.com
    after:
      en: An Ingress is only a rule. The controller for its class accepts the connection, reads the Host header, and opens a second connection to a Pod. The **Browser** next to the diagram traces a request along this path.
      ko: Ingress는 규칙일 뿐입니다. 해당 클래스의 컨트롤러가 연결을 받아 Host 헤더를 읽고 Pod로 두 번째 연결을 엽니다. 구성도 옆의 **브라우저**가 보낸 요청을 따라가 보세요.

  - id: path
    text:
      en: Send requests for `/cart` and its subpaths on `shop.example.com` to port 80 of the Service `cart`. All other paths must still go to `front`.
      ko: '`shop.example.com`의 `/cart`와 그 하위 경로를 Service `cart`의 80번 포트로 보내세요. 나머지는 그대로 `front`로 갑니다.'
    exam: true
    question:
      text:
        en: Where will `/cartoon` go?
        ko: '`/cartoon`은 어디로 갈까요?'
      observe:
        request: http://${{ ip }}/cartoon
        host: shop.example.com
        cel: output.find('front|cart')
      options:
        - value: front
        - value: cart
    hints:
      - en: 'Add a path with `pathType: Prefix`, or a second Ingress for the same host.'
        ko: '`pathType: Prefix`인 경로를 추가하거나 같은 호스트의 Ingress를 하나 더 만드세요.'
      - en: For `/blog` and its subpaths, the second Ingress would be `kubectl create ingress NAME --class=nginx --rule='HOST/blog*=SERVICE:PORT'`.
        ko: "예를 들어 `/blog`와 그 하위 경로를 맡을 Ingress는 이렇게 만듭니다: `kubectl create ingress NAME --class=nginx --rule='HOST/blog*=SERVICE:PORT'`"
    warnings:
      - when:
          get: ingresses
          cel: items.exists(i, i.spec.rules.exists(r, !has(r.host) || r.host != 'shop.example.com'))
        text:
          en: One rule is not for the host `shop.example.com`. Check its spelling with `kubectl get ingress`.
          ko: '호스트가 `shop.example.com`이 아닌 규칙이 있습니다. 철자를 확인하세요: `kubectl get ingress`'
    check:
      - request: http://${{ ip }}/cart
        host: shop.example.com
        contains: 'Hostname: cart-'
        label:
          en: '`/cart` reaches `cart`'
          ko: '`/cart`가 `cart`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
      - request: http://${{ ip }}/cart/items
        host: shop.example.com
        contains: 'Hostname: cart-'
        label:
          en: Subpaths such as `/cart/items` reach `cart` too
          ko: '`/cart/items` 같은 하위 경로도 `cart`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
      - request: http://${{ ip }}/
        host: shop.example.com
        contains: 'Hostname: front-'
        label:
          en: '`/` still reaches `front`'
          ko: '`/`는 그대로 `front`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
    solution:
      - run: kubectl create ingress cart --class=nginx --rule='shop.example.com/cart*=cart:80'
    visit: shop.example.com/cart
    after:
      en: The longest matching path wins, and a prefix matches whole path elements only. The **Browser** has opened `/cart`. Compare the result with `shop.example.com/cartoon`.
      ko: 가장 길게 일치하는 경로가 우선하며, Prefix는 `/`로 나뉜 단위로만 비교합니다. **브라우저**가 연 `/cart`를 `shop.example.com/cartoon`과 비교해 보세요.
