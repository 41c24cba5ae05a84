id: chapter-ingress
title:
  en: From the internet to a Pod
  ko: 인터넷에서 Pod까지
about:
  en: How to expose an app with a NodePort, a load balancer, or an Ingress, and when to use each.
  ko: NodePort, 로드 밸런서, Ingress로 앱을 공개하는 방법과 각각의 쓰임새를 알아봅니다.
chapters:
  - title: { en: Service types, ko: Service 타입 }
    start:
      steps:
        - run: kubectl run web --image=nginx:1.27 --labels=app=web
        - apply: cluster-ip
        - run: kubectl run client --image=busybox:1.36 -- sleep infinity
        - wait: 8s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How do visitors reach my app?
          ko: 방문자는 내 앱에 어떻게 접속할까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A browser asks for shop.example.com. A question mark stands at the edge of the cluster, between it and the apps web, catalog, and blog.
            ko: 브라우저가 shop.example.com을 요청합니다. web, catalog, blog 앱으로 가는 클러스터 입구에 물음표가 있습니다.
        prose:
          en: The shop’s Pods can find each other, but our customers are outside the cluster, with nothing but a browser. Let’s work out what belongs in place of the question mark.
          ko: 쇼핑몰의 Pod끼리는 서로를 잘 찾습니다. 하지만 손님은 클러스터 외부에 있고, 가진 것은 브라우저뿐입니다. 그림의 물음표 자리에 무엇을 놓아야 할지 알아보겠습니다.

      - id: cluster-ip
        kind: tour
        view: application
        show: service
        subject: Service/default/web
        choices:
          way: service
        let:
          inner: { get: service/web, jsonpath: '{.spec.clusterIP}' }
        do:
          - run: kubectl exec client -- wget -qO- web
        until: { request: 'http://${{ inner }}', fails: true }
        text:
          en: '**A ClusterIP Service works only inside the cluster.** Your browser cannot open it.'
          ko: '**ClusterIP는 클러스터 안에서만 쓸 수 있습니다.** 내 브라우저로는 접속하지 못합니다.'
        prose:
          en: 'Three callers want the Service `web`: a visitor on the internet, you on the nodes’ network, and a Pod. Only the Pod gets 200 OK. A Service’s **type** decides who can reach it, and the default, **ClusterIP**, admits nobody from outside. That is just right for a database.'
          ko: 인터넷의 방문자, 노드 네트워크에 있는 내 컴퓨터, 클러스터 안의 Pod가 Service `web`을 찾습니다. 200 OK를 받는 것은 Pod뿐입니다. 어디까지 공개할지는 Service의 **타입**이 정하는데, 기본값인 **ClusterIP**는 외부에 공개하지 않습니다. 데이터베이스에는 이 타입이 알맞습니다.

      - id: port-forward
        kind: tour
        view: application
        show: service
        subject: Service/default/web
        command: kubectl port-forward service/web 8080:80
        choices:
          way: forward
          forwards: [{ pod: Pod/default/web, localPort: 8080, podPort: 80 }]
        until:
          run: kubectl port-forward service/web 8080:80 & sleep 1; curl -s localhost:8080; kill %1; ! curl -s localhost:8080
          contains: Welcome to nginx
        text:
          en: '**For a quick test, use port-forward.** It connects your `localhost` to one Pod.'
          ko: '**잠깐 확인할 때는 port-forward를 씁니다.** 내 `localhost`를 Pod 하나에 이어 줍니다.'
        prose:
          en: Find the caller marked “Only you.” **Port forwarding** digs a tunnel from your computer, through the API server, to a single Pod. You can open `localhost:8080` for as long as the command runs. Customers need something more permanent.
          ko: “나만 사용” 상자를 보세요. **포트 포워딩**은 내 컴퓨터에서 API 서버를 거쳐 Pod 하나까지 터널을 뚫습니다. 명령이 실행되는 동안에만 `localhost:8080`으로 접속할 수 있습니다. 손님을 받으려면 늘 접속되는 주소가 필요합니다.

      - id: node-port
        kind: figure
        figure:
          file: { en: node-port-en, ko: node-port-ko }
          alt:
            en: A request for 10.0.0.23:30080 enters worker-3 through the door marked nodePort 30080. The Service, with port 80, leads it to the Pod’s targetPort 80.
            ko: 10.0.0.23:30080으로 보낸 요청이 nodePort 30080이라고 적힌 문으로 worker-3에 들어옵니다. port가 80인 Service가 이 요청을 Pod의 targetPort 80으로 보냅니다.
        text:
          en: '**A NodePort opens a port on a node’s IP address.** Ours is port 30080.'
          ko: '**NodePort는 노드의 IP 주소에 포트를 엽니다.** 여기서는 30080번입니다.'
        prose:
          en: 'With the type **NodePort**, you can call 10.0.0.23, the address of the Pod’s node. The Service then has three ports: `nodePort` is on the node, `port` is on the cluster IP, and `targetPort` is on the Pod. We chose 30080. Otherwise, Kubernetes picks one between 30000 and 32767.'
          ko: 타입을 **NodePort**(노드포트)로 바꾸면 Pod가 있는 노드의 주소 10.0.0.23으로 접속할 수 있습니다. 그림의 포트 3개를 보세요. `nodePort`는 노드의, `port`는 클러스터 IP의, `targetPort`는 Pod의 포트입니다. 30080은 직접 고른 번호이고, 비워 두면 30000~32767 중에서 정해집니다.

      - id: other-node
        kind: question
        show: workers
        parts: []
        light: [worker-2, Pod/default/web]
        takes: 90s
        do:
          - apply: node-port
          - wait: 3s
          - run: curl -sI 10.0.0.22:30080
        output: { lines: [1] }
        until:
          get: pods
          cel: "items.all(p, p.status.hostIP != '10.0.0.22') && items.exists(p, p.metadata.name == 'web' && p.spec.nodeName == 'worker-3' && p.status.hostIP == '10.0.0.23')"
        observe:
          run: curl -sf 10.0.0.21:30080 && curl -sf 10.0.0.23:30080 && curl -sf 10.0.0.22:30080
          cel: ok
        yaml: true
        text:
          en: Does the NodePort work on `worker-2`, a node without the Pod?
          ko: Pod가 없는 `worker-2`에서도 NodePort로 접속될까요?
        prose:
          en: The only `web` Pod runs on `worker-3`. This time we call the same port on `worker-2`, at 10.0.0.22.
          ko: 하나뿐인 `web` Pod는 `worker-3`에 있습니다. 이번에는 `worker-2`(10.0.0.22)에서 같은 포트를 호출해 보겠습니다.
        options:
          - { value: 'true', text: { en: 'Yes, it responds', ko: 쇼핑몰이 응답함 } }
          - { value: 'false', text: { en: 'No, it is refused', ko: 연결이 거부됨 } }
        after:
          en: A NodePort opens on every node.
          ko: NodePort는 모든 노드에 열립니다.
        explanation:
          en: Even the empty `worker-2` accepts the request, and we get 200 OK from the Pod on `worker-3`. Callers never need to know where a Pod runs.
          ko: 비어 있는 `worker-2`도 요청을 받아 주고, `worker-3`의 Pod가 200 OK로 응답합니다. 호출하는 쪽은 Pod가 어느 노드에 있는지 몰라도 됩니다.

      - id: forwarded
        kind: scene
        scene: network
        beat: arrive
        do:
          - run: curl -sI 10.0.0.22:30080
        until:
          run: kubectl get node worker-2 -o wide && curl -s 10.0.0.22:30080
          matches: '(?s)10.0.0.22.*Welcome to nginx'
        text:
          en: '**Any node passes the request on.** But the caller depends on that one node.'
          ko: '**어느 노드든 요청을 Pod로 넘겨줍니다.** 다만 그 노드가 살아 있어야 합니다.'
        prose:
          en: Follow one of those requests. It enters `worker-2`, which readdresses it to the Pod, and crosses the wire to `worker-3`. This works, but it is a poor entrance for a shop. If `worker-2` fails, its address fails with it, and no customer wants to type `:30080`.
          ko: 그중 한 요청을 따라가 보세요. `worker-2`로 들어와 목적지가 Pod로 바뀌고, 회선을 타고 `worker-3`으로 건너갑니다. 하지만 `worker-2`가 고장 나면 이 주소는 못 씁니다. 손님에게 `:30080`까지 입력하라고 할 수도 없습니다.

      - id: pending
        kind: do
        view: application
        focus: [Service/default/web]
        do:
          # Without a pause, the earlier requests to the NodePort are drawn as traffic.
          - wait: 11s
          - apply: load-balancer
          - run: kubectl get service web
        output: { columns: [NAME, TYPE, EXTERNAL-IP] }
        until: { get: service/web, cel: '!has(object.status.loadBalancer.ingress)' }
        yaml: true
        text:
          en: '**Why is EXTERNAL-IP pending?** Someone else has to supply the load balancer.'
          ko: '**EXTERNAL-IP는 왜 pending일까요?** 로드 밸런서는 다른 곳에서 만들어 줘야 합니다.'
        prose:
          en: A better entrance is a **load balancer**, which has one address and spreads connections over the healthy nodes. The type **LoadBalancer** orders one from your cloud provider, and the Service says `<pending>` while it waits. Without a cloud, it waits forever, unless you install an add-on such as MetalLB. On minikube, a cluster for laptops, run `minikube tunnel`.
          ko: 쇼핑몰의 입구로는 주소 하나로 연결을 받아 정상인 노드에 나눠 주는 **로드 밸런서**가 알맞습니다. 타입을 **LoadBalancer**로 바꾸면 클라우드에 로드 밸런서를 요청하고, 기다리는 동안 그림처럼 `<pending>`이 표시됩니다. 클라우드가 아니라면 MetalLB 같은 애드온을 설치해야 주소가 생깁니다. 노트북용 클러스터인 minikube에서는 `minikube tunnel`을 실행합니다.

      - id: load-balancer
        kind: tour
        view: application
        show: service
        subject: Service/default/web
        do:
          - wait: 10s
          - run: curl -sf 10.0.0.22:30080
          - run: kubectl exec client -- wget -qO- web
        until: { request: 'http://203.0.113.10' }
        text:
          en: '**A LoadBalancer Service gets an external IP.** It keeps its NodePort and ClusterIP.'
          ko: '**LoadBalancer Service는 외부 IP를 받습니다.** NodePort와 ClusterIP도 그대로 있습니다.'
        prose:
          en: Our simulated cloud delivers an **external IP**, and the visitor gets 200 OK on the web’s usual port, 80. The types build on each other, so the NodePort and the cluster IP still work. The shop is open.
          ko: 시뮬레이션 속 클라우드가 **외부 IP**를 내주자, 방문자가 웹의 기본 포트인 80으로 들어와 200 OK를 받습니다. 앞 타입에 접속 방법을 하나씩 더하는 구조여서 NodePort와 클러스터 IP도 그대로 쓸 수 있습니다. 드디어 쇼핑몰을 열었습니다.

  - title: { en: One address for many apps, ko: 여러 앱이 함께 쓰는 주소 }
    start:
      steps:
        - run: kubectl create deployment web --image=nginx:1.27
        - run: kubectl create deployment blog --image=nginx:1.27
        - run: kubectl expose deployment web blog --port=80 --type=LoadBalancer
        - wait: 10s
    steps:
      - id: many
        kind: tour
        view: application
        focus: [Service/default/web, Service/default/blog]
        takes: 30s
        until:
          get: services
          cel: 'items.filter(s, has(s.status.loadBalancer.ingress)).size() == 2'
        text:
          en: '**Does every app need its own load balancer?** Each one costs money.'
          ko: '**앱마다 로드 밸런서가 필요할까요?** 하나하나가 다 비용입니다.'
        prose:
          en: We add a blog, and now have two Services with two external IPs. The cloud bills us for each. To share one address, something must read each request’s URL, which a Service cannot do.
          ko: 블로그를 추가하니 Service도 2개, 외부 IP도 2개입니다. 클라우드 요금도 따로 나옵니다. 주소 하나를 함께 쓰려면 요청마다 URL을 읽고 나눠 보내야 하는데, Service는 URL을 읽지 못합니다.

      - id: rules
        kind: tour
        do:
          - run: kubectl patch service web blog -p '{"spec":{"type":"ClusterIP"}}'
          - apply: shop
          - wait: 5s
        until: { get: services, cel: "items.all(s, s.spec.type == 'ClusterIP')" }
        view: application
        focus: [Ingress/default/shop, Service/default/web]
        hide: [ingress-no-controller]
        yaml: { lines: [1, 2, 4, 6, 8, 11, 12, 15, 17] }
        text:
          en: '**An Ingress is a list of rules for web requests.** Each maps a host and a path to a Service.'
          ko: '**Ingress는 웹 요청을 나누는 규칙입니다.** 호스트와 경로마다 Service를 정합니다.'
        prose:
          en: In the URL `shop.example.com/catalog`, the **host** is `shop.example.com` and the **path** is `/catalog`. An **Ingress** uses them to choose a Service, much as a Service uses labels to choose Pods. This one sends this host’s requests to the **backend** `web`.
          ko: '`shop.example.com/catalog`라는 URL에서 `shop.example.com`은 **호스트**, `/catalog`는 **경로**입니다. Service가 Pod를 고른다면, **Ingress**(인그레스)는 그 앞에서 호스트와 경로로 Service를 고릅니다. 이 규칙은 이 호스트의 요청을 **백엔드**인 `web`으로 보내라는 뜻입니다.'

      - id: no-controller
        kind: question
        view: application
        stop: 99
        focus: [Ingress/default/shop, Service/default/web]
        hide: [ingress-no-controller]
        takes: 90s
        do:
          - run: curl -sS shop.example.com
            mayFail: true
        observe:
          run: curl -sSf shop.example.com 2>&1
          cel: "ok ? 'shop' : output.contains('Failed to connect') ? 'nothing' : 'error'"
        text:
          en: We have applied the Ingress. What does a visitor get?
          ko: Ingress를 적용했습니다. 방문자는 무엇을 보게 될까요?
        prose:
          en: We have given up both load balancers, so `web` is a plain ClusterIP Service again. Its Pod is ready, and our rule is correct. Let’s open `shop.example.com`.
          ko: 로드 밸런서는 모두 반납해서 `web`은 다시 ClusterIP Service입니다. Pod는 준비되어 있고 규칙에도 틀린 곳이 없습니다. `shop.example.com`을 열어 보겠습니다.
        options:
          - { value: shop, text: { en: The shop, ko: 쇼핑몰 } }
          - { value: error, text: { en: An error page, ko: 오류 페이지 } }
          - { value: nothing, text: { en: No connection, ko: 접속 실패 } }
        after:
          en: An Ingress does nothing without a controller.
          ko: 컨트롤러가 없으면 Ingress는 아무 일도 하지 않습니다.
        explanation:
          en: The request ends at the cross. An Ingress is only a record. The program that carries out its rules is an **Ingress controller**, and Kubernetes doesn’t come with one.
          ko: 요청이 가위표에서 끝납니다. Ingress는 기록일 뿐입니다. 규칙대로 요청을 전달하는 프로그램은 **Ingress 컨트롤러**인데, 쿠버네티스에 기본으로 들어 있지 않습니다.

      - id: controller
        kind: tour
        view: application
        show: service
        subject: Service/default/web
        do:
          - run: minikube addons enable ingress
          - run: kubectl -n ingress-nginx patch service ingress-nginx-controller -p '{"spec":{"type":"LoadBalancer","externalIPs":null}}'
          - wait: 25s
        until: { run: curl -sf shop.example.com }
        text:
          en: '**The Ingress controller does the work.** All your apps share its load balancer.'
          ko: '**실제 일은 Ingress 컨트롤러가 합니다.** 모든 앱이 그 로드 밸런서를 함께 씁니다.'
        prose:
          en: We install one, and the visitor who asks for `shop.example.com` gets 200 OK. Follow that line through the controller’s own LoadBalancer to its Pod. This Pod reads our rule and calls the app from inside the cluster, so `web` can stay a ClusterIP Service. Ours is ingress-nginx, which is common but retired. On a real cluster, choose another, such as Traefik.
          ko: 컨트롤러를 설치하자 `shop.example.com`을 연 방문자가 200 OK를 받습니다. 선을 따라가면 컨트롤러의 LoadBalancer를 지나 컨트롤러 Pod가 나옵니다. 이 Pod가 규칙을 읽고 클러스터 안에서 앱을 호출하므로, `web`은 ClusterIP로 두어도 됩니다. 여기서 쓴 ingress-nginx는 널리 쓰였지만 유지보수가 끝났으니, 실제 클러스터에는 Traefik 같은 다른 컨트롤러를 설치하세요.

      - id: class
        kind: tour
        view: application
        focus: [Ingress/default/shop]
        do:
          - run: kubectl patch ingress shop -p '{"spec":{"ingressClassName":"traefik"}}'
          - wait: 5s
          - run: kubectl get ingressclass
        output: { columns: [NAME, CONTROLLER] }
        until: { run: curl -s shop.example.com, contains: '404' }
        text:
          en: '**`ingressClassName` chooses the controller.** With the wrong class, the Ingress is ignored.'
          ko: '**컨트롤러는 `ingressClassName`으로 고릅니다.** 클래스가 틀린 Ingress는 무시됩니다.'
        prose:
          en: A cluster can have several controllers, each known by an **IngressClass**. Ours is `nginx`. We ask for `traefik` instead, and no controller handles the Ingress. When a new Ingress never gets an ADDRESS, compare its class with `kubectl get ingressclass`. An Ingress created without a class gets the cluster’s default, if it has one.
          ko: 컨트롤러는 여러 개일 수 있어서 **IngressClass**(인그레스클래스)로 구분합니다. 이 클러스터에는 `nginx`뿐인데 `traefik`이라고 적으니 맡아 줄 컨트롤러가 없습니다. 새 Ingress의 ADDRESS가 계속 비어 있다면 클래스를 `kubectl get ingressclass`의 목록과 비교하세요. 만들 때 클래스를 생략하면, 기본 클래스가 있을 때만 그 값이 채워집니다.

      - id: hosts
        kind: tour
        view: application
        stop: 99
        whole: true
        do:
          - run: kubectl delete ingress shop
          - run: kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80' --rule='blog.example.com/*=blog:80'
          - wait: 5s
          - run: "curl -sf -H 'Host: blog.example.com' 203.0.113.10"
        command: "curl -H 'Host: blog.example.com' 203.0.113.10"
        until: { run: kubectl logs deployment/blog, contains: 'GET / ' }
        text:
          en: '**Several domains can share one IP.** The host decides which Service gets the request.'
          ko: '**도메인 여러 개가 IP 하나를 함께 씁니다.** 어느 Service로 갈지는 호스트가 정합니다.'
        prose:
          en: We restore the class and add a rule for `blog.example.com`. Browsers send the host with every request, so this one takes the line to `blog`. An Ingress doesn’t register domain names. On a real cluster, you point each name at the controller’s external IP in your DNS settings.
          ko: 클래스를 되돌리고 `blog.example.com` 규칙을 추가합니다. 브라우저는 요청마다 호스트를 적어 보내므로, 이번 요청은 `blog`로 가는 선을 탑니다. Ingress가 도메인까지 등록해 주지는 않습니다. 실제 클러스터에서는 도메인의 DNS 설정에 컨트롤러의 외부 IP를 직접 적어야 합니다.

      - id: by-ip
        kind: question
        view: application
        stop: 99
        focus: [Ingress/default/shop]
        takes: 90s
        let:
          ip:
            get: service/ingress-nginx-controller
            namespace: ingress-nginx
            jsonpath: '{.status.loadBalancer.ingress[0].ip}'
        do:
          - run: curl -s ${{ ip }}
        until: { run: 'echo ${{ ip }}', equals: 203.0.113.10 }
        observe: { run: "curl -s -o /dev/null -w '%{http_code}' ${{ ip }}" }
        text:
          en: What if we open the Ingress by its IP address, 203.0.113.10?
          ko: 도메인 대신 IP 주소 203.0.113.10으로 Ingress에 접속하면 어떻게 될까요?
        prose:
          en: Both hosts in the Ingress lead to the same external IP, 203.0.113.10. Let’s skip the name, and type that address into the browser.
          ko: Ingress에 적힌 두 호스트는 어차피 같은 외부 IP인 203.0.113.10으로 이어집니다. 그렇다면 브라우저에 그 주소를 바로 입력해 보겠습니다.
        options:
          - { value: 200, text: { en: The first rule is used, ko: 첫 번째 규칙을 따름 } }
          - { value: 404, text: 404 Not Found }
        after:
          en: No rule matches, so the controller returns 404.
          ko: 맞는 규칙이 없어 컨트롤러가 404로 응답합니다.
        explanation:
          en: "The host is now the IP address, which no rule mentions, so the request stops at the Ingress. To test without DNS, add `-H 'Host: shop.example.com'` to `curl`."
          ko: "호스트 자리에 IP 주소가 들어갔는데 그런 규칙은 없으므로 요청이 Ingress에서 끝납니다. DNS 없이 시험하려면 `curl`에 `-H 'Host: shop.example.com'`을 붙이세요."

  - title: { en: Paths and HTTPS, ko: 경로와 HTTPS }
    start:
      steps:
        - run: kubectl create deployment web --image=nginx:1.27
        - run: kubectl create deployment catalog --image=gcr.io/google-samples/hello-app:1.0
        - run: kubectl expose deployment web --port=80
        - run: kubectl expose deployment catalog --port=80 --target-port=8080
        - run: kubectl create ingress shop --class=nginx --rule='shop.example.com/*=web:80' --rule=shop.example.com/catalog=catalog:80
        - run: minikube addons enable ingress
        - wait: 25s
    steps:
      - id: dry-run
        kind: tour
        view: application
        focus: [Ingress/default/shop]
        do:
          - run: kubectl create ingress news --rule='news.example.com/*=web:80' --dry-run=client -o yaml
        output: { lines: [1, 2, 3, 4, 5, 6, 7] }
        until: { get: ingress/news, fails: true }
        text:
          en: '**`--dry-run=client -o yaml` writes a manifest for you.** It creates nothing.'
          ko: '**`--dry-run=client -o yaml`로 매니페스트의 뼈대를 얻습니다.** 실제로 만들지는 않습니다.'
        prose:
          en: Nobody writes an Ingress from memory. With these two options, a `kubectl create` command only prints its manifest, so the picture has no Ingress `news`. This is its beginning. Copy the whole output into a file, adjust it, and keep it in Git. The `*` stands for every path below `/`.
          ko: Ingress를 외워서 쓰는 사람은 없습니다. `kubectl create`에 두 옵션을 붙이면 매니페스트만 출력됩니다. 그림에도 Ingress `news`는 생기지 않았습니다. 여기에는 앞부분만 실었습니다. 전체 출력을 파일에 옮겨 다듬고 Git에 보관하세요. 규칙의 `*`는 `/` 아래의 모든 경로를 뜻합니다.

      - id: explain
        kind: do
        view: terminal
        do:
          - run: kubectl explain ingress.spec.rules.http.paths.backend.service --recursive | grep -A4 FIELDS
        until:
          {
            run: kubectl explain ingress.spec.rules.http.paths.backend.service,
            contains: -required-,
          }
        text:
          en: '**`kubectl explain` lists the fields of a manifest.** Join their names with dots.'
          ko: '**매니페스트의 필드는 `kubectl explain`으로 찾아봅니다.** 이름을 점으로 이어 적습니다.'
        prose:
          en: What may go under `service`? Start with the kind, and follow the indentation, one dot for each level. kubectl lists the fields there, and marks the required ones. Leave out `--recursive` to read what each one means.
          ko: '`service` 아래에는 무엇을 적을 수 있을까요? 종류에서 시작해 들여쓰기 단계마다 점을 찍어 내려가면, 그 자리에 쓸 수 있는 필드와 필수 여부가 나옵니다. `--recursive`를 빼면 필드마다 설명도 볼 수 있습니다.'

      - id: paths
        kind: tour
        view: application
        stop: 99
        whole: true
        do:
          - run: curl -sf shop.example.com/catalog
        until: { run: curl -s shop.example.com/catalog, contains: catalog- }
        text:
          en: '**Paths split one site among Services.** `pathType` says how to compare them.'
          ko: '**한 사이트를 경로별로 나눠 맡깁니다.** 비교하는 방법은 `pathType`이 정합니다.'
        prose:
          en: Our Ingress now sends `/catalog` to the Service `catalog`. That rule’s **pathType** is `Exact`, which compares the whole path. `Prefix` splits the path at its slashes, and compares the leading parts. When several rules match, the longest path wins, so `/catalog` beats the rule for `/`.
          ko: Ingress에 추가해 둔 규칙이 `/catalog`를 Service `catalog`로 보냅니다. 이 규칙의 **pathType**은 경로 전체를 비교하는 `Exact`입니다. `Prefix`는 경로를 슬래시(`/`) 단위로 끊어 앞부분을 비교합니다. 맞는 규칙이 여럿이면 경로가 가장 긴 쪽이 이기므로, `/`보다 `/catalog` 규칙이 우선합니다.

      - id: unavailable
        kind: tour
        view: application
        stop: 99
        focus: [Service/default/catalog]
        hide: [all, path]
        takes: 30s
        command: kubectl scale deployment catalog --replicas=0
        do:
          - run: kubectl create deployment blog --image=nginx:1.27
          - run: kubectl expose deployment blog --port=80
          - run: kubectl create ingress shop-blog --class=nginx --rule=shop.example.com/blog=blog:80
          - run: kubectl scale deployment catalog --replicas=0
          - wait: 10s
          - run: curl -s shop.example.com/catalog
        until: { run: curl -s shop.example.com/catalog, contains: '503' }
        text:
          en: '**An Ingress returns 503 when no Pod is ready.** Check the Service behind the rule.'
          ko: '**준비된 Pod가 없으면 Ingress는 503으로 응답합니다.** 규칙 뒤의 Service를 확인하세요.'
        prose:
          en: We scale the catalog to zero. The rule still matches, but the line ends at a Service with no Pods. A 404 (Not Found) points to the host or path. For a 503 (Service Unavailable), check the Service’s name, port, and endpoints.
          ko: '`catalog`를 0개로 줄였습니다. 규칙은 여전히 맞지만 선이 Pod 없는 Service에서 끝납니다. 404가 나오면 호스트와 경로를, 503이 나오면 Service의 이름, 포트, 엔드포인트를 확인하세요.'

      - id: same-path
        kind: question
        view: application
        stop: 99
        hide: [all]
        focus: [Ingress/default/shop-blog, Service/default/blog]
        do:
          - run: curl -s shop.example.com/blog
          - run: kubectl logs deployment/blog --tail=1 | grep -o 'GET [^ ]*'
        output: true
        until: { run: kubectl logs deployment/blog, contains: '404' }
        observe:
          run: kubectl logs deployment/blog
          cel: "output.contains('GET /blog ') ? 'kept' : 'removed'"
        text:
          en: We open `shop.example.com/blog`. Which path does the app receive?
          ko: '`shop.example.com/blog`를 열면 앱은 어떤 경로를 받을까요?'
        prose:
          en: We want the blog under the shop’s host too, so the Ingress `shop-blog` sends `/blog` to its Service. The nginx in its Pod keeps its home page at `/`.
          ko: 블로그를 쇼핑몰 호스트에서도 열고 싶어서, `/blog`를 블로그의 Service로 보내는 Ingress `shop-blog`를 만들어 두었습니다. Pod에서 실행 중인 nginx의 첫 페이지는 `/`에 있습니다.
        options:
          - { value: kept, text: /blog }
          - { value: removed, text: / }
        after:
          en: An Ingress passes the path on unchanged.
          ko: Ingress는 경로를 그대로 전달합니다.
        explanation:
          en: This time the line reaches the Pod, whose log says `GET /blog`. The 404 comes from the blog itself, which has no such page. Make the app serve that path, or use your controller’s **rewrite** setting to change it on the way.
          ko: 이번에는 선이 Pod까지 이어지고, 로그에 `GET /blog`가 남습니다. 그런 페이지가 없어서 블로그가 직접 404로 응답한 것입니다. 앱이 그 경로를 처리하게 하거나, 컨트롤러의 **rewrite** 설정으로 도중에 경로를 바꿔야 합니다.

      - id: https
        kind: figure
        figure:
          file: { en: https-en, ko: https-ko }
          alt:
            en: A visitor reaches the Ingress controller over encrypted HTTPS. The controller has its certificate from the Secret shop-tls, and calls web, catalog, and blog over plain HTTP.
            ko: 방문자가 암호화된 HTTPS로 Ingress 컨트롤러에 접속합니다. 컨트롤러는 Secret shop-tls의 인증서를 쓰고, web, catalog, blog는 평문 HTTP로 호출합니다.
        text:
          en: '**Set up HTTPS once, at the Ingress.** The apps behind it keep using plain HTTP.'
          ko: '**HTTPS는 Ingress에서 한 번만 설정합니다.** 뒤쪽의 앱은 그대로 HTTP를 씁니다.'
        prose:
          en: 'Customers expect HTTPS, which encrypts their traffic. It needs a **TLS certificate**, which proves who owns a host. Keep it and its private key in a **Secret** (an object for confidential data), here `shop-tls`, and name that under `tls` in the Ingress. The line with the padlock ends at the controller, which decrypts each request and passes it on as plain HTTP.'
          ko: 통신을 암호화하는 HTTPS에는 호스트의 주인임을 증명하는 **TLS 인증서**가 필요합니다. 인증서와 개인 키를 기밀 데이터용 오브젝트인 **Secret**에 담고, 그 이름 `shop-tls`를 Ingress의 `tls`에 적습니다. 자물쇠가 달린 선은 컨트롤러에서 끝납니다. 컨트롤러가 요청을 복호화해 앱에는 평문 HTTP로 전달합니다.

  - title: { en: Gateway API, ko: Gateway API }
    start:
      steps:
        - run: minikube addons enable gateway
        - run: kubectl create deployment web --image=nginx:1.27
        - run: kubectl expose deployment web --port=80
        - apply: edge
        - wait: 20s
    steps:
      - id: gateway
        kind: tour
        view: application
        focus: [HTTPRoute/default/shop, Gateway/default/edge]
        until: { run: curl -s shop.example.com, contains: Welcome to nginx }
        yaml: { slide: false, lines: [18, 20, 23, 24] }
        text:
          en: '**The Gateway API is the successor to Ingress.** It separates the address from the rules.'
          ko: '**Gateway API는 Ingress의 뒤를 잇습니다.** 주소와 규칙을 따로 관리합니다.'
        prose:
          en: 'Here, two objects replace the Ingress. The cluster’s administrator owns the **Gateway**, with its address and ports, and each team attaches an **HTTPRoute** with its paths. They come as an add-on, and need a controller too. Prefer them for new projects: Ingress remains supported but gains no features.'
          ko: Ingress 자리에 오브젝트 2개가 들어섰습니다. 주소와 포트는 관리자가 **Gateway**(게이트웨이)에, 경로는 각 팀이 **HTTPRoute**에 적습니다. 따로 설치하는 애드온이고, 컨트롤러도 필요합니다. 새 프로젝트에는 이쪽을 권합니다. Ingress는 계속 지원되지만 기능이 더 늘지 않습니다.

      - id: recap
        kind: recap
        recalls: controller
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: '**ClusterIP** is for callers inside the cluster.'
            ko: '**ClusterIP**는 클러스터 내부용입니다.'
          - en: '**NodePort** adds a port on every node, and **LoadBalancer** an external IP.'
            ko: '**NodePort**는 모든 노드의 포트를, **LoadBalancer**는 외부 IP를 더합니다.'
          - en: An **Ingress** chooses a Service by host and path.
            ko: '**Ingress**는 호스트와 경로로 Service를 고릅니다.'
          - en: Its rules work only if a **controller** handles its class.
            ko: 그 클래스를 맡은 **컨트롤러**가 있어야 규칙이 동작합니다.
          - en: A **Gateway** with **HTTPRoutes** is the newer way to do the same.
            ko: '**Gateway**와 **HTTPRoute**는 같은 일을 하는 새 방식입니다.'
        prose:
          en: Now predict who gets in. Which of our three callers can connect when a Service has only a NodePort? And what happens when a visitor’s path is longer than the rule’s?
          ko: 이제 어떤 요청이 앱에 닿을지 맞혀 볼 차례입니다. 타입이 NodePort일 때는 인터넷, 노드 네트워크, Pod 중 어디서 접속할 수 있을까요? 방문자가 연 경로가 규칙의 경로보다 길면 어떻게 될까요?
        reading:
          - text: { en: Service, ko: 서비스 }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/service/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/service/
          - text: { en: Ingress, ko: 인그레스 }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/ingress/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/ingress/
          - text: { en: Ingress Controllers, ko: Ingress 컨트롤러 }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/ingress-controllers/
          - text: { en: Gateway API, ko: Gateway API }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/gateway/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/gateway/
files:
  shop: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: nginx
      rules:
        - host: shop.example.com
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: web
                    port:
                      number: 80
  edge: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: edge
    spec:
      gatewayClassName: kubarium
      listeners:
        - name: http
          protocol: HTTP
          port: 80
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: edge
      hostnames:
        - shop.example.com
      rules:
        - backendRefs:
            - name: web
              port: 80
  cluster-ip: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: ClusterIP
      selector:
        app: web
      ports:
        - port: 80
  node-port: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: NodePort
      selector:
        app: web
      ports:
        - port: 80
          nodePort: 30080
  load-balancer: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: LoadBalancer
      selector:
        app: web
      ports:
        - port: 80
          nodePort: 30080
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
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="lit" x="102" y="4" width="260" height="82" rx="12"/>
      <circle class="dim" cx="120" cy="23" r="3"/><circle class="dim" cx="131" cy="23" r="3"/><circle class="dim" cx="142" cy="23" r="3"/>
      <text class="middle dim" x="232" y="29">a visitor</text>
      <rect class="water" x="114" y="40" width="236" height="36" rx="18"/><text class="middle" x="232" y="64" font-size="18">shop.example.com</text>
      <rect class="card" x="0" y="140" width="464" height="168" rx="12"/>
      <path class="water" d="M8 184q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <text class="dim" x="16" y="165">cluster</text>
      <circle class="panel" cx="158" cy="262" r="3.5"/><circle class="panel" cx="150" cy="252" r="2"/>
      <path class="wire" d="M232 86v26m-6-7 6 7 6-7"/>
      <path class="wire" stroke-dasharray="2 6" d="M232 168v60M232 202H92q-14 0-14 14v8M232 202h140q14 0 14 14v8"/>
      <path class="kernel" d="M208 168v-28a24 24 0 0 1 48 0v28z"/><text class="middle blue" x="232" y="155" font-size="26">?</text>
      <rect class="running" x="22" y="226" width="112" height="62" rx="10"/><text class="middle" x="78" y="251">web</text>
      <circle class="green" cx="78" cy="270" r="8"/><path class="tick" d="M74 270l3 3 5-6"/>
      <rect class="running" x="176" y="230" width="112" height="62" rx="10"/><text class="middle" x="232" y="255">catalog</text>
      <circle class="green" cx="232" cy="274" r="8"/><path class="tick" d="M228 274l3 3 5-6"/>
      <rect class="running" x="330" y="226" width="112" height="62" rx="10"/><text class="middle" x="386" y="251">blog</text>
      <circle class="green" cx="386" cy="270" r="8"/><path class="tick" d="M382 270l3 3 5-6"/>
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
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="lit" x="102" y="4" width="260" height="82" rx="12"/>
      <circle class="dim" cx="120" cy="23" r="3"/><circle class="dim" cx="131" cy="23" r="3"/><circle class="dim" cx="142" cy="23" r="3"/>
      <text class="middle dim" x="232" y="29">방문자</text>
      <rect class="water" x="114" y="40" width="236" height="36" rx="18"/><text class="middle" x="232" y="64" font-size="18">shop.example.com</text>
      <rect class="card" x="0" y="140" width="464" height="168" rx="12"/>
      <path class="water" d="M8 184q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <text class="dim" x="16" y="165">클러스터</text>
      <circle class="panel" cx="158" cy="262" r="3.5"/><circle class="panel" cx="150" cy="252" r="2"/>
      <path class="wire" d="M232 86v26m-6-7 6 7 6-7"/>
      <path class="wire" stroke-dasharray="2 6" d="M232 168v60M232 202H92q-14 0-14 14v8M232 202h140q14 0 14 14v8"/>
      <path class="kernel" d="M208 168v-28a24 24 0 0 1 48 0v28z"/><text class="middle blue" x="232" y="155" font-size="26">?</text>
      <rect class="running" x="22" y="226" width="112" height="62" rx="10"/><text class="middle" x="78" y="251">web</text>
      <circle class="green" cx="78" cy="270" r="8"/><path class="tick" d="M74 270l3 3 5-6"/>
      <rect class="running" x="176" y="230" width="112" height="62" rx="10"/><text class="middle" x="232" y="255">catalog</text>
      <circle class="green" cx="232" cy="274" r="8"/><path class="tick" d="M228 274l3 3 5-6"/>
      <rect class="running" x="330" y="226" width="112" height="62" rx="10"/><text class="middle" x="386" y="251">blog</text>
      <circle class="green" cx="386" cy="270" r="8"/><path class="tick" d="M382 270l3 3 5-6"/>
    </svg>
  node-port-en: |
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
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <rect class="lit" x="8" y="2" width="200" height="66" rx="12"/><text class="middle dim" x="108" y="23">you</text>
      <rect class="water" x="18" y="31" width="180" height="30" rx="15"/><text class="middle" x="108" y="52" font-size="18">10.0.0.23:30080</text>
      <rect class="card" x="0" y="136" width="464" height="172" rx="12"/>
      <path class="water" d="M8 184q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <text x="448" y="162" text-anchor="end">node worker-3 · 10.0.0.23</text>
      <path class="wire" d="M108 68v24m-6-7 6 7 6-7M108 186v30m-6-7 6 7 6-7M188 254h92m-7-6 7 6-7 6"/>
      <path class="kernel" d="M60 186v-42a48 48 0 0 1 96 0v42z"/>
      <text class="middle blue" x="108" y="143">nodePort</text><text class="middle blue" x="108" y="170" font-size="22">30080</text>
      <rect class="card" x="28" y="220" width="160" height="68" rx="34"/>
      <text class="middle" x="108" y="248">Service web</text><text class="middle blue" x="108" y="273" font-size="18">port 80</text>
      <rect class="running" x="284" y="220" width="160" height="68" rx="10"/>
      <text class="middle" x="364" y="248">Pod web</text><text class="middle blue" x="364" y="273" font-size="18">targetPort 80</text>
    </svg>
  node-port-ko: |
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
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <rect class="lit" x="8" y="2" width="200" height="66" rx="12"/><text class="middle dim" x="108" y="23">내 컴퓨터</text>
      <rect class="water" x="18" y="31" width="180" height="30" rx="15"/><text class="middle" x="108" y="52" font-size="18">10.0.0.23:30080</text>
      <rect class="card" x="0" y="136" width="464" height="172" rx="12"/>
      <path class="water" d="M8 184q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <text x="448" y="162" text-anchor="end">노드 worker-3 · 10.0.0.23</text>
      <path class="wire" d="M108 68v24m-6-7 6 7 6-7M108 186v30m-6-7 6 7 6-7M188 254h92m-7-6 7 6-7 6"/>
      <path class="kernel" d="M60 186v-42a48 48 0 0 1 96 0v42z"/>
      <text class="middle blue" x="108" y="143">nodePort</text><text class="middle blue" x="108" y="170" font-size="22">30080</text>
      <rect class="card" x="28" y="220" width="160" height="68" rx="34"/>
      <text class="middle" x="108" y="248">Service web</text><text class="middle blue" x="108" y="273" font-size="18">port 80</text>
      <rect class="running" x="284" y="220" width="160" height="68" rx="10"/>
      <text class="middle" x="364" y="248">Pod web</text><text class="middle blue" x="364" y="273" font-size="18">targetPort 80</text>
    </svg>
  https-en: |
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
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
        .encrypted { fill: none; stroke: var(--green) }
      </style>
      <rect class="card" x="0" y="116" width="464" height="192" rx="12"/>
      <path class="water" d="M8 160q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <path class="encrypted" stroke-width="8" d="M124 44v90"/>
      <rect class="lit" x="12" y="2" width="224" height="42" rx="21"/><text class="middle" x="124" y="29">https://shop.example.com</text>
      <circle class="running" cx="124" cy="80" r="23"/><path class="encrypted" stroke-width="3" d="M117 78v-5a7 7 0 0 1 14 0v5"/>
      <rect class="green" x="112" y="76" width="24" height="17" rx="3"/><path class="tick" d="M124 82v5"/>
      <text class="green" x="158" y="86" font-size="18">HTTPS, encrypted</text>
      <path class="wire" d="M124 188v36M78 248v-10q0-14 14-14h280q14 0 14 14v10M232 224v24M72 241l6 7 6-7M226 241l6 7 6-7M380 241l6 7 6-7"/>
      <text class="blue" x="136" y="213" font-size="18">plain HTTP</text>
      <rect class="kernel" x="34" y="130" width="180" height="58" rx="10"/><text class="middle" x="124" y="165">Ingress controller</text>
      <path class="encrypted" stroke-width="2" d="M286 159h-68m7-6-7 6 7 6"/>
      <rect class="card" x="286" y="130" width="156" height="58" rx="10"/>
      <text class="middle" x="364" y="154">Secret shop-tls</text><text class="middle dim" x="364" y="176">certificate</text>
      <rect class="running" x="22" y="252" width="112" height="40" rx="10"/><text class="middle" x="78" y="278">web</text>
      <rect class="running" x="176" y="252" width="112" height="40" rx="10"/><text class="middle" x="232" y="278">catalog</text>
      <rect class="running" x="330" y="252" width="112" height="40" rx="10"/><text class="middle" x="386" y="278">blog</text>
    </svg>
  https-ko: |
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
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
        .encrypted { fill: none; stroke: var(--green) }
      </style>
      <rect class="card" x="0" y="116" width="464" height="192" rx="12"/>
      <path class="water" d="M8 160q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <path class="encrypted" stroke-width="8" d="M124 44v90"/>
      <rect class="lit" x="12" y="2" width="224" height="42" rx="21"/><text class="middle" x="124" y="29">https://shop.example.com</text>
      <circle class="running" cx="124" cy="80" r="23"/><path class="encrypted" stroke-width="3" d="M117 78v-5a7 7 0 0 1 14 0v5"/>
      <rect class="green" x="112" y="76" width="24" height="17" rx="3"/><path class="tick" d="M124 82v5"/>
      <text class="green" x="158" y="86" font-size="18">HTTPS(암호화)</text>
      <path class="wire" d="M124 188v36M78 248v-10q0-14 14-14h280q14 0 14 14v10M232 224v24M72 241l6 7 6-7M226 241l6 7 6-7M380 241l6 7 6-7"/>
      <text class="blue" x="136" y="213" font-size="18">평문 HTTP</text>
      <rect class="kernel" x="34" y="130" width="180" height="58" rx="10"/><text class="middle" x="124" y="165">Ingress 컨트롤러</text>
      <path class="encrypted" stroke-width="2" d="M286 159h-68m7-6-7 6 7 6"/>
      <rect class="card" x="286" y="130" width="156" height="58" rx="10"/>
      <text class="middle" x="364" y="154">Secret shop-tls</text><text class="middle dim" x="364" y="176">인증서</text>
      <rect class="running" x="22" y="252" width="112" height="40" rx="10"/><text class="middle" x="78" y="278">web</text>
      <rect class="running" x="176" y="252" width="112" height="40" rx="10"/><text class="middle" x="232" y="278">catalog</text>
      <rect class="running" x="330" y="252" width="112" height="40" rx="10"/><text class="middle" x="386" y="278">blog</text>
    </svg>
