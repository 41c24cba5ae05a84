id: volumes
question:
  en: Which files survive when a Pod restarts or is deleted?
  ko: Pod가 재시작되거나 삭제되면 어떤 파일이 남을까요?
topic: config
search:
  en:
    - my data is lost when the Pod restarts
    - the database is empty after the Pod was deleted
    - difference between emptyDir, hostPath and a PersistentVolumeClaim
    - emptyDir vs PVC
    - what is a PVC
    - where is my data stored
    - how do I persist data
    - why do I need a volume
    - what are a PV and a PVC for
    - files disappear from the container
    - uploaded files are gone after the container is recreated
    - Postgres or MySQL loses its data on every deploy
    - PersistentVolume vs PersistentVolumeClaim
  ko:
    - Pod를 재시작하면 데이터가 사라져요
    - Pod를 삭제했더니 DB 데이터가 날아갔어요
    - emptyDir hostPath PVC 차이
    - 볼륨 종류
    - 내 데이터는 어디에 저장되나요
    - 데이터를 영구 저장하는 방법
    - 볼륨은 왜 필요한가요
    - PV와 PVC는 왜 쓰나요
    - 퍼시스턴트 볼륨과 스토리지
    - 컨테이너 안의 파일이 없어져요
    - 재배포하면 업로드한 파일이 사라져요
    - PV와 PVC 차이
cases:
  - id: restart
    question:
      en: Does an emptyDir survive a container restart?
      ko: emptyDir은 컨테이너를 재시작해도 유지될까요?
    values: { event: restart }
    search:
      en:
        - does emptyDir survive a container restart
      ko:
        - emptyDir은 재시작해도 유지되나요
  - id: mount-path
    question:
      en: Why do I lose data although I have a PVC?
      ko: PVC가 있는데 왜 데이터가 사라질까요?
    before: { volume: PVC, mount: /mnt }
    values: { volume: PVC }
    search:
      en:
        - I have a PVC but still lose data
      ko:
        - PVC를 붙였는데도 데이터가 초기화돼요
  - id: host-path
    question:
      en: Does a hostPath follow its Pod to another node?
      ko: hostPath의 데이터는 다른 노드로 Pod를 따라갈까요?
    before: { volume: hostPath }
    values: { volume: hostPath, event: drain }
    search:
      en:
        - hostPath vs persistent volume
        - what happens to storage when a Pod moves to another node
      ko:
        - Pod가 다른 노드로 옮겨 가면 데이터는 어떻게 되나요
background: chapter-storage/volume
lead:
  en: The app has written two files, `/data/orders.db` and `/tmp/cache`.
  ko: 앱이 `/data/orders.db`와 `/tmp/cache`, 두 파일을 저장해 두었습니다.
start:
  nodes: [name: worker-1, name: worker-2]
  steps:
    - run: kubectl cordon worker-2
    - apply: shop.yaml
    - run: kubectl rollout status deploy/shop
    - run: kubectl exec deploy/shop -- sh -c 'mkdir -p /data; echo 42 > /data/orders.db; echo 42 > /tmp/cache'
controls:
  - id: mount
    path: spec.template.spec.containers[0].volumeMounts[0].mountPath
    values: [/data, /mnt]
  - id: volume
    sets: key
    path: spec.template.spec.volumes[0].emptyDir
    heading: ${{ volume }}
    values:
      - { name: emptyDir, to: { emptyDir: {} } }
      - { name: hostPath, to: { hostPath: { path: /srv/shop, type: DirectoryOrCreate } } }
      - { name: PVC, to: { persistentVolumeClaim: { claimName: data } } }
  - id: event
    sets: steps
    label: { en: What happens, ko: 일어나는 일 }
    default: delete
    values:
      - name: restart
        label: { en: container restarts, ko: 컨테이너 재시작 }
        heading: { en: container restarted, ko: 컨테이너 재시작됨 }
        steps: [fault: { kind: kill-container, target: 'default/${{ pod }}' }]
      - name: delete
        label: { en: Pod is deleted, ko: Pod 삭제 }
        heading: { en: Pod deleted and replaced, ko: 삭제 후 새 Pod로 교체됨 }
        steps: [run: kubectl delete pod -l app=shop]
      - name: drain
        label: { en: node is drained, ko: 노드 드레인 }
        heading: { en: node drained, ko: 노드 드레인됨 }
        steps:
          - run: kubectl uncordon worker-2
          - run: kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
action:
  label: { en: Run again, ko: 다시 실행 }
  let:
    pod: { get: pods, cel: 'items[0].metadata.name' }
  steps:
    - control: event
duration: 15s
measure:
  picture: keptFiles
  text: { en: '${{ value }} of 2 files kept', ko: '파일 2개 중 ${{ value }}개 유지' }
compare: { volume: PVC }
predict:
  values: { event: restart }
  lead:
    en: This time the Pod stays, and only its container restarts. `/data` is an emptyDir.
    ko: 이번에는 Pod는 그대로 두고 컨테이너만 재시작합니다. `/data`는 emptyDir입니다.
  text:
    en: How many of the two files survive?
    ko: 파일 2개 중 몇 개가 남을까요?
  options:
    - id: none
      text: { en: Neither, ko: 0개 }
      when: { equals: 0 }
    - id: one
      text: { en: One, ko: 1개 }
      when: { equals: 1 }
    - id: both
      text: { en: Both, ko: 2개 }
      when: { equals: 2 }
picture:
  show: storage
  subject: Deployment/default/shop
sentences:
  - when: { picture: status, equals: Pending, chosen: { volume: PVC, event: drain } }
    tone: warning
    outcome: { en: The Pod is Pending, ko: Pod가 Pending 상태 }
    text:
      en: '**This volume is on the drained node’s disk, so the Pod waits for that node.** Only network storage can follow a Pod to another node.'
      ko: '**볼륨이 드레인한 노드의 디스크에 있어서 Pod가 그 노드를 기다립니다.** 다른 노드로 따라가려면 네트워크 스토리지가 필요합니다.'
  - when: { picture: lostFiles, equals: 2, chosen: { mount: /mnt } }
    tone: bad
    text:
      en: '**A volume keeps only the files under its mountPath.** The app wrote to `/data`, so both files were deleted with the container.'
      ko: '**볼륨은 mountPath 아래의 파일만 보관합니다.** 앱은 `/data`에 저장했으므로 두 파일 모두 컨테이너와 함께 사라졌습니다.'
  - when: { equals: 1, chosen: { event: restart } }
    tone: good
    text:
      en: '**Every volume survives a container restart, even an emptyDir.** Files outside volumes are lost, because the container starts from its image.'
      ko: '**컨테이너가 재시작해도 볼륨은 남습니다. emptyDir도 마찬가지입니다.** 컨테이너는 이미지에서 새로 시작하므로 볼륨 밖의 파일은 사라집니다.'
  - when: { picture: lostFiles, equals: 2, chosen: { volume: emptyDir } }
    tone: bad
    text:
      en: '**An emptyDir is deleted with its Pod.** The replacement Pod starts with a new, empty one.'
      ko: '**emptyDir은 Pod와 함께 삭제됩니다.** 새로 만들어진 Pod는 빈 볼륨으로 시작합니다.'
  - when: { picture: lostFiles, equals: 2, chosen: { volume: hostPath, event: drain } }
    tone: bad
    text:
      en: '**A hostPath stays behind on its node.** The new Pod runs on another node, where the same path is empty.'
      ko: '**hostPath의 파일은 원래 노드에 남습니다.** 새 Pod는 다른 노드에서 실행되고, 그 노드의 같은 경로는 비어 있습니다.'
  - when: { equals: 1, chosen: { volume: hostPath } }
    tone: good
    text:
      en: '**The file is there only because the new Pod runs on the same node.** Drain the node to see the difference.'
      ko: '**새 Pod가 같은 노드에서 실행되었기 때문에 파일이 남아 있을 뿐입니다.** 노드를 드레인해서 비교해 보세요.'
  - when: { equals: 1, chosen: { volume: PVC } }
    tone: good
    text:
      en: '**A PersistentVolumeClaim outlives the Pod.** The new Pod mounts the same volume, and only the file outside it is lost.'
      ko: '**PersistentVolumeClaim은 Pod가 삭제되어도 남습니다.** 새 Pod가 같은 볼륨을 마운트하므로 볼륨 밖의 파일만 사라집니다.'
real:
  en: In a cloud, a claim usually gets a network disk, which can follow the Pod to another node in the same zone.
  ko: 클라우드에서는 PVC가 보통 네트워크 디스크를 받으므로, 같은 존의 다른 노드로 Pod를 따라갈 수 있습니다.
source: https://kubernetes.io/docs/concepts/storage/volumes/
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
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
            emptyDir: {}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
