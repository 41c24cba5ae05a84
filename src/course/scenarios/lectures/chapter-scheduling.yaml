id: chapter-scheduling
title:
  en: A place for every Pod
  ko: Pod의 자리 찾기
about:
  en: How the scheduler filters and scores nodes, and how you steer its choice.
  ko: 스케줄러가 노드를 걸러 내고 점수를 매기는 과정과, 그 선택을 원하는 쪽으로 이끄는 방법을 알아봅니다.
chapters:
  - title: { en: Finding room, ko: 빈자리 찾기 }
    parts: []
    start:
      nodes: [{ cpu: 2, zone: zone-a }, { cpu: 4, zone: zone-a }, { cpu: 8, zone: zone-b }]
      steps:
        - run: minikube addons enable metrics-server
        - wait: 1s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How does the scheduler choose a node?
          ko: 스케줄러는 노드를 어떻게 고를까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A new Pod waits above three nodes of different sizes. A question mark hangs over each.
            ko: 크기가 서로 다른 노드 3개 위에서 새 Pod가 기다립니다. 노드마다 물음표가 붙어 있습니다.
        prose:
          en: Our shop now shares a cluster with other teams, and the machines come in different sizes. The new Pod in the picture could go three ways. Let’s watch the scheduler decide, and then learn to steer it.
          ko: 이제 쇼핑몰은 다른 팀과 클러스터를 함께 씁니다. 머신의 크기도 제각각입니다. 그림의 새 Pod는 셋 중 어디로 가게 될까요? 스케줄러가 결정하는 과정을 지켜본 뒤, 원하는 곳으로 보내는 방법도 알아보겠습니다.

      - id: requests
        kind: file
        file: web
        lines: [9, 10, 11]
        do:
          - apply: web
          - wait: 4s
        until: { run: kubectl describe node worker-3, matches: '(?s)web +500m.*cpu +800m' }
        remarks:
          10: { en: reserve this much on a node, ko: 노드에 이만큼 예약 }
          11: { en: 500/1000 = half a CPU, ko: 500/1000 = 0.5코어 }
        text:
          en: '**A request reserves CPU, and `500m` is half a CPU.** 1000m make one core.'
          ko: '**CPU는 요청량만큼 예약됩니다. `500m`은 0.5코어입니다.** 1000m이 1코어입니다.'
        prose:
          en: 'To find room for a Pod, the scheduler needs its size. A container’s resource **request** says how much CPU or memory to reserve for it. The `m` means thousandths, so `500m` is half a CPU, while `500` would be five hundred CPUs. The highlighted lines reserve that half for `web`, whether it is busy or idle.'
          ko: 자리를 찾으려면 Pod의 크기부터 알아야 합니다. 그래서 컨테이너에 예약해 줄 CPU와 메모리를 미리 적어 둡니다. 이것이 **요청량**(requests)입니다. `m`은 1,000분의 1이어서 `500m`은 0.5코어이고, `m`을 빠뜨리면 500코어가 됩니다. 강조된 줄처럼 적으면 `web`이 바쁘든 한가하든 0.5코어가 예약됩니다.

      - id: filter
        kind: scene
        scene: schedule
        beat: filter
        select: Pod/default/report
        do:
          - apply: report
          - wait: 2s
        until: { run: kubectl describe node worker-1, matches: 'cpu +100m \(5%\)' }
        text:
          en: '**First, the scheduler filters the nodes.** Where can this Pod run at all?'
          ko: '**스케줄러는 맞지 않는 노드부터 걸러 냅니다.** 이 Pod를 실행할 수 있는 곳만 남깁니다.'
        prose:
          en: Next comes the sales `report`, which requests 2 CPUs. Every node faces a series of yes-or-no tests, called **filters**, and one failure rules it out. `worker-1` has 2 CPUs, but 0.1 is reserved for the cluster’s own Pods, so it falls just short. The padlock marks the control plane node, which takes no ordinary Pods.
          ko: 다음은 2코어를 요청하는 매출 집계 앱 `report`입니다. 노드는 저마다 **필터**라는 검사를 거치고, 하나라도 통과하지 못하면 후보에서 빠집니다. `worker-1`은 딱 2코어짜리이지만, 0.1코어가 시스템 Pod 몫으로 예약되어 있어 아깝게 탈락합니다. 자물쇠가 붙은 컨트롤 플레인 노드는 일반 Pod를 받지 않습니다.

      - id: score
        kind: scene
        scene: schedule
        beat: choose
        select: Pod/default/report
        until: { get: pod/report, jsonpath: '{.spec.nodeName}', equals: worker-3 }
        text:
          en: '**Then it scores the nodes that are left.** The highest total gets the Pod.'
          ko: '**남은 노드에는 점수를 매깁니다.** 합계가 가장 높은 노드에 Pod를 배정합니다.'
        prose:
          en: 'Two nodes would do, so each gets a **score**. Compare their points for “free room”: `worker-3` would have the larger share left, and it wins. In a tie, either node may win. Nearly every rule that follows is either a filter or a score.'
          ko: 후보가 둘이니 **점수**로 가립니다. “남은 자원” 항목을 비교해 보세요. Pod를 받고도 여유 비율이 더 높은 `worker-3`이 뽑혔습니다. 동점이면 어느 쪽이든 뽑힐 수 있습니다. 앞으로 나올 규칙도 대부분 필터 아니면 점수입니다.

      - id: pending
        kind: question
        takes: 90s
        show: workers
        do:
          - apply: pay
          - wait: 2s
        until:
          {
            get: pod/pay,
            jsonpath: '{.status.conditions[*].message}',
            contains: 3 Insufficient cpu,
          }
        observe: { get: pod/pay, jsonpath: '{.status.phase}' }
        text:
          en: About 11 CPUs are free. What happens to a Pod that requests 6?
          ko: 모두 합쳐 11코어쯤 남았습니다. 6코어를 요청한 Pod는 어떻게 될까요?
        prose:
          en: Under each worker’s name is a cell for every CPU, and most are empty. We create the payment app, `pay`, with a request of 6 CPUs.
          ko: 워커 이름 바로 아래의 칸 하나가 1코어인데, 대부분 비어 있습니다. 여기에 6코어를 요청하는 결제 앱 `pay`를 만들겠습니다.
        options:
          - { value: Running, text: { en: It runs, ko: 실행됨 } }
          - { value: Pending, text: { en: It waits, ko: 대기함 } }
          - { value: Failed, text: { en: It fails, ko: 실패함 } }
        after:
          en: It stays Pending, because a Pod must fit on one node.
          ko: 노드 하나에 다 들어가야 하므로 Pending 상태로 기다립니다.
        explanation:
          en: 'A Pod cannot be split, and no single worker has 6 CPUs free. `kubectl describe pod` gives the reason: `Insufficient cpu`. The scheduler will try again when room appears.'
          ko: Pod는 쪼갤 수 없는데, 어느 워커에도 6코어가 남아 있지 않습니다. `kubectl describe pod`에는 이유가 `Insufficient cpu`로 나옵니다. 자리가 나면 스케줄러가 다시 시도합니다.

      - id: priority
        kind: do
        show: workers
        hops: []
        do:
          - run: kubectl delete pod pay
          - run: kubectl create priorityclass urgent --value=1000
          - apply: urgent
          - wait: 8s
        until:
          ready: pods
          cel: items.map(p, p.metadata.name) == ['pay', 'web'] && items[0].spec.nodeName == 'worker-3' && items[0].spec.priority == 1000
        yaml: { lines: [6] }
        text:
          en: '**A Pod with a higher priority can push others out.** This is called preemption.'
          ko: '**우선순위가 높은 Pod는 다른 Pod를 밀어냅니다.** 이것을 선점이라고 합니다.'
        prose:
          en: Payments cannot wait. We recreate `pay` with a **PriorityClass**, which says how important a Pod is. Ours gives it a priority of 1000, while ordinary Pods have 0. The scheduler deletes `report` to make room on `worker-3`. This is **preemption**, and it happens only when no node fits.
          ko: 결제는 미룰 수 없으니 `pay`에 **PriorityClass**(프라이어리티클래스)를 지정해 다시 만듭니다. 우선순위 값에 이름을 붙인 것으로, 일반 Pod의 값은 0이고 이번에는 1000입니다. 스케줄러가 `report`를 지워 `worker-3`에 자리를 냈습니다. 이런 **선점**은 맞는 노드가 없을 때만 일어납니다.

      - id: busy
        kind: tour
        takes: 45s
        show: workers
        light: [worker-2]
        do:
          - apply: encoder
          - wait: 40s
          - run: kubectl top nodes
        output: { columns: [NAME, CPU(%)], lines: [3, 4, 5] }
        until:
          run: kubectl top node worker-2 && kubectl describe node worker-2
          matches: '(?s)m +100%.*encoder +0 \(0%\)'
        text:
          en: '**A Pod without a request reserves nothing.** It can still use plenty.'
          ko: '**요청량이 없는 Pod는 아무것도 예약하지 않습니다.** 그래도 CPU는 얼마든지 씁니다.'
        prose:
          en: Another team starts a video `encoder` on `worker-2`, and forgets its request. `kubectl top` measures actual usage, and finds that node at 100%. Yet its cells are still almost empty, because they show only what is reserved.
          ko: 다른 팀이 요청량을 적지 않은 채 `worker-2`에서 동영상 변환기 `encoder`를 실행했습니다. 실제 사용량을 보여 주는 `kubectl top`에는 100%로 나옵니다. 그런데도 이 노드의 칸은 거의 비어 있습니다. 칸에는 예약된 양만 표시되기 때문입니다.

      - id: usage
        kind: question
        takes: 90s
        show: workers
        do:
          - apply: cart
        until: { ready: pod/cart }
        observe: { get: pod/cart, cel: "object.spec.nodeName != 'worker-2'" }
        light: [worker-2]
        output: { of: top nodes, columns: [NAME, CPU(%)], lines: [3, 4, 5] }
        text:
          en: CPU usage on `worker-2` is 100%. Where does the scheduler put the next Pod?
          ko: '`worker-2`의 CPU 사용량이 100%입니다. 스케줄러는 다음 Pod를 어디에 배정할까요?'
        prose:
          en: The Pod `cart` requests 1 CPU, which fits on all three workers. As `kubectl top` shows, `encoder` keeps `worker-2` busy. The other two are idle, although most of `worker-3` is reserved.
          ko: 1코어를 요청하는 Pod `cart`는 어느 워커에나 들어갑니다. `kubectl top`을 보면 `encoder`가 있는 `worker-2`만 바쁩니다. 나머지 둘은 한가하지만 `worker-3`은 대부분 예약되어 있습니다.
        options:
          - { value: 'true', text: { en: On an idle node, ko: 한가한 노드 } }
          - { value: 'false', text: { en: On worker-2, ko: 바쁜 노드 } }
        after:
          en: The scheduler counts requests, and never measures usage.
          ko: 스케줄러는 요청량만 계산하고 실제 사용량은 보지 않습니다.
        explanation:
          en: '`cart` lands right beside `encoder`. Going by reservations, `worker-2` had the most room. The scheduler’s choices are only as good as the requests that you write.'
          ko: '`cart`가 하필 `encoder` 옆에 배정되었습니다. 예약만 놓고 보면 `worker-2`가 가장 여유롭기 때문입니다. 요청량을 실제에 맞게 적어야 스케줄러도 제대로 고릅니다.'

  - title: { en: Special nodes, ko: 특별한 노드 }
    parts: []
    start:
      nodes:
        - { cpu: 2, zone: zone-a, labels: { disk: ssd } }
        - { cpu: 4, zone: zone-a }
        - { cpu: 8, zone: zone-b, labels: { gpu: 'true' } }
    steps:
      - id: node-selector
        kind: scene
        scene: schedule
        beat: filter
        select: Pod/default/orders
        do:
          - apply: orders
        until: { ready: pod/orders, jsonpath: '{.spec.nodeName}', equals: worker-1 }
        yaml: { lines: [7] }
        text:
          en: '**A nodeSelector runs a Pod on specific nodes.** Only nodes with the label pass.'
          ko: '**특정 노드에서 실행하려면 nodeSelector를 씁니다.** 그 레이블이 있는 노드만 통과합니다.'
        prose:
          en: 'Let’s start again with empty workers. Our `orders` database needs a fast disk. Nodes have labels too, so we give the Pod a **nodeSelector** for `disk: ssd`. Only `worker-1` passes this filter. If no node had the label, the Pod would stay Pending.'
          ko: '빈 워커에서 다시 시작하겠습니다. 주문 데이터베이스 `orders`에는 빠른 디스크가 필요합니다. 노드에도 레이블이 있으므로 Pod의 **nodeSelector**에 `disk: ssd`를 적습니다. 이 필터는 `worker-1`만 통과합니다. 그런 노드가 없다면 Pod는 Pending 상태로 남습니다.'

      - id: affinity
        kind: scene
        scene: schedule
        beat: choose
        select: Pod/default/cache
        do:
          - apply: cache
        until: { ready: pod/cache, jsonpath: '{.spec.nodeName}', equals: worker-1 }
        yaml: { slide: false, lines: [9, 12, 13, 15] }
        text:
          en: '**Node affinity can require a label, or only prefer it.** A preference adds points.'
          ko: '**노드 어피니티에는 필수 조건과 선호 조건이 있습니다.** 선호 조건은 점수를 더합니다.'
        prose:
          en: '`cache` runs better on an SSD, but can do without one. **Node affinity** is a more flexible nodeSelector: a `required` rule is a filter, and a `preferred` rule is a score. All three workers stay in the race, and the points for “node labels” put `worker-1` ahead.'
          ko: '`cache`는 SSD가 있으면 좋지만 없어도 됩니다. 이럴 때는 nodeSelector보다 유연한 **노드 어피니티**를 씁니다. `required` 규칙은 필터가 되고 `preferred` 규칙은 점수가 됩니다. 워커 3대가 모두 후보로 남았고, “노드 레이블” 점수를 받은 `worker-1`이 앞섭니다.'

      - id: taint
        kind: scene
        scene: schedule
        beat: filter
        select: Pod/default/web
        do:
          - run: kubectl taint node worker-3 gpu=true:NoSchedule
          - apply: web
        until: { ready: pod/web, cel: "object.spec.nodeName != 'worker-3'" }
        text:
          en: '**A taint keeps Pods off a node.** Only Pods with a matching toleration may enter.'
          ko: '**테인트는 Pod가 노드에 오지 못하게 막습니다.** 톨러레이션이 있는 Pod만 들어갈 수 있습니다.'
        prose:
          en: '`worker-3` has an expensive GPU, and the data team wants the machine to themselves. They add a **taint**, a keep-out sign like the one on the control plane, so the node is ruled out for `web`. A taint’s **effect** says how strict it is. Ours, `NoSchedule`, turns away new Pods. `NoExecute` also removes running ones, and `PreferNoSchedule` only lowers the node’s score.'
          ko: 비싼 GPU가 달린 `worker-3`은 데이터 팀만 쓰려고 합니다. 출입 금지 팻말인 **테인트**를 붙이자 `web`의 후보에서 빠졌습니다. 컨트롤 플레인에 일반 Pod가 배정되지 않는 것도 테인트 때문입니다. 얼마나 엄격히 막을지는 **효과**(effect)로 정합니다. 여기서 쓴 `NoSchedule`은 새 Pod만 막습니다. `NoExecute`는 실행 중인 Pod도 내보내고, `PreferNoSchedule`은 점수만 깎습니다.

      - id: toleration
        kind: question
        takes: 90s
        show: workers
        hide: [taint]
        do:
          - apply: trainer
        until: { ready: deployment/trainer }
        observe:
          get: pods
          labels: { app: trainer }
          cel: items.filter(p, p.spec.nodeName == 'worker-3').size()
        yaml: { lines: [6, 16, 17, 18] }
        text:
          en: We add three trainers with a toleration. How many land on the GPU node?
          ko: 톨러레이션이 있는 `trainer` 3개를 만들면 몇 개가 GPU 노드로 갈까요?
        prose:
          en: A Pod gets past a taint if it has a matching **toleration**. The team’s `trainer` Pods tolerate the taint on `worker-3`, which has room for all three.
          ko: 테인트에 맞는 **톨러레이션**이 있는 Pod는 그 노드에 들어갈 수 있습니다. 데이터 팀의 `trainer`에는 `worker-3`의 테인트에 맞는 톨러레이션이 있고, 자리도 3개가 다 들어갈 만큼 넉넉합니다.
        options:
          - { value: 1, text: { en: Only 1, ko: 1개만 } }
          - { value: 2, text: { en: 2 of them, ko: 2개 } }
          - { value: 3, text: { en: All 3, ko: 3개 모두 } }
        after:
          en: A toleration is only permission to enter.
          ko: 톨러레이션은 들어가도 된다는 허가일 뿐입니다.
        explanation:
          en: Two trainers ended up without a GPU. The toleration got `worker-3` through the filter, but earned it no points. The usual scores decided, and they favor spreading replicas out.
          ko: '`trainer` 2개는 GPU가 없는 노드로 갔습니다. 톨러레이션은 필터를 통과하게 해 줄 뿐 점수를 더해 주지 않습니다. 평소처럼 레플리카를 흩어 놓는 쪽이 높은 점수를 받았습니다.'

      - id: dedicated
        kind: scene
        scene: schedule
        beat: filter
        do:
          - apply: dedicated
        until:
          ready: pods
          labels: { app: trainer }
          cel: items.size() == 3 && items.all(p, p.spec.nodeName == 'worker-3')
        yaml: { slide: false, lines: [20, 21, 23] }
        text:
          en: '**A dedicated node needs a taint, a toleration, and affinity.** Each does one job.'
          ko: '**전용 노드에는 테인트, 톨러레이션, 어피니티가 모두 필요합니다.** 셋의 역할이 다릅니다.'
        prose:
          en: We add a required affinity for the node’s `gpu` label, and now only `worker-3` fits a trainer. The taint keeps others out, the toleration lets these in, and the affinity stops them from going elsewhere, as a nodeSelector would too. The same rules decide which nodes a DaemonSet covers.
          ko: 노드의 `gpu` 레이블을 어피니티의 필수 조건으로 걸자 `trainer`가 갈 곳은 `worker-3`만 남았습니다. 테인트는 다른 Pod를 막고, 톨러레이션은 이 Pod를 들여보내고, 어피니티는 다른 노드로 가지 못하게 합니다. 어피니티 대신 nodeSelector를 써도 됩니다. DaemonSet이 실행될 노드도 같은 규칙으로 정해집니다.

  - title: { en: Spreading and moving, ko: 나누기와 옮기기 }
    parts: []
    start:
      nodes: [{ cpu: 4, zone: zone-a }, { cpu: 4, zone: zone-a }, { cpu: 8, zone: zone-b }]
    steps:
      - id: anti-affinity
        kind: scene
        scene: schedule
        beat: second
        takes: 45s
        do:
          - apply: apart
        until:
          ready: pods
          cel: items.size() == 2 && items.exists_one(p, p.spec.nodeName == 'worker-3')
        text:
          en: '**Pod anti-affinity keeps replicas on different nodes.** It looks at the Pods that are already there.'
          ko: '**Pod 안티 어피니티는 레플리카를 서로 다른 노드에 둡니다.** 먼저 와 있는 Pod를 봅니다.'
        prose:
          en: 'On a fresh cluster, we run two copies of the shop. If they shared a node, one failure would take out both. Required **Pod anti-affinity** forbids that: `worker-3` has the first replica, so it is ruled out for the second. Its opposite, **Pod affinity**, keeps Pods together.'
          ko: 새 클러스터에서 쇼핑몰의 레플리카 2개를 실행합니다. 둘이 한 노드에 있으면 장애도 함께 겪습니다. **Pod 안티 어피니티**를 필수 조건으로 걸면 이를 막을 수 있습니다. 첫 레플리카가 간 `worker-3`은 두 번째의 후보에서 빠졌습니다. 반대로 Pod끼리 모아 두는 규칙은 **Pod 어피니티**입니다.

      - id: too-strict
        kind: question
        view: application
        do:
          - run: kubectl scale deployment web --replicas=4
          - wait: 10s
        until: { get: pods, cel: 'items.exists_one(p, !has(p.spec.nodeName))' }
        observe: { get: deployment/web, cel: object.status.readyReplicas }
        yaml: { of: apply, lines: [18, 21] }
        text:
          en: With anti-affinity, we scale to four replicas on three workers. How many run?
          ko: 워커는 3대입니다. 안티 어피니티를 둔 채 4개로 늘리면 몇 개가 실행될까요?
        prose:
          en: Two of the three workers have a `web` Pod so far, and all have CPUs to spare. We keep the required rule, and ask for two more replicas.
          ko: 지금은 워커 3대 중 2대에 `web`이 있습니다. CPU는 어디나 넉넉합니다. 필수 조건은 그대로 두고 레플리카를 2개 더 요청하겠습니다.
        options:
          - { value: 2, text: { en: Still 2, ko: 그대로 2개 } }
          - { value: 3, text: { en: 3 of them, ko: 3개 } }
          - { value: 4, text: { en: All 4, ko: 4개 모두 } }
        after:
          en: The scheduler never bends a required rule.
          ko: 필수 조건에는 예외가 없습니다.
        explanation:
          en: Every worker has a `web` Pod, so the fourth stays Pending. We said “never two together,” when all we wanted was an even spread.
          ko: 워커마다 `web`이 하나씩 있어서 네 번째는 Pending 상태로 남습니다. “하나씩만” 대신 “고르게”라고 적을 방법이 필요합니다.

      - id: spread
        kind: do
        show: workers
        hops: []
        light: [zone-a, zone-b]
        do:
          - run: kubectl delete deployment web
          - wait: 3s
          - apply: spread
        until:
          ready: pods
          cel: items.size() == 4 && items.filter(p, p.spec.nodeName == 'worker-3').size() == 2
        yaml: { slide: false }
        text:
          en: '**Topology spread shares Pods evenly between zones.** Each zone gets two.'
          ko: '**토폴로지 분산 제약은 Pod를 존마다 고르게 나눕니다.** 각 존에 2개씩 배정됩니다.'
        prose:
          en: 'The frames around the workers are **zones**: groups of machines that can fail together, such as those in one data center. To survive that, we replace the anti-affinity with a **topology spread constraint**. With `maxSkew: 1`, the scheduler lets a zone lead by one Pod at most, so `zone-a` and `zone-b` have two each.'
          ko: '워커를 둘러싼 테두리는 **존**입니다. 데이터 센터 하나처럼 장애를 함께 겪을 수 있는 머신의 묶음입니다. 규칙을 **토폴로지 분산 제약**으로 바꾸고 `maxSkew: 1`을 적으면, 새 Pod를 배정할 때 존 사이의 개수 차이를 1개까지만 허용합니다. `zone-a`와 `zone-b`에 2개씩 배정되었습니다.'

      - id: cordon
        kind: question
        takes: 30s
        show: workers
        light: [worker-1]
        do:
          - run: kubectl cordon worker-1
          - wait: 5s
        until:
          run: kubectl get nodes,pods -o wide
          matches: (?s)worker-1 +Ready,SchedulingDisabled.*1/1 +Running[^\n]*worker-1
        observe: { get: pods, cel: "items.exists(p, p.spec.nodeName == 'worker-1')" }
        text:
          en: We cordon a node. Does its Pod keep running?
          ko: 노드를 cordon해도 그 노드의 Pod는 계속 실행될까요?
        prose:
          en: '`worker-1` needs a repair, so we **cordon** it. From then on, it fails the scheduler’s filters. It has one `web` Pod.'
          ko: '`worker-1`을 수리해야 해서 먼저 **cordon**(코든)으로 통제선을 칩니다. 그러면 이 노드는 스케줄러의 필터를 통과하지 못합니다. 지금은 `web` Pod가 하나 있습니다.'
        options:
          - { value: 'true', text: { en: 'Yes, it stays', ko: 계속 실행됨 } }
          - { value: 'false', text: { en: 'No, it is replaced', ko: 다른 노드에 새로 생김 } }
        after:
          en: Cordon closes a node only to new Pods.
          ko: cordon은 새 Pod만 막습니다.
        explanation:
          en: The striped “cordoned” sign means that the scheduler will pass this node over. Its `web` Pod is already there, and keeps running.
          ko: 빗금 친 “스케줄링 차단”은 새 Pod를 배정하지 않는다는 표시입니다. 이미 있던 `web` Pod는 그대로 실행 중입니다.

      - id: drain
        kind: do
        show: workers
        hops: []
        do:
          - run: kubectl drain worker-1 --ignore-daemonsets
        until:
          ready: pods
          cel: items.size() == 4 && items.filter(p, p.spec.nodeName == 'worker-2').size() == 2 && items.all(p, p.spec.nodeName != 'worker-1')
        text:
          en: '**Unlike cordon, drain also empties the node.** Controllers replace its Pods elsewhere.'
          ko: '**`drain`은 `cordon`과 달리 노드를 비웁니다.** 대신할 Pod는 다른 노드에 생깁니다.'
        prose:
          en: 'Before the repair, that Pod has to go too. To **drain** a node is to cordon it and then **evict** its Pods: they are shut down and deleted. Pods never move, so the Pod marked “new” on `worker-2` is a replacement. DaemonSet Pods stay behind, and `--ignore-daemonsets` says that this is fine.'
          ko: 수리하려면 남은 Pod도 내보내야 합니다. **드레인**(drain)은 노드를 cordon한 뒤 Pod를 **축출**합니다. 축출은 정상 종료시키고 삭제한다는 뜻입니다. Pod 자체는 옮길 수 없으니, `worker-2`에 늘어난 것은 새로 만든 Pod입니다. DaemonSet의 Pod는 노드에 남겨 둔다는 뜻으로 `--ignore-daemonsets`를 붙입니다.

      - id: rebalance
        kind: question
        show: workers
        light: [worker-1]
        do:
          - run: kubectl uncordon worker-1
          - wait: 60s
        until: { ready: node/worker-1, cel: '!has(object.spec.unschedulable)' }
        observe: { get: pods, cel: "items.exists(p, p.spec.nodeName == 'worker-1')" }
        text:
          en: Are Pods rebalanced when a node comes back?
          ko: 노드가 돌아오면 Pod도 다시 고르게 나뉠까요?
        prose:
          en: '`worker-1` is repaired, and we are about to reopen it with `kubectl uncordon`. The other workers have two Pods each.'
          ko: 수리가 끝나 `kubectl uncordon`으로 `worker-1`을 다시 열려고 합니다. 다른 워커에는 Pod가 2개씩 있습니다.
        options:
          - { value: 'false', text: { en: 'No, nothing changes', ko: 그대로임 } }
          - { value: 'true', text: { en: 'Yes, one Pod goes back', ko: 1개가 돌아감 } }
        after:
          en: A Pod is scheduled once in its life.
          ko: Pod는 처음에 한 번만 배정됩니다.
        explanation:
          en: '`worker-1` stays empty, as a newly added node would. The scheduler places only Pods that have no node yet. For a fresh choice, you need fresh Pods, which `kubectl rollout restart` gives you.'
          ko: '`worker-1`은 계속 비어 있습니다. 노드를 새로 추가해도 마찬가지입니다. 스케줄러는 아직 노드가 없는 Pod만 배정하기 때문입니다. 다시 나누고 싶다면 `kubectl rollout restart`로 Pod를 새로 만드세요.'

      - id: recap
        kind: recap
        recalls: score
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: The scheduler **filters** nodes, then **scores** them, once for each Pod.
            ko: 스케줄러는 **필터**와 **점수**로 노드를 고르고, 나중에 옮기지 않습니다.
          - en: Room is counted in **requests**. `500m` is half a CPU.
            ko: 빈자리는 **요청량**으로 계산합니다. `500m`은 0.5코어입니다.
          - en: '**Selectors**, **affinity**, and **spread** say where a Pod belongs.'
            ko: Pod가 갈 곳은 **셀렉터**, **어피니티**, **분산 제약**으로 정합니다.
          - en: A **taint** keeps out Pods that have no **toleration**.
            ko: '**테인트**는 **톨러레이션**이 없는 Pod를 막습니다.'
          - en: '**Cordon** closes a node, and **drain** empties it.'
            ko: '**cordon**은 새 Pod를 막고, **드레인**은 노드를 비웁니다.'
        prose:
          en: Now it is your turn to be the scheduler. You will place a Pod when the largest node holds an idle database, and then one whose affinity points at a tainted node.
          ko: 이제 직접 스케줄러가 되어 볼 차례입니다. 가장 큰 노드에 한가한 데이터베이스가 있다면 Pod는 어디로 갈까요? 어피니티로 고른 노드에 테인트가 있다면 어떻게 될까요? 규칙을 정리하고 예측해 보세요.
        reading:
          - text: { en: Kubernetes Scheduler, ko: 쿠버네티스 스케줄러 }
            url:
              en: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
              ko: https://kubernetes.io/ko/docs/concepts/scheduling-eviction/kube-scheduler/
          - text: { en: Assigning Pods to Nodes, ko: 노드에 Pod 할당하기 }
            url:
              en: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
              ko: https://kubernetes.io/ko/docs/concepts/scheduling-eviction/assign-pod-node/
          - text: { en: Taints and Tolerations, ko: 테인트와 톨러레이션 }
            url:
              en: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
              ko: https://kubernetes.io/ko/docs/concepts/scheduling-eviction/taint-and-toleration/
          - text: { en: Pod Topology Spread Constraints, ko: 토폴로지 분산 제약 }
            url:
              en: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
              ko: https://kubernetes.io/ko/docs/concepts/scheduling-eviction/topology-spread-constraints/
files:
  web: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: web
          image: nginx:1.27
          resources:
            requests:
              cpu: 500m
  report: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: report
    spec:
      containers:
        - name: report
          image: nginx:1.27
          resources:
            requests:
              cpu: 2
  pay: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: pay
    spec:
      containers:
        - name: pay
          image: nginx:1.27
          resources:
            requests:
              cpu: 6
  urgent: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: pay
    spec:
      priorityClassName: urgent
      containers:
        - name: pay
          image: nginx:1.27
          resources:
            requests:
              cpu: 6
  encoder: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: encoder
    spec:
      nodeName: worker-2
      containers:
        - name: encoder
          image: polinux/stress
          command: [stress, --cpu, '4']
  cart: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: cart
    spec:
      containers:
        - name: cart
          image: redis:7
          resources:
            requests:
              cpu: 1
  orders: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: orders
    spec:
      nodeSelector:
        disk: ssd
      containers:
        - name: orders
          image: redis:7
          resources:
            requests:
              cpu: 250m
  cache: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: cache
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - key: disk
                    operator: In
                    values:
                      - ssd
      containers:
        - name: cache
          image: redis:7
          resources:
            requests:
              cpu: 250m
  trainer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: trainer
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: trainer
      template:
        metadata:
          labels:
            app: trainer
        spec:
          tolerations:
            - key: gpu
              operator: Exists
              effect: NoSchedule
          containers:
            - name: trainer
              image: nginx:1.27
              resources:
                requests:
                  cpu: 250m
  dedicated: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: trainer
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: trainer
      template:
        metadata:
          labels:
            app: trainer
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - key: gpu
                        operator: In
                        values:
                          - 'true'
          tolerations:
            - key: gpu
              operator: Exists
              effect: NoSchedule
          containers:
            - name: trainer
              image: nginx:1.27
              resources:
                requests:
                  cpu: 250m
  apart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app: web
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: 500m
  spread: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels:
                  app: web
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: 500m
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .dashed { stroke-dasharray: 4 6 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <path class="wire dashed" d="M232 68v90M128 36H88q-16 0-16 16v132M336 36h40q16 0 16 16v74"/>
      <rect class="lit" x="128" y="4" width="208" height="64" rx="14"/>
      <text class="middle blue" x="232" y="28">new Pod</text>
      <text class="middle" x="232" y="54" font-size="18">“Where do I go?”</text>
      <rect class="card" x="0" y="184" width="144" height="124" rx="12"/><text class="middle" x="72" y="210">2 CPUs</text>
      <rect class="card" x="57" y="221" width="13" height="13" rx="3"/><rect class="card" x="73" y="221" width="13" height="13" rx="3"/>
      <path class="water" d="M8 252q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="116" cy="268" r="3.5"/><circle class="panel" cx="106" cy="261" r="2"/>
      <circle class="badge" cx="72" cy="140" r="16"/><text class="middle blue" x="72" y="147" font-size="20">?</text>
      <rect class="card" x="160" y="158" width="144" height="150" rx="12"/><text class="middle" x="232" y="184">4 CPUs</text>
      <rect class="blue" x="201" y="195" width="13" height="13" rx="3"/><rect class="card" x="217" y="195" width="13" height="13" rx="3"/><rect class="card" x="233" y="195" width="13" height="13" rx="3"/><rect class="card" x="249" y="195" width="13" height="13" rx="3"/>
      <path class="water" d="M168 226q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="276" cy="242" r="3.5"/><circle class="panel" cx="266" cy="235" r="2"/>
      <circle class="badge" cx="232" cy="114" r="16"/><text class="middle blue" x="232" y="121" font-size="20">?</text>
      <rect class="card" x="320" y="126" width="144" height="182" rx="12"/><text class="middle" x="392" y="152">8 CPUs</text>
      <rect class="blue" x="329" y="163" width="13" height="13" rx="3"/><rect class="blue" x="345" y="163" width="13" height="13" rx="3"/><rect class="blue" x="361" y="163" width="13" height="13" rx="3"/><rect class="card" x="377" y="163" width="13" height="13" rx="3"/><rect class="card" x="393" y="163" width="13" height="13" rx="3"/><rect class="card" x="409" y="163" width="13" height="13" rx="3"/><rect class="card" x="425" y="163" width="13" height="13" rx="3"/><rect class="card" x="441" y="163" width="13" height="13" rx="3"/>
      <path class="water" d="M328 194q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="436" cy="210" r="3.5"/><circle class="panel" cx="426" cy="203" r="2"/>
      <circle class="badge" cx="392" cy="82" r="16"/><text class="middle blue" x="392" y="89" font-size="20">?</text>
      <rect class="running" x="175" y="254" width="114" height="36" rx="8"/><text class="middle" x="220" y="277">mail</text><circle class="green" cx="273" cy="272" r="8"/><path class="tick" d="M269 272l3 3 5-6"/>
      <rect class="running" x="335" y="217" width="114" height="36" rx="8"/><text class="middle" x="380" y="240">wiki</text><circle class="green" cx="433" cy="235" r="8"/><path class="tick" d="M429 235l3 3 5-6"/>
      <rect class="running" x="335" y="258" width="114" height="36" rx="8"/><text class="middle" x="380" y="281">chat</text><circle class="green" cx="433" cy="276" r="8"/><path class="tick" d="M429 276l3 3 5-6"/>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .dashed { stroke-dasharray: 4 6 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <path class="wire dashed" d="M232 68v90M128 36H88q-16 0-16 16v132M336 36h40q16 0 16 16v74"/>
      <rect class="lit" x="128" y="4" width="208" height="64" rx="14"/>
      <text class="middle blue" x="232" y="28">새 Pod</text>
      <text class="middle" x="232" y="54" font-size="18">“어디로 가지?”</text>
      <rect class="card" x="0" y="184" width="144" height="124" rx="12"/><text class="middle" x="72" y="210">CPU 2코어</text>
      <rect class="card" x="57" y="221" width="13" height="13" rx="3"/><rect class="card" x="73" y="221" width="13" height="13" rx="3"/>
      <path class="water" d="M8 252q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="116" cy="268" r="3.5"/><circle class="panel" cx="106" cy="261" r="2"/>
      <circle class="badge" cx="72" cy="140" r="16"/><text class="middle blue" x="72" y="147" font-size="20">?</text>
      <rect class="card" x="160" y="158" width="144" height="150" rx="12"/><text class="middle" x="232" y="184">CPU 4코어</text>
      <rect class="blue" x="201" y="195" width="13" height="13" rx="3"/><rect class="card" x="217" y="195" width="13" height="13" rx="3"/><rect class="card" x="233" y="195" width="13" height="13" rx="3"/><rect class="card" x="249" y="195" width="13" height="13" rx="3"/>
      <path class="water" d="M168 226q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="276" cy="242" r="3.5"/><circle class="panel" cx="266" cy="235" r="2"/>
      <circle class="badge" cx="232" cy="114" r="16"/><text class="middle blue" x="232" y="121" font-size="20">?</text>
      <rect class="card" x="320" y="126" width="144" height="182" rx="12"/><text class="middle" x="392" y="152">CPU 8코어</text>
      <rect class="blue" x="329" y="163" width="13" height="13" rx="3"/><rect class="blue" x="345" y="163" width="13" height="13" rx="3"/><rect class="blue" x="361" y="163" width="13" height="13" rx="3"/><rect class="card" x="377" y="163" width="13" height="13" rx="3"/><rect class="card" x="393" y="163" width="13" height="13" rx="3"/><rect class="card" x="409" y="163" width="13" height="13" rx="3"/><rect class="card" x="425" y="163" width="13" height="13" rx="3"/><rect class="card" x="441" y="163" width="13" height="13" rx="3"/>
      <path class="water" d="M328 194q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="436" cy="210" r="3.5"/><circle class="panel" cx="426" cy="203" r="2"/>
      <circle class="badge" cx="392" cy="82" r="16"/><text class="middle blue" x="392" y="89" font-size="20">?</text>
      <rect class="running" x="175" y="254" width="114" height="36" rx="8"/><text class="middle" x="220" y="277">mail</text><circle class="green" cx="273" cy="272" r="8"/><path class="tick" d="M269 272l3 3 5-6"/>
      <rect class="running" x="335" y="217" width="114" height="36" rx="8"/><text class="middle" x="380" y="240">wiki</text><circle class="green" cx="433" cy="235" r="8"/><path class="tick" d="M429 235l3 3 5-6"/>
      <rect class="running" x="335" y="258" width="114" height="36" rx="8"/><text class="middle" x="380" y="281">chat</text><circle class="green" cx="433" cy="276" r="8"/><path class="tick" d="M429 276l3 3 5-6"/>
    </svg>
