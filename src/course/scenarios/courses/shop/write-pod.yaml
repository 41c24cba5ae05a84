id: write-pod
title:
  en: Write a Pod
  ko: Pod 작성하기
minutes: 6
domains: [kcna/fundamentals, ckad/design]
background: chapter-pods/manifest
about:
  en: Start your own shop from a blank file. It grows with each chapter.
  ko: 빈 파일에서 내 쇼핑몰을 시작합니다. 이 쇼핑몰을 장마다 키워 나갑니다.
captions: state
project: shop
tasks:
  - id: pod
    text:
      en: Your shop starts as one Pod. Write it like this example, with the name `web` and the image `stefanprodan/podinfo:6.14.0`. Then press **Apply**. In YAML, a space follows each colon, two spaces indent a field, and `-` starts a list item. Type the spaces yourself, or let the editor indent.
      ko: 쇼핑몰은 Pod 하나로 시작합니다. 예시를 참고해 이름이 `web`, 이미지가 `stefanprodan/podinfo:6.14.0`인 Pod를 작성하고 **적용**을 누르세요. YAML에서는 콜론 뒤를 1칸 띄우고, 하위 필드는 2칸 들여 쓰고, 목록 항목은 `-`로 시작합니다. 들여쓰기는 직접 입력해도, 편집기에 맡겨도 됩니다.
    example: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: news
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
    files:
      shop/web.yaml: ''
    view: application
    open: shop/web.yaml
    visit: pod/web:9898
    hints:
      - en: The `name` under `metadata` is the Pod’s. The one under `containers` is the container’s, and you can choose it.
        ko: '`metadata` 아래의 `name`이 Pod 이름입니다. `containers` 아래의 `name`은 컨테이너 이름이며 자유롭게 정해도 됩니다.'
      - en: '`image` starts in the same column as the `name` above it. YAML is case-sensitive, as in `apiVersion` and `Pod`.'
        ko: '`image`는 바로 위의 `name`과 같은 열에서 시작합니다. `apiVersion`, `Pod`처럼 대소문자도 정확히 써야 합니다.'
    check:
      - ready: pod/web
        jsonpath: '{.spec.containers[*].image}'
        contains: stefanprodan/podinfo:6.14.0
        label:
          en: The Pod `web` runs podinfo 6.14.0
          ko: Pod `web`이 podinfo 6.14.0을 실행합니다
        found:
          en: Its image is `${{ value }}`.
          ko: 이미지는 `${{ value }}`입니다.
      - inFiles: [pod/web]
    writes:
      shop/web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web
        spec:
          containers:
            - name: web
              image: stefanprodan/podinfo:6.14.0
    solution:
      - run: kubectl apply -f shop/
    after:
      en: The Browser shows your Pod’s page. podinfo is a small web app that stands in for your shop’s code. So far, it greets visitors with its own name.
      ko: 브라우저에 Pod의 페이지가 열렸습니다. podinfo는 쇼핑몰 코드를 대신할 작은 웹 앱입니다. 아직은 자기 이름으로 인사합니다.

  - id: name
    text:
      en: Choose a name for your shop, and put it in the environment variable `PODINFO_UI_MESSAGE`. An existing Pod’s variables cannot change, so Apply alone is rejected. Run `kubectl delete pod web` first.
      ko: 쇼핑몰 이름을 정해 환경 변수 `PODINFO_UI_MESSAGE`에 넣으세요. 이미 만든 Pod의 환경 변수는 바꿀 수 없어서 그냥 적용하면 거부됩니다. `kubectl delete pod web` 명령으로 먼저 삭제한 뒤 적용하세요.
    example: |
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
            env:
              - name: TITLE
                value: Morning News
    open: shop/web.yaml
    visit: pod/web:9898
    hints:
      - en: '`env` belongs to the container, so it lines up with `image`. The variable goes in `name`, and your shop’s name in `value`.'
        ko: '`env`는 컨테이너의 필드이므로 `image`와 열을 맞춥니다. `name`에는 변수 이름을, `value`에는 쇼핑몰 이름을 적습니다.'
      - en: Put quotes around a value that is a number, or that contains `:` or `#`.
        ko: 값이 숫자이거나 값에 `:`, `#` 문자가 있으면 따옴표로 감싸세요.
    check:
      - request: pod/web:9898
        cel: ok && output.contains('"message"') && !output.contains('greetings from podinfo')
        equals: 'true'
        label:
          en: The page shows your shop’s name
          ko: 페이지에 쇼핑몰 이름이 나옵니다
        found:
          en: '`PODINFO_UI_MESSAGE` is not set in the container.'
          ko: 컨테이너에 `PODINFO_UI_MESSAGE` 값이 없습니다.
      - inFiles: [pod/web]
    writes:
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
    solution:
      - run: kubectl delete pod web --ignore-not-found --wait=false
      - wait: 5s
      - run: kubectl apply -f shop/
    after:
      en: Your shop is open. Your file is kept for the next chapter, where a Deployment takes over the job of replacing Pods.
      ko: 쇼핑몰이 문을 열었습니다. 이 파일은 다음 장에서 이어서 씁니다. 그때부터는 Deployment가 Pod를 대신 교체해 줍니다.
