id: core-concepts
title:
  en: Core concepts in 45 minutes
  ko: 핵심 개념 45분
about:
  en: Cluster architecture, the control plane, nodes, objects, and templates, for students who know Docker.
  ko: 아키텍처, 컨트롤 플레인, 노드, 오브젝트, 템플릿을 Docker만 아는 학생에게 설명합니다.
chapters:
  - title: { en: 1 Architecture, ko: 1 아키텍처 }
    start: { cluster: default }
    steps:
      - id: start
        kind: title
        takes: 25s
        text:
          en: Core concepts of Kubernetes
          ko: 쿠버네티스 핵심 개념
        about:
          en: What a cluster is made of, and what happens after you apply a file.
          ko: 클러스터는 무엇으로 이루어져 있고, 파일을 적용하면 무슨 일이 일어날까요?
        notes:
          en: Every picture comes from a simulated cluster running in this tab. On a question slide, the simulation reveals the answer, so have the class vote before you advance.
          ko: 오늘 보는 그림은 모두 이 탭에서 실행되는 시뮬레이션 클러스터에서 나옵니다. 질문 슬라이드에서는 시뮬레이션 결과로 정답이 공개되니, 넘기기 전에 학생들이 먼저 답을 고르게 하세요.
        ask:
          en: You run 100 containers with Docker, and a server fails at night. Who restarts its containers?
          ko: Docker로 컨테이너 100개를 운영하는데 밤중에 서버 한 대가 고장 났습니다. 누가 다시 띄울까요?
      - id: control-plane
        kind: tour
        takes: 50s
        light: [control-plane]
        parts: []
        remarks:
          etcd: { en: stores data, ko: 저장 }
          kube-apiserver: { en: takes requests, ko: 요청 접수 }
          kube-scheduler: { en: picks nodes, ko: 노드 선택 }
          kube-controller-manager: { en: reconciles, ko: 상태 유지 }
        text:
          en: '**The control plane manages the cluster.** It is also called the master. One node is enough; three make it highly available.'
          ko: '**컨트롤 플레인은 클러스터 전체를 관리합니다.** 마스터 노드라고도 부릅니다. 1대로도 되지만 가용성을 위해 보통 3대를 둡니다.'
        notes:
          en: Introduce the four components. etcd stores the data, the API server is the only entry point, the scheduler picks nodes, and the controller manager maintains the desired state. They do not have to run on the same machine.
          ko: 네 가지 컴포넌트를 한 번씩 짚어 주세요. etcd는 저장하고, API 서버는 유일한 창구이고, 스케줄러는 노드를 고르고, 컨트롤러 매니저는 원하는 상태를 유지합니다. 꼭 한 머신에 모여 있을 필요는 없습니다.
        ask:
          en: Follow the lines. Which component is connected to etcd?
          ko: 선을 따라가 보세요. etcd와 연결된 컴포넌트는 무엇인가요?
      - id: workers
        kind: tour
        takes: 45s
        light: [workers]
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        until: { ready: deployment/web }
        parts: []
        remarks:
          kubelet: { en: manages the Pods, ko: Pod 관리 }
          kube-proxy: { en: routes traffic, ko: 트래픽 전달 }
          containerd: { en: runs containers, ko: 컨테이너 실행 }
        text:
          en: '**Worker nodes run the Pods.** A Pod is one or more containers. Each node has a kubelet, a kube-proxy, and a container runtime.'
          ko: '**워커 노드는 Pod를 실행합니다.** Pod는 컨테이너 하나 이상의 묶음입니다. 노드마다 kubelet, kube-proxy, 컨테이너 런타임이 있습니다.'
        notes:
          en: The kubelet, kube-proxy, and the container runtime run on every worker. The controller manager is not one of them; it belongs to the control plane.
          ko: 워커 노드의 세 컴포넌트는 반드시 한 머신에 함께 있습니다. 컨트롤러 매니저는 워커가 아니라 컨트롤 플레인에 있다는 점도 짚어 주세요.
      - id: add-ons
        kind: tour
        light: [coredns, cni, ingress]
        parts: []
        do:
          - run: minikube addons enable ingress
          - run: kubectl expose deployment web --port=80
          - run: kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80'
          - wait: 40s
        remarks:
          cni: { en: connects Pods, ko: Pod 연결 }
          coredns: { en: resolves names, ko: 이름으로 주소 찾기 }
          ingress: { en: lets HTTP in, ko: 외부 HTTP 받기 }
        takes: 40s
        text:
          en: '**Add-ons extend the cluster.** Ours has a network plugin, CoreDNS, and an Ingress controller.'
          ko: '**애드온은 클러스터에 기능을 더합니다.** 여기서는 네트워크 플러그인, CoreDNS, Ingress 컨트롤러입니다.'
        notes:
          en: Add-ons are ordinary Pods. The tags show which machines run them.
          ko: 애드온도 평범한 Pod로 실행됩니다. 이름표가 붙은 머신에서 실행 중입니다.
      - id: ingress
        kind: lab
        view: service
        takes: 35s
        text:
          en: '**An Ingress routes to a Service, which routes to its Pods.** Both are objects. Only the Ingress controller is an add-on.'
          ko: '**Ingress는 Service로, Service는 Pod로 이어집니다.** 둘 다 오브젝트이고, 애드온은 Ingress를 처리하는 컨트롤러입니다.'
        notes:
          en: Service and Ingress are sometimes listed among the add-ons. A Service works in every cluster; an Ingress does nothing until a controller is installed.
          ko: Service와 Ingress를 애드온으로 소개하는 자료도 있습니다. Service는 어느 클러스터에서나 동작하고, Ingress는 컨트롤러를 설치해야 동작합니다.
      - id: parallel
        kind: tour
        light: [etcd, kube-apiserver]
        parts: []
        remarks:
          etcd: { en: all three are active, ko: 3개 모두 동작 }
          kube-apiserver: { en: all three serve requests, ko: 3개 모두 요청 처리 }
        takes: 30s
        do:
          - run: minikube addons disable ingress
          - wait: 40s
        text:
          en: '**All API servers and etcd members are active at the same time.** A client can use any of them.'
          ko: '**API 서버와 etcd는 모두 동시에 일합니다.** 클라이언트는 어느 것에 접속해도 됩니다.'
        notes:
          en: No API server or etcd member is on standby. The etcd leader only decides the order of writes, as the next chapter shows.
          ko: 대기만 하는 인스턴스는 없습니다. etcd의 리더는 쓰기의 순서를 정할 뿐이며, 다음 장에서 봅니다.
      - id: three-schedulers
        kind: question
        takes: 50s
        light: [kube-scheduler]
        parts: []
        text:
          en: There are three schedulers. How many are active?
          ko: 스케줄러가 3개 있습니다. 실제로 일하는 것은 몇 개일까요?
        measure: { working: kube-scheduler }
        options:
          - { value: 1, text: { en: Only one, ko: 1개만 } }
          - { value: 2, text: { en: 'Two (a majority)', ko: 과반수인 2개 } }
          - { value: 3, text: { en: All three, ko: 3개 모두 } }
        after:
          en: Only the scheduler with the Lease (the key icon) is active.
          ko: Lease(열쇠)를 쥔 리더만 일하고, 나머지는 대기합니다.
        notes:
          en: Schedulers and controller managers elect a leader through the Lease API.
          ko: 스케줄러와 컨트롤러 매니저는 Lease API로 리더 하나를 정합니다.
        ask:
          en: What could go wrong if two schedulers placed Pods at the same time?
          ko: 스케줄러 2개가 동시에 Pod를 배정하면 어떤 문제가 생길까요?
      - id: power-off
        kind: do
        takes: 25s
        light: [kube-scheduler]
        let:
          old: { cel: "leaders['kube-scheduler']" }
        do:
          - fault: { kind: stop, target: '${{ old }}', how: power }
        hops: []
        text:
          en: '**We power off the leader’s machine.** The Pods keep running, but no scheduler is active now.'
          ko: '**리더가 있는 머신의 전원을 끕니다.** Pod는 계속 실행되지만, 지금은 일하는 스케줄러가 없습니다.'
        notes:
          en: A machine that loses power cannot notify the others. The other two API servers still respond.
          ko: 전원이 나간 머신은 아무것도 알리지 못합니다. 남은 API 서버 2개는 그대로 요청을 받습니다.
        ask:
          en: How can the other schedulers find out that the leader is gone?
          ko: 대기 중인 스케줄러는 리더가 사라진 것을 어떻게 알 수 있을까요?
      - id: lease
        kind: scene
        scene: lease
        takes: 90s
        do: [wait: 25s]
        beats: [renewed, silence, expired, taken]
        text:
          en: Another scheduler takes over the Lease
          ko: Lease 넘겨받기
        notes:
          en: There is no vote here. A Lease is an object that records a holder and a renewal time. After the Lease expires, the first candidate to write its own name becomes the leader. These Leases are in `kube-system`.
          ko: 여기에는 투표가 없습니다. Lease는 보유자와 갱신 시각을 적은 오브젝트이고, 만료된 뒤 먼저 자기 이름을 쓴 쪽이 리더가 됩니다. 리더의 Lease는 `kube-system`에 있습니다.
        ask:
          en: Why do the schedulers wait 15 seconds instead of just one?
          ko: 15초가 아니라 1초만 기다리면 안 될까요?

  - title: 2 etcd
    start:
      cluster: default
      steps: [fault: { kind: link, target: cp-3, latencyMs: 100 }, wait: 1s]
    steps:
      - id: etcd
        kind: title
        takes: 10s
        text:
          en: 'etcd: the cluster’s data store'
          ko: 'etcd: 클러스터의 저장소'
        about:
          en: It stores the state of every object, and its members reach consensus with Raft.
          ko: 모든 오브젝트의 상태를 보관하고, 멤버끼리 Raft로 합의합니다.
        notes:
          en: You can rebuild the cluster from the data in etcd. That is why etcd is replicated across several machines.
          ko: etcd의 데이터만 있으면 클러스터를 복구할 수 있습니다. 그래서 여러 머신에 나눠 보관합니다.
      - id: write
        kind: scene
        scene: write
        beats: [servers, log, copies, majority, answer, late]
        takes: 90s
        do:
          - run: kubectl create namespace team-a
          - wait: 1s
        text:
          en: Following a single write
          ko: 쓰기 요청 하나를 따라가 봅시다
        notes:
          en: One confirmation from a follower is enough, so the leader does not wait for the slowest member. We have slowed cp-3 down to show that.
          ko: 팔로워 하나만 응답해도 충분하므로 리더는 가장 느린 멤버를 기다리지 않습니다. 이를 보여 주려고 cp-3을 일부러 느리게 했습니다.
        ask:
          en: Would the write succeed with one follower down? What if both were down?
          ko: 팔로워 하나가 꺼져 있어도 쓸 수 있을까요? 둘 다 꺼져 있다면 어떨까요?
      - id: election
        kind: scene
        scene: election
        takes: 90s
        let:
          leader: { cel: "leaders['etcd']" }
        do:
          - fault: { kind: link, target: cp-3, latencyMs: 0 }
          - wait: 2s
          - fault: { kind: stop, target: '${{ leader }}', how: power }
          - wait: 8s
        beats: [heartbeats, silence, pre, vote, elected]
        text:
          en: The etcd leader fails
          ko: etcd 리더의 장애와 선출
        notes:
          en: Unlike an election that uses a Lease, this one involves a real vote. The timeouts are random, so two members rarely become candidates at once. The pre-vote keeps an isolated member from disrupting the others.
          ko: Lease와 달리 이번에는 진짜 투표입니다. 타이머가 무작위여서 두 멤버가 동시에 후보가 되는 일은 드뭅니다. 사전 투표는 고립된 멤버가 나머지를 방해하지 못하게 합니다.
        ask:
          en: Watch the timers. Which member will become a candidate first?
          ko: 타이머를 보세요. 어느 멤버가 먼저 후보가 될까요?
      - id: alone
        kind: scene
        scene: write
        beats: [copies, answer]
        takes: 40s
        let:
          follower:
            {
              cel: "['cp-1', 'cp-2', 'cp-3'].filter(m, m != vars.leader && m != leaders['etcd'])[0]",
            }
        do:
          - fault: { kind: stop, target: '${{ follower }}', how: power }
          - run: kubectl create namespace team-b
            mayFail: true
        text:
          en: A second machine fails
          ko: 두 번째 머신까지 고장 나면
        notes:
          en: One member out of three is not a majority. The Pods keep running, but nothing can be changed until a second member is back.
          ko: 3개 중 1개는 과반수가 아닙니다. Pod는 계속 실행되지만, 멤버가 하나 더 돌아올 때까지 아무것도 바꿀 수 없습니다.
      - id: four-members
        kind: question
        takes: 40s
        view: members
        text:
          en: Three members survive one failure. How many can four members survive?
          ko: 머신이 3대면 1대가 고장 나도 버팁니다. 4대면 몇 대까지 버틸까요?
        measure: { survives: 4 }
        options:
          - { value: 2, text: { en: Two failures, ko: 2대까지 } }
          - { value: 1, text: { en: Still only one, ko: 똑같이 1대까지 } }
        after:
          en: Four members need three for a majority, so only one can fail.
          ko: 멤버 4개의 과반수는 3개이므로, 여전히 머신 1대까지만 버팁니다.
        notes:
          en: The answer comes from a second cluster with four members, whose machines are powered off one by one. The next step shows that run.
          ko: 멤버가 4개인 클러스터를 따로 만들어 머신을 하나씩 꺼 본 결과입니다. 다음 단계에서 그 과정을 봅니다.
      - id: even
        kind: scene
        scene: even
        takes: 30s
        beats: [off, off]
        text:
          en: Three members compared with four
          ko: 멤버 3개와 4개 비교
        notes:
          en: Both clusters lose the same machines. The fourth machine adds cost but no fault tolerance.
          ko: 두 클러스터에서 같은 머신을 끕니다. 네 번째 머신은 비용만 들고 얻는 것이 없습니다.
      - id: odd
        kind: lab
        view: members
        members: [1, 2, 3, 4, 5, 6]
        takes: 30s
        text:
          en: '**Run etcd with an odd number of members: 1, 3, or 5.** An even number costs an extra machine and adds no fault tolerance.'
          ko: '**etcd 멤버는 1, 3, 5개처럼 홀수로 둡니다.** 짝수는 머신만 한 대 더 들고, 견디는 장애 수는 그대로입니다.'
        notes:
          en: Each row is a cluster whose machines were powered off one by one. The filled squares show how many members make a majority.
          ko: 줄마다 클러스터를 따로 만들어 머신을 하나씩 꺼 본 결과입니다. 칠해진 칸이 과반수입니다.
        ask:
          en: How many members are needed to survive three failures?
          ko: 머신 3대의 장애를 견디려면 멤버가 몇 개 필요할까요?

  - title: { en: '3 API, scheduler', ko: 3 API·스케줄러 }
    start:
      cluster: mixed
      steps: [apply: neighbors, wait: 30s]
    steps:
      - id: api-server
        kind: title
        takes: 10s
        text:
          en: The API server and the scheduler
          ko: API 서버와 스케줄러
        about:
          en: How the API server and the scheduler turn a file into a running Pod.
          ko: 파일 하나가 API 서버와 스케줄러를 거쳐 실행 중인 Pod가 됩니다.
        notes:
          en: We follow one Pod from start to finish. Ask the class to watch which component every message goes through.
          ko: Pod 하나를 끝까지 따라갑니다. 모든 메시지가 어느 컴포넌트를 지나는지 지켜보게 하세요.
      - id: nginx
        kind: file
        file: nginx
        lines: [2, 8, 10]
        takes: 20s
        remarks:
          2: { en: one Pod, ko: Pod 하나 }
          8: { en: what to run, ko: 실행할 이미지 }
          10: { en: what it needs, ko: 필요한 자원 }
        text:
          en: '**This file describes one nginx Pod.** It says what to run and which resources it needs, but not where to run it.'
          ko: '**nginx Pod 하나를 요청하는 파일입니다.** 무엇을 얼마의 자원으로 실행할지만 있고, 어디서 실행할지는 적혀 있지 않습니다.'
        notes:
          en: Point out only the three highlighted lines. The last chapter goes through a file line by line.
          ko: 강조된 세 줄만 짚어 주세요. 파일의 구조는 마지막 장에서 자세히 봅니다.
      - id: apply
        kind: tour
        do:
          - apply: nginx
          - wait: 15s
        hop: request
        takes: 20s
        text:
          en: '**kubectl sends the Pod to an API server.** This is an ordinary HTTP request.'
          ko: '**kubectl이 Pod를 API 서버로 보냅니다.** 평범한 HTTP 요청입니다.'
        notes:
          en: The workers have 4, 6 and 8 CPUs, and db almost fills the smallest one. That will matter when the scheduler chooses a node.
          ko: 워커의 CPU는 4개, 6개, 8개이고, 가장 작은 워커는 db가 거의 채우고 있습니다. 스케줄러가 노드를 고를 때 이것이 영향을 줍니다.
      - id: gates
        kind: scene
        scene: gates
        beats: [who, may, fill, valid, limits, stored]
        takes: 60s
        text:
          en: The API server checks the request
          ko: API 서버가 요청을 검사하는 순서
        notes:
          en: Every write goes through these checks, including writes from controllers. No other component talks to etcd.
          ko: 컨트롤러가 보낸 것까지 모든 쓰기 요청이 이 검사를 거칩니다. etcd와 통신하는 컴포넌트는 API 서버뿐입니다.
      - id: created
        kind: tour
        hop: answer
        takes: 25s
        text:
          en: '**kubectl gets the response 201 Created.** So far the Pod is only a record: it is Pending and has no node.'
          ko: '**kubectl이 201(created) 응답을 받습니다.** Pod는 아직 기록일 뿐이어서 노드 없이 Pending 상태입니다.'
        notes:
          en: The API server does not choose the node; the scheduler does.
          ko: 노드를 고르는 것은 API 서버가 아니라 스케줄러입니다.
        ask:
          en: kubectl has printed “created”. Is nginx running?
          ko: “created”가 출력되었습니다. 지금 nginx가 실행 중일까요?
      - id: whom-it-tells
        kind: question
        takes: 40s
        light: [kube-scheduler]
        parts: []
        text:
          en: The scheduler has picked a node. What does it do next?
          ko: 스케줄러가 노드를 골랐습니다. 이 결정을 누구에게 알릴까요?
        measure: { receivers: kube-scheduler }
        options:
          - { value: kubelet, text: { en: Notify the kubelet, ko: kubelet에 알린다 } }
          - { value: etcd, text: { en: Write to etcd, ko: etcd에 직접 쓴다 } }
          - { value: kube-apiserver, text: { en: Notify the API server, ko: API 서버에 알린다 } }
        hop: bind
        after:
          en: Like every component, it talks only to the API server.
          ko: 모든 컴포넌트가 그렇듯 API 서버에만 알립니다.
        notes:
          en: The answer comes from all the messages that the scheduler sent for this Pod. The scheduler asks the API server to record the node name in the Pod. This is called binding.
          ko: 이 Pod 때문에 스케줄러가 보낸 메시지를 모두 확인한 결과입니다. 스케줄러는 Pod에 노드 이름을 적어 달라고 API 서버에 요청할 뿐이고, 이를 바인딩이라고 합니다.
      - id: schedule
        kind: scene
        scene: schedule
        takes: 55s
        beats: [filter, score, choose, bind]
        text:
          en: 'Looking back: the scheduler chose by node size'
          ko: '조금 전: 스케줄러가 크기로 노드를 고른 과정'
        notes:
          en: The scheduler first filters out unsuitable nodes, then scores the rest. A taint keeps ordinary Pods off the control plane, worker-1 is too full, and the larger of the other two wins. The scheduler counts the resources that Pods request, not what they actually use.
          ko: 먼저 조건에 맞지 않는 노드를 거르고, 남은 노드에 점수를 매깁니다. 컨트롤 플레인은 테인트 때문에, worker-1은 자리가 없어서 제외되고, 나머지 둘 중 더 큰 노드가 뽑힙니다. 실제 사용량이 아니라 Pod의 요청량으로 계산합니다.
      - id: start-pod
        kind: tour
        hop: assign
        takes: 20s
        text:
          en: '**The API server notifies the kubelet on the chosen node.** The kubelet watches for Pods assigned to its node.'
          ko: '**API 서버가 그 노드의 kubelet에 새 Pod를 알립니다.** kubelet은 자기 노드의 Pod를 watch하고 있었습니다.'
        notes:
          en: No component gives the kubelet orders. Each component watches the API server and acts on the changes that concern it.
          ko: kubelet에 명령을 내린 컴포넌트는 없습니다. 각자 API 서버를 지켜보다가 자기 일이 생기면 처리합니다.
      - id: start-container
        kind: tour
        hop: start
        takes: 20s
        text:
          en: '**The kubelet tells the runtime to start the container.** From here on, the node does the work.'
          ko: '**kubelet이 런타임에 컨테이너 시작을 지시합니다.** 이제부터는 그 노드가 할 일입니다.'
        notes:
          en: The runtime has already pulled the image.
          ko: 그 전에 런타임이 이미지를 내려받았습니다.
      - id: running
        kind: tour
        hop: running
        takes: 20s
        text:
          en: '**The kubelet reports that the Pod is Running.** This report also goes to the API server.'
          ko: '**kubelet이 Running 상태를 보고합니다.** 이 보고도 API 서버로 갑니다.'
        notes:
          en: '`kubectl get pods` shows the last status that the kubelet reported.'
          ko: '`kubectl get pods`에 나오는 것은 kubelet이 마지막으로 보고한 상태입니다.'
      - id: logs
        kind: tour
        do: [run: kubectl exec nginx -- date]
        hop: relay
        takes: 30s
        text:
          en: '**`exec` and `logs` also go through the API server.** It relays them to the kubelet.'
          ko: '**`exec`와 `logs`도 API 서버를 거칩니다.** API 서버가 kubelet에 중계합니다.'
        notes:
          en: kubectl never connects to a node, so API permissions also control access to logs and debugging.
          ko: kubectl은 노드에 직접 접속하지 않습니다. 그래서 로그 조회와 디버깅에도 같은 권한 검사가 적용됩니다.
      - id: refused
        kind: scene
        scene: gates
        beats: [refused]
        takes: 25s
        do:
          - run: kubectl run other --image=nginx:1.27 --as=jane
            mayFail: true
        text:
          en: A user without a role
          ko: 권한이 없는 사용자의 요청
        notes:
          en: A rejected request stops at the check that it fails, and never reaches etcd.
          ko: 거부된 요청은 그 검사에서 끝나고, etcd까지 가지 않습니다.
      - id: by-load
        kind: scene
        scene: schedule
        takes: 20s
        do:
          - apply: cache
          - wait: 10s
          - apply: api
          - wait: 10s
        beats: [choose]
        text:
          en: 'Choosing by load: the largest node is now busy'
          ko: '부하에 따른 선택: 가장 큰 노드가 붐빌 때'
        notes:
          en: The cache Pod now requests half of worker-3’s capacity. The next Pod requests the same resources as nginx but goes to the smaller worker-2, because a larger share of that node stays free.
          ko: 이제 cache Pod가 worker-3의 절반을 요청하고 있습니다. 다음 Pod는 nginx와 요청량이 같지만 더 작은 worker-2에 배정됩니다. 남는 자원의 비율이 더 높기 때문입니다.
      - id: picky
        kind: file
        file: pending
        lines: [7, 8]
        takes: 20s
        remarks:
          7: { en: only on a node, ko: 노드에 거는 조건 }
          8: { en: that has this label, ko: 이 레이블이 있어야 함 }
        text:
          en: '**A Pod can restrict where it runs.** This one requires a node with the label `disktype: ssd`.'
          ko: '**Pod는 노드에 조건을 걸 수 있습니다.** 이 Pod는 `disktype: ssd` 레이블이 있는 노드를 원합니다.'
        notes:
          en: CPU, memory, and the number of Pods on a node are constraints too.
          ko: CPU와 메모리, 노드의 Pod 수도 같은 방식으로 조건이 됩니다.
        ask:
          en: No node has this label. Will the API server reject the Pod?
          ko: 이 레이블이 있는 노드는 없습니다. API 서버가 이 Pod를 거부할까요?
      - id: pending
        kind: scene
        scene: schedule
        takes: 20s
        do:
          - apply: pending
          - wait: 3s
        beats: [pending]
        text:
          en: When no node fits
          ko: 조건에 맞는 노드가 없을 때
        notes:
          en: The Pod is stored and stays Pending. The scheduler tries again when a node changes.
          ko: Pod는 저장된 채 Pending으로 남습니다. 노드가 바뀌면 스케줄러가 다시 시도합니다.
      - id: by-label
        kind: scene
        scene: schedule
        takes: 20s
        do:
          - run: kubectl label node worker-1 disktype=ssd
          - wait: 10s
        beats: [filter, bind]
        text:
          en: 'Choosing by label: worker-1 gets disktype=ssd'
          ko: '레이블에 따른 선택: worker-1에 disktype=ssd 추가'
        notes:
          en: We ran `kubectl label node worker-1 disktype=ssd`. The smallest and fullest node gets the Pod, because filtering happens before scoring.
          ko: '`kubectl label node worker-1 disktype=ssd`를 실행했습니다. 점수보다 필터가 먼저이므로 가장 작고 가장 붐비는 노드에 배정됩니다.'

  - title: { en: 4 Controllers, ko: 4 컨트롤러 }
    start: { cluster: default }
    steps:
      - id: controllers
        kind: title
        takes: 10s
        text:
          en: The controller manager
          ko: 컨트롤러 매니저
        about:
          en: Controllers compare the current state with the desired state and correct any difference.
          ko: 컨트롤러는 현재 상태를 원하는 상태와 비교하고 그 차이를 메웁니다.
        notes:
          en: One process runs dozens of controllers. Each works like a thermostat.
          ko: 프로그램 하나에 컨트롤러 수십 개가 들어 있습니다. 하나하나가 온도 조절기처럼 동작합니다.
      - id: deployment
        kind: scene
        scene: reconcile
        beats: [owner, compare, create, run]
        takes: 90s
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        until: { ready: deployment/web }
        text:
          en: We create a Deployment with three replicas
          ko: 레플리카가 3개인 Deployment를 요청하면
        notes:
          en: The controller decides how many Pods exist; the scheduler only decides where they run. The ReplicaSet maintains the count, and the Deployment rolls out new versions.
          ko: Pod를 몇 개 둘지는 컨트롤러가 정하고, 스케줄러는 어디서 실행할지만 정합니다. ReplicaSet은 개수를 유지하고, Deployment는 버전 교체를 맡습니다.
      - id: delete-one
        kind: question
        view: objects
        takes: 45s
        let:
          pod: { get: pods, jsonpath: '{.items[0].metadata.name}' }
        do:
          - run: kubectl delete pod ${{ pod }} --wait=false
          - wait: 10s
        text:
          en: We delete one of the three Pods. What happens?
          ko: Pod 3개 중 하나를 지우면 어떻게 될까요?
        observe:
          get: pods
          cel: "items.size() < 3 ? 'two' : items.exists(p, p.metadata.name == vars.pod) ? 'same' : 'new'"
        options:
          - { value: two, text: { en: 'Only two Pods remain', ko: 계속 2개로 남는다 } }
          - { value: same, text: { en: That Pod comes back, ko: 그 Pod가 되살아난다 } }
          - { value: new, text: { en: A new Pod is created, ko: 새 Pod가 생긴다 } }
        after:
          en: The ReplicaSet was one Pod short, so it created a new one.
          ko: 하나가 부족해지자 ReplicaSet이 새 이름의 Pod를 만들었습니다.
        notes:
          en: Compare the two names. A Pod is never revived; it is replaced.
          ko: 두 이름을 비교해 보세요. Pod는 되살리는 것이 아니라 교체하는 것입니다.
        ask:
          en: Then how do we get rid of a Pod for good?
          ko: 그렇다면 Pod 수를 정말로 줄이려면 어떻게 해야 할까요?
      - id: replace
        kind: scene
        scene: reconcile
        beats: [delete, replace]
        takes: 30s
        text:
          en: 'Looking back: how the ReplicaSet noticed'
          ko: '조금 전: ReplicaSet이 알아차린 과정'
        notes:
          en: This is the same loop as before. It does not matter to the controller why a Pod is missing.
          ko: 앞에서 본 것과 같은 과정입니다. 컨트롤러는 Pod가 왜 없어졌는지 따지지 않습니다.
      - id: scale
        kind: scene
        scene: reconcile
        beats: [compare, create]
        takes: 35s
        do:
          - run: kubectl scale deployment web --replicas=4
        until: { ready: deployment/web }
        text:
          en: We change the desired number of replicas to four
          ko: 원하는 개수만 4개로 바꾸면
        notes:
          en: This is what “declarative” means. We never said, “Start one more Pod.”
          ko: 이것이 선언적 방식입니다. “1개를 더 띄워라”가 아니라 “4개여야 한다”고 적었을 뿐입니다.

  - title: 5 kubelet
    start: { cluster: default }
    steps:
      - id: kubelet
        kind: title
        takes: 10s
        text:
          en: 'kubelet: the agent on each node'
          ko: 'kubelet: 노드의 관리자'
        about:
          en: It runs the Pods on its node, checks their health, and reports their status.
          ko: 자기 노드의 Pod를 실행하고, 상태를 점검하고, 컨트롤 플레인에 보고합니다.
        notes:
          en: A process can be running and still be stuck. The kubelet detects this with a probe.
          ko: 프로세스가 살아 있어도 응답하지 못할 수 있습니다. kubelet은 프로브로 이를 알아냅니다.
      - id: probe
        kind: file
        file: probed
        lines: [11, 12, 13, 14]
        takes: 30s
        do: [apply: probed, wait: 20s]
        until: { ready: pod/app }
        remarks:
          11: { en: is it still alive?, ko: 살아 있는지 검사 }
          13: { en: with an HTTP request, ko: HTTP 요청으로 }
          14: { en: every 5 seconds, ko: 5초마다 }
        text:
          en: '**A `livenessProbe` checks that a container is alive.** Here the kubelet requests `/` from nginx every 5 seconds.'
          ko: '**`livenessProbe`는 살아 있는지 묻는 검사입니다.** 여기서는 kubelet이 5초마다 nginx에 `/`를 요청합니다.'
        notes:
          en: A probe can be an HTTP request, a TCP connection, or a command. The kubelet runs the probe without involving the control plane.
          ko: 프로브는 HTTP 요청, TCP 연결, 명령 실행 중에서 고릅니다. 컨트롤 플레인을 거치지 않고 kubelet이 직접 실행합니다.
      - id: break-probe
        kind: scene
        scene: probe
        beats: [probe, failure, kill, restart, report]
        takes: 80s
        do:
          - &break
            run: kubectl exec app -- rm /usr/share/nginx/html/index.html
            mayFail: true
          - wait: 30s
        text:
          en: We delete the page that the probe requests
          ko: 프로브가 요청하는 페이지를 지우면
        notes:
          en: Compare this with the previous chapter. A controller replaces a Pod; the kubelet replaces a container inside a Pod. The new container starts from the image, so the page is back.
          ko: 앞 장과 비교해 주세요. 컨트롤러는 Pod를 교체하고, kubelet은 Pod 안의 컨테이너를 교체합니다. 이미지에서 다시 시작하므로 지운 페이지도 돌아옵니다.
        ask:
          en: Will the Pod have a new name afterward? Is the scheduler involved?
          ko: Pod의 이름이 바뀔까요? 스케줄러도 관여할까요?
      - id: break-again
        kind: tour
        show: time
        subject: Pod/default/app
        closeup: none
        takes: 25s
        do: [*break, wait: 16s, *break, wait: 16s, *break, wait: 16s, *break, wait: 16s]
        text:
          en: '**If the failure keeps coming back, the kubelet delays the restart.** We delete the page again and again.'
          ko: '**같은 장애가 반복되면 kubelet은 재시작을 늦춥니다.** 페이지를 지우고 또 지운 결과입니다.'
        notes:
          en: This restart delay comes up again in the last chapter, as CrashLoopBackOff.
          ko: 이 대기 시간은 마지막 장에서 CrashLoopBackOff라는 이름으로 다시 나옵니다.
      - id: readiness
        kind: scene
        scene: probe
        beats: [failure, out, back]
        takes: 55s
        do:
          - run: kubectl delete pod app --wait=false
          - apply: readiness
          - wait: 25s
          - run: kubectl exec web-1 -- mv /usr/share/nginx/html/index.html /tmp
          - wait: 21s
          - run: kubectl exec web-1 -- mv /tmp/index.html /usr/share/nginx/html
          - wait: 7s
        text:
          en: The same failure with a `readinessProbe`
          ko: '`readinessProbe`에서 같은 장애가 나면'
        notes:
          en: We move the page away and later put it back. A readiness probe never restarts a container. It only decides whether the Pod receives traffic, which is the subject of the next chapter.
          ko: 페이지를 치웠다가 나중에 되돌려 놓습니다. 이 프로브는 아무것도 재시작하지 않습니다. Pod가 요청을 받을지만 정하며, 이 내용은 다음 장으로 이어집니다.

  - title: 6 kube-proxy
    start:
      cluster: default
      steps:
        - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3
        - run: kubectl expose deployment web --port=80
        # worker-2 has the lowest Pod addresses, so the rules have the order of the picture's Pods.
        - run: kubectl run client --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep infinity
        - wait: 15s
    steps:
      - id: kube-proxy
        kind: title
        takes: 15s
        text:
          en: 'kube-proxy: how traffic reaches a Pod'
          ko: 'kube-proxy: Pod로 가는 길'
        about:
          en: 'It routes traffic from a Service to its Pods in one of four modes: userspace, iptables, ipvs, or nftables.'
          ko: Service에서 Pod로 가는 길을 만듭니다. 모드는 userspace, iptables, ipvs, nftables 네 가지입니다.
        notes:
          en: Pods come and go, and so do their IP addresses. Clients need a stable address.
          ko: Pod는 수시로 교체되고 그때마다 IP도 바뀝니다. 클라이언트에게는 변하지 않는 주소가 필요합니다.
      - id: service
        kind: lab
        show: service
        subject: Service/default/web
        let:
          ip: { get: service/web, jsonpath: '{.spec.clusterIP}' }
        takes: 35s
        text:
          en: '**The `web` Service gives three Pods one address.** No process listens on that address. kube-proxy implements it on every node.'
          ko: '**Service `web`은 Pod 3개를 주소 하나로 묶습니다.** 이 주소를 리슨하는 프로세스는 없습니다. 노드마다 있는 kube-proxy가 길을 만듭니다.'
        notes:
          en: This address, `${{ ip }}`, is the cluster IP. It is virtual and works only inside the cluster. Next we send the same request from `client` in all four modes, from oldest to newest.
          ko: 이 주소(`${{ ip }}`)가 클러스터 IP이며, 클러스터 안에서만 통하는 가상 주소입니다. 이제 `client`에서 같은 요청을 네 가지 모드로, 등장한 순서대로 보내 봅니다.
      - id: userspace
        kind: scene
        scene: request
        takes: 65s
        do:
          - mode: userspace
          - wait: 3s
          - &request
            run: kubectl exec client -- curl -s ${{ ip }}
        beats: [send, find, climb, pick, arrive, reply]
        text:
          en: 'userspace: kube-proxy relays the traffic'
          ko: 'userspace 모드: kube-proxy가 직접 중계'
        notes:
          en: This mode gave kube-proxy its name. Every byte is copied from the kernel to a process and back, and Pods are chosen round-robin. The mode was removed in Kubernetes 1.26.
          ko: kube-proxy라는 이름이 여기서 나왔습니다. 모든 데이터가 커널에서 프로세스로 올라갔다 내려오고, Pod는 라운드 로빈으로 고릅니다. 1.26에서 제거되었습니다.
        ask:
          en: How many connections does this one request need?
          ko: 이 요청 하나에 연결이 몇 개 필요할까요?
      - id: iptables
        kind: scene
        scene: request
        takes: 65s
        do: [mode: iptables, wait: 3s, *request]
        beats: [send, find, pick, dnat, arrive, reply]
        text:
          en: 'iptables: kube-proxy only writes rules'
          ko: 'iptables 모드: kube-proxy는 규칙만 관리'
        notes:
          en: This is the default mode. The packet stays in the kernel, which reads the rules from the top and picks a Pod at random.
          ko: 기본 모드입니다. 패킷은 커널을 벗어나지 않습니다. 커널이 규칙을 위에서부터 차례로 읽고 Pod를 무작위로 고릅니다.
        ask:
          en: Does this request still work if kube-proxy is stopped?
          ko: kube-proxy를 중지해도 이 요청은 성공할까요?
      - id: ipvs
        kind: scene
        scene: request
        beats: [find, pick]
        takes: 40s
        do: [mode: ipvs, wait: 3s, *request]
        text:
          en: 'ipvs: a load balancer in the kernel'
          ko: 'ipvs 모드: 커널의 L4 로드 밸런서'
        notes:
          en: One lookup finds the Service. ipvs is faster only with many Services. It has been deprecated since Kubernetes 1.35, and its removal is planned (KEP-5495).
          ko: 한 번의 조회로 Service를 찾습니다. ipvs는 Service가 많을 때만 더 빠르며, 1.35부터 사용 중단(deprecated) 상태여서 아직 동작하지만 앞으로 제거됩니다(KEP-5495).
      - id: algorithms
        kind: lab
        view: picks
        do:
          - &dozen
            run: kubectl exec client -- sh -c 'for i in $(seq 12); do curl -s ${{ ip }}; done'
            mayFail: true
          - { mode: ipvs, scheduler: mh }
          - wait: 5s
          - *dozen
          - { mode: ipvs, scheduler: sh }
          - wait: 5s
          - *dozen
          - { mode: ipvs, scheduler: rr }
          - wait: 5s
        remarks:
          rr: { en: 'round-robin, the ipvs default', ko: 돌아가며 하나씩(ipvs의 기본값) }
          mh: { en: hash of address and port, ko: 출발지 주소와 포트의 해시 }
          sh: { en: hash of the client's address, ko: 출발지 주소의 해시 }
        takes: 35s
        text:
          en: '**ipvs offers several load-balancing algorithms.** With `sh`, all twelve requests from one client reach the same Pod.'
          ko: '**ipvs는 분산 알고리즘을 고를 수 있습니다.** `sh`에서는 한 클라이언트의 요청 12개가 모두 같은 Pod로 갑니다.'
        notes:
          en: '`rr` picks the Pods in turn; the order differs between clusters. `lc` picks the Pod with the fewest connections. (Closed connections still count for two minutes, so short requests are spread evenly.) `dh` hashes the destination, `sed` picks the Pod with the shortest expected delay, and `nq` prefers an idle Pod.'
          ko: '`rr`은 Pod를 차례로 고르며 순서는 클러스터마다 다릅니다. 그 밖에 연결이 가장 적은 Pod를 고르는 `lc`(닫힌 연결도 2분간 세므로 짧은 요청도 고르게 나뉩니다), 목적지를 해시하는 `dh`, 예상 지연이 가장 짧은 곳을 고르는 `sed`, 쉬고 있는 Pod부터 고르는 `nq`가 있습니다.'
      - id: nftables
        kind: scene
        scene: request
        beats: [find, pick]
        takes: 30s
        do: [mode: nftables, wait: 3s, *request]
        text:
          en: 'nftables: the successor to iptables and ipvs'
          ko: 'nftables 모드: iptables와 ipvs의 후속'
        notes:
          en: Older tutorials end with ipvs. Kubernetes has since moved on to nftables, which keeps all Services in one map and is planned to become the default (KEP-5343).
          ko: 예전 자료는 ipvs에서 끝나지만, 그 뒤 쿠버네티스는 nftables로 방향을 잡았습니다. 모든 Service를 맵 하나에 담으며, 기본 모드가 될 계획입니다(KEP-5343).
      - id: tries-again
        kind: question
        view: requests
        takes: 65s
        do:
          - run: kubectl scale deployment web --replicas=2
          - run: kubectl run broken --labels=app=web --image=nicolaka/netshoot -- sleep infinity
          - mode: userspace
          - wait: 20s
          - *dozen
          - mode: iptables
          - wait: 3s
          - *dozen
          - mode: ipvs
          - wait: 3s
          - *dozen
        text:
          en: One of three Pods refuses connections. Which mode retries?
          ko: Pod 3개 중 하나가 연결을 거부합니다. 어느 모드가 재시도할까요?
        measure: { retries: web }
        options: [value: userspace, value: iptables, value: ipvs]
        after:
          en: Only userspace retries, because kube-proxy holds the connection.
          ko: 연결을 직접 중계하는 userspace만 다른 Pod로 재시도합니다.
        notes:
          en: Each mode gets twelve requests. The broken Pod matches the Service’s selector and counts as ready, but it is not listening on any port.
          ko: 모드마다 요청을 12개씩 보냅니다. 고장 난 Pod는 Service의 레이블을 달고 준비된 상태이지만, 어떤 포트도 리슨하지 않습니다.
      - id: retry
        kind: scene
        scene: request
        beats: [miss, bounce, arrive]
        takes: 40s
        do: [mode: userspace, wait: 3s, *dozen]
        text:
          en: A broken Pod in userspace mode
          ko: 고장 난 Pod와 userspace 모드
        notes:
          en: The client’s connection ends at kube-proxy, so the client never sees the failure.
          ko: 클라이언트의 연결은 kube-proxy에서 끝나므로, 클라이언트는 거부가 있었다는 사실조차 모릅니다.
      - id: no-retry
        kind: scene
        scene: request
        beats: [miss, fail]
        takes: 35s
        do: [mode: iptables, wait: 3s, *dozen, *dozen]
        text:
          en: A broken Pod in iptables mode
          ko: 고장 난 Pod와 iptables 모드
        notes:
          en: A rule only rewrites the address; it does not check the result. That is why Pods need a `readinessProbe`, which removes a broken Pod from the rules.
          ko: 규칙은 주소를 바꿀 뿐 결과를 지켜보지 않습니다. 그래서 고장 난 Pod를 규칙에서 빼 주는 `readinessProbe`가 필요합니다.
        ask:
          en: How could we keep requests away from this Pod?
          ko: 이 Pod로 요청이 가지 않게 하려면 어떻게 해야 할까요?
      - id: race
        kind: lab
        view: race
        takes: 30s
        text:
          en: '**With few Services, only userspace is slow.** The other modes perform about the same.'
          ko: '**Service가 적을 때는 userspace만 느립니다.** 나머지 모드는 거의 차이가 없습니다.'
        notes:
          en: The times come from a model fitted to measurements on one small machine. The time for ipvs is estimated from instruction counts, so its bar is dashed. The time for ebpf, which replaces kube-proxy, is a lower bound.
          ko: 시간은 작은 머신 한 대의 실측값에 맞춘 모델의 값입니다. ipvs는 CPU 명령어 수로 추정한 값이라 막대가 점선입니다. kube-proxy를 대체하는 ebpf의 시간은 하한값입니다.
        ask:
          en: Which bar will grow with 30,000 Services?
          ko: Service가 30,000개가 되면 어느 줄이 길어질까요?
      - id: race-large
        kind: lab
        view: race
        services: 30000
        takes: 40s
        text:
          en: '**With 30,000 Services, scanning the list of rules is slow.** ipvs and nftables still need only one lookup.'
          ko: '**Service가 30,000개면 규칙 목록이 길어진 만큼 느려집니다.** ipvs와 nftables는 여전히 한 번만 조회합니다.'
        notes:
          en: This is why ipvs and later nftables were added. The userspace mode also uses iptables rules to find the Service, so it slows down too. The bar for ipvs is a lower bound. In a published test with 10,000 Services, ipvs took 1.5 times as long as nftables.
          ko: ipvs가, 그리고 뒤이어 nftables가 나온 이유입니다. userspace도 iptables 규칙으로 Service를 찾기 때문에 함께 느려집니다. ipvs의 막대는 하한값입니다. Service 10,000개로 잰 공개 측정에서는 nftables의 1.5배가 걸렸습니다.
      - id: name-lookup
        kind: scene
        scene: lookup
        beats: [miss, answer]
        takes: 20s
        do:
          - run: kubectl exec client -- dig +search +short web.default
        text:
          en: 'Before the Service: resolving the name'
          ko: 'Service 앞 구간: 이름에서 주소로'
        notes:
          en: The client looks up `web.default`. It appends each search domain in turn, and the second attempt succeeds.
          ko: 클라이언트가 `web.default`를 조회합니다. 검색 도메인을 하나씩 붙여 보다가 두 번째 이름에서 주소를 얻습니다.
      - id: pod-network
        kind: scene
        scene: network
        beats: [leave, wire, arrive]
        takes: 30s
        let:
          pod:
            run: kubectl get pods -l pod-template-hash --field-selector spec.nodeName=worker-1 -o 'jsonpath={.items[0].status.podIP}'
        do:
          - run: kubectl exec client -- curl -s ${{ pod }}
        text:
          en: 'After the Service: from Pod to Pod'
          ko: 'Service 뒤 구간: Pod에서 Pod로'
        notes:
          en: kube-proxy only picks the Pod. The network plugin provides the veth pairs, the bridge, and the routes that carry the packet there.
          ko: kube-proxy는 Pod를 고를 뿐입니다. 패킷을 나르는 veth 쌍, 브리지, 라우트는 네트워크 플러그인이 만듭니다.

  - title: { en: 7 Objects, ko: 7 오브젝트 }
    start:
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=4
        - run: kubectl expose deployment web --port=80
        - run: kubectl create job backup --image=busybox:1.36 -- true
        - run: kubectl create namespace team-a
        - run: kubectl run api --image=nginx:1.27 -n team-a
        - apply: workloads
        - wait: 30s
        # The simulator creates kubelet-config when it is first read, and a slide counts it.
        - run: kubectl get configmaps -n kube-system
    steps:
      - id: objects
        kind: title
        takes: 10s
        text:
          en: Objects and controllers
          ko: 오브젝트와 컨트롤러
        about:
          en: You declare the desired state, and the cluster maintains it.
          ko: 관리자가 원하는 상태를 적어 두면 클러스터가 그 상태를 유지합니다.
        notes:
          en: So far we have looked at the components. Now we turn to the objects that they manage.
          ko: 지금까지는 클러스터를 움직이는 프로그램을 보았습니다. 이제 그 프로그램들이 다루는 대상을 봅니다.
      - id: basic-objects
        kind: tour
        view: objects
        takes: 40s
        remarks:
          Pod: { en: runs containers, ko: 컨테이너 실행 }
          Service: { en: a stable address, ko: 고정 주소 }
          PersistentVolumeClaim: { en: persistent storage, ko: 데이터 보관 }
          Namespace: { en: divides a cluster, ko: 클러스터 분할 }
        text:
          en: '**The four basic objects are Pod, Service, volume, and namespace.** A Pod requests persistent storage with a PersistentVolumeClaim.'
          ko: '**기본 오브젝트는 Pod, Service, 볼륨, 네임스페이스입니다.** 오래 남는 볼륨은 PersistentVolumeClaim으로 요청합니다.'
        notes:
          en: The Service selects the web Pods, and each db Pod has its own claim. Other volumes are defined in the Pod itself and are removed with it.
          ko: Service는 web Pod를 선택하고, db Pod에는 저마다 클레임이 있습니다. 그 밖의 볼륨은 Pod의 필드일 뿐이어서 Pod와 함께 사라집니다.
      - id: workloads
        kind: tour
        view: objects
        takes: 50s
        remarks:
          Deployment: { en: rolls out updates, ko: 버전 교체 }
          ReplicaSet: { en: keeps the count, ko: 개수 유지 }
          StatefulSet: { en: stable names and storage, ko: 고정된 이름과 데이터 }
          DaemonSet: { en: one Pod per node, ko: 노드마다 하나 }
          Job: { en: runs to completion, ko: 끝날 때까지 한 번 }
        text:
          en: Each kind of controller manages its Pods in a different way.
          ko: 컨트롤러는 저마다의 규칙으로 Pod를 관리합니다.
        notes:
          en: The Deployment’s four Pods go wherever they fit, while the DaemonSet has exactly one on each worker. The StatefulSet’s Pods are numbered and have their own claims, and the Job’s Pod has completed.
          ko: Deployment의 Pod 4개는 자리가 있는 곳에 배정되고, DaemonSet의 Pod는 워커마다 정확히 하나입니다. StatefulSet의 Pod에는 번호와 전용 클레임이 있고, Job의 Pod는 이미 완료되었습니다.
        ask:
          en: Which controller would you choose for a log collector? For a database?
          ko: 로그 수집기에는 무엇이 어울릴까요? 데이터베이스라면 어떨까요?
      - id: namespaces
        kind: lab
        view: profiles
        takes: 40s
        text:
          en: '**Namespaces divide one cluster.** A minikube profile, on the other hand, is a separate cluster.'
          ko: '**네임스페이스는 한 클러스터를 논리적으로 나눕니다.** 반면 실습 도구 minikube의 프로필은 저마다 독립된 클러스터입니다.'
        notes:
          en: The second profile is the one that you normally use. Nothing in one profile is visible from another.
          ko: 두 번째는 원래 쓰던 프로필입니다. 한 프로필의 내용은 다른 프로필에서 보이지 않습니다.
      - id: first-namespaces
        kind: lab
        view: profiles
        remarks:
          default: { en: used unless you name another, ko: kubectl이 기본으로 쓰는 곳 }
          kube-node-lease: { en: node heartbeats, ko: 노드의 하트비트 }
          kube-public: { en: public by convention, ko: 관례상 공개용 정보 }
          kube-system: { en: system components, ko: 클러스터의 시스템 컴포넌트 }
        takes: 40s
        text:
          en: Every cluster starts with these four namespaces.
          ko: 모든 클러스터에는 처음부터 이 네임스페이스 4개가 있습니다.
        notes:
          en: '`kube-node-lease` has one Lease for each node. The leader election Leases from the first chapter are in `kube-system`.'
          ko: '`kube-node-lease`에는 노드마다 Lease가 하나씩 있습니다. 첫 장에서 본 리더의 Lease는 `kube-system`에 있습니다.'
      - id: docker
        kind: do
        view: terminal
        lines: [7, 9]
        do:
          - run: kubectl get namespaces
          - run: kubectl get namespace docker
            mayFail: true
        takes: 20s
        text:
          en: '**Other namespaces exist only if someone creates them.** We created `team-a`. Some guides also list `docker`, which does not exist here.'
          ko: '**그 밖의 네임스페이스는 누군가 만들어야 생깁니다.** `team-a`는 우리가 만들었고, 일부 자료에 나오는 `docker`는 없습니다.'
        notes:
          en: If you see a `docker` namespace, another tool added it. The docker driver of minikube does not create one.
          ko: 어떤 클러스터에 `docker`가 있다면 다른 도구가 만든 것입니다. minikube의 docker 드라이버는 네임스페이스를 만들지 않습니다.
      - id: same-name
        kind: question
        view: terminal
        takes: 50s
        do:
          - run: kubectl run nginx --image=nginx:1.27
          - run: kubectl run nginx --image=nginx:1.27 -n team-a
            mayFail: true
          - wait: 10s
          - run: kubectl get pods -A -l run=nginx
        text:
          en: We reuse a Pod’s name in another namespace. What happens to the new Pod?
          ko: 두 네임스페이스에 같은 이름으로 만들면 두 번째 Pod는 어떻게 될까요?
        observe: { run: kubectl get pods -A -l run=nginx -o name | wc -l }
        options:
          - { value: 1, text: { en: It is rejected, ko: 이름이 겹쳐 거부된다 } }
          - { value: 2, text: { en: It is created too, ko: 따로 만들어진다 } }
        after:
          en: A name has to be unique only within its namespace.
          ko: 이름은 네임스페이스 안에서만 고유하면 됩니다.
        notes:
          en: Permissions and quotas are set per namespace too. The nodes and the network stay shared.
          ko: 권한과 할당량도 네임스페이스별로 정합니다. 노드와 네트워크는 여전히 함께 씁니다.

  - title: { en: 8 Template, ko: 8 템플릿 }
    start: { cluster: small }
    parts: [kubelet, containerd]
    steps:
      - id: template
        kind: title
        takes: 10s
        text:
          en: The template
          ko: 템플릿
        about:
          en: A YAML file that describes the desired state, much like a Docker Compose file.
          ko: Docker Compose 파일처럼, 원하는 상태를 YAML로 적은 파일입니다.
        notes:
          en: Apart from its labels, this is the shortest possible Pod manifest. It has a flaw for the class to find.
          ko: 레이블만 빼면 가장 짧은 Pod 예제입니다. 함정이 하나 있는데, 학생들이 찾게 됩니다.
      - id: kind
        kind: file
        file: ubuntu
        lines: [1, 2]
        takes: 25s
        remarks: &comments
          1: { en: the API version, ko: API 버전 }
          2: { en: the kind of object, ko: 오브젝트의 종류 }
          3: { en: what identifies it, ko: 오브젝트를 구별하는 정보 }
          4: { en: its name, ko: 이름 }
          5: { en: labels to find it by, ko: 검색에 쓰는 레이블 }
          8: { en: the desired state, ko: 원하는 상태 }
          9: { en: a list of containers, ko: 컨테이너 목록 }
          11: { en: the image and its tag, ko: 이미지와 태그 }
        text:
          en: '**`apiVersion` and `kind` identify the object’s type.** This is a Pod, in version 1 of the core API.'
          ko: '**`apiVersion`과 `kind`는 무엇을 만들지 정합니다.** 여기서는 v1 API의 Pod입니다.'
        notes:
          en: Every template begins with these two lines. `kubectl api-resources` lists the kinds.
          ko: 모든 템플릿은 이 두 줄로 시작합니다. 쓸 수 있는 종류는 `kubectl api-resources`로 확인합니다.
      - id: metadata
        kind: file
        file: ubuntu
        lines: [3, 4, 5, 6, 7]
        takes: 25s
        remarks: *comments
        text:
          en: '**`metadata` gives the object a name and labels.** Services and controllers find their Pods by label.'
          ko: '**`metadata`에는 이름과 레이블을 적습니다.** Service와 컨트롤러는 레이블로 자기 Pod를 찾습니다.'
        notes:
          en: You choose the keys and values of labels. Indentation matters, and tabs are not allowed.
          ko: 레이블의 키와 값은 자유롭게 정합니다. 들여쓰기가 곧 구조이며 탭은 쓸 수 없습니다.
      - id: spec
        kind: file
        file: ubuntu
        lines: [8, 9, 10, 11]
        takes: 25s
        remarks: *comments
        text:
          en: '**`spec` is the desired state.** This Pod runs one container from the `ubuntu:20.04` image.'
          ko: '**`spec`이 원하는 상태입니다.** `ubuntu:20.04` 이미지로 컨테이너 하나를 실행합니다.'
        notes:
          en: The dash starts a list item, so a Pod can have several containers. The cluster adds `status`, the current state.
          ko: 하이픈은 목록의 항목이므로 컨테이너를 여러 개 둘 수도 있습니다. 현재 상태인 `status`는 클러스터가 채웁니다.
      - id: no-command
        kind: question
        file: ubuntu
        lines: [11]
        takes: 70s
        do: [apply: ubuntu]
        until:
          get: pod/ubuntu
          cel: object.status.containerStatuses.all(c, c.restartCount > 2 && has(c.state.waiting))
        within: 10m
        text:
          en: This file has no command. What will the Pod do?
          ko: command가 없는 이 Pod를 적용하면 어떻게 될까요?
        observe:
          get: pod/ubuntu
          cel: "object.status.containerStatuses[0].restartCount > 1 ? 'restarts' : object.status.phase"
        options:
          - { value: Running, text: { en: Keep running, ko: 계속 실행된다 } }
          - { value: Succeeded, text: { en: Run once and stop, ko: 한 번 실행되고 끝난다 } }
          - { value: restarts, text: { en: Keep restarting, ko: 재시작을 반복한다 } }
        after:
          en: The shell exits immediately after every restart (CrashLoopBackOff).
          ko: '셸이 곧바로 끝나 재시작을 반복합니다: CrashLoopBackOff'
        notes:
          en: The default command of this image is bash, which exits when it has no input. A Pod’s `restartPolicy` defaults to Always.
          ko: 이 이미지의 기본 명령은 bash인데, 입력이 없으면 바로 끝납니다. Pod의 `restartPolicy`는 기본값이 Always입니다.
        ask:
          en: What does `docker run ubuntu` do without `-it`?
          ko: '`-it` 없이 `docker run ubuntu`를 실행하면 어떻게 되던가요?'
      - id: back-off
        kind: experiment
        experiment: ubuntu
        takes: 40s
        text:
          en: 'CrashLoopBackOff: the container is waiting to restart'
          ko: 'CrashLoopBackOff: 끝난 컨테이너가 재시작을 기다리는 상태'
        notes:
          en: The exit code is 0, so nothing crashed. Only the first restart is immediate. After that, the delay starts at 10 seconds and doubles, up to 5 minutes. Try the class’s suggestions with the controls. `Never` stops the restarts, but only `sleep infinity` keeps the container running.
          ko: 종료 코드가 0이므로 오류가 난 것은 아닙니다. 첫 재시작만 즉시 이루어지고, 그 뒤로는 대기 시간이 10초부터 최대 5분까지 두 배씩 늡니다. 학생들이 제안하는 값을 눌러 보세요. `Never`는 재시작만 막고, `sleep infinity`여야 컨테이너가 계속 실행됩니다.
        ask:
          en: What do we have to add to the file?
          ko: 파일에 무엇을 추가해야 할까요?
      - id: fix
        kind: do
        file: ubuntu-fixed
        lines: [12]
        takes: 35s
        do:
          - run: kubectl delete pod ubuntu --wait=false
          - wait: 5s
          - apply: ubuntu-fixed
          - wait: 15s
        until: { ready: pod/ubuntu }
        hops: []
        text:
          en: With a command that never exits, the Pod keeps running.
          ko: 끝나지 않는 명령을 추가하면 Pod가 계속 실행됩니다.
        notes:
          en: The command of an existing Pod cannot be changed, so we delete the Pod and create it again. A Deployment would do that for us.
          ko: 이미 만든 Pod의 명령은 바꿀 수 없어서 지우고 다시 만듭니다. Deployment를 쓰면 이 교체도 알아서 해 줍니다.
      - id: recap
        kind: recap
        takes: 2m
        text:
          en: What to remember
          ko: 오늘의 정리
        points:
          - en: You declare the **desired state**, and **etcd** stores it by consensus.
            ko: 템플릿에 적은 **원하는 상태**는 **etcd**가 과반수 합의로 보관합니다.
          - en: Components communicate only through the **API server**.
            ko: 모든 컴포넌트는 **API 서버**를 통해서만 통신합니다.
          - en: '**Controllers** create Pods, and the **scheduler** assigns them to nodes.'
            ko: '**컨트롤러**가 Pod를 만들고, **스케줄러**가 노드를 배정합니다.'
          - en: The **kubelet** runs and checks the containers on its node.
            ko: '**kubelet**이 자기 노드의 컨테이너를 실행하고 점검합니다.'
          - en: '**kube-proxy** writes the rules that route traffic from a Service to its Pods.'
            ko: '**kube-proxy**가 Service에서 Pod로 가는 규칙을 관리합니다.'
        link: '?lesson=template'
        notes:
          en: The link opens a lesson in which students repeat the last experiment. From there, they can go on to the other lessons. All they need is a browser.
          ko: 링크를 열면 방금 본 실험을 학생이 직접 해 보는 수업이 시작되고, 다른 수업으로도 이어집니다. 브라우저만 있으면 됩니다.
        ask:
          en: Who can name the components that handle a Pod, from Apply to Running?
          ko: 적용부터 Running까지 Pod가 거치는 컴포넌트를 순서대로 말해 볼까요?

files:
  nginx: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: nginx
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          resources:
            requests:
              {cpu: 1, memory: 1Gi}
  neighbors: |
    apiVersion: v1
    kind: Pod
    metadata: {name: db}
    spec:
      nodeName: worker-1
      containers:
        - name: db
          image: redis:7
          resources: {requests: {cpu: 3500m, memory: 4Gi}}
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: pods}
    spec:
      hard: {pods: 10}
  cache: |
    apiVersion: v1
    kind: Pod
    metadata: {name: cache}
    spec:
      nodeName: worker-3
      containers:
        - name: cache
          image: redis:7
          resources: {requests: {cpu: 4, memory: 8Gi}}
  api: |
    apiVersion: v1
    kind: Pod
    metadata: {name: api}
    spec:
      containers:
        - name: api
          image: nginx:1.27
          resources: {requests: {cpu: 1, memory: 1Gi}}
  pending: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: picky
      labels: {app: picky}
    spec:
      nodeSelector:
        disktype: ssd
      containers:
        - name: nginx
          image: nginx:1.27
  probed: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: app
      labels:
        app: nginx
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          livenessProbe:
            httpGet:
              {path: /, port: 80}
            periodSeconds: 5
  readiness: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web-1
      labels: {app: web}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet:
              {path: /, port: 80}
            periodSeconds: 5
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: web-2
      labels: {app: web}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [port: 80]
  ubuntu-fixed: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: ubuntu
      labels:
        app: ubuntu
        ver: 20-04-lts
    spec:
      containers:
        - name: ubuntu
          image: ubuntu:20.04
          command: [sleep, infinity]
  workloads: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
            - name: db
              image: redis:7
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources: {requests: {storage: 1Gi}}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: logs}
    spec:
      selector: {matchLabels: {app: logs}}
      template:
        metadata: {labels: {app: logs}}
        spec:
          containers:
            - name: logs
              image: busybox:1.36
              command: [sleep, infinity]
