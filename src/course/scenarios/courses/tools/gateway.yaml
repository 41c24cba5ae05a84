id: gateway
title:
  en: From Ingress to Gateway, with HTTPS
  ko: HTTPS를 유지하며 Ingress에서 Gateway로
minutes: 6
domains: [cka/networking, ckne/services]
background: chapter-ingress/gateway
about:
  en: Build a Gateway and its routes next to a working Ingress, test them, and only then remove the Ingress.
  ko: 동작 중인 Ingress 옆에 Gateway와 라우트를 만들어 시험한 다음에 Ingress를 없앱니다.
start:
  steps:
    - run: minikube addons enable gateway
    - apply: ingress
    - run: openssl req -x509 -nodes -newkey rsa:2048 -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com && kubectl create secret tls shop-tls --cert=/tmp/tls.crt --key=/tmp/tls.key
    - run: kubectl patch ingress shop -p '{"spec":{"tls":[{"hosts":["shop.example.com"],"secretName":"shop-tls"}]}}'
    - wait: 16s
tasks:
  - id: listener
    text:
      en: The Ingress `shop` serves `shop.example.com` over HTTPS, and you are replacing it with a Gateway. In the editor, give the Gateway a listener named `https` on port 443 that uses the same certificate. Then apply the file.
      ko: Ingress `shop`이 HTTPS로 서비스하는 `shop.example.com`을 Gateway로 옮기려 합니다. 편집기의 Gateway에 같은 인증서를 쓰는 443번 포트 리스너 `https`를 추가해 적용하세요.
    exam: true
    view: application
    open: edge
    hints:
      - en: The certificate is in a Secret. The diagram shows its name next to the lock on the Ingress.
        ko: 인증서는 Secret에 들어 있습니다. 그 이름은 구성도의 Ingress에서 자물쇠 옆에 나옵니다.
      - en: 'Copy the listener `http`, and change its name, protocol, and port. Then add `tls: {certificateRefs: [{name: shop-tls}]}` to it.'
        ko: '리스너 `http`를 복사해 이름, 프로토콜, 포트를 바꾸고 `tls: {certificateRefs: [{name: shop-tls}]}`를 추가하세요.'
    check:
      - run: kubectl get gateway edge -o jsonpath='{.status.listeners[?(@.name=="https")].conditions[?(@.type=="Programmed")].reason}' 2>/dev/null; true
        equals: Programmed
        label:
          en: The listener `https` of `edge` is programmed
          ko: '`edge`의 리스너 `https`가 Programmed 상태입니다'
        found:
          en: It is missing or invalid. Run `kubectl describe gateway edge`.
          ko: 없거나 올바르지 않습니다. `kubectl describe gateway edge`를 보세요.
      - run: ip=$(kubectl get gateway edge -o jsonpath='{.status.addresses[0].value}' 2>/dev/null) && kubectl get secret shop-tls -o jsonpath='{.data.tls\.crt}' | base64 -d > /tmp/tls.crt && curl -s -m 1 -o /dev/null --cacert /tmp/tls.crt --resolve shop.example.com:443:$ip https://shop.example.com
        label:
          en: Port 443 presents the shop's certificate
          ko: 443번 포트가 상점의 인증서를 제시합니다
        found:
          en: No handshake with this certificate succeeds.
          ko: 이 인증서로는 핸드셰이크가 되지 않습니다.
    solution:
      - apply: edge-with-https
    after:
      en: "The Gateway has its own Pod and address, so customers still reach the Ingress. A Gateway holds the cluster operator's settings: ports, hostnames, and certificates. Without a route, it returns 404."
      ko: Gateway에는 Pod와 주소가 따로 있어서 고객은 아직 Ingress로 접속합니다. Gateway에는 포트, 호스트 이름, 인증서처럼 클러스터 운영자가 정하는 것만 담깁니다. 라우트가 없으면 404로 응답합니다.

  - id: route
    text:
      en: Complete the HTTPRoute in the editor so that the Gateway `edge` sends each path to the same Service as the Ingress `shop` does. Then apply the file.
      ko: Gateway `edge`가 각 경로를 Ingress `shop`과 같은 Service로 보내도록 편집기의 HTTPRoute를 완성해 적용하세요.
    exam: true
    open: shop-route
    let:
      ip:
        get: service/edge-kubarium
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    hints:
      - en: The Ingress in the diagram has two paths. The route has a rule for only one of them.
        ko: 구성도의 Ingress에는 경로가 둘인데, 라우트에는 규칙이 하나뿐입니다.
      - en: Copy the rule, and use the path `/cart` and the Service `cart`. Test it with `curl -k --resolve shop.example.com:443:${{ ip }} https://shop.example.com/cart`.
        ko: 규칙을 복사해 `/cart`와 `cart`로 바꾸세요. `curl -k --resolve shop.example.com:443:${{ ip }} https://shop.example.com/cart`로 시험할 수 있습니다.
    check:
      - run: curl -sSk -m 1 --resolve shop.example.com:443:$(kubectl get gateway edge -o jsonpath='{.status.addresses[0].value}') https://shop.example.com/ | head -1
        contains: 'Hostname: front-'
        label:
          en: Over HTTPS, `/` reaches `front`
          ko: HTTPS로 `/`가 `front`에 도착합니다
        found:
          en: 'The response is: ${{ value }}'
          ko: '응답: ${{ value }}'
      - run: curl -sSk -m 1 --resolve shop.example.com:443:$(kubectl get gateway edge -o jsonpath='{.status.addresses[0].value}') https://shop.example.com/cart/items | head -1
        contains: 'Hostname: cart-'
        label:
          en: The paths below `/cart` reach `cart`
          ko: '`/cart` 아래의 경로가 `cart`에 도착합니다'
        found:
          en: 'The response is: ${{ value }}'
          ko: '응답: ${{ value }}'
    solution:
      - apply: shop-route-with-cart
    after:
      en: Both entry points work now. The application team manages the paths in a separate object that attaches to a listener through `parentRefs`. The longest prefix wins, regardless of the order of the rules.
      ko: 이제 두 입구가 모두 동작합니다. 경로는 애플리케이션 팀이 별도의 오브젝트로 관리하며 `parentRefs`로 리스너에 연결합니다. 규칙의 순서와 상관없이 가장 긴 접두사가 우선합니다.

  - id: switch
    text:
      en: The Ingress controller also redirects HTTP to HTTPS automatically, but a Gateway does not. Complete the redirect in the editor and apply it. Then delete the Ingress `shop`.
      ko: Ingress 컨트롤러는 HTTP를 알아서 HTTPS로 리다이렉트하지만 Gateway는 그렇지 않습니다. 편집기의 리다이렉트를 완성해 적용한 뒤 Ingress `shop`을 삭제하세요.
    exam: true
    open: shop-redirect
    hints:
      - en: As written, the filter redirects to the same URL. See its fields in `kubectl explain httproute.spec.rules.filters.requestRedirect`.
        ko: 지금 필터는 같은 주소로 리다이렉트합니다. `kubectl explain httproute.spec.rules.filters.requestRedirect`에서 필드를 확인하세요.
      - en: 'Add `scheme: https` next to `statusCode`, press **Apply**, and run `kubectl delete ingress shop`.'
        ko: '`statusCode` 옆에 `scheme: https`를 넣고 **적용**을 누른 뒤 `kubectl delete ingress shop`을 실행하세요.'
    check:
      - run: 'curl -sSi -m 1 -H ''Host: shop.example.com'' $(kubectl get gateway edge -o jsonpath=''{.status.addresses[0].value}'')/cart | grep -iE ''^(HTTP/|location)'' | tr -d ''\r'''
        matches: https://shop\.example\.com(:443)?/cart$
        label:
          en: The Gateway redirects HTTP to HTTPS
          ko: Gateway가 HTTP를 HTTPS로 리다이렉트합니다
        found:
          en: 'The response is: ${{ value }}'
          ko: '응답: ${{ value }}'
      - run: curl -sSk -m 1 --resolve shop.example.com:443:$(kubectl get gateway edge -o jsonpath='{.status.addresses[0].value}') https://shop.example.com/cart | head -1
        contains: 'Hostname: cart-'
        label:
          en: HTTPS still reaches the shop
          ko: HTTPS는 여전히 상점에 도착합니다
        found:
          en: 'The response is: ${{ value }}'
          ko: '응답: ${{ value }}'
      - get: ingress/shop
        fails: true
        label:
          en: The Ingress `shop` is gone
          ko: Ingress `shop`이 없습니다
    solution:
      - run: kubectl apply -f - <<<'{"apiVersion":"gateway.networking.k8s.io/v1","kind":"HTTPRoute","metadata":{"name":"shop-redirect"},"spec":{"parentRefs":[{"name":"edge","sectionName":"http"}],"rules":[{"filters":[{"type":"RequestRedirect","requestRedirect":{"scheme":"https","statusCode":301}}]}]}}'
      - run: kubectl delete ingress shop
    after:
      en: The hostname now points to the Gateway. In a real migration, change DNS first, and delete the Ingress once it no longer receives traffic.
      ko: 이제 이 이름은 Gateway로 연결됩니다. 실제로 옮길 때는 DNS를 먼저 바꾸고, Ingress의 트래픽이 끊긴 뒤에 삭제합니다.
    result:
      view: terminal
      do:
        - run: "curl -si -H 'Host: shop.example.com' ${{ ip }}/cart"
files:
  edge: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: edge
    spec:
      gatewayClassName: kubarium
      listeners:
        - name: http
          protocol: HTTP
          port: 80
          hostname: shop.example.com
  edge-with-https: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: edge
    spec:
      gatewayClassName: kubarium
      listeners:
        - name: http
          protocol: HTTP
          port: 80
          hostname: shop.example.com
        - name: https
          protocol: HTTPS
          port: 443
          hostname: shop.example.com
          tls:
            certificateRefs:
              - name: shop-tls
  shop-route: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: edge
          sectionName: https
      rules:
        - matches:
            - path:
                type: PathPrefix
                value: /
          backendRefs:
            - name: front
              port: 80
  shop-route-with-cart: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: edge
          sectionName: https
      rules:
        - matches:
            - path:
                type: PathPrefix
                value: /
          backendRefs:
            - name: front
              port: 80
        - matches:
            - path:
                type: PathPrefix
                value: /cart
          backendRefs:
            - name: cart
              port: 80
  shop-redirect: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop-redirect
    spec:
      parentRefs:
        - name: edge
          sectionName: http
      rules:
        - filters:
            - type: RequestRedirect
              requestRedirect:
                statusCode: 301
