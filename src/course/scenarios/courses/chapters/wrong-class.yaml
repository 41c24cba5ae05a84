id: wrong-class
title:
  en: The Ingress that gets no address
  ko: 주소가 생기지 않는 Ingress
minutes: 4
domains: [cka/troubleshooting, cka/networking, ckad/networking]
causes: hidden
background: chapter-ingress/class
about:
  en: The shop opens, but the new blog returns 404 although its Pod is ready.
  ko: 쇼핑몰은 열리는데, 새 블로그는 Pod가 정상인데도 404가 나옵니다.
start:
  steps:
    - apply: ingress
    - run: kubectl delete ingress/shop ingressclass/nginx service/cart deployment/cart
    - apply: public-class
    - run: kubectl create ingress shop --class=public --rule='shop.example.com/*=front:80'
    - run: kubectl create deployment blog --image=traefik/whoami:v1.11
    - run: kubectl expose deployment blog --port=80
    - run: kubectl create ingress blog --class=nginx --rule='blog.example.com/*=blog:80'
    - wait: 70s
tasks:
  - id: fix
    text:
      en: A colleague copied the blog’s Ingress from a tutorial, and it applied without an error. But `curl blog.example.com` returns 404. Get the blog online, and keep `shop.example.com` working.
      ko: 동료가 튜토리얼에서 복사한 블로그용 Ingress가 오류 없이 적용되었습니다. 그런데 `curl blog.example.com`을 실행하면 404가 나옵니다. 블로그가 열리게 고치세요. `shop.example.com`도 계속 열려야 합니다.
    view: application
    panel: terminal
    let:
      ip:
        get: service/ingress-nginx-controller
        namespace: ingress-nginx
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    hints:
      - en: One Ingress works. How does the other differ? `kubectl get ingress`
        ko: '잘되는 Ingress와 무엇이 다른지 비교해 보세요: `kubectl get ingress`'
      - en: An empty ADDRESS suggests that no controller has taken it. Which classes does this cluster have? `kubectl get ingressclass`
        ko: ADDRESS가 비어 있다면 맡은 컨트롤러가 없을 수 있습니다. 이 클러스터에는 어떤 클래스가 있나요? `kubectl get ingressclass`
      - en: Run `kubectl edit ingress blog`, press `i`, and change `ingressClassName`. To save, press Esc and enter `:wq`.
        ko: '`kubectl edit ingress blog`를 실행하고 `i`를 눌러 `ingressClassName`을 고치세요. Esc를 누르고 `:wq`를 입력하면 저장됩니다.'
    check:
      - request: http://${{ ip }}/
        host: blog.example.com
        contains: 'Hostname: blog-'
        label:
          en: '`blog.example.com` reaches `blog`'
          ko: '`blog.example.com`의 요청이 `blog`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
      - request: http://${{ ip }}/
        host: shop.example.com
        contains: 'Hostname: front-'
        label:
          en: '`shop.example.com` still reaches `front`'
          ko: '`shop.example.com`의 요청은 그대로 `front`에 도착합니다'
        found:
          en: Another Service responds.
          ko: 다른 Service가 응답합니다.
    for: 5s
    solution:
      - run: kubectl patch ingress blog -p '{"spec":{"ingressClassName":"public"}}'
    after:
      en: The Ingress asked for the class `nginx`. This cluster’s controller does run nginx, but its IngressClass is named `public`, so it ignored the blog’s rule and returned 404. Class names vary between clusters, so check them whenever you copy an Ingress.
      ko: Ingress에는 클래스가 `nginx`로 적혀 있었습니다. 이 클러스터의 컨트롤러도 nginx이지만 IngressClass의 이름은 `public`이어서, 블로그의 규칙을 무시하고 404를 응답한 것입니다. 클래스 이름은 클러스터마다 다르니 Ingress를 복사해 올 때는 꼭 확인하세요.
    result:
      view: application
      stop: 99
      do:
        - run: curl -s blog.example.com
files:
  public-class: |
    apiVersion: networking.k8s.io/v1
    kind: IngressClass
    metadata:
      name: public
    spec:
      controller: k8s.io/ingress-nginx
