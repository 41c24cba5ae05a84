id: cloud-disk
title:
  en: A database on a cloud disk
  ko: 클라우드 디스크를 쓰는 데이터베이스
minutes: 6
domains: [cka/storage, cka/troubleshooting]
captions: state
background: chapter-storage/attach
about:
  en: Keep a database running through a full disk, a stuck rollout, and a node failure.
  ko: 디스크가 가득 차고, 롤아웃이 멈추고, 노드가 고장 난 데이터베이스를 차례로 복구합니다.
start:
  nodes:
    - { zone: zone-a }
    - { zone: zone-a }
    - { zone: zone-b, cpu: 2 }
  steps:
    - apply: data
    - apply: db
    - wait: 2s
tasks:
  - id: class
    text:
      en: 'The claim waits for the **StorageClass** `ssd`. A class names the **provisioner** that creates a disk for each claim. Add the line `allowVolumeExpansion: true` so that its disks can grow, and apply it.'
      ko: 'PVC가 **StorageClass** `ssd`를 기다립니다. 클래스에는 PVC마다 디스크를 만들어 줄 **프로비저너**를 적습니다. 나중에 디스크를 늘릴 수 있도록 `allowVolumeExpansion: true` 줄을 추가해 적용하세요.'
    view: application
    show: storage
    subject: PersistentVolumeClaim/default/data
    open: ssd
    hints:
      - en: A StorageClass has no `spec`. Add the line at the end of the file, without indentation.
        ko: StorageClass에는 `spec`이 없습니다. 파일 맨 끝에 들여쓰기 없이 넣으세요.
    check:
      - get: storageclass/ssd
        jsonpath: '{.allowVolumeExpansion}'
        equals: 'true'
        label:
          en: The class `ssd` allows expansion
          ko: 클래스 `ssd`가 확장을 허용합니다
      - get: pvc/data
        jsonpath: '{.spec.storageClassName}'
        equals: ssd
        label:
          en: The claim uses that class
          ko: PVC가 이 클래스를 씁니다
        found:
          en: It uses `${{ value }}`. Reset the task.
          ko: 지금은 `${{ value }}`입니다. 과제를 초기화하세요.
      - ready: deployment/db
        label:
          en: The database is running
          ko: 데이터베이스가 실행 중입니다
    solution:
      - apply: expandable-ssd
    after:
      en: The provisioner created a disk in the Pod’s zone, and the disk was **attached** to the Pod’s node. The cable in the picture shows that attachment.
      ko: 프로비저너가 Pod와 같은 존에 디스크를 만들었고, 디스크는 Pod가 있는 노드에 **연결**(attach)되었습니다. 그림의 케이블이 이 연결입니다.

  - id: expand
    text:
      en: A disk is only as large as its claim requests. Overfill it with `kubectl exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500`. Then raise the request to 2Gi.
      ko: 디스크에는 PVC가 요청한 만큼만 들어갑니다. `kubectl exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500` 명령으로 가득 채운 다음, 요청 용량을 2Gi로 올리세요.
    hints:
      - en: Run `kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`.
        ko: 터미널에서 `kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'` 명령을 실행하세요.
    show: storage
    subject: PersistentVolumeClaim/default/data
    panel: terminal
    check:
      - run: kubectl exec deploy/db -- du -m /data/orders | cut -f1
        atLeast: 900
        label:
          en: The file `orders` has filled the disk
          ko: '`orders` 파일이 디스크를 가득 채웠습니다'
        found:
          en: It has only ${{ value }} MB.
          ko: 아직 ${{ value }}MB입니다.
      - get: pvc/data
        jsonpath: '{.status.capacity.storage}'
        atLeast: 2Gi
        label:
          en: The claim has at least 2Gi
          ko: PVC의 용량이 2Gi 이상입니다
        found:
          en: It has ${{ value }}. An expansion takes a minute or two.
          ko: 지금은 ${{ value }}입니다. 확장에는 1~2분이 걸립니다.
    within: 2m
    solution:
      - run: kubectl exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500
        mayFail: true
      - run: kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
    after:
      en: A full disk rejects writes with `No space left on device`, while its Pod stays Running. The driver enlarged the disk, and then the kubelet enlarged its file system, without a restart. You cannot shrink it again.
      ko: 디스크가 가득 차면 Pod는 Running인데도 쓰기가 `No space left on device` 오류로 실패합니다. 재시작 없이 드라이버가 디스크를, 이어서 kubelet이 파일 시스템을 늘렸습니다. 한번 늘린 디스크는 줄일 수 없습니다.

  - id: update
    text:
      en: 'A `ReadWriteOnce` disk is attached to one node at a time. A rolling update stops the old Pod only when the new one is ready. Start one: `kubectl set image deploy/db redis=redis:7.4`'
      ko: '`ReadWriteOnce` 디스크는 한 번에 한 노드에만 연결됩니다. 롤링 업데이트는 새 Pod가 준비된 뒤에야 이전 Pod를 종료합니다. 업데이트해 보세요: `kubectl set image deploy/db redis=redis:7.4`'
    show: storage
    subject: PersistentVolumeClaim/default/data
    panel: terminal
    question:
      text:
        en: The new Pod will be on another node. What will happen?
        ko: 새 Pod는 다른 노드에 배정됩니다. 어떻게 될까요?
      observe:
        get: pods
        labels:
          app: db
        cel: "items.exists(p, p.status.phase == 'Pending') ? 'waits' : 'moves'"
      options:
        - value: moves
          text:
            en: The disk moves to it
            ko: 디스크가 따라갑니다
        - value: waits
          text:
            en: It never starts
            ko: 끝내 시작하지 못합니다
    check:
      - get: deployment/db
        jsonpath: '{.spec.template.spec.containers[0].image}'
        contains: redis:7.4
        label:
          en: The Deployment asks for `redis:7.4`
          ko: Deployment의 이미지가 `redis:7.4`입니다
    for: 10s
    solution:
      - run: kubectl set image deploy/db redis=redis:7.4
    after:
      en: Each Pod waits for the other. The new one stays in ContainerCreating, and its Events show a `Multi-Attach error` (`Waiting for detach` from Kubernetes 1.37).
      ko: 두 Pod가 서로를 기다립니다. 새 Pod는 ContainerCreating에 머물고, 이벤트에는 `Multi-Attach error`(1.37부터는 `Waiting for detach`)가 나옵니다.

  - id: strategy
    text:
      en: The old Pod has to stop first, which is what the strategy `Recreate` does. Change the Deployment so that this update and later ones can finish.
      ko: 이전 Pod가 먼저 종료되어야 합니다. `Recreate` 전략이 그렇게 동작합니다. 이번에도 다음에도 업데이트가 끝날 수 있게 Deployment를 고치세요.
    show: storage
    subject: PersistentVolumeClaim/default/data
    hints:
      - en: Run `kubectl patch deploy db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`.
        ko: 터미널에서 `kubectl patch deploy db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'` 명령을 실행하세요.
    check:
      - ready: deployment/db
        label:
          en: The rollout is complete
          ko: 롤아웃이 끝났습니다
      - get: deployment/db
        cel: "object.spec.strategy.type == 'Recreate' || string(object.spec.strategy.rollingUpdate.maxUnavailable) in ['1', '100%']"
        label:
          en: An update does not keep the old Pod running
          ko: 업데이트할 때 이전 Pod가 기다리지 않고 종료됩니다
        found:
          en: The strategy still waits for the new Pod.
          ko: 아직 새 Pod를 기다리는 전략입니다.
    within: 3m
    solution:
      - run: kubectl patch deploy db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
    after:
      en: The old Pod stopped, and the disk moved with its files. The price is a short outage during every update.
      ko: 이전 Pod가 종료되자 디스크가 파일과 함께 옮겨졌습니다. 대신 업데이트할 때마다 서비스가 잠시 중단됩니다.

  - id: fail
    text:
      en: A disk is detached only after its node reports that it has stopped writing. A dead node reports nothing. Power off `${{ node }}` with the picture’s **What if… → the node fails → Try it**, and wait about a minute.
      ko: 디스크는 노드가 쓰기를 마쳤다고 보고해야 분리됩니다. 고장 난 노드는 아무것도 보고하지 못합니다. 그림의 **만약에… → 노드 장애 → 직접 해 보기**로 `${{ node }}` 노드의 전원을 끄고 1분쯤 기다리세요.
    let:
      node:
        get: pods
        labels:
          app: db
        jsonpath: '{.items[0].spec.nodeName}'
    show: storage
    subject: PersistentVolumeClaim/default/data
    check:
      - cel: vars.node in off
        label:
          en: The database’s node is powered off
          ko: 데이터베이스가 있던 노드의 전원이 꺼졌습니다
        found:
          en: It is still on.
          ko: 아직 켜져 있습니다.
      - get: pods
        labels:
          app: db
        cel: items.exists(p, has(p.spec.nodeName) && p.spec.nodeName != vars.node)
        label:
          en: A replacement Pod is on another node
          ko: 대신할 Pod가 다른 노드에 배정되었습니다
        found:
          en: The old Pod has not been evicted yet.
          ko: 이전 Pod가 아직 축출되지 않았습니다.
    for: 5s
    within: 2m
    solution:
      - fault:
          kind: stop
          target: ${{ node }}
          how: power
    after:
      en: The replacement would wait indefinitely. Kubernetes cannot tell a dead node from a disconnected one that is still writing, so it leaves the disk attached.
      ko: 새 Pod는 이대로 계속 기다립니다. 쿠버네티스는 노드가 꺼진 것인지, 통신만 끊긴 채 디스크에 쓰고 있는지 알 수 없어서 디스크를 분리하지 않습니다.

  - id: free
    text:
      en: You know that the node is off. The taint `node.kubernetes.io/out-of-service` with the effect `NoExecute` tells Kubernetes so. Add it to `${{ node }}`.
      ko: 노드가 정말 꺼졌다는 사실은 사람이 알려 줘야 합니다. `${{ node }}` 노드에 효과가 `NoExecute`인 `node.kubernetes.io/out-of-service` 테인트를 추가하세요.
    show: storage
    subject: PersistentVolumeClaim/default/data
    panel: terminal
    hints:
      - en: Run `kubectl taint node ${{ node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`.
        ko: 터미널에서 `kubectl taint node ${{ node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` 명령을 실행하세요.
    check:
      - ready: deployment/db
        label:
          en: The database is running again
          ko: 데이터베이스가 다시 실행 중입니다
      - run: kubectl exec deploy/db -- ls /data/orders
        label:
          en: It still has the file `orders`
          ko: '`orders` 파일이 그대로 있습니다'
    within: 3m
    solution:
      - run: kubectl taint node ${{ node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    after:
      en: The disk moved to the other node in its zone. It could not have gone to `zone-b`. Use this taint only on a node that is really off, and remove it when the node is back.
      ko: 디스크가 같은 존의 다른 노드로 옮겨졌습니다. `zone-b`로는 갈 수 없습니다. 이 테인트는 확실히 꺼진 노드에만 쓰고, 노드가 복구되면 제거하세요.
    result:
      show: storage
      subject: PersistentVolumeClaim/default/data
      do:
        - run: kubectl get pods -o wide
files:
  ssd: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: ssd
    provisioner: ebs.csi.aws.com
    parameters:
      type: gp3
    volumeBindingMode: WaitForFirstConsumer
  expandable-ssd: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: ssd
    provisioner: ebs.csi.aws.com
    parameters:
      type: gp3
    volumeBindingMode: WaitForFirstConsumer
    allowVolumeExpansion: true
  data: |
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
  db: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      strategy:
        type: RollingUpdate
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
          containers:
            - name: redis
              image: redis:7.2
              resources:
                requests:
                  cpu: 1500m
                  memory: 3Gi
              volumeMounts:
                - name: data
                  mountPath: /data
          # Leave a dead node after 10 seconds instead of 5 minutes.
          tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 10
