id: first-storage
title:
  en: Data that outlives its Pod
  ko: Pod가 사라져도 남는 데이터
minutes: 4
domains:
  - kcna/fundamentals
captions: state
background: chapter-storage/bound
about:
  en: Give the shop a database with a disk.
  ko: 쇼핑몰에 디스크가 있는 데이터베이스를 더합니다.
start:
  steps:
    - apply: page
    - apply: web
    - apply: service
    - wait: 8s
tasks:
  - id: apply
    text:
      en: The shop needs a database, whose files must outlive its container. You ask the cluster for a disk with a **claim** (PersistentVolumeClaim, PVC). This file defines a claim and a Deployment `db` that mounts it. Press **Apply**.
      ko: 쇼핑몰에 데이터베이스를 더합니다. 데이터는 컨테이너가 사라져도 남아야 하므로 PersistentVolumeClaim, 줄여서 **PVC**로 클러스터에 디스크를 요청합니다. 파일에는 PVC와 이를 마운트하는 Deployment `db`가 있습니다. **적용**을 누르세요.
    view: application
    open: db
    check:
      - get: pvc/data
        jsonpath: '{.status.phase}'
        equals: Bound
        label:
          en: The claim `data` has a disk
          ko: PVC `data`가 디스크를 받았습니다
        found:
          en: It is waiting for a disk.
          ko: 디스크를 기다리고 있습니다.
      - get: deployment/db
        cel: 'has(object.status.readyReplicas) ? object.status.readyReplicas : 0'
        atLeast: 1
        label:
          en: The `db` Pod is running
          ko: '`db`의 Pod가 실행 중입니다'
        found:
          en: 'Running: ${{ value }}.'
          ko: ${{ value }}개가 실행 중입니다.
    solution:
      - apply: db
    after:
      en: The diagram has a new card, `db`, with the disk `data` attached. You specified only a size, and the cluster created the disk. This disk is on one node, so `db` will always run there.
      ko: 구성도에 `db`와 거기에 연결된 디스크 `data`가 생겼습니다. 크기만 적었는데 클러스터가 디스크를 만들어 주었습니다. 이 디스크는 한 노드에 있으므로 `db`도 늘 그 노드에서 실행됩니다.

  - id: write
    text:
      en: 'This is the `db` Pod, with the disk mounted at `/data`. Write one file there and one elsewhere, and see where each appears: `kubectl exec deploy/db -- touch /data/orders /tmp/notes`'
      ko: '`db`의 Pod입니다. 디스크는 `/data`에 마운트되어 있습니다. 그 안과 밖에 파일을 하나씩 만들고 어디에 나타나는지 보세요: `kubectl exec deploy/db -- touch /data/orders /tmp/notes`'
    let:
      pod:
        get: pods
        labels:
          app: db
        cel: items.filter(p, !has(p.metadata.deletionTimestamp))[0].metadata.name
    view: application
    inside: Pod/default/${{ pod }}
    check:
      - run: kubectl exec deploy/db -- cat /data/orders
        label:
          en: '`/data/orders` exists'
          ko: '`/data/orders` 파일이 있습니다'
        found:
          en: It is missing.
          ko: 아직 없습니다.
      - run: kubectl exec deploy/db -- cat /tmp/notes
        label:
          en: '`/tmp/notes` exists'
          ko: '`/tmp/notes` 파일이 있습니다'
        found:
          en: It is missing.
          ko: 아직 없습니다.
    solution:
      - run: kubectl exec deploy/db -- touch /data/orders /tmp/notes
    after:
      en: '`notes` is stored inside the container. `orders` is stored on the disk, outside the Pod.'
      ko: '`notes`는 컨테이너 상자 안에, `orders`는 Pod 테두리 밖의 디스크에 있습니다.'

  - id: delete
    text:
      en: Press **Delete Pod** at the top of the frame. The Deployment will create a new Pod.
      ko: 테두리 위쪽의 **Pod 삭제**를 누르세요. Deployment가 새 Pod를 만들 것입니다.
    view: application
    inside: Pod/default/${{ pod }}
    question:
      text:
        en: Which files will the new Pod have?
        ko: 새 Pod에는 어느 파일이 있을까요?
      observe:
        run: kubectl exec deploy/db -- ls /tmp /data
        cel: "['orders', 'notes'].filter(f, f in output.split('\\n')).join(', ')"
      options:
        - value: orders, notes
        - value: orders
        - value: notes
    check:
      - ready: pods
        labels:
          app: db
        cel: '!output.contains(vars.pod)'
        label:
          en: A new Pod has replaced the old one
          ko: 새 Pod가 이전 Pod를 대신합니다
        found:
          en: The old Pod is still there.
          ko: 이전 Pod가 아직 있습니다.
      - get: pvc/data
        same: true
        label:
          en: The claim is unchanged
          ko: PVC는 건드리지 않았습니다
    solution:
      - run: kubectl delete pod ${{ pod }} --wait=false
    after:
      en: This is the new Pod. `notes` was lost with the old container, but `orders` is still on the disk, next to the file that Redis saved. Use a claim for any data that you need to keep.
      ko: '이전 Pod는 사라졌고, 지금 보이는 것이 새 Pod입니다. `notes`는 컨테이너와 함께 사라졌고 `orders`는 Redis가 저장한 파일과 함께 디스크에 남았습니다. 남겨야 할 데이터는 PVC에 저장하세요.'
    result:
      inside: Pod/default/db
files:
  db: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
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
            - name: redis
              image: redis:7
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
  page: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
    data:
      index.html: |
        Now open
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
              volumeMounts:
                - name: page
                  mountPath: /usr/share/nginx/html
          volumes:
            - name: page
              configMap:
                name: page
  service: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 80
