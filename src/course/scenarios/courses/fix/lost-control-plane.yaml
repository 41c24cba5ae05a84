id: lost-control-plane
title:
  en: kubectl gets no response
  ko: kubectl이 응답하지 않음
minutes: 4
domains: [cka/troubleshooting, cka/architecture]
causes: hidden
background: chapter-control-plane/kubectl-fails
about:
  en: The application keeps running, but every kubectl command fails.
  ko: 애플리케이션은 계속 실행되는데 kubectl 명령은 모두 실패합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - wait: 5s
    - fault:
        kind: stop
        target: cp-1/kube-scheduler
    - run: kubectl scale deployment web --replicas=4
    - wait: 2s
    - fault:
        kind: stop
        target: cp-1/etcd
    - wait: 3s
tasks:
  - id: api
    text:
      en: '`kubectl get pods` fails, although the Pods are running. Find the cause on the map and get the API working again.'
      ko: Pod는 실행 중인데 `kubectl get pods`가 실패합니다. 지도에서 원인을 찾아 API가 다시 동작하게 하세요.
    exam: true
    panel: terminal
    hints:
      - en: The API server stores nothing itself. Look at the processes on `cp-1`.
        ko: API 서버는 직접 저장하지 않습니다. `cp-1`의 프로세스를 살펴보세요.
      - en: Select etcd on the map and start it in the inspector. If the API server has exited, start it too, or wait for it to restart.
        ko: 지도에서 etcd를 선택하고 인스펙터에서 시작하세요. 그사이 종료된 API 서버는 백오프가 끝나거나 직접 시작하면 돌아옵니다.
    check:
      - run: kubectl create configmap write-test
        label:
          en: The API server stores a new object
          ko: API 서버가 새 오브젝트를 저장합니다
        found:
          en: A test write fails.
          ko: 시험 삼아 보낸 쓰기 요청이 실패합니다.
      - cel: "'etcd' in leaders"
        spoiler: true
        label:
          en: etcd has a leader
          ko: etcd에 리더가 있습니다
        found:
          en: No member is the leader.
          ko: 리더인 멤버가 없습니다.
    solution:
      - fault:
          kind: start
          target: cp-1/etcd
    after:
      en: The only etcd member was stopped, so the API server had no storage. Running containers do not depend on etcd. On a kubeadm cluster, check `crictl ps -a` and `/etc/kubernetes/manifests` on that node.
      ko: 하나뿐인 etcd 멤버가 중지되어 API 서버가 저장소를 쓸 수 없었습니다. 실행 중인 컨테이너는 영향을 받지 않습니다. kubeadm 클러스터라면 그 노드에서 `crictl ps -a`와 `/etc/kubernetes/manifests`를 확인합니다.

  - id: scheduler
    text:
      en: Two `web` Pods are Pending and have no events. Get all four Pods ready.
      ko: '`web`의 Pod 2개가 이벤트도 없이 Pending입니다. 4개 모두 준비되게 하세요.'
    exam: true
    hints:
      - en: Which component records the Scheduled and FailedScheduling events? Find it on the map.
        ko: Scheduled나 FailedScheduling 이벤트는 어느 컴포넌트가 남기나요? 지도에서 찾아보세요.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 4
        label:
          en: '`web` has 4 ready Pods'
          ko: '`web`의 Pod 4개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - cel: "'kube-scheduler' in leaders"
        spoiler: true
        label:
          en: New Pods can be scheduled
          ko: 다음 Pod도 노드에 배정될 수 있습니다
        found:
          en: No scheduler is active.
          ko: 동작 중인 스케줄러가 없습니다.
    solution:
      - fault:
          kind: start
          target: cp-1/kube-scheduler
    after:
      en: If a Pod is Pending and has no events, no scheduler has seen it. Nothing was lost. Once the scheduler acquired the Lease, it found the waiting Pods through the API.
      ko: 이벤트 없는 Pending은 스케줄러가 그 Pod를 본 적이 없다는 뜻입니다. 잃은 것은 없습니다. 스케줄러는 Lease를 얻은 뒤 기다리던 Pod를 API에서 찾아 배정했습니다.
    result:
      view: cluster
      light: [kube-scheduler]
