id: write-deployment
title:
  en: Write a Deployment
  ko: Deployment 작성하기
minutes: 7
domains: [kcna/fundamentals, cka/workloads, ckad/deployment]
background: chapter-controllers/number
about:
  en: Turn your shop’s Pod into a template for three replicas.
  ko: 쇼핑몰의 Pod를 템플릿으로 바꿔 Pod 3개를 실행합니다.
captions: state
project: shop
start:
  check:
    - ready: pod/web
      label:
        en: The Pod `web` is running
        ko: Pod `web`이 실행 중입니다
tasks:
  - id: deployment
    text:
      en: Turn your Pod into a Deployment `web` with 3 replicas. Move the Pod’s `spec` under `template`.
      ko: Pod를 레플리카가 3개인 Deployment `web`으로 고쳐 쓰세요. Pod의 `spec`은 통째로 `template` 아래로 옮깁니다.
    example: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: news
        template:
          metadata:
            labels:
              app: news
          spec: …
    fullExample: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: news
        template:
          metadata:
            labels:
              app: news
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
    view: application
    open: shop/web.yaml
    visit: deployment/web:9898
    hints:
      - en: Select the lines from `spec` to the end, and press Tab twice to indent them. Write the new fields above them, and change `apiVersion` and `kind`.
        ko: '`spec`부터 끝까지 선택하고 Tab을 2번 눌러 들여 쓰세요. 그 위에 새 필드를 적고 `apiVersion`과 `kind`도 바꿉니다.'
      - en: Choose any label, but write the same one under `matchLabels` and `labels`. That is how the Deployment finds its Pods.
        ko: 레이블은 자유롭게 정하되 `matchLabels`와 `labels`에 똑같이 적으세요. Deployment는 이 레이블로 자기 Pod를 찾습니다.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 3
        label:
          en: '`web` has 3 ready replicas'
          ko: '`web`의 Pod 3개가 준비되었습니다'
        found:
          en: '`replicas` is ${{ value }}.'
          ko: '`replicas` 값은 ${{ value }}입니다.'
      - request: deployment/web:9898
        cel: ok && output.contains('"message"') && !output.contains('greetings from podinfo')
        equals: 'true'
        label:
          en: They show your shop’s name
          ko: 쇼핑몰 이름이 나옵니다
        found:
          en: '`PODINFO_UI_MESSAGE` is not set in the container.'
          ko: 컨테이너에 `PODINFO_UI_MESSAGE` 값이 없습니다.
      - inFiles: [deployment/web]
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
    solution:
      - run: kubectl apply -f shop/
    after:
      en: The Deployment made three Pods from your template. From now on, it replaces them whenever you change the template.
      ko: Deployment가 템플릿으로 Pod 3개를 만들었습니다. 이제 템플릿을 고치면 Deployment가 Pod를 교체합니다.

  - id: old-pod
    text:
      en: Apply does not delete an object that you remove from a file, so it left your first Pod running. Delete the Pod `web` in the terminal.
      ko: 파일에서 지운 오브젝트는 적용해도 삭제되지 않습니다. 처음 만든 Pod `web`을 터미널에서 직접 삭제하세요.
    panel: terminal
    visit: deployment/web:9898
    hints:
      - en: Use `kubectl delete pod NAME`. If the Pod is still in a file, remove it there too, or the next Apply brings it back.
        ko: '`kubectl delete pod NAME` 명령을 쓰세요. 파일에 Pod가 남아 있다면 함께 지워야 다음에 적용할 때 다시 생기지 않습니다.'
    check:
      - get: pod/web
        fails: true
        label:
          en: The Pod `web` is gone
          ko: Pod `web`이 없어졌습니다
      - ready: deployment/web
        label:
          en: The Deployment `web` is ready
          ko: Deployment `web`이 준비되었습니다
      - inFiles: [deployment/web]
    solution:
      - run: kubectl apply -f shop/
      - run: kubectl delete pod web --ignore-not-found --wait=false
    after:
      en: That Pod had no owner, so nothing replaces it. Delete one of the other three, and a new one appears.
      ko: 이 Pod는 소유자가 없어서 다시 생기지 않습니다. 나머지 3개 중 하나를 지우면 새 Pod가 생깁니다.
files:
  shop/web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: web
          image: stefanprodan/podinfo:6.14.0
          env:
            - name: PODINFO_UI_MESSAGE
              value: Corner Books
