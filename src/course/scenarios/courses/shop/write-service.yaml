id: write-service
title:
  en: Write a Service
  ko: Service 작성하기
minutes: 5
domains: [cka/networking, ckad/networking, ckne/services]
background: chapter-services/ports
about:
  en: Give your shop’s Pods one name and one address.
  ko: 쇼핑몰의 Pod들을 하나의 이름과 주소로 묶습니다.
captions: state
project: shop
start:
  check:
    - ready: deployment/web
      label:
        en: The Deployment `web` is ready
        ko: Deployment `web`이 준비되었습니다
tasks:
  - id: service
    text:
      en: 'A line with only `---` starts another object in a file. Add a Service `web` that forwards port 80 to your Pods, which listen on 9898. It begins like a Pod, with `apiVersion: v1`, `kind`, and `metadata`.'
      ko: '파일에 `---`만 있는 줄을 넣으면 다음 오브젝트가 시작됩니다. 80번 포트로 온 요청을 Pod의 9898번 포트로 전달하는 Service `web`을 추가하세요. 첫머리에는 Pod처럼 `apiVersion: v1`, `kind`, `metadata`를 적습니다.'
    example: |
      spec:
        selector:
          app: news
        ports:
          - port: 8080
            targetPort: 3000
    fullExample: |
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: news
      spec:
        selector:
          app: news
        ports:
          - port: 8080
            targetPort: 3000
    view: application
    open: shop/web.yaml
    visit: service/web:80
    hints:
      - en: Under `selector`, repeat the label of your Pod template. A Service has no `matchLabels`.
        ko: '`selector` 바로 아래에 Pod 템플릿의 레이블을 적으세요. Service에는 `matchLabels`가 없습니다.'
      - en: Clients call `port`. The app listens on `targetPort`.
        ko: '`port`는 클라이언트가 호출하는 포트이고, `targetPort`는 앱이 리슨하는 포트입니다.'
    check:
      - get: service/web
        jsonpath: '{.spec.ports[*].port}'
        matches: \b80\b
        label:
          en: The Service `web` has port 80
          ko: Service `web`의 포트가 80번입니다
      - run: kubectl exec deployment/web -- curl -sSf -m 1 web
        label:
          en: Requests to it reach your Pods
          ko: 요청이 Pod에 도착합니다
        found:
          en: No Pod answers. Check `selector` and `targetPort`.
          ko: 응답하는 Pod가 없습니다. `selector`와 `targetPort`를 확인하세요.
      - inFiles: [deployment/web, service/web]
    writes:
      shop/web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: web
                  image: stefanprodan/podinfo:6.14.0
                  env:
                    - name: PODINFO_UI_MESSAGE
                      value: Corner Books
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          selector:
            app: web
          ports:
            - port: 80
              targetPort: 9898
    solution:
      - run: kubectl apply -f shop/
    after:
      en: Pods can now call your shop by the name `web`. Run `kubectl exec deploy/web -- curl -s web` a few times. `hostname` shows which Pod answered.
      ko: 이제 Pod에서 `web`이라는 이름으로 쇼핑몰을 호출할 수 있습니다. `kubectl exec deploy/web -- curl -s web` 명령을 여러 번 실행해 보세요. 어느 Pod가 응답했는지는 `hostname`에 나옵니다.
files:
  shop/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: stefanprodan/podinfo:6.14.0
              env:
                - name: PODINFO_UI_MESSAGE
                  value: Corner Books
