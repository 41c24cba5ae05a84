id: running-apps
title:
  en: Running apps in 20 minutes
  ko: 앱 운영 20분
about:
  en: Rollouts, taints and zones, volumes, and the path of a request, for students who know the core concepts.
  ko: 롤아웃, 테인트와 존, 볼륨, 요청의 경로를 핵심 개념을 배운 학생에게 설명합니다.
chapters:
  - title:
      en: 1 Rollouts
      ko: 1 롤아웃
    start: { cluster: default, seed: 1 }
    recorded: { engine: 1.1.0, version: v1.36.3 }
    steps:
      - id: start
        kind: title
        takes: 30s
        about:
          en: How to update an app, survive an outage, keep its data, and reach it by name.
          ko: 앱을 업데이트하고, 장애에 대비하고, 데이터를 보존하고, 이름으로 호출하는 방법을 알아봅니다.
        text:
          en: Running apps on Kubernetes
          ko: 쿠버네티스에서 앱 운영하기
        notes:
          en: 'Students should already know Pods, Deployments, and Services. This lecture has one theme: Pods are replaced all the time, and the app has to keep working anyway.'
          ko: Pod, Deployment, Service를 이미 배운 학생을 위한 강의입니다. 오늘의 주제는 하나입니다. Pod는 수시로 교체되지만, 그래도 앱은 계속 동작해야 합니다.
      - id: app
        kind: tour
        takes: 35s
        view: application
        text:
          en: '**Our app runs as three Pods behind a Service.** They run `nginx:1.27`, and we want to update them without downtime.'
          ko: '**Service 뒤에서 Pod 3개가 요청을 처리합니다.** 지금 실행 중인 `nginx:1.27`을 중단 없이 업데이트해 보겠습니다.'
        notes:
          en: The Service selects Pods by the label `app=web`, whichever version they run. That is what lets us swap the Pods behind it.
          ko: Service는 버전과 상관없이 `app=web` 레이블로 Pod를 고릅니다. 그래서 Service는 그대로 두고 Pod만 바꿀 수 있습니다.
        ask:
          en: If you did this by hand, would you stop an old Pod first or start a new one first?
          ko: 직접 교체한다면 기존 Pod부터 종료할까요, 새 Pod부터 시작할까요?
        do:
          - apply: web
            at: 6s +61.597ms
          - run: kubectl expose deployment web --port=80
            at: 6.51989s +1.439ms
        at: 27.196204s
      - id: surge
        kind: scene
        takes: 60s
        scene: rollout
        beat: last
        select: Deployment/default/web
        text:
          en: '**The rolling update starts by adding one new Pod.** It gets no traffic until its readiness probe passes.'
          ko: '**롤링 업데이트가 먼저 새 Pod를 1개 추가합니다.** readiness 프로브를 통과하기 전에는 트래픽을 받지 않습니다.'
        notes:
          en: 'We ran `kubectl set image`, and the Deployment created a second ReplicaSet. Point to the two green lines: `maxSurge: 1` allows one extra Pod, and `maxUnavailable: 0` keeps three Pods ready. Both settings default to 25%.'
          ko: '`kubectl set image`를 실행하자 Deployment가 ReplicaSet을 하나 더 만들었습니다. 초록색 선 두 개를 짚어 주세요. `maxSurge: 1`은 Pod를 1개 더 허용하고, `maxUnavailable: 0`은 준비된 Pod 3개를 유지합니다. 기본값은 둘 다 25%입니다.'
        do:
          - run: kubectl set image deployment/web nginx=nginx:1.28
            at: 27.196206s +1.34ms
        at: 31.747744s
      - id: replace
        kind: scene
        takes: 45s
        scene: rollout
        beat: last
        select: Deployment/default/web
        text:
          en: '**Once a new Pod is ready, an old one shuts down.** For now, the Service sends traffic to both versions.'
          ko: '**새 Pod가 준비되면 기존 Pod 1개를 종료합니다.** 그동안 Service는 두 버전 모두에 트래픽을 보냅니다.'
        notes:
          en: Follow the arrows to two old Pods and one new Pod. The terminating Pod no longer counts toward the limit, so the next new Pod is already starting.
          ko: 화살표가 기존 Pod 2개와 새 Pod 1개로 이어집니다. 종료 중인 Pod는 개수 제한에 포함되지 않으므로 다음 Pod가 벌써 시작되고 있습니다.
        ask:
          en: What could go wrong while two versions share one database?
          ko: 두 버전이 같은 데이터베이스를 쓰면 어떤 문제가 생길까요?
        at: 34.747746s
      - id: updated
        kind: scene
        takes: 35s
        scene: rollout
        beat: last
        select: Deployment/default/web
        text:
          en: '**All three Pods now run the new version.** At least three Pods were ready the whole time.'
          ko: '**Pod 3개가 모두 새 버전으로 바뀌었습니다.** 준비된 Pod는 한 번도 3개 아래로 줄지 않았습니다.'
        notes:
          en: 'Read the chart from left to right: add a Pod, wait until it is ready, remove an old one, and repeat. The empty ReplicaSet is kept so that we can roll back.'
          ko: 그래프를 왼쪽부터 읽어 주세요. 새 Pod 추가, 준비 완료, 기존 Pod 종료가 반복됩니다. 빈 ReplicaSet은 롤백에 쓸 수 있도록 남겨 둡니다.
        at: 74.747748s
      - id: typo
        kind: question
        takes: 70s
        show: image
        subject: Deployment/default/web
        observe: { get: deployment/web, cel: object.status.readyReplicas }
        options: [{ value: 0 }, { value: 2 }, { value: 3 }]
        after:
          en: Only the new Pod fails. All three old Pods are still ready.
          ko: 새 Pod만 실패하고, 기존 Pod 3개는 모두 준비 상태입니다.
        text:
          en: We update to a tag that does not exist. How many Pods are ready a minute later?
          ko: 없는 이미지 태그로 업데이트하면 1분 뒤 준비된 Pod는 몇 개일까요?
        notes:
          en: Have the class vote before you advance. The API server accepts the change because it does not check whether an image exists. The error appears when a node tries to pull the image.
          ko: 넘기기 전에 손을 들게 하세요. API 서버는 이미지가 있는지 확인하지 않으므로 변경을 받아들입니다. 오류는 노드가 이미지를 받을 때 드러납니다.
        do:
          - run: kubectl set image deployment/web nginx=nginx:1.299
            at: 74.74775s +1.34ms
        at: 135.318989s
      - id: stuck
        kind: scene
        takes: 40s
        scene: rollout
        beat: last
        select: Deployment/default/web
        text:
          en: '**The rollout is stuck, but the app is still up.** No old Pod can be removed until the new one is ready.'
          ko: '**롤아웃은 막혔지만 앱은 계속 동작합니다.** 새 Pod가 준비되기 전에는 기존 Pod를 줄이지 않습니다.'
        notes:
          en: Kubernetes does not roll back automatically. By default, after ten minutes without progress, the Deployment reports `ProgressDeadlineExceeded` and keeps trying.
          ko: 쿠버네티스는 자동으로 롤백하지 않습니다. 기본 설정에서는 10분 동안 진전이 없으면 `ProgressDeadlineExceeded`를 보고할 뿐, 시도는 계속합니다.
      - id: rollback
        kind: scene
        takes: 40s
        scene: rollout
        beat: last
        select: Deployment/default/web
        text:
          en: '**A rollback restores the previous version.** `kubectl rollout undo` removes the broken Pod and keeps the healthy ones.'
          ko: '**롤백하면 이전 버전으로 돌아갑니다.** `kubectl rollout undo`를 실행하자 실패한 Pod만 사라졌습니다.'
        notes:
          en: The Pod names are the same as on the previous slide. A rollback restores only the Pod template. If the typo is in your manifest, fix it there too.
          ko: 앞 슬라이드와 Pod 이름이 같다는 점을 짚어 주세요. 롤백은 Pod 템플릿만 되돌립니다. 매니페스트에도 오타가 있다면 함께 고쳐야 다음에 같은 문제가 생기지 않습니다.
        do:
          - run: kubectl rollout undo deployment/web
            at: 135.318991s +1.34ms +1.34ms
        at: 145.84177s
      - id: recreate
        kind: scene
        takes: 40s
        scene: rollout
        beat: last
        select: Deployment/default/web
        text:
          en: '**The Recreate strategy stops all the old Pods first.** The Service is left with no ready Pods.'
          ko: '**Recreate 전략은 기존 Pod부터 모두 종료합니다.** Service에 준비된 Pod가 하나도 남지 않습니다.'
        notes:
          en: We changed `strategy.type` to `Recreate` and updated to `nginx:1.29`. No new Pod is created until the last old one has stopped.
          ko: '`strategy.type`을 `Recreate`로 바꾸고 `nginx:1.29`로 업데이트했습니다. 기존 Pod가 모두 종료될 때까지 새 Pod는 만들지 않습니다.'
        ask:
          en: What would the mistyped tag have done with this strategy?
          ko: 이 전략에서 태그를 잘못 입력했다면 어떻게 됐을까요?
        do:
          - run: kubectl patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
            at: 145.841772s +1.34ms
          - run: kubectl set image deployment/web nginx=nginx:1.29
            at: 146.432993s +1.34ms
        at: 147.971713s
      - id: downtime
        kind: experiment
        takes: 35s
        experiment: rollout
        values: { strategy: Recreate }
        text:
          en: Recreate never mixes versions, at the cost of some downtime
          ko: Recreate는 버전이 섞이지 않는 대신 앱이 잠시 중단됩니다
        notes:
          en: This experiment updates another app with both strategies. Point to the red part of the lower chart. The outage lasts until the first new Pod is ready. Choose Recreate when two versions must not run at the same time.
          ko: 별도의 앱을 두 전략으로 업데이트해 보는 실험입니다. 아래 그래프의 빨간색 구간을 짚어 주세요. 새 Pod가 하나라도 준비되어야 중단이 끝납니다. Recreate는 두 버전을 동시에 실행하면 안 될 때 씁니다.
  - title:
      en: 2 Taints and zones
      ko: 2 테인트와 존
    start:
      cluster: default
      seed: 2
      nodes: [zone: zone-a, zone: zone-a, zone: zone-b]
    recorded: { engine: 1.1.0, version: v1.36.3 }
    steps:
      - id: taint
        kind: scene
        takes: 55s
        scene: schedule
        beat: filter
        text:
          en: '**A taint keeps new Pods off a node.** We reserved worker-3 for GPU jobs, so the scheduler rules it out.'
          ko: '**테인트는 새 Pod가 노드에 들어오지 못하게 막습니다.** worker-3을 GPU 작업용으로 지정하자 스케줄러가 후보에서 제외합니다.'
        notes:
          en: On a new cluster, we ran `kubectl taint node worker-3 gpu=true:NoSchedule`. The three nodes marked as reserved are the control plane, which is protected by a taint too.
          ko: 새 클러스터에서 `kubectl taint node worker-3 gpu=true:NoSchedule`을 실행했습니다. 위쪽에 자물쇠로 표시된 노드 3대는 컨트롤 플레인이며, 역시 테인트로 보호됩니다.
        do:
          - run: kubectl taint node worker-3 gpu=true:NoSchedule
            at: 6s +1.34ms
          - run: kubectl create deployment web --image=nginx:1.27
            at: 6.614833s
        at: 22.22234s
      - id: reserved
        kind: tour
        takes: 30s
        show: workers
        text:
          en: '**The tainted node stays empty as we scale up.** All four replicas go to the other two workers.'
          ko: '**레플리카를 늘려도 테인트가 있는 노드는 비어 있습니다.** Pod 4개가 모두 나머지 워커 2대에 배정됩니다.'
        notes:
          en: '`NoSchedule` affects only new Pods. `NoExecute` also evicts running Pods, as we will see when a node fails.'
          ko: '`NoSchedule`은 새 Pod에만 적용됩니다. `NoExecute`는 실행 중인 Pod까지 축출하는데, 잠시 뒤 노드 장애에서 보게 됩니다.'
        do:
          - run: kubectl scale deployment web --replicas=4
            at: 22.222342s +1.34ms
        at: 37.896274s
      - id: toleration
        kind: tour
        takes: 50s
        show: workers
        file: trainer
        lines: [5, 6, 7, 8]
        light: [Pod/default/trainer]
        text:
          en: '**A toleration lets a Pod use the tainted node.** The trainer Pod tolerates `gpu` and runs on worker-3.'
          ko: '**톨러레이션이 있는 Pod는 그 노드를 쓸 수 있습니다.** `gpu` 테인트를 허용하는 trainer는 worker-3에서 실행됩니다.'
        notes:
          en: A toleration allows a Pod to run on a tainted node but does not force it there. Here, worker-3 won because it was the emptiest. To require that node, label it and add a `nodeSelector`.
          ko: 톨러레이션은 허용할 뿐 강제하지 않습니다. 여기서는 worker-3이 가장 여유로워서 선택됐습니다. 꼭 이 노드여야 한다면 노드에 레이블을 붙이고 `nodeSelector`도 지정하세요.
        ask:
          en: Could the trainer Pod have been scheduled on worker-1?
          ko: trainer가 worker-1에 배정될 수도 있었을까요?
        do:
          - apply: trainer
            at: 37.896276s +9.399ms
        at: 53.097965s
      - id: spread
        kind: tour
        takes: 50s
        show: workers
        light: [zone-a]
        text:
          en: '**Different nodes can still be in the same zone.** Both `node-spread` Pods are in zone-a, while `zone-spread` has one Pod in each zone.'
          ko: '**노드가 달라도 존은 같을 수 있습니다.** `node-spread`의 Pod는 둘 다 zone-a에 있고, `zone-spread`는 존마다 1개씩 있습니다.'
        notes:
          en: 'A zone is a group of machines that can fail together, such as a data center. Both apps have a topology spread constraint, and only its `topologyKey` differs: the hostname or the zone. We created `node-spread` before removing the taint. Any two nodes satisfy its constraint.'
          ko: 존(zone)은 데이터 센터처럼 한꺼번에 장애가 날 수 있는 머신의 묶음입니다. 두 앱 모두 토폴로지 분배 제약 조건이 있고, `topologyKey`가 호스트 이름인지 존인지만 다릅니다. `node-spread`는 테인트를 지우기 전에 만들었으며, 노드만 서로 다르면 조건을 만족합니다.
        do:
          - run: kubectl delete deployment/web pod/trainer --wait=false
          - apply: node-spread
          - wait: 35s
          - run: kubectl taint node worker-3 gpu-
          - apply: zone-spread
          - wait: 15s
      - id: zone-lost
        kind: question
        takes: 75s
        show: workers
        light: [zone-a]
        observe: { get: deployments, cel: 'items.filter(d, has(d.status.readyReplicas)).size()' }
        options:
          - { value: 2, text: { en: Both apps, ko: 2개 } }
          - { value: 1, text: { en: Only one, ko: 1개 } }
          - { value: 0, text: { en: Neither, ko: 0개 } }
        after:
          en: Only `zone-spread` is up, thanks to its Pod in zone-b.
          ko: zone-b에도 Pod가 있는 `zone-spread`만 동작합니다.
        text:
          en: The workers in zone-a lose power. How many apps are up a minute later?
          ko: zone-a의 워커 노드가 모두 꺼지면 1분 뒤 동작하는 앱은 몇 개일까요?
        notes:
          en: Students may expect new Pods by now, but Kubernetes waits in case the nodes come back. The lost Pods are marked as not ready. They still show as Running because that is the last status their kubelets reported.
          ko: 벌써 새 Pod가 생겼을 것 같지만, 쿠버네티스는 노드가 돌아올 수도 있으므로 기다립니다. 그 노드의 Pod는 준비 상태에서 빠집니다. 여전히 Running으로 보이는 것은 kubelet이 마지막으로 보고한 상태이기 때문입니다.
        do:
          - fault: { kind: stop, target: worker-1, how: power }
          - fault: { kind: stop, target: worker-2, how: power }
          - wait: 60s
      - id: recovered
        kind: tour
        takes: 55s
        show: time
        subject: Deployment/default/node-spread
        text:
          en: '**The app in a single zone is down for about six minutes.** Only then are its Pods evicted and replaced in zone-b.'
          ko: '**존 하나에만 있던 앱은 약 6분 동안 중단됩니다.** 그제야 Pod가 축출되고 zone-b에서 새 Pod가 시작됩니다.'
        notes:
          en: 'An unreachable node gets a `NoExecute` taint, which Pods tolerate for 300 seconds by default. Our constraints set `nodeTaintsPolicy: Honor`. Without that setting, the lost nodes would still count, and one Pod of each app would stay Pending.'
          ko: '연결이 끊긴 노드에는 `NoExecute` 테인트가 붙고, Pod는 기본적으로 300초 뒤에 축출됩니다. 이 예제에는 `nodeTaintsPolicy: Honor`를 지정했습니다. 이 설정이 없으면 장애가 난 노드도 계산에 포함되어 앱마다 Pod 1개가 Pending에 머뭅니다.'
        do: [wait: 360s]
  - title:
      en: 3 Volumes
      ko: 3 볼륨
    start: { cluster: default, seed: 3 }
    recorded: { engine: 1.1.0, version: v1.36.3 }
    steps:
      - id: claim
        kind: tour
        takes: 40s
        view: application
        yaml: true
        text:
          en: '**A PersistentVolumeClaim (PVC) requests storage.** This one stays Pending until a Pod needs it.'
          ko: '**PersistentVolumeClaim(PVC)으로 저장 공간을 요청합니다.** 이 PVC는 사용할 Pod가 생길 때까지 Pending 상태로 기다립니다.'
        notes:
          en: Nothing is wrong here. The StorageClass uses `WaitForFirstConsumer`, so the volume is created only after the scheduler has picked a node for the Pod.
          ko: 오류가 아닙니다. StorageClass가 `WaitForFirstConsumer` 방식이어서, 스케줄러가 Pod의 노드를 고른 뒤에야 볼륨을 만듭니다.
        do:
          - apply: data
            at: 6.14629s +83.795ms
        at: 16.312479s
      - id: bound
        kind: tour
        takes: 35s
        view: application
        text:
          en: '**The claim becomes Bound once a Pod uses it.** The cluster creates a volume and mounts it at `/data`.'
          ko: '**Pod가 PVC를 사용하자 Bound 상태가 됩니다.** 클러스터가 볼륨을 만들어 `/data`에 마운트합니다.'
        notes:
          en: The claim is the request, and the PersistentVolume is the storage that fulfills it. The Pod names only the claim, so the same manifest works with other kinds of storage.
          ko: PVC는 요청이고, PersistentVolume은 그 요청에 연결된 실제 저장 공간입니다. Pod에는 PVC 이름만 적으므로 스토리지 종류가 달라도 같은 매니페스트를 쓸 수 있습니다.
        do:
          - apply: notes
            at: 16.312481s +48.995ms
          - run: kubectl get pvc
            at: 41s
        output: { columns: [NAME, STATUS, CAPACITY] }
        at: 41.593965s
      - id: disk
        kind: tour
        takes: 30s
        show: workers
        light: [worker-2]
        text:
          en: '**This volume lives on one node.** It was created on worker-2, where the Pod was scheduled.'
          ko: '**이 볼륨은 노드 1대의 디스크에 있습니다.** Pod가 배정된 worker-2에 만들어졌습니다.'
        notes:
          en: Point to the disk below the Pod. This cluster uses local storage, so no other node can read the volume. That will matter at the end of this chapter.
          ko: Pod 아래의 디스크를 짚어 주세요. 이 클러스터는 로컬 스토리지를 쓰므로 다른 노드에서는 읽을 수 없습니다. 이 장의 끝에서 그 영향을 확인합니다.
        at: 41.593967s
      - id: files
        kind: tour
        takes: 50s
        view: application
        inside: Pod/default/notes
        text:
          en: '**An emptyDir belongs to the Pod, but a claim does not.** We write one file to each: `draft.txt` and `saved.txt`.'
          ko: '**emptyDir은 Pod에 속하고, PVC는 Pod와 별개입니다.** 각각 `draft.txt`와 `saved.txt`를 저장했습니다.'
        notes:
          en: To the container, both volumes are ordinary directories, and both survive a container restart. Point out which one is inside the Pod’s frame. Next, we delete the Pod.
          ko: 컨테이너에서는 둘 다 평범한 디렉터리로 보이고, 컨테이너가 재시작돼도 유지됩니다. 어느 쪽이 Pod 테두리 안에 있는지 짚어 주세요. 이제 Pod를 삭제합니다.
        do:
          - run: kubectl exec deployment/notes -- sh -c 'echo hello > /cache/draft.txt; echo hello > /data/saved.txt'
            at: 41.593969s +1.84ms +1.84ms
        at: 44.170852s
      - id: survivor
        kind: tour
        takes: 40s
        view: application
        inside: Pod/default/notes
        text:
          en: '**After we delete the Pod, only the file on the claim survives.** The new Pod finds `saved.txt`, but `draft.txt` was deleted with the old emptyDir.'
          ko: '**Pod를 삭제하면 PVC의 파일만 남습니다.** 새 Pod에서도 `saved.txt`는 그대로지만 emptyDir에 있던 `draft.txt`는 사라졌습니다.'
        notes:
          en: The name and IP address show that this is a different Pod. Use an emptyDir for caches and temporary files, and a claim for anything you need to keep.
          ko: 이름과 IP 주소를 보면 다른 Pod임을 알 수 있습니다. 캐시와 임시 파일은 emptyDir에, 보존할 데이터는 PVC에 저장합니다.
        ask:
          en: The new Pod is on worker-2 again. Is that a coincidence?
          ko: 새 Pod도 worker-2에서 실행됩니다. 우연일까요?
        do:
          - run: kubectl delete pod -l app=notes --wait=false
          - wait: 15s
      - id: pinned
        kind: scene
        takes: 50s
        scene: schedule
        beat: pending
        text:
          en: '**A local volume ties the Pod to its node.** With worker-2 cordoned, the next Pod has nowhere to go.'
          ko: '**로컬 볼륨을 쓰는 Pod는 그 노드를 떠날 수 없습니다.** worker-2를 cordon으로 막으면 새 Pod는 갈 곳이 없습니다.'
        notes:
          en: We ran `kubectl cordon worker-2` and deleted the Pod again. Cloud disks can move between nodes, but usually only within a zone. To fix this, go live and run `kubectl uncordon worker-2`.
          ko: '`kubectl cordon worker-2`를 실행하고 Pod를 다시 삭제했습니다. 클라우드 디스크는 다른 노드로 옮길 수 있지만 보통 같은 존 안에서만 가능합니다. L 키를 누르고 `kubectl uncordon worker-2`를 실행하면 해결됩니다.'
        do:
          - run: kubectl cordon worker-2
          - run: kubectl delete pod -l app=notes --wait=false
          - wait: 10s
  - title:
      en: 4 From name to Pod
      ko: 4 이름에서 Pod까지
    start: { cluster: default, seed: 4 }
    recorded: { engine: 1.1.0, version: v1.36.3 }
    steps:
      - id: name
        kind: scene
        takes: 50s
        scene: lookup
        beat: answer
        text:
          en: '**First, DNS turns the name into an IP address.** A client runs `curl web`, and CoreDNS returns the Service’s ClusterIP.'
          ko: '**먼저 DNS가 이름을 IP 주소로 바꿉니다.** 클라이언트가 `curl web`을 실행하면 CoreDNS가 Service의 ClusterIP를 알려 줍니다.'
        notes:
          en: Pod IPs change whenever Pods are replaced, so clients use the Service’s name. The first search domain expands `web` to `web.default.svc.cluster.local`. From another namespace, use `web.default`.
          ko: Pod가 교체되면 IP도 바뀌므로 클라이언트는 Service 이름을 씁니다. `web`에 첫 번째 검색 도메인을 붙이면 `web.default.svc.cluster.local`이 됩니다. 다른 네임스페이스에서는 `web.default`로 호출합니다.
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
            at: 7s
          - run: kubectl expose deployment web --port=80
            at: 7.830907s +1.34ms
          - run: kubectl run client --image=curlimages/curl --command -- sleep infinity
            at: 8.46583s
          - run: kubectl exec client -- curl -s web
            at: 29.114225s +1.34ms
        at: 30.650563s
      - id: service
        kind: scene
        takes: 55s
        scene: request
        beat: arrive
        text:
          en: '**Next, the client’s node picks a Pod.** Its iptables rules replace the ClusterIP with that Pod’s IP address.'
          ko: '**다음으로 클라이언트의 노드가 Pod를 고릅니다.** iptables 규칙이 목적지를 ClusterIP에서 그 Pod의 IP로 바꿉니다.'
        notes:
          en: 'Follow the line: match the Service, pick a ready Pod at random, and rewrite the destination (DNAT). This choice is made once per connection. kube-proxy writes the rules but never handles the packet.'
          ko: 선을 따라가 보세요. Service의 규칙을 찾고, 준비된 Pod를 무작위로 고른 뒤, 목적지를 바꿉니다(DNAT). 선택은 연결마다 한 번만 합니다. kube-proxy는 규칙을 작성할 뿐 패킷을 직접 처리하지 않습니다.
        at: 30.650565s
      - id: network
        kind: scene
        takes: 45s
        scene: network
        beat: result
        text:
          en: '**Finally, the Pod network delivers the packet.** It is routed to the other node and keeps the client’s source address.'
          ko: '**마지막으로 Pod 네트워크가 패킷을 전달합니다.** 패킷은 출발지 주소를 유지한 채 다른 노드의 Pod에 도착합니다.'
        notes:
          en: 'Each node has its own range of Pod IPs and a route to every other node’s range. When a request fails, check the same three parts in order: the name, the Service’s endpoints, and the network.'
          ko: 노드마다 고유한 Pod IP 대역이 있고, 다른 노드의 대역으로 가는 경로도 있습니다. 요청이 실패하면 이름, Service의 엔드포인트, 네트워크 순서로 확인하세요.
        at: 30.650567s
      - id: recap
        kind: recap
        takes: 60s
        points:
          - en: A **rolling update** waits for new Pods to be ready.
            ko: '**롤링 업데이트**는 새 Pod가 준비되기를 기다리며 진행됩니다.'
          - en: A **taint** keeps out Pods that have no **toleration** for it.
            ko: '**테인트**는 **톨러레이션**이 없는 Pod를 막습니다.'
          - en: Replicas in several **zones** protect against outages.
            ko: 레플리카를 여러 **존**에 분산하면 장애가 나도 앱이 동작합니다.
          - en: A **claim** outlives its Pod, but an **emptyDir** does not.
            ko: Pod를 삭제하면 **emptyDir**은 사라지고 **PVC**는 남습니다.
          - en: A request uses **DNS**, the **Service**, and the **Pod network**.
            ko: 요청은 **DNS**, **Service**, **Pod 네트워크**를 거칩니다.
        link: ?lesson=first-rollout
        text:
          en: What to remember
          ko: 오늘의 정리
        notes:
          en: The link opens a lesson in which students run a rollout themselves.
          ko: 링크를 열면 학생이 직접 롤아웃을 해 보는 수업이 시작됩니다.
        ask:
          en: When a Pod is replaced, what changes and what stays the same?
          ko: Pod가 교체되면 무엇이 바뀌고 무엇이 그대로일까요?
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              readinessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: 5
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep: {seconds: 3}
  trainer: |
    apiVersion: v1
    kind: Pod
    metadata: {name: trainer}
    spec:
      tolerations:
        - key: gpu
          operator: Exists
          effect: NoSchedule
      containers:
        - name: trainer
          image: busybox:1.36
          command: [sleep, infinity]
  node-spread: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: node-spread
    spec:
      replicas: 2
      selector:
        matchLabels: {app: node-spread}
      template:
        metadata:
          labels: {app: node-spread}
        spec:
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector:
                matchLabels: {app: node-spread}
          containers:
            - name: nginx
              image: nginx:1.27
  zone-spread: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: zone-spread
    spec:
      replicas: 2
      selector:
        matchLabels: {app: zone-spread}
      template:
        metadata:
          labels: {app: zone-spread}
        spec:
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              nodeTaintsPolicy: Honor
              labelSelector:
                matchLabels: {app: zone-spread}
          containers:
            - name: nginx
              image: nginx:1.27
  data: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
  notes: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: notes
    spec:
      replicas: 1
      selector:
        matchLabels: {app: notes}
      template:
        metadata:
          labels: {app: notes}
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
                - {name: cache, mountPath: /cache}
                - {name: data, mountPath: /data}
          volumes:
            - name: cache
              emptyDir: {}
            - name: data
              persistentVolumeClaim: {claimName: data}
