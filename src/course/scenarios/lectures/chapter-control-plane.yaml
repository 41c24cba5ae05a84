id: chapter-control-plane
title:
  en: Pulling the plug
  ko: 전원을 뽑아 보면
about:
  en: What a cluster loses with its control plane, and how three machines stand in for each other.
  ko: 컨트롤 플레인이 없으면 무엇을 못 하게 되는지, 머신 3대가 어떻게 서로를 대신하는지 알아봅니다.
chapters:
  - title: { en: One machine, ko: 머신 1대 }
    start:
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        - run: kubectl expose deployment web --port=80 --type=LoadBalancer
        - wait: 10s
        - load: 203.0.113.10
        - wait: 10s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: What if the control plane fails?
          ko: 컨트롤 플레인이 고장 나면 어떻게 될까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: The control plane’s power cord is unplugged. Below it, three workers each hold a web Pod with a question mark.
            ko: 컨트롤 플레인의 전원 플러그가 뽑혀 있고, 그 아래 워커 3대의 web Pod에는 물음표가 붙어 있습니다.
        prose:
          en: So far, whenever we lost a Pod, the control plane replaced it. But the control plane runs on a machine too, and in this picture someone has pulled its plug. Let’s see what becomes of our shop, and then build a control plane that survives the accident.
          ko: 지금까지는 Pod가 사라지면 컨트롤 플레인이 다시 만들어 주었습니다. 하지만 컨트롤 플레인도 머신에서 실행됩니다. 그림처럼 누군가 그 플러그를 뽑으면 쇼핑몰은 어떻게 될까요? 직접 뽑아 본 뒤, 이런 사고를 견디는 컨트롤 플레인을 만들어 보겠습니다.

      - id: etcd
        kind: tour
        light: [etcd]
        hide: [users]
        until:
          run: >-
            kubectl exec -n kube-system etcd-cp-1 -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt
            --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key
            get /registry/deployments --prefix --keys-only
          contains: /registry/deployments/default/web
        text:
          en: '**etcd stores every object in the cluster.** Only the API server talks to it.'
          ko: '**클러스터의 모든 오브젝트는 etcd에 저장됩니다.** etcd에는 API 서버만 접속합니다.'
        prose:
          en: 'Our whole control plane is four programs on `cp-1`, which older guides call the master node. Only the highlighted one, **etcd**, keeps lasting data. It is a **key-value store**: a database that files each object under a name, such as `/registry/deployments/default/web`. The other three can restart at any time, and read everything again.'
          ko: 컨트롤 플레인은 `cp-1`에 있는 프로그램 4개가 전부입니다. 예전 자료에서는 이 머신을 마스터 노드라고 합니다. 데이터를 보관하는 것은 강조된 **etcd**뿐입니다. 오브젝트마다 `/registry/deployments/default/web` 같은 이름을 붙여 두는 **키-값 저장소**입니다. 나머지 셋은 언제 재시작해도 기록을 다시 읽으면 그만입니다.

      - id: power-off
        kind: question
        takes: 75s
        do:
          - fault: { kind: stop, target: cp-1, how: power }
          - wait: 60s
        until:
          run: for n in 1 2 3; do ssh worker-$n sudo crictl ps; done | grep -c web-
          equals: 3
        observe: { load: 203.0.113.10, cel: ok }
        text:
          en: If the control plane goes down, does my app go down too?
          ko: 컨트롤 플레인이 죽으면 내 앱도 같이 죽을까요?
        prose:
          en: Follow the users’ requests from the load balancer into the three `web` Pods. We cut the power to `cp-1`, and look again a minute later.
          ko: 사용자의 요청이 로드 밸런서를 거쳐 `web` Pod 3개로 들어가고 있습니다. `cp-1`의 전원을 끄고 1분 뒤에 다시 보겠습니다.
        options:
          - { value: 'false', text: { en: 'Yes, visitors get an error', ko: 접속 오류가 남 } }
          - { value: 'true', text: { en: 'No, it keeps serving', ko: 평소처럼 응답함 } }
        after:
          en: Running Pods keep serving without the control plane.
          ko: 실행 중인 Pod는 컨트롤 플레인 없이도 계속 응답합니다.
        explanation:
          en: The control plane is down, yet the streams are unchanged, and every request succeeds. None of them ever passed through the control plane. The workers carry on with the last instructions that they received.
          ko: 컨트롤 플레인이 중지되었는데도 요청은 그대로 흐르고 모두 성공합니다. 사용자의 요청은 원래 컨트롤 플레인을 거치지 않습니다. 워커는 마지막으로 받은 지시대로 계속 일합니다.

      - id: kubectl-fails
        kind: do
        view: terminal
        lines: [2]
        takes: 45s
        do:
          - run: kubectl get pods
            mayFail: true
        until:
          run: kubectl get pods 2>&1 | grep refused && ! kubectl scale deployment web --replicas=4
        text:
          en: '**kubectl cannot connect to the server.** You can neither see nor change anything.'
          ko: '**kubectl은 서버에 연결하지 못합니다.** 조회도 변경도 할 수 없습니다.'
        prose:
          en: 'You notice the outage before your customers do: the connection is refused, or on some networks times out. kubectl talks only to the API server, so you cannot list, scale, or deploy anything. Stopping etcd alone has much the same effect, because the API server then has no storage. When every command fails, check those two first.'
          ko: 장애를 먼저 느끼는 쪽은 관리자입니다. 연결이 거부되었다는 오류를 보세요. 네트워크에 따라서는 타임아웃이 나기도 합니다. kubectl의 유일한 창구인 API 서버가 중지되어 조회도, 스케일링도, 배포도 할 수 없습니다. etcd만 중지되어도 API 서버가 저장소를 잃으니 결과는 비슷합니다. 모든 명령이 실패한다면 이 둘부터 확인하세요.

      - id: no-repairs
        kind: tour
        do:
          - fault: { kind: stop, target: worker-3, how: power }
          - wait: 60s
        until:
          get: pods
          cel: >-
            'worker-3' in off && items.size() == 3 &&
            items.all(p, p.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
        text:
          en: '**Self-healing stops too.** `worker-3` is off, and nothing stops requests from going there.'
          ko: '**자동 복구도 중단됩니다.** `worker-3`이 꺼졌는데도 요청이 계속 그쪽으로 갑니다.'
        prose:
          en: Now `worker-3` loses power as well. A minute later, about half of the requests still time out at the two crosses. The load balancer sends some to the dead node, and the healthy nodes forward others to its Pod. The record still says 3/3, because nobody can update it. A kubelet can restart a crashed container by itself, but replacing a Pod takes the control plane.
          ko: 이번에는 `worker-3`의 전원까지 나갔습니다. 1분이 지나도 요청의 절반쯤이 × 표시 2곳에서 시간 초과됩니다. 로드 밸런서는 꺼진 노드로, 정상인 노드는 그 노드의 Pod로 요청을 계속 보내기 때문입니다. 기록을 고칠 프로그램이 없으니 Pod 수도 3/3 그대로입니다. 컨테이너 재시작은 kubelet 혼자서도 하지만, Pod를 새로 만들려면 컨트롤 플레인이 있어야 합니다.

      - id: back
        kind: tour
        takes: 45s
        let:
          old: { get: pods }
        do:
          - fault: { kind: start, target: cp-1 }
          - wait: 390s
        until:
          get: pods
          cel: >-
            items.size() == 4 && items.exists_one(p, !vars.old.contains(p.metadata.name)) &&
            items.all(p, (p.spec.nodeName != 'worker-3') ==
            p.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True') &&
            p.status.containerStatuses[0].restartCount == 0)
        text:
          en: '**After a restart, the control plane catches up.** It replaces the Pod that was on `worker-3`.'
          ko: '**다시 켜면 밀린 일을 이어서 합니다.** `worker-3`의 Pod를 대신할 Pod가 생겼습니다.'
        prose:
          en: We plug `cp-1` back in. The controllers read the records and notice that `worker-3` has gone silent. The red bars below the map end when it is marked NotReady. Five minutes later, its Pod is replaced on another worker. The other two Pods never restarted. We were lucky that etcd’s disk survived, because it held the only copy.
          ko: '`cp-1`을 다시 켭니다. 기록을 읽은 컨트롤러가 `worker-3`에서 소식이 없음을 알아채고 NotReady로 표시하자, 아래쪽의 빨간 막대가 끝납니다. 5분 뒤에는 다른 워커에 새 Pod가 생깁니다. 다른 Pod 2개는 재시작조차 하지 않았습니다. 다만 운이 좋았습니다. 하나뿐인 etcd 디스크가 망가졌다면 기록을 모두 잃었을 것입니다.'

  - title: { en: Three copies of etcd, ko: etcd 멤버 3개 }
    start:
      cluster: default
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        - wait: 5s
    steps:
      - id: high-availability
        kind: tour
        light: [etcd, kube-apiserver]
        parts: []
        until:
          {
            ready: pods,
            namespace: kube-system,
            labels: { tier: control-plane },
            cel: items.size() == 12,
          }
        text:
          en: '**High availability takes three control plane nodes.** Each runs all four programs.'
          ko: '**고가용성(HA)을 위해 컨트롤 플레인을 3대로 늘립니다.** 머신마다 프로그램 4개가 모두 있습니다.'
        prose:
          en: A control plane that survives the loss of a machine is **highly available** (HA). This one has three nodes. All three API servers work at once, behind one address. Each etcd is called a **member**, and holds a full copy of the data. The members keep their copies identical with a method named **Raft**.
          ko: 머신 하나가 고장 나도 계속 동작하는 성질을 **고가용성**(HA)이라고 합니다. 이 클러스터는 컨트롤 플레인 노드가 3대입니다. API 서버 3개는 주소 하나로 묶여 동시에 일합니다. etcd 하나하나는 **멤버**라고 부르며, 저마다 전체 데이터를 갖고 있습니다. 멤버끼리 내용을 똑같이 맞추는 방법이 **Raft**입니다.

      - id: slow-member
        kind: question
        do:
          - fault: { kind: link, target: cp-3, latencyMs: 300 }
          - wait: 1s
          - run: time kubectl create configmap sale
          - wait: 2s
        observe:
          run: '{ time kubectl create configmap again; } 2>&1'
          cel: output.matches('real\\s+0m0\\.0')
        output: { lines: [3], slide: false }
        view: controlplane
        light: [etcd]
        text:
          en: Messages to the etcd member on `cp-3` take 0.3 seconds. How long does a write take?
          ko: '`cp-3`의 etcd 멤버만 0.3초씩 느립니다. 쓰기는 얼마나 걸릴까요?'
        prose:
          en: Every change is copied to all three members. We delay each message to and from `cp-3` by 0.3 seconds, and then create a ConfigMap for the shop’s sale.
          ko: 변경 내용은 멤버 3개에 모두 복사됩니다. `cp-3`이 주고받는 메시지를 0.3초씩 늦춘 뒤, 세일에 쓸 ConfigMap을 만들어 보겠습니다.
        options:
          - { value: 'true', text: { en: Under 0.3 seconds, ko: 0.3초 미만 } }
          - { value: 'false', text: { en: 0.3 seconds or more, ko: 0.3초 이상 } }
        after:
          en: The write finishes before it even reaches `cp-3`.
          ko: '`cp-3`에 전해지기도 전에 쓰기가 끝납니다.'
        explanation:
          en: The measured time, `real`, is far below 0.3 seconds. Let’s replay that moment slowly.
          ko: '`real`이 실제로 걸린 시간입니다. `cp-3`에 걸어 둔 지연보다 훨씬 짧습니다. 이 순간을 천천히 다시 보겠습니다.'

      - id: raft
        kind: scene
        scene: write
        beat: copies
        until: { cel: leaders.etcd, equals: cp-2 }
        text:
          en: '**In Raft, every write goes through a leader.** The followers copy it.'
          ko: '**Raft에서는 모든 쓰기가 리더를 거칩니다.** 팔로워는 그대로 받아 적습니다.'
        prose:
          en: One member, `cp-2`, is the **leader**, and decides the order of all changes. It adds `sale` to its **log**, the list of changes so far, and sends copies to the two **followers**. Only one of three members has it, so kubectl is still waiting.
          ko: 멤버 중 `cp-2`가 변경의 순서를 정하는 **리더**입니다. 리더는 변경 내역을 적는 **로그**에 `sale`을 추가하고, 나머지 멤버인 **팔로워**에게 사본을 보냅니다. 아직은 3개 중 1개에만 적혀 있어서 kubectl이 기다립니다.

      - id: quorum
        kind: scene
        scene: write
        beat: answer
        # With cp-2 leading and cp-3 delayed, only cp-1 can confirm a write this quickly.
        until:
          run: '{ time kubectl label configmap sale quick=true; } 2>&1'
          cel: ok && leaders.etcd == 'cp-2' && output.matches('real\\s+0m0\\.0')
        text:
          en: '**A write needs a quorum.** That means more than half of the members.'
          ko: '**과반수가 기록하면 쓰기가 확정됩니다.** 절반을 넘기만 하면 됩니다.'
        prose:
          en: '`cp-1` confirms, which makes two of three. That is a majority, or **quorum**, so the write is **committed**: it is final, and kubectl gets its response. `cp-3` will catch up later. Whichever machine fails now, another one still has `sale`.'
          ko: '`cp-1`이 기록을 마쳐 3개 중 2개, 즉 **과반수**(쿼럼, quorum)가 되었습니다. 이렇게 쓰기가 확정되는 것을 **커밋**이라고 하고, kubectl은 이때 응답을 받습니다. `cp-3`의 로그는 나중에 채우면 됩니다. 이제 어느 머신이 고장 나도 `sale`은 다른 머신에 남습니다.'

      - id: heartbeats
        kind: scene
        scene: election
        beat: silence
        takes: 45s
        do:
          - fault: { kind: link, target: cp-3, latencyMs: 0 }
          - wait: 2s
          - fault: { kind: stop, target: cp-2, how: power }
          - wait: 8s
        until: { cel: "leaders.etcd != 'cp-2'" }
        text:
          en: '**What if the etcd leader fails?** The followers notice the silence.'
          ko: '**etcd 리더에 장애가 나면 어떻게 될까요?** 신호가 끊긴 것을 팔로워가 알아챕니다.'
        prose:
          en: We remove the delay, and pull the plug on `cp-2`. A leader normally sends a **heartbeat**, a short “I’m here,” ten times a second. Each one resets the followers’ timers. In the silence, those timers run down. They start from random values between one and two seconds, so one usually runs out first.
          ko: 지연을 없애고, 이번에는 리더인 `cp-2`의 전원을 끕니다. 리더는 평소에 살아 있다는 신호인 **하트비트**를 1초에 10번 보냅니다. 팔로워는 신호를 받을 때마다 타이머를 되돌리는데, 이제는 줄어들기만 합니다. 타이머는 1~2초 사이에서 무작위로 정하므로 대개 한쪽이 먼저 끝납니다.

      - id: election
        kind: scene
        scene: election
        beat: vote
        until: { run: kubectl label configmap sale open=true, cel: ok && leaders.etcd == 'cp-3' }
        text:
          en: '**The members elect a new leader.** Winning takes a majority too.'
          ko: '**남은 멤버가 새 리더를 선출합니다.** 이때도 과반수가 필요합니다.'
        prose:
          en: The timer on `cp-3` runs out first, so it becomes a candidate and asks for votes. With its own vote and one from `cp-1`, it has two of three, enough to lead for a new **term**. A member never votes for a candidate whose log is behind its own, so the winner has every committed write, and can accept new ones.
          ko: 타이머가 먼저 끝난 `cp-3`이 후보로 나섭니다. 자기 표에 `cp-1`의 표를 더해 3표 중 2표를 얻었으니, 곧 새 **임기**(term)의 리더가 됩니다. 자기보다 로그가 뒤처진 후보에게는 표를 주지 않으므로, 커밋된 내용은 새 리더에게도 모두 있습니다. 이제 쓰기가 재개됩니다.

      - id: quorum-lost
        kind: question
        view: controlplane
        takes: 75s
        do:
          - fault: { kind: partition, target: cp-1 }
          - wait: 5s
          - run: kubectl get configmap sale
            mayFail: true
        until:
          run: for n in 1 2 3; do ssh worker-$n sudo crictl ps; done | grep -c web-
          cel: output == '3' && !('etcd' in leaders)
        observe:
          run: kubectl create configmap test >/dev/null 2>&1 && echo both || { kubectl get configmap sale >/dev/null 2>&1 && echo read || echo neither; }
        output: true
        light: [etcd]
        text:
          en: What can kubectl still do when etcd loses quorum?
          ko: etcd가 과반수를 잃으면 kubectl로 무엇을 할 수 있을까요?
        prose:
          en: With `cp-2` off, the members on `cp-1` and `cp-3` still make a majority. Next, we will pull the network cable of `cp-1`, so that no two members can talk. Two of them keep running, each with a complete copy of the data.
          ko: '`cp-2`가 빠졌어도 `cp-1`과 `cp-3`의 멤버가 과반수를 이룹니다. 여기서 `cp-1`의 네트워크 케이블까지 뽑아 보겠습니다. 남은 두 멤버는 서로 통신하지 못할 뿐, 계속 실행되고 데이터도 전부 갖고 있습니다.'
        options:
          - { value: both, text: { en: Read and write, ko: 읽기와 쓰기 } }
          - { value: read, text: { en: Only read, ko: 읽기만 } }
          - { value: neither, text: { en: Neither, ko: 둘 다 불가 } }
        after:
          en: Without a majority, even `kubectl get` fails.
          ko: 과반수가 없으면 `kubectl get`도 실패합니다.
        explanation:
          en: Every link between the members is broken, and the request times out. Why not allow reads? `cp-3` cannot tell whether the other two are carrying on without it, so its copy may be out of date. The `web` Pods keep running, and etcd recovers by itself once two members can talk.
          ko: 멤버 사이의 연결이 모두 끊기고 요청은 타임아웃됩니다. 읽기는 왜 안 될까요? 연락이 끊긴 사이에 나머지 둘이 기록을 바꿨을 수도 있어서, `cp-3`은 자기 데이터가 최신이라고 장담하지 못합니다. `web` Pod는 계속 실행되고, 멤버 둘이 다시 연결되면 etcd는 저절로 복구됩니다.

      - id: split-brain
        kind: scene
        scene: election
        beat: last
        takes: 45s
        until: { cel: "!('etcd' in leaders) && off == ['cp-2']" }
        text:
          en: '**The majority rule prevents split brain.** A lone member cannot make itself leader.'
          ko: '**과반수 규칙이 스플릿 브레인을 막습니다.** 혼자서는 리더가 될 수 없습니다.'
        prose:
          en: Why so strict? In the “pre-vote,” a trial round before an election, `cp-1` and `cp-3` each collect only one vote of three. If that were enough, both would lead, and the cluster would have two conflicting histories, known as **split brain**. However you divide the members, at most one side has more than half.
          ko: 왜 이렇게 엄격할까요? `cp-1`과 `cp-3`은 선출에 앞서 표를 미리 세어 보지만, 3표 중 자기 표 하나밖에 얻지 못합니다. 그것으로 충분하다면 둘 다 리더가 되어 기록이 두 갈래로 나뉩니다. 이를 **스플릿 브레인**이라고 합니다. 멤버를 어떻게 나누어도 양쪽이 모두 과반수일 수는 없습니다.

      - id: members
        kind: question
        view: members
        members: [1, 2]
        measure: { survives: 2 }
        text:
          en: With two control plane nodes, how many can fail safely?
          ko: 컨트롤 플레인을 2대로 이중화하면 몇 대의 고장까지 견딜까요?
        prose:
          en: Three machines cost money, so two may look like a bargain. The first row is where we began, with one member and no failure to spare.
          ko: 머신 3대가 부담스러우면 2대로 타협하고 싶어집니다. 표의 첫 줄은 처음에 본 멤버 1개짜리 클러스터로, 장애를 전혀 견디지 못합니다.
        options:
          - { value: 0, text: { en: None, ko: 0대 } }
          - { value: 1, text: { en: One, ko: 1대 } }
        after:
          en: More members are not always safer.
          ko: 멤버가 많다고 꼭 안전한 것은 아닙니다.
        explanation:
          en: Both squares are filled, because more than half of two is two. Now there are two machines that can stop the cluster. To judge any size, work out the majority, and count the members that are left over.
          ko: 네모 2개가 모두 칠해졌습니다. 2개의 과반수는 2개이기 때문입니다. 고장 나면 안 되는 머신만 2대로 늘어난 셈입니다. 멤버가 몇 개든, 전체에서 과반수를 빼고 남는 만큼만 장애를 견딥니다.

  - title: { en: Three schedulers, ko: 스케줄러 3개 }
    parts: []
    start:
      cluster: default
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
        - wait: 5s
    steps:
      - id: three-schedulers
        kind: question
        light: [kube-scheduler]
        until: { cel: "leaders['kube-scheduler']", equals: cp-2 }
        measure: { working: kube-scheduler }
        text:
          en: With three schedulers, how many are working?
          ko: 스케줄러가 3개면 그중 몇 개가 일할까요?
        prose:
          en: We start over with three healthy control plane nodes. Each has a scheduler, highlighted here. The API servers all work at once. When new Pods arrive, how many of the schedulers place them?
          ko: 컨트롤 플레인 노드 3대가 모두 정상인 상태에서 다시 시작합니다. 강조된 것처럼 스케줄러도 노드마다 하나씩 있습니다. API 서버는 3개가 모두 일했습니다. 새 Pod를 배정하는 스케줄러는 몇 개일까요?
        options:
          - { value: 1, text: { en: Only one, ko: 1개만 } }
          - { value: 2, text: { en: 'Two, a majority', ko: 과반수인 2개 } }
          - { value: 3, text: { en: All three, ko: 3개 모두 } }
        after:
          en: One works, and two are on standby.
          ko: 하나만 일하고 둘은 대기합니다.
        explanation:
          en: Only the one with the key, on `cp-2`, is working. Two active schedulers could promise the same free space to different Pods. The others are on **standby**, so they add safety but no speed.
          ko: 열쇠가 붙은 `cp-2`의 스케줄러만 일합니다. 둘이 동시에 일하면 노드의 빈자리 하나를 서로 다른 Pod에 내줄 수 있기 때문입니다. 나머지는 장애에 대비해 **대기**할 뿐이어서, 스케줄러를 늘려도 배정이 빨라지지는 않습니다.

      - id: failover
        kind: question
        parts: [kube-scheduler]
        do:
          - fault: { kind: stop, target: cp-2, how: power }
          - wait: 4s
          - run: kubectl scale deployment web --replicas=3
          - wait: 2s
        until:
          cel: "!('kube-scheduler' in leaders)"
        observe: { get: pods, cel: 'items.exists_one(p, !has(p.spec.nodeName))' }
        text:
          en: If the active scheduler fails, what happens to a Pod created just after?
          ko: 일하던 스케줄러가 죽는다면, 그 직후에 만든 Pod는 어떻게 될까요?
        prose:
          en: The shop has two Pods. We power off `cp-2`, whose scheduler has the key, and ask for a third Pod a few seconds later.
          ko: 지금 `web` Pod는 2개입니다. 열쇠를 가진 `cp-2`의 전원을 끄고, 몇 초 뒤에 3개로 늘려 보겠습니다.
        options:
          - { value: 'false', text: { en: A standby places it at once, ko: 바로 배정됨 } }
          - { value: 'true', text: { en: It has to wait, ko: 기다림 } }
        after:
          en: For a short while, no scheduler is working.
          ko: 잠시 동안은 일하는 스케줄러가 없습니다.
        explanation:
          en: The third Pod is Pending, outside the workers. Two healthy schedulers are standing by, but neither has the key.
          ko: 세 번째 Pod가 워커에 들어가지 못하고 Pending 상태입니다. 멀쩡한 스케줄러가 둘이나 있지만 어느 쪽에도 열쇠가 없습니다.

      - id: lease
        kind: scene
        scene: lease
        beat: renewed
        do:
          - wait: 18s
        until:
          {
            run: 'kubectl get lease kube-scheduler -n kube-system -o jsonpath={.spec.leaseDurationSeconds}',
            equals: 15,
          }
        text:
          en: '**A Lease says who the leader is.** Its holder has to keep renewing it.'
          ko: '**누가 리더인지는 Lease에 적혀 있습니다.** 리더는 이를 계속 갱신해야 합니다.'
        prose:
          en: Rewind to just before the failure. The key stands for a **Lease**, a small object with a holder’s name and a time. It is good for 15 seconds, and the scheduler on `cp-2` renews it every 2 seconds. The two waiting schedulers keep checking whether it is free.
          ko: 장애 직전으로 되감아 보겠습니다. 열쇠의 정체는 보유자의 이름과 시각을 적은 작은 오브젝트인 **Lease**(리스)입니다. 유효 시간은 15초이고, `cp-2`의 스케줄러가 2초마다 갱신합니다. 대기 중인 두 스케줄러는 Lease가 만료되었는지 계속 확인합니다.

      - id: waiting
        kind: scene
        scene: lease
        beat: silence
        takes: 45s
        until:
          get: pods
          cel: >-
            items.exists_one(p, p.status.conditions.exists(c, c.type == 'PodScheduled' &&
            timestamp(c.lastTransitionTime) - timestamp(p.metadata.creationTimestamp) > duration('8s')))
        text:
          en: '**Failover waits for the Lease to expire.** Meanwhile, new Pods stay Pending.'
          ko: '**Lease가 만료되어야 넘겨받을 수 있습니다.** 그동안 새 Pod는 Pending 상태입니다.'
        prose:
          en: With `cp-2` off, the renewals stop, and the ring around the key runs down. Why wait for it? The standbys cannot tell a dead leader from a slow one. A leader that cannot renew quits before its time is up, so after that, it is safe to take over.
          ko: '`cp-2`의 전원이 꺼지자 갱신이 끊기고, 열쇠를 둘러싼 고리가 줄어듭니다. 왜 바로 넘겨받지 않을까요? 리더가 죽었는지 잠깐 느린 것인지 구별할 수 없기 때문입니다. 갱신에 실패한 리더는 만료 전에 스스로 물러나므로, 그때까지 기다리면 안전합니다.'

      - id: takeover
        kind: scene
        scene: lease
        beat: taken
        takes: 45s
        until: { ready: deployment/web, cel: "leaders['kube-scheduler'] == 'cp-1'" }
        text:
          en: '**The first standby to claim the Lease wins.** This leader election needs no vote.'
          ko: '**Lease에 먼저 이름을 적는 쪽이 리더가 됩니다.** 이 리더 선출에는 투표가 없습니다.'
        prose:
          en: The key moves to `cp-1`, and the waiting Pod gets a node. If both standbys try at once, the API server accepts only the first write. Nothing needs handing over, because all the unfinished work is recorded in etcd.
          ko: 열쇠가 `cp-1`로 넘어가고, 기다리던 Pod도 노드를 배정받았습니다. 둘이 동시에 이름을 적으려 해도 API 서버는 먼저 온 쓰기만 받아 줍니다. 남은 일은 모두 etcd에 기록되어 있으니 인수인계도 필요 없습니다.

      - id: leaders
        kind: tour
        light: [etcd, kube-scheduler, kube-controller-manager]
        do:
          - wait: 1s
        until:
          ready: pods
          cel: items.size() == 3 && leaders['kube-controller-manager'] == 'cp-1' && leaders['kube-scheduler'] == 'cp-1' && leaders.etcd == 'cp-3'
        text:
          en: '**No single node is in charge.** etcd, the scheduler, and the controller manager each have their own leader.'
          ko: '**리더 노드가 따로 있는 것은 아닙니다.** etcd, 스케줄러, 컨트롤러 매니저가 각자 리더를 정합니다.'
        prose:
          en: 'The controller manager has a Lease of its own. Both keys happen to be on `cp-1` now, while etcd’s leader is on `cp-3`. We pulled a plug again, and this time the shop even grew to three Pods. With a managed service such as EKS, GKE, or AKS, the provider runs the control plane for you.'
          ko: 컨트롤러 매니저도 자기 Lease를 따로 씁니다. 지금은 열쇠 2개가 `cp-1`에, etcd의 리더는 `cp-3`에 있습니다. 처음과 똑같이 플러그를 뽑았지만 이번에는 쇼핑몰의 Pod를 3개로 늘리기까지 했습니다. EKS, GKE, AKS 같은 관리형 서비스에서는 이 컨트롤 플레인을 제공 업체가 운영해 줍니다.

      - id: recap
        kind: recap
        recalls: leaders
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: Without the **control plane**, Pods keep running, but none are replaced.
            ko: '**컨트롤 플레인**이 없어도 Pod는 실행됩니다. 다만 교체되지는 않습니다.'
          - en: '**etcd** holds every object, and each **member** has a full copy.'
            ko: 모든 오브젝트는 **etcd**에 있고, **멤버**마다 전체를 보관합니다.
          - en: Writes and elections need a **quorum**, more than half of the members.
            ko: 쓰기와 리더 선출에는 멤버의 **과반수**가 필요합니다.
          - en: All **API servers** work at the same time.
            ko: '**API 서버**는 모두 동시에 일합니다.'
          - en: A scheduler or controller manager works only while it holds the **Lease**.
            ko: 스케줄러와 컨트롤러 매니저는 **Lease**를 가진 하나만 일합니다.
        prose:
          en: Three members did not survive two failures, so a colleague suggests buying a fourth machine. Would that help? Make your prediction next.
          ko: 멤버 3개로는 2대의 장애를 견디지 못했으니, 머신을 1대 더 사면 어떨까요? 주문하기 전에 결과부터 예측해 보세요.
        reading:
          - text: { en: Options for Highly Available Topology, ko: 고가용성 토폴로지 선택 }
            url:
              en: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
              ko: https://kubernetes.io/ko/docs/setup/production-environment/tools/kubeadm/ha-topology/
          - text: { en: Operating etcd clusters for Kubernetes, ko: etcd 클러스터 운영(영문) }
            url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
          - text: { en: Leases, ko: 리스(Lease) }
            url:
              en: https://kubernetes.io/docs/concepts/architecture/leases/
              ko: https://kubernetes.io/ko/docs/concepts/architecture/leases/
files:
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --chip: #bfe3f2; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --chip: #1f4c5e; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .idle { fill: none; stroke: var(--dim); stroke-dasharray: 2 6 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .gray { fill: var(--gray) }
      </style>
      <path class="idle" d="M232 124v50M232 136q0 14-14 14H86q-14 0-14 14v10M232 136q0 14 14 14h132q14 0 14 14v10"/>
      <rect class="gone" x="116" y="4" width="232" height="120" rx="12"/>
      <text class="middle" x="232" y="32" font-size="18">Control plane</text>
      <rect class="gray" x="126" y="46" width="103" height="31" rx="8"/><text class="middle dim" x="177" y="67">API server</text>
      <rect class="gray" x="235" y="46" width="103" height="31" rx="8"/><text class="middle dim" x="286" y="67">etcd</text>
      <rect class="gray" x="126" y="83" width="103" height="31" rx="8"/><text class="middle dim" x="177" y="104">scheduler</text>
      <rect class="gray" x="235" y="83" width="103" height="31" rx="8"/><text class="middle dim" x="286" y="104">controllers</text>
      <path class="wire" d="M348 96c26 0 22 26 50 26q26 0 26-20M417 78v-12M431 78v-12M402 66l-8-4M446 66l8-4"/>
      <path class="blue" d="M408 78h32v10q0 16-16 16t-16-16z"/>
      <rect class="card" x="400" y="4" width="48" height="48" rx="12"/><circle class="gray" cx="424" cy="28" r="17"/><circle class="dim" cx="417" cy="28" r="3"/><circle class="dim" cx="431" cy="28" r="3"/>
      <rect class="card" x="0" y="174" width="144" height="134" rx="12"/><text class="middle" x="72" y="200">worker-1</text>
      <path class="water" d="M8 218q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="116" cy="241" r="3.5"/><circle class="panel" cx="106" cy="236" r="2"/>
      <rect class="lit" x="15" y="250" width="114" height="36" rx="8"/><rect class="chip" x="22" y="257" width="22" height="22" rx="5"/>
      <text class="middle" x="33" y="273" font-size="14">W</text><text class="middle" x="70" y="273">web</text><circle class="blue" cx="112" cy="268" r="11"/><text class="middle panel" x="112" y="274">?</text>
      <rect class="card" x="160" y="174" width="144" height="134" rx="12"/><text class="middle" x="232" y="200">worker-2</text>
      <path class="water" d="M168 218q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="276" cy="229" r="3.5"/><circle class="panel" cx="266" cy="224" r="2"/>
      <rect class="lit" x="175" y="238" width="114" height="36" rx="8"/><rect class="chip" x="182" y="245" width="22" height="22" rx="5"/>
      <text class="middle" x="193" y="261" font-size="14">W</text><text class="middle" x="230" y="261">web</text><circle class="blue" cx="272" cy="256" r="11"/><text class="middle panel" x="272" y="262">?</text>
      <rect class="card" x="320" y="174" width="144" height="134" rx="12"/><text class="middle" x="392" y="200">worker-3</text>
      <path class="water" d="M328 218q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="436" cy="245" r="3.5"/><circle class="panel" cx="426" cy="240" r="2"/>
      <rect class="lit" x="335" y="254" width="114" height="36" rx="8"/><rect class="chip" x="342" y="261" width="22" height="22" rx="5"/>
      <text class="middle" x="353" y="277" font-size="14">W</text><text class="middle" x="390" y="277">web</text><circle class="blue" cx="432" cy="272" r="11"/><text class="middle panel" x="432" y="278">?</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --chip: #bfe3f2; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --chip: #1f4c5e; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .idle { fill: none; stroke: var(--dim); stroke-dasharray: 2 6 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .gray { fill: var(--gray) }
      </style>
      <path class="idle" d="M232 124v50M232 136q0 14-14 14H86q-14 0-14 14v10M232 136q0 14 14 14h132q14 0 14 14v10"/>
      <rect class="gone" x="116" y="4" width="232" height="120" rx="12"/>
      <text class="middle" x="232" y="32" font-size="18">컨트롤 플레인</text>
      <rect class="gray" x="126" y="46" width="103" height="31" rx="8"/><text class="middle dim" x="177" y="67">API 서버</text>
      <rect class="gray" x="235" y="46" width="103" height="31" rx="8"/><text class="middle dim" x="286" y="67">etcd</text>
      <rect class="gray" x="126" y="83" width="103" height="31" rx="8"/><text class="middle dim" x="177" y="104">스케줄러</text>
      <rect class="gray" x="235" y="83" width="103" height="31" rx="8"/><text class="middle dim" x="286" y="104">컨트롤러</text>
      <path class="wire" d="M348 96c26 0 22 26 50 26q26 0 26-20M417 78v-12M431 78v-12M402 66l-8-4M446 66l8-4"/>
      <path class="blue" d="M408 78h32v10q0 16-16 16t-16-16z"/>
      <rect class="card" x="400" y="4" width="48" height="48" rx="12"/><circle class="gray" cx="424" cy="28" r="17"/><circle class="dim" cx="417" cy="28" r="3"/><circle class="dim" cx="431" cy="28" r="3"/>
      <rect class="card" x="0" y="174" width="144" height="134" rx="12"/><text class="middle" x="72" y="200">worker-1</text>
      <path class="water" d="M8 218q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="116" cy="241" r="3.5"/><circle class="panel" cx="106" cy="236" r="2"/>
      <rect class="lit" x="15" y="250" width="114" height="36" rx="8"/><rect class="chip" x="22" y="257" width="22" height="22" rx="5"/>
      <text class="middle" x="33" y="273" font-size="14">W</text><text class="middle" x="70" y="273">web</text><circle class="blue" cx="112" cy="268" r="11"/><text class="middle panel" x="112" y="274">?</text>
      <rect class="card" x="160" y="174" width="144" height="134" rx="12"/><text class="middle" x="232" y="200">worker-2</text>
      <path class="water" d="M168 218q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="276" cy="229" r="3.5"/><circle class="panel" cx="266" cy="224" r="2"/>
      <rect class="lit" x="175" y="238" width="114" height="36" rx="8"/><rect class="chip" x="182" y="245" width="22" height="22" rx="5"/>
      <text class="middle" x="193" y="261" font-size="14">W</text><text class="middle" x="230" y="261">web</text><circle class="blue" cx="272" cy="256" r="11"/><text class="middle panel" x="272" y="262">?</text>
      <rect class="card" x="320" y="174" width="144" height="134" rx="12"/><text class="middle" x="392" y="200">worker-3</text>
      <path class="water" d="M328 218q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <circle class="panel" cx="436" cy="245" r="3.5"/><circle class="panel" cx="426" cy="240" r="2"/>
      <rect class="lit" x="335" y="254" width="114" height="36" rx="8"/><rect class="chip" x="342" y="261" width="22" height="22" rx="5"/>
      <text class="middle" x="353" y="277" font-size="14">W</text><text class="middle" x="390" y="277">web</text><circle class="blue" cx="432" cy="272" r="11"/><text class="middle panel" x="432" y="278">?</text>
    </svg>
