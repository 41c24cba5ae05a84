id: objects
title:
  en: DaemonSets, StatefulSets and Jobs
  ko: DaemonSet, StatefulSet, Job
minutes: 4
domains: [kcna/fundamentals, ckad/design]
background: chapter-storage/stateful-set
about:
  en: Compare how three kinds of workloads create their Pods.
  ko: 세 종류의 워크로드가 Pod를 만드는 방식을 비교합니다.
start:
  cluster: lesson
tasks:
  - id: daemonset
    text:
      en: Apply the DaemonSet `node-agent` in the editor.
      ko: 편집기의 DaemonSet `node-agent`를 적용하세요.
    open: daemonset
    select: DaemonSet/default/node-agent
    question:
      text:
        en: A DaemonSet has no `replicas` field. How many Pods will it create?
        ko: '`replicas`가 없습니다. Pod는 몇 개 생길까요?'
      observe:
        get: daemonset/node-agent
        jsonpath: '{.status.numberReady}'
      options:
        - value: '1'
        - value: '3'
        - value: '4'
    check:
      - ready: daemonset/node-agent
        jsonpath: '{.spec.template.spec.tolerations}'
        label:
          en: The DaemonSet `node-agent` is ready
          ko: DaemonSet `node-agent`가 준비되었습니다
        found:
          en: Its template lacks the `tolerations` from the file.
          ko: 템플릿에 파일의 `tolerations`가 없습니다.
    solution:
      - apply: daemonset
    after:
      en: Every node has one Pod. The template has a toleration, so the control plane node has one too.
      ko: 모든 노드에 Pod가 하나씩 있습니다. 톨러레이션이 있으므로 컨트롤 플레인 노드에도 있습니다.

  - id: statefulset
    text:
      en: Apply the StatefulSet `db` in the editor.
      ko: 편집기의 StatefulSet `db`를 적용하세요.
    view: application
    open: statefulset
    select: StatefulSet/default/db
    check:
      - ready: statefulset/db
        jsonpath: '{.spec.replicas}'
        equals: 3
        label:
          en: The StatefulSet `db` has 3 ready Pods
          ko: StatefulSet `db`의 Pod 3개가 준비되었습니다
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
    solution:
      - apply: statefulset
    after:
      en: '`db-0`, `db-1`, and `db-2` started one after another. Each keeps its name and its volume.'
      ko: '`db-0`, `db-1`, `db-2`가 차례로 시작되었습니다. 각 Pod는 자기 이름과 볼륨을 계속 유지합니다.'

  - id: job
    text:
      en: Apply the Job `report` in the editor and wait until it is complete.
      ko: 편집기의 Job `report`를 적용하고 완료될 때까지 기다리세요.
    open: job
    select: Job/default/report
    check:
      - ready: job/report
        jsonpath: '{.status.succeeded}'
        equals: 5
        label:
          en: The Job `report` is complete, with 5 successful Pods
          ko: Job `report`가 Pod 5개를 실행하고 완료되었습니다
        found:
          en: 'Pods that have succeeded: ${{ value }}.'
          ko: 성공한 Pod는 ${{ value }}개입니다.
    solution:
      - apply: job
    after:
      en: Five Pods ran, two at a time, and all completed. A Job is complete when the requested number of Pods have succeeded.
      ko: Pod 5개가 한 번에 2개씩 실행되어 모두 완료되었습니다. 정해진 횟수만큼 성공하면 Job이 완료됩니다.
    result:
      show: time
      subject: Job/default/report
