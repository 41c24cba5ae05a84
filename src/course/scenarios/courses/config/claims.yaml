id: claims
title:
  en: PersistentVolumes and claims
  ko: PVC와 PV
minutes: 4
domains: [cka/storage, ckad/design]
background: chapter-storage/storage-class
about:
  en: See when a PersistentVolumeClaim gets its volume, and what happens when you delete the claim.
  ko: PVC에 볼륨이 언제 생기는지, PVC를 삭제하면 어떻게 되는지 알아봅니다.
tasks:
  - id: claim
    text:
      en: A claim asks for storage. It is **Pending** until it is **Bound** to a **PersistentVolume**, which points to the files. Here, a **StorageClass** creates each volume on the node of the Pod that uses it. Apply the claim `data`.
      ko: PVC는 저장 공간 요청입니다. 파일의 위치를 가리키는 **PersistentVolume**(PV)과 짝이 되면 **Bound**, 그 전에는 **Pending**입니다. 여기서는 **StorageClass**가 PVC를 쓰는 Pod의 노드에 PV를 만들어 줍니다. PVC `data`를 적용하세요.
    view: application
    namespace: default
    show: storage
    subject: PersistentVolumeClaim/default/data
    open: claim
    question:
      text:
        en: No Pod uses it yet. What will its status be?
        ko: 아직 쓰는 Pod가 없습니다. 어떤 상태가 될까요?
      observe:
        get: pvc/data
        jsonpath: '{.status.phase}'
      options:
        - value: Bound
        - value: Pending
    check:
      - get: pvc/data
        label:
          en: The claim `data` exists
          ko: PVC `data`가 있습니다
    for: 3s
    solution:
      - apply: claim
    after:
      en: The default StorageClass uses `WaitForFirstConsumer`. Its volumes are local to one node, so the scheduler must choose the node first.
      ko: 기본 StorageClass는 `WaitForFirstConsumer` 방식입니다. 볼륨이 한 노드에만 있으므로 스케줄러가 먼저 노드를 골라야 합니다.

  - id: bind
    text:
      en: Apply the Pod `app` in the editor. This Pod uses the claim.
      ko: 이 PVC를 사용하는 편집기의 Pod `app`을 적용하세요.
    show: storage
    subject: PersistentVolumeClaim/default/data
    open: app
    check:
      - get: pvc/data
        jsonpath: '{.status.phase}'
        equals: Bound
        label:
          en: The claim is Bound
          ko: PVC가 Bound 상태입니다
        found:
          en: It is ${{ value }}.
          ko: ${{ value }} 상태입니다.
      - ready: pod/app
        jsonpath: '{.spec.volumes[*].persistentVolumeClaim.claimName}'
        equals: data
        label:
          en: The Pod `app` is ready and uses the claim
          ko: 이 PVC를 쓰는 Pod `app`이 준비되었습니다
        found:
          en: It does not mount this claim.
          ko: 이 PVC의 볼륨이 없습니다.
    solution:
      - apply: app
    after:
      en: The scheduler chose a node, the provisioner created a PersistentVolume there, and the claim was bound to that volume. The volume's **reclaim policy** decides what happens to its files when the claim is deleted. `Delete` removes them, and `Retain` keeps them.
      ko: 스케줄러가 노드를 고르고, 프로비저너가 그 노드에 PersistentVolume을 만들고, PVC가 여기에 바인딩되었습니다. PVC를 삭제할 때 파일이 어떻게 될지는 PV의 **반환 정책**이 정합니다. `Delete`는 지우고 `Retain`은 남깁니다.

  - id: retain
    text:
      en: Delete the Pod `app` and the claim `data`, but keep the PersistentVolume with its data.
      ko: Pod `app`과 PVC `data`를 삭제하되, PersistentVolume과 그 데이터는 남기세요.
    exam: true
    let:
      volume:
        get: pvc/data
        jsonpath: '{.spec.volumeName}'
    show: storage
    subject: PersistentVolume/${{ volume }}
    panel: terminal
    hints:
      - en: 'The volume’s reclaim policy, `Delete` or `Retain`, decides whether it outlives its claim. Change that first: `kubectl patch pv ${{ volume }} -p ''{"spec": {"persistentVolumeReclaimPolicy": "VALUE"}}''`'
        ko: 'PVC를 지운 뒤에도 볼륨이 남을지는 반환 정책(`Delete` 또는 `Retain`)이 정합니다. 이것부터 바꾸세요: `kubectl patch pv ${{ volume }} -p ''{"spec": {"persistentVolumeReclaimPolicy": "VALUE"}}''`'
      - en: 'Check the policy with `kubectl get pv`. Then delete both objects: `kubectl delete pod/NAME pvc/NAME`'
        ko: '`kubectl get pv`로 정책을 확인한 다음 둘을 삭제하세요: `kubectl delete pod/NAME pvc/NAME`'
    warnings:
      - when:
          get: pv/${{ volume }}
          fails: true
        text:
          en: The volume was deleted with its claim. Reset the task.
          ko: 볼륨이 PVC와 함께 삭제되었습니다. 과제를 초기화하세요.
    check:
      - get: pvc/data
        fails: true
        label:
          en: The Pod and its claim `data` are gone
          ko: Pod에 이어 PVC `data`가 사라졌습니다
      - get: pv/${{ volume }}
        label:
          en: The PersistentVolume still exists
          ko: PersistentVolume이 남아 있습니다
      - get: pv/${{ volume }}
        jsonpath: '{.spec.persistentVolumeReclaimPolicy}'
        equals: Retain
        spoiler: true
        label:
          en: It outlives its claim
          ko: PVC가 없어져도 볼륨이 유지됩니다
        found:
          en: Its reclaim policy is `${{ value }}`.
          ko: 반환 정책이 `${{ value }}`입니다.
    solution:
      - run: kubectl patch pv ${{ volume }} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - run: kubectl delete pod/app pvc/data --wait=false
    after:
      en: With `Delete`, the default for provisioned volumes, the data is deleted with the claim. With `Retain`, the volume becomes Released, and no new claim can bind to it until an administrator clears its `claimRef`.
      ko: 동적으로 만든 볼륨의 기본값인 `Delete`에서는 데이터가 PVC와 함께 사라집니다. `Retain`이면 Released 상태로 남고, 관리자가 `claimRef`를 지워야 새 PVC가 쓸 수 있습니다.
    result:
      show: storage
      subject: PersistentVolume/${{ volume }}
files:
  claim: |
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
  app: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: app
    spec:
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - name: data
              mountPath: /data
