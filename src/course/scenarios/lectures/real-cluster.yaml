id: real-cluster
title:
  en: On a real cluster
  ko: 실제 클러스터에서
about:
  en: Run your shop and your blog on kind or minikube, see what differs, and clean up.
  ko: 쇼핑몰과 블로그를 kind나 minikube에서 실행하고, 달라지는 점과 정리 방법을 알아봅니다.
chapters:
  - title: { en: On your computer, ko: 내 컴퓨터에서 }
    start:
      steps:
        - run: kubectl create deployment web --image=stefanprodan/podinfo:6.14.1 --port=9898 --replicas=2
        - run: kubectl expose deployment web --port=80 --target-port=9898
        - run: kubectl create ingress shop --rule='shop.example.com/*=web:80'
        - wait: 15s
    # Commands for the reader's computer are points, which the simulator neither runs nor offers.
    steps:
      - id: start
        kind: title
        figure:
          file: { en: cover, ko: cover-ko }
          alt:
            en: The folders shop and blog are downloaded from Kubarium to your computer, where kubectl applies them to a cluster made by kind or minikube.
            ko: Kubarium에서 shop 폴더와 blog 폴더를 내 컴퓨터로 내려받고, kind나 minikube로 만든 클러스터에 kubectl로 적용합니다.
        text:
          en: How do I run my app on a real cluster?
          ko: 내 앱을 실제 클러스터에서 실행하려면 어떻게 할까요?
        prose:
          en: The files that you wrote are ordinary manifests. Let’s take them to a cluster on your own computer, which costs nothing. Run this article’s commands in your computer’s terminal, not in Kubarium. If you cannot install programs now, read on and come back later. The rest of the course does not depend on it.
          ko: 지금까지 작성한 파일은 표준 매니페스트입니다. 이제 내 컴퓨터에 클러스터를 만들어 실행해 봅니다. 비용은 들지 않습니다. 이 글의 명령은 Kubarium이 아니라 내 컴퓨터의 터미널에서 실행하세요. 지금 프로그램을 설치할 수 없다면 읽어만 두어도 됩니다. 남은 코스에는 지장이 없습니다.

      - id: download
        kind: recap
        text:
          en: Download your files, and install the tools
          ko: 파일을 내려받고 도구를 설치합니다
        prose:
          en: '**kind** and **minikube** each run a small, real cluster inside a container. You need only one of them. kind starts quickly, while minikube installs add-ons with one command.'
          ko: '**kind**와 **minikube**는 컨테이너 안에 작지만 실제로 동작하는 클러스터를 만들어 주는 도구입니다. 둘 중 하나만 있으면 됩니다. kind는 빨리 시작되고, minikube는 명령 하나로 애드온을 설치해 줍니다.'
        points:
          - en: Click **Download my files** at the end of the blog lesson.
            ko: 블로그 수업의 끝에서 **내 파일 내려받기**를 누르세요.
          - en: Unzip the file, and open a terminal in the folder that contains `shop/` and `blog/`.
            ko: 압축을 풀고, `shop/`과 `blog/`가 들어 있는 폴더에서 터미널을 여세요.
          - en: Install Docker, kubectl, and either kind or minikube. On Windows, run `wsl --update` first.
            ko: Docker와 kubectl을 설치하고, kind와 minikube 중 하나를 설치하세요. Windows에서는 먼저 `wsl --update`를 실행하세요.
        reading:
          - text: { en: Install Docker, ko: Docker 설치 }
            url: https://docs.docker.com/get-started/get-docker/
          - text: { en: Install kubectl and kind or minikube, ko: 'kubectl, kind, minikube 설치' }
            url:
              {
                en: https://kubernetes.io/docs/tasks/tools/,
                ko: https://kubernetes.io/ko/docs/tasks/tools/,
              }

      - id: create
        kind: recap
        text:
          en: Create a cluster with kind or minikube
          ko: kind나 minikube로 클러스터를 만듭니다
        prose:
          en: Start Docker, and run one of these two commands. The first run can take several minutes. You get a single node, which runs both the control plane and your Pods. `--cni calico` adds a network plugin, without which minikube ignores the NetworkPolicy that you will write later.
          ko: Docker를 실행한 뒤 두 명령 중 하나를 입력하세요. 처음에는 몇 분 걸릴 수 있습니다. 노드는 1개이며, 컨트롤 플레인과 내 Pod가 함께 실행됩니다. `--cni calico`는 네트워크 플러그인인 Calico를 설치합니다. 이것이 없으면 minikube는 나중에 작성할 NetworkPolicy를 무시합니다.
        points:
          - '`kind create cluster`'
          - '`minikube start --cni calico`'

      - id: context
        kind: recap
        text:
          en: Check the context before you apply
          ko: 적용하기 전에 컨텍스트를 확인합니다
        prose:
          en: kubectl may know several clusters, including your company’s. The current **context** decides which one gets your commands, and a real cluster has no Undo.
          ko: kubectl에는 회사 클러스터를 비롯해 여러 클러스터가 등록되어 있을 수 있습니다. 명령이 어디로 갈지는 현재 **컨텍스트**가 정합니다. 실제 클러스터에는 실행 취소가 없습니다.
        points:
          - '`kubectl config current-context`'
          - en: Continue only if it prints `kind-kind` or `minikube`. Otherwise, switch with `kubectl config use-context NAME`.
            ko: '`kind-kind`나 `minikube`가 나올 때만 계속하세요. 다른 이름이면 `kubectl config use-context NAME`으로 바꾸세요.'

      - id: apply
        kind: recap
        text:
          en: Apply the folder, and wait for the images
          ko: 폴더를 적용하고 이미지 다운로드를 기다립니다
        prose:
          en: This time the node really downloads the images, so Pods can stay in ContainerCreating for minutes. If you see ImagePullBackOff, read the events in `kubectl describe pod`. Docker Hub limits anonymous pulls for each IP address, and a classroom often shares one.
          ko: 이번에는 노드가 이미지를 실제로 내려받으므로 Pod가 몇 분 동안 ContainerCreating에 머물 수 있습니다. ImagePullBackOff가 나오면 `kubectl describe pod`로 이벤트를 확인하세요. Docker Hub는 익명 다운로드 횟수를 IP 주소별로 제한하는데, 강의실에서는 흔히 주소 하나를 함께 씁니다.
        points:
          - '`kubectl apply -f shop/`'
          - '`kubectl rollout status deployment/web`'

      - id: open
        kind: recap
        text:
          en: Open your shop and your blog
          ko: 쇼핑몰과 블로그를 엽니다
        prose:
          en: The real pages look different from ours. The shop shows your message with podinfo’s mascot, and the blog is the whole of WordPress, with a login and themes. As here, its posts are lost with the database’s container unless you added a claim. A port-forward stays with one Pod, so start it again after a rollout.
          ko: 실제 페이지는 여기서 본 것과 다릅니다. 쇼핑몰에는 내 메시지와 함께 podinfo의 마스코트가 나오고, 블로그에는 로그인과 테마까지 갖춘 WordPress가 나옵니다. PVC가 없으면 여기서처럼 데이터베이스 컨테이너와 함께 글도 사라집니다. 포트 포워딩은 Pod 1개에 연결되므로 롤아웃 뒤에는 다시 실행하세요.
        points:
          - '`kubectl port-forward service/web 8081:80`'
          - en: Open `http://localhost:8081`, and press Ctrl+C in the terminal when you are done.
            ko: '`http://localhost:8081`을 열어 보고, 다 보았으면 터미널에서 Ctrl+C를 누르세요.'
          - '`kubectl apply -f blog/`'
          - en: Once the blog’s Pods are ready, run this with your Service’s name and port, and open `http://localhost:8082`.
            ko: 블로그의 Pod가 준비되면 내 Service의 이름과 포트로 다음 명령을 실행하고 `http://localhost:8082`를 여세요.
          - '`kubectl port-forward service/blog 8082:80`'

      - id: no-controller
        kind: tour
        view: application
        do:
          - run: kubectl get ingress
        output: { columns: [NAME, CLASS, HOSTS, ADDRESS] }
        until: { get: ingress/shop, cel: '!has(object.status.loadBalancer.ingress)' }
        text:
          en: '**A new cluster has no Ingress controller.** Your Ingress gets no address.'
          ko: '**새 클러스터에는 Ingress 컨트롤러가 없습니다.** Ingress에 주소가 생기지 않습니다.'
        prose:
          en: 'This simulated cluster has no controller either: the Pods are ready, but ADDRESS is empty. In the lessons, the controller was ingress-nginx. That project is retired, so you will install another one. If your files say `ingressClassName: nginx`, remove that line. An Ingress without a class gets the cluster’s default class.'
          ko: '그림의 시뮬레이션도 같은 상황입니다. Pod는 준비되었지만 ADDRESS가 비어 있습니다. 수업에서 쓴 컨트롤러인 ingress-nginx는 개발이 종료되었으므로 다른 것을 설치합니다. 파일에 `ingressClassName: nginx`가 있다면 그 줄을 지우세요. 클래스를 적지 않은 Ingress에는 클러스터의 기본 클래스가 지정됩니다.'

      - id: controller
        kind: recap
        recalls: no-controller
        text:
          en: Add a controller to kind or minikube
          ko: kind나 minikube에 컨트롤러를 추가합니다
        prose:
          en: Use a second terminal, and leave it open. On Windows, open it as an administrator. On macOS and in WSL, put `sudo` before `cloud-provider-kind`.
          ko: 터미널을 하나 더 열어 실행하고 그대로 두세요. Windows에서는 터미널을 관리자 권한으로 열고, macOS와 WSL에서는 `cloud-provider-kind` 앞에 `sudo`를 붙이세요.
        points:
          - en: 'With kind, install and run cloud-provider-kind:'
            ko: kind에서는 cloud-provider-kind를 설치하고 실행하세요.
          - '`cloud-provider-kind`'
          - en: 'With minikube 1.39 or later, enable Traefik:'
            ko: minikube 1.39 이상에서는 Traefik을 켜세요.
          - '`minikube addons enable traefik`'
          - '`minikube tunnel`'
        reading:
          - text: { en: Install cloud-provider-kind, ko: cloud-provider-kind 설치 }
            url: https://github.com/kubernetes-sigs/cloud-provider-kind/releases
          - text: { en: Traefik on minikube, ko: minikube의 Traefik }
            url: https://minikube.sigs.k8s.io/docs/handbook/addons/traefik/

      - id: address
        kind: recap
        text:
          en: Create each Ingress again, and call its address
          ko: Ingress를 다시 만들고 그 주소를 호출합니다
        prose:
          en: The default class is filled in only when an Ingress is created. Run these in the first terminal, with your own Ingresses’ names. Replace ADDRESS with the one that kubectl shows, which can take a minute. `shop.example.com` does not resolve to your computer, so curl sends it in a header, and prints your message as JSON. On Windows, type `curl.exe`.
          ko: 기본 클래스는 Ingress를 만들 때만 채워지므로 지우고 다시 만듭니다. 첫 번째 터미널에서 내 Ingress의 이름으로 실행하세요. 실제 DNS에서는 `shop.example.com`이 내 컴퓨터를 가리키지 않습니다. 이 이름은 헤더로 보내고, ADDRESS 자리에는 kubectl이 보여 준 주소를 적으세요. 주소가 나오기까지 1분쯤 걸릴 수 있고, 응답은 JSON으로 옵니다. Windows에서는 `curl.exe`로 입력하세요.
        points:
          - '`kubectl delete ingress shop blog`'
          - '`kubectl apply -f shop/ -f blog/`'
          - '`kubectl get ingress`'
          - '`curl -H "Host: shop.example.com" http://ADDRESS`'

      - id: later
        kind: recap
        text:
          en: What your shop will need later
          ko: 나중에 쇼핑몰에 더 필요한 것
        prose:
          en: Later lessons add an autoscaler, a volume, and a NetworkPolicy, which limits who may connect to a Pod. You can download your files again after each one. The API server accepts these objects even if nothing in the cluster acts on them.
          ko: 뒤의 수업에서는 오토스케일러와 볼륨, Pod에 접속할 상대를 제한하는 NetworkPolicy를 추가합니다. 수업을 마칠 때마다 파일을 다시 내려받을 수 있습니다. 이런 오브젝트는 처리할 구성 요소가 없어도 오류 없이 만들어지니 주의하세요.
        points:
          - en: Volumes need no setup. NetworkPolicies work on kind 0.24 or later, and on minikube with Calico.
            ko: 볼륨은 따로 준비할 것이 없습니다. NetworkPolicy는 kind 0.24 이상, 또는 Calico를 켠 minikube에서 동작합니다.
          - en: 'The autoscaler needs metrics-server. On kind, install it, and add `--kubelet-insecure-tls` to its container’s `args` (only for practice). On minikube, run:'
            ko: 오토스케일러에는 metrics-server가 필요합니다. kind에서는 설치한 뒤 컨테이너의 `args`에 연습용 옵션인 `--kubelet-insecure-tls`를 추가하고, minikube에서는 다음 명령을 실행하세요.
          - '`minikube addons enable metrics-server`'
        reading:
          - text: { en: Install metrics-server, ko: metrics-server 설치 }
            url: https://github.com/kubernetes-sigs/metrics-server

      - id: clean-up
        kind: recap
        text:
          en: Delete the kind or minikube cluster
          ko: 다 쓴 kind나 minikube 클러스터는 정리합니다
        prose:
          en: The cluster keeps using memory after you close the terminal. Press Ctrl+C wherever a command is still running, and then run the line for your tool. It deletes the cluster with all its data. Your files stay, so you can create both apps again.
          ko: 터미널을 닫아도 클러스터는 계속 메모리를 씁니다. 실행 중인 명령을 Ctrl+C로 끝낸 뒤, 사용한 도구에 맞는 명령을 실행하세요. 클러스터와 그 안의 데이터가 모두 삭제됩니다. 파일은 남으므로 두 앱은 언제든 다시 만들 수 있습니다.
        points:
          - '`kind delete cluster`'
          - '`minikube delete`'

      - id: tested
        kind: recap
        text:
          en: What we tested, and what we could not
          ko: 확인한 것과 확인하지 못한 것
        prose:
          en: If a step behaves differently on your computer, trust the tool’s own documentation. To find the cause, use `kubectl get`, `describe`, and `logs`, just as you did here.
          ko: 내 컴퓨터에서 결과가 다르면 해당 도구의 문서를 따르세요. 원인은 여기서 하던 대로 `kubectl get`, `describe`, `logs`로 찾으면 됩니다.
        points:
          - en: A real API server accepted our reference files for both apps.
            ko: 실제 API 서버가 두 앱의 기준 파일을 받아들이는 것을 확인했습니다.
          - en: '**We did not run kind, minikube, their add-ons, or the images.** Those steps are based on documentation.'
            ko: '**kind와 minikube, 애드온, 이미지는 직접 실행해 보지 못했습니다.** 해당 단계는 문서를 바탕으로 썼습니다.'
files:
  cover: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-anchor="middle" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .folder { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <rect class="card" x="0" y="4" width="140" height="62" rx="12"/>
      <text x="70" y="30">Kubarium</text><text class="dim" x="70" y="52">in a browser</text>
      <rect class="card" x="0" y="96" width="464" height="212" rx="12"/><text class="dim" x="232" y="123">your computer</text>
      <path class="wire" d="M70 66v80m-6 -7l6 7l6 -7"/>
      <path class="folder" d="M22 158h34l8 8h54v48h-96zM22 228h34l8 8h54v48h-96z"/>
      <text x="70" y="196">shop/</text><text x="70" y="266">blog/</text>
      <text class="blue" x="184" y="210">kubectl apply</text><path class="wire" d="M130 224h108m-7 -6l7 6l-7 6"/>
      <rect class="water" x="250" y="140" width="198" height="152" rx="10"/><text x="349" y="167">kind or minikube</text>
      <rect class="running" x="266" y="182" width="166" height="42" rx="8"/><text x="349" y="209">your shop</text>
      <rect class="running" x="266" y="234" width="166" height="42" rx="8"/><text x="349" y="261">your blog</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-anchor="middle" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .folder { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <rect class="card" x="0" y="4" width="140" height="62" rx="12"/>
      <text x="70" y="30">Kubarium</text><text class="dim" x="70" y="52">브라우저</text>
      <rect class="card" x="0" y="96" width="464" height="212" rx="12"/><text class="dim" x="232" y="123">내 컴퓨터</text>
      <path class="wire" d="M70 66v80m-6 -7l6 7l6 -7"/>
      <path class="folder" d="M22 158h34l8 8h54v48h-96zM22 228h34l8 8h54v48h-96z"/>
      <text x="70" y="196">shop/</text><text x="70" y="266">blog/</text>
      <text class="blue" x="184" y="210">kubectl apply</text><path class="wire" d="M130 224h108m-7 -6l7 6l-7 6"/>
      <rect class="water" x="250" y="140" width="198" height="152" rx="10"/><text x="349" y="167">kind 또는 minikube</text>
      <rect class="running" x="266" y="182" width="166" height="42" rx="8"/><text x="349" y="209">내 쇼핑몰</text>
      <rect class="running" x="266" y="234" width="166" height="42" rx="8"/><text x="349" y="261">내 블로그</text>
    </svg>
