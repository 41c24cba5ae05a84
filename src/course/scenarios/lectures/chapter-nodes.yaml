id: chapter-nodes
title:
  en: A week on call
  ko: 클러스터 당번의 일주일
about:
  en: What happens when a node fails, and how to maintain, back up, and upgrade a cluster.
  ko: 노드가 고장 나면 어떻게 되는지, 클러스터의 점검과 백업과 업그레이드는 어떻게 하는지 알아봅니다.
chapters:
  - title: { en: A node goes silent, ko: 응답이 끊긴 노드 }
    parts: [kubelet, kube-apiserver]
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How do I keep a cluster running?
          ko: 클러스터를 계속 운영하려면 어떻게 할까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A sign says that the shop is open. Of the three nodes below it, one has lost power, one runs the shop, and one is being upgraded.
            ko: “쇼핑몰 영업 중” 간판 아래에 노드 3개가 있습니다. 하나는 전원이 나갔고, 하나는 쇼핑몰을 실행하고, 하나는 업그레이드 중입니다.
        prose:
          en: Kubernetes looks after your Pods, but someone has to look after its machines. This week, that is you. As in the picture, nodes will lose power and need upgrades, and the shop has to stay open throughout.
          ko: Pod는 쿠버네티스가 돌보지만 머신은 사람이 돌봐야 합니다. 이번 주 당번은 여러분입니다. 그림처럼 노드는 전원이 나가기도 하고 업그레이드도 필요합니다. 그동안에도 쇼핑몰은 열려 있어야 합니다.

      - id: heartbeat
        kind: tour
        light: [kubelet, kube-apiserver]
        hide: [users]
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
          - run: kubectl expose deployment web --port=80 --type=LoadBalancer
          - wait: 10s
          - load: 203.0.113.10
          - run: for i in 1 2 3; do sleep 10; kubectl get lease worker-1 -n kube-node-lease -o yaml | grep -o 'renewTime.*'; done
        until: { ready: pods, cel: 'items.map(p, p.spec.nodeName).distinct().size() == 3' }
        output: true
        text:
          en: '**A node stays Ready by sending heartbeats.** Its kubelet reports every 10 seconds.'
          ko: '**노드는 하트비트를 보내 Ready 상태를 유지합니다.** kubelet이 10초마다 보고합니다.'
        prose:
          en: Follow the line from each worker’s kubelet to the API server. Each node has a Lease of its own, and its kubelet renews it every 10 seconds. We read its `renewTime` three times. This **heartbeat** is how the control plane knows that the machine is still there.
          ko: 각 워커의 kubelet에서 API 서버로 이어지는 선을 보세요. 노드에도 저마다 Lease가 있고, kubelet이 이를 10초마다 갱신합니다. `renewTime`을 3번 읽어 보니 시각이 10초씩 늘어납니다. 컨트롤 플레인은 이 **하트비트**를 보고 머신이 살아 있다고 판단합니다.

      - id: not-ready
        kind: question
        takes: 90s
        # The countdown to the eviction would answer a later question.
        hide: [taint]
        let:
          ip: { get: pods, cel: "items.filter(p, p.spec.nodeName == 'worker-1')[0].status.podIP" }
        do:
          - run: ssh worker-1 systemctl stop kubelet
          - wait: 60s
        until: { run: kubectl get node worker-1, contains: NotReady }
        observe: { run: 'ssh worker-1 curl -s ${{ ip }}', cel: "output.contains('Welcome')" }
        text:
          en: If a kubelet stops, what happens to its containers?
          ko: kubelet이 중지되면 컨테이너는 어떻게 될까요?
        prose:
          en: It is Monday, and users’ requests flow into all three `web` Pods. Someone is about to stop the kubelet on `worker-1`. We will look again a minute later.
          ko: 월요일, 사용자의 요청이 `web` Pod 3개로 들어가고 있습니다. 그런데 누군가 `worker-1`의 kubelet을 중지하려고 합니다. 1분 뒤에 다시 보겠습니다.
        options:
          - { value: 'false', text: { en: They stop, ko: 함께 중지됨 } }
          - { value: 'true', text: { en: They keep running, ko: 계속 실행됨 } }
        after:
          en: The node is NotReady, but its containers still run.
          ko: 노드는 NotReady이지만 컨테이너는 계속 실행됩니다.
        explanation:
          en: No request has failed, because the Pod kept responding without its kubelet. After 50 seconds without a heartbeat, `worker-1` is marked **NotReady**, and Services stop using its Pods, so its share is falling. The control plane cannot tell a stopped kubelet from a cut cable or a dead machine.
          ko: kubelet이 없어도 Pod는 계속 응답했으므로 실패한 요청은 없습니다. 다만 하트비트가 50초 동안 없으면 노드는 **NotReady**가 되고 그 Pod는 Service에서 빠집니다. 그래서 `worker-1`이 받는 비율이 줄고 있습니다. 컨트롤 플레인은 kubelet 문제인지, 선이 끊겼는지, 머신이 고장 났는지 구별할 수 없습니다.

      - id: kubelet
        kind: tour
        show: workers
        light: [worker-1]
        hide: [users]
        do:
          - wait: 10s
          - run: ssh worker-1 systemctl status kubelet | grep Active
        until: { run: ssh worker-1 systemctl status kubelet | grep Active, contains: inactive }
        takes: 40s
        output: true
        text:
          en: '**To fix a NotReady node, check its kubelet first.** It is a Linux service on the machine.'
          ko: '**노드가 NotReady이면 kubelet부터 확인합니다.** kubelet은 머신에 설치된 리눅스 서비스입니다.'
        prose:
          en: The kubelet runs outside any Pod, so you manage it with Linux’s own tools. `systemctl status kubelet` tells you whether it is running. On `worker-1`, it says `inactive`. If a kubelet keeps failing, `journalctl -u kubelet` shows its log.
          ko: kubelet은 Pod가 아니어서 리눅스의 도구로 관리합니다. 실행 중인지는 `systemctl status kubelet`으로 확인합니다. `worker-1`에서는 중지되었다는 뜻의 `inactive`가 나옵니다. 시작해도 자꾸 실패한다면 `journalctl -u kubelet`으로 로그를 읽어 보세요.

      - id: ready-again
        kind: question
        takes: 20s
        hide: [taint]
        do:
          - run: ssh worker-1 systemctl start kubelet
          - wait: 20s
        until:
          run: kubectl get nodes,pods -o wide
          matches: (?s)worker-1 +Ready.*1/1 +Running +0 [^\n]*worker-1
        observe: { ready: pods, cel: 'items.exists(p, p.status.podIP == vars.ip)' }
        text:
          en: We start the kubelet again. Does the same Pod carry on?
          ko: kubelet을 다시 시작하면 원래의 Pod를 그대로 쓸 수 있을까요?
        prose:
          en: '`worker-1` has been silent for over a minute, and its Pod no longer gets requests.'
          ko: '`worker-1`은 1분 넘게 소식이 없고, 그 Pod에는 이제 요청이 가지 않습니다.'
        options:
          - { value: 'true', text: { en: 'Yes, untouched', ko: 그대로 실행됨 } }
          - { value: 'false', text: { en: 'No, it is replaced', ko: 새 Pod로 교체됨 } }
        after:
          en: With its kubelet back, the node is Ready again.
          ko: kubelet이 돌아오면 노드도 Ready로 돌아옵니다.
        explanation:
          en: We start the kubelet, and the heartbeats resume. `worker-1` has its green check mark again, and requests return to the same Pod. The container never restarted.
          ko: kubelet을 시작하자 하트비트가 다시 이어집니다. `worker-1`에 초록색 체크가 돌아왔고, 원래의 Pod가 다시 요청을 받습니다. 컨테이너는 한 번도 재시작되지 않았습니다.

      - id: dead-node
        kind: question
        do:
          - fault: { kind: stop, target: worker-2, how: power }
          - wait: 2m
        until: { get: deployment/web, cel: object.status.readyReplicas == 2 }
        observe: { get: pods, cel: items.size() > 3 }
        text:
          en: A node loses power. When is its Pod replaced?
          ko: 노드의 전원이 나가면 새 Pod는 언제 생길까요?
        prose:
          en: It is Tuesday, and `worker-2` is about to lose power. The Deployment wants three replicas, and both other workers have room.
          ko: 화요일, 이번에는 `worker-2`의 전원이 나갑니다. Deployment가 원하는 레플리카는 3개이고, 다른 두 워커에는 자리가 넉넉합니다.
        options:
          - { value: 'true', text: { en: Within two minutes, ko: 2분 안에 } }
          - { value: 'false', text: { en: Later than that, ko: 그보다 나중에 } }
        after:
          en: Two minutes later, Kubernetes is still waiting for the node to return.
          ko: 노드가 돌아올지도 모르니 2분이 지나도 쿠버네티스는 기다립니다.
        explanation:
          en: This time users notice. About half of their requests fail until `worker-2` is marked NotReady, because the load balancer and the other nodes still send them there. Since then, the other two replicas have kept the shop open. But the Pod is still listed on `worker-2`, so its ReplicaSet still counts three.
          ko: 이번에는 사용자도 장애를 겪습니다. `worker-2`가 NotReady로 표시될 때까지는 로드 밸런서와 다른 노드가 요청을 계속 그쪽으로 보내서 절반쯤이 실패합니다. 그 뒤로는 나머지 레플리카 2개가 요청을 받습니다. 하지만 Pod가 기록상 `worker-2`에 남아 있어서 ReplicaSet은 여전히 3개로 셉니다.

      - id: five-minutes
        kind: tour
        takes: 90s
        show: time
        subject: Deployment/default/web
        do:
          - stopLoad: true
          - wait: 250s
        until:
          get: pods
          cel: >-
            items.size() == 4 && items.exists(p, has(p.metadata.deletionTimestamp) && p.spec.tolerations.all(t, t.tolerationSeconds == 300)) &&
            items.filter(p, p.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')).size() == 3
        text:
          en: '**Pods are evicted from a dead node after five more minutes.** A toleration sets that time.'
          ko: '**고장 난 노드의 Pod는 5분을 더 기다린 뒤 축출됩니다.** 이 시간은 톨러레이션이 정합니다.'
        prose:
          en: A silent node gets a taint with the effect `NoExecute`, which evicts even running Pods. By default, Pods tolerate it for 300 seconds, long enough for a reboot. The picture has two waits. Requests fail during the first, for NotReady, and the second is this toleration. The replacement’s bar begins almost six minutes after the failure.
          ko: 응답이 끊긴 노드에는 실행 중인 Pod까지 축출하는 `NoExecute` 테인트가 붙습니다. 다만 Pod에는 300초짜리 톨러레이션이 기본으로 있어서 재부팅 정도는 기다려 줍니다. 그림에서 NotReady가 되기까지 한 번, 톨러레이션이 끝나기까지 또 한 번 기다립니다. 요청은 첫 번째 구간에서만 실패합니다. 새 Pod의 막대는 고장 후 6분이 다 되어서야 시작됩니다.

      - id: terminating
        kind: question
        show: workers
        light: [worker-2]
        do:
          - wait: 30s
        until: { run: kubectl get pods -o wide, matches: Terminating.*worker-2 }
        observe: { get: pods, cel: items.size() == 4 }
        text:
          en: What happens to a Terminating Pod on a dead node?
          ko: 고장 난 노드의 Terminating Pod는 어떻게 될까요?
        prose:
          en: The replacement is running, and the evicted Pod on `worker-2` has the usual grace period of 30 seconds. We let that run out.
          ko: 새 Pod는 실행 중이고, `worker-2`에서 축출된 Pod에는 평소처럼 유예 기간 30초가 주어졌습니다. 이 시간이 다 지날 때까지 기다려 보겠습니다.
        options:
          - { value: 'false', text: { en: It disappears, ko: 사라짐 } }
          - { value: 'true', text: { en: It stays, ko: 계속 남음 } }
        after:
          en: It stays past the 30 seconds. No kubelet confirms that it has stopped.
          ko: 종료를 확인해 줄 kubelet이 없어 30초가 지나도 남아 있습니다.
        explanation:
          en: 'The Pod on `worker-2` is still Terminating. Its record stays, and any disk stays attached, until its kubelet reports back or someone steps in. Remember Monday: for all the control plane knows, it is still running.'
          ko: '`worker-2`의 Pod는 여전히 Terminating입니다. kubelet이 종료를 보고하거나 누군가 정리할 때까지 기록이 남고 디스크도 분리되지 않습니다. 월요일에 본 것처럼 아직 실행 중일 수도 있기 때문입니다.'

      - id: out-of-service
        kind: do
        takes: 45s
        show: workers
        hops: []
        light: [worker-2]
        do:
          - run: kubectl taint node worker-2 node.kubernetes.io/out-of-service:NoExecute
        until:
          { ready: pods, cel: "items.size() == 3 && items.all(p, p.spec.nodeName != 'worker-2')" }
        text:
          en: '**The out-of-service taint says that a node is really off.** Its Pods and disks are released.'
          ko: '**정말 꺼진 노드에는 out-of-service 테인트를 붙입니다.** 묶여 있던 Pod와 디스크가 풀립니다.'
        prose:
          en: 'Someone has to go and check the machine. We find it powered off, so we add the `out-of-service` taint, the one that also frees a cloud disk. Now the Pod on `worker-2` is gone. Deleting the Pod with `--force` would remove its record too. Either way, be certain first: if the machine is still running, two copies may write the same data. Remove the taint after the repair.'
          ko: 정말 꺼졌는지는 사람이 확인해 줘야 합니다. 머신을 확인한 뒤, 클라우드 디스크를 분리할 때도 썼던 `out-of-service` 테인트를 붙이자 `worker-2`의 Pod가 사라졌습니다. Pod의 기록은 `--force`로 강제 삭제해도 없어집니다. 어느 쪽이든 머신이 살아 있으면 두 Pod가 같은 데이터를 덮어쓸 수 있으니 꼭 먼저 확인하세요. 수리가 끝나면 테인트는 직접 지웁니다.

  - title: { en: Maintenance, ko: 노드 점검 }
    parts: [kubelet]
    start:
      cluster: spare
      steps:
        - apply: web
        - wait: 27s
    steps:
      - id: join
        kind: tour
        show: workers
        light: [node-a]
        do:
          - run: ssh node-a $(ssh cp-1 kubeadm token create --print-join-command) | grep joined
          - wait: 5s
        until: { ready: node/node-a }
        output: true
        text:
          en: '**`kubeadm join` adds a node.** A token from the control plane lets `node-a` in.'
          ko: '**노드는 `kubeadm join`으로 추가합니다.** 컨트롤 플레인이 발급한 토큰으로 `node-a`가 합류했습니다.'
        prose:
          en: On Wednesday, the only worker of a smaller cluster needs repairs, so we add another. While kubectl talks to a cluster, **kubeadm** builds one. `cp-1` prints a `kubeadm join` command with a **token**, a temporary password. `node-a` runs it, and its kubelet registers the new, empty node. The other spare machine, `node-b`, has not joined.
          ko: 수요일, 작은 클러스터의 하나뿐인 워커를 점검해야 해서 노드부터 늘립니다. kubectl이 클러스터를 쓰는 도구라면 **kubeadm**은 클러스터를 만드는 도구입니다. `cp-1`이 임시 비밀번호인 **토큰**이 든 `kubeadm join` 명령을 만들어 줍니다. 이를 `node-a`에서 실행하자 kubelet이 빈 노드를 새로 등록했습니다. 또 다른 예비 머신 `node-b`는 아직 클러스터 밖에 있습니다.

      - id: budget
        kind: tour
        show: workers
        command: kubectl create pdb web --selector=app=web --min-available=2
        do:
          - run: kubectl create pdb web --selector=app=web --min-available=2
          - wait: 2s
          - run: kubectl get pdb
          - run: kubectl drain worker-1 --ignore-daemonsets --timeout=2s
            mayFail: true
        until:
          run: kubectl get pdb,pods -o wide
          cel: output.matches('(?s)web +2 +N/A +0 (.*1/1 +Running[^\\n]*worker-1){2}') && output.matches('0/1 .*node-a')
        text:
          en: '**A PodDisruptionBudget (PDB) limits evictions.** Two of our three Pods must stay ready.'
          ko: '**PodDisruptionBudget(PDB)은 축출을 제한합니다.** 3개 중 2개는 준비 상태여야 합니다.'
        prose:
          en: 'A drain empties a node, and would evict all three `web` Pods at once. So we first add a **PodDisruptionBudget** with `minAvailable: 2`, which says that two must stay ready. A few seconds into the drain, one Pod has been evicted, and its replacement is not ready yet. The API server rejects further evictions, so two Pods stay on `worker-1`.'
          ko: '노드를 비우려고 이대로 드레인하면 `web` Pod 3개가 한꺼번에 축출됩니다. 그래서 2개는 준비 상태로 남기라는 뜻으로 `minAvailable: 2`인 **PodDisruptionBudget**(Pod 중단 예산)부터 만듭니다. 그림은 드레인을 시작한 직후입니다. 하나가 축출되었고 새 Pod는 아직 준비 중입니다. API 서버가 추가 축출을 거부해 2개는 `worker-1`에 남았습니다.'

      - id: drain
        kind: do
        view: application
        show: time
        subject: Deployment/default/web
        do:
          - run: kubectl drain worker-1 --ignore-daemonsets
          - wait: 26s
        # Each eviction creates a replacement, which must be the only Pod that is not ready then.
        until:
          ready: pods
          cel: >-
            items.size() == 3 && items.all(p, p.spec.nodeName == 'node-a' &&
            items.exists_one(other, timestamp(other.metadata.creationTimestamp) <= timestamp(p.metadata.creationTimestamp) &&
            other.status.conditions.exists(c, c.type == 'Ready' && timestamp(c.lastTransitionTime) > timestamp(p.metadata.creationTimestamp))))
        text:
          en: '**The budget makes the drain go one Pod at a time.** The striped “not ready” periods never overlap.'
          ko: '**PDB 덕분에 드레인이 Pod를 하나씩 내보냅니다.** 새 Pod가 준비 중인 빗금 구간이 서로 겹치지 않습니다.'
        prose:
          en: 'Now we let the drain finish. An evicted Pod stops before its own replacement is ready, but the next eviction has to wait. kubectl retries every five seconds, and the new Pods’ bars form a staircase: each time one turns ready, the budget can spare another old Pod. If none became ready, the drain would wait forever.'
          ko: 이제 드레인을 끝까지 진행합니다. 축출된 Pod는 새 Pod가 준비되기 전에 종료되지만 그다음 축출은 기다려야 해서, kubectl이 5초마다 재시도합니다. 계단처럼 이어지는 새 Pod의 막대를 보세요. 하나가 준비될 때마다 여유가 생겨 이전 Pod를 하나 더 내보냅니다. 새 Pod가 끝내 준비되지 않으면 드레인도 끝나지 않습니다.

      - id: outage
        kind: question
        takes: 90s
        show: workers
        light: [node-a]
        do:
          - fault: { kind: stop, target: node-a, how: power }
          - wait: 60s
        observe: { get: pdb/web, cel: object.status.currentHealthy }
        output: { of: get pdb, columns: [NAME, MIN AVAILABLE] }
        text:
          en: The budget says two. How many Pods stay ready if their node fails?
          ko: 최소 2개로 정한 PDB는 노드가 고장 나면 몇 개를 지켜 줄까요?
        prose:
          en: All three Pods are now on `node-a`. Suppose that while repairing `worker-1`, we trip over the power cable of `node-a`. We count a minute later.
          ko: '`worker-1`을 점검하는 사이, Pod 3개가 모여 있는 `node-a`의 전원선이 발에 걸려 뽑힌다고 해 보겠습니다. 준비된 Pod는 1분 뒤에 세어 봅니다.'
        options:
          - { value: 3, text: { en: All 3, ko: 3개 모두 } }
          - { value: 2, text: { en: 2 Pods, ko: 2개 } }
          - { value: 0, text: { en: None, ko: 하나도 없음 } }
        after:
          en: A budget limits only planned evictions.
          ko: PDB는 계획된 축출만 제한합니다.
        explanation:
          en: All three Pods are lost with their node, and the shop is closed. A drain asks before it evicts. A power failure doesn’t, and neither does `kubectl delete` or a rollout. To survive accidents, spread the replicas across nodes.
          ko: Pod 3개를 노드와 함께 모두 잃어 쇼핑몰이 문을 닫았습니다. 드레인은 축출해도 되는지 먼저 묻지만 정전은 묻지 않습니다. `kubectl delete`와 롤아웃도 마찬가지입니다. 사고에 대비하려면 레플리카를 여러 노드에 나눠 두어야 합니다.

  - title: { en: Backups, ko: 백업 }
    start:
      cluster: small
      steps:
        - apply: orders
        - wait: 15s
        - run: kubectl exec deployment/orders -- sh -c 'echo 42 > /data/orders.db'
    steps:
      - id: static-pods
        kind: figure
        figure:
          file: { en: static-en, ko: static-ko }
          alt:
            en: On cp-1, the kubelet reads four files in /etc/kubernetes/manifests, and starts etcd, the API server, the controller manager, and the scheduler.
            ko: cp-1의 kubelet이 /etc/kubernetes/manifests의 파일 4개를 읽어 etcd, API 서버, 컨트롤러 매니저, 스케줄러를 시작합니다.
        text:
          en: '**With kubeadm, the control plane runs as static Pods.** The kubelet starts them from files.'
          ko: '**kubeadm의 컨트롤 플레인은 스태틱 Pod로 실행됩니다.** kubelet이 파일을 읽어 시작합니다.'
        prose:
          en: Thursday is for the control plane. Pods come from the API server, so who starts the API server? The kubelet does. It watches one folder on its machine, and runs each Pod manifest there as a **static Pod**, without asking anyone. Match the four files to the four programs on `cp-1`.
          ko: 목요일에는 컨트롤 플레인을 살핍니다. Pod를 만들려면 API 서버가 필요한데, API 서버는 누가 시작할까요? 바로 kubelet입니다. kubelet은 자기 머신의 정해진 폴더에 있는 매니페스트를 API 서버 없이도 실행합니다. 이것이 **스태틱 Pod**입니다. 파일 4개를 `cp-1`의 프로그램 4개와 짝지어 보세요.

      - id: manifest
        kind: do
        hops: []
        light: [kube-scheduler]
        do:
          - run: ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
          - wait: 5s
        until: { run: ssh cp-1 crictl ps | grep kube-scheduler, fails: true }
        text:
          en: '**To change a static Pod, change its file.** Without the file, the Pod stops.'
          ko: '**스태틱 Pod를 바꾸려면 파일을 고칩니다.** 파일을 치우면 Pod도 중지됩니다.'
        prose:
          en: We move one file away, and the scheduler is down until we put it back. A typo in the file can do the same. If that happens to the API server, kubectl stops working too. Then log in to the node and use `crictl`, which asks the container runtime directly for containers and their logs.
          ko: 파일 하나를 치웠더니 스케줄러가 중지되었습니다. 제자리에 돌려놓으면 다시 시작됩니다. 오타 하나로도 이렇게 될 수 있는데, 그것이 API 서버라면 kubectl도 쓸 수 없습니다. 그럴 때는 노드에 접속해 컨테이너 런타임에 직접 묻는 도구인 `crictl`로 컨테이너와 로그를 확인합니다.

      - id: backup
        kind: figure
        figure:
          file: { en: snapshot-en, ko: snapshot-ko }
          alt:
            en: etcd holds Deployments, Services, claims, and all other objects. Saving copies them to the file backup.db, and restoring brings them back.
            ko: etcd에 있는 Deployment, Service, PVC 등 모든 오브젝트를 backup.db 파일로 저장하고, 그 파일에서 다시 복원합니다.
        text:
          en: '**To back up the cluster, save a snapshot of etcd.** One file holds every object.'
          ko: '**클러스터는 etcd 스냅샷으로 백업합니다.** 파일 하나에 모든 오브젝트가 담깁니다.'
        prose:
          en: 'More etcd members won’t undo an accidental deletion, because they all copy it. For that, you need a **snapshot**: `etcdctl snapshot save` writes every object to one file. Keep it on another machine. To restore it, you stop the API server, unpack the file into a new folder, point etcd’s static Pod there, and start the API server. Then restart the scheduler, controller manager, and kubelets.'
          ko: etcd 멤버가 많아도 실수로 지운 것은 되살릴 수 없습니다. 삭제까지 복제되기 때문입니다. 그래서 `etcdctl snapshot save`로 모든 오브젝트를 파일 하나에 담아 다른 머신에 보관합니다. 그림의 `backup.db`가 이 **스냅샷**입니다. 복원할 때는 API 서버를 중지하고 스냅샷을 새 폴더에 풉니다. etcd의 스태틱 Pod가 그 폴더를 쓰도록 고친 뒤 API 서버를 다시 시작합니다. 스케줄러, 컨트롤러 매니저, kubelet도 복원 전의 상태를 기억하고 있으니 재시작해 주세요.

      - id: restore
        kind: question
        takes: 90s
        show: storage
        subject: Deployment/default/orders
        do:
          - run: ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests
          - run: ssh cp-1 'cd /etc/kubernetes/pki/etcd && etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup.db'
          - run: kubectl exec deployment/orders -- rm /data/orders.db
          - run: kubectl delete deployment orders
          - wait: 5s
          - run: ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root
          - wait: 5s
          - run: ssh cp-1 etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored
          - run: ssh cp-1 "sed -i '/path:/s#lib/etcd#lib/restored#' /etc/kubernetes/manifests/etcd.yaml"
          - wait: 5s
          - run: ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests
          - wait: 45s
        until: { ready: deployment/orders }
        observe:
          run: kubectl exec deployment/orders -- ls /data
          cel: "ok ? string(output.contains('orders.db')) : output"
        output: { of: snapshot restore, lines: [1] }
        text:
          en: We delete this app and its volume’s data. What does an etcd backup restore?
          ko: 앱과 볼륨의 데이터를 지운 뒤 etcd 백업을 복원하면 무엇이 돌아올까요?
        prose:
          en: We take a snapshot while the file `orders.db` is on this volume. Then a bad script deletes both the file and the `orders` Deployment, and we restore the snapshot.
          ko: 그림처럼 볼륨에 `orders.db`가 있을 때 스냅샷을 저장합니다. 그 뒤 잘못된 스크립트가 이 파일과 Deployment를 모두 지워서 스냅샷을 복원합니다.
        options:
          - { value: 'false', text: { en: Only the app, ko: 앱만 } }
          - { value: 'true', text: { en: The app and its data, ko: 앱과 데이터 모두 } }
        after:
          en: The app is back, but the file stays deleted. Volumes need their own backup.
          ko: 앱은 돌아왔지만 지운 파일은 없습니다. 볼륨은 따로 백업해야 합니다.
        explanation:
          en: The Pod is running again, but `orders.db` is gone. etcd records that the volume exists and who claims it. The files were only ever on the worker’s disk.
          ko: Pod는 다시 실행되지만 `orders.db`는 없습니다. etcd에는 어떤 볼륨을 누가 쓰는지만 적혀 있습니다. 파일은 처음부터 워커의 디스크에만 있었습니다.

  - title: { en: Upgrades, ko: 업그레이드 }
    start:
      cluster: old
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
        - run: for node in cp-1 worker-1; do ssh $node "sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-mark unhold kubeadm kubelet && apt-get update && apt-get install -y kubeadm='1.36.3-*'"; done
        - wait: 5s
    steps:
      - id: upgrade
        kind: tour
        takes: 90s
        light: [cp-1]
        do:
          - run: ssh cp-1 kubeadm upgrade apply v1.36.3 -y
          - run: kubectl drain cp-1 --ignore-daemonsets
          - run: ssh cp-1 "apt-get install -y kubelet='1.36.3-*' && systemctl daemon-reload && systemctl restart kubelet"
          - run: kubectl uncordon cp-1
          - wait: 10s
        until:
          ready: nodes
          cel: items.map(n, n.status.nodeInfo.kubeletVersion) == ['v1.36.3', 'v1.35.7', 'v1.35.7']
        text:
          en: '**Upgrade the control plane first.** Go one minor version at a time, as from 1.35 to 1.36.'
          ko: '**업그레이드는 컨트롤 플레인부터 합니다.** 1.35에서 1.36처럼 마이너 버전을 하나씩 올립니다.'
        prose:
          en: Friday is upgrade day, since each **minor version**, such as 1.35, gets fixes for only about a year. On `cp-1`, we first install the new kubeadm. Its `kubeadm upgrade apply` rewrites the static Pods’ files. Then we drain the node and update its kubelet. The workers still say v1.35.7. A kubelet may trail the API server by up to three minor versions, but must never be ahead.
          ko: 금요일에는 업그레이드합니다. 1.35 같은 **마이너 버전**은 패치가 약 1년 동안만 나오기 때문입니다. `cp-1`에 새 kubeadm부터 설치합니다. 그다음 `kubeadm upgrade apply`로 스태틱 Pod의 파일을 바꾸고, 드레인한 뒤 kubelet도 올렸습니다. 워커는 아직 v1.35.7입니다. kubelet은 API 서버보다 마이너 버전 3개까지 낮아도 되지만, 높으면 안 됩니다.

      - id: workers
        kind: tour
        show: workers
        light: [worker-1]
        do:
          - run: ssh worker-1 kubeadm upgrade node
          - run: kubectl drain worker-1 --ignore-daemonsets
          - run: ssh worker-1 "apt-get install -y kubelet='1.36.3-*' && systemctl daemon-reload && systemctl restart kubelet"
          - wait: 10s
        until:
          run: kubectl get nodes,pods -o wide
          matches: (?s)worker-1 +Ready,SchedulingDisabled[^\n]*v1.36.3(.*1/1 +Running[^\n]*worker-2){2}
        text:
          en: '**Then upgrade the workers, one by one.** kubeadm comes first, and then the kubelet.'
          ko: '**워커는 그다음에 하나씩 업그레이드합니다.** kubeadm이 먼저, kubelet이 나중입니다.'
        prose:
          en: On `worker-1`, we install the new kubeadm, run `kubeadm upgrade node`, drain the node, and update its kubelet. It now says v1.36.3, while `worker-2` runs both `web` Pods. Next, we would uncordon it and swap their roles. Managed services automate this, but they drain nodes too, so your replicas and budgets still matter.
          ko: 워커에도 새 kubeadm을 설치해 `kubeadm upgrade node`를 실행하고, 드레인한 뒤 kubelet을 올립니다. `worker-1`이 v1.36.3이 되는 동안 `web` Pod 2개는 `worker-2`가 맡았습니다. 이제 uncordon하고 역할을 바꾸면 됩니다. 관리형 서비스는 이 과정을 대신해 주지만, 노드를 드레인하기는 마찬가지여서 레플리카와 PDB는 직접 챙겨야 합니다.

      - id: recap
        kind: recap
        recalls: drain
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: A silent node is **NotReady** after 50 seconds. Eviction takes 5 more minutes.
            ko: 응답이 끊긴 노드는 50초 뒤 **NotReady**가 되고, 축출까지는 5분이 더 걸립니다.
          - en: A **budget** paces a drain. Spread replicas to survive failures.
            ko: '**PDB**는 드레인의 속도를 조절합니다. 고장에는 레플리카 분산으로 대비합니다.'
          - en: '**kubeadm** sets up the control plane as **static Pods**.'
            ko: '**kubeadm**은 컨트롤 플레인을 **스태틱 Pod**로 구성합니다.'
          - en: An etcd **snapshot** saves objects. Back up volumes separately.
            ko: etcd **스냅샷**에는 오브젝트만 담깁니다. 볼륨은 따로 백업합니다.
          - en: '**Upgrade** the control plane first, then one worker at a time.'
            ko: '**업그레이드**는 컨트롤 플레인부터, 워커는 하나씩 합니다.'
        prose:
          en: 'You began with one container, and now you can look after the cluster beneath it. Two last calls come in before the weekend: a dead node that held a StatefulSet’s Pod, and a drain that is stuck. Predict how each one ends.'
          ko: 컨테이너 하나에서 시작해 클러스터를 돌보는 데까지 왔습니다. 당번을 마치기 전에 두 가지만 더 예측해 보세요. 고장 난 노드에 있던 것이 StatefulSet의 Pod라면 어떻게 될까요? 끝나지 않는 드레인은 어떻게 풀 수 있을까요?
        reading:
          - text: { en: Nodes, ko: 노드 }
            url:
              en: https://kubernetes.io/docs/concepts/architecture/nodes/
              ko: https://kubernetes.io/ko/docs/concepts/architecture/nodes/
          - text: { en: Disruptions, ko: 중단(disruption) }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/disruptions/
          - text: { en: Operating etcd clusters, ko: etcd 클러스터 운영(영문) }
            url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
          - text: { en: Upgrading kubeadm clusters, ko: kubeadm 클러스터 업그레이드 }
            url:
              en: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
              ko: https://kubernetes.io/ko/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: nginx:1.27
              readinessProbe:
                httpGet:
                  port: 80
                initialDelaySeconds: 20
                periodSeconds: 2
  orders: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: orders
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: orders
      template:
        metadata:
          labels:
            app: orders
        spec:
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
          containers:
            - name: orders
              image: nginx:1.27
              volumeMounts:
                - name: data
                  mountPath: /data
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .pulse { fill: none; stroke: var(--green); stroke-width: 2 }
        .dead { fill: none; stroke: var(--dim); stroke-width: 2 }
        .dashed { stroke-dasharray: 4 6 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <path class="dead dashed" d="M112 30H88q-16 0-16 16v66M352 30h24q16 0 16 16v66"/>
      <path class="wire" d="M232 56v56"/>
      <rect class="running" x="112" y="4" width="240" height="52" rx="14"/><circle class="green" cx="142" cy="30" r="8"/><path class="tick" d="M138 30l3 3 5-6"/>
      <text class="middle" x="244" y="36" font-size="18">The shop is open</text>
      <rect class="gone" x="0" y="112" width="144" height="196" rx="12"/><text class="middle dim" x="72" y="142">no power</text>
      <path class="dead" d="M16 170h10l6-14 8 26 6-12h82"/>
      <path class="dead" d="M59 226a22 22 0 1 0 26 0M72 216v26"/>
      <rect class="card" x="160" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="232" cy="112" r="4.5"/><text class="middle green" x="232" y="142">serving</text>
      <path class="pulse" d="M176 170h10l6-14 8 26 6-12h16l6-14 8 26 6-12h16l6-14 8 26 6-12h10"/>
      <path class="water" d="M168 200q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <rect class="running" x="175" y="213" width="114" height="36" rx="8"/><text class="middle" x="220" y="236">web</text><circle class="green" cx="273" cy="231" r="8"/><path class="tick" d="M269 231l3 3 5-6"/>
      <rect class="running" x="175" y="256" width="114" height="36" rx="8"/><text class="middle" x="220" y="279">web</text><circle class="green" cx="273" cy="274" r="8"/><path class="tick" d="M269 274l3 3 5-6"/>
      <rect class="card" x="320" y="112" width="144" height="196" rx="12"/><text class="middle blue" x="392" y="142">upgrading</text>
      <path class="water" d="M328 284q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <rect class="badge" x="352" y="160" width="80" height="32" rx="8"/><text class="middle blue" x="392" y="182">v1.36</text>
      <path class="wire" d="M392 230v-32m-6 7 6-7 6 7"/>
      <rect class="card" x="352" y="230" width="80" height="32" rx="8"/><text class="middle dim" x="392" y="252">v1.35</text>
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
        .badge { fill: var(--tint); stroke: var(--blue) }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .pulse { fill: none; stroke: var(--green); stroke-width: 2 }
        .dead { fill: none; stroke: var(--dim); stroke-width: 2 }
        .dashed { stroke-dasharray: 4 6 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <path class="dead dashed" d="M112 30H88q-16 0-16 16v66M352 30h24q16 0 16 16v66"/>
      <path class="wire" d="M232 56v56"/>
      <rect class="running" x="112" y="4" width="240" height="52" rx="14"/><circle class="green" cx="142" cy="30" r="8"/><path class="tick" d="M138 30l3 3 5-6"/>
      <text class="middle" x="244" y="36" font-size="18">쇼핑몰 영업 중</text>
      <rect class="gone" x="0" y="112" width="144" height="196" rx="12"/><text class="middle dim" x="72" y="142">전원 꺼짐</text>
      <path class="dead" d="M16 170h10l6-14 8 26 6-12h82"/>
      <path class="dead" d="M59 226a22 22 0 1 0 26 0M72 216v26"/>
      <rect class="card" x="160" y="112" width="144" height="196" rx="12"/><circle class="lit" cx="232" cy="112" r="4.5"/><text class="middle green" x="232" y="142">서비스 중</text>
      <path class="pulse" d="M176 170h10l6-14 8 26 6-12h16l6-14 8 26 6-12h16l6-14 8 26 6-12h10"/>
      <path class="water" d="M168 200q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <rect class="running" x="175" y="213" width="114" height="36" rx="8"/><text class="middle" x="220" y="236">web</text><circle class="green" cx="273" cy="231" r="8"/><path class="tick" d="M269 231l3 3 5-6"/>
      <rect class="running" x="175" y="256" width="114" height="36" rx="8"/><text class="middle" x="220" y="279">web</text><circle class="green" cx="273" cy="274" r="8"/><path class="tick" d="M269 274l3 3 5-6"/>
      <rect class="card" x="320" y="112" width="144" height="196" rx="12"/><text class="middle blue" x="392" y="142">업그레이드 중</text>
      <path class="water" d="M328 284q16-9 32 0t32 0 32 0 32 0V293q0 7-7 7h-114q-7 0-7-7z"/>
      <rect class="badge" x="352" y="160" width="80" height="32" rx="8"/><text class="middle blue" x="392" y="182">v1.36</text>
      <path class="wire" d="M392 230v-32m-6 7 6-7 6 7"/>
      <rect class="card" x="352" y="230" width="80" height="32" rx="8"/><text class="middle dim" x="392" y="252">v1.35</text>
    </svg>
  snapshot-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <path class="lit" d="M2 36v248a78 20 0 0 0 156 0V36"/>
      <ellipse class="badge" cx="80" cy="36" rx="78" ry="20"/>
      <path class="card" d="M318 16h108l36 36v240q0 12-12 12H318q-12 0-12-12V28q0-12 12-12zM426 16v36h36"/>
      <text class="middle" x="80" y="88" font-size="18">etcd</text>
      <rect class="water" x="16" y="104" width="128" height="36" rx="8"/><text class="middle" x="80" y="128">Deployments</text>
      <rect class="water" x="16" y="148" width="128" height="36" rx="8"/><text class="middle" x="80" y="172">Services</text>
      <rect class="water" x="16" y="192" width="128" height="36" rx="8"/><text class="middle" x="80" y="216">Claims</text>
      <rect class="water" x="16" y="236" width="128" height="36" rx="8"/><text class="middle" x="80" y="260">Other objects</text>
      <text class="middle" x="384" y="88" font-size="18">backup.db</text>
      <rect class="water" x="320" y="104" width="128" height="36" rx="8"/><text class="middle" x="384" y="128">Deployments</text>
      <rect class="water" x="320" y="148" width="128" height="36" rx="8"/><text class="middle" x="384" y="172">Services</text>
      <rect class="water" x="320" y="192" width="128" height="36" rx="8"/><text class="middle" x="384" y="216">Claims</text>
      <rect class="water" x="320" y="236" width="128" height="36" rx="8"/><text class="middle" x="384" y="260">Other objects</text>
      <path class="wire" d="M164 136h136m-7-6 7 6-7 6M300 216H164m7-6-7 6 7 6"/>
      <rect class="badge" x="192" y="120" width="80" height="32" rx="8"/><text class="middle blue" x="232" y="142">save</text>
      <rect class="badge" x="192" y="200" width="80" height="32" rx="8"/><text class="middle blue" x="232" y="222">restore</text>
    </svg>
  snapshot-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <path class="lit" d="M2 36v248a78 20 0 0 0 156 0V36"/>
      <ellipse class="badge" cx="80" cy="36" rx="78" ry="20"/>
      <path class="card" d="M318 16h108l36 36v240q0 12-12 12H318q-12 0-12-12V28q0-12 12-12zM426 16v36h36"/>
      <text class="middle" x="80" y="88" font-size="18">etcd</text>
      <rect class="water" x="16" y="104" width="128" height="36" rx="8"/><text class="middle" x="80" y="128">Deployment</text>
      <rect class="water" x="16" y="148" width="128" height="36" rx="8"/><text class="middle" x="80" y="172">Service</text>
      <rect class="water" x="16" y="192" width="128" height="36" rx="8"/><text class="middle" x="80" y="216">PVC</text>
      <rect class="water" x="16" y="236" width="128" height="36" rx="8"/><text class="middle" x="80" y="260">기타 오브젝트</text>
      <text class="middle" x="384" y="88" font-size="18">backup.db</text>
      <rect class="water" x="320" y="104" width="128" height="36" rx="8"/><text class="middle" x="384" y="128">Deployment</text>
      <rect class="water" x="320" y="148" width="128" height="36" rx="8"/><text class="middle" x="384" y="172">Service</text>
      <rect class="water" x="320" y="192" width="128" height="36" rx="8"/><text class="middle" x="384" y="216">PVC</text>
      <rect class="water" x="320" y="236" width="128" height="36" rx="8"/><text class="middle" x="384" y="260">기타 오브젝트</text>
      <path class="wire" d="M164 136h136m-7-6 7 6-7 6M300 216H164m7-6-7 6 7 6"/>
      <rect class="badge" x="192" y="120" width="80" height="32" rx="8"/><text class="middle blue" x="232" y="142">저장</text>
      <rect class="badge" x="192" y="200" width="80" height="32" rx="8"/><text class="middle blue" x="232" y="222">복원</text>
    </svg>
  static-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a; --amber: #f9dba6 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b; --amber: #705a2f } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .amber { fill: var(--amber) }
      </style>
      <rect class="card" x="0" y="2" width="464" height="306" rx="12"/><text class="middle" x="426" y="28" font-size="18">cp-1</text>
      <path class="amber" d="M8 20q0-8 8-8h224l26 26h182q8 0 8 8v66q0 8-8 8H16q-8 0-8-8z"/><text x="20" y="35">/etc/kubernetes/manifests</text>
      <path class="water" d="M8 218q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <path class="wire" d="M200 124v22m-6-7 6 7 6-7M200 186v24m-6-7 6 7 6-7"/>
      <rect class="badge" x="144" y="150" width="112" height="32" rx="16"/><text class="middle blue" x="200" y="172" font-size="18">kubelet</text>
      <text class="blue" x="216" y="140">reads the files</text><text class="blue" x="216" y="203">starts static Pods</text>
      <rect class="card" x="20" y="48" width="176" height="28" rx="3"/><text class="middle" x="108" y="67" font-size="15">etcd.yaml</text>
      <rect class="running" x="20" y="230" width="176" height="28" rx="8"/><text class="middle" x="108" y="250">etcd</text>
      <rect class="card" x="204" y="48" width="240" height="28" rx="3"/><text class="middle" x="324" y="67" font-size="15">kube-controller-manager.yaml</text>
      <rect class="running" x="204" y="230" width="240" height="28" rx="8"/><text class="middle" x="324" y="250">controller manager</text>
      <rect class="card" x="20" y="82" width="176" height="28" rx="3"/><text class="middle" x="108" y="101" font-size="15">kube-apiserver.yaml</text>
      <rect class="running" x="20" y="264" width="176" height="28" rx="8"/><text class="middle" x="108" y="284">API server</text>
      <rect class="card" x="204" y="82" width="240" height="28" rx="3"/><text class="middle" x="324" y="101" font-size="15">kube-scheduler.yaml</text>
      <rect class="running" x="204" y="264" width="240" height="28" rx="8"/><text class="middle" x="324" y="284">scheduler</text>
    </svg>
  static-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a; --amber: #f9dba6 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b; --amber: #705a2f } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .badge { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .amber { fill: var(--amber) }
      </style>
      <rect class="card" x="0" y="2" width="464" height="306" rx="12"/><text class="middle" x="426" y="28" font-size="18">cp-1</text>
      <path class="amber" d="M8 20q0-8 8-8h224l26 26h182q8 0 8 8v66q0 8-8 8H16q-8 0-8-8z"/><text x="20" y="35">/etc/kubernetes/manifests</text>
      <path class="water" d="M8 218q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <path class="wire" d="M200 124v22m-6-7 6 7 6-7M200 186v24m-6-7 6 7 6-7"/>
      <rect class="badge" x="144" y="150" width="112" height="32" rx="16"/><text class="middle blue" x="200" y="172" font-size="18">kubelet</text>
      <text class="blue" x="216" y="140">파일 읽기</text><text class="blue" x="216" y="203">스태틱 Pod 시작</text>
      <rect class="card" x="20" y="48" width="176" height="28" rx="3"/><text class="middle" x="108" y="67" font-size="15">etcd.yaml</text>
      <rect class="running" x="20" y="230" width="176" height="28" rx="8"/><text class="middle" x="108" y="250">etcd</text>
      <rect class="card" x="204" y="48" width="240" height="28" rx="3"/><text class="middle" x="324" y="67" font-size="15">kube-controller-manager.yaml</text>
      <rect class="running" x="204" y="230" width="240" height="28" rx="8"/><text class="middle" x="324" y="250">컨트롤러 매니저</text>
      <rect class="card" x="20" y="82" width="176" height="28" rx="3"/><text class="middle" x="108" y="101" font-size="15">kube-apiserver.yaml</text>
      <rect class="running" x="20" y="264" width="176" height="28" rx="8"/><text class="middle" x="108" y="284">API 서버</text>
      <rect class="card" x="204" y="82" width="240" height="28" rx="3"/><text class="middle" x="324" y="101" font-size="15">kube-scheduler.yaml</text>
      <rect class="running" x="204" y="264" width="240" height="28" rx="8"/><text class="middle" x="324" y="284">스케줄러</text>
    </svg>
