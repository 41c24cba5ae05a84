id: chapter-proxy
title:
  en: The address that nobody listens on
  ko: 주인 없는 주소로 보낸 패킷
about:
  en: How a node turns a Service’s address into a Pod’s, and what that costs in each kube-proxy mode.
  ko: 노드가 Service의 주소를 어떻게 Pod의 주소로 바꾸는지, kube-proxy 모드마다 시간이 얼마나 드는지 알아봅니다.
chapters:
  - title: { en: One packet, ko: 패킷의 경로 }
    parts: [kube-proxy]
    start: &shop
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        - run: kubectl expose deployment web --port=80 --cluster-ip=10.96.0.80
        # worker-1 has the lowest Pod addresses, so the rules have the order of the picture's Pods.
        - run: kubectl run client --image=nicolaka/netshoot --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep infinity
        - wait: 10s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: What is behind a Service’s address?
          ko: Service의 주소 뒤에는 무엇이 있을까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A client sends a request to 10.96.0.80. It passes a question mark, and reaches one of three Pods, which all have other addresses.
            ko: 클라이언트가 10.96.0.80으로 보낸 요청이 물음표를 지나, 주소가 전혀 다른 Pod 3개 중 하나에 도착합니다.
        prose:
          en: A client calls our shop’s Service at `10.96.0.80`. None of the three Pods has that address, and yet one of them responds. Let’s find out what happens at the question mark, and how long it takes.
          ko: 클라이언트가 쇼핑몰의 Service 주소인 `10.96.0.80`으로 요청을 보냅니다. Pod 3개 중 어느 것의 주소도 아닌데 응답이 옵니다. 그림의 물음표에서 무슨 일이 일어나는지, 시간은 얼마나 걸리는지 알아보겠습니다.

      - id: kube-proxy
        kind: tour
        show: workers
        light: [kube-proxy]
        takes: 40s
        until:
          {
            ready: daemonset/kube-proxy,
            namespace: kube-system,
            jsonpath: '{.status.numberReady}',
            equals: 4,
          }
        text:
          en: '**kube-proxy runs on every node.** Its job is to make Service addresses work there.'
          ko: '**kube-proxy는 모든 노드에 있습니다.** 자기 노드에서 Service 주소가 동작하게 합니다.'
        prose:
          en: A Service is only a record in the API server, so some program has to act on it. That is **kube-proxy**, highlighted on each worker. It runs as a DaemonSet, and watches every Service and its ready Pods. We will send our requests from `client`, on `worker-1`.
          ko: Service는 API 서버에 있는 기록일 뿐이어서, 이를 읽고 움직이는 프로그램이 필요합니다. 워커마다 강조된 **kube-proxy**가 그 일을 합니다. DaemonSet으로 실행되며 모든 Service와 준비된 Pod의 목록을 지켜봅니다. 요청은 `worker-1`의 `client`에서 보내겠습니다.

      - id: no-proxy
        kind: question
        show: workers
        light: [kube-proxy]
        takes: 80s
        do:
          - run: kubectl delete daemonset kube-proxy -n kube-system
          - wait: 5s
          - run: kubectl exec client -- sh -c 'for i in $(seq 12); do curl -s 10.96.0.80; done' | grep h1 | uniq -c
        until: { get: pods, namespace: kube-system, labels: { k8s-app: kube-proxy }, fails: true }
        observe: { run: kubectl logs -l app=web --tail=-1 | grep -c GET }
        output: true
        hop: packet
        text:
          en: If kube-proxy is down, how many requests to a Service succeed?
          ko: kube-proxy가 중지되면 Service로 보낸 요청은 몇 개나 성공할까요?
        prose:
          en: A **proxy** is a go-between that receives traffic and passes it on. Let’s test that name. We remove the highlighted kube-proxy from every node, and then `client` sends twelve requests to the Service of the `web` Pods.
          ko: '**프록시**는 트래픽을 받아서 대신 전해 주는 중개자라는 뜻입니다. 정말 이름대로인지 시험해 보겠습니다. 모든 노드에서 kube-proxy를 없앤 뒤, `client`에서 `web` Service로 요청 12개를 보냅니다.'
        options:
          - { value: 0, text: { en: None, ko: 모두 실패 } }
          - { value: 4, text: { en: About a third, ko: 3분의 1쯤 성공 } }
          - { value: 12, text: { en: All 12, ko: 12개 모두 성공 } }
        after:
          en: Traffic does not pass through kube-proxy.
          ko: 트래픽은 kube-proxy를 거치지 않습니다.
        explanation:
          en: kube-proxy is gone, yet twelve connections open (“SYN”), and we count twelve welcome pages. It had already written forwarding rules into each node’s kernel, and they outlive it. By default, it writes them with **iptables**, the Linux firewall tool.
          ko: kube-proxy가 없는데도 연결 요청(SYN)이 전달되어 환영 페이지를 12번 받았습니다. kube-proxy가 노드의 커널에 전달 규칙을 미리 적어 두었고, 그 규칙이 남아 있기 때문입니다. 기본 설정에서는 리눅스의 방화벽 도구인 **iptables**로 규칙을 적습니다.

      - id: rules
        kind: scene
        scene: request
        beat: find
        tally: 1
        do:
          - &request
            run: kubectl exec client -- curl -s 10.96.0.80
        until:
          run: kubectl exec client -- ping -c 1 -W 1 10.96.0.80 || ssh worker-1 sudo iptables-save
          contains: -A KUBE-SERVICES -d 10.96.0.80/32
        text:
          en: '**A ClusterIP Service has a virtual IP address.** It exists only in the kernel’s rules.'
          ko: '**ClusterIP Service의 주소는 가상 IP입니다.** 커널의 규칙에만 적혀 있습니다.'
        prose:
          en: Data travels in small pieces called **packets**. Follow the first one, inside the client’s own node. The kernel compares its destination with one rule after another, until the row for `web` matches. No program listens on this **virtual IP**. The rule covers only connections to port 80, so `ping`, which uses no port, gets no reply.
          ko: 데이터는 **패킷**이라는 작은 조각으로 오갑니다. 클라이언트의 노드 안에서 첫 패킷을 따라가 보세요. 커널이 목적지를 규칙과 하나씩 비교하다가 일치하는 `web` 줄을 찾습니다. 이 주소는 리슨하는 프로그램이 없는 **가상 IP**입니다. 규칙도 80번 포트에만 있어서, 포트를 쓰지 않는 `ping`에는 응답이 없습니다.

      - id: random
        kind: scene
        scene: request
        beat: pick
        tally: 1
        takes: 40s
        until:
          run: ssh worker-1 sudo iptables-save | grep default/web
          matches: 'probability 0\.333.*\n.*probability 0\.5'
        text:
          en: '**iptables picks a Pod at random.** That is all there is to its load balancing.'
          ko: '**iptables는 Pod를 무작위로 고릅니다.** 로드 밸런싱은 이것이 전부입니다.'
        prose:
          en: The next rules choose a Pod, and the picture draws them as dice. The first Pod is picked 1/3 of the time. Failing that, the second has a chance of 1/2, and the last takes the rest. That works out to a third each, however busy a Pod may be.
          ko: 다음은 Pod를 고르는 규칙으로, 그림에는 주사위로 나옵니다. 1/3의 확률로 첫 번째 Pod, 아니면 1/2의 확률로 두 번째 Pod, 그것도 아니면 마지막 Pod입니다. 계산해 보면 모두 3분의 1씩입니다. 어느 Pod가 바쁜지는 따지지 않습니다.

      - id: dnat
        kind: scene
        scene: request
        beat: dnat
        tally: 1
        takes: 40s
        until: { run: ssh worker-1 sudo iptables-save | grep default/web | grep -c DNAT, equals: 3 }
        text:
          en: '**DNAT rewrites the destination.** The Service’s address never leaves the node.'
          ko: '**DNAT가 목적지를 고쳐 씁니다.** Service의 주소는 노드를 벗어나지 않습니다.'
        prose:
          en: 'Read the address on the packet: `10.96.0.80` is crossed out, and the Pod’s address takes its place, as on a forwarded letter. This is **DNAT**, destination network address translation. From here on, it is an ordinary packet between two Pods.'
          ko: 패킷에 붙은 주소를 보세요. `10.96.0.80`에 줄을 긋고 Pod의 주소를 적었습니다. 이사 간 사람에게 우편물을 전달할 때와 같습니다. 이것이 **DNAT**(목적지 주소 변환)입니다. 이제부터는 Pod끼리 주고받는 평범한 패킷입니다.

      - id: stale
        kind: scene
        scene: request
        beat: last
        tally: 1
        do:
          - run: kubectl delete pods -l app=web --wait=false
          - wait: 10s
          - run: kubectl exec client -- curl -sS -m 5 web
            mayFail: true
        until:
          run: kubectl get deployment web | grep 3/3 && ! kubectl exec client -- curl -s -m 1 10.96.0.80
        text:
          en: '**Without kube-proxy, the rules go stale.** They lead to Pods that no longer exist.'
          ko: '**kube-proxy가 없으면 규칙이 갱신되지 않습니다.** 이미 사라진 Pod로 패킷을 보냅니다.'
        prose:
          en: So why keep kube-proxy running? We replace the three Pods, but nobody updates the rules, so they still pick an old address. No Pod is at the cross anymore, and an error comes back along the red line. Each node has its own rules, so when only the clients on one node fail, check that node’s kube-proxy.
          ko: 그렇다면 kube-proxy는 왜 계속 실행해 둘까요? Pod 3개를 교체하자 요청이 × 표시에서 실패하고, 빨간 선을 따라 오류가 돌아옵니다. 그 주소의 Pod는 사라졌는데 규칙을 고쳐 줄 프로그램이 없기 때문입니다. 규칙은 노드마다 따로 있으니, 특정 노드의 클라이언트만 접속에 실패하면 그 노드의 kube-proxy부터 확인하세요.

  - title: { en: Connections, ko: 연결 }
    start: *shop
    steps:
      - id: connections
        kind: tour
        show: time
        subject: Deployment/default/web
        takes: 30s
        do:
          - { load: 10.96.0.80, from: client, perSecond: 2 }
          - wait: 12s
        until:
          run: kubectl logs -l app=web --prefix --tail=-1 | grep GET | cut -d ' ' -f 1 | sort -u | wc -l
          equals: 3
        text:
          en: '**Requests spread over all three Pods.** Here, each opens its own connection.'
          ko: '**요청이 Pod 3개에 나뉘어 갑니다.** 지금은 요청마다 연결을 새로 맺습니다.'
        prose:
          en: We start over with kube-proxy running. Each bar is a Pod, and each dot is a request. To send one, a client opens a **connection**, much like placing a phone call. Ours hangs up after every response.
          ko: kube-proxy가 정상인 클러스터에서 다시 시작합니다. 막대는 Pod, 점은 요청입니다. 클라이언트는 전화를 걸듯 먼저 **연결**을 맺고 요청을 보냅니다. 지금은 응답을 받을 때마다 전화를 끊습니다.

      - id: keep-alive
        kind: question
        view: application
        show: time
        subject: Deployment/default/web
        do:
          - stopLoad: true
          # After a pause, the picture begins with the second load.
          - wait: 2m
          - { load: 10.96.0.80, from: client, perSecond: 2, keepAlive: true, connections: 1 }
          - wait: 12s
        observe:
          run: kubectl logs -l app=web --prefix --tail=-1 --since=10s | grep GET | cut -d ' ' -f 1 | sort -u | wc -l
        text:
          en: Three Pods share the requests now. How many will if we reuse one connection?
          ko: 지금은 Pod 3개가 나눠 받습니다. 연결 하나로만 요청을 보내면 몇 개가 받을까요?
        prose:
          en: 'So far, the dots fall on all three Pods. Now the client switches to **keep-alive**: it opens one connection, stays on the line, and sends request after request.'
          ko: 지금은 점이 세 Pod에 모두 찍힙니다. 이제 클라이언트가 **keep-alive**를 켭니다. 연결을 하나만 맺고, 전화를 끊지 않은 채 요청을 이어서 보내는 방식입니다.
        options:
          - { value: 1, text: { en: Only one, ko: 1개만 } }
          - { value: 3, text: { en: All three, ko: 3개 모두 } }
        after:
          en: A Pod is picked once for each connection.
          ko: Pod는 연결을 맺을 때 한 번만 선택됩니다.
        explanation:
          en: Now the dots all land on one Pod. This is why traffic is often uneven with protocols such as gRPC and WebSocket, which keep connections open for hours. Adding replicas does not move an open connection.
          ko: 이제는 점이 모두 한 Pod에 몰렸습니다. gRPC나 WebSocket처럼 연결을 오래 유지하는 앱에서 트래픽이 쏠리는 이유입니다. 레플리카를 늘려도 이미 맺은 연결은 옮겨 가지 않습니다.

      - id: conntrack
        kind: scene
        scene: request
        beat: arrive
        later: true
        tally: 1
        takes: 50s
        do:
          - stopLoad: true
          - *request
        until: { run: ssh worker-1 sudo conntrack -L, matches: 'dst=10\.96\.0\.80 .*src=10\.244\.' }
        text:
          en: '**conntrack remembers the choice.** Later packets skip the rules.'
          ko: '**고른 Pod는 conntrack이 기억합니다.** 두 번째 패킷부터는 규칙을 건너뜁니다.'
        prose:
          en: We open another connection, and follow its second packet. The rules have faded, because it never meets them. The kernel noted its choice in **conntrack**, its table of connections. It also uses that note to make replies appear to come from the Service.
          ko: 연결을 하나 더 맺고, 이번에는 두 번째 패킷을 따라갑니다. 흐려진 규칙은 거치지 않습니다. 커널이 처음 고른 Pod를 연결 추적 테이블인 **conntrack**에 적어 두었기 때문입니다. 응답이 돌아올 때도 이 기록을 보고 출발지를 Service의 주소로 되돌립니다.

      - id: affinity
        kind: scene
        scene: request
        beat: last
        tally: 12
        takes: 40s
        do:
          - run: kubectl patch service web -p '{"spec":{"sessionAffinity":"ClientIP"}}'
          - wait: 3s
          - &dozen
            run: kubectl exec client -- sh -c 'for i in $(seq 12); do curl -s 10.96.0.80; done'
        until:
          run: kubectl logs -l app=web --prefix --tail=-1 --since=2s | grep GET | cut -d ' ' -f 1 | uniq -c
          matches: '^\s*12 \S+$'
        text:
          en: '**Session affinity keeps a client on one Pod.** It is also known as sticky sessions.'
          ko: '**세션 어피니티는 클라이언트를 한 Pod에 고정합니다.** 스티키 세션이라고도 합니다.'
        prose:
          en: Sometimes you want the same Pod, say because it holds a shopping cart in memory. With **session affinity**, the kernel remembers a Pod for each client IP address, by default until three hours pass without a new connection. Nothing is picked at random anymore, and twelve separate connections all take this one route.
          ko: 장바구니를 Pod의 메모리에 두는 앱이라면 늘 같은 Pod로 가야 합니다. **세션 어피니티**를 켜면 커널이 클라이언트의 IP 주소별로 Pod를 기억합니다. 기본값은 마지막 접속부터 3시간입니다. 이제 무작위로 고르지 않으므로, 따로 맺은 연결 12개가 모두 그림의 경로 하나로만 갑니다.

      - id: source-address
        kind: scene
        scene: request
        beat: dnat
        tally: 1
        do:
          - run: kubectl expose deployment web --name=shop --port=80 --type=LoadBalancer
          - wait: 6s
          - run: curl -s 203.0.113.10
        until:
          { run: kubectl logs -l app=web --since=2s, matches: '^10\.(0\.0\.\d+|244\.\d+\.[01]) ' }
        text:
          en: '**SNAT hides a visitor’s source IP.** The Pod sees an address of the node.'
          ko: '**SNAT를 거치면 클라이언트 IP가 가려집니다.** Pod에는 노드의 주소가 보입니다.'
        prose:
          en: 'This browser calls from outside, through a LoadBalancer Service. The reply must return through the node that holds the conntrack entry, so that node crosses out the packet’s “from” address and writes its own. That is **SNAT**, source network address translation. To keep the visitor’s address, set `externalTrafficPolicy: Local`. Each node then sends visitors only to its own Pods.'
          ko: '이번에는 외부의 브라우저가 LoadBalancer Service로 접속합니다. 응답은 conntrack 기록이 있는 노드로 돌아와야 하므로, 노드가 패킷의 출발지에도 줄을 긋고 자기 주소를 적습니다. 이것이 **SNAT**(출발지 주소 변환)입니다. 방문자의 IP가 필요하면 `externalTrafficPolicy: Local`로 설정하세요. 각 노드가 외부 트래픽을 자기 Pod에만 전달하고 출발지는 그대로 둡니다.'

      - id: retry
        kind: question
        view: requests
        takes: 80s
        do:
          - run: kubectl patch service web -p '{"spec":{"sessionAffinity":"None"}}'
          - run: kubectl scale deployment web --replicas=2
          - run: kubectl run bad --labels=app=web --image=nginx:1.27 --command -- sleep infinity
          - wait: 8s
          - run: kubectl exec client -- sh -c 'for i in $(seq 12); do curl -s 10.96.0.80; done'
            mayFail: true
        until:
          {
            run: kubectl logs -l app=web --tail=-1 --since=2s | grep -c GET,
            atLeast: 1,
            atMost: 11,
          }
        measure: { retries: web }
        text:
          en: If a Pod refuses a connection, does the Service retry?
          ko: Pod가 연결을 거부하면 Service가 재시도해 줄까요?
        prose:
          en: We turn session affinity off, and swap one Pod for `bad`, which listens on no port. It has no readiness probe, so it counts as ready. The other two Pods are healthy.
          ko: 세션 어피니티를 끄고, Pod 하나를 아무 포트도 리슨하지 않는 `bad`로 바꿉니다. readiness 프로브가 없어서 준비된 Pod로 취급됩니다. 나머지 2개는 정상입니다.
        options:
          - { value: iptables, text: { en: 'Yes, with another Pod', ko: 다른 Pod로 재시도 } }
          - { value: none, text: { en: 'No, the request fails', ko: 그대로 실패 } }
        after:
          en: A rule rewrites an address, and never checks the result.
          ko: 규칙은 주소만 바꿀 뿐 결과는 확인하지 않습니다.
        explanation:
          en: Each red mark is a request that the rules sent to `bad`. The client got “Connection refused,” and retrying is up to it. A readiness probe would have kept this Pod out of the rules.
          ko: 빨간 표시는 규칙이 `bad`를 고른 요청입니다. 클라이언트는 “Connection refused”를 그대로 받고, 재시도도 직접 해야 합니다. readiness 프로브가 있었다면 이 Pod는 규칙에서 빠졌을 것입니다.

  - title: { en: Five modes, ko: 다섯 가지 모드 }
    start: *shop
    steps:
      - id: userspace
        kind: tour
        do:
          - run: kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'
          - wait: 6s
          - load: 203.0.113.10
          - wait: 8s
          - mode: userspace
          - wait: 14s
        until: { run: ssh worker-1 sudo iptables-save, matches: '10\.96\.0\.80.*REDIRECT' }
        text:
          en: '**In userspace mode, kube-proxy really was a proxy.** Every packet made a detour through it.'
          ko: '**userspace 모드에서는 진짜 프록시였습니다.** 모든 패킷이 kube-proxy를 거쳤습니다.'
        prose:
          en: iptables is one of several **modes**, or ways to do this job. The oldest, **userspace**, explains kube-proxy’s name. Follow the users’ requests. On every node, they leave the kernel and go up to kube-proxy, which opens a second connection to a Pod. It could retry, but the detour slowed every packet. Kubernetes 1.26 removed this mode.
          ko: kube-proxy가 일하는 방식을 **모드**라고 하며, iptables는 그중 하나입니다. 프록시라는 이름은 최초의 모드인 **userspace**에서 나왔습니다. 사용자의 요청을 따라가 보세요. 노드마다 커널을 벗어나 위쪽의 kube-proxy로 들어가고, 거기서 Pod로 두 번째 연결이 이어집니다. 재시도는 할 수 있었지만 패킷마다 우회하느라 느렸고, 쿠버네티스 1.26에서 제거되었습니다.

      - id: many-services
        kind: scene
        scene: request
        beat: find
        services: 10000
        takes: 50s
        do: [stopLoad: true, mode: iptables, wait: 3s, *request]
        until: { run: ssh worker-1 sudo iptables-save, contains: -A KUBE-SERVICES -d 10.96.0.80/32 }
        text:
          en: '**iptables slows down with many Services.** Each one makes the list longer.'
          ko: '**Service가 많아지면 iptables는 느려집니다.** 비교할 규칙이 그만큼 늘어납니다.'
        prose:
          en: iptables avoids the detour, but it has a cost of its own. Suppose there are 10,000 Services, and half of them come before ours. The kernel now reads 5,000 rules for each new connection. The added delay is shown in **microseconds** (µs), or millionths of a second. Updating such a long list takes kube-proxy longer, too.
          ko: iptables는 우회하지 않는 대신 다른 약점이 있습니다. Service가 10,000개이고 그중 절반이 우리 것보다 앞에 있다고 해 봅시다. 커널은 새 연결마다 규칙 5,000개를 비교해야 합니다. 늘어난 시간이 그림에 적혀 있는데, 단위인 **마이크로초**(µs)는 100만분의 1초입니다. 목록이 길면 kube-proxy가 규칙을 갱신하는 데도 오래 걸립니다.

      - id: ipvs
        kind: scene
        scene: request
        beat: pick
        takes: 50s
        do: [mode: ipvs, wait: 3s, *request]
        until: { run: ssh worker-1 sudo ipvsadm -Ln, contains: '10.96.0.80:80 rr' }
        text:
          en: '**ipvs finds the Service in one lookup.** It is a load balancer inside the kernel.'
          ko: '**ipvs는 한 번의 조회로 Service를 찾습니다.** 커널에 내장된 로드 밸런서입니다.'
        prose:
          en: 'The **ipvs** mode was added for such large clusters. The list is gone: the kernel looks the address up directly, as you would in a book’s index. It picks each Pod in turn, as the dial shows. This is **round robin**, or `rr`.'
          ko: 이런 대규모 클러스터를 위해 나온 것이 **ipvs** 모드입니다. 그림에서 목록이 사라졌습니다. 책을 처음부터 넘기지 않고 색인을 보듯 주소를 바로 찾습니다. Pod는 그림의 다이얼처럼 돌아가며 고르는데, 이 방식을 **라운드 로빈**(`rr`)이라고 합니다.

      - id: round-robin
        kind: tour
        view: picks
        remarks:
          iptables: { en: at random, ko: 무작위 }
          rr: { en: 'ipvs, in turn', ko: ipvs의 라운드 로빈 }
        takes: 40s
        do: [mode: iptables, wait: 3s, *dozen, mode: ipvs, wait: 3s, *dozen]
        until:
          run: kubectl logs -l app=web --prefix --since=2s | grep GET | cut -d ' ' -f 1 | uniq -c | grep -c ' 4 '
          equals: 3
        text:
          en: '**Is a Service round robin?** With ipvs it is by default, while iptables leaves it to chance.'
          ko: '**Service는 라운드 로빈일까요?** ipvs는 기본값이 라운드 로빈이고, iptables는 무작위입니다.'
        prose:
          en: We open twelve connections in each mode, and number the Pods that respond. The `iptables` row has no pattern, and evens out only over time. The `rr` row, from ipvs, gives each Pod exactly four. ipvs has other algorithms too, such as picking the Pod with the fewest connections.
          ko: 두 모드에서 12번씩 연결하고, 응답한 Pod의 번호를 적었습니다. `iptables` 줄은 순서가 제멋대로여서 횟수가 많아져야 고르게 나뉩니다. ipvs의 `rr` 줄은 정확히 4번씩입니다. ipvs에는 연결이 가장 적은 Pod를 고르는 등 다른 알고리즘도 있습니다.

      - id: nftables
        kind: scene
        scene: request
        beat: pick
        services: 10000
        takes: 50s
        do: [mode: nftables, wait: 3s, *request]
        until:
          run: ssh worker-1 sudo nft list ruleset
          matches: '(?s)10\.96\.0\.80 \. tcp \. 80 : goto.*numgen random mod 3'
        text:
          en: '**nftables is the successor to iptables and ipvs.** One map holds every Service.'
          ko: '**nftables는 iptables와 ipvs의 뒤를 잇습니다.** 맵 하나에 모든 Service를 담습니다.'
        prose:
          en: kube-proxy’s newest mode, **nftables**, keeps Services in a **map**, a table indexed by address. Even among 10,000 Services, the packet goes straight to ours, and a Pod is picked at random. In Kubernetes 1.36, iptables is the default, and ipvs is deprecated but works. Version 1.40 is to use nftables and disable ipvs by default, and 1.43 to remove ipvs.
          ko: kube-proxy의 가장 새로운 모드인 **nftables**는 주소를 키로 삼아 바로 찾는 표, 즉 **맵**에 Service를 담습니다. Service가 10,000개여도 패킷은 곧장 우리 Service로 가고, Pod는 무작위로 정해집니다. 1.36의 기본값은 iptables이고, ipvs는 사용 중단(deprecated) 상태이지만 아직 동작합니다. 1.40에서 nftables가 기본값이 되면서 ipvs는 기본으로 꺼지고, 1.43에서 제거될 예정입니다.

      - id: modes
        kind: question
        view: race
        takes: 2m
        until: { run: kubectl get services -A --no-headers | wc -l, equals: 3 }
        measure: { fastest: 3 }
        text:
          en: Which kube-proxy mode is fastest in a small cluster?
          ko: 작은 클러스터에서는 어느 kube-proxy 모드가 가장 빠를까요?
        prose:
          en: You will often read that ipvs is faster than iptables. Let’s race all the modes in our own cluster, which has three Services. Each row will show the **latency**, the time from opening a connection to getting the response.
          ko: ipvs가 iptables보다 빠르다는 말을 흔히 듣습니다. Service가 3개뿐인 우리 클러스터에서 모든 모드의 속도를 재 보겠습니다. 연결을 시작해서 응답을 받기까지 걸리는 **지연 시간**이 줄마다 표시됩니다.
        options:
          - { value: iptables }
          - { value: ipvs }
          - { value: nftables }
          - { value: iptables ipvs nftables, text: { en: These three tie, ko: 셋 다 같음 } }
        after:
          en: With few Services, only userspace is slower.
          ko: Service가 적으면 userspace만 느립니다.
        explanation:
          en: Three bars end at the same line, because reading a few rules costs almost nothing. Only userspace pays for its detour. The other modes differ only when the list gets long. These times come from a model fitted to measurements on one machine, and the one for ipvs is an estimate. The shorter bar of ebpf, which comes next, is a lower bound, so it shows no winner.
          ko: 막대 3개의 길이가 같습니다. 규칙 몇 개를 비교하는 데는 시간이 거의 들지 않기 때문입니다. kube-proxy를 거치는 userspace만 느립니다. 나머지 모드의 차이는 목록이 길어져야 나타납니다. 그림의 시간은 머신 1대의 실측값에 맞춘 모델로 계산했고, ipvs는 추정값입니다. ebpf의 막대는 조금 짧지만 하한값이므로 더 빠르다는 뜻은 아닙니다.

      - id: ebpf
        kind: scene
        scene: request
        beat: arrive
        takes: 70s
        do: [mode: ebpf, wait: 3s, *request]
        until:
          run: ssh worker-1 sudo iptables-save | grep -c KUBE; kubectl get daemonset ebpf-agent -n kube-system -o name
          matches: '^0\n.*ebpf-agent'
        text:
          en: '**eBPF can replace kube-proxy.** The Pod is picked before there is a packet.'
          ko: '**eBPF는 kube-proxy를 대신할 수 있습니다.** 패킷이 생기기 전에 Pod부터 고릅니다.'
        prose:
          en: 'Many clusters have no kube-proxy. An agent, such as Cilium’s, loads small **eBPF** programs into the kernel instead. One of them runs inside the client’s Pod, when the app connects. It looks up the Service, and then one of its Pods. So the first packet already has the Pod’s address, and needs no DNAT. Your Service’s YAML stays the same.'
          ko: kube-proxy가 아예 없는 클러스터도 많습니다. 대신 Cilium 같은 에이전트가 작은 **eBPF** 프로그램을 커널에 넣습니다. 그중 하나는 앱이 연결하는 순간 클라이언트의 Pod 안에서 실행되어, Service를 조회하고 이어서 Pod 하나를 조회합니다. 첫 패킷부터 Pod의 주소가 적히므로 DNAT가 필요 없습니다. Service의 YAML은 그대로입니다.

      - id: recap
        kind: recap
        takes: 90s
        recalls: dnat
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: '**kube-proxy** writes the rules, and the **kernel** forwards the packets.'
            ko: 규칙은 **kube-proxy**가 적고, 패킷은 **커널**이 전달합니다.
          - en: A Pod is picked once per **connection**, and **conntrack** remembers it.
            ko: Pod는 **연결**마다 한 번 선택되고, 그 결과는 **conntrack**이 기억합니다.
          - en: A rule never retries, so give your Pods a **readiness probe**.
            ko: 규칙은 재시도하지 않으므로 **readiness 프로브**가 필요합니다.
          - en: '**iptables** reads a list, while **ipvs** and **nftables** need one lookup.'
            ko: '**iptables**는 목록을 훑고, **ipvs**와 **nftables**는 한 번에 찾습니다.'
          - en: '**eBPF** does the same job without kube-proxy, when the client connects.'
            ko: '**eBPF**는 kube-proxy 없이, 클라이언트가 연결할 때 같은 일을 합니다.'
        prose:
          en: The race was a tie in our small cluster. How does it end with 30,000 Services? And does ipvs, a real load balancer, cope better with a broken Pod?
          ko: 작은 클러스터에서는 무승부였습니다. Service가 30,000개라면 차이가 얼마나 벌어질까요? 로드 밸런서인 ipvs는 고장 난 Pod를 피해 갈까요?
        reading:
          - text: { en: Virtual IPs and Service Proxies, ko: 가상 IP 및 서비스 프록시 }
            url:
              en: https://kubernetes.io/docs/reference/networking/virtual-ips/
              ko: https://kubernetes.io/ko/docs/reference/networking/virtual-ips/
          - text: { en: Using Source IP, ko: 소스 IP 주소 이용하기 }
            url:
              en: https://kubernetes.io/docs/tutorials/services/source-ip/
              ko: https://kubernetes.io/ko/docs/tutorials/services/source-ip/
          - text: { en: Debug Services, ko: Service 디버깅 }
            url:
              en: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
              ko: https://kubernetes.io/ko/docs/tasks/debug/debug-application/debug-service/
files:
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .kernel { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .idle { fill: none; stroke: var(--dim); stroke-dasharray: 2 6 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="card" x="0" y="180" width="464" height="128" rx="12"/>
      <path class="water" d="M8 202q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="306" cy="221" r="3.5"/><circle class="panel" cx="296" cy="213" r="2"/>
      <path class="idle" d="M190 122H100q-16 0-16 16v86M232 164v68"/>
      <path class="wire" d="M232 52v26m-6-7 6 7 6-7M274 122h90q16 0 16 16v82m-6-7 6 7 6-7"/>
      <rect class="card" x="92" y="4" width="280" height="48" rx="12"/>
      <text class="middle" x="232" y="34" font-size="18">“Connect me to 10.96.0.80.”</text>
      <circle class="kernel" cx="232" cy="122" r="40"/>
      <text class="middle blue" x="232" y="138" font-size="44">?</text>
      <rect class="running" x="22" y="226" width="124" height="60" rx="10"/>
      <text class="middle" x="74" y="251">web</text><circle class="green" cx="106" cy="246" r="8"/><path class="tick" d="M102 246l3 3 5-6"/>
      <text class="middle dim" x="84" y="274">10.244.1.2</text>
      <rect class="running" x="170" y="232" width="124" height="60" rx="10"/>
      <text class="middle" x="222" y="257">web</text><circle class="green" cx="254" cy="252" r="8"/><path class="tick" d="M250 252l3 3 5-6"/>
      <text class="middle dim" x="232" y="280">10.244.2.2</text>
      <rect class="lit" x="318" y="224" width="124" height="60" rx="10"/>
      <text class="middle" x="370" y="249">web</text><circle class="green" cx="402" cy="244" r="8"/><path class="tick" d="M398 244l3 3 5-6"/>
      <text class="middle blue" x="380" y="272">10.244.3.2</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .kernel { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .idle { fill: none; stroke: var(--dim); stroke-dasharray: 2 6 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="card" x="0" y="180" width="464" height="128" rx="12"/>
      <path class="water" d="M8 202q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="306" cy="221" r="3.5"/><circle class="panel" cx="296" cy="213" r="2"/>
      <path class="idle" d="M190 122H100q-16 0-16 16v86M232 164v68"/>
      <path class="wire" d="M232 52v26m-6-7 6 7 6-7M274 122h90q16 0 16 16v82m-6-7 6 7 6-7"/>
      <rect class="card" x="92" y="4" width="280" height="48" rx="12"/>
      <text class="middle" x="232" y="34" font-size="18">“10.96.0.80에 연결해 줘.”</text>
      <circle class="kernel" cx="232" cy="122" r="40"/>
      <text class="middle blue" x="232" y="138" font-size="44">?</text>
      <rect class="running" x="22" y="226" width="124" height="60" rx="10"/>
      <text class="middle" x="74" y="251">web</text><circle class="green" cx="106" cy="246" r="8"/><path class="tick" d="M102 246l3 3 5-6"/>
      <text class="middle dim" x="84" y="274">10.244.1.2</text>
      <rect class="running" x="170" y="232" width="124" height="60" rx="10"/>
      <text class="middle" x="222" y="257">web</text><circle class="green" cx="254" cy="252" r="8"/><path class="tick" d="M250 252l3 3 5-6"/>
      <text class="middle dim" x="232" y="280">10.244.2.2</text>
      <rect class="lit" x="318" y="224" width="124" height="60" rx="10"/>
      <text class="middle" x="370" y="249">web</text><circle class="green" cx="402" cy="244" r="8"/><path class="tick" d="M398 244l3 3 5-6"/>
      <text class="middle blue" x="380" y="272">10.244.3.2</text>
    </svg>
