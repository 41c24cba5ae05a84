id: chapter-controllers
title:
  en: The loop that keeps counting
  ko: 쉬지 않고 개수를 세는 루프
about:
  en: How controllers replace Pods, and which kind of controller suits which work.
  ko: 컨트롤러가 Pod를 어떻게 다시 만드는지, 어떤 일에 어떤 컨트롤러가 맞는지 알아봅니다.
chapters:
  - title: { en: A first look, ko: 맛보기 }
    start:
      steps:
        - apply: web
        - wait: 10s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: Who brings my Pod back?
          ko: 지운 Pod는 누가 다시 만들까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: One of three Pods is deleted. Something notices that it wants three and counts two, and creates a new Pod.
            ko: Pod 3개 중 하나가 지워지자, 누군가 2개뿐임을 알아채고 새 Pod를 만듭니다.
        prose:
          en: Delete one of a Deployment’s Pods, and another appears before you can blink. Who noticed? Try it once at full speed. Then we will slow it down, and follow the loop in the picture.
          ko: Deployment의 Pod는 지워도 곧바로 다시 생깁니다. 누가 알아챈 걸까요? 먼저 직접 지워 본 다음, 그림의 화살표를 따라 천천히 살펴보겠습니다.

      - id: first-look
        kind: tour
        view: application
        takes: 30s
        let:
          first: { get: pods }
        until: { ready: deployment/web }
        text:
          en: '**Can you get rid of a Pod?** This Deployment asks for three.'
          ko: '**Pod를 하나 없앨 수 있을까요?** 이 Deployment는 3개를 요청했습니다.'
        prose:
          en: The shop runs as three Pods. Each name ends in five random characters, so you can tell them apart.
          ko: 쇼핑몰이 Pod 3개로 실행 중입니다. 이름 끝의 다섯 글자가 저마다 달라서 서로 구별할 수 있습니다.
        try:
          text:
            en: '**Delete one, and count again.** Open any of the three Pods in the picture, and press **Delete Pod**.'
            ko: '**하나를 지우고 다시 세어 보세요.** 그림에서 아무 Pod나 연 다음 **Pod 삭제**를 누르면 됩니다.'
          until:
            ready: pods
            cel: items.size() == 3 && items.exists(p, !vars.first.contains(p.metadata.name))
          after:
            en: There are three again, and one has a new name. Something was counting. Let’s start over, and find out what.
            ko: 다시 3개가 되었고, 하나는 처음 보는 이름입니다. 누군가 개수를 세고 있었습니다. 처음부터 따라가 보겠습니다.

  - title: { en: The loop, ko: 루프 }
    steps:
      - id: number
        kind: scene
        scene: reconcile
        beat: owner
        do:
          - apply: web
        until: { ready: deployment/web }
        yaml: { lines: [1, 2, 4, 6, 9, 13, 16, 17] }
        text:
          en: '**You write down a number.** The Deployment gets a ReplicaSet to hold it.'
          ko: '**원하는 개수만 지정합니다.** 이 개수를 맡을 ReplicaSet이 만들어집니다.'
        prose:
          en: 'In an empty cluster, we apply a Deployment that says `replicas: 3`, and it gets a helper, a **ReplicaSet**, to hold that number. Nothing is running yet. So far, these are only two records in the large box, the API server. Deployments belong to the API group `apps`, so the file says `apps/v1`. Core kinds, such as Pods and Services, say only `v1`.'
          ko: '빈 클러스터에 `replicas: 3`이라고 적은 Deployment를 적용하면, 이 개수를 맡을 **ReplicaSet**(레플리카셋)이 따라 생깁니다. 아직 실행 중인 것은 없습니다. 그림의 큰 상자인 API 서버에 기록 2개가 생겼을 뿐입니다. Deployment는 `apps`라는 API 그룹에 속해서 `apps/v1`이라고 적습니다. Pod나 Service 같은 기본 종류는 `v1`만 적습니다.'

      - id: count
        kind: scene
        scene: reconcile
        beat: create
        until: { get: pods, cel: items.size() == 3 }
        text:
          en: '**A controller counts.** It wanted three Pods and found none, so it created three.'
          ko: '**개수는 컨트롤러가 셉니다.** 3개가 있어야 하는데 하나도 없어서 3개를 만들었습니다.'
        prose:
          en: 'A **controller** is a small program that keeps asking one question: does what exists match what you asked for? The ReplicaSet controller wants three Pods and finds none, so it creates three. It counts the Pods that have the labels under `matchLabels`. Those must match the `labels` in `template`, or the API server rejects the Deployment.'
          ko: '**컨트롤러**는 “지금 상태가 원하는 상태와 같은가”만 계속 확인하는 작은 프로그램입니다. 아래쪽의 ReplicaSet 컨트롤러는 3개가 있어야 하는데 하나도 없으니 Pod 3개를 만듭니다. 이때 세는 것은 `matchLabels`의 레이블이 붙은 Pod입니다. 그래서 `template`의 `labels`에도 같은 레이블을 적어야 하고, 다르면 API 서버가 거부합니다.'

      - id: delete
        kind: scene
        scene: reconcile
        beat: delete
        takes: 30s
        let:
          pod: { get: pods, jsonpath: '{.items[0].metadata.name}' }
          ip: { get: pods, jsonpath: '{.items[0].status.podIP}' }
        do:
          - run: kubectl delete pod ${{ pod }} --wait=false
          - wait: 10s
        until: { get: 'pod/${{ pod }}', fails: true }
        text:
          en: '**Now we delete one.** The controller wants three and has two.'
          ko: '**하나를 지워 보겠습니다.** 3개가 있어야 하는데 2개뿐입니다.'
        prose:
          en: 'Watch the three squares. One is empty: the controller wants three and has two. It doesn’t know whether you slipped or meant it, and it doesn’t need to. Two is less than three.'
          ko: 그림 아래쪽의 네모 3개를 보세요. 한 칸이 비었습니다. 실수로 지웠는지 일부러 지웠는지 컨트롤러는 모르고, 알 필요도 없습니다. 하나가 모자란다는 사실만 봅니다.

      - id: replace
        kind: scene
        scene: reconcile
        beat: replace
        until:
          ready: pods
          cel: items.size() == 3 && items.all(p, p.metadata.name != vars.pod && p.status.podIP != vars.ip)
        text:
          en: '**Your Pod did not come back.** This is a new Pod, with a new name.'
          ko: '**지운 Pod가 돌아온 것은 아닙니다.** 이름부터 다른 새 Pod입니다.'
        prose:
          en: Look at the name in the last row. This is a new Pod, made from the same **Pod template**, the part of the Deployment that describes its Pods. It gets its own **IP address**, its number on the network, and remembers nothing of the old one. Pods are never revived, only replaced.
          ko: 맨 아랫줄의 이름을 보세요. Deployment에 적어 둔 틀인 **Pod 템플릿**으로 찍어 낸 새 Pod입니다. 네트워크상의 번호인 **IP 주소**도 새로 받고, 이전 Pod가 하던 일은 전혀 모릅니다. Pod는 되살아나지 않고 교체될 뿐입니다.

      - id: delete-owner
        kind: question
        view: application
        select: ReplicaSet/default/${{ owner }}
        takes: 90s
        let:
          old: { get: pods }
          owner: { get: replicasets }
        do:
          - run: kubectl delete replicaset ${{ owner }}
          - wait: 10s
          - run: kubectl get replicasets
        output: { columns: [NAME, AGE] }
        until: { get: 'replicaset/${{ owner }}', jsonpath: '{.status.readyReplicas}', equals: 3 }
        observe:
          get: pods
          cel: "items.size() == 0 ? 'none' : items.exists(p, vars.old.contains(p.metadata.name)) ? 'same' : 'new'"
        text:
          en: What if we delete the ReplicaSet?
          ko: ReplicaSet을 지우면 어떻게 될까요?
        prose:
          en: It owns these Pods, and the Deployment has a controller too. What is running ten seconds later?
          ko: 이 Pod들은 ReplicaSet의 소유이고, Deployment에도 담당 컨트롤러가 있습니다. 10초 뒤에는 무엇이 실행 중일까요?
        options:
          - { value: none, text: { en: Nothing, ko: 아무것도 없음 } }
          - { value: same, text: { en: The same 3 Pods, ko: 기존 Pod 3개 } }
          - { value: new, text: { en: 3 new Pods, ko: 새 Pod 3개 } }
        after:
          en: The ReplicaSet is recreated under the same name, with new Pods.
          ko: ReplicaSet이 같은 이름으로 다시 만들어지고, Pod도 새로 생깁니다.
        explanation:
          en: All three Pods have new names, and the ReplicaSet is only seconds old. The old Pods were deleted along with their owner. Meanwhile, the Deployment’s controller found its ReplicaSet missing, and made another under the same name. It is the same loop, one level up.
          ko: Pod 3개 모두 이름이 바뀌었고, ReplicaSet도 생긴 지 몇 초밖에 되지 않았습니다. 기존 Pod는 소유자와 함께 삭제되었습니다. 그사이 Deployment의 컨트롤러가 ReplicaSet이 없어진 것을 보고 같은 이름으로 다시 만들었습니다. 한 단계 위에도 같은 루프가 있는 것입니다.

      - id: owners
        kind: do
        view: terminal
        lines: [2, 4]
        let:
          owned: { get: pods, jsonpath: '{.items[0].metadata.name}' }
        do:
          - run: kubectl describe pod ${{ owned }} | grep Controlled
          - run: kubectl describe replicaset web | grep Controlled
        until:
          run: kubectl describe pod/${{ owned }} replicaset/${{ owner }} | grep Controlled
          matches: '(?s)ReplicaSet/web-.*Deployment/web'
        text:
          en: '**Follow the owners to the top.** `Controlled By` names the next one.'
          ko: '**소유자를 따라 맨 위까지 올라갑니다.** `Controlled By`에 소유자가 적혀 있습니다.'
        prose:
          en: 'You don’t need a diagram to find an owner. Read the two `Controlled By` lines from `kubectl describe`: the Pod names the ReplicaSet, and the ReplicaSet names the Deployment. Nothing owns the Deployment, so that is the place to make a change.'
          ko: 소유자는 그림 없이도 찾을 수 있습니다. `kubectl describe`의 출력에서 `Controlled By` 두 줄을 보세요. Pod는 ReplicaSet을, ReplicaSet은 Deployment를 가리킵니다. Deployment 위에는 소유자가 없으니, 바꿀 것이 있으면 여기서 바꿉니다.

      - id: scale
        kind: scene
        scene: reconcile
        beat: remove
        takes: 30s
        do:
          - run: kubectl scale deployment web --replicas=2
          - wait: 5s
        until: { get: pods, cel: items.size() == 2 }
        text:
          en: '**If you want two, change the number.** The controller deletes the extra Pod.'
          ko: '**2개만 남기려면 개수를 고칩니다.** 초과한 Pod는 컨트롤러가 지웁니다.'
        prose:
          en: 'Deleting Pods never makes an app smaller, but `replicas: 2` does. Now there is one Pod too many, and the controller itself deletes the one that is crossed out. To remove them all, ask for zero, or delete the Deployment.'
          ko: 'Pod는 아무리 지워도 줄지 않지만, `replicas: 2`로 고치면 줄어듭니다. 이번에는 하나가 더 많으니 컨트롤러가 직접 지웁니다. 줄이 그어진 Pod입니다. 전부 없애려면 개수를 0으로 하거나 Deployment를 지우면 됩니다.'

      - id: no-scheduler
        kind: question
        takes: 90s
        parts: [kube-scheduler, kube-controller-manager]
        do:
          - fault: { kind: stop, target: cp-1/kube-scheduler }
          - run: kubectl scale deployment web --replicas=3
          - wait: 5s
        observe:
          get: pods
          cel: "items.size() < 3 ? 'none' : items.exists_one(p, !has(p.spec.nodeName)) ? 'waits' : 'runs'"
        text:
          en: We stop the scheduler and ask for a third Pod. Is it created?
          ko: 스케줄러를 중지하고 레플리카를 3개로 늘리면 Pod가 생길까요?
        prose:
          en: Two programs in the control plane are easy to confuse. The **controller manager** runs the controllers, and the scheduler picks a node for each Pod. Let’s see how far we get without the scheduler.
          ko: 컨트롤 플레인에는 헷갈리기 쉬운 프로그램이 둘 있습니다. **컨트롤러 매니저**는 컨트롤러들을 실행하고, 스케줄러는 Pod가 갈 노드를 고릅니다. 스케줄러 없이 어디까지 되는지 보겠습니다.
        options:
          - { value: none, text: { en: 'No', ko: 생기지 않음 } }
          - { value: waits, text: { en: 'Yes, but it waits', ko: 생기지만 대기 } }
          - { value: runs, text: { en: 'Yes, and it runs', ko: 생겨서 실행됨 } }
        after:
          en: The controller creates the Pod, but nothing picks a node for it.
          ko: Pod는 컨트롤러가 만듭니다. 노드를 배정받지 못할 뿐입니다.
        explanation:
          en: The third Pod exists, so creating Pods is not the scheduler’s job. But it sits outside the workers, Pending, because nothing has picked a node for it.
          ko: 세 번째 Pod가 생겼습니다. Pod를 만드는 것은 스케줄러가 아니라는 뜻입니다. 다만 노드를 골라 줄 프로그램이 없어, 워커에 들어가지 못하고 Pending 상태로 기다립니다.

      - id: placed
        kind: question
        takes: 30s
        parts: [kube-scheduler, kube-controller-manager]
        light: [kube-scheduler, kube-controller-manager, 'Pod/default/${{ waiting }}']
        remarks:
          kube-controller-manager: { en: how many, ko: 개수 결정 }
          kube-scheduler: { en: which node, ko: 노드 결정 }
        let:
          waiting: { get: pods, cel: 'items.filter(p, !has(p.spec.nodeName))[0].metadata.name' }
        do:
          - fault: { kind: start, target: cp-1/kube-scheduler }
        until: { ready: deployment/web }
        observe: { get: 'pod/${{ waiting }}', cel: has(object.spec.nodeName) }
        text:
          en: We start the scheduler again. Does it place the Pod that it missed?
          ko: 스케줄러를 다시 시작하면 그사이 생긴 Pod도 배정될까요?
        prose:
          en: The third Pod was created while the scheduler was off, and nobody repeats the request.
          ko: 세 번째 Pod는 스케줄러가 꺼져 있을 때 만들어졌습니다. 명령을 다시 입력하지는 않겠습니다.
        options:
          - { value: 'true', text: { en: 'Yes, by itself', ko: 저절로 배정됨 } }
          - { value: 'false', text: { en: 'No, we must recreate it', ko: 다시 만들어야 함 } }
        after:
          en: The controller decides how many, and the scheduler decides where.
          ko: 개수는 컨트롤러가, 자리는 스케줄러가 정합니다.
        explanation:
          en: 'The third Pod lands on a worker. The scheduler runs a loop of its own: look for Pods without a node, and give them one. It doesn’t matter when they appeared.'
          ko: 세 번째 Pod가 워커에 자리를 잡았습니다. 스케줄러도 노드가 없는 Pod를 찾아 배정하는 일을 쉬지 않고 반복합니다. 언제 생긴 Pod인지는 상관없습니다.

      - id: rollout
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        do:
          - run: kubectl set image deployment/web nginx=nginx:1.28
        until:
          get: replicasets
          cel: items.size() == 2 && items.all(r, r.spec.replicas == 2)
        text:
          en: '**Each version gets its own ReplicaSet.** The Deployment grows one and shrinks the other.'
          ko: '**버전마다 ReplicaSet이 따로 있습니다.** Deployment가 한쪽은 늘리고 한쪽은 줄입니다.'
        prose:
          en: Why have a Deployment at all, if the ReplicaSet does the counting? Change the image, and a second ReplicaSet appears. The Deployment’s controller raises the new one’s number and lowers the old one’s, a step at a time. You are looking at the middle of a rollout.
          ko: 개수를 ReplicaSet이 맡는다면 Deployment는 왜 필요할까요? 이미지를 바꿔 보면 ReplicaSet이 하나 더 생깁니다. Deployment의 컨트롤러가 새 ReplicaSet의 Pod는 조금씩 늘리고 이전 ReplicaSet의 Pod는 조금씩 줄입니다. 그림은 이렇게 롤아웃이 진행되는 도중의 모습입니다.

  - title: { en: Other rules, ko: 다른 규칙 }
    parts: []
    start:
      steps:
        - fault: { kind: stop, target: worker-3, how: power }
        - wait: 60s
        - run: kubectl create deployment logs --image=busybox:1.36 --replicas=2 -- sleep infinity
        - wait: 10s
    steps:
      - id: wrong-kind
        kind: question
        show: workers
        takes: 90s
        do:
          - fault: { kind: start, target: worker-3 }
          - wait: 30s
        until: { ready: node/worker-3 }
        observe: { get: pods, cel: "items.exists(p, p.spec.nodeName == 'worker-3')" }
        text:
          en: A Deployment runs two log collectors. How many run after we power on a third worker?
          ko: 로그 수집기 2개를 Deployment로 실행 중입니다. 세 번째 워커를 켜면 몇 개가 될까요?
        prose:
          en: Should everything be a Deployment? These `logs` Pods collect the logs of the node that they run on. Two workers are in use, so we made a Deployment with two replicas. Now we power on the spare, `worker-3`.
          ko: 무엇이든 Deployment로 만들면 될까요? 그림의 `logs` Pod는 자기 노드의 로그를 모으는 수집기입니다. 쓰고 있는 워커가 2대여서 레플리카가 2개인 Deployment로 만들었습니다. 이제 예비로 둔 `worker-3`의 전원을 켜 보겠습니다.
        options:
          - { value: 'false', text: { en: Two, ko: 2개 } }
          - { value: 'true', text: { en: Three, ko: 3개 } }
        after:
          en: A Deployment counts Pods, not nodes.
          ko: Deployment는 Pod만 세고 노드는 세지 않습니다.
        explanation:
          en: '`worker-3` stays empty. The controller wants two and has two, so it sees nothing wrong. We said “two” when we meant “one on each node.”'
          ko: '`worker-3`은 비어 있습니다. 2개를 원하는데 2개가 있으니 컨트롤러가 보기에는 문제가 없습니다. “노드마다 1개”라고 해야 할 것을 “2개”라고 적은 탓입니다.'

      - id: daemon-set
        kind: do
        show: workers
        takes: 30s
        hops: []
        do:
          - run: kubectl delete deployment logs
          - apply: daemonset
          - wait: 35s
        until: { ready: daemonset/logs, jsonpath: '{.status.numberReady}', equals: 3 }
        text:
          en: '**A DaemonSet runs one Pod on each node.** The loop is the same, but the rule is different.'
          ko: '**DaemonSet은 노드마다 Pod를 하나씩 둡니다.** 루프는 같고 규칙만 다릅니다.'
        prose:
          en: 'We swap the Deployment for a **DaemonSet**, and all three workers have a collector. (The control plane’s node is normally off limits.) There is no number to write down. This controller asks a different question: is any node missing its Pod? You can even add a kind of your own, a **custom resource**, with its own controller.'
          ko: Deployment를 **DaemonSet**(데몬셋)으로 바꾸자 워커 3대 모두에 수집기가 생겼습니다. 컨트롤 플레인 노드는 보통 제외됩니다. 개수는 적지 않습니다. 이 컨트롤러는 Pod가 빠진 노드가 있는지를 확인하기 때문입니다. **커스텀 리소스**로 새 종류를 정의하고 컨트롤러를 직접 만들 수도 있습니다.

      - id: kinds
        kind: do
        view: objects
        light: [StatefulSet]
        do:
          - apply: statefulset
        until: { ready: pod/db-1 }
        text:
          en: '**A StatefulSet gives each Pod a lasting name.** Use it when Pods are not interchangeable.'
          ko: '**StatefulSet은 Pod마다 고정된 이름을 줍니다.** Pod끼리 서로 대신할 수 없을 때 씁니다.'
        prose:
          en: 'Any web server can stand in for another, but each member of a database has its own data. Compare the names: the `logs` Pods end in random characters, while a **StatefulSet** numbers its Pods `db-0` and `db-1`. A replacement is still a new Pod, but it inherits the name, and any disk that goes with it.'
          ko: 웹 서버는 서로 대신할 수 있지만, 데이터베이스는 저마다 자기 데이터가 있습니다. 이름을 비교해 보세요. `logs` Pod는 끝이 무작위인데, **StatefulSet**(스테이트풀셋)의 Pod는 `db-0`, `db-1`처럼 번호가 붙습니다. 교체된 새 Pod는 이 이름과 거기에 딸린 디스크를 물려받습니다.

  - title: { en: Work that ends, ko: 끝이 있는 작업 }
    start:
      steps:
        - run: kubectl create job backup --image=busybox:1.36 -- sleep 10
        - wait: 8s
    steps:
      - id: job
        kind: question
        view: application
        show: time
        subject: Job/default/backup
        do:
          - wait: 15s
        until: { ready: job/backup }
        observe: { get: pods, cel: items.size() > 1 }
        text:
          en: What does the controller do when this backup Job finishes?
          ko: 백업 Job의 Pod가 끝나면 컨트롤러는 무엇을 할까요?
        prose:
          en: Some work, such as a backup, runs as a **Job**. The bar is this Job’s Pod, and time runs to the right. In a moment the backup will succeed, and no Pod will be running.
          ko: 백업 같은 작업은 **Job**(잡)으로 실행합니다. 그림의 막대가 이 Job의 Pod이고, 시간은 오른쪽으로 흐릅니다. 잠시 뒤 백업이 성공하면 실행 중인 Pod는 하나도 없게 됩니다.
        options:
          - { value: 'false', text: { en: Nothing more, ko: 그대로 둠 } }
          - { value: 'true', text: { en: Creates a new Pod, ko: 새 Pod를 만듦 } }
        after:
          en: A Job counts successes, and by default one is enough.
          ko: Job은 성공한 횟수를 셉니다. 기본값은 1번입니다.
        explanation:
          en: The bar ends, and no other follows. A program ends with an **exit code**, and 0 means success. The backup returned 0, so the Job is complete.
          ko: 막대가 끝난 뒤로 새 막대가 없습니다. 프로그램은 끝날 때 **종료 코드**를 남기는데, 0이면 성공입니다. 백업이 0으로 끝났으므로 Job이 완료되었습니다.

      - id: retries
        kind: do
        view: application
        show: time
        subject: Job/default/broken
        do:
          - apply: broken
          - wait: 30s
        until:
          get: job/broken
          cel: object.status.failed == 2 && object.status.conditions.exists(c, c.type == 'Failed')
        yaml: { lines: [6, 9] }
        text:
          en: '**After a failure, a Job tries again.** `backoffLimit` sets the number of retries.'
          ko: '**실패하면 Job은 다시 시도합니다.** 재시도 횟수는 `backoffLimit`으로 정합니다.'
        prose:
          en: 'This Job’s program always fails. See the gap between the two bars: after the first failure, the controller waits before it creates a second Pod. We allowed one retry with `backoffLimit: 1`, so there it gives up.'
          ko: '이번 Job의 프로그램은 항상 실패합니다. 두 막대 사이의 간격을 보세요. 첫 Pod가 실패하자 컨트롤러가 잠시 기다렸다가 두 번째 Pod를 만듭니다. `backoffLimit: 1`로 재시도를 1번만 허용했으므로 여기서 포기합니다.'

      - id: cronjob
        kind: do
        view: application
        show: time
        subject: CronJob/default/report
        do:
          - run: kubectl create cronjob report --image=busybox:1.36 --schedule='* * * * *' -- sleep 20
        within: 4m
        until:
          get: jobs
          cel: items.filter(j, j.metadata.name.startsWith('report') && has(j.status.completionTime)).size() == 3
        text:
          en: '**A CronJob creates Jobs on a schedule.** Five stars mean every minute.'
          ko: '**CronJob은 일정에 맞춰 Job을 만듭니다.** 별표 5개는 매분이라는 뜻입니다.'
        prose:
          en: 'These three runs started a minute apart. Each is a new Job, created by a **CronJob**. Its schedule has five fields: minute, hour, day, month, and weekday. A star means “every,” so ours runs every minute, and `0 3 * * *` would run daily at 3:00 (usually UTC). If a run lasts too long, the next one starts anyway, unless you change `concurrencyPolicy`.'
          ko: 막대 3개가 1분 간격으로 시작됩니다. 하나하나가 **CronJob**(크론잡)이 만든 Job입니다. 일정은 분, 시, 일, 월, 요일의 다섯 칸으로 적고, 별표는 “매번”을 뜻합니다. 모두 별표면 매분, `0 3 * * *`이면 매일 오전 3시(보통 UTC 기준)입니다. `concurrencyPolicy`를 바꾸지 않으면 앞의 Job이 끝나지 않았어도 다음 Job이 시작됩니다.

      - id: recap
        kind: recap
        recalls: replace
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: A **controller** makes what exists match what you asked for.
            ko: '**컨트롤러**는 지금 상태를 원하는 상태에 맞춥니다.'
          - en: Deleted Pods are replaced. For a lasting change, edit the top **owner**.
            ko: 지운 Pod는 새로 생깁니다. 변경은 맨 위의 **소유자**에서 해야 유지됩니다.
          - en: A **Deployment** keeps a number, a **StatefulSet** keeps names, and a **DaemonSet** covers nodes.
            ko: '**Deployment**는 개수를, **StatefulSet**은 이름을, **DaemonSet**은 노드마다 1개를 지킵니다.'
          - en: A **Job** runs to completion, and a **CronJob** repeats it.
            ko: '**Job**은 일을 끝내고, **CronJob**은 그 일을 반복합니다.'
        prose:
          en: One case is left for you to predict. Nobody deletes a Deployment’s Pod, but the program inside it exits. Who steps in this time?
          ko: 한 가지 경우가 남았습니다. Deployment의 Pod를 아무도 지우지 않았는데 그 안의 프로그램이 끝나면 누가 나설까요? 배운 내용을 정리하고 직접 예측해 보세요.
        reading:
          - text: { en: Controllers, ko: 컨트롤러 }
            url:
              en: https://kubernetes.io/docs/concepts/architecture/controller/
              ko: https://kubernetes.io/ko/docs/concepts/architecture/controller/
          - text: { en: Workloads, ko: 워크로드 }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/
          - text: { en: Init containers, ko: 초기화 컨테이너 }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/init-containers/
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
            - name: nginx
              image: nginx:1.27
  daemonset: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: logs
    spec:
      selector:
        matchLabels:
          app: logs
      template:
        metadata:
          labels:
            app: logs
        spec:
          containers:
            - name: logs
              image: busybox:1.36
              command: [sleep, infinity]
  statefulset: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: db
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: db
              image: redis:7
  broken: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: broken
    spec:
      backoffLimit: 1
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: work
              image: busybox:1.36
              command: [sh, -c, 'sleep 5; exit 1']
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
      <rect class="lit" x="112" y="4" width="240" height="104" rx="14"/>
      <text class="middle" x="232" y="38" font-size="18">“I want 3. I count 2.”</text>
      <rect class="blue" x="171" y="58" width="34" height="34" rx="8"/><rect class="blue" x="215" y="58" width="34" height="34" rx="8"/><rect class="gone" x="259" y="58" width="34" height="34" rx="8"/>
      <rect class="card" x="0" y="160" width="464" height="148" rx="12"/>
      <path class="water" d="M8 190q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="226" cy="205" r="3.5"/><circle class="panel" cx="216" cy="198" r="2"/>
      <rect class="gone" x="18" y="214" width="101" height="66" rx="10"/>
      <text class="middle dim struck" x="68" y="240">web-a</text>
      <text class="middle dim" x="68" y="265">deleted</text>
      <rect class="running" x="127" y="222" width="101" height="66" rx="10"/>
      <text class="middle" x="177" y="248">web-b</text>
      <circle class="green" cx="177" cy="268" r="8"/><path class="tick" d="M173 268l3 3 5-6"/>
      <rect class="running" x="236" y="216" width="101" height="66" rx="10"/>
      <text class="middle" x="286" y="242">web-c</text>
      <circle class="green" cx="286" cy="262" r="8"/><path class="tick" d="M282 262l3 3 5-6"/>
      <rect class="lit" x="345" y="210" width="101" height="66" rx="10"/>
      <text class="middle" x="395" y="236">web-d</text>
      <text class="middle blue" x="395" y="261">new</text>
      <path class="wire" d="M68 214V72q0-16 16-16h24m-7-6 7 6-7 6M352 56h28q16 0 16 16v134m-6-7 6 7 6-7"/>
      <rect class="kernel" x="28" y="112" width="80" height="32" rx="8"/><text class="middle blue" x="68" y="134">notice</text>
      <rect class="kernel" x="356" y="112" width="80" height="32" rx="8"/><text class="middle blue" x="396" y="134">create</text>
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
      <rect class="lit" x="112" y="4" width="240" height="104" rx="14"/>
      <text class="middle" x="232" y="38" font-size="18">“3개여야 하는데 2개네.”</text>
      <rect class="blue" x="171" y="58" width="34" height="34" rx="8"/><rect class="blue" x="215" y="58" width="34" height="34" rx="8"/><rect class="gone" x="259" y="58" width="34" height="34" rx="8"/>
      <rect class="card" x="0" y="160" width="464" height="148" rx="12"/>
      <path class="water" d="M8 190q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="226" cy="205" r="3.5"/><circle class="panel" cx="216" cy="198" r="2"/>
      <rect class="gone" x="18" y="214" width="101" height="66" rx="10"/>
      <text class="middle dim struck" x="68" y="240">web-a</text>
      <text class="middle dim" x="68" y="265">삭제됨</text>
      <rect class="running" x="127" y="222" width="101" height="66" rx="10"/>
      <text class="middle" x="177" y="248">web-b</text>
      <circle class="green" cx="177" cy="268" r="8"/><path class="tick" d="M173 268l3 3 5-6"/>
      <rect class="running" x="236" y="216" width="101" height="66" rx="10"/>
      <text class="middle" x="286" y="242">web-c</text>
      <circle class="green" cx="286" cy="262" r="8"/><path class="tick" d="M282 262l3 3 5-6"/>
      <rect class="lit" x="345" y="210" width="101" height="66" rx="10"/>
      <text class="middle" x="395" y="236">web-d</text>
      <text class="middle blue" x="395" y="261">새 Pod</text>
      <path class="wire" d="M68 214V72q0-16 16-16h24m-7-6 7 6-7 6M352 56h28q16 0 16 16v134m-6-7 6 7 6-7"/>
      <rect class="kernel" x="28" y="112" width="80" height="32" rx="8"/><text class="middle blue" x="68" y="134">감지</text>
      <rect class="kernel" x="356" y="112" width="80" height="32" rx="8"/><text class="middle blue" x="396" y="134">생성</text>
    </svg>
