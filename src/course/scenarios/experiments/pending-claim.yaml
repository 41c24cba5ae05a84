id: pending-claim
question:
  en: Why is my claim Pending?
  ko: PVC가 왜 Pending 상태일까요?
topic: config
search:
  en:
    - PVC stuck in Pending
    - PersistentVolumeClaim does not bind to my PersistentVolume
    - storageclass manual not found
    - unbound immediate PersistentVolumeClaims
    - my PVC has more capacity than I requested
  ko:
    - PVC가 Pending에서 안 넘어가요
    - PV와 PVC가 바인딩되지 않아요
    - PVC 용량이 요청한 것보다 커요
background: chapter-storage/pending
lead:
  en: An administrator has created four volumes. You create a claim and a Pod that uses it.
  ko: 관리자가 PV 4개를 만들어 두었습니다. 여기에 PVC와 이를 사용할 Pod를 만듭니다.
start:
  steps:
    - apply: volumes.yaml
    - wait: 2s
    - run: kubectl delete pvc archive
controls:
  - id: size
    file: claim.yaml
    path: spec.resources.requests.storage
    values: [8Gi, 3Gi, 20Gi]
  - id: mode
    file: claim.yaml
    path: spec.accessModes[0]
    heading: ${{ mode }}
    values: [ReadWriteOnce, ReadWriteMany]
  - id: class
    file: claim.yaml
    path: spec.storageClassName
    values: [manual, ssd]
action:
  label: { en: Create the claim, ko: PVC 만들기 }
  steps:
    - apply: claim.yaml
duration: 20s
measure:
  picture: capacity
  text: { en: 'Bound, with ${{ value }}', ko: 'Bound, 용량 ${{ value }}' }
goal:
  text: { en: the claim is Bound, ko: PVC 바인딩 }
  when: { picture: status, equals: Running }
  solution: { size: 3Gi }
predict:
  values: { size: 3Gi }
  lead:
    en: The claim now asks for 3Gi. The smallest volume has 5Gi.
    ko: 이번에는 3Gi를 요청합니다. 가장 작은 PV는 5Gi입니다.
  text:
    en: How much does the claim get this time?
    ko: 이제 PVC는 용량을 얼마나 받을까요?
  options:
    - id: nothing
      text: { en: Nothing, ko: 받지 못함 }
      when: { equals: none }
    - id: part
      text: { en: Exactly 3Gi, ko: 정확히 3Gi }
      when: { equals: 3Gi }
    - id: whole
      text: { en: All 5Gi, ko: 5Gi 전부 }
      when: { equals: 5Gi }
picture:
  show: storage
  subject: PersistentVolumeClaim/default/data
sentences:
  - when: { picture: cause, equals: noneFits, chosen: { size: 20Gi } }
    outcome: { en: The claim is Pending, ko: PVC가 Pending 상태 }
    text:
      en: '**No single volume has 20Gi.** A claim binds to exactly one volume, so their sizes do not add up.'
      ko: '**20Gi를 가진 PV가 없습니다.** PVC는 PV 하나에만 바인딩되므로 여러 PV의 용량을 합칠 수 없습니다.'
  - when: { picture: cause, equals: noneFits }
    outcome: { en: The claim is Pending, ko: PVC가 Pending 상태 }
    text:
      en: '**One volume must pass every test: status, class, access mode, and size.** Each of these fails at least one.'
      ko: '**PV 하나가 상태, 클래스, 접근 모드, 용량을 모두 만족해야 합니다.** 지금은 모든 PV가 하나 이상 어긋납니다.'
  - when: { picture: status, equals: Running }
    text:
      en: '**The claim asked for ${{ size }} and took all ${{ value }} of ${{ boundVolume }}.** A volume is never divided, so no other claim can use the rest.'
      ko: '**${{ size }}만 요청했지만 ${{ boundVolume }}의 ${{ value }} 전체를 받았습니다.** PV는 나눌 수 없으므로 남는 용량도 다른 PVC가 쓰지 못합니다.'
real:
  en: Most clusters have a default StorageClass, which creates a volume of the requested size for each claim.
  ko: 대부분의 클러스터에는 기본 StorageClass가 있어 PVC마다 요청한 크기의 PV를 만들어 줍니다.
source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding
files:
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      storageClassName: manual
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 8Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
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
  volumes.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv-small
    spec:
      storageClassName: manual
      capacity: { storage: 5Gi }
      accessModes: [ReadWriteOnce]
      hostPath: { path: /mnt/small }
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv-old
    spec:
      storageClassName: manual
      capacity: { storage: 10Gi }
      accessModes: [ReadWriteOnce]
      hostPath: { path: /mnt/old }
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv-fast
    spec:
      storageClassName: ssd
      capacity: { storage: 10Gi }
      accessModes: [ReadWriteOnce]
      hostPath: { path: /mnt/fast }
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: pv-nfs
    spec:
      storageClassName: manual
      capacity: { storage: 12Gi }
      accessModes: [ReadWriteMany]
      nfs: { server: nas, path: /shop }
    ---
    # Deleting this claim leaves pv-old Released.
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: archive
    spec:
      storageClassName: manual
      volumeName: pv-old
      accessModes: [ReadWriteOnce]
      resources:
        requests: { storage: 10Gi }
