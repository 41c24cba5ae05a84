id: chapter-services
title:
  en: One name for Pods that come and go
  ko: Pod가 바뀌어도 그대로인 이름
about:
  en: How a request finds a Pod by name, label, and port, and where it can get lost.
  ko: 요청이 이름, 레이블, 포트를 거쳐 Pod를 찾아가는 과정과 도중에 막히는 곳을 알아봅니다.
chapters:
  - title: { en: Addresses and labels, ko: 주소와 레이블 }
    start:
      steps:
        - run: kubectl run web --image=nginx:1.27
        - run: kubectl create deployment catalog --image=gcr.io/google-samples/hello-app:1.0
        - wait: 8s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How do Pods find each other?
          ko: Pod는 서로를 어떻게 찾을까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: The Pod web asks where catalog is. The catalog Pod at the old address is deleted, and the new one has another address.
            ko: web Pod가 catalog를 찾습니다. 이전 주소의 catalog Pod는 삭제되었고, 새 Pod는 주소가 다릅니다.
        prose:
          en: Our shop now has two parts. `web` shows the pages, and asks `catalog` what is for sale. But as the picture shows, the catalog doesn’t stay at one address for long.
          ko: 쇼핑몰이 두 부분으로 나뉘었습니다. 화면을 맡은 `web`은 어떤 상품이 있는지 상품 목록 앱 `catalog`에 물어봅니다. 그런데 그림처럼 `catalog`의 주소가 자꾸 바뀝니다.

      - id: first-look
        kind: tour
        inside: Pod/default/catalog
        takes: 30s
        let:
          first: { get: pods, labels: { app: catalog }, jsonpath: '{.items[0].status.podIP}' }
        until: { ready: deployment/catalog }
        text:
          en: '**The catalog answers at this address.** Will it still be there tomorrow?'
          ko: '**지금은 `catalog`가 이 주소에 있습니다.** 내일도 같은 주소일까요?'
        prose:
          en: Here is the catalog’s only Pod, at the IP address `${{ first }}`. A Deployment will replace it if anything happens to it.
          ko: 하나뿐인 `catalog` Pod이고, IP 주소는 `${{ first }}`입니다. 이 Pod에 무슨 일이 생기면 Deployment가 새로 만들어 줍니다.
        try:
          text:
            en: '**Delete this Pod, and see which address the next one gets.** Press **Delete Pod** in the picture.'
            ko: '**이 Pod를 지우고, 새 Pod가 어떤 주소를 받는지 보세요.** 그림의 **Pod 삭제**를 누르면 됩니다.'
          until:
            ready: pods
            labels: { app: catalog }
            cel: items.all(p, p.status.podIP != vars.first)
          after:
            en: The address under the Pod’s name is no longer `${{ first }}`. What does that mean for `web`? Let’s rewind, and watch it call the catalog.
            ko: 이름 아래의 주소가 이전(`${{ first }}`)과 다릅니다. 이 Pod를 호출하던 `web`은 어떻게 될까요? 지우기 전으로 돌아가 보겠습니다.

      - id: pod-ip
        kind: scene
        scene: network
        beat: arrive
        let:
          ip: { get: pods, labels: { app: catalog }, jsonpath: '{.items[0].status.podIP}' }
        do:
          - run: kubectl exec web -- curl -s ${{ ip }}:8080
        until: { get: pods, cel: 'items[0].spec.nodeName != items[1].spec.nodeName' }
        text:
          en: '**Every Pod has its own IP address.** Pods can talk directly, even across nodes.'
          ko: '**Pod마다 IP 주소가 있습니다.** 노드가 달라도 Pod끼리 바로 통신합니다.'
        prose:
          en: '`web` calls from another node, and the thick line arrives at `catalog`. The request needs only the catalog’s IP address, because all Pods share one **Pod network**. An add-on, the **network plugin** (CNI), sets up the small boxes along the way. You can ignore their names.'
          ko: '`catalog`에 도착하는 굵은 선은 다른 노드의 `web`이 보낸 요청입니다. 모든 Pod가 하나의 **Pod 네트워크**에 있어서 상대의 IP 주소만 알면 됩니다. 중간의 작은 상자들은 클러스터에 따로 설치하는 애드온인 **네트워크 플러그인**(CNI)이 준비해 주므로 이름은 몰라도 됩니다.'

      - id: old-ip
        kind: do
        view: application
        stop: 99
        takes: 30s
        do:
          - run: kubectl delete pod -l app=catalog --wait=false
          - wait: 5s
          - run: kubectl exec web -- curl -s -m 2 ${{ ip }}:8080
            mayFail: true
        until:
          run: kubectl get deployment catalog && kubectl exec web -- curl -sS -m 2 ${{ ip }}:8080 2>&1 | cat
          matches: '(?s)1/1.*\(28\)'
        text:
          en: '**Can `web` just remember that address?** It works, until we delete the Pod.'
          ko: '**이 주소를 기억해 두면 될까요?** 지금은 잘됩니다. Pod를 지워 보겠습니다.'
        after:
          en: '**A Pod’s IP changes when it is replaced.** The old address leads nowhere.'
          ko: '**Pod가 교체되면 IP도 바뀝니다.** 이전 주소에는 아무도 없습니다.'
        prose:
          - en: Note the address under the catalog Pod’s name. We delete that Pod, wait for the Deployment to replace it, and call the same address again.
            ko: '`catalog` Pod의 이름 아래에 적힌 주소를 봐 두세요. 이 Pod를 지우고, Deployment가 새 Pod를 만들면 같은 주소를 다시 호출하겠습니다.'
          - en: The replacement is ready, at a new address. But `web` still calls the old one, marked with a question mark, and times out. Every rollout replaces Pods, so each one would break the shop this way.
            ko: 새 Pod는 다른 주소를 받았습니다. 그런데 `web`은 물음표가 붙은 이전 주소만 호출하다가 시간 초과로 끝납니다. 이대로라면 롤아웃할 때마다 쇼핑몰이 고장 납니다.

      - id: service
        kind: do
        view: service
        select: Service/default/catalog
        do:
          - run: kubectl expose deployment catalog --port=80 --target-port=8080
          - wait: 2s
        until: { request: 'http://catalog', from: web }
        text:
          en: '**A Service gives Pods a stable address.** It is called the cluster IP.'
          ko: '**Service는 변하지 않는 주소를 줍니다.** 이 주소가 클러스터 IP입니다.'
        prose:
          en: A Deployment keeps Pods running, and a **Service** lets others find them. The address under the Service’s name is its **cluster IP**, which lasts as long as the Service does. Requests to it follow the line to a Pod with the label `app=catalog`. That condition is the Service’s **selector**.
          ko: Deployment가 Pod를 유지한다면, **Service**(서비스)는 그 Pod를 찾아가게 해 줍니다. Service 이름 아래의 주소가 **클러스터 IP**이고, Service를 지우기 전에는 바뀌지 않습니다. 여기로 보낸 요청은 선을 따라 `app=catalog` 레이블이 붙은 Pod로 갑니다. 이 조건을 **셀렉터**라고 합니다.

      - id: endpoints
        kind: tour
        view: service
        select: Service/default/catalog
        command: kubectl scale deployment catalog --replicas=2
        do:
          - run: kubectl scale deployment catalog --replicas=2
          - run: kubectl run test --image=gcr.io/google-samples/hello-app:1.0
          - wait: 8s
          - run: kubectl get endpointslices -l app=catalog
        output: { columns: [NAME, ENDPOINTS] }
        until:
          get: endpointslices
          labels: { app: catalog }
          cel: 'items[0].endpoints.filter(e, e.conditions.ready).size() == 2'
        text:
          en: '**Endpoints are the Pods behind a Service.** A controller keeps the list current.'
          ko: '**Service 뒤의 Pod가 엔드포인트입니다.** 목록은 컨트롤러가 갱신합니다.'
        prose:
          en: We add a second Pod, and a second line appears. Each Pod’s address is an **endpoint**, and a controller lists them in an object called an **EndpointSlice**. Every new connection goes to one ready endpoint, so the Pods share the load.
          ko: Pod를 2개로 늘리자 선도 하나 늘었습니다. 각 Pod의 주소를 **엔드포인트**라고 하며, 컨트롤러가 **EndpointSlice**(엔드포인트슬라이스)라는 오브젝트에 모아 둡니다. 연결할 때마다 준비된 엔드포인트 중 하나로 가므로 부하가 분산됩니다.

      - id: labels
        kind: question
        view: application
        select: Service/default/catalog
        focus: [Service/default/catalog, Pod/default/test]
        takes: 90s
        do:
          - run: kubectl label pod test app=catalog
          - wait: 2s
        observe:
          get: endpointslices
          labels: { app: catalog }
          cel: "items[0].endpoints.exists(e, e.targetRef.name == 'test' && e.conditions.ready)"
        text:
          en: We label `test` with `app=catalog`. Does it get the Service’s requests?
          ko: '`test`에도 `app=catalog`를 붙이면 Service의 요청을 받을까요?'
        prose:
          en: We made this Service with `kubectl expose deployment`, and both of its Pods are in the Deployment’s box. The Pod `test`, outside the box, belongs to a colleague, who is about to copy the label `app=catalog` onto it.
          ko: 이 Service는 `kubectl expose deployment`로 만들었고, Pod 2개도 모두 Deployment 상자 안에 있습니다. 상자 밖의 `test`는 동료가 따로 만든 Pod입니다. 여기에도 `app=catalog` 레이블을 붙이려고 합니다.
        options:
          - { value: 'true', text: { en: 'Yes', ko: 받음 } }
          - { value: 'false', text: { en: 'No', ko: 받지 않음 } }
        after:
          en: A Service selects Pods by label, whoever owns them.
          ko: Service는 소유자와 상관없이 레이블로 Pod를 고릅니다.
        explanation:
          en: A new line leads to `test`, so about a third of all connections now go there. The Service knows nothing about the Deployment. `expose` merely copied its selector.
          ko: 새로 생긴 선이 `test`로 이어집니다. 이제 연결 3개 중 하나꼴로 시험용 Pod가 받습니다. Service는 Deployment를 전혀 모릅니다. `expose`는 셀렉터를 복사해 주었을 뿐입니다.

      - id: unlabel
        kind: do
        view: application
        select: Service/default/catalog
        focus: [Service/default/catalog, Pod/default/test]
        takes: 30s
        do:
          - run: kubectl label pod test app-
          - wait: 2s
        until:
          get: endpointslices
          labels: { app: catalog }
          cel: "items[0].endpoints.all(e, e.targetRef.name != 'test')"
        text:
          en: '**Remove the label, and the Pod leaves the Service.** It keeps running.'
          ko: '**레이블을 떼면 Service에서 빠집니다.** Pod는 계속 실행됩니다.'
        prose:
          en: The minus sign in `app-` removes the label. `test` is still running, but no longer matches the selector, so it gets no more customers.
          ko: '`app-`처럼 끝에 빼기 기호를 붙이면 레이블이 지워집니다. `test`는 여전히 실행 중이지만 셀렉터에 맞지 않아 더는 요청을 받지 않습니다.'

      - id: no-endpoints
        kind: do
        view: application
        select: Service/default/catalog
        focus: [Service/default/catalog]
        do:
          - run: kubectl set selector service catalog app=catalgo
          - wait: 6s
        until:
          run: kubectl get deployment catalog | grep 2/2 && ! kubectl exec web -- curl -s -m 2 catalog
        text:
          en: '**A wrong selector means no endpoints.** The Pods are healthy, but requests fail.'
          ko: '**셀렉터가 틀리면 엔드포인트가 없습니다.** Pod는 정상인데 요청이 실패합니다.'
        prose:
          en: The opposite accident is just as easy. We mistype the selector as `app=catalgo`. Both Pods are ready, but the Service is unplugged from them. kubectl reports no error, because matching Pods might appear later. When a Service fails, first look for its endpoints with `kubectl describe service`.
          ko: 반대의 실수도 흔합니다. 이번에는 셀렉터를 `app=catalgo`로 잘못 적었습니다. Pod 2개는 멀쩡한데 Service와 이어진 선이 끊겼습니다. 맞는 Pod가 나중에 생길 수도 있으니 kubectl은 오류를 내지 않습니다. Service에 접속이 안 되면 `kubectl describe service`로 엔드포인트부터 확인하세요.

  - title: { en: Ports, ko: 포트 }
    start:
      steps:
        - run: kubectl run web --image=nginx:1.27
        - apply: catalog
        - wait: 8s
    steps:
      - id: ports
        kind: tour
        view: application
        show: service
        subject: Service/default/catalog
        until: { request: 'http://catalog:80', from: web }
        yaml: { slide: false, lines: [21, 22, 24, 27, 29, 30] }
        text:
          en: '**`port` belongs to the Service, and `targetPort` to the Pod.** They can differ.'
          ko: '**`port`는 Service의 포트, `targetPort`는 Pod의 포트입니다.** 서로 달라도 됩니다.'
        prose:
          en: 'We correct the selector and look inside the Service. `web` calls 80, the Service’s **port**. The request continues to the **targetPort**, 8080, drawn as a plug. It fits because the catalog’s program **listens** on 8080: it waits for connections there. `web` gets 200 OK, HTTP’s code for success. Ignore the outside callers for now.'
          ko: 셀렉터를 고쳤으니 Service 안을 들여다보겠습니다. `web`은 Service의 **port**인 80을 호출하고, 요청은 플러그 모양의 **targetPort**인 8080으로 넘어갑니다. 플러그가 꼭 맞는 것은 프로그램이 8080에서 연결을 기다리기 때문입니다. 이를 **리슨**한다고 합니다. 결과는 성공을 뜻하는 200 OK입니다. 클러스터 외부 쪽은 아직 보지 않아도 됩니다.

      - id: new-port
        kind: file
        file: catalog-9090
        lines: [19, 30]
        remarks:
          19: { en: in the Pod template, ko: Pod 템플릿의 필드 }
          30: { en: in the Service, ko: Service의 필드 }
        takes: 30s
        until:
          get: deployment/catalog
          cel: 'object.spec.template.spec.containers[0].ports[0].containerPort == 8080'
        text:
          en: '**The Pod template names a port too.** We change both numbers from 8080 to 9090.'
          ko: '**Pod 템플릿에도 포트를 적는 곳이 있습니다.** 두 곳 모두 8080에서 9090으로 고칩니다.'
        prose:
          en: We want to move the catalog from 8080 to 9090. One file holds its Deployment and its Service, separated by a line with `---`. The number appears in each, so we edit both highlighted lines.
          ko: '`catalog`의 포트를 8080에서 9090으로 옮기려 합니다. 이 파일에는 Deployment와 Service가 `---` 줄을 사이에 두고 함께 들어 있습니다. 양쪽에 번호가 나오므로 강조된 두 줄을 모두 고칩니다.'

      - id: container-port
        kind: question
        view: application
        show: service
        subject: Service/default/catalog
        do:
          - apply: catalog-9090
          - wait: 12s
        until: { ready: deployment/catalog }
        observe: { request: 'http://catalog', from: web, cel: ok }
        text:
          en: We change `containerPort` to 9090. Which port does the app listen on?
          ko: '`containerPort`를 9090으로 고치면 앱은 어느 포트에서 리슨할까요?'
        prose:
          en: So far, `containerPort`, `targetPort`, and the port marked “catalog listens” all say 8080. Applying our file turns the first two into 9090, and replaces the Pods.
          ko: 아직은 `containerPort`도, `targetPort`도, `catalog`가 리슨하는 포트도 8080입니다. 고친 파일을 적용하면 앞의 둘은 9090이 되고 Pod도 교체됩니다.
        options:
          - { value: 'false', text: '8080' }
          - { value: 'true', text: '9090' }
        after:
          en: Connection refused. Only the program can open a port.
          ko: 연결이 거부됩니다. 포트는 프로그램만 열 수 있습니다.
        explanation:
          en: '`targetPort` says 9090, but the program still listens on 8080. `containerPort` only describes a port, and the program never reads it. To move the port, change the program’s own settings.'
          ko: '`targetPort`는 9090인데 프로그램은 여전히 8080에서 리슨합니다. `containerPort`는 포트를 알려 주는 안내문일 뿐, 프로그램은 이 값을 읽지 않습니다. 포트를 옮기려면 프로그램 자체의 설정을 바꿔야 합니다.'

      - id: debug
        kind: do
        view: application
        inside: Pod/default/${{ pod }}
        let:
          pod: { get: pods, labels: { app: catalog }, jsonpath: '{.items[0].metadata.name}' }
        do:
          - run: kubectl debug ${{ pod }} --image=busybox -c tools -- sleep 1h
          - wait: 5s
          - run: kubectl exec ${{ pod }} -c tools -- netstat -tln
        output: { lines: [3] }
        until:
          run: kubectl logs ${{ pod }} -c catalog --tail=1 && kubectl exec ${{ pod }} -c tools -- netstat -tln
          matches: '(?s)port 8080.*:8080'
        text:
          en: '**Which port does my app listen on?** Read its logs, or use `kubectl debug`.'
          ko: '**앱이 리슨하는 포트는 어떻게 찾을까요?** 로그를 읽거나 `kubectl debug`를 씁니다.'
        prose:
          en: 'Try `kubectl logs` first: the catalog’s last line names its port. If the logs don’t say, you have to look inside, but many images contain no tools for that. So `kubectl debug` adds an **ephemeral container** that brings its own. Ours is the box named `tools`. There, `netstat` lists the open ports, and finds only 8080.'
          ko: 먼저 `kubectl logs`를 보세요. `catalog`는 마지막 줄에 포트를 적어 두었습니다. 로그에 단서가 없으면 안을 들여다봐야 하는데, 진단 도구가 없는 이미지도 많습니다. 그럴 때는 `kubectl debug`로 도구가 든 **임시 컨테이너**를 붙입니다. 그림의 `tools` 상자입니다. 여기서 열린 포트를 보여 주는 `netstat`을 실행하니 8080만 나옵니다.

      - id: localhost
        kind: question
        view: terminal
        lines: [2, 6]
        takes: 90s
        do:
          - run: kubectl exec ${{ pod }} -c tools -- wget -qO- localhost:8080
          - run: kubectl exec web -- curl -sS localhost:8080
            mayFail: true
        until:
          run: kubectl exec ${{ pod }} -c tools -- wget -qO- localhost:8080
          contains: 'Hostname: catalog-'
        observe: { request: 'http://localhost:8080', from: web, cel: "ok ? 'both' : 'tools'" }
        text:
          en: Who can reach the catalog at `localhost:8080`?
          ko: '`localhost:8080`으로 `catalog`에 접속할 수 있는 쪽은 어디일까요?'
        prose:
          en: On your laptop, programs call each other at **localhost**, which means “this computer.” The first command tries that from `tools`, in the catalog’s Pod. The second tries it from `web`, another Pod.
          ko: 노트북에서는 “이 컴퓨터”라는 뜻의 **localhost**로 프로그램끼리 호출하곤 합니다. 첫 번째 명령은 `catalog`와 같은 Pod에 있는 `tools`에서, 두 번째 명령은 다른 Pod인 `web`에서 호출합니다.
        options:
          - { value: neither, text: { en: Nobody, ko: 아무도 못 함 } }
          - { value: tools, text: { en: Only tools, ko: tools만 } }
          - { value: both, text: { en: tools and web, ko: tools와 web } }
        after:
          en: In a Pod, `localhost` means that Pod.
          ko: Pod 안에서 `localhost`는 그 Pod 자신입니다.
        explanation:
          en: The containers in a Pod share one IP address, so `tools` gets the catalog’s “Hello, world!” `web` calls only itself, and fails to connect. Between Pods, use the Service’s name.
          ko: 같은 Pod의 컨테이너는 IP 주소 하나를 함께 쓰므로 `tools`는 `catalog`의 응답 “Hello, world!”를 받습니다. `web`은 자기 자신을 호출한 셈이어서 실패합니다. 다른 Pod를 부를 때는 Service의 이름을 쓰세요.

      - id: loopback
        kind: tour
        view: application
        show: service
        subject: Service/default/catalog
        do:
          - run: kubectl delete deployment catalog
          - apply: catalog-loopback
          - wait: 35s
        until:
          run: kubectl get deployment catalog | grep 1/1 && ! kubectl exec web -- curl -s -m 2 catalog
        text:
          en: '**Make your app listen on 0.0.0.0.** On 127.0.0.1, other Pods cannot reach it.'
          ko: '**앱은 0.0.0.0에서 리슨해야 합니다.** 127.0.0.1이면 다른 Pod가 접속하지 못합니다.'
        prose:
          en: A new version of the catalog really does listen on 9090, and `web` is still refused. The Pod is marked “127.0.0.1 only.” That is the address of `localhost`, and the default of many development servers. Tell yours to listen on `0.0.0.0`, which means all of the Pod’s addresses.
          ko: 새 버전의 `catalog`는 정말로 9090에서 리슨하는데도 연결이 거부됩니다. Pod에 적힌 “127.0.0.1 전용”을 보세요. `localhost`의 주소이고, 많은 개발용 서버의 기본값입니다. Pod의 모든 주소를 뜻하는 `0.0.0.0`에서 리슨하도록 앱을 설정하세요.

  - title: { en: Names and namespaces, ko: 이름과 네임스페이스 }
    parts: []
    start:
      steps:
        - run: kubectl run web --image=nginx:1.27
        - apply: catalog
        - wait: 8s
    steps:
      - id: dns
        kind: scene
        scene: lookup
        beat: answer
        let:
          address: { get: service/catalog, jsonpath: '{.spec.clusterIP}' }
        do:
          - run: kubectl exec web -- curl -s catalog
        until: { run: kubectl exec web -- getent hosts catalog, contains: '${{ address }}' }
        text:
          en: '**DNS turns a Service’s name into its IP.** Your code only needs to say `catalog`.'
          ko: '**DNS가 Service 이름을 IP로 바꿔 줍니다.** 코드에는 `catalog`만 적으면 됩니다.'
        prose:
          en: 'With the catalog repaired, one puzzle remains: how does `web` learn the cluster IP? **DNS** is a phone book for networks, and the cluster’s DNS server, **CoreDNS**, has an entry for every Service. `web` asks for `catalog`, and gets back the address marked “ClusterIP.”'
          ko: '`catalog`는 원래대로 고쳐 두었습니다. 그런데 `web`은 클러스터 IP를 어떻게 알까요? **DNS**는 네트워크의 전화번호부이고, 클러스터의 DNS 서버인 **CoreDNS**에는 모든 Service가 올라 있습니다. `catalog`라는 이름을 물으니 “ClusterIP”라고 표시된 주소가 돌아옵니다.'

      - id: namespaces
        kind: do
        view: profiles
        remarks:
          default: { en: our shop, ko: 우리 쇼핑몰 }
          billing: { en: the payments team, ko: 결제 팀 }
          kube-system: { en: the cluster’s own programs, ko: 클러스터 자체의 프로그램 }
        do:
          - run: kubectl create namespace billing
          - wait: 1s
        until: { get: namespace/billing }
        text:
          en: '**A namespace is a folder for objects.** Choose one with `-n`.'
          ko: '**네임스페이스는 오브젝트를 담는 폴더입니다.** `-n`으로 고릅니다.'
        prose:
          en: A payments team arrives, and gets its own **namespace**, `billing`. Names only have to be unique within a namespace, so the team can reuse ours. Our shop is in `default`, where kubectl looks unless you add `-n billing`, or `-A` for all namespaces. Deleting a namespace deletes everything in it. Kubernetes uses `kube-system` for its programs, `kube-public` for public information, and `kube-node-lease` for nodes’ heartbeats.
          ko: 새로 합류한 결제 팀에 `billing`이라는 **Namespace**(네임스페이스)를 만들어 줍니다. 그 안에서는 우리와 같은 이름을 써도 됩니다. kubectl은 기본으로 쇼핑몰이 있는 `default`만 보므로, 다른 곳은 `-n billing`, 전체는 `-A`를 붙여서 봅니다. 네임스페이스를 지우면 안에 든 것도 모두 지워집니다. `kube-system`에는 클러스터의 프로그램이, `kube-public`에는 공개 정보가, `kube-node-lease`에는 노드의 생존 신호가 들어 있습니다.

      - id: same-cluster
        kind: question
        show: workers
        takes: 90s
        let:
          ours: { get: pods, jsonpath: '{.items[*].spec.nodeName}' }
        do:
          - run: kubectl -n billing run pay --image=nginx:1.27
          - wait: 8s
        output: true
        observe:
          get: pods
          namespace: billing
          cel: "items.exists(p, !has(p.spec.nodeName)) ? 'waits' : items.all(p, vars.ours.contains(p.spec.nodeName)) ? 'shared' : 'own'"
        text:
          en: Every worker has a Pod from `default`. Where will one from `billing` run?
          ko: 워커마다 `default`의 Pod가 있습니다. `billing`의 Pod는 어디서 실행될까요?
        prose:
          en: Is a namespace a separate cluster? All three workers already run a Pod from `default`. Now the new team starts the Pod `pay` in `billing`.
          ko: 네임스페이스는 별개의 클러스터일까요? 워커 3대에는 이미 `default`의 Pod가 하나씩 있습니다. 이제 결제 팀이 `billing`에 `pay` Pod를 만듭니다.
        options:
          - { value: own, text: { en: On a new node, ko: 새 노드에서 } }
          - { value: waits, text: { en: Nowhere yet, ko: 노드가 없어 대기 } }
          - { value: shared, text: { en: On one of ours, ko: 같은 노드에서 } }
        after:
          en: All namespaces share one cluster’s nodes.
          ko: 모든 네임스페이스가 한 클러스터의 노드를 함께 씁니다.
        explanation:
          en: The Pod `pay`, marked “billing,” shares a worker with one of ours. Nodes belong to no namespace, so if this one fails, both teams lose a Pod. For complete separation, create a second cluster, which the laptop tool minikube calls a profile.
          ko: “billing”이라고 표시된 `pay`가 우리 Pod와 같은 워커에 들어왔습니다. 노드는 어느 네임스페이스에도 속하지 않습니다. 이 노드가 고장 나면 두 팀 모두 Pod를 잃습니다. 완전히 분리하려면 클러스터를 따로 만들어야 합니다. 노트북용 도구인 minikube에서는 이런 클러스터 하나하나를 프로필이라고 합니다.

      - id: short-name
        kind: scene
        scene: lookup
        beat: fail
        do:
          - run: kubectl -n billing expose pod pay --port=80
          - wait: 2s
          - run: kubectl exec web -- curl -sS pay
            mayFail: true
        until:
          request: 'http://pay'
          from: web
          cel: "output.contains('Could not resolve host')"
        command: kubectl -n billing expose pod pay --port=80
        text:
          en: '**A short name works only in its own namespace.** `pay` is in `billing`, so `web` gets “Could not resolve host.”'
          ko: '**짧은 이름은 같은 네임스페이스에서만 찾습니다.** `pay`는 `billing`에 있어서 `web`이 조회에 실패합니다.'
        prose:
          en: 'The team adds a Service in `billing`, and `web` calls `pay`. A Pod completes a short name by trying a list of endings, its **search domains**. The first one says `default`, and the others name no namespace. So CoreDNS responds with NXDOMAIN: no such name.'
          ko: 결제 팀이 `billing`에 Service를 만들었으니 `web`에서 `pay`를 호출해 봅니다. Pod는 짧은 이름 뒤에 **검색 도메인**을 하나씩 붙여 가며 조회합니다. 첫 번째는 `default`로 시작하고, 나머지에는 네임스페이스가 들어 있지 않습니다. 그래서 그런 이름이 없다는 뜻의 NXDOMAIN만 돌아옵니다.

      - id: full-name
        kind: scene
        scene: lookup
        beat: answer
        do:
          - run: kubectl exec web -- curl -s pay.billing
        until: { request: 'http://pay.billing.svc.cluster.local', from: web }
        text:
          en: '**To call a Service in another namespace, name both.** `pay.billing` works from any namespace.'
          ko: '**다른 네임스페이스의 Service는 이름 뒤에 네임스페이스를 붙입니다.** `pay.billing`은 어느 네임스페이스에서나 쓸 수 있습니다.'
        prose:
          en: 'With `pay.billing`, the first try misses, but the second returns an address. It spells out the full name, `pay.billing.svc.cluster.local`: the Service, its namespace, `svc` for Service, and the cluster’s domain.'
          ko: '`pay.billing`으로 호출하니 첫 시도는 빗나가지만 두 번째에 주소를 받습니다. 이때 완성된 `pay.billing.svc.cluster.local`이 전체 이름입니다. Service 이름, 네임스페이스, Service를 뜻하는 `svc`, 클러스터의 도메인 순서입니다.'

      - id: recap
        kind: recap
        recalls: endpoints
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: Pod IPs change. A **Service** keeps its name and address.
            ko: Pod의 IP는 바뀌어도 **Service**의 이름과 주소는 그대로입니다.
          - en: The **selector** picks endpoints by label alone.
            ko: '**셀렉터**는 레이블만 보고 엔드포인트를 고릅니다.'
          - en: '**targetPort** must be the port that the program listens on.'
            ko: '**targetPort**는 프로그램이 리슨하는 포트여야 합니다.'
          - en: '**DNS** finds `catalog` in your namespace, and `pay.billing` from any.'
            ko: '**DNS** 이름은 같은 네임스페이스면 `catalog`, 다르면 `pay.billing`입니다.'
          - en: '**Namespaces** separate names, and share the nodes.'
            ko: '**네임스페이스**는 이름을 나누고, 노드는 함께 씁니다.'
        prose:
          en: 'When a request fails, check the name, the endpoints, and the port, in that order. Try that on the next case: a client calls a Service by name, but with the app’s own port number. How far does it get?'
          ko: 요청이 실패하면 이름, 엔드포인트, 포트 순서로 확인하세요. 그렇다면 Service의 이름에 앱이 리슨하는 포트 번호를 붙여 호출한 요청은 어디까지 갈까요? 이 순서대로 따져 보세요.
        reading:
          - text: { en: Service, ko: 서비스 }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/service/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/service/
          - text: { en: DNS for Services and Pods, ko: Service와 Pod의 DNS }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/dns-pod-service/
          - text: { en: Namespaces, ko: 네임스페이스 }
            url:
              en: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/
              ko: https://kubernetes.io/ko/docs/concepts/overview/working-with-objects/namespaces/
          - text: { en: Debug Services, ko: Service 디버깅 }
            url:
              en: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
              ko: https://kubernetes.io/ko/docs/tasks/debug/debug-application/debug-service/
files:
  catalog: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: catalog
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: catalog
      template:
        metadata:
          labels:
            app: catalog
        spec:
          containers:
            - name: catalog
              image: gcr.io/google-samples/hello-app:1.0
              ports:
                - containerPort: 8080
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: catalog
    spec:
      selector:
        app: catalog
      ports:
        - port: 80
          targetPort: 8080
  catalog-9090: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: catalog
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: catalog
      template:
        metadata:
          labels:
            app: catalog
        spec:
          containers:
            - name: catalog
              image: gcr.io/google-samples/hello-app:1.0
              ports:
                - containerPort: 9090
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: catalog
    spec:
      selector:
        app: catalog
      ports:
        - port: 80
          targetPort: 9090
  catalog-loopback: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: catalog
    spec:
      selector:
        matchLabels:
          app: catalog
      template:
        metadata:
          labels:
            app: catalog
        spec:
          containers:
            - name: catalog
              image: hashicorp/http-echo:1.0
              command: [/http-echo, -text=catalog, '-listen=127.0.0.1:9090']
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
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .struck { text-decoration: line-through }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="card" x="0" y="76" width="464" height="232" rx="12"/>
      <path class="water" d="M8 120q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="168" cy="270" r="3.5"/><circle class="panel" cx="158" cy="261" r="2"/>
      <path class="lit" d="M28 4h212q14 0 14 14v26q0 14-14 14H96L76 168 68 58H28q-14 0-14-14V18q0-14 14-14z"/>
      <text class="middle" x="134" y="37" font-size="18">“Where is catalog now?”</text>
      <rect class="running" x="20" y="182" width="112" height="62" rx="10"/><text class="middle" x="76" y="207">web</text>
      <circle class="green" cx="76" cy="226" r="8"/><path class="tick" d="M72 226l3 3 5-6"/>
      <path class="wire" d="M132 213h54"/>
      <path class="wire" stroke-dasharray="2 6" d="M208 213v-27q0-14 14-14h66M208 213v27q0 14 14 14h66"/>
      <circle class="kernel" cx="208" cy="213" r="22"/><text class="middle blue" x="208" y="222" font-size="26">?</text>
      <rect class="gone" x="292" y="139" width="152" height="66" rx="10"/>
      <text class="middle dim" x="368" y="166">catalog · deleted</text><text class="middle dim struck" x="368" y="190">10.244.1.2</text>
      <rect class="running" x="292" y="221" width="152" height="66" rx="10"/>
      <text class="middle" x="368" y="248">catalog · new</text><text class="middle green" x="368" y="272">10.244.2.3</text>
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
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .struck { text-decoration: line-through }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="card" x="0" y="76" width="464" height="232" rx="12"/>
      <path class="water" d="M8 120q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="168" cy="270" r="3.5"/><circle class="panel" cx="158" cy="261" r="2"/>
      <path class="lit" d="M28 4h212q14 0 14 14v26q0 14-14 14H96L76 168 68 58H28q-14 0-14-14V18q0-14 14-14z"/>
      <text class="middle" x="134" y="37" font-size="18">“catalog가 어디 갔지?”</text>
      <rect class="running" x="20" y="182" width="112" height="62" rx="10"/><text class="middle" x="76" y="207">web</text>
      <circle class="green" cx="76" cy="226" r="8"/><path class="tick" d="M72 226l3 3 5-6"/>
      <path class="wire" d="M132 213h54"/>
      <path class="wire" stroke-dasharray="2 6" d="M208 213v-27q0-14 14-14h66M208 213v27q0 14 14 14h66"/>
      <circle class="kernel" cx="208" cy="213" r="22"/><text class="middle blue" x="208" y="222" font-size="26">?</text>
      <rect class="gone" x="292" y="139" width="152" height="66" rx="10"/>
      <text class="middle dim" x="368" y="166">catalog · 삭제됨</text><text class="middle dim struck" x="368" y="190">10.244.1.2</text>
      <rect class="running" x="292" y="221" width="152" height="66" rx="10"/>
      <text class="middle" x="368" y="248">catalog · 새 Pod</text><text class="middle green" x="368" y="272">10.244.2.3</text>
    </svg>
