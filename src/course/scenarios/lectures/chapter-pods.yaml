id: chapter-pods
title:
  en: From a file to a process
  ko: 파일이 프로세스가 되기까지
about:
  en: Which components start a Pod, where its image comes from, and what to read when it fails.
  ko: 어떤 구성 요소가 Pod를 시작하는지, 이미지는 어디서 오는지, 실패하면 무엇을 봐야 하는지 알아봅니다.
chapters:
  - title: { en: After Apply, ko: 적용 이후 }
    parts: []
    start:
      nodes: [name: worker-1, name: worker-2]
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: What happens when I press Apply?
          ko: 적용을 누르면 무슨 일이 일어날까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A path leads from the file web.yaml, past three question marks, to a running Pod on a node.
            ko: web.yaml 파일에서 출발한 길이 물음표 3개를 지나 노드에서 실행 중인 Pod에 닿습니다.
        prose:
          en: You apply a few lines of text, and seconds later your shop is running on another machine. Each question mark in the picture is a program that helps along the way. Once you know them, you can tell where a Pod got stuck.
          ko: 몇 줄짜리 파일을 적용했을 뿐인데 잠시 뒤 다른 머신에서 쇼핑몰이 실행됩니다. 그림의 물음표마다 일을 넘겨받는 프로그램이 하나씩 있습니다. 이들을 알고 나면 Pod가 뜨지 않을 때 어디서 막혔는지 찾을 수 있습니다.

      - id: manifest
        kind: file
        file: web
        lines: [1, 2, 3, 5]
        remarks:
          1: { en: the format’s version, ko: 형식의 버전 }
          2: { en: what it is, ko: 종류 }
          3: { en: what it is called, ko: 이름 }
          5: { en: what you want, ko: 원하는 상태 }
        until: { run: kubectl explain pod, matches: (?s)apiVersion.*kind.*metadata.*spec }
        text:
          en: '**A YAML manifest describes what you want.** This one asks for a Pod named `web`.'
          ko: '**원하는 것을 YAML 매니페스트에 적습니다.** `web`이라는 Pod를 요청하는 파일입니다.'
        prose:
          en: 'This file, a **manifest**, describes one **object**: a Pod named `web`. Its format is YAML. A field is `name: value`, two spaces indent what belongs to the field above, and a dash starts a list item. Most manifests have the four highlighted fields.'
          ko: 'Pod나 Deployment 같은 **오브젝트**를 적은 파일을 **매니페스트**라고 합니다. 형식은 YAML입니다. 필드는 `이름: 값`으로 적고, 하위 필드는 공백 2칸으로 들여 쓰며, 목록의 항목은 `-`로 시작합니다. 강조된 네 필드는 거의 모든 매니페스트에 나옵니다.'
        try:
          text:
            en: '**Apply this file, and see which worker gets the Pod.** Press **Apply** below the editor.'
            ko: '**이 파일을 적용해서 Pod가 어느 워커에 생기는지 보세요.** 편집기 아래의 **적용**을 누르면 됩니다.'
          until: { ready: pods }
          after:
            en: Your Pod is running, though the file names no machine. Three programs passed it along. Let’s watch again, in slow motion.
            ko: 파일에 머신을 적지 않았는데도 Pod가 실행되었습니다. 그사이 프로그램 3개를 거쳤습니다. 느린 화면으로 다시 보겠습니다.

      - id: created
        kind: question
        takes: 90s
        parts: [kube-apiserver, etcd]
        do:
          - apply: web
        output: true
        hop: store
        observe:
          {
            get: pod/web,
            cel: "!has(object.spec.nodeName) ? 'stored' : object.status.phase == 'Running' ? 'running' : 'starting'",
          }
        text:
          en: kubectl prints “created”. How far has the Pod come?
          ko: kubectl에 “created”가 나온 순간, Pod는 어디까지 와 있을까요?
        prose:
          en: The Apply button does the same as `kubectl apply`. It sends the manifest to the **API server** (`kube-apiserver`), the cluster’s front door, which checks every request. We start with empty workers, apply the file, and stop the clock just as the API server responds.
          ko: 적용 버튼은 `kubectl apply`와 같습니다. 매니페스트를 클러스터의 접수창구인 **API 서버**(`kube-apiserver`)에 보내 검사를 받습니다. 워커가 빈 상태에서 파일을 적용하고, API 서버가 응답하는 순간에 시간을 멈춰 보겠습니다.
        options:
          - { value: stored, text: { en: It is only stored, ko: 저장만 됨 } }
          - { value: starting, text: { en: A node is starting it, ko: 노드에서 시작 중 } }
          - { value: running, text: { en: It is running, ko: 실행 중 } }
        after:
          en: “Created” means that the API server has stored the object.
          ko: “created”는 API 서버가 오브젝트를 저장했다는 뜻입니다.
        explanation:
          en: 'The highlighted message is all that it took: the API server wrote `web` to its database, etcd. The workers are still empty, and the Pod does not even have a node. Such a Pod is **Pending**: accepted, but not started.'
          ko: 그사이 일어난 일은 강조된 메시지가 전부입니다. API 서버가 `web`을 데이터베이스(etcd)에 기록했을 뿐, 워커는 여전히 비어 있고 노드도 정해지지 않았습니다. 접수만 되고 시작되지 않은 이 상태가 **Pending**입니다.

      - id: scheduler
        kind: tour
        parts: [kube-apiserver, kube-scheduler]
        do:
          - wait: 10s
        hop: bind
        until:
          {
            run: kubectl describe pod web,
            matches: default-scheduler +Successfully assigned default/web to worker-1,
          }
        text:
          en: '**The scheduler picks the node.** The API server only records its choice.'
          ko: '**노드는 스케줄러가 고릅니다.** API 서버는 그 결정을 기록할 뿐입니다.'
        prose:
          en: Another program, the **scheduler**, watches the API server for Pods that have no node. It finds ours and picks `worker-1`, which has enough room. The highlighted message takes that choice back to the API server, which writes it into the Pod. If no node fits, the Pod stays Pending.
          ko: '**스케줄러**는 노드가 없는 Pod가 생기는지 API 서버를 지켜보는 프로그램입니다. `web`을 발견하고 자리가 넉넉한 `worker-1`을 골랐습니다. 강조된 메시지는 이 노드를 Pod에 적어 달라고 API 서버에 보내는 요청입니다. 맞는 노드가 없으면 Pod는 Pending으로 남습니다.'

      - id: kubelet
        kind: tour
        parts: [kubelet, containerd, kube-apiserver]
        hop: running
        until:
          { run: kubectl describe pod web, matches: '(?s)Status: +Running.*Started .* kubelet' }
        text:
          en: '**The kubelet starts the Pod on its node.** Only then is the Pod Running.'
          ko: '**그 노드의 kubelet이 Pod를 시작합니다.** 그러고 나서야 Running이 됩니다.'
        prose:
          en: Every node has an agent, the **kubelet**, which watches for Pods with its node’s name. This one found `web`, and told the container runtime, which does Docker’s job here, to fetch the image and start it. The highlighted message reports that to the API server. Only now does `kubectl get pods` say Running.
          ko: 노드마다 있는 **kubelet**은 자기 노드에 배정된 Pod를 돌보는 관리인입니다. `web`을 맡은 kubelet은 노드에서 Docker 역할을 하는 컨테이너 런타임을 시켜 이미지를 받고 프로세스를 시작했습니다. 강조된 메시지로 API 서버에 보고하고 나면 비로소 `kubectl get pods`에 Running이 나옵니다.

  - title: { en: When a program exits, ko: 프로그램이 끝나면 }
    start:
      cluster: small
      steps:
        - apply: with-cache
        - wait: 15s
    steps:
      - id: restart
        kind: question
        takes: 90s
        inside: Pod/default/web
        let:
          ip: { get: pod/web, jsonpath: '{.status.podIP}' }
        do:
          - run: kubectl exec web -c nginx -- sh -c 'kill 1'
          - wait: 5s
        until: { ready: pod/web, cel: object.status.podIP == vars.ip }
        observe:
          {
            get: pod/web,
            cel: 'object.status.containerStatuses.filter(c, c.restartCount == 1).size()',
          }
        text:
          en: The process in one container exits. What is restarted?
          ko: 한 컨테이너의 프로세스가 끝나면 무엇이 재시작될까요?
        prose:
          en: This Pod has two containers, `nginx` and `cache`, and no Deployment to look after it. A container lives as long as its **main process**, the program named in its image or in the manifest’s `command`. Let’s end the main process of `nginx`.
          ko: 이번 Pod에는 `nginx`와 `cache`, 컨테이너 2개가 있고 돌봐 줄 Deployment는 없습니다. 컨테이너는 처음 실행한 프로그램인 **메인 프로세스**가 끝나면 함께 끝납니다. 어떤 프로그램인지는 이미지나 매니페스트의 `command`가 정합니다. `nginx`의 메인 프로세스를 종료해 보겠습니다.
        options:
          - { value: 0, text: { en: Nothing, ko: 재시작 없음 } }
          - { value: 1, text: { en: That container, ko: 그 컨테이너만 } }
          - { value: 2, text: { en: The whole Pod, ko: Pod 전체 } }
        after:
          en: The kubelet restarts that container, inside the same Pod.
          ko: kubelet이 같은 Pod 안에서 그 컨테이너만 재시작합니다.
        explanation:
          en: '`nginx` shows one restart, and `cache` shows none. The kubelet follows the Pod’s **restartPolicy**. The default, `Always`, restarts a container no matter why it exited.'
          ko: '`nginx`만 1번 재시작되었고 `cache`는 그대로입니다. kubelet은 Pod의 재시작 정책인 **restartPolicy**를 따릅니다. 기본값 `Always`는 끝난 이유를 가리지 않고 재시작합니다.'

      - id: crash-loop
        kind: do
        view: application
        show: time
        subject: Pod/default/db
        do:
          - run: kubectl run db --image=postgres:17
          - wait: 70s
        until:
          {
            get: pod/db,
            cel: "object.status.containerStatuses.all(c, c.restartCount >= 3 && c.state.waiting.reason == 'CrashLoopBackOff')",
          }
        within: 4m
        text:
          en: '**CrashLoopBackOff is the wait between restarts.** It doubles each time, up to five minutes.'
          ko: '**CrashLoopBackOff는 재시작을 기다리는 상태입니다.** 대기 시간은 최대 5분까지 2배씩 늘어납니다.'
        prose:
          en: We add a database, but it fails as soon as it starts. Each red mark on the timeline is a crash. Notice the growing gaps. After one immediate restart, the kubelet waits at least 10 seconds, then 20, then 40, up to five minutes. While it waits, kubectl shows **CrashLoopBackOff**.
          ko: 데이터베이스를 추가했는데 시작하자마자 실패합니다. 시간 축의 빨간 눈금이 그 순간인데, 간격이 점점 벌어집니다. kubelet이 처음 한 번만 바로 재시작하고, 그 뒤로는 대기 시간을 10초, 20초, 40초 순으로 최대 5분까지 늘리기 때문입니다. 이 대기 상태가 **CrashLoopBackOff**입니다.

      - id: logs
        kind: do
        view: terminal
        lines: [2]
        do:
          - run: kubectl logs db
        until: { run: kubectl logs db, contains: password is not specified }
        text:
          en: '**If a container crashes, read its logs.** `kubectl logs` shows what the program printed.'
          ko: '**컨테이너가 죽으면 로그를 읽습니다.** `kubectl logs`는 프로그램이 출력한 내용을 보여 줍니다.'
        prose:
          en: 'CrashLoopBackOff doesn’t tell you why a program fails. For that, read its **logs**, the lines that it has printed. The highlighted line gives the reason: the database needs a password, and no restart will supply one. If the container is already running again, add `--previous` to read the run that crashed.'
          ko: CrashLoopBackOff만 봐서는 왜 실패했는지 알 수 없습니다. 프로그램이 출력한 내용인 **로그**를 읽어야 합니다. 강조된 줄에 이유가 있습니다. 비밀번호를 정해 주지 않았으니 몇 번을 재시작해도 소용없습니다. 컨테이너가 벌써 다시 실행 중이라면 `--previous`를 붙여 직전 실행의 로그를 읽으세요.

      - id: env
        kind: do
        view: application
        inside: Pod/default/db
        do:
          - run: kubectl delete pod db --wait=false
          - wait: 3s
          - apply: db
          - wait: 15s
        until: { ready: pod/db }
        yaml: { lines: [1, 2, 4, 7, 8, 10, 11] }
        text:
          en: '**To fix CrashLoopBackOff, remove its cause.** This Pod gets its password under `env`.'
          ko: '**CrashLoopBackOff는 원인을 없애야 해결됩니다.** 비밀번호를 `env`에 적어 줍니다.'
        prose:
          en: 'Most fields of a Pod cannot be changed, so we delete it and apply this manifest. `env` lists environment variables: names and values that the program receives when it starts. Now the database keeps running.'
          ko: Pod의 필드는 대부분 나중에 고칠 수 없으므로, 지운 뒤 이 매니페스트로 다시 만듭니다. `env`에는 프로그램이 시작할 때 건네받는 환경 변수를 적습니다. 이제 데이터베이스가 죽지 않고 실행됩니다.

  - title: { en: Images, ko: 이미지 }
    start:
      nodes: [name: worker-1, name: worker-2]
    steps:
      - id: registry
        kind: tour
        show: image
        subject: Deployment/default/web
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
          - wait: 10s
        until: { run: kubectl get events | grep -c 'Successfully pulled', equals: 2 }
        text:
          en: '**Nodes pull images from a registry.** Each node keeps its own copy.'
          ko: '**노드는 레지스트리에서 이미지를 받습니다.** 받은 이미지는 노드마다 따로 보관합니다.'
        prose:
          en: 'A manifest holds only the image’s name, and after the colon its version, or **tag**. The image itself is on a server called a **registry**, by default Docker Hub (`docker.io`). Here, the shop runs as two Pods. Follow the lines: each worker has downloaded, or **pulled**, the image. The crate in its cache is the copy that it keeps for next time.'
          ko: 매니페스트에는 이미지의 이름과, 콜론 뒤에 버전을 나타내는 **태그**만 적습니다. 실물은 **레지스트리**라는 서버에 있고, 따로 정하지 않으면 Docker Hub(`docker.io`)에서 찾습니다. 선을 따라가 보면 Pod를 하나씩 맡은 두 워커가 저마다 이미지(파란 상자)를 내려받아 캐시에 넣었습니다. 이를 **pull**이라고 합니다.

  - title: { en: Missing images, ko: 이미지가 없을 때 }
    start:
      nodes: [name: worker-1, name: worker-2]
    steps:
      - id: typo
        kind: question
        takes: 90s
        parts: [kube-apiserver, kube-scheduler, kubelet]
        yaml: { lines: [8] }
        output: { columns: [NAME, STATUS] }
        do:
          - apply: cart
          - wait: 20s
          - run: kubectl get pods
        until: { run: kubectl get pod cart, contains: ImagePullBackOff }
        observe:
          {
            get: events,
            cel: "items.filter(e, e.involvedObject.name == 'cart' && e.type == 'Warning')[0].source.component",
          }
        text:
          en: We mistype an image’s tag. Who notices?
          ko: 이미지 태그에 오타를 내면 누가 알아챌까요?
        prose:
          en: The manifest for `cart` asks for `redis:777`, when we meant `redis:7`. Three components on the map will handle this Pod in turn.
          ko: '`cart` Pod를 만들면서 `redis:7`을 `redis:777`로 잘못 적었습니다. 그림의 세 구성 요소가 이 Pod를 차례로 넘겨받습니다.'
        options:
          - { value: kubelet, text: { en: The kubelet, ko: kubelet } }
          - { value: default-scheduler, text: { en: The scheduler, ko: 스케줄러 } }
          - { value: kube-apiserver, text: { en: The API server, ko: API 서버 } }
        after:
          en: Only the node looks for the image, and reports ImagePullBackOff.
          ko: 이미지는 노드에 가서야 찾고, 없으면 ImagePullBackOff가 됩니다.
        explanation:
          en: '`cart` got all the way to a worker before it failed. A failed pull is reported as ErrImagePull, and the wait before the next try as **ImagePullBackOff**.'
          ko: '`cart`는 워커까지 가서야 실패했습니다. pull에 실패한 직후에는 ErrImagePull, 다음 시도를 기다리는 동안에는 **ImagePullBackOff**가 표시됩니다.'

      - id: describe
        kind: do
        view: terminal
        lines: [4]
        do:
          - run: kubectl describe pod cart | grep -E 'Events|assigned|Failed to'
        until:
          {
            run: kubectl describe pod cart,
            matches: '(?s)Successfully assigned.*kubelet.*Failed to pull.*not found',
          }
        text:
          en: '**If a Pod never starts, read its events.** They are at the end of `kubectl describe`.'
          ko: '**Pod가 시작되지 않으면 이벤트를 읽습니다.** `kubectl describe`의 맨 끝에 나옵니다.'
        prose:
          en: 'A container that never ran has no logs. But the components leave short notes, called **events**. Here are two of them: the scheduler assigned a node, and then the kubelet failed to pull. When you see `not found`, check the image’s name and tag.'
          ko: 실행된 적이 없는 컨테이너에는 로그도 없습니다. 대신 구성 요소들이 남긴 짧은 기록인 **이벤트**가 있습니다. 그중 2개를 골랐습니다. 스케줄러는 노드를 배정했고, kubelet은 pull에 실패했습니다. `not found`가 보이면 이미지 이름과 태그를 확인하세요.

  - title: { en: Your own image, ko: 내 이미지 }
    parts: []
    start:
      nodes: [name: worker-1, name: worker-2]
      steps:
        - run: |-
            echo Now open > index.html
            printf 'FROM nginx:1.27\nCOPY index.html /usr/share/nginx/html/\n' > Dockerfile
            docker build -t team/shop:v1 .
        - run: docker run team/shop:v1 cat /usr/share/nginx/html/index.html
        - wait: 1s
    steps:
      - id: build
        kind: figure
        figure:
          file: { en: build-en, ko: build-ko }
          alt:
            en: docker build turns a Dockerfile into the image docker.io/team/shop:v1. The parts of the name are the registry, the account, the app, and the tag.
            ko: docker build가 Dockerfile로 이미지 docker.io/team/shop:v1을 만듭니다. 이름은 레지스트리, 계정, 앱, 태그로 나뉩니다.
        text:
          en: '**Build your own image from a Dockerfile.** `docker build` follows it line by line.'
          ko: '**내 이미지는 Dockerfile로 빌드합니다.** `docker build`가 한 줄씩 실행합니다.'
        prose:
          en: Kubernetes runs images, but you build them yourself, from a recipe called a **Dockerfile**. `FROM` picks an image to start with, and `COPY` adds the shop’s page. In the command, the final dot is the folder with these files, and `-t` names the result. We left out the registry, so the name stands for `docker.io/team/shop:v1`.
          ko: 쿠버네티스는 이미지를 실행할 뿐, 만들어 주지는 않습니다. 만드는 방법은 **Dockerfile**에 적습니다. `FROM`으로 베이스 이미지를 고르고 `COPY`로 쇼핑몰 페이지를 넣습니다. 명령 끝의 점은 이 파일들이 있는 현재 폴더이고, `-t` 뒤는 이미지 이름입니다. 레지스트리를 생략했으니 전체 이름은 `docker.io/team/shop:v1`입니다.

      - id: local-image
        kind: question
        show: workers
        output: { of: docker run }
        do:
          - run: kubectl create deployment web --image=team/shop:v1 --replicas=2
          - wait: 20s
        until:
          run: docker run team/shop:v1 cat /usr/share/nginx/html/index.html && kubectl get pods | grep -c ImagePull
          matches: Now open\s+2
        observe: { get: pods, cel: "items.exists(p, p.status.phase == 'Running')" }
        text:
          en: The image works on my laptop. Can the nodes run it?
          ko: 내 노트북에서 빌드한 이미지, 노드에서도 실행될까요?
        prose:
          en: On your computer, `docker run` starts the new image and prints the shop’s page, “Now open.” From the same computer, we ask for two Pods on these empty workers. This time, the name is spelled correctly.
          ko: 내 컴퓨터의 새 이미지는 `docker run`으로 잘 실행되어 쇼핑몰 페이지의 “Now open”을 출력합니다. 같은 컴퓨터에서 이 이미지로 그림의 빈 워커에 Pod 2개를 띄워 보겠습니다. 이번에는 오타도 없습니다.
        options:
          - { value: 'true', text: { en: 'Yes, they run', ko: 실행됨 } }
          - { value: 'false', text: { en: 'No, they fail', ko: 실패함 } }
        after:
          en: kubectl sends only the image’s name, so the pull fails.
          ko: kubectl은 이미지의 이름만 보내므로 pull에 실패합니다.
        explanation:
          en: Both Pods fail to pull the image, just as if we had mistyped its name. Each node looked in its cache, then asked the registry, and found nothing. The only copy is on your computer, where no node looks.
          ko: 오타를 냈을 때처럼 Pod 2개 모두 pull에 실패했습니다. 노드는 자기 캐시를 보고 레지스트리에도 물었지만 찾지 못했습니다. 이미지는 내 컴퓨터에만 있고, 노드는 그곳을 볼 수 없습니다.

      - id: recap
        kind: recap
        recalls: kubelet
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: The **API server** stores your object. “Created” means only that.
            ko: '“created”는 **API 서버**가 오브젝트를 저장했다는 뜻입니다.'
          - en: The **scheduler** picks a node, whose **kubelet** starts the Pod.
            ko: '**스케줄러**가 노드를 고르고, 그 노드의 **kubelet**이 Pod를 시작합니다.'
          - en: A container lives as long as its **main process**.
            ko: '**메인 프로세스**가 끝나면 컨테이너도 끝납니다.'
          - en: A node gets images from its cache or a **registry**.
            ko: 노드는 이미지를 자기 캐시나 **레지스트리**에서 찾습니다.
          - en: If it never starts, read the **events**. If it crashes, read the **logs**.
            ko: 시작되지 않으면 **이벤트**를, 시작한 뒤 죽으면 **로그**를 읽습니다.
        prose:
          en: The three question marks were the API server, the scheduler, and the kubelet. Now put them to the test. Does forbidding restarts keep a container running? And is it enough to upload, or **push**, your image to a registry?
          ko: 물음표 3개는 API 서버, 스케줄러, kubelet이었습니다. 이제 두 가지가 남았습니다. 재시작을 금지하면 컨테이너가 계속 실행될까요? 내 이미지는 레지스트리에 올리기만 하면(**push**) 될까요? 직접 예측해 보세요.
        reading:
          - text: { en: Kubernetes components, ko: 쿠버네티스 컴포넌트 }
            url:
              en: https://kubernetes.io/docs/concepts/overview/components/
              ko: https://kubernetes.io/ko/docs/concepts/overview/components/
          - text: { en: Pod lifecycle, ko: Pod 라이프사이클 }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/pod-lifecycle/
          - text: { en: Images, ko: 이미지 }
            url:
              en: https://kubernetes.io/docs/concepts/containers/images/
              ko: https://kubernetes.io/ko/docs/concepts/containers/images/
          - text: { en: Debug Pods, ko: Pod 디버깅 }
            url:
              en: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
              ko: https://kubernetes.io/ko/docs/tasks/debug/debug-application/debug-pods/
files:
  web: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
  with-cache: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
        - name: cache
          image: redis:7
  cart: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: cart
    spec:
      containers:
        - name: cart
          image: redis:777
  db: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
    spec:
      containers:
        - name: db
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              value: example
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --chip: #bfe3f2; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --chip: #1f4c5e; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .tinted { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .green { fill: var(--green) }
      </style>
      <rect class="card" x="256" y="180" width="208" height="128" rx="12"/><text x="270" y="208">node</text>
      <path class="water" d="M264 230q16-9 32 0t32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H271q-7 0-7-7z"/>
      <circle class="panel" cx="440" cy="254" r="3.5"/><circle class="panel" cx="432" cy="245" r="2"/>
      <path class="wire" d="M176 54H392a48 48 0 0 1 0 96H112a58 58 0 0 0 0 116H298m-7-6 7 6-7 6"/>
      <path class="card" d="M12 4H152l24 24V100q0 12-12 12H12q-12 0-12-12V16Q0 4 12 4zM152 4V20q0 8 8 8h16"/>
      <text x="14" y="34" font-size="18">web.yaml</text>
      <text class="dim" x="14" y="66">kind: Pod</text>
      <text class="dim" x="14" y="92">image: nginx</text>
      <rect class="blue" x="204" y="35" width="88" height="38" rx="9"/><text class="middle panel" x="248" y="60" font-size="18">Apply</text>
      <circle class="tinted" cx="372" cy="54" r="25"/><text class="middle blue" x="372" y="63" font-size="26">?</text>
      <circle class="tinted" cx="208" cy="150" r="25"/><text class="middle blue" x="208" y="159" font-size="26">?</text>
      <circle class="tinted" cx="148" cy="266" r="25"/><text class="middle blue" x="148" y="275" font-size="26">?</text>
      <rect class="running" x="303" y="248" width="114" height="36" rx="8"/><rect class="chip" x="310" y="255" width="22" height="22" rx="5"/><text class="middle" x="321" y="271" font-size="14">W</text>
      <circle class="green" cx="401" cy="266" r="8"/><path class="tick" d="M397 266l3 3 5-6"/><text x="339" y="271">web</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --chip: #bfe3f2; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --chip: #1f4c5e; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .tinted { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .green { fill: var(--green) }
      </style>
      <rect class="card" x="256" y="180" width="208" height="128" rx="12"/><text x="270" y="208">노드</text>
      <path class="water" d="M264 230q16-9 32 0t32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H271q-7 0-7-7z"/>
      <circle class="panel" cx="440" cy="254" r="3.5"/><circle class="panel" cx="432" cy="245" r="2"/>
      <path class="wire" d="M176 54H392a48 48 0 0 1 0 96H112a58 58 0 0 0 0 116H298m-7-6 7 6-7 6"/>
      <path class="card" d="M12 4H152l24 24V100q0 12-12 12H12q-12 0-12-12V16Q0 4 12 4zM152 4V20q0 8 8 8h16"/>
      <text x="14" y="34" font-size="18">web.yaml</text>
      <text class="dim" x="14" y="66">kind: Pod</text>
      <text class="dim" x="14" y="92">image: nginx</text>
      <rect class="blue" x="204" y="35" width="88" height="38" rx="9"/><text class="middle panel" x="248" y="60" font-size="18">적용</text>
      <circle class="tinted" cx="372" cy="54" r="25"/><text class="middle blue" x="372" y="63" font-size="26">?</text>
      <circle class="tinted" cx="208" cy="150" r="25"/><text class="middle blue" x="208" y="159" font-size="26">?</text>
      <circle class="tinted" cx="148" cy="266" r="25"/><text class="middle blue" x="148" y="275" font-size="26">?</text>
      <rect class="running" x="303" y="248" width="114" height="36" rx="8"/><rect class="chip" x="310" y="255" width="22" height="22" rx="5"/><text class="middle" x="321" y="271" font-size="14">W</text>
      <circle class="green" cx="401" cy="266" r="8"/><path class="tick" d="M397 266l3 3 5-6"/><text x="339" y="271">web</text>
    </svg>
  build-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <path class="wire" d="M232 102v86m-6-7 6 7 6-7"/>
      <rect class="card" x="42" y="2" width="380" height="100" rx="12"/><text x="58" y="31" font-size="18">Dockerfile</text>
      <text x="58" y="60"><tspan class="blue">FROM</tspan> nginx:1.27</text>
      <text x="58" y="86"><tspan class="blue">COPY</tspan> index.html /usr/share/nginx/html/</text>
      <rect class="blue" x="92" y="122" width="280" height="40" rx="10"/><text class="middle panel" x="232" y="148">docker build -t team/shop:v1 .</text>
      <rect class="lit" x="0" y="193" width="464" height="115" rx="12"/><text class="blue" x="16" y="222" font-size="18">Image</text>
      <rect class="water" x="16" y="235" width="116" height="36" rx="8"/><text class="middle" x="74" y="259" font-size="18">docker.io</text>
      <text class="middle dim" x="74" y="294">registry</text>
      <text class="middle" x="142" y="259" font-size="18">/</text>
      <rect class="water" x="152" y="235" width="92" height="36" rx="8"/><text class="middle" x="198" y="259" font-size="18">team</text>
      <text class="middle dim" x="198" y="294">account</text>
      <text class="middle" x="254" y="259" font-size="18">/</text>
      <rect class="water" x="264" y="235" width="92" height="36" rx="8"/><text class="middle" x="310" y="259" font-size="18">shop</text>
      <text class="middle dim" x="310" y="294">app</text>
      <text class="middle" x="366" y="259" font-size="18">:</text>
      <rect class="water" x="376" y="235" width="72" height="36" rx="8"/><text class="middle" x="412" y="259" font-size="18">v1</text>
      <text class="middle dim" x="412" y="294">tag</text>
    </svg>
  build-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <path class="wire" d="M232 102v86m-6-7 6 7 6-7"/>
      <rect class="card" x="42" y="2" width="380" height="100" rx="12"/><text x="58" y="31" font-size="18">Dockerfile</text>
      <text x="58" y="60"><tspan class="blue">FROM</tspan> nginx:1.27</text>
      <text x="58" y="86"><tspan class="blue">COPY</tspan> index.html /usr/share/nginx/html/</text>
      <rect class="blue" x="92" y="122" width="280" height="40" rx="10"/><text class="middle panel" x="232" y="148">docker build -t team/shop:v1 .</text>
      <rect class="lit" x="0" y="193" width="464" height="115" rx="12"/><text class="blue" x="16" y="222" font-size="18">이미지</text>
      <rect class="water" x="16" y="235" width="116" height="36" rx="8"/><text class="middle" x="74" y="259" font-size="18">docker.io</text>
      <text class="middle dim" x="74" y="294">레지스트리</text>
      <text class="middle" x="142" y="259" font-size="18">/</text>
      <rect class="water" x="152" y="235" width="92" height="36" rx="8"/><text class="middle" x="198" y="259" font-size="18">team</text>
      <text class="middle dim" x="198" y="294">계정</text>
      <text class="middle" x="254" y="259" font-size="18">/</text>
      <rect class="water" x="264" y="235" width="92" height="36" rx="8"/><text class="middle" x="310" y="259" font-size="18">shop</text>
      <text class="middle dim" x="310" y="294">앱</text>
      <text class="middle" x="366" y="259" font-size="18">:</text>
      <rect class="water" x="376" y="235" width="72" height="36" rx="8"/><text class="middle" x="412" y="259" font-size="18">v1</text>
      <text class="middle dim" x="412" y="294">태그</text>
    </svg>
