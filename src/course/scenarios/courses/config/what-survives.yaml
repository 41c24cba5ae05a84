id: what-survives
title:
  en: Which data survives a restart
  ko: 남는 데이터와 사라지는 데이터
minutes: 4
domains: [cka/storage, ckad/design]
background: chapter-storage/volume
about:
  en: Compare how long files last in a container, in an emptyDir, and on a PersistentVolume.
  ko: 컨테이너, emptyDir, PersistentVolume에 쓴 파일이 각각 언제까지 남는지 비교합니다.
start:
  steps:
    - apply: app
    - wait: 12s
tasks:
  - id: write
    text:
      en: 'The Pod has an emptyDir at `/cache` and a claim at `/data`. Write three files: `kubectl exec deploy/app -- touch /tmp/a /cache/b /data/c`'
      ko: '이 Pod의 `/cache`는 emptyDir, `/data`는 PVC입니다. 파일 3개를 만드세요: `kubectl exec deploy/app -- touch /tmp/a /cache/b /data/c`'
    view: application
    show: storage
    subject: Deployment/default/app
    panel: terminal
    open: app
    check:
      - run: kubectl exec deploy/app -- cat /tmp/a /cache/b /data/c
        label:
          en: The Pod has all three files
          ko: Pod에 파일 3개가 있습니다
        found:
          en: At least one is missing.
          ko: 없는 파일이 있습니다.
    solution:
      - run: kubectl exec deploy/app -- touch /tmp/a /cache/b /data/c
    after:
      en: "`a` is in the container's own file system, `b` is in a directory that belongs to the Pod, and `c` is on a PersistentVolume."
      ko: '`a`는 컨테이너의 파일 시스템에, `b`는 Pod의 폴더에, `c`는 PersistentVolume에 있습니다.'

  - id: container
    text:
      en: Files last only as long as the box around them. Make your prediction, then choose **What if… → the container restarts → Try it** in the picture.
      ko: 파일은 자신을 둘러싼 상자가 있는 동안만 남습니다. 먼저 예측한 다음 그림에서 **만약에… → 컨테이너 재시작 → 직접 해 보기**를 누르세요.
    let:
      pod:
        get: pods
        labels:
          app: app
    show: storage
    subject: Deployment/default/app
    question:
      text:
        en: Which files will be left?
        ko: 어느 파일이 남을까요?
      observe:
        run: kubectl exec deploy/app -- ls /tmp /cache /data
        cel: "['a', 'b', 'c'].filter(f, f in output.split('\\n')).join(', ')"
      options:
        - value: a, b, c
        - value: b, c
        - value: c
    check:
      - ready: pod/${{ pod }}
        cel: object.status.containerStatuses[0].restartCount > 0
        label:
          en: The container has been restarted in the same Pod
          ko: 같은 Pod 안에서 컨테이너가 재시작되었습니다
        found:
          en: It has not restarted yet.
          ko: 아직 재시작되지 않았습니다.
    solution:
      - fault:
          kind: kill-container
          target: default/${{ pod }}
    after:
      en: A restarted container gets a fresh copy of its image. An emptyDir belongs to the Pod, so its files are kept.
      ko: 재시작된 컨테이너는 이미지에서 새로 시작합니다. emptyDir는 Pod에 속하므로 남습니다.

  - id: pod
    text:
      en: Now choose **What if… → the Pod is deleted → Try it**, and look at the Pod that replaces it.
      ko: 이번에는 **만약에… → Pod 삭제 → 직접 해 보기**를 누르고, 그 자리를 대신하는 Pod를 살펴보세요.
    show: storage
    subject: Deployment/default/app
    question:
      text:
        en: Which files will the new Pod have?
        ko: 새 Pod에는 어느 파일이 있을까요?
      observe:
        run: kubectl exec deploy/app -- ls /tmp /cache /data
        cel: "['a', 'b', 'c'].filter(f, f in output.split('\\n')).join(', ')"
      options:
        - value: a, b, c
        - value: b, c
        - value: c
    check:
      - ready: pods
        labels:
          app: app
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
      en: Only the claim outlives the Pod. Its volume is local to one node, so the scheduler had to put the new Pod there.
      ko: Pod보다 오래 남는 것은 PVC뿐입니다. 이 볼륨은 한 노드에만 있으므로 스케줄러는 새 Pod도 그 노드에 배정했습니다.
    result:
      show: storage
      subject: Deployment/default/app
files:
  app: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: app
    spec:
      selector:
        matchLabels:
          app: app
      template:
        metadata:
          labels:
            app: app
        spec:
          volumes:
            - name: cache
              emptyDir: {}
            - name: data
              persistentVolumeClaim:
                claimName: data
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - name: cache
                  mountPath: /cache
                - name: data
                  mountPath: /data
    ---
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
