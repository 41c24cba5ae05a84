id: chapter-storage
title:
  en: A safe place for one file
  ko: 파일 하나를 끝까지 지키기
about:
  en: Move a file out of its container, its Pod, and its node, and see what it survives in each place.
  ko: 파일을 컨테이너 밖으로, Pod 밖으로, 노드 밖으로 옮기면서 어디에 두어야 남는지 알아봅니다.
chapters:
  - title: { en: Volumes, ko: 볼륨 }
    start:
      nodes: [name: worker-1, name: worker-2]
      steps:
        - run: kubectl cordon worker-2
        - apply: web
        - wait: 10s
        - run: kubectl exec deploy/web -- sh -c 'mkdir /data; touch /data/orders'
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: Where does my data live?
          ko: 내 데이터는 어디에 저장될까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A file named orders could go to a folder in the container, in the Pod, or on the node, or to a disk outside them all.
            ko: orders 파일을 둘 수 있는 곳은 컨테이너 안, Pod 안, 노드 안의 폴더와 노드 밖의 디스크입니다.
        prose:
          en: Our shop saves its orders in one file, and we must not lose it. The picture offers four places to keep it. Let’s try them from the inside out.
          ko: 우리 쇼핑몰은 주문 내역을 파일 하나에 저장합니다. 절대 잃어버리면 안 되는 파일입니다. 그림의 네 곳 중 어디에 두어야 할까요? 가장 안쪽부터 시험해 보겠습니다.

      - id: restart
        kind: question
        view: application
        show: storage
        subject: Deployment/default/web
        let:
          pod: { get: pods }
        do:
          - fault: { kind: kill-container, target: 'default/${{ pod }}' }
          - wait: 3s
        until:
          ready: pod/${{ pod }}
          cel: object.status.containerStatuses[0].restartCount == 1
        observe: { run: kubectl exec deploy/web -- ls /data/orders, cel: ok }
        text:
          en: Does a container keep its files when it restarts?
          ko: 컨테이너가 재시작되어도 파일이 남을까요?
        prose:
          en: The arrow leads from the path that the app sees, `/data`, to where `orders` is really stored. In a moment, the app will crash and restart in the same Pod.
          ko: 화살표는 앱이 보는 경로 `/data`에서 `orders` 파일이 실제로 저장된 곳으로 이어집니다. 잠시 뒤 앱이 비정상 종료되고, 같은 Pod 안에서 재시작됩니다.
        options:
          - { value: 'true', text: { en: 'Yes, they stay', ko: 남음 } }
          - { value: 'false', text: { en: 'No, they are lost', ko: 사라짐 } }
        after:
          en: A restart makes a new container from the image.
          ko: 재시작하면 이미지에서 컨테이너를 새로 만듭니다.
        explanation:
          en: '`orders` is crossed out. It was stored in the old container, which the kubelet never starts again. (That differs from `docker restart`.) Here is the rule for all of these pictures: a file lasts only as long as the box around it.'
          ko: '`orders`에 줄이 그어졌습니다. `docker restart`와 달리 쿠버네티스는 이미지에서 컨테이너를 새로 만들기 때문입니다. 앞으로 나올 그림도 읽는 법은 같습니다. 파일의 수명은 그 파일을 둘러싼 상자보다 길 수 없습니다.'

      - id: volume
        kind: do
        view: application
        show: storage
        subject: Deployment/default/web
        yaml: { slide: false }
        do:
          - apply: with-empty-dir
          - wait: 6s
          - run: kubectl exec deploy/web -- touch /data/orders /tmp/notes
        until: { run: kubectl exec deploy/web -- ls /data/orders /tmp/notes }
        text:
          en: '**A volume keeps files outside the container.** It appears at its `mountPath`.'
          ko: '**볼륨은 파일을 컨테이너 밖에 둡니다.** 앱에는 `mountPath`의 폴더로 보입니다.'
        prose:
          en: 'To get the file out of the container, we **mount** a **volume**: outside storage that the app sees as a folder. `volumes` says what it is, and `volumeMounts` says where it appears. Ours is an **emptyDir**, a folder that belongs to the Pod. The arrow from `/data` now leaves the container. Other paths, such as `/tmp`, still end inside it.'
          ko: 파일을 컨테이너 밖에 두려면 **볼륨**이 필요합니다. 컨테이너에 폴더처럼 붙여 쓰는 저장 공간이고, 이렇게 붙이는 일을 **마운트**라고 합니다. 무엇을 붙일지는 `volumes`에, 어디에 붙일지는 `volumeMounts`에 적습니다. Pod에 딸린 폴더인 **emptyDir**을 붙이자 `/data`의 화살표가 컨테이너를 벗어납니다. `/tmp` 같은 다른 경로는 여전히 컨테이너 안입니다.

      - id: empty-dir
        kind: do
        view: application
        show: storage
        subject: Deployment/default/web
        takes: 30s
        do:
          - run: kubectl delete pod -l app=web --wait=false
          - wait: 4s
        until:
          { run: kubectl exec deploy/web -- find /data /tmp -type f, cel: "ok && output == ''" }
        text:
          en: '**An emptyDir is deleted with its Pod.** The next Pod gets an empty one.'
          ko: '**emptyDir은 Pod와 함께 삭제됩니다.** 새 Pod는 빈 폴더를 받습니다.'
        prose:
          en: We delete the Pod, as every rollout does. Both files were inside its box, so both are gone. Use an emptyDir for a cache, or to share files between the containers of one Pod.
          ko: 롤아웃할 때처럼 Pod를 지워 보았습니다. 두 파일 모두 Pod 상자 안에 있었으니 함께 사라졌습니다. emptyDir은 캐시를 두거나 한 Pod의 컨테이너끼리 파일을 주고받을 때 씁니다.

      - id: host-path
        kind: do
        view: application
        show: storage
        subject: Deployment/default/web
        takes: 30s
        yaml: { slide: false }
        do:
          - apply: with-host-path
          - wait: 6s
          - run: kubectl exec deploy/web -- touch /data/orders
        until:
          run: kubectl get pods -o wide | grep 'Running.*worker-1' && ssh worker-1 ls /srv/shop/orders
        text:
          en: '**A hostPath is a folder on the node.** It outlives the Pod.'
          ko: '**hostPath는 노드에 있는 폴더입니다.** Pod를 지워도 남습니다.'
        prose:
          en: 'We go one box further out. A **hostPath** volume mounts one of the node’s own folders, here `/srv/shop`. We save `orders` again, and it lands outside the Pod, on `worker-1`. Avoid hostPath in real apps: it can hand an intruder the node’s own files, including its credentials.'
          ko: 상자를 하나 더 벗어나 보겠습니다. **hostPath** 볼륨은 노드의 폴더를 그대로 마운트합니다. `orders`를 다시 저장하니 이번에는 Pod 밖, `worker-1`의 `/srv/shop`에 들어갑니다. 실제 앱에서는 hostPath를 피하세요. 앱이 뚫리면 노드의 파일과 인증 정보까지 넘어갈 수 있습니다.

      - id: other-node
        kind: question
        view: application
        show: storage
        subject: Deployment/default/web
        do:
          - run: kubectl uncordon worker-2
          - run: kubectl drain worker-1 --ignore-daemonsets
          - wait: 12s
        until:
          run: kubectl get pods -o wide | grep 'Running.*worker-2' && ssh worker-1 ls /srv/shop/orders
        observe:
          run: kubectl exec deploy/web -- ls /data
          cel: "!ok ? 'fails' : output == '' ? 'empty' : 'file'"
        text:
          en: If the next Pod runs on another node, what does it find in the hostPath?
          ko: 새 Pod가 다른 노드에서 실행되면 hostPath에는 무엇이 있을까요?
        prose:
          en: The Pod and `orders` are both on `worker-1`, so far our only open node. We will open `worker-2` to new Pods (`uncordon`), and then close `worker-1` and remove its Pods (`drain`). The replacement Pod asks for the same `/srv/shop`.
          ko: Pod와 `orders`는 지금까지 유일하게 열어 둔 노드인 `worker-1`에 있습니다. 이제 `worker-2`가 새 Pod를 받도록 열고(`uncordon`), `worker-1`은 닫은 뒤 Pod를 모두 내보내겠습니다(`drain`). 새 Pod도 똑같이 `/srv/shop`을 마운트합니다.
        options:
          - { value: file, text: { en: Our orders, ko: 주문 파일 } }
          - { value: fails, text: { en: It cannot start, ko: Pod가 시작되지 않음 } }
          - { value: empty, text: { en: An empty folder, ko: 빈 폴더 } }
        after:
          en: Each node has its own folder.
          ko: 이름만 같을 뿐, 폴더는 노드마다 따로입니다.
        explanation:
          en: There are now two folders with one name. `orders` is crossed out in the new one, because it was left on `worker-1`. The shop runs without an error, and without its orders. We need a place outside every node.
          ko: 이름이 같은 폴더가 2개가 되었습니다. `orders`는 `worker-1`에 남았기 때문에 새 폴더에서는 줄이 그어져 있습니다. 쇼핑몰은 오류 없이 실행되지만 주문 내역이 없습니다. 어느 노드에도 속하지 않는 곳이 필요합니다.

  - title: { en: Claims, ko: PV와 PVC }
    start:
      nodes: [name: worker-1, name: worker-2]
    steps:
      - id: persistent-volume
        kind: do
        view: application
        show: storage
        subject: PersistentVolume/shared
        do:
          - apply: shared
        until: { get: pv/shared, jsonpath: '{.status.phase}', equals: Available }
        yaml: { lines: [6, 8, 10, 12, 13] }
        text:
          en: '**A PersistentVolume (PV) points to storage.** This one describes an NFS file server.'
          ko: '**PersistentVolume(PV)은 스토리지를 가리킵니다.** 이 PV에는 NFS 파일 서버의 정보가 담겨 있습니다.'
        prose:
          en: 'An NFS server sits outside the nodes, and shares folders over the network. An administrator tells the cluster about ours with a **PersistentVolume**, the puzzle piece named `shared`. It holds no files, only the server’s location and its size: `5Gi`, a little over five gigabytes.'
          ko: NFS 서버는 노드 밖에서 네트워크로 폴더를 공유해 줍니다. 관리자는 이런 스토리지를 **PersistentVolume**(퍼시스턴트볼륨), 줄여서 PV로 클러스터에 등록합니다. 그림의 퍼즐 조각 `shared`입니다. PV에는 파일이 없고 서버의 위치와 용량만 적혀 있습니다. 용량 `5Gi`는 5GB가 조금 넘는 크기입니다.

      - id: pending
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - apply: large-claim
          - wait: 2s
        until: { get: pvc/data, jsonpath: '{.status.phase}', equals: Pending }
        yaml: { lines: [1, 2, 4, 6, 8, 11] }
        text:
          en: '**A claim (PVC) stays Pending until a PV fits.** We ask for 10Gi, and there is only 5Gi.'
          ko: '**맞는 PV가 없으면 PVC는 Pending입니다.** 10Gi를 요청했는데 5Gi뿐입니다.'
        prose:
          en: An app asks for storage with a **PersistentVolumeClaim** (PVC), or claim. Kubernetes looks for a free PV that is large enough. The **class** (the type of storage) and the **access mode** (how it may be shared) must also match. We ask for 10Gi, so `shared` is too small. Nothing here can make a new PV, and our claim waits.
          ko: 앱은 필요한 저장 공간을 **PersistentVolumeClaim**(퍼시스턴트볼륨클레임), 줄여서 PVC로 요청합니다. 쿠버네티스는 주인 없는 PV 중에서 용량이 충분하고, 스토리지의 종류인 **클래스**와 공유 방식인 **접근 모드**가 맞는 것을 찾습니다. 10Gi를 요청했더니 `shared`는 용량이 모자라고 새 PV를 만들어 줄 곳도 없어, PVC가 기다리고 있습니다.

      - id: bound
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - run: kubectl delete pvc data --wait=false
          - wait: 1s
          - apply: with-claim
          - wait: 12s
          - run: kubectl exec deploy/web -- touch /data/orders
        until:
          { get: pvc/data, jsonpath: '{.status.phase} {.spec.volumeName}', equals: Bound shared }
        yaml: { slide: false, lines: [32, 36] }
        text:
          en: '**A PV offers storage, and a PVC asks for it.** The Pod names only the claim.'
          ko: '**PV는 제공하는 쪽, PVC는 요청하는 쪽입니다.** Pod에는 PVC의 이름만 적습니다.'
        prose:
          en: 'We ask for 5Gi instead, and the two pieces join: the claim is **Bound**. Follow `/data` through them to `orders`, which is now outside the Pod and its node. Why two objects? The Pod names only the claim, so the same Deployment works on a cluster with different storage.'
          ko: 5Gi로 다시 요청하자 두 조각이 맞물렸습니다. 이렇게 바인딩된 상태가 **Bound**입니다. `/data`에서 화살표를 따라가면 Pod와 노드 밖에 있는 `orders`가 나옵니다. 왜 굳이 둘로 나눌까요? Pod는 PVC의 이름만 알면 되므로, 스토리지가 다른 클러스터에서도 같은 Deployment를 쓸 수 있습니다.

      - id: same-claim
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        takes: 30s
        do:
          - run: kubectl scale deployment web --replicas=2
          - wait: 1s
        until: { run: kubectl get pods -o wide, matches: ContainerCreating.*worker-2 }
        text:
          en: '**A Deployment’s replicas all name the same claim.** Scaling adds no storage.'
          ko: '**Deployment의 레플리카는 모두 같은 PVC를 가리킵니다.** Pod를 늘려도 PVC는 하나입니다.'
        prose:
          en: We add a replica, and pause while it is being created on `worker-2`. It comes from the same template, so it asks for `data` too.
          ko: 레플리카를 하나 늘리고, `worker-2`에서 만들어지는 도중에 시간을 멈췄습니다. 같은 템플릿에서 나온 Pod여서 똑같이 `data`를 요청합니다.

      - id: read-write-many
        kind: question
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        until:
          ready: pods
          cel: items.size() == 2 && items[0].spec.nodeName != items[1].spec.nodeName
        observe:
          run: for pod in $(kubectl get pods -o name); do kubectl exec $pod -- ls /data; done | grep -c orders
        text:
          en: Do two replicas on different nodes share the file?
          ko: 서로 다른 노드의 레플리카가 파일을 공유할까요?
        prose:
          en: The first Pod already has the volume mounted on `worker-1`. The second is on `worker-2`, where the hostPath let us down. Will it start, and find `orders`?
          ko: 볼륨은 이미 `worker-1`의 Pod가 쓰고 있습니다. hostPath는 노드가 달라지자 소용이 없었는데, 이번에는 어떨까요? `worker-2`의 Pod도 실행되어 `orders`를 볼 수 있을까요?
        options:
          - { value: 2, text: { en: 'Yes, both see it', ko: 둘 다 보임 } }
          - { value: 1, text: { en: 'No, only the first', ko: 첫 Pod에서만 보임 } }
        after:
          en: With ReadWriteMany, many nodes can mount one volume.
          ko: ReadWriteMany 볼륨은 여러 노드가 함께 마운트합니다.
        explanation:
          en: 'Both Pods run, and their lines lead through one claim to one server. This is the access mode **ReadWriteMany** (RWX): many nodes can read and write at once. The storage has to support it, as a file server does.'
          ko: 두 Pod 모두 실행되고, 선이 같은 PVC를 거쳐 같은 서버에 닿습니다. 여러 노드가 동시에 읽고 쓰는 이 접근 모드가 **ReadWriteMany**(RWX)입니다. 파일 서버처럼 이를 지원하는 스토리지에서만 쓸 수 있습니다.

  - title: { en: Cloud disks, ko: 클라우드 디스크 }
    start:
      nodes:
        - { name: worker-1, zone: zone-a }
        - { name: worker-2, zone: zone-a }
      steps:
        - run: kubectl cordon worker-2
        - apply: ssd
    steps:
      - id: storage-class
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - apply: disk-claim
          - wait: 2s
        until: { run: kubectl describe pvc data, matches: '(?s)Pending.*WaitForFirstConsumer' }
        yaml: { lines: [6, 8] }
        text:
          en: '**A StorageClass creates PVs on demand.** With `WaitForFirstConsumer`, it waits for a Pod.'
          ko: '**StorageClass는 PV를 자동으로 만듭니다.** `WaitForFirstConsumer`이면 Pod를 기다립니다.'
        prose:
          en: 'The orders move to a database, which needs a fast disk. This time nobody writes a PV. Our claim names `ssd`, a **StorageClass**, which creates one for each claim. That is **dynamic provisioning**. Pending is normal here: the class waits for a Pod, to learn where the disk is needed. A claim that names no class gets the cluster’s default, if it has one.'
          ko: 주문이 늘어 데이터베이스로 옮기려니 빠른 디스크가 필요합니다. 이번에는 PV를 직접 만들지 않습니다. PVC에 적은 **StorageClass**(스토리지클래스) `ssd`가 대신 만들어 주는데, 이를 **동적 프로비저닝**이라고 합니다. 그림의 Pending은 정상입니다. 디스크를 어디에 만들지 정하려고 첫 Pod를 기다리는 중입니다. 클래스를 적지 않은 PVC는 기본 클래스가 있으면 그것을 씁니다.

      - id: attach
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - apply: db
          - wait: 25s
          - run: kubectl exec deploy/db -- touch /data/orders
        until: { get: volumeattachments, jsonpath: '{.items[*].spec.nodeName}', equals: worker-1 }
        text:
          en: '**A cloud disk is attached to a node.** A CSI driver creates it and attaches it.'
          ko: '**클라우드 디스크는 노드에 연결됩니다.** CSI 드라이버가 만들어서 연결해 줍니다.'
        prose:
          en: The Pod arrives, and the class’s **CSI driver**, a plugin that talks to the cloud, creates a 1Gi disk. The cable shows that it is **attached** to `worker-1`, like a USB drive. Check what your own class creates. On a laptop cluster, it is usually just a folder on one node.
          ko: Pod가 생기자 클라우드와 통신하는 플러그인인 **CSI 드라이버**가 1Gi 디스크를 만들었습니다. 그림의 케이블은 이 디스크가 외장 하드처럼 `worker-1`에 **연결**(attach)되었다는 뜻입니다. 무엇이 만들어지는지는 클래스마다 다릅니다. 노트북의 실습용 클러스터라면 대개 노드의 폴더일 뿐입니다.

      - id: full
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        takes: 30s
        do:
          - run: kubectl exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500
            mayFail: true
        until:
          run: kubectl get pods | grep Running && kubectl exec deploy/db -- df /data
          contains: 100%
        text:
          en: '**A full disk does not grow by itself.** Writes fail with `No space left on device`.'
          ko: '**디스크는 가득 차도 저절로 늘지 않습니다.** `No space left on device` 오류가 납니다.'
        prose:
          en: Business is good, and we try to write 1,500Mi of orders. The disk fills up at 1Gi, and the rest is rejected. The Pod still says Running, so its status gives you no warning.
          ko: 장사가 잘되어 주문 1,500Mi를 저장하려 합니다. 디스크는 1Gi에서 가득 차고 나머지는 쓰지 못합니다. 그래도 Pod는 Running이어서, 상태만 봐서는 알아챌 수 없습니다.

      - id: expand
        kind: question
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - apply: larger-disk-claim
        within: 2m
        until:
          run: kubectl get pvc,pods && kubectl exec deploy/db -- df /data
          matches: '(?s)Bound[^\n]* 2Gi .*Running +0 .* (4[89]|5[0-2])%'
        observe: { run: kubectl get pvc data, cel: output.contains('2Gi') }
        yaml: { slide: false }
        text:
          en: Can we resize a volume while its Pod is running?
          ko: Pod가 실행 중인 채로 볼륨의 용량을 늘릴 수 있을까요?
        prose:
          en: We raise the PVC’s request to 2Gi, and leave the Pod alone.
          ko: Pod는 그대로 두고 PVC의 요청만 2Gi로 고칩니다.
        options:
          - { value: 'false', text: { en: 'No, it needs a new Pod', ko: Pod를 교체해야 함 } }
          - { value: 'true', text: { en: 'Yes, it grows', ko: 실행 중에 늘어남 } }
        after:
          en: Raise the PVC’s request, and the disk grows.
          ko: PVC를 고치면 디스크가 따라 커집니다.
        explanation:
          en: 'The PV and the disk follow while the Pod keeps running, and the gauge drops to half. Most drivers can do this, if the StorageClass has `allowVolumeExpansion: true`. There is no way back: a volume can never shrink.'
          ko: '재시작 없이 PV와 디스크가 커져, 사용량 막대가 절반으로 내려갔습니다. StorageClass에 `allowVolumeExpansion: true`가 있으면 대부분의 드라이버가 이렇게 동작합니다. 한번 늘린 디스크는 줄일 수 없습니다.'

      - id: read-write-once
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - run: kubectl uncordon worker-2
          - run: kubectl scale deployment db --replicas=2
          - wait: 5s
        until:
          run: kubectl get pods -o wide; kubectl get events
          matches: '(?s)ContainerCreating[^\n]*worker-2.*Multi-Attach error'
        text:
          en: '**A ReadWriteOnce disk cannot be attached twice.** A second node gets a Multi-Attach error.'
          ko: '**ReadWriteOnce 디스크는 동시에 두 곳에 연결할 수 없습니다.** 다른 노드에서는 Multi-Attach 오류가 납니다.'
        prose:
          en: A second replica worked with the file server, so we open `worker-2` to new Pods (`uncordon`) and try one there. The new Pod is stuck in ContainerCreating, with a Multi-Attach error (“Waiting for detach” from Kubernetes 1.37). This disk’s access mode is **ReadWriteOnce** (RWO), and it is already attached to `worker-1`.
          ko: 닫아 두었던 노드를 `uncordon`으로 열고 이번에도 레플리카를 2개로 늘려 봅니다. 그런데 `worker-2`의 Pod가 Multi-Attach 오류를 내며 ContainerCreating에 머뭅니다. 이 디스크의 접근 모드는 **ReadWriteOnce**(RWO)이고, 이미 `worker-1`에 연결되어 있기 때문입니다. 쿠버네티스 1.37부터는 오류 문구가 “Waiting for detach”입니다.

      - id: lost-node
        kind: question
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        takes: 90s
        let:
          first:
            { get: pods, cel: "items.filter(p, p.spec.nodeName == 'worker-1')[0].metadata.name" }
        do:
          - fault: { kind: stop, target: worker-1, how: power }
          - wait: 65s
          - run: kubectl delete pod ${{ first }} --force
          - run: kubectl scale deployment db --replicas=1
          - wait: 15s
        until: { get: pods, jsonpath: '{.items[*].spec.nodeName}', equals: worker-2 }
        observe: { get: volumeattachments, jsonpath: '{.items[*].spec.nodeName}' }
        text:
          en: If `worker-1` dies and we delete its Pod, which node has the disk 15 seconds later?
          ko: 만약 `worker-1`이 고장 나서 그 Pod를 지우면, 15초 뒤 디스크는 어느 노드에 있을까요?
        prose:
          en: If “once” means one Pod, the Pod on `worker-2` only needs the other one to go away. Let’s cut the power to `worker-1`, delete its Pod by force, and go back to one replica.
          ko: “Once”가 Pod 1개라는 뜻이라면, `worker-2`의 Pod는 다른 Pod만 없어지면 실행될 것입니다. `worker-1`의 전원을 끄고 그 노드의 Pod를 강제로 지운 뒤, 레플리카를 1개로 되돌려 보겠습니다.
        options:
          - { value: worker-1 }
          - { value: worker-2 }
        after:
          en: ReadWriteOnce counts nodes, and the dead node still has the disk.
          ko: ReadWriteOnce는 노드 단위입니다. 디스크는 고장 난 노드에 아직 연결되어 있습니다.
        explanation:
          en: '`worker-1` has no Pod, yet the disk is still attached to it. “Once” means one node. A silent node might still be writing, so Kubernetes waits six minutes after the Pod is gone before it detaches the disk.'
          ko: '`worker-1`에는 Pod가 없는데도 디스크가 연결되어 있습니다. “Once”는 노드 1대라는 뜻입니다. 응답 없는 노드가 아직 디스크에 쓰고 있을지도 모르므로, 쿠버네티스는 Pod가 삭제되고도 6분을 기다린 뒤에야 강제로 분리합니다.'

      - id: follows
        kind: do
        view: application
        show: storage
        subject: PersistentVolumeClaim/default/data
        do:
          - run: kubectl taint node worker-1 node.kubernetes.io/out-of-service:NoExecute
          - wait: 15s
        until:
          run: kubectl get volumeattachments | grep worker-2 && kubectl exec deploy/db -- ls /data/orders
        text:
          en: '**A cloud disk follows the Pod within its zone.** First, the old node has to let go.'
          ko: '**클라우드 디스크는 같은 존 안에서 Pod를 따라갑니다.** 먼저 이전 노드에서 분리되어야 합니다.'
        prose:
          en: 'We can skip the wait, because we know that the node is off. We say so with the `out-of-service` taint. The disk moves to `worker-2`, and `orders` has survived a dead machine. One box remains around it, the zone: the disk cannot leave `zone-a`, so its Pod must run there too.'
          ko: 전원이 꺼진 것이 확실하면 기다릴 필요 없이 `out-of-service` 테인트로 알려 줍니다. 디스크가 `worker-2`로 옮겨지고, 머신이 고장 났는데도 `orders`는 무사합니다. 다만 디스크는 여전히 존이라는 상자 안에 있습니다. `zone-a`를 벗어날 수 없으므로 Pod도 이 존에서만 실행됩니다.

      - id: reclaim
        kind: question
        view: application
        show: storage
        subject: StorageClass/ssd
        do:
          - run: kubectl delete deployment/db pvc/data --wait=false
          - wait: 15s
        observe: { get: pv, cel: items.size() }
        text:
          en: What happens to the data if we delete the PVC?
          ko: PVC를 삭제하면 데이터는 어떻게 될까요?
        prose:
          en: Someone is tidying up, and is about to delete the Deployment and the claim `data`. They won’t touch the PV or the disk that holds `orders`.
          ko: 누군가 정리를 하다가 Deployment와 PVC `data`를 지우려 합니다. `orders`가 든 디스크와 PV는 건드리지 않습니다.
        options:
          - { value: 0, text: { en: It is deleted too, ko: 함께 삭제됨 } }
          - { value: 1, text: { en: It stays on the disk, ko: 디스크에 남음 } }
        after:
          en: The reclaim policy `Delete` removes the disk with its claim.
          ko: 반환 정책이 `Delete`이면 디스크까지 삭제됩니다.
        explanation:
          en: '`orders` is gone for good, along with the PV. The PV’s **reclaim policy** decides this, and a StorageClass sets `Delete` by default. With `Retain`, the files stay, and the PV waits for an administrator as **Released**. Either way, keep backups.'
          ko: '`orders`가 PV와 함께 영영 사라졌습니다. 이를 정하는 것이 PV의 **반환 정책**(reclaim policy)인데, StorageClass가 만든 PV는 기본값이 `Delete`입니다. `Retain`이면 파일이 남고, PV는 **Released** 상태로 관리자를 기다립니다. 어느 쪽이든 백업은 따로 해 두세요.'

  - title: { en: A disk for each replica, ko: 레플리카마다 디스크 하나 }
    start:
      nodes:
        - { name: worker-1, zone: zone-a }
        - { name: worker-2, zone: zone-a }
      steps:
        - apply: ssd
    steps:
      - id: stateful-set
        kind: do
        view: application
        show: storage
        subject: StatefulSet/default/db
        do:
          - apply: stateful-db
          - wait: 25s
        until:
          ready: pods
          jsonpath: '{.items[*].spec.volumes[0].persistentVolumeClaim.claimName}'
          equals: data-db-0 data-db-1
        yaml: { slide: false, lines: [24, 26, 28, 31] }
        text:
          en: '**A StatefulSet gives each Pod its own claim.** It makes them from `volumeClaimTemplates`.'
          ko: '**StatefulSet은 Pod마다 PVC를 따로 줍니다.** `volumeClaimTemplates`로 만듭니다.'
        prose:
          en: 'The Deployment’s replicas competed for one claim, so we start over with a StatefulSet. It has a template for claims as well as for Pods, so two replicas get two disks. Look at the names: `data-db-0` belongs to `db-0`, and to every replacement with that name.'
          ko: Deployment의 레플리카들은 PVC 하나를 두고 다퉜습니다. 그래서 StatefulSet으로 다시 만들었습니다. StatefulSet에는 PVC의 템플릿도 있어서 레플리카 2개가 디스크를 하나씩 받습니다. PVC의 이름을 보세요. `data-db-0`은 `db-0` 전용이고, Pod가 교체되어도 같은 이름의 새 Pod가 물려받습니다.

      - id: no-copy
        kind: question
        view: application
        show: storage
        subject: StatefulSet/default/db
        do:
          - run: kubectl exec db-0 -- dd if=/dev/zero of=/data/orders bs=1M count=300
          - wait: 10s
        until: { run: kubectl exec db-0 -- ls /data/orders && kubectl exec db-1 -- ls /data }
        observe: { run: kubectl exec db-1 -- ls /data/orders, cel: ok }
        text:
          en: We write to `db-0`. Does a StatefulSet copy data between its replicas?
          ko: '`db-0`에 쓴 데이터를 StatefulSet이 `db-1`에 복제해 줄까요?'
        prose:
          en: Both disks are empty so far. We are about to write `orders` in `db-0`, and hope that the second replica keeps it safe. Will `db-1` have the orders too?
          ko: 아직은 두 디스크가 모두 비어 있습니다. 이제 `db-0`에 `orders`를 저장합니다. 만일에 대비해 띄워 둔 `db-1`에도 주문 내역이 생길까요?
        options:
          - { value: 'true', text: { en: 'Yes, db-1 gets a copy', ko: 복제해 줌 } }
          - { value: 'false', text: { en: 'No, db-1 stays empty', ko: 빈 채로 남음 } }
        after:
          en: Copying data is the database’s job.
          ko: 데이터 복제는 데이터베이스가 할 일입니다.
        explanation:
          en: Both Pods run, but the second disk is empty. We have two unrelated databases. A StatefulSet provides names and disks, and you have to set up replication in the database itself.
          ko: 두 Pod 모두 실행되지만 두 번째 디스크는 비어 있습니다. 서로 무관한 데이터베이스가 2개 생긴 셈입니다. StatefulSet은 이름과 디스크만 마련해 주므로, 복제는 데이터베이스에서 직접 설정해야 합니다.

      - id: leftovers
        kind: question
        view: application
        show: storage
        subject: StorageClass/ssd
        takes: 30s
        do:
          - run: kubectl delete statefulset db
          - wait: 15s
        until:
          { run: 'kubectl get pods,pvc -o name', matches: '^\S+/data-db-0\s+\S+/data-db-1\s*$' }
        observe: { get: pvc, cel: items.size() == 2 }
        text:
          en: Does the data survive if we delete the StatefulSet?
          ko: StatefulSet을 삭제해도 데이터가 남을까요?
        prose:
          en: Someone tidies up again, and deletes only the StatefulSet. The reclaim policy is still `Delete`.
          ko: 누군가 또 정리를 하면서 이번에는 StatefulSet만 지웁니다. 반환 정책은 여전히 `Delete`입니다.
        options:
          - { value: 'true', text: { en: 'Yes, it stays', ko: 남음 } }
          - { value: 'false', text: { en: 'No, it is deleted', ko: 함께 삭제됨 } }
        after:
          en: By default, PVCs remain after you delete a StatefulSet.
          ko: 기본 설정에서는 StatefulSet을 삭제해도 PVC가 남습니다.
        explanation:
          en: The Pods are gone, but both claims remain, and so does `orders`. Create the StatefulSet again, and it finds its old data. Meanwhile, you keep paying for the disks.
          ko: Pod는 없어졌지만 이번에는 PVC 2개와 `orders`가 그대로 있습니다. StatefulSet을 다시 만들면 예전 데이터를 이어서 씁니다. 그동안에도 디스크 요금은 계속 나갑니다.

      - id: recap
        kind: recap
        recalls: bound
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: 'A file lasts as long as its place: the container, the Pod (**emptyDir**), or the node (**hostPath**).'
            ko: 파일의 수명은 저장된 곳을 따릅니다. **emptyDir**은 Pod, **hostPath**는 노드입니다.
          - en: A **PVC** asks for storage, a **PV** points to it, and a **StorageClass** creates it.
            ko: '**PVC**로 요청하면 **StorageClass**가 저장 공간을 만들고 **PV**로 등록합니다.'
          - en: A cloud disk is usually **attached** to one node. A file server serves many.
            ko: 클라우드 디스크는 대개 노드 1대에 **연결**되고, 파일 서버는 여러 노드가 함께 씁니다.
          - en: Check the **reclaim policy** before you delete a claim.
            ko: PVC를 지우기 전에 **반환 정책**을 확인하세요.
          - en: A **StatefulSet** gives each Pod a claim, and copies nothing.
            ko: '**StatefulSet**은 Pod마다 PVC를 줄 뿐, 데이터를 복제하지 않습니다.'
        prose:
          en: Now you can tell a file’s fate from its picture. What survives when a container with an emptyDir restarts? And can two Pods on the same node share one disk? Think of the boxes and the cable.
          ko: emptyDir을 쓰는 컨테이너가 재시작하면 어떤 파일이 남을까요? 같은 노드의 Pod 2개는 디스크 하나를 함께 쓸 수 있을까요? 상자와 케이블을 떠올리며 예측해 보세요.
        reading:
          - text: { en: Volumes, ko: 볼륨 }
            url:
              en: https://kubernetes.io/docs/concepts/storage/volumes/
              ko: https://kubernetes.io/ko/docs/concepts/storage/volumes/
          - text: { en: Persistent Volumes, ko: 퍼시스턴트 볼륨 }
            url:
              en: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
              ko: https://kubernetes.io/ko/docs/concepts/storage/persistent-volumes/
          - text: { en: Storage Classes, ko: 스토리지 클래스 }
            url:
              en: https://kubernetes.io/docs/concepts/storage/storage-classes/
              ko: https://kubernetes.io/ko/docs/concepts/storage/storage-classes/
          - text: { en: StatefulSets, ko: StatefulSet }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/controllers/statefulset/
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: app
              image: nginx:1.27
  with-empty-dir: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              emptyDir: {}
  with-host-path: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              hostPath:
                path: /srv/shop
  shared: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: shared
    spec:
      storageClassName: nfs
      capacity:
        storage: 5Gi
      accessModes:
        - ReadWriteMany
      nfs:
        server: nas
        path: /shop
  large-claim: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      storageClassName: nfs
      accessModes:
        - ReadWriteMany
      resources:
        requests:
          storage: 10Gi
  with-claim: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      storageClassName: nfs
      accessModes:
        - ReadWriteMany
      resources:
        requests:
          storage: 5Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
  ssd: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: ssd
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
  disk-claim: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      storageClassName: ssd
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
  larger-disk-claim: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      storageClassName: ssd
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
  db: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: app
              image: redis:7
              args: [--save, '']
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
  stateful-db: |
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
            - name: app
              image: redis:7
              args: [--save, '']
              volumeMounts:
                - name: data
                  mountPath: /data
      volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            storageClassName: ssd
            accessModes:
              - ReadWriteOnce
            resources:
              requests:
                storage: 1Gi
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --green: #08735a; --amber: #f9dba6 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b; --amber: #705a2f } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .disk { fill: var(--amber); stroke: var(--dim) }
        .paper { fill: var(--panel); stroke: var(--dim) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .water { fill: var(--water) }
      </style>
      <rect class="card" x="0" y="112" width="352" height="196" rx="12"/>
      <path class="water" d="M8 136q14-9 28 0t28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="328" cy="168" r="3.5"/><circle class="panel" cx="319" cy="158" r="2"/>
      <rect class="running" x="18" y="152" width="222" height="138" rx="12"/>
      <rect class="card" x="28" y="162" width="108" height="118" rx="8"/>
      <rect class="card" x="368" y="162" width="96" height="118" rx="12"/>
      <path class="wire" d="M232 56v26M82 184V96q0-14 14-14h306q14 0 14 14v84m-6-7 6 7 6-7M76 177l6 7 6-7M188 82v102m-6-7 6 7 6-7M292 82v102m-6-7 6 7 6-7"/>
      <rect class="lit" x="164" y="4" width="136" height="52" rx="12"/>
      <path class="paper" d="M186 16h13l9 9v19h-22zM199 16v9h9M191 32h12M191 38h12"/><text x="219" y="36" font-size="18">orders</text>
      <path class="disk" d="M48 194q0-5 5-5h16l8 8h34q5 0 5 5v34q0 5-5 5h-58q-5 0-5-5z"/>
      <text class="middle" x="82" y="227" font-size="22">?</text><text class="middle" x="82" y="266">container</text>
      <path class="disk" d="M154 194q0-5 5-5h16l8 8h34q5 0 5 5v34q0 5-5 5h-58q-5 0-5-5z"/>
      <text class="middle" x="188" y="227" font-size="22">?</text><text class="middle" x="188" y="266">Pod</text>
      <path class="disk" d="M258 194q0-5 5-5h16l8 8h34q5 0 5 5v34q0 5-5 5h-58q-5 0-5-5z"/>
      <text class="middle" x="292" y="227" font-size="22">?</text><text class="middle" x="292" y="266">node</text>
      <path class="disk" d="M384 195v38a32 9 0 0 0 64 0v-38"/><ellipse class="paper" cx="416" cy="195" rx="32" ry="9"/>
      <text class="middle" x="416" y="231" font-size="22">?</text><text class="middle" x="416" y="266">disk</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --green: #08735a; --amber: #f9dba6 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b; --amber: #705a2f } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .disk { fill: var(--amber); stroke: var(--dim) }
        .paper { fill: var(--panel); stroke: var(--dim) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .water { fill: var(--water) }
      </style>
      <rect class="card" x="0" y="112" width="352" height="196" rx="12"/>
      <path class="water" d="M8 136q14-9 28 0t28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0 28 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="328" cy="168" r="3.5"/><circle class="panel" cx="319" cy="158" r="2"/>
      <rect class="running" x="18" y="152" width="222" height="138" rx="12"/>
      <rect class="card" x="28" y="162" width="108" height="118" rx="8"/>
      <rect class="card" x="368" y="162" width="96" height="118" rx="12"/>
      <path class="wire" d="M232 56v26M82 184V96q0-14 14-14h306q14 0 14 14v84m-6-7 6 7 6-7M76 177l6 7 6-7M188 82v102m-6-7 6 7 6-7M292 82v102m-6-7 6 7 6-7"/>
      <rect class="lit" x="164" y="4" width="136" height="52" rx="12"/>
      <path class="paper" d="M186 16h13l9 9v19h-22zM199 16v9h9M191 32h12M191 38h12"/><text x="219" y="36" font-size="18">orders</text>
      <path class="disk" d="M48 194q0-5 5-5h16l8 8h34q5 0 5 5v34q0 5-5 5h-58q-5 0-5-5z"/>
      <text class="middle" x="82" y="227" font-size="22">?</text><text class="middle" x="82" y="266">컨테이너</text>
      <path class="disk" d="M154 194q0-5 5-5h16l8 8h34q5 0 5 5v34q0 5-5 5h-58q-5 0-5-5z"/>
      <text class="middle" x="188" y="227" font-size="22">?</text><text class="middle" x="188" y="266">Pod</text>
      <path class="disk" d="M258 194q0-5 5-5h16l8 8h34q5 0 5 5v34q0 5-5 5h-58q-5 0-5-5z"/>
      <text class="middle" x="292" y="227" font-size="22">?</text><text class="middle" x="292" y="266">노드</text>
      <path class="disk" d="M384 195v38a32 9 0 0 0 64 0v-38"/><ellipse class="paper" cx="416" cy="195" rx="32" ry="9"/>
      <text class="middle" x="416" y="231" font-size="22">?</text><text class="middle" x="416" y="266">디스크</text>
    </svg>
