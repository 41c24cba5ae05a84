id: chapter-why
title:
  en: One machine, then many
  ko: 서버 1대에서 여러 대로
about:
  en: What a container is, and why you need Kubernetes to keep containers running.
  ko: 컨테이너가 무엇인지, 컨테이너를 계속 실행하려면 왜 쿠버네티스가 필요한지 알아봅니다.
chapters:
  - title: { en: A first look, ko: 맛보기 }
    start:
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
        - wait: 10s
    steps:
      - id: start
        kind: title
        text:
          en: What is a container, and why Kubernetes?
          ko: 컨테이너는 무엇이고, 쿠버네티스는 왜 필요할까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: The request “Keep 3 copies running” leads to three machines, each running one copy of a shop.
            ko: “항상 3개를 실행해 줘”라는 요청에 따라 서버 3대가 쇼핑몰을 하나씩 실행합니다.
        prose:
          en: You have built a small online shop, and it must stay open while you sleep. By the end, you will arrange that with a single request, like the one in the picture. Try the result first, and then we will build up to it from one program on one machine.
          ko: 작은 쇼핑몰을 만들었다고 해 봅시다. 내가 자는 동안에도 쇼핑몰은 열려 있어야 합니다. 끝까지 따라오면 그림처럼 한마디로 이 일을 맡길 수 있습니다. 완성된 모습부터 만져 본 다음, 서버 1대의 프로그램 하나에서 차근차근 시작하겠습니다.

      - id: first-look
        kind: tour
        view: application
        select: Deployment/default/web
        until: { ready: deployment/web }
        text:
          en: '**Here is the shop, running on Kubernetes.** We asked for two copies, and it did the rest.'
          ko: '**쿠버네티스에서 실행 중인 쇼핑몰입니다.** 2개를 요청했을 뿐, 나머지는 알아서 해 주었습니다.'
        prose:
          en: Each small box is a running copy of the shop, which we call `web`. Nobody logged in to a machine to start them. We only said how many we want.
          ko: 작은 상자 하나하나가 실행 중인 쇼핑몰 `web`입니다. 서버에 접속해서 직접 실행한 사람은 없습니다. 몇 개가 필요한지만 알려 주었습니다.
        try:
          text:
            en: '**More customers are coming. Ask for a third copy.** Press the + button above `web`.'
            ko: '**손님이 늘고 있습니다. 쇼핑몰을 3개로 늘려 보세요.** `web` 위의 + 버튼을 누르면 됩니다.'
          until: { get: deployment/web, jsonpath: '{.status.readyReplicas}', atLeast: 3 }
          after:
            en: You changed one number, and Kubernetes found a machine and started the shop there. But what is inside those boxes?
            ko: 숫자만 바꿨는데 쿠버네티스가 서버를 골라 쇼핑몰을 실행했습니다. 상자 안에는 무엇이 들어 있을까요?

  - title: { en: Containers, ko: 컨테이너 }
    start:
      steps:
        - run: docker pull busybox
        - run: docker pull nginx:1.27
    steps:
      - id: image
        kind: figure
        takes: 2m
        text:
          en: '**First, pack the program.** An image is the package. A container is a running copy.'
          ko: '**먼저 프로그램을 포장합니다.** 포장한 것이 이미지, 그것을 실행한 것이 컨테이너입니다.'
        figure:
          file: { en: image-en, ko: image-ko }
          alt:
            en: One image holds a program, its libraries, and its default settings. Three containers run from it.
            ko: 이미지 하나에 프로그램, 라이브러리, 기본 설정이 들어 있고, 이 이미지로 컨테이너 3개가 실행됩니다.
        prose:
          en: 'A program that works on your laptop may fail elsewhere because a file is missing. So we pack it with everything it needs. That package, the box at the top, is an **image**. Ours holds nginx, a web server. Follow the arrows: each running copy of an image is a **container**.'
          ko: 내 노트북에서는 잘되던 프로그램이 다른 컴퓨터에서는 파일 하나가 없어 실패하곤 합니다. 그래서 필요한 것을 모두 함께 포장합니다. 그림 위쪽의 이 꾸러미가 **이미지**입니다. 여기에는 웹 서버인 nginx가 들어 있습니다. 화살표 아래처럼 이미지를 실행한 것 하나하나를 **컨테이너**라고 합니다.

      - id: run
        kind: do
        view: terminal
        lines: [2]
        do:
          - run: docker run busybox echo Hello
        until:
          run: docker ps -a && docker logs $(docker ps -aq)
          matches: '(?s)Exited \(0\).*\nHello'
        text:
          en: '**One command starts a container.** Name an image, and then a program to run in it.'
          ko: '**명령 한 줄이면 컨테이너가 시작됩니다.** 이미지 이름 뒤에 실행할 프로그램을 적습니다.'
        prose:
          en: '**Docker** is a tool that runs containers on one machine. Let’s try it with `busybox`, a tiny image full of basic commands. Docker starts a container and runs `echo Hello` inside it. The greeting in the last line came from that container.'
          ko: '**Docker**(도커)는 컴퓨터 1대에서 컨테이너를 실행해 주는 도구입니다. 기본 명령만 담은 작은 이미지 `busybox`로 시험해 보겠습니다. Docker가 컨테이너를 만들고 그 안에서 `echo Hello`를 실행합니다. 마지막 줄의 인사말은 컨테이너가 출력한 것입니다.'

      - id: processes
        kind: question
        view: terminal
        takes: 2m
        lines: [3]
        do:
          - run: docker run busybox ps
        observe: { run: docker run busybox ps | grep -vc PID }
        text:
          en: How many programs are running inside a container?
          ko: 컨테이너 안에서는 프로그램이 몇 개나 실행될까요?
        prose:
          en: A running program is called a **process**, and `ps` lists them. A computer that has just started already has about a hundred. What will `ps` find in a new container?
          ko: 실행 중인 프로그램을 **프로세스**라고 하고, `ps` 명령으로 그 목록을 봅니다. 방금 켠 컴퓨터에도 프로세스가 100개쯤 있습니다. 새 컨테이너에서 `ps`를 실행하면 몇 개가 나올까요?
        options:
          - { value: 1, text: { en: Just 1, ko: 딱 1개 } }
          - { value: 10, text: { en: About 10, ko: 10개쯤 } }
          - { value: 100, text: { en: About 100, ko: 100개쯤 } }
        after:
          en: Only the one that we started.
          ko: 우리가 실행한 프로그램 하나뿐입니다.
        explanation:
          en: The list has one row, and it is `ps` itself. No operating system started up in there.
          ko: 목록에는 `ps` 자신밖에 없습니다. 컨테이너 안에서는 운영체제가 부팅되지 않습니다.

      - id: container
        kind: figure
        takes: 2m
        text:
          en: '**A container is not a small virtual machine.** It is a process with walls around it.'
          ko: '**컨테이너는 작은 가상 머신이 아닙니다.** 칸막이를 친 프로세스입니다.'
        figure:
          file: { en: container-en, ko: container-ko }
          alt:
            en: Two virtual machines each hold an app, system services, and a kernel. Two containers hold only an app each, and share one kernel.
            ko: 가상 머신 2개에는 앱, 시스템 서비스, 커널이 각각 들어 있습니다. 컨테이너 2개에는 앱만 있고 커널 하나를 함께 씁니다.
        prose:
          en: A virtual machine, on the left, imitates a whole computer. It boots its own **kernel**, the core of an operating system. The containers on the right share the machine’s kernel, which shows each one only its own files, processes, and network. With nothing to boot, a container starts in a moment.
          ko: 왼쪽의 가상 머신은 컴퓨터 1대를 통째로 흉내 냅니다. 운영체제의 핵심인 **커널**도 저마다 부팅합니다. 오른쪽의 컨테이너는 서버의 커널을 함께 씁니다. 커널이 칸막이를 쳐서 자기 파일, 프로세스, 네트워크만 보이게 할 뿐입니다. 부팅할 것이 없으니 금방 시작됩니다.

      - id: ports
        kind: do
        view: terminal
        takes: 2m
        lines: [4]
        do:
          - run: docker run -d --name web -p 8080:80 nginx:1.27
          - wait: 2s
          - run: curl -s localhost:8080 | grep h1
        until: { run: 'curl -s localhost:8080', contains: Welcome to nginx }
        text:
          en: '**Visitors come in through a port.** Port 8080 of the machine leads to port 80 of the container.'
          ko: '**손님은 포트로 들어옵니다.** 서버의 8080번 포트를 컨테이너의 80번 포트에 연결합니다.'
        prose:
          en: Now for the shop. A **port** is a number that tells programs on one machine apart. nginx waits on port 80 of its container. `-p 8080:80` connects the machine’s port 8080 to it. Docker prints the container’s ID. Then `curl` requests the page from `localhost`, meaning this machine, as a browser would. The last line is the page’s heading.
          ko: 이제 쇼핑몰을 실행합니다. **포트**는 한 컴퓨터의 여러 프로그램을 구분하는 번호이고, nginx는 컨테이너의 80번 포트에서 손님을 기다립니다. 첫 줄의 `-p 8080:80`이 서버의 8080번 포트를 여기에 이어 줍니다. 그 아래의 긴 문자열은 컨테이너의 ID입니다. 브라우저 대신 `curl`로 이 컴퓨터(`localhost`)에 페이지를 요청하니 마지막 줄에 환영 인사가 나옵니다.

      - id: by-hand
        kind: do
        view: terminal
        lines: [4]
        do:
          - run: docker rm -f web
          - wait: 60s
          - run: curl -sS localhost:8080
            mayFail: true
        until: { run: 'curl -s localhost:8080', fails: true }
        text:
          en: '**A command runs only once.** Remove the container, and the shop stays closed.'
          ko: '**명령은 한 번 실행되면 끝입니다.** 컨테이너를 지우면 쇼핑몰은 닫힌 채로 남습니다.'
        prose:
          en: 'Someone removes the container by accident. A minute later, `curl` still fails to connect. We told Docker to start a container, and it did. Now somebody has to notice, and type the command again. On one machine, that is manageable: **Docker Compose** starts a whole app from one file, and you don’t need Kubernetes. With fifty containers on ten machines, you do.'
          ko: 누군가 실수로 컨테이너를 지웠습니다. 1분이 지나도 `curl`은 접속하지 못합니다. Docker는 시작하라는 명령을 이미 마쳤기 때문입니다. 사람이 알아채고 명령을 다시 입력해야 합니다. 서버가 1대라면 파일 하나로 앱 전체를 띄우는 **Docker Compose**로 충분하고, 쿠버네티스까지는 필요 없습니다. 하지만 서버 10대에 컨테이너가 50개라면 사정이 다릅니다.

  - title: { en: Kubernetes, ko: 쿠버네티스 }
    parts: []
    steps:
      - id: cluster
        kind: tour
        takes: 2m
        until: { ready: nodes, cel: items.size() == 4 }
        text:
          en: '**Kubernetes runs many machines as one.** The control plane decides, and the workers run containers.'
          ko: '**쿠버네티스는 여러 서버를 하나처럼 다룹니다.** 컨트롤 플레인이 결정하고, 워커가 실행합니다.'
        prose:
          en: Here are four machines. Each is a **node**, and together they form a **cluster**. The three workers will run our containers. The node at the top runs the **control plane**, which decides what goes where. You send it your requests with a tool called **kubectl**. Docker is a separate tool. Kubernetes runs the same images, and doesn’t need Docker to do it.
          ko: 서버 4대가 보입니다. 이런 머신 하나하나를 **노드**, 전체를 **클러스터**라고 합니다. 컨테이너는 아래쪽의 워커 3대에서 실행됩니다. 무엇을 어디서 실행할지는 위쪽의 **컨트롤 플레인**이 정합니다. 우리는 **kubectl**이라는 도구로 컨트롤 플레인에만 말하면 됩니다. 쿠버네티스와 Docker는 별개의 도구입니다. 같은 이미지를 쓰지만, 쿠버네티스는 Docker 없이도 동작합니다.

      - id: desired-state
        kind: do
        takes: 2m
        show: workers
        hops: []
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        until:
          ready: pods
          cel: items.size() == 3 && items.all(p, items.exists_one(q, q.spec.nodeName == p.spec.nodeName))
        text:
          en: '**You say what you want.** We ask for three copies, and Kubernetes finds a place for each.'
          ko: '**원하는 상태만 말합니다.** 3개를 요청하면 자리는 쿠버네티스가 찾습니다.'
        prose:
          en: We ask for three copies of the shop, without naming a machine. That is our **desired state**, and Kubernetes stores it in a record called a **Deployment**. Now each worker has a box named `web`. It is a **Pod**, the wrapper in which Kubernetes runs a container.
          ko: 어느 서버인지는 말하지 않고 쇼핑몰 3개를 요청합니다. 이것이 **원하는 상태**이고, 쿠버네티스는 이를 **Deployment**(디플로이먼트)라는 기록으로 보관합니다. 워커마다 하나씩 생긴 `web` 상자를 보세요. 쿠버네티스는 컨테이너를 이렇게 **Pod**(파드)로 감싸서 실행합니다.

      - id: again
        kind: question
        takes: 2m
        show: workers
        let:
          old: { get: pods }
        do:
          - run: kubectl delete pods --all --wait=false
          - wait: 10s
        until: { ready: pods, cel: 'items.all(p, !vars.old.contains(p.metadata.name))' }
        observe: { get: pods, cel: items.size() }
        text:
          en: What if someone deletes all three Pods?
          ko: 누군가 Pod 3개를 모두 지우면 어떻게 될까요?
        prose:
          en: It is the same accident as before, and again nobody types another command. How many Pods are on the workers ten seconds later?
          ko: 아까와 같은 사고입니다. 이번에도 명령을 다시 입력하는 사람은 없습니다. 10초 뒤 워커에는 Pod가 몇 개 있을까요?
        options:
          - { value: 0, text: { en: No Pods, ko: 하나도 없음 } }
          - { value: 1, text: { en: 1 Pod, ko: 1개 } }
          - { value: 3, text: { en: 3 Pods, ko: 3개 } }
        after:
          en: The desired state is still three.
          ko: 원하는 상태는 여전히 3개입니다.
        explanation:
          en: Three Pods are running, each marked “new.” Kubernetes did not run our command once and forget it. It keeps comparing the desired state with what exists, and fixes the difference, even while you sleep.
          ko: 새로 만든 Pod 3개가 실행 중입니다. 쿠버네티스는 요청을 한 번 처리하고 잊어버리지 않습니다. 원하는 상태와 지금 상태를 계속 비교해서 차이를 메웁니다. 내가 자는 동안에도 마찬가지입니다.

      - id: recap
        kind: recap
        recalls: again
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: An **image** is a program packed with its files.
            ko: '**이미지**는 프로그램과 파일을 묶은 꾸러미입니다.'
          - en: A **container** is an isolated process, started from an image.
            ko: '**컨테이너**는 이미지로 실행한, 격리된 프로세스입니다.'
          - en: Kubernetes runs containers in **Pods**, on **nodes**.
            ko: 쿠버네티스는 컨테이너를 **Pod**에 담아 **노드**에서 실행합니다.
          - en: You give the **desired state**, and Kubernetes maintains it.
            ko: '**원하는 상태**를 적어 두면 쿠버네티스가 유지합니다.'
        prose:
          en: So far, we have lost only containers. Next, you will predict what happens when a whole machine fails. Take these four ideas with you.
          ko: 지금까지는 컨테이너만 사라졌습니다. 머신이 통째로 고장 나면 어떻게 될까요? 배운 내용을 정리하고 직접 예측해 보세요.
        reading:
          - text: { en: Overview of Kubernetes, ko: 쿠버네티스 개요 }
            url:
              en: https://kubernetes.io/docs/concepts/overview/
              ko: https://kubernetes.io/ko/docs/concepts/overview/
          - text: { en: Containers, ko: 컨테이너 }
            url:
              en: https://kubernetes.io/docs/concepts/containers/
              ko: https://kubernetes.io/ko/docs/concepts/containers/
files:
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --chip: #bfe3f2; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --water: #1a3644; --chip: #1f4c5e; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .green { fill: var(--green) }
      </style>
      <path class="wire" d="M232 52v60M232 68q0 14-14 14H86q-14 0-14 14v16M232 68q0 14 14 14h132q14 0 14 14v16"/>
      <rect class="card" x="96" y="4" width="272" height="48" rx="12"/>
      <text class="middle" x="232" y="34" font-size="18">“Keep 3 copies running.”</text>
      <rect class="card" x="0" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="72" cy="112" r="4.5"/>
      <rect class="green" x="12" y="128" width="16" height="16" rx="4"/><path class="tick" d="M16 136l3 3 5-6"/><text x="35" y="142">machine 1</text>
      <path class="water" d="M8 166q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="116" cy="198" r="3.5"/><circle class="panel" cx="106" cy="189" r="2"/>
      <rect class="running" x="15" y="240" width="114" height="36" rx="8"/><rect class="chip" x="22" y="247" width="22" height="22" rx="5"/>
      <text class="middle" x="33" y="263" font-size="14">W</text><text x="51" y="263">web</text><circle class="green" cx="113" cy="258" r="8"/><path class="tick" d="M109 258l3 3 5-6"/>
      <rect class="card" x="160" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="232" cy="112" r="4.5"/>
      <rect class="green" x="172" y="128" width="16" height="16" rx="4"/><path class="tick" d="M176 136l3 3 5-6"/><text x="195" y="142">machine 2</text>
      <path class="water" d="M168 166q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="276" cy="198" r="3.5"/><circle class="panel" cx="266" cy="189" r="2"/>
      <rect class="running" x="175" y="214" width="114" height="36" rx="8"/><rect class="chip" x="182" y="221" width="22" height="22" rx="5"/>
      <text class="middle" x="193" y="237" font-size="14">W</text><text x="211" y="237">web</text><circle class="green" cx="273" cy="232" r="8"/><path class="tick" d="M269 232l3 3 5-6"/>
      <rect class="card" x="320" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="392" cy="112" r="4.5"/>
      <rect class="green" x="332" y="128" width="16" height="16" rx="4"/><path class="tick" d="M336 136l3 3 5-6"/><text x="355" y="142">machine 3</text>
      <path class="water" d="M328 166q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="436" cy="198" r="3.5"/><circle class="panel" cx="426" cy="189" r="2"/>
      <rect class="running" x="335" y="250" width="114" height="36" rx="8"/><rect class="chip" x="342" y="257" width="22" height="22" rx="5"/>
      <text class="middle" x="353" y="273" font-size="14">W</text><text x="371" y="273">web</text><circle class="green" cx="433" cy="268" r="8"/><path class="tick" d="M429 268l3 3 5-6"/>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --chip: #bfe3f2; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --water: #1a3644; --chip: #1f4c5e; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .green { fill: var(--green) }
      </style>
      <path class="wire" d="M232 52v60M232 68q0 14-14 14H86q-14 0-14 14v16M232 68q0 14 14 14h132q14 0 14 14v16"/>
      <rect class="card" x="96" y="4" width="272" height="48" rx="12"/>
      <text class="middle" x="232" y="34" font-size="18">“항상 3개를 실행해 줘.”</text>
      <rect class="card" x="0" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="72" cy="112" r="4.5"/>
      <rect class="green" x="12" y="128" width="16" height="16" rx="4"/><path class="tick" d="M16 136l3 3 5-6"/><text x="35" y="142">서버 1</text>
      <path class="water" d="M8 166q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="116" cy="198" r="3.5"/><circle class="panel" cx="106" cy="189" r="2"/>
      <rect class="running" x="15" y="240" width="114" height="36" rx="8"/><rect class="chip" x="22" y="247" width="22" height="22" rx="5"/>
      <text class="middle" x="33" y="263" font-size="14">W</text><text x="51" y="263">web</text><circle class="green" cx="113" cy="258" r="8"/><path class="tick" d="M109 258l3 3 5-6"/>
      <rect class="card" x="160" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="232" cy="112" r="4.5"/>
      <rect class="green" x="172" y="128" width="16" height="16" rx="4"/><path class="tick" d="M176 136l3 3 5-6"/><text x="195" y="142">서버 2</text>
      <path class="water" d="M168 166q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="276" cy="198" r="3.5"/><circle class="panel" cx="266" cy="189" r="2"/>
      <rect class="running" x="175" y="214" width="114" height="36" rx="8"/><rect class="chip" x="182" y="221" width="22" height="22" rx="5"/>
      <text class="middle" x="193" y="237" font-size="14">W</text><text x="211" y="237">web</text><circle class="green" cx="273" cy="232" r="8"/><path class="tick" d="M269 232l3 3 5-6"/>
      <rect class="card" x="320" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="392" cy="112" r="4.5"/>
      <rect class="green" x="332" y="128" width="16" height="16" rx="4"/><path class="tick" d="M336 136l3 3 5-6"/><text x="355" y="142">서버 3</text>
      <path class="water" d="M328 166q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="436" cy="198" r="3.5"/><circle class="panel" cx="426" cy="189" r="2"/>
      <rect class="running" x="335" y="250" width="114" height="36" rx="8"/><rect class="chip" x="342" y="257" width="22" height="22" rx="5"/>
      <text class="middle" x="353" y="273" font-size="14">W</text><text x="371" y="273">web</text><circle class="green" cx="433" cy="268" r="8"/><path class="tick" d="M429 268l3 3 5-6"/>
    </svg>
  image-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --blue: #1b5ad6; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <path class="wire" d="M232 164v66M232 180q0 14-14 14H86q-14 0-14 14v22M232 180q0 14 14 14h132q14 0 14 14v22M66 223l6 7 6-7M226 223l6 7 6-7M386 223l6 7 6-7"/>
      <rect class="lit" x="102" y="2" width="260" height="162" rx="12"/>
      <text class="middle blue" x="232" y="31" font-size="18">Image nginx:1.27</text>
      <rect class="water" x="114" y="48" width="236" height="32" rx="8"/><text class="middle" x="232" y="70">the program</text>
      <rect class="water" x="114" y="84" width="236" height="32" rx="8"/><text class="middle" x="232" y="106">its libraries</text>
      <rect class="water" x="114" y="120" width="236" height="32" rx="8"/><text class="middle" x="232" y="142">default settings</text>
      <rect class="running" x="0" y="234" width="144" height="74" rx="12"/>
      <text class="middle" x="72" y="262">Container 1</text>
      <circle class="green" cx="38" cy="285" r="8"/><path class="tick" d="M34 285l3 3 5-6"/><text class="green" x="53" y="290">running</text>
      <rect class="running" x="160" y="234" width="144" height="74" rx="12"/>
      <text class="middle" x="232" y="262">Container 2</text>
      <circle class="green" cx="198" cy="285" r="8"/><path class="tick" d="M194 285l3 3 5-6"/><text class="green" x="213" y="290">running</text>
      <rect class="running" x="320" y="234" width="144" height="74" rx="12"/>
      <text class="middle" x="392" y="262">Container 3</text>
      <circle class="green" cx="358" cy="285" r="8"/><path class="tick" d="M354 285l3 3 5-6"/><text class="green" x="373" y="290">running</text>
    </svg>
  image-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --blue: #1b5ad6; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <path class="wire" d="M232 164v66M232 180q0 14-14 14H86q-14 0-14 14v22M232 180q0 14 14 14h132q14 0 14 14v22M66 223l6 7 6-7M226 223l6 7 6-7M386 223l6 7 6-7"/>
      <rect class="lit" x="102" y="2" width="260" height="162" rx="12"/>
      <text class="middle blue" x="232" y="31" font-size="18">이미지 nginx:1.27</text>
      <rect class="water" x="114" y="48" width="236" height="32" rx="8"/><text class="middle" x="232" y="70">프로그램</text>
      <rect class="water" x="114" y="84" width="236" height="32" rx="8"/><text class="middle" x="232" y="106">라이브러리</text>
      <rect class="water" x="114" y="120" width="236" height="32" rx="8"/><text class="middle" x="232" y="142">기본 설정</text>
      <rect class="running" x="0" y="234" width="144" height="74" rx="12"/>
      <text class="middle" x="72" y="262">컨테이너 1</text>
      <circle class="green" cx="38" cy="285" r="8"/><path class="tick" d="M34 285l3 3 5-6"/><text class="green" x="53" y="290">실행 중</text>
      <rect class="running" x="160" y="234" width="144" height="74" rx="12"/>
      <text class="middle" x="232" y="262">컨테이너 2</text>
      <circle class="green" cx="198" cy="285" r="8"/><path class="tick" d="M194 285l3 3 5-6"/><text class="green" x="213" y="290">실행 중</text>
      <rect class="running" x="320" y="234" width="144" height="74" rx="12"/>
      <text class="middle" x="392" y="262">컨테이너 3</text>
      <circle class="green" cx="358" cy="285" r="8"/><path class="tick" d="M354 285l3 3 5-6"/><text class="green" x="373" y="290">실행 중</text>
    </svg>
  container-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .kernel { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .gray { fill: var(--gray) }
      </style>
      <rect class="card" x="0" y="2" width="224" height="306" rx="12"/>
      <text class="middle" x="112" y="34" font-size="18">Virtual machines</text>
      <rect class="lit" x="240" y="2" width="224" height="306" rx="12"/>
      <text class="middle blue" x="352" y="34" font-size="18">Containers</text>
      <rect class="running" x="10" y="56" width="98" height="194" rx="10"/>
      <rect class="water" x="16" y="62" width="86" height="44" rx="8"/><text class="middle" x="59" y="90">app</text>
      <rect class="gray" x="16" y="112" width="86" height="80" rx="8"/>
      <text class="middle dim" x="59" y="147">system</text><text class="middle dim" x="59" y="168">services</text>
      <rect class="kernel" x="16" y="198" width="86" height="46" rx="8"/><text class="middle blue" x="59" y="227">kernel</text>
      <rect class="running" x="116" y="56" width="98" height="194" rx="10"/>
      <rect class="water" x="122" y="62" width="86" height="44" rx="8"/><text class="middle" x="165" y="90">app</text>
      <rect class="gray" x="122" y="112" width="86" height="80" rx="8"/>
      <text class="middle dim" x="165" y="147">system</text><text class="middle dim" x="165" y="168">services</text>
      <rect class="kernel" x="122" y="198" width="86" height="46" rx="8"/><text class="middle blue" x="165" y="227">kernel</text>
      <rect class="running" x="250" y="118" width="98" height="56" rx="10"/>
      <rect class="water" x="256" y="124" width="86" height="44" rx="8"/><text class="middle" x="299" y="152">app</text>
      <path class="wire" d="M299 175v23"/>
      <rect class="running" x="356" y="118" width="98" height="56" rx="10"/>
      <rect class="water" x="362" y="124" width="86" height="44" rx="8"/><text class="middle" x="405" y="152">app</text>
      <path class="wire" d="M405 175v23"/>
      <rect class="kernel" x="250" y="198" width="204" height="52" rx="8"/><text class="middle blue" x="352" y="230">one shared kernel</text>
      <rect class="gray" x="10" y="258" width="204" height="40" rx="8"/><text class="middle dim" x="112" y="284">machine</text>
      <rect class="gray" x="250" y="258" width="204" height="40" rx="8"/><text class="middle dim" x="352" y="284">machine</text>
    </svg>
  container-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .kernel { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .gray { fill: var(--gray) }
      </style>
      <rect class="card" x="0" y="2" width="224" height="306" rx="12"/>
      <text class="middle" x="112" y="34" font-size="18">가상 머신</text>
      <rect class="lit" x="240" y="2" width="224" height="306" rx="12"/>
      <text class="middle blue" x="352" y="34" font-size="18">컨테이너</text>
      <rect class="running" x="10" y="56" width="98" height="194" rx="10"/>
      <rect class="water" x="16" y="62" width="86" height="44" rx="8"/><text class="middle" x="59" y="90">앱</text>
      <rect class="gray" x="16" y="112" width="86" height="80" rx="8"/>
      <text class="middle dim" x="59" y="147">시스템</text><text class="middle dim" x="59" y="168">서비스</text>
      <rect class="kernel" x="16" y="198" width="86" height="46" rx="8"/><text class="middle blue" x="59" y="227">커널</text>
      <rect class="running" x="116" y="56" width="98" height="194" rx="10"/>
      <rect class="water" x="122" y="62" width="86" height="44" rx="8"/><text class="middle" x="165" y="90">앱</text>
      <rect class="gray" x="122" y="112" width="86" height="80" rx="8"/>
      <text class="middle dim" x="165" y="147">시스템</text><text class="middle dim" x="165" y="168">서비스</text>
      <rect class="kernel" x="122" y="198" width="86" height="46" rx="8"/><text class="middle blue" x="165" y="227">커널</text>
      <rect class="running" x="250" y="118" width="98" height="56" rx="10"/>
      <rect class="water" x="256" y="124" width="86" height="44" rx="8"/><text class="middle" x="299" y="152">앱</text>
      <path class="wire" d="M299 175v23"/>
      <rect class="running" x="356" y="118" width="98" height="56" rx="10"/>
      <rect class="water" x="362" y="124" width="86" height="44" rx="8"/><text class="middle" x="405" y="152">앱</text>
      <path class="wire" d="M405 175v23"/>
      <rect class="kernel" x="250" y="198" width="204" height="52" rx="8"/><text class="middle blue" x="352" y="230">함께 쓰는 커널 1개</text>
      <rect class="gray" x="10" y="258" width="204" height="40" rx="8"/><text class="middle dim" x="112" y="284">서버</text>
      <rect class="gray" x="250" y="258" width="204" height="40" rx="8"/><text class="middle dim" x="352" y="284">서버</text>
    </svg>
