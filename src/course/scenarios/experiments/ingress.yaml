id: ingress
question:
  en: Why does my Ingress return 404?
  ko: Ingress가 왜 404를 응답할까요?
topic: network
search:
  en:
    - Ingress returns 404 Not Found
    - Ingress is not working
    - Ingress does not match subpaths
    - nginx default backend 404
  ko:
    - Ingress에서 404가 나와요
    - Ingress를 만들었는데 접속이 안 돼요
    - 하위 경로가 연결되지 않아요
    - 도메인으로 접속이 안 돼요
cases:
  - id: unavailable
    question:
      en: Why does my Ingress return 503?
      ko: Ingress가 왜 503을 응답할까요?
    before: { match: Prefix }
    values: { match: Prefix, backend: api-service }
    search:
      en:
        - Ingress returns 503 Service Temporarily Unavailable
      ko:
        - 인그레스 503 에러
  - id: controller
    question:
      en: Does an Ingress work without a controller?
      ko: 컨트롤러가 없어도 Ingress가 동작할까요?
    before: { match: Prefix }
    values: { match: Prefix, controller: missing }
    search:
      en:
        - Ingress has no address
        - do I need an Ingress controller
        - difference between an Ingress and an Ingress controller
      ko:
        - Ingress ADDRESS가 비어 있어요
        - 인그레스 컨트롤러가 꼭 필요한가요
        - Ingress와 Ingress 컨트롤러 차이
  - id: path-types
    question:
      en: How do the path types Exact and Prefix differ?
      ko: pathType의 Exact와 Prefix는 어떻게 다를까요?
    values: { match: Prefix }
    search:
      en:
        - pathType Prefix vs Exact
        - how does an Ingress route by host and path
      ko:
        - pathType Prefix Exact 차이
        - 경로 기반 라우팅
        - URL 경로별로 Service에 보내기
background: chapter-ingress/paths
lead:
  en: A visitor opens `shop.example/api/items`. The request should reach the Service named `api`.
  ko: 방문자가 `shop.example/api/items`를 엽니다. 이 요청은 `api` Service로 가야 합니다.
start:
  steps:
    - control: controller
    - { image: 'shop/api:v1', description: listen=8080 /*=200 }
    - apply: api.yaml
    - apply: ingress.yaml
    - wait: 30s
controls:
  - id: match
    path: spec.rules[0].http.paths[0].pathType
    values: [Exact, Prefix]
    heading: { en: 'pathType: ${{ match }}', ko: 'pathType: ${{ match }}' }
  - id: backend
    path: spec.rules[0].http.paths[0].backend.service.name
    values: [api, api-service]
  - id: controller
    sets: steps
    label: { en: Ingress controller, ko: Ingress 컨트롤러 }
    values:
      - name: installed
        label: { en: installed, ko: 설치됨 }
        steps:
          - run: minikube addons enable ingress
      - { name: missing, label: { en: not installed, ko: 설치 안 됨 }, steps: [] }
action:
  label: { en: Send a request, ko: 요청 보내기 }
  steps:
    - run: curl -sS -m 3 shop.example/api/items
      mayFail: true
duration: 1s
measure: { picture: status }
goal:
  text: { en: the app responds, ko: 앱이 응답함 }
  when: { equals: 200 }
  solution: { match: Prefix }
predict:
  values: { match: Prefix }
  lead:
    en: The rule’s path stays `/api`, but its type becomes `Prefix`.
    ko: 규칙의 경로는 `/api` 그대로 두고 타입만 `Prefix`로 바꿉니다.
  text:
    en: What does the visitor get for `/api/items` now?
    ko: 이제 `/api/items`를 열면 어떤 응답이 올까요?
  options:
    - id: ok
      text: 200 OK
      when: { equals: 200 }
    - id: not-found
      text: 404 Not Found
      when: { equals: 404 }
    - id: unavailable
      text: 503 Unavailable
      when: { equals: 503 }
picture:
  view: application
  stop: 99
sentences:
  - when: { equals: 200 }
    outcome:
      en: 200 OK
      ko: 200 OK
    tone: good
    text:
      en: '**`Prefix` also matches the paths below `/api`.** An Ingress picks a Service by host and path, so many Services can share one load balancer.'
      ko: '**`Prefix`는 `/api` 아래의 경로와도 일치합니다.** Ingress는 호스트와 경로로 대상을 고르므로 여러 Service가 로드 밸런서 하나를 함께 쓸 수 있습니다.'
  - when: { equals: 404, chosen: { match: Exact } }
    outcome:
      en: 404 Not Found
      ko: 404 Not Found
    tone: bad
    text:
      en: '**No rule matches, so the controller itself returns 404.** `Exact` matches only `/api`, and the app never sees this request.'
      ko: '**일치하는 규칙이 없어 컨트롤러가 직접 404를 응답합니다.** `Exact`는 `/api`하고만 일치하므로 요청이 앱까지 가지 않습니다.'
  - when: { equals: 503 }
    outcome:
      en: 503 Unavailable
      ko: 503 Unavailable
    tone: bad
    text:
      en: '**The rule matches, but there is no Pod behind it.** Check that the Service exists in the same namespace and has ready endpoints.'
      ko: '**규칙은 일치하지만 요청을 받을 Pod가 없습니다.** 같은 네임스페이스에 그 Service가 있는지, 준비된 엔드포인트가 있는지 확인하세요.'
  - when: { picture: lastStop, equals: ingress.noController }
    outcome:
      en: No response
      ko: 응답 없음
    tone: bad
    text:
      en: '**An Ingress is only a list of rules.** Without a controller, it gets no address and nothing receives the request.'
      ko: '**Ingress는 규칙 목록일 뿐입니다.** 컨트롤러가 없으면 주소가 생기지 않고 요청을 받을 곳도 없습니다.'
real:
  en: These status codes are those of the retired ingress-nginx; other controllers can respond differently.
  ko: 이 상태 코드는 유지보수가 끝난 ingress-nginx 기준이며, 다른 컨트롤러는 다르게 응답할 수 있습니다.
source: https://kubernetes.io/docs/concepts/services-networking/ingress/#path-types
files:
  ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: nginx
      rules:
      - host: shop.example
        http:
          paths:
          - path: /api
            pathType: Exact
            backend:
              service:
                name: api
                port:
                  number: 80
  api.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: api
      template:
        metadata:
          labels:
            app: api
        spec:
          containers:
          - name: api
            image: shop/api:v1
            ports:
            - containerPort: 8080
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: api
    spec:
      selector:
        app: api
      ports:
      - port: 80
        targetPort: 8080
