id: static-volume
title:
  en: Write a PersistentVolume
  ko: PV 직접 작성하기
minutes: 6
domains: [cka/storage, ckad/design]
captions: state
background: chapter-storage/persistent-volume
about:
  en: Describe a file server as a volume, share it between nodes, and get its files back after the claim is deleted.
  ko: 파일 서버를 PV로 등록해 여러 노드에서 함께 쓰고, PVC를 삭제한 뒤에 파일을 되찾아 봅니다.
tasks:
  - id: volume
    text:
      en: A **PersistentVolume** describes storage that already exists, here an NFS server. Its **access mode** says how many nodes may mount it. Change `ReadWriteOnce` (one node) to `ReadWriteMany`, and apply it.
      ko: '**PersistentVolume**(PV)은 이미 있는 저장소를 클러스터에 알려 줍니다. 여기서는 NFS 서버입니다. **접근 모드**는 마운트할 수 있는 노드 수를 정합니다. `ReadWriteOnce`(노드 1개)를 `ReadWriteMany`로 바꿔 적용하세요.'
    view: application
    show: storage
    subject: PersistentVolume/photos
    open: photos
    line: 10
    check:
      - get: pv/photos
        jsonpath: '{.spec.accessModes[*]}'
        contains: ReadWriteMany
        label:
          en: Many nodes may mount the volume `photos`
          ko: PV `photos`를 여러 노드가 마운트할 수 있습니다
        found:
          en: It lists ${{ value }}.
          ko: 접근 모드가 ${{ value }}입니다.
    for: 1s
    solution:
      - apply: shared-photos
    after:
      en: The volume is **Available**, which means that no claim has it yet. It holds no files itself. It only points to the server.
      ko: 아직 어느 PVC도 쓰지 않는 PV는 **Available** 상태입니다. PV는 서버를 가리킬 뿐, 파일을 담고 있지는 않습니다.

  - id: claim
    text:
      en: A claim binds to a volume that is large enough and has its access mode and class. A claim that names no class gets the cluster’s default class. Apply the claim `uploads`.
      ko: PVC는 용량이 충분하고 접근 모드와 클래스가 맞는 PV에 바인딩됩니다. 클래스를 적지 않은 PVC에는 클러스터의 기본 클래스가 들어갑니다. PVC `uploads`를 적용하세요.
    show: storage
    subject: PersistentVolume/photos
    open: uploads
    question:
      text:
        en: Will it bind to `photos`?
        ko: '`photos`에 바인딩될까요?'
      observe:
        get: pvc/uploads
        cel: "object.status.phase == 'Bound' ? 'bound' : object.spec.storageClassName == 'manual' ? 'size' : 'class'"
      options:
        - value: bound
          text:
            en: 'Yes'
            ko: 바인딩됩니다
        - value: size
          text:
            en: No, the sizes differ
            ko: 용량이 달라서 안 됩니다
        - value: class
          text:
            en: No, the classes differ
            ko: 클래스가 달라서 안 됩니다
    check:
      - get: pvc/uploads
        label:
          en: The claim `uploads` exists
          ko: PVC `uploads`가 있습니다
    for: 2s
    solution:
      - apply: uploads
    after:
      en: Without `storageClassName`, a claim gets the class `standard`, but `photos` has `manual`. Here, its first Pod would get a new, empty folder. Many real classes refuse ReadWriteMany instead.
      ko: '`storageClassName`이 없는 PVC의 클래스는 `standard`가 되는데, `photos`의 클래스는 `manual`입니다. 여기서는 Pod가 비어 있는 새 폴더를 받지만, 실제로는 ReadWriteMany를 거부하는 클래스도 많습니다.'
    result:
      show: storage
      subject: PersistentVolumeClaim/default/uploads

  - id: bind
    text:
      en: 'You cannot change a claim’s class, so run `kubectl delete pvc uploads`. Then add `storageClassName: manual` under `spec`, and apply the claim again.'
      ko: 'PVC의 클래스는 바꿀 수 없으니 `kubectl delete pvc uploads`로 삭제하세요. 그런 다음 `spec` 아래에 `storageClassName: manual`을 추가해 다시 적용하세요.'
    show: storage
    subject: PersistentVolumeClaim/default/uploads
    panel: terminal
    open: uploads
    check:
      - get: pvc/uploads
        cel: "object.status.phase == 'Bound' ? object.spec.volumeName : object.status.phase"
        equals: photos
        label:
          en: The claim is bound to `photos`
          ko: PVC가 `photos`에 바인딩되었습니다
        found:
          en: Compare its class, access mode, and size with those of the volume.
          ko: 클래스, 접근 모드, 용량을 PV와 비교해 보세요.
    solution:
      - run: kubectl delete pvc uploads --ignore-not-found --wait=false
      - wait: 1s
      - apply: manual-uploads
    after:
      en: A volume belongs to one claim, so `uploads` gets all 5Gi although it asked for less. No StorageClass named `manual` exists. The two names only have to match.
      ko: PV 하나는 PVC 하나만 쓰므로, `uploads`는 더 적게 요청하고도 5Gi를 모두 받습니다. `manual`이라는 StorageClass는 없어도 됩니다. 양쪽의 이름만 같으면 됩니다.

  - id: share
    text:
      en: 'Several Pods can use one claim. Apply these two, which run on different nodes. Then write a file in one of them: `kubectl exec writer -- touch /uploads/cat.jpg`'
      ko: 'PVC 하나를 여러 Pod가 함께 쓸 수 있습니다. 서로 다른 노드에서 실행되는 Pod 2개를 적용하고, 한쪽에서 파일을 만드세요: `kubectl exec writer -- touch /uploads/cat.jpg`'
    show: storage
    subject: PersistentVolume/photos
    open: pods
    check:
      - run: kubectl exec reader -- ls /uploads/cat.jpg
        label:
          en: The Pod `reader` sees `cat.jpg`
          ko: Pod `reader`에서 `cat.jpg`가 보입니다
    solution:
      - apply: pods
      - wait: 10s
      - run: kubectl exec writer -- touch /uploads/cat.jpg
    after:
      en: Both lines end at the same server. With a `hostPath` volume, each node would have a separate folder, whatever the access mode says.
      ko: 두 선이 같은 서버로 이어집니다. `hostPath` 볼륨이었다면 접근 모드와 상관없이 노드마다 다른 폴더를 썼을 것입니다.

  - id: release
    text:
      en: 'The reclaim policy `Retain` keeps a volume’s files when its claim is deleted, and protects them from the next claim. Try it: `kubectl delete pod/writer pod/reader pvc/uploads`'
      ko: '반환 정책이 `Retain`이면 PVC를 삭제해도 파일이 남고, 다른 PVC가 함부로 가져가지 못합니다. 직접 삭제해 보세요: `kubectl delete pod/writer pod/reader pvc/uploads`'
    show: storage
    subject: PersistentVolume/photos
    panel: terminal
    check:
      - get: pv/photos
        jsonpath: '{.status.phase}'
        equals: Released
        label:
          en: The claim is gone, and the volume remains
          ko: PVC는 사라지고 PV는 남았습니다
        found:
          en: The volume is ${{ value }}. A claim stays as long as a Pod uses it.
          ko: PV가 ${{ value }} 상태입니다. Pod가 쓰고 있는 PVC는 사라지지 않습니다.
    solution:
      - run: kubectl delete pod/writer pod/reader pvc/uploads --wait=false
    after:
      en: The volume is **Released**. Its `claimRef` still holds the UID of the deleted claim, so even a new claim with the same name cannot bind to it.
      ko: PV가 **Released** 상태가 되었습니다. `claimRef`에 삭제된 PVC의 UID가 남아 있어서, 이름이 같은 새 PVC도 바인딩되지 않습니다.

  - id: recover
    text:
      en: Get `cat.jpg` back. Apply the new claim and Pod in the editor, and make the volume Available by removing its `claimRef`.
      ko: '`cat.jpg`를 되찾아 봅시다. 편집기의 새 PVC와 Pod를 적용하고, PV의 `claimRef`를 지워 Available 상태로 만드세요.'
    show: storage
    subject: PersistentVolume/photos
    open: recovery
    hints:
      - en: Run `kubectl patch pv photos -p '{"spec":{"claimRef":null}}'`. Binding can then take 15 seconds.
        ko: 터미널에서 `kubectl patch pv photos -p '{"spec":{"claimRef":null}}'` 명령을 실행하세요. 바인딩까지 15초쯤 걸릴 수 있습니다.
    check:
      - get: pv/photos
        jsonpath: '{.status.phase}'
        equals: Bound
        label:
          en: The volume is Bound again
          ko: PV가 다시 Bound 상태입니다
        found:
          en: It is ${{ value }}.
          ko: ${{ value }} 상태입니다.
      - run: kubectl exec reader -- ls /uploads/cat.jpg
        label:
          en: The new Pod sees `cat.jpg`
          ko: 새 Pod에서 `cat.jpg`가 보입니다
    solution:
      - run: kubectl patch pv photos -p '{"spec":{"claimRef":null}}'
      - apply: recovery
    after:
      en: The file never left the server. Whoever claims a volume next gets everything on it, which is why Kubernetes leaves this step to an administrator.
      ko: 파일은 줄곧 서버에 있었습니다. 다음에 바인딩되는 PVC가 그 안의 파일을 모두 받게 되므로, 쿠버네티스는 이 결정을 관리자에게 맡깁니다.
    result:
      show: storage
      subject: PersistentVolume/photos
files:
  photos: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: photos
    spec:
      storageClassName: manual
      capacity:
        storage: 5Gi
      accessModes:
        - ReadWriteOnce
      persistentVolumeReclaimPolicy: Retain
      nfs:
        server: nas.example
        path: /photos
  shared-photos: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: photos
    spec:
      storageClassName: manual
      capacity:
        storage: 5Gi
      accessModes:
        - ReadWriteMany
      persistentVolumeReclaimPolicy: Retain
      nfs:
        server: nas.example
        path: /photos
  uploads: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
    spec:
      accessModes:
        - ReadWriteMany
      resources:
        requests:
          storage: 3Gi
  manual-uploads: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
    spec:
      storageClassName: manual
      accessModes:
        - ReadWriteMany
      resources:
        requests:
          storage: 3Gi
  pods: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: writer
    spec:
      nodeSelector:
        kubernetes.io/hostname: worker-1
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - name: uploads
              mountPath: /uploads
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: reader
    spec:
      nodeSelector:
        kubernetes.io/hostname: worker-2
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - name: uploads
              mountPath: /uploads
  recovery: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: uploads
    spec:
      storageClassName: manual
      accessModes:
        - ReadWriteMany
      resources:
        requests:
          storage: 3Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: reader
    spec:
      nodeSelector:
        kubernetes.io/hostname: worker-3
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - name: uploads
              mountPath: /uploads
