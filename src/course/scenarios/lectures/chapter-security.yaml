id: chapter-security
title:
  en: The API, the network, and the container
  ko: API, 네트워크, 컨테이너 지키기
about:
  en: Limit who may use the API, which Pods may talk, and what a container may do.
  ko: API를 쓸 사람, 서로 통신할 Pod, 컨테이너가 할 수 있는 일을 제한해 봅니다.
chapters:
  - title: { en: The API, ko: API }
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: Who is allowed to do what?
          ko: 누가 무엇을 할 수 있을까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: Three doors, each with a keyhole. At the API, someone asks to delete. At the network, someone asks to connect. At the container, someone asks to be root.
            ko: 열쇠 구멍이 있는 문 3개가 있습니다. API에서는 지워도 되는지, 네트워크에서는 접속해도 되는지, 컨테이너에서는 root여도 되는지 묻습니다.
        prose:
          en: So far, you have been the administrator, and could do anything. Nobody else should have that much power, whether they are a colleague, an app, or an intruder. The API, the network, and the container each need their own protection. We start with the API.
          ko: 지금까지는 관리자 권한으로 무엇이든 할 수 있었습니다. 하지만 동료나 앱, 침입자까지 그럴 수 있어서는 안 됩니다. API, 네트워크, 컨테이너는 저마다 따로 지켜야 합니다. API부터 시작하겠습니다.

      - id: authentication
        kind: scene
        scene: gates
        beat: who
        do:
          - run: kubectl run test --image=nginx:1.27 --as=intern
            mayFail: true
        until: { run: kubectl auth whoami --as=intern, contains: intern }
        text:
          en: '**Authentication asks who you are.** This request comes from the user `intern`.'
          ko: '**인증은 누구인지 확인합니다.** 이 요청을 보낸 사용자는 `intern`입니다.'
        prose:
          en: 'An intern joins the team and tries to create a Pod. The API server’s first gate, **authentication**, finds out who is asking. Kubernetes keeps no list of users: it reads the name from a digital ID, such as a certificate or token. kubectl finds yours in its **kubeconfig** file. As administrators, we can play the part with `--as=intern`.'
          ko: 새로 합류한 인턴이 Pod를 만들려고 합니다. API 서버의 첫 관문인 **인증**에서 이름을 확인합니다. 쿠버네티스에는 사용자 명단이 없고, 신분증 역할을 하는 인증서나 토큰에서 이름을 알아냅니다. kubectl은 이 신분증을 **kubeconfig** 파일에서 찾습니다. 여기서는 관리자인 우리가 `--as=intern`으로 인턴을 대신합니다.

      - id: forbidden
        kind: scene
        scene: gates
        beat: refused
        takes: 30s
        until: { run: 'kubectl run test --image=nginx:1.27 --as=intern 2>&1 | grep Forbidden' }
        text:
          en: '**Authorization asks what you may do.** Without permission, you get 403 Forbidden.'
          ko: '**인가는 권한이 있는지 확인합니다.** 없으면 403 Forbidden입니다.'
        prose:
          en: The request stops at the second gate, **authorization**. Whatever nobody has allowed is forbidden. The response, 403 Forbidden, means that you lack a permission. A request without any ID usually gets it too, as an anonymous user. If the server rejects your ID at the first gate, you get 401 Unauthorized instead.
          ko: 요청이 두 번째 관문인 **인가**에서 막혔습니다. 허용한 적 없는 일은 모두 거부됩니다. 여기서 403 Forbidden은 권한이 없다는 뜻이고, 헷갈리기 쉬운 401 Unauthorized는 첫 관문인 인증에 실패했다는 뜻입니다. 신분증 없이 보낸 요청은 보통 익명 사용자로 취급되어 403을 받습니다.

      - id: role
        kind: file
        file: reader
        lines: [7, 8]
        remarks:
          7: { en: which objects, ko: 어떤 오브젝트에 }
          8: { en: which actions, ko: 어떤 동작을 }
        do:
          - apply: reader
        until: { run: kubectl auth can-i list pods --as=intern, fails: true }
        text:
          en: '**In RBAC, a Role lists permissions.** By itself, it gives them to nobody.'
          ko: '**RBAC의 Role은 권한의 목록입니다.** 만들기만 해서는 아무도 권한을 얻지 못합니다.'
        prose:
          en: Permissions come from role-based access control, or **RBAC**. A **Role** lists actions, called **verbs**, and the **resources**, or types of object, that they apply to. Our Role, `reader`, allows `get`, to read one Pod, and `list`, to read them all. But no line mentions the intern, whose requests are still denied.
          ko: 권한은 역할 기반 접근 제어, 곧 **RBAC**로 관리합니다. **Role**(롤)에는 어떤 종류의 오브젝트(**리소스**)에 어떤 동작을 허용할지 **동사**(verb)로 적습니다. `reader`에는 Pod 하나를 읽는 `get`과 목록 전체를 읽는 `list`를 적었습니다. 그런데 Role 어디에도 인턴의 이름은 없습니다. 그래서 인턴의 요청은 여전히 거부됩니다.

      - id: binding
        kind: do
        view: application
        show: access
        subject: User/intern
        access: { verb: list, resource: pods }
        do:
          - run: kubectl create rolebinding team --role=reader --user=intern
        until:
          run: for verb in get list delete; do kubectl auth can-i $verb pods --as=intern; done | xargs
          equals: yes yes no
        text:
          en: '**A RoleBinding gives a Role to someone.** The intern can now read Pods in `default`.'
          ko: '**Role은 RoleBinding으로 부여합니다.** 이제 인턴은 `default`의 Pod를 읽을 수 있습니다.'
        prose:
          en: Follow the chain from `intern` through the **RoleBinding** to the Role. The Role says what, and the binding says who and where. Two cells of the table say “allowed,” both in the binding’s namespace, `default`. To check a cell yourself, run `kubectl auth can-i list pods --as=intern`.
          ko: '`intern`에서 **RoleBinding**(롤바인딩)을 거쳐 Role까지 이어졌습니다. Role은 “무엇을”, 바인딩은 “누가, 어디서”를 정합니다. 바인딩이 속한 네임스페이스 `default`에서 표의 두 칸이 “허용”입니다. 직접 확인하려면 `kubectl auth can-i list pods --as=intern`을 실행하세요.'

      - id: no-deny
        kind: question
        view: application
        show: access
        subject: User/intern
        access: { verb: delete, resource: pods }
        takes: 90s
        do:
          - run: kubectl create clusterrolebinding editors --clusterrole=edit --user=intern
        output: true
        observe: { run: kubectl auth can-i delete pods --as=intern, cel: ok }
        text:
          en: The intern has a read-only Role, and now `edit` too. What happens to a request to delete?
          ko: 읽기 전용 Role이 있는 인턴에게 `edit`도 주면 삭제 요청은 어떻게 될까요?
        prose:
          en: To help with a migration, the intern will also get the built-in role `edit`, across the whole cluster. We leave `reader` in place to protect the shop. Watch the outlined cell.
          ko: 마이그레이션을 돕는 인턴에게 기본 제공 역할인 `edit` 권한을 클러스터 전체에 주려고 합니다. 쇼핑몰은 보호해야 하니 읽기 전용인 `reader`도 그대로 둡니다. 테두리가 있는 칸을 보세요.
        options:
          - { value: 'true', text: { en: It is allowed, ko: 허용됨 } }
          - { value: 'false', text: { en: It is denied, ko: 거부됨 } }
        after:
          en: Permissions only add up. RBAC has no deny rules.
          ko: 권한은 더해지기만 합니다. RBAC에는 거부 규칙이 없습니다.
        explanation:
          en: There are two chains now, and every cell is green. `reader` never prohibited deleting. It only left it out, and a Role has no way to say “no.” To take a permission away, remove every binding that grants it.
          ko: 연결이 두 줄이 되었고 모든 칸이 “허용”입니다. `reader`는 삭제를 금지한 적이 없습니다. 적지 않았을 뿐이고, Role에는 금지를 적을 방법도 없습니다. 권한을 회수하려면 그 권한을 주는 바인딩을 모두 없애야 합니다.

      - id: cluster-role
        kind: do
        view: application
        show: access
        subject: User/intern
        access: { verb: list, resource: pods, namespace: '' }
        do:
          - run: kubectl delete clusterrolebinding editors
          - run: kubectl create clusterrolebinding viewers --clusterrole=view --user=intern
        until:
          run: (kubectl auth can-i list pods -A --as=intern; kubectl auth can-i delete pods --as=intern) | xargs
          equals: yes no
        text:
          en: '**Role or ClusterRole?** A Role belongs to one namespace, and a ClusterRole to none.'
          ko: '**Role과 ClusterRole의 차이는 소속입니다.** ClusterRole은 네임스페이스에 속하지 않습니다.'
        prose:
          en: Afterward, we swap `edit` for `view`. The Role `reader` is in `default`, but `view` is a **ClusterRole**, a role that belongs to no namespace. A **ClusterRoleBinding** grants it everywhere, so the intern can read in the “cluster-wide” row too. Deleting is denied again. Nodes belong to no namespace either, so granting access to them takes this kind of role and binding.
          ko: 작업이 끝나면 `edit` 대신 `view`를 줍니다. Role인 `reader`는 `default`에 속하지만, `view`는 네임스페이스에 속하지 않는 역할인 **ClusterRole**(클러스터롤)입니다. **ClusterRoleBinding**(클러스터롤바인딩)으로 주면 어디서나 적용되어 “클러스터 전체” 줄에서도 읽을 수 있습니다. 삭제는 다시 거부됩니다. 노드처럼 네임스페이스가 없는 리소스의 권한은 ClusterRole과 ClusterRoleBinding으로만 줄 수 있습니다.

      - id: service-account
        kind: do
        view: application
        show: access
        subject: ServiceAccount/default/monitor
        access: { verb: list, resource: pods }
        do:
          - run: kubectl create serviceaccount monitor
          - run: kubectl create rolebinding monitor --role=reader --serviceaccount=default:monitor
          - apply: monitor
        yaml: true
        until:
          run: >-
            kubectl exec monitor -- test -f /var/run/secrets/kubernetes.io/serviceaccount/token &&
            for name in monitor default; do kubectl auth can-i list pods --as=system:serviceaccount:default:$name; done | xargs
          equals: yes no
        text:
          en: '**A ServiceAccount is a user for Pods.** It gets its permissions in the same way.'
          ko: '**ServiceAccount는 Pod가 쓰는 계정입니다.** 권한을 주는 방법은 사용자와 같습니다.'
        prose:
          en: Programs call the API too. Our monitoring app needs to list Pods, so this chain starts at a **ServiceAccount**, `monitor`. A Pod names its account in `serviceAccountName`, and receives that account’s token as a file. A Pod that names none uses the account `default`, which cannot even list Pods.
          ko: 프로그램도 API를 호출합니다. Pod 목록이 필요한 모니터링 앱을 위해 이번에는 **ServiceAccount**(서비스 어카운트) `monitor`에 Role을 연결했습니다. Pod의 `serviceAccountName`에 계정을 적으면 토큰이 파일로 들어옵니다. 적지 않으면 `default` 계정을 쓰는데, 이 계정은 Pod 목록도 볼 수 없습니다.

  - title: { en: The network, ko: 네트워크 }
    start:
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --port=80
        - run: kubectl run orders --image=nginx:1.27 --port=80 --labels=app=orders
        - run: kubectl expose pod orders
        - run: kubectl create namespace test
        - wait: 1s
        - run: kubectl run stranger -n test --image=nginx:1.27 --command -- sleep infinity
        - wait: 12s
    steps:
      - id: namespaces
        kind: question
        view: application
        stop: 99
        focus: [Pod/default/orders, Pod/test/stranger]
        takes: 90s
        do:
          - run: kubectl exec -n test stranger -- curl -sS -m 2 orders.default
        observe: { run: kubectl exec -n test stranger -- curl -sSf -m 2 orders.default, cel: ok }
        text:
          en: Does a namespace block traffic from other namespaces?
          ko: 네임스페이스가 다르면 트래픽이 차단될까요?
        prose:
          en: On to the network. The app `orders` holds our customers’ addresses. Another team runs the Pod `stranger` in the namespace `test`, and has no Role in ours. What if it calls `orders` anyway?
          ko: 다음은 네트워크입니다. `orders` 앱에는 고객의 주소가 들어 있습니다. `test` 네임스페이스의 `stranger`는 다른 팀의 Pod이고, 우리 네임스페이스의 Role은 하나도 받지 않았습니다. 이 Pod가 `orders`를 호출하면 어떻게 될까요?
        options:
          - { value: 'true', text: { en: 'No, it gets through', ko: 그대로 접속됨 } }
          - { value: 'false', text: { en: 'Yes, it is blocked', ko: 차단됨 } }
        after:
          en: Neither namespaces nor RBAC stop traffic between Pods.
          ko: 네임스페이스도 RBAC도 Pod 사이의 트래픽은 막지 않습니다.
        explanation:
          en: The request goes from `stranger` all the way to the `orders` Pod. It never passes through the API server, so RBAC has no say. A namespace separates names and permissions, but all Pods share one network.
          ko: '`stranger`의 요청이 `orders` Pod까지 도착했습니다. API 서버를 거치지 않는 요청이라 RBAC와는 상관이 없습니다. 네임스페이스는 이름과 권한을 나눌 뿐, 네트워크는 모든 Pod가 함께 씁니다.'

      - id: open
        kind: tour
        view: application
        show: matrix
        namespace: default
        takes: 30s
        until:
          run: kubectl exec deploy/web -- curl -sSf -m 2 orders && kubectl exec -n test stranger -- curl -sSf -m 2 orders.default
        text:
          en: '**By default, every Pod can reach every Pod.** All of these connections are open.'
          ko: '**기본적으로 모든 Pod는 서로 통신할 수 있습니다.** 모든 연결이 열려 있습니다.'
        prose:
          en: Each row is a caller, and each column a destination. `stranger` counts among “Other Pods.” Read down the `orders` column. It is open to everyone, although only our storefront, `web`, needs it.
          ko: 표의 행은 보내는 쪽, 열은 받는 쪽입니다. `stranger`는 “그 밖의 Pod”에 들어갑니다. `orders` 열을 보세요. 쇼핑몰 화면인 `web`만 접속하면 되는데 모두에게 열려 있습니다.

      - id: network-policy
        kind: do
        view: application
        show: matrix
        namespace: default
        do:
          - apply: only-web
          - wait: 1s
        until:
          run: kubectl exec deploy/web -- curl -sSf -m 1 orders && ! kubectl exec -n test stranger -- curl -m 1 orders.default
        yaml: { lines: [1, 2, 4, 8, 13, 15] }
        text:
          en: '**A NetworkPolicy is a firewall for Pods.** Of the other Pods, only `web` may call `orders`.'
          ko: '**NetworkPolicy는 Pod의 방화벽입니다.** 다른 Pod 중에는 `web`만 `orders`에 접속할 수 있습니다.'
        prose:
          en: A **NetworkPolicy** selects Pods by label, and lists the connections that they accept. Ours selects `orders` and allows `web`. Only the `orders` column changes, because Pods that no policy selects stay open. A Pod can also always reach itself. The cluster’s network plugin does the blocking, and some plugins silently ignore policies, so always test yours.
          ko: '**NetworkPolicy**(네트워크 정책)는 보호할 Pod를 레이블로 고르고, 허용할 연결을 적습니다. `orders`를 대상으로 `web`에서 오는 연결만 허용하자 `orders` 열만 바뀌었습니다. 정책의 대상이 아닌 Pod와 자기 자신으로 가는 연결은 그대로 열려 있습니다. 실제 차단은 네트워크 플러그인이 하는데, 정책을 무시하는 플러그인도 있으니 꼭 시험해 보세요.'

      - id: ingress
        kind: tour
        view: application
        show: matrix
        namespace: default
        cell: { from: others, to: Pod/default/orders }
        until:
          {
            run: "kubectl exec -n test stranger -- curl -sS -m 1 orders.default 2>&1 | grep 'timed out'",
          }
        text:
          en: '**Ingress rules say who may come in.** A blocked connection usually times out.'
          ko: '**ingress 규칙은 들어오는 연결을 정합니다.** 차단된 연결은 대개 타임아웃으로 끝납니다.'
        prose:
          en: Here is the stranger’s call up close. The policy puts a fence around `orders`, and each rule opens a gate. Incoming traffic is called **ingress**, which is unrelated to the Ingress object. Our one rule admits `app=web` from this namespace, so the call stops at the fence. It is dropped without a response, and the caller waits until it times out.
          ko: '`stranger`의 호출을 자세히 보겠습니다. 정책은 `orders`에 울타리를 치고, 규칙은 거기에 출입구를 냅니다. 이렇게 들어오는 방향을 **ingress**라고 하는데, Ingress 오브젝트와는 별개입니다. 하나뿐인 규칙이 같은 네임스페이스의 `app=web`만 허용하므로 호출은 울타리에서 막힙니다. 요청이 응답 없이 버려져, 보낸 쪽은 타임아웃까지 기다립니다.'

      - id: egress
        kind: question
        view: application
        show: matrix
        namespace: default
        takes: 90s
        let:
          ip: { get: service/orders, jsonpath: '{.spec.clusterIP}' }
        do:
          - apply: only-orders
          - wait: 1s
        yaml: true
        until: { run: 'kubectl exec deploy/web -- curl -sSf -m 1 ${{ ip }}' }
        observe: { run: kubectl exec deploy/web -- curl -sSf -m 2 orders, cel: ok }
        text:
          en: An egress policy lets `web` call only `orders`. What does `curl orders` get?
          ko: egress 정책으로 `orders`만 허용하면 `web`의 `curl orders`는 어떻게 될까요?
        prose:
          en: Outgoing traffic is called **egress**. The `web` row shows that it can still call anything, even outside the cluster. Let’s add a policy that lets it call `orders` and nothing else.
          ko: 나가는 방향은 **egress**라고 합니다. `web` 행을 보면 아직 클러스터 외부까지 어디로든 접속할 수 있습니다. `orders`로 나가는 연결만 허용하는 정책을 추가해 보겠습니다.
        options:
          - { value: 'true', text: { en: The page, ko: 페이지가 나옴 } }
          - { value: 'false', text: { en: An error, ko: 오류가 남 } }
        after:
          en: The policy blocks DNS too.
          ko: DNS 조회까지 차단됩니다.
        explanation:
          en: In the `web` row, `orders` is allowed, but DNS is dropped. Looking up a name is outgoing traffic too. A call to the IP address would work, but `web` can no longer find it.
          ko: '`web` 행에서 `orders`는 “허용”이지만 DNS가 “차단”입니다. 이름을 조회하는 것도 나가는 트래픽이기 때문입니다. IP 주소로는 접속할 수 있는데, 그 주소를 알아낼 방법이 없어졌습니다.'

      - id: both-ends
        kind: do
        view: application
        show: matrix
        namespace: default
        cell: { from: Deployment/default/web, to: Pod/default/orders }
        do:
          - apply: allow-dns
          - wait: 1s
        until: { run: kubectl exec deploy/web -- curl -sSf -m 1 orders }
        yaml: { slide: false, lines: [15, 17, 18, 19, 20] }
        text:
          en: '**Both egress and ingress must allow a connection.** Responses need no rule.'
          ko: '**egress와 ingress가 모두 허용해야 연결됩니다.** 응답에는 규칙이 필요 없습니다.'
        prose:
          en: 'Policies add up, as Roles do, so one more for DNS on port 53 fixes the shop. The call now passes two gates: out of `web`, and into `orders`. When a connection times out, ask both of the questions in the picture.'
          ko: 정책도 Role처럼 더해지므로, DNS의 53번 포트를 허용하는 정책을 추가하면 해결됩니다. 이제 호출은 `web`에서 나갈 때와 `orders`에 들어갈 때 출입구를 하나씩 지납니다. 연결이 타임아웃으로 끝난다면 그림의 두 질문을 모두 확인하세요.

  - title: { en: The container, ko: 컨테이너 }
    steps:
      - id: root
        kind: do
        view: application
        inside: Pod/default/mailer
        do:
          - apply: mailer
          - wait: 6s
          - run: kubectl logs deploy/mailer
        output: true
        until: { run: kubectl logs deploy/mailer, contains: uid=0(root) }
        text:
          en: '**Containers run as root by default.** The image chooses the user.'
          ko: '**컨테이너는 기본적으로 root로 실행됩니다.** 사용자는 이미지가 정합니다.'
        prose:
          en: A container’s settings matter once someone has broken into an app. Our `mailer` logs which Linux user it runs as, and the line says `uid=0`. That is **root**, the administrator, which you get unless the image names another user. An intruder could rewrite the programs in this container.
          ko: 컨테이너의 보안 설정은 앱이 뚫렸을 때의 피해를 줄여 줍니다. 메일을 보내는 `mailer`는 자신을 실행한 리눅스 사용자를 로그에 남깁니다. 그림의 `uid=0`은 관리자인 **root**입니다. 이미지에 사용자를 따로 정하지 않으면 root가 되고, 침입자는 컨테이너 안의 프로그램을 마음대로 바꿀 수 있습니다.

      - id: non-root
        kind: question
        view: application
        inside: Pod/default/mailer
        takes: 90s
        do:
          - apply: non-root
          - wait: 8s
        until: { run: kubectl get pods, contains: CreateContainerConfigError }
        observe:
          run: kubectl exec deploy/mailer -- id -u
          cel: "!ok ? 'none' : output == '0' ? 'root' : 'other'"
        yaml: true
        text:
          en: 'What happens to a root container with `runAsNonRoot: true`?'
          ko: 'root로 실행되던 컨테이너에 `runAsNonRoot: true`를 적으면 어떻게 될까요?'
        prose:
          en: 'A container’s **securityContext** holds its security settings. Let’s add `runAsNonRoot: true` there, and replace the Pod. Keep an eye on the line that says `uid=0`.'
          ko: '컨테이너의 보안 설정은 **securityContext**에 적습니다. 여기에 `runAsNonRoot: true`를 넣어 Pod를 교체합니다. `uid=0`이 찍힌 자리를 지켜보세요.'
        options:
          - { value: other, text: { en: It gets another user, ko: 사용자가 바뀜 } }
          - { value: root, text: { en: It stays root, ko: 여전히 root } }
          - { value: none, text: { en: It does not start, ko: 시작되지 않음 } }
        after:
          en: '`runAsNonRoot` only checks the user.'
          ko: '`runAsNonRoot`는 사용자를 검사만 합니다.'
        explanation:
          en: There is no log, and the status is CreateContainerConfigError. The setting tells the kubelet never to start this container as root. The image still asks for root, so the kubelet does not start it at all.
          ko: 로그는 없고 상태는 CreateContainerConfigError입니다. 이 설정은 kubelet에 “root라면 시작하지 말라”고 할 뿐입니다. 이미지의 사용자가 여전히 root이므로 컨테이너는 아예 시작되지 않습니다.

      - id: run-as-user
        kind: do
        view: application
        inside: Pod/default/mailer
        yaml: true
        takes: 30s
        do:
          - apply: as-user
          - wait: 8s
        until: { run: kubectl logs deploy/mailer, contains: uid=1000 }
        text:
          en: '**`runAsUser` changes the user.** Now the check passes.'
          ko: '**사용자는 `runAsUser`로 바꿉니다.** 이제 검사를 통과합니다.'
        prose:
          en: 'We add `runAsUser: 1000`. The container runs, and its log says `uid=1000`. If you build the image yourself, `USER 1000` in its Dockerfile does the same.'
          ko: '`runAsUser: 1000`을 추가하자 컨테이너가 실행되고 로그에 `uid=1000`이 찍힙니다. 직접 만드는 이미지라면 Dockerfile에 `USER 1000`을 적어도 됩니다.'

      - id: permission-denied
        kind: do
        view: terminal
        lines: [2]
        do:
          - run: kubectl exec deploy/mailer -- touch /bin/backdoor
            mayFail: true
        until:
          {
            run: "kubectl exec deploy/mailer -- touch /bin/backdoor 2>&1 | grep 'Permission denied'",
          }
        text:
          en: '**“Permission denied” comes from Linux.** An ordinary user cannot write to root’s folders.'
          ko: '**“Permission denied”는 리눅스가 내는 오류입니다.** 일반 사용자는 root의 폴더에 쓸 수 없습니다.'
        prose:
          en: 'We play the intruder, and try to add a program to `/bin`. The highlighted line shows that Linux rejects it, because that folder belongs to root. If your own app gets this error, no Role will help: give it a folder that its user may write to. `readOnlyRootFilesystem: true` goes further, and makes all of the image’s folders read-only.'
          ko: '침입자가 되어 `/bin`에 프로그램을 심어 봅니다. root의 폴더여서 강조된 줄처럼 리눅스가 거부합니다. 내 앱에서 이 오류가 난다면 Role로는 해결되지 않습니다. 그 사용자가 쓸 수 있는 폴더를 마련해 주세요. `readOnlyRootFilesystem: true`까지 적으면 이미지의 모든 폴더가 읽기 전용이 됩니다.'

      - id: pod-security
        kind: scene
        scene: gates
        beat: refused
        command: kubectl run tool --image=busybox:1.36 --privileged
        do:
          - run: kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
          - wait: 1s
          - run: kubectl run tool --image=busybox:1.36 --privileged
            mayFail: true
        until:
          {
            run: "kubectl run tool --image=busybox:1.36 --privileged 2>&1 | grep 'violates PodSecurity'",
          }
        text:
          en: '**Pod Security rejects unsafe Pods.** One label sets the level for a whole namespace.'
          ko: '**Pod Security는 위험한 Pod를 거부합니다.** 레이블 하나로 네임스페이스 전체에 적용합니다.'
        prose:
          en: Anyone who may create Pods could still ask for a **privileged** container, which can take over its node. So we label the namespace with the **Pod Security** level `baseline`, which forbids that, and hostPath volumes too. Our privileged Pod passes authorization, but stops at **admission**, the gate that inspects what a request contains. The stricter level `restricted` adds more rules, including `runAsNonRoot`.
          ko: Pod를 만들 권한이 있으면 노드까지 장악할 수 있는 **특권**(privileged) 컨테이너도 요청할 수 있습니다. 그래서 네임스페이스에 레이블을 붙여 **Pod Security** 수준을 `baseline`으로 정합니다. 이 수준은 hostPath 볼륨도 막습니다. 특권 Pod는 인가를 통과하고도, 요청의 내용을 살피는 **어드미션** 관문에서 거부됩니다. 더 엄격한 `restricted`는 `runAsNonRoot` 같은 설정까지 요구합니다.

      - id: recap
        kind: recap
        recalls: both-ends
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: A **Role** says what, and a **binding** says who and where. Permissions only add up.
            ko: '**Role**은 “무엇을”, **바인딩**은 “누가, 어디서”를 정합니다. 권한은 더해지기만 합니다.'
          - en: A Pod calls the API as its **ServiceAccount**.
            ko: Pod는 **ServiceAccount**로 API를 호출합니다.
          - en: A Pod is open to every namespace until a **NetworkPolicy** selects it for ingress.
            ko: ingress용 **NetworkPolicy**가 없는 Pod는 모든 네임스페이스에 열려 있습니다.
          - en: '`runAsUser` sets the user, and `runAsNonRoot` checks it.'
            ko: 사용자는 `runAsUser`로 정하고 `runAsNonRoot`로 검사합니다.
          - en: '**Pod Security** keeps unsafe Pods out of a namespace.'
            ko: '**Pod Security**는 위험한 Pod의 생성을 막습니다.'
        prose:
          en: Now try two extremes. How far does a role reach if it allows every verb? And what does a NetworkPolicy do if it has no rules at all?
          ko: 이번에는 극단적인 설정도 시험해 보겠습니다. 모든 동작을 허용한 역할은 어디까지 효과가 있을까요? 규칙이 하나도 없는 NetworkPolicy는 어떻게 동작할까요? 직접 예측해 보세요.
        reading:
          - text: { en: Controlling Access to the API, ko: API 접근 제어 }
            url:
              en: https://kubernetes.io/docs/concepts/security/controlling-access/
              ko: https://kubernetes.io/ko/docs/concepts/security/controlling-access/
          - text: { en: Using RBAC Authorization, ko: RBAC 인가(영문) }
            url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
          - text: { en: Network Policies, ko: 네트워크 정책 }
            url:
              en: https://kubernetes.io/docs/concepts/services-networking/network-policies/
              ko: https://kubernetes.io/ko/docs/concepts/services-networking/network-policies/
          - text: { en: Pod Security Standards, ko: Pod 보안 표준 }
            url:
              en: https://kubernetes.io/docs/concepts/security/pod-security-standards/
              ko: https://kubernetes.io/ko/docs/concepts/security/pod-security-standards/
files:
  reader: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: reader
    rules:
      - apiGroups: ['']
        resources: [pods]
        verbs: [get, list]
  monitor: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: monitor
    spec:
      serviceAccountName: monitor
      containers:
        - name: app
          image: busybox:1.36
          command: [sleep, infinity]
  only-web: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: only-web
    spec:
      podSelector:
        matchLabels:
          app: orders
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: web
          ports:
            - port: 80
  only-orders: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: only-orders
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes:
        - Egress
      egress:
        - to:
            - podSelector:
                matchLabels:
                  app: orders
  allow-dns: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: allow-dns
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes:
        - Egress
      egress:
        - to:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: kube-system
          ports:
            - port: 53
              protocol: UDP
            - port: 53
              protocol: TCP
  mailer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: mailer
    spec:
      selector:
        matchLabels:
          app: mailer
      template:
        metadata:
          labels:
            app: mailer
        spec:
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'id | cut -d " " -f 1; trap "exit 0" TERM; sleep infinity & wait']
      strategy:
        type: Recreate
  non-root: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: mailer
    spec:
      selector:
        matchLabels:
          app: mailer
      template:
        metadata:
          labels:
            app: mailer
        spec:
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'id | cut -d " " -f 1; trap "exit 0" TERM; sleep infinity & wait']
              securityContext:
                runAsNonRoot: true
      strategy:
        type: Recreate
  as-user: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: mailer
    spec:
      selector:
        matchLabels:
          app: mailer
      template:
        metadata:
          labels:
            app: mailer
        spec:
          containers:
            - name: app
              image: busybox:1.36
              command: [sh, -c, 'id | cut -d " " -f 1; trap "exit 0" TERM; sleep infinity & wait']
              securityContext:
                runAsNonRoot: true
                runAsUser: 1000
      strategy:
        type: Recreate
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --amber: #f9dba6 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --amber: #705a2f } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .door { fill: var(--tint); stroke: var(--blue) }
        .disk { fill: var(--amber); stroke: var(--dim) }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .ink { fill: var(--ink) }
        .water { fill: var(--water) }
      </style>
      <path class="lit" d="M16 4h112q12 0 12 12v44q0 12-12 12h-44l-12 14-12-14h-44q-12 0-12-12V16q0-12 12-12z"/>
      <text class="middle" x="72" y="33" font-size="18">“May I</text><text class="middle" x="72" y="56" font-size="18">delete it?”</text>
      <rect class="card" x="0" y="100" width="144" height="208" rx="12"/><text class="middle" x="72" y="129">API</text>
      <path class="water" d="M8 152q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="124" cy="182" r="3.5"/><circle class="panel" cx="115" cy="172" r="2"/>
      <path class="lit" d="M32 299v-84a40 40 0 0 1 80 0v84z"/><path class="door" d="M40 299v-84a32 32 0 0 1 64 0v84z"/>
      <circle class="disk" cx="72" cy="240" r="18"/><circle class="ink" cx="72" cy="235" r="5"/><path class="ink" d="M70 237h4l3 13h-10z"/>
      <path class="lit" d="M176 4h112q12 0 12 12v44q0 12-12 12h-44l-12 14-12-14h-44q-12 0-12-12V16q0-12 12-12z"/>
      <text class="middle" x="232" y="33" font-size="18">“May I</text><text class="middle" x="232" y="56" font-size="18">connect?”</text>
      <rect class="card" x="160" y="100" width="144" height="208" rx="12"/><text class="middle" x="232" y="129">network</text>
      <path class="water" d="M168 152q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="284" cy="182" r="3.5"/><circle class="panel" cx="275" cy="172" r="2"/>
      <path class="lit" d="M192 299v-84a40 40 0 0 1 80 0v84z"/><path class="door" d="M200 299v-84a32 32 0 0 1 64 0v84z"/>
      <circle class="disk" cx="232" cy="240" r="18"/><circle class="ink" cx="232" cy="235" r="5"/><path class="ink" d="M230 237h4l3 13h-10z"/>
      <path class="lit" d="M336 4h112q12 0 12 12v44q0 12-12 12h-44l-12 14-12-14h-44q-12 0-12-12V16q0-12 12-12z"/>
      <text class="middle" x="392" y="33" font-size="18">“May I</text><text class="middle" x="392" y="56" font-size="18">be root?”</text>
      <rect class="card" x="320" y="100" width="144" height="208" rx="12"/><text class="middle" x="392" y="129">container</text>
      <path class="water" d="M328 152q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="444" cy="182" r="3.5"/><circle class="panel" cx="435" cy="172" r="2"/>
      <path class="lit" d="M352 299v-84a40 40 0 0 1 80 0v84z"/><path class="door" d="M360 299v-84a32 32 0 0 1 64 0v84z"/>
      <circle class="disk" cx="392" cy="240" r="18"/><circle class="ink" cx="392" cy="235" r="5"/><path class="ink" d="M390 237h4l3 13h-10z"/>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --amber: #f9dba6 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --amber: #705a2f } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .door { fill: var(--tint); stroke: var(--blue) }
        .disk { fill: var(--amber); stroke: var(--dim) }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .ink { fill: var(--ink) }
        .water { fill: var(--water) }
      </style>
      <path class="lit" d="M16 4h112q12 0 12 12v44q0 12-12 12h-44l-12 14-12-14h-44q-12 0-12-12V16q0-12 12-12z"/>
      <text class="middle" x="72" y="33" font-size="18">“지워도</text><text class="middle" x="72" y="56" font-size="18">되나요?”</text>
      <rect class="card" x="0" y="100" width="144" height="208" rx="12"/><text class="middle" x="72" y="129">API</text>
      <path class="water" d="M8 152q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="124" cy="182" r="3.5"/><circle class="panel" cx="115" cy="172" r="2"/>
      <path class="lit" d="M32 299v-84a40 40 0 0 1 80 0v84z"/><path class="door" d="M40 299v-84a32 32 0 0 1 64 0v84z"/>
      <circle class="disk" cx="72" cy="240" r="18"/><circle class="ink" cx="72" cy="235" r="5"/><path class="ink" d="M70 237h4l3 13h-10z"/>
      <path class="lit" d="M176 4h112q12 0 12 12v44q0 12-12 12h-44l-12 14-12-14h-44q-12 0-12-12V16q0-12 12-12z"/>
      <text class="middle" x="232" y="33" font-size="18">“접속해도</text><text class="middle" x="232" y="56" font-size="18">되나요?”</text>
      <rect class="card" x="160" y="100" width="144" height="208" rx="12"/><text class="middle" x="232" y="129">네트워크</text>
      <path class="water" d="M168 152q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="284" cy="182" r="3.5"/><circle class="panel" cx="275" cy="172" r="2"/>
      <path class="lit" d="M192 299v-84a40 40 0 0 1 80 0v84z"/><path class="door" d="M200 299v-84a32 32 0 0 1 64 0v84z"/>
      <circle class="disk" cx="232" cy="240" r="18"/><circle class="ink" cx="232" cy="235" r="5"/><path class="ink" d="M230 237h4l3 13h-10z"/>
      <path class="lit" d="M336 4h112q12 0 12 12v44q0 12-12 12h-44l-12 14-12-14h-44q-12 0-12-12V16q0-12 12-12z"/>
      <text class="middle" x="392" y="33" font-size="18">“root여도</text><text class="middle" x="392" y="56" font-size="18">되나요?”</text>
      <rect class="card" x="320" y="100" width="144" height="208" rx="12"/><text class="middle" x="392" y="129">컨테이너</text>
      <path class="water" d="M328 152q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="444" cy="182" r="3.5"/><circle class="panel" cx="435" cy="172" r="2"/>
      <path class="lit" d="M352 299v-84a40 40 0 0 1 80 0v84z"/><path class="door" d="M360 299v-84a32 32 0 0 1 64 0v84z"/>
      <circle class="disk" cx="392" cy="240" r="18"/><circle class="ink" cx="392" cy="235" r="5"/><path class="ink" d="M390 237h4l3 13h-10z"/>
    </svg>
