id: disk-follows
question:
  en: Does the disk follow my Pod?
  ko: 디스크는 Pod를 따라갈까요?
topic: config
search:
  en:
    - Multi-Attach error for volume
    - Waiting for detach for volume
    - FailedAttachVolume with an EBS disk
    - volume node affinity conflict
    - out-of-service taint to detach a disk
  ko:
    - Multi-Attach 오류
    - EBS 디스크가 연결되지 않아요
    - 클라우드 디스크를 다른 존으로 옮길 수 있나요
lead:
  en: The app runs on worker-1 and keeps its data on a cloud disk in zone-a. Its next Pod prefers worker-2.
  ko: 앱은 worker-1에서 실행되며 zone-a의 클라우드 디스크에 데이터를 저장합니다. 다음 Pod는 가능하면 worker-2에 배정됩니다.
background: chapter-storage/follows
start:
  nodes:
    - { name: worker-1, zone: zone-a }
    - { name: worker-2, zone: zone-a }
    - { name: worker-3, zone: zone-b }
  steps:
    - run: kubectl label node worker-2 topology.kubernetes.io/zone=${{ zone }} --overwrite
    - run: kubectl cordon worker-2 worker-3
    - apply: disk.yaml
    - apply: shop.yaml
    - run: kubectl rollout status deploy/shop
    - run: kubectl exec deploy/shop -- dd if=/dev/zero of=/data/orders.db bs=1M count=3072
    - run: kubectl uncordon worker-2 worker-3
controls:
  - id: strategy
    path: spec.strategy.type
    heading: ${{ strategy }}
    values: [Recreate, RollingUpdate]
  - id: event
    sets: steps
    label: { en: What happens, ko: 일어나는 일 }
    values:
      - name: update
        label: { en: update, ko: 업데이트 }
        steps: [run: kubectl set image deploy/shop app=nginx:1.28]
      - name: drain
        label: { en: drain, ko: 드레인 }
        steps: [run: kubectl drain worker-1 --ignore-daemonsets]
      - name: failure
        label: { en: node failure, ko: 노드 장애 }
        steps:
          - fault: { kind: stop, target: worker-1, how: power }
          - wait: 6m
      - name: taint
        label: { en: failure + taint, ko: 장애 후 테인트 }
        steps:
          - fault: { kind: stop, target: worker-1, how: power }
          - wait: 1m
          - run: kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - id: zone
    sets: variable
    label: { en: Zone of worker-2, ko: worker-2의 존 }
    values: [zone-a, zone-b]
action:
  label: { en: Run again, ko: 다시 실행 }
  steps:
    - control: event
duration: 90s
measure: timeUntilReady
compare: { strategy: RollingUpdate }
predict:
  values: { strategy: RollingUpdate }
  lead:
    en: To avoid downtime, you switch to RollingUpdate. The new Pod is scheduled on worker-2.
    ko: 중단 없이 배포하려고 RollingUpdate로 바꿉니다. 새 Pod는 worker-2에 배정됩니다.
  text:
    en: When is the new Pod ready?
    ko: 새 Pod는 언제 준비될까요?
  options:
    - id: seconds
      text: { en: Within seconds, ko: 몇 초 안에 }
      when: { atMost: 30 }
    - id: minute
      text: { en: After about a minute, ko: 1분쯤 뒤에 }
      when: { atMost: 90 }
    - id: never
      text: { en: Never, ko: 끝내 준비되지 않음 }
      when: { picture: cause, equals: rolloutStuck }
picture:
  show: storage
  subject: Deployment/default/shop
sentences:
  - when: { picture: cause, equals: rolloutStuck }
    tone: bad
    outcome: { en: The new Pod never starts, ko: 새 Pod가 시작되지 않음 }
    text:
      en: '**Each Pod waits for the other.** The new one needs the disk, and the old one keeps it until the new one is ready.'
      ko: '**두 Pod가 서로를 기다립니다.** 새 Pod는 디스크가 필요하고, 이전 Pod는 새 Pod가 준비될 때까지 디스크를 놓지 않습니다.'
  - when: { picture: status, equals: Pending, chosen: { zone: zone-b } }
    tone: bad
    outcome: { en: The new Pod is Pending, ko: 새 Pod가 Pending 상태 }
    text:
      en: '**A cloud disk cannot leave its zone.** zone-a has no other node, so the new Pod cannot be scheduled.'
      ko: '**클라우드 디스크는 자기 존을 벗어날 수 없습니다.** zone-a에 다른 노드가 없어 새 Pod가 배정되지 않습니다.'
  - when: { picture: cause, equals: deadNode }
    tone: bad
    outcome: { en: The new Pod never starts, ko: 새 Pod가 시작되지 않음 }
    text:
      en: '**The failed node keeps the disk.** Nobody confirms that the old Pod has stopped writing, until you add the out-of-service taint.'
      ko: '**장애가 난 노드가 디스크를 놓지 않습니다.** out-of-service 테인트를 추가하기 전에는 이전 Pod가 쓰기를 끝냈는지 알 수 없습니다.'
  - when: { atMost: 150, chosen: { event: taint } }
    text:
      en: '**The out-of-service taint, added after a minute, frees the disk.** Use it only when you know that the node is powered off.'
      ko: '**1분 뒤에 추가한 out-of-service 테인트가 디스크를 풀어 줍니다.** 노드의 전원이 꺼진 것이 확실할 때만 쓰세요.'
  - when: { atMost: 90, chosen: { event: drain } }
    text:
      en: '**Draining stops the old Pod, so the disk can move to worker-2.** The app is down until the disk is attached there.'
      ko: '**드레인이 이전 Pod를 종료하므로 디스크가 worker-2로 옮겨집니다.** 디스크가 연결될 때까지 앱은 중단됩니다.'
  - when: { atMost: 90, chosen: { strategy: Recreate } }
    text:
      en: '**Recreate stops the old Pod first, so the disk is free for the new one.** The app is down in between.'
      ko: '**Recreate는 이전 Pod를 먼저 종료하므로 새 Pod가 디스크를 쓸 수 있습니다.** 그 사이에 앱은 중단됩니다.'
  - when: { atMost: 90, chosen: { zone: zone-b } }
    text:
      en: '**The update finishes because worker-1 is the only node in the disk’s zone.** For a moment, both Pods used the disk there.'
      ko: '**디스크가 있는 존에 노드가 worker-1뿐이어서 업데이트가 끝납니다.** 잠시 동안 두 Pod가 그 노드에서 디스크를 함께 썼습니다.'
real:
  en: Attaching and detaching each take an assumed three seconds here. A real cloud often needs longer.
  ko: 여기서는 연결과 분리에 각각 3초가 걸린다고 가정합니다. 실제 클라우드에서는 더 오래 걸리기도 합니다.
source: https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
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
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                preference:
                  matchExpressions:
                  - key: kubernetes.io/hostname
                    operator: In
                    values: [worker-2]
  disk.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      storageClassName: gp3
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 10Gi
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: gp3
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
