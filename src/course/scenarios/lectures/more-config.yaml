id: more-config
title:
  en: Private images, chart repositories, and Kustomize
  ko: 비공개 이미지, 차트 저장소, Kustomize
about:
  en: Where images and charts come from, and an alternative to Helm.
  ko: 이미지와 차트를 받아 오는 방법과 Helm의 대안을 알아봅니다.
chapters:
  - title: { en: Images, ko: 이미지 }
    start: { cluster: small }
    steps:
      - id: pull-secret
        kind: tour
        show: image
        subject: Pod/default/pay
        yaml: { lines: [7] }
        do:
          - run: echo FROM nginx:1.27 | docker build -t team/private:v1 - && docker login -u me -p example && docker push team/private:v1
          - run: kubectl create secret docker-registry regcred --docker-username=me --docker-password=example
          - apply: pay
        until: { ready: pod/pay }
        text:
          en: '**A private registry needs a Secret too.** The Pod lists it under `imagePullSecrets`.'
          ko: '**비공개(프라이빗) 레지스트리에도 Secret이 필요합니다.** Pod의 `imagePullSecrets`에 적습니다.'
        prose:
          en: The shop’s payment code is in a private registry, drawn with a lock. `docker login` unlocks it only for your own computer. So we store the login in `regcred`, a Secret made with `kubectl create secret docker-registry`, and list it under the Pod’s `imagePullSecrets`. The kubelet uses it to pull the image, and the container never sees it.
          ko: 결제 프로그램의 이미지는 자물쇠가 그려진 비공개 레지스트리에 있습니다. `docker login`은 내 컴퓨터에만 적용되므로, `kubectl create secret docker-registry`로 로그인 정보를 `regcred`에 담고, Pod의 `imagePullSecrets`에 그 이름을 적었습니다. 이 Secret은 kubelet이 이미지를 받을 때만 쓰고 컨테이너에는 전달하지 않습니다.

      - id: digest
        kind: figure
        takes: 30s
        figure:
          file: { en: digest-en, ko: digest-ko }
          alt:
            en: The tag 1.27 moves from the image with the digest 6965 to a new build with the digest c41f.
            ko: 태그 1.27이 다이제스트가 6965인 이미지를 떠나 다이제스트가 c41f인 새 빌드로 옮겨 갑니다.
        text:
          en: '**A digest identifies exactly one image.** A tag can move to another build.'
          ko: '**다이제스트는 이미지의 지문입니다.** 태그는 다른 빌드로 옮겨 붙을 수 있습니다.'
        prose:
          en: The four characters on a crate are the start of its **digest**, a fingerprint of its content. Suppose that the publisher fixes a bug and builds `1.27` again. The new image has a different digest, and the tag moves over to it. To avoid that confusion with your own images, give every build a new tag.
          ko: 상자의 네 글자는 내용으로 계산한 지문인 **다이제스트**의 앞부분입니다. 만든 쪽에서 버그를 고쳐 `1.27`을 다시 빌드했다고 해 봅시다. 다이제스트가 다른 새 이미지가 생기고, 태그는 그쪽으로 옮겨 붙습니다. 내 이미지에는 헷갈리지 않도록 빌드마다 새 태그를 붙이세요.

  - title: { en: Charts and overlays, ko: 차트와 오버레이 }
    start: { cluster: small }
    steps:
      - id: repository
        kind: do
        view: terminal
        lines: [6]
        do:
          - run: |-
              helm repo add example https://charts.example.com &&
                helm search repo nginx --versions
        until:
          run: helm show chart nginx --repo https://charts.example.com --version 1.1.0
          matches: 'appVersion: .?1\.28'
        text:
          en: '**A chart repository offers other people’s charts.** The chart and its app have separate versions.'
          ko: '**공개된 차트는 차트 저장소에서 받습니다.** 차트 버전과 앱 버전은 별개입니다.'
        prose:
          en: 'For common software, someone has already published a chart in a **repository**. We add a fictional one, which exists only in Kubarium, and search it. Compare the versions: `CHART VERSION` numbers the templates, and `APP VERSION` is the nginx that they install. Helm’s `--version` option takes the first.'
          ko: 널리 쓰는 소프트웨어는 이미 **저장소**에 차트가 공개되어 있습니다. Kubarium에만 있는 가상의 저장소를 추가하고 검색해 보았습니다. 두 버전을 비교해 보세요. `CHART VERSION`은 템플릿의 버전, `APP VERSION`은 설치되는 nginx의 버전입니다. `--version` 옵션에는 차트 버전을 적습니다.

      - id: kustomize
        kind: file
        file: kustomization
        lines: [1, 2, 3, 6]
        remarks:
          1: { en: the shared manifests, ko: 공통 매니페스트 }
          3: { en: change the names, ko: 이름 바꾸기 }
          6: { en: change the number, ko: 개수 바꾸기 }
        until:
          run: |-
            mkdir base live
            kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > base/web.yaml
            echo 'resources: [web.yaml]' > base/kustomization.yaml
            echo '{resources: [../base], namePrefix: live-, replicas: [{name: web, count: 2}]}' > live/kustomization.yaml
            kubectl kustomize live
          matches: '(?s)name: live-web.*replicas: 2'
        text:
          en: '**Helm or Kustomize?** Kustomize changes plain manifests, without templates.'
          ko: '**Helm 대신 Kustomize를 쓰기도 합니다.** 템플릿을 쓰지 않고, 달라지는 부분만 적습니다.'
        prose:
          en: '**Kustomize** adapts an app to each environment without Helm’s templates, and is built into kubectl as `kubectl apply -k`. You keep ordinary manifests in a **base**, and list each environment’s changes in an **overlay** like this one: a prefix for names, and two replicas. It keeps no releases or history. It suits your own apps, while charts suit apps that others install.'
          ko: '**Kustomize**(커스터마이즈)는 Helm과 달리 템플릿 없이 앱을 환경에 맞춥니다. kubectl에 들어 있어 `kubectl apply -k`로 씁니다. 평범한 매니페스트를 **베이스**에 두고, 환경마다 다른 점만 이런 **오버레이**에 적습니다. 여기서는 이름의 접두사와 레플리카 수입니다. 릴리스나 이력은 남기지 않습니다. 우리 팀 앱에는 Kustomize가, 다른 사람이 설치할 앱에는 차트가 편합니다.'

files:
  pay: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: pay
    spec:
      imagePullSecrets:
        - name: regcred
      containers:
        - name: pay
          image: team/private:v1
  kustomization: |
    resources:
      - ../base
    namePrefix: live-
    replicas:
      - name: web
        count: 2
  digest-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-anchor="middle" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --paper: #fbe6b8; --amber: #8a5a00 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --paper: #45351a; --amber: #e5b454 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .tag { fill: var(--paper); stroke: var(--amber) }
        .gone { fill: none; stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .ribs { stroke: var(--panel); stroke-width: 2; opacity: 0.5 }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
      </style>
      <rect class="card" x="0" y="76" width="216" height="228" rx="12"/><text x="108" y="280" font-size="18">Earlier build</text>
      <path class="gone" d="M58 120l18-20h78v40H76z"/><text class="dim" x="114" y="127" font-size="20">1.27</text>
      <rect class="dim" x="24" y="160" width="168" height="86" rx="6"/><path class="ribs" d="M36 172v62m9 0v-62m126 0v62m9 0v-62"/>
      <text class="panel" x="108" y="190">digest</text><text class="panel" x="108" y="226" font-size="30">6965</text>
      <rect class="card" x="248" y="76" width="216" height="228" rx="12"/><text x="356" y="280" font-size="18">New build</text>
      <path class="tag" d="M306 120l18-20h78v40h-78zM324 120l-16 40"/><circle class="tag" cx="324" cy="120" r="3"/><text x="364" y="127" font-size="20">1.27</text>
      <rect class="blue" x="272" y="160" width="168" height="86" rx="6"/><path class="ribs" d="M284 172v62m9 0v-62m126 0v62m9 0v-62"/>
      <text class="panel" x="356" y="190">digest</text><text class="panel" x="356" y="226" font-size="30">c41f</text>
      <path class="wire" d="M108 94V60q0-16 16-16H340q16 0 16 16V94m-6-7 6 7 6-7"/><text class="blue" x="232" y="31" font-size="18">The tag moves</text>
    </svg>
  digest-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-anchor="middle" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --paper: #fbe6b8; --amber: #8a5a00 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --paper: #45351a; --amber: #e5b454 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .tag { fill: var(--paper); stroke: var(--amber) }
        .gone { fill: none; stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .ribs { stroke: var(--panel); stroke-width: 2; opacity: 0.5 }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
      </style>
      <rect class="card" x="0" y="76" width="216" height="228" rx="12"/><text x="108" y="280" font-size="18">이전 빌드</text>
      <path class="gone" d="M58 120l18-20h78v40H76z"/><text class="dim" x="114" y="127" font-size="20">1.27</text>
      <rect class="dim" x="24" y="160" width="168" height="86" rx="6"/><path class="ribs" d="M36 172v62m9 0v-62m126 0v62m9 0v-62"/>
      <text class="panel" x="108" y="190">다이제스트</text><text class="panel" x="108" y="226" font-size="30">6965</text>
      <rect class="card" x="248" y="76" width="216" height="228" rx="12"/><text x="356" y="280" font-size="18">새 빌드</text>
      <path class="tag" d="M306 120l18-20h78v40h-78zM324 120l-16 40"/><circle class="tag" cx="324" cy="120" r="3"/><text x="364" y="127" font-size="20">1.27</text>
      <rect class="blue" x="272" y="160" width="168" height="86" rx="6"/><path class="ribs" d="M284 172v62m9 0v-62m126 0v62m9 0v-62"/>
      <text class="panel" x="356" y="190">다이제스트</text><text class="panel" x="356" y="226" font-size="30">c41f</text>
      <path class="wire" d="M108 94V60q0-16 16-16H340q16 0 16 16V94m-6-7 6 7 6-7"/><text class="blue" x="232" y="31" font-size="18">태그가 옮겨 갑니다</text>
    </svg>
