id: access-modes
question:
  en: Can two Pods share a volume?
  ko: Pod 2개가 볼륨 하나를 함께 쓸 수 있을까요?
topic: config
search:
  en:
    - ReadWriteOnce vs ReadWriteMany
    - access modes RWO RWX ReadWriteOncePod
    - mount the same PVC in several replicas
    - share files between nodes with NFS
  ko:
    - ReadWriteOnce와 ReadWriteMany 차이
    - 접근 모드 RWO RWX
    - PVC 하나를 여러 레플리카에 마운트
    - NFS로 노드 간 파일 공유
background: chapter-storage/read-write-once
lead:
  en: The Pod `writer` saves a file on worker-1. Then the Pod `reader` mounts the same claim.
  ko: worker-1에서 `writer` Pod가 파일을 저장합니다. 이어서 `reader` Pod가 같은 PVC를 마운트합니다.
start:
  nodes:
    - { name: worker-1, zone: zone-a }
    - { name: worker-2, zone: zone-a }
    - { name: worker-3, zone: zone-b }
  steps:
    - apply: storage.yaml
    - apply: writer.yaml
controls:
  - id: storage
    path: spec.storageClassName
    file: reader.yaml
    values: [cloud-disk, host-path, nfs]
  - id: mode
    path: spec.accessModes[0]
    file: reader.yaml
    heading: ${{ mode }}
    values: [ReadWriteOnce, ReadWriteMany, ReadWriteOncePod]
  - id: node
    path: spec.nodeSelector[kubernetes.io/hostname]
    file: reader.yaml
    heading: { en: 'reader on ${{ node }}', ko: '${{ node }}의 reader' }
    values: [worker-2, worker-1]
action:
  label: { en: Start both Pods, ko: 두 Pod 시작 }
  steps:
    - run: kubectl apply -f reader.yaml -l part=claim
    - wait: 20s
    - apply: reader.yaml
duration: 20s
measure:
  picture: podsWithFiles
  text:
    {
      en: '${{ value }} of 2 Pods can see the file',
      ko: 'Pod 2개 중 ${{ value }}개에서 파일이 보임',
    }
compare: { node: worker-1 }
predict:
  values: { node: worker-1 }
  lead:
    en: The claim is still ReadWriteOnce, but both Pods are now on worker-1.
    ko: PVC는 그대로 ReadWriteOnce이고, 이번에는 두 Pod 모두 worker-1에 있습니다.
  text:
    en: Which Pods can see the file?
    ko: 어느 Pod에서 파일이 보일까요?
  options:
    - id: none
      text: { en: Neither, ko: 둘 다 안 보임 }
      when: { equals: 0 }
    - id: one
      text: { en: Only one, ko: 한쪽에서만 }
      when: { equals: 1 }
    - id: both
      text: { en: Both, ko: 둘 다 }
      when: { equals: 2 }
picture:
  show: storage
  subject: PersistentVolumeClaim/default/data
sentences:
  - when: { picture: boundVolume, equals: none }
    tone: bad
    text:
      en: '**Asking for ReadWriteMany does not make a disk shareable.** Its driver creates no volume, so both Pods stay Pending.'
      ko: '**ReadWriteMany를 요청한다고 디스크를 공유할 수 있는 것은 아닙니다.** 드라이버가 PV를 만들지 않아 두 Pod 모두 Pending에 머뭅니다.'
  - when: { picture: cause, equals: onePod }
    tone: warning
    text:
      en: '**Only ReadWriteOncePod means one Pod.** The scheduler keeps `reader` Pending while `writer` uses the claim.'
      ko: '**Pod 1개만 허용하는 모드는 ReadWriteOncePod뿐입니다.** `writer`가 PVC를 쓰는 동안 스케줄러는 `reader`를 배정하지 않습니다.'
  - when: { picture: cause, equals: multiAttach }
    tone: bad
    text:
      en: '**A cloud disk is attached to one node at a time.** worker-1 has it, so `reader` stays in ContainerCreating.'
      ko: '**클라우드 디스크는 한 번에 한 노드에만 연결됩니다.** worker-1이 쓰고 있어 `reader`는 ContainerCreating에 머뭅니다.'
  - when: { picture: cause, equals: twoFolders }
    tone: bad
    text:
      en: '**Both Pods run, but they see different folders.** A hostPath is separate on every node, whatever the access mode says.'
      ko: '**두 Pod 모두 실행되지만 서로 다른 폴더를 봅니다.** hostPath는 접근 모드와 상관없이 노드마다 따로입니다.'
  - when: { equals: 2, chosen: { mode: ReadWriteOnce, node: worker-1 } }
    tone: good
    text:
      en: '**ReadWriteOnce means one node, not one Pod.** Every Pod on that node can read and write the volume.'
      ko: '**ReadWriteOnce는 Pod 1개가 아니라 노드 1개를 뜻합니다.** 그 노드의 Pod는 모두 볼륨을 읽고 쓸 수 있습니다.'
  - when: { equals: 2, chosen: { mode: ReadWriteOnce, storage: nfs } }
    tone: good
    text:
      en: '**NFS works from two nodes, even with ReadWriteOnce.** That mode is enforced when a disk is attached, and NFS needs no attaching.'
      ko: '**NFS는 ReadWriteOnce여도 두 노드에서 쓸 수 있습니다.** 이 모드는 디스크를 연결할 때 검사하는데, NFS에는 그 단계가 없습니다.'
  - when: { equals: 2, chosen: { storage: nfs } }
    tone: good
    text:
      en: '**A file server can provide ReadWriteMany.** Every node reaches the same files over the network.'
      ko: '**파일 서버는 ReadWriteMany를 지원합니다.** 모든 노드가 네트워크로 같은 파일에 접근합니다.'
  - when: { equals: 2 }
    tone: good
    text:
      en: '**This works only because both Pods are on one node.** Move `reader` to worker-2 to see the difference.'
      ko: '**두 Pod가 같은 노드에 있어서 공유될 뿐입니다.** `reader`를 worker-2로 옮겨 비교해 보세요.'
real:
  en: Kubernetes does not lock files. Two programs that write to the same database files can corrupt them.
  ko: 쿠버네티스는 파일을 잠가 주지 않습니다. 두 프로그램이 같은 데이터베이스 파일에 쓰면 파일이 손상될 수 있습니다.
source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
files:
  reader.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      labels: { part: claim }
    spec:
      storageClassName: cloud-disk
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: reader
    spec:
      nodeSelector:
        kubernetes.io/hostname: worker-2
      containers:
      - name: app
        image: busybox:1.36
        command: [sleep, 1d]
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data
  writer.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: writer
    spec:
      nodeSelector:
        kubernetes.io/hostname: worker-1
      containers:
      - name: app
        image: busybox:1.36
        command: [sh, -c, 'echo hello > /data/note.txt; sleep 1d']
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: data
  storage.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv-host
    spec:
      storageClassName: host-path
      capacity: { storage: 5Gi }
      accessModes: ['${{ mode }}']
      hostPath: { path: /mnt/data }
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv-nfs
    spec:
      storageClassName: nfs
      capacity: { storage: 5Gi }
      accessModes: ['${{ mode }}']
      nfs: { server: nas, path: /shop }
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: cloud-disk
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
