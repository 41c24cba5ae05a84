id: build-image
title:
  en: Build your own image
  ko: 내 이미지 빌드하기
minutes: 5
domains: [ckad/design]
captions: state
background: chapter-pods/build
about:
  en: Take an image from your computer through a registry to the nodes, and then ship a second version.
  ko: 내 컴퓨터에서 만든 이미지를 레지스트리를 거쳐 노드에서 실행하고, 두 번째 버전도 배포합니다.
start:
  nodes: [name: worker-1, name: worker-2]
  steps:
    # Until the user has built something in a repository, all of its tags count as published.
    - run: echo FROM nginx:1.27 | docker build -t team/shop:v0 - && docker rmi team/shop:v0
    - run: kubectl create deployment shop --image=team/shop:v1 --replicas=0
tasks:
  - id: build
    text:
      en: 'The Dockerfile in the editor starts from nginx and writes the shop’s page. Build an image from its folder, with a name after `-t`: `docker build -t team/shop:v1 lesson`'
      ko: '편집기의 Dockerfile은 nginx 이미지에 쇼핑몰 페이지를 넣습니다. `-t` 뒤에 이미지 이름을, 끝에 Dockerfile이 있는 폴더를 적어 빌드하세요: `docker build -t team/shop:v1 lesson`'
    view: application
    show: image
    subject: Deployment/default/shop
    panel: terminal
    open: lesson/Dockerfile
    check:
      - run: docker images --format '{{.Repository}}:{{.Tag}}' | grep -cx team/shop:v1 || true
        equals: 1
        label:
          en: Your computer has the image `team/shop:v1`
          ko: 내 컴퓨터에 이미지 `team/shop:v1`이 있습니다
        found:
          en: '`docker images` lists no image with this name and tag.'
          ko: '`docker images`에 이 이름과 태그가 없습니다.'
    solution:
      - run: docker build -t team/shop:v1 lesson
    after:
      en: 'The name has three parts: your account at the registry (`team`), the app (`shop`), and a tag (`v1`). So far, the image is only on your computer.'
      ko: 이미지 이름은 레지스트리 계정(`team`), 앱 이름(`shop`), 태그(`v1`)로 이루어집니다. 이미지는 아직 내 컴퓨터에만 있습니다.

  - id: push
    text:
      en: The nodes cannot see your computer, but they can reach the registry. Upload the image with **docker push**, followed by its full name.
      ko: 노드는 내 컴퓨터를 볼 수 없지만 레지스트리에는 접속할 수 있습니다. **docker push** 뒤에 이미지의 전체 이름을 적어 레지스트리에 올리세요.
    view: application
    show: image
    subject: Deployment/default/shop
    panel: terminal
    hints:
      - en: 'Include the tag: `docker push team/shop:v1`'
        ko: '태그까지 적어야 합니다: `docker push team/shop:v1`'
    check:
      - run: docker pull team/shop:v1 >/dev/null 2>&1; echo $?
        equals: 0
        label:
          en: The registry has `team/shop:v1`
          ko: 레지스트리에 `team/shop:v1`이 있습니다
        found:
          en: It has no image with this name and tag.
          ko: 이 이름과 태그로 올라온 이미지가 없습니다.
    solution:
      - run: docker push team/shop:v1
    after:
      en: The registry has a copy, but a node pulls it only when a Pod needs it. This registry is simulated. A real one asks for **docker login** first.
      ko: 레지스트리에 이미지가 올라갔습니다. 노드는 Pod에 필요할 때에야 받아 갑니다. 여기서는 생략했지만, 실제 레지스트리에는 **docker login**으로 먼저 로그인해야 합니다.

  - id: run
    text:
      en: The Deployment `shop` already names your image, but it has 0 replicas. Ask for 2, and watch the nodes’ caches.
      ko: Deployment `shop`에는 이 이미지가 이미 적혀 있지만 레플리카가 0개입니다. 2개로 늘리고 노드의 캐시를 지켜보세요.
    show: image
    subject: Deployment/default/shop
    hints:
      - en: 'Change the number: `kubectl scale deployment shop --replicas=2`'
        ko: '개수를 바꾸세요: `kubectl scale deployment shop --replicas=2`'
    check:
      - get: deployment/shop
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)team/shop[:@]
        label:
          en: '`shop` uses your image'
          ko: '`shop`이 내 이미지를 사용합니다'
      - &ready
        ready: deployment/shop
        jsonpath: '{.spec.replicas}'
        atLeast: 2
        label:
          en: It has 2 ready Pods
          ko: Pod 2개가 준비되었습니다
        found:
          en: It asks for ${{ value }}.
          ko: 레플리카가 ${{ value }}개입니다.
    solution:
      - run: kubectl scale deployment shop --replicas=2
    after:
      en: 'Each node got its own copy and started a container from it. Read your page: `kubectl exec deploy/shop -- curl -s localhost`'
      ko: '노드마다 이미지를 받아 컨테이너를 시작했습니다. 내가 넣은 페이지를 확인해 보세요: `kubectl exec deploy/shop -- curl -s localhost`'

  - id: update
    text:
      en: In the Dockerfile, change `Opening soon` to `Now open`. Build and push it as `team/shop:v2`, and switch the Deployment to that image.
      ko: Dockerfile의 `Opening soon`을 `Now open`으로 고치세요. `team/shop:v2`로 빌드해서 올린 다음, Deployment의 이미지를 바꾸세요.
    open: lesson/Dockerfile
    panel: terminal
    hints:
      - en: The editor saves as you type. After your edit, run `docker build -t team/shop:v2 lesson` and `docker push team/shop:v2`.
        ko: 편집기는 입력하는 대로 저장합니다. 고친 뒤 `docker build -t team/shop:v2 lesson`과 `docker push team/shop:v2`를 실행하세요.
      - en: 'The container is also named `shop`: `kubectl set image deployment/shop shop=team/shop:v2`'
        ko: '컨테이너 이름도 `shop`입니다: `kubectl set image deployment/shop shop=team/shop:v2`'
      - en: If the nodes have already pulled a `v2` with the old page, they keep using it. Repeat the steps with `v3`.
        ko: 이전 페이지가 담긴 `v2`를 노드가 이미 받았다면 계속 그것을 씁니다. `v3`으로 다시 해 보세요.
    check:
      - get: deployment/shop
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)team/shop:v[2-9]
        label:
          en: '`shop` uses the new tag'
          ko: '`shop`이 새 태그를 사용합니다'
      - *ready
      - run: kubectl exec deploy/shop -- curl -s localhost
        matches: (?i)now open
        label:
          en: The page says `Now open`
          ko: 페이지에 `Now open`이 나옵니다
        found:
          en: It says `${{ value }}`.
          ko: 지금 내용은 `${{ value }}`입니다.
    solution:
      - run: sed -i 's/echo .* >/echo "Now open" >/' lesson/Dockerfile
      - run: docker build -t team/shop:v2 lesson
      - run: docker push team/shop:v2
      - run: kubectl set image deployment/shop shop=team/shop:v2
    after:
      en: 'Every change to your code travels this way: build, push, and update the Deployment. Give each build a new tag. Pushing `v1` again would have replaced no Pods, and the nodes would have kept their old copies.'
      ko: 코드를 고칠 때마다 빌드, push, Deployment 수정을 거칩니다. 태그는 빌드마다 새로 붙이세요. `v1`로 다시 올렸다면 Pod는 교체되지 않고, 노드도 예전 이미지를 계속 썼을 것입니다.
    result:
      show: image
      subject: Deployment/default/shop
files:
  lesson/Dockerfile: |
    FROM nginx:1.27
    WORKDIR /usr/share/nginx/html
    RUN echo "Opening soon" > index.html
