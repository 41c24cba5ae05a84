id: stateful-sets
title:
  en: 'StatefulSets: Pods with an identity'
  ko: '고유한 신원: StatefulSet'
minutes: 3
domains: [ckad/design, cka/workloads, cka/storage]
background: chapter-storage/stateful-set
about:
  en: See what a StatefulSet preserves when you delete a Pod or scale down.
  ko: Pod를 삭제하거나 개수를 줄일 때 StatefulSet이 무엇을 유지하는지 봅니다.
start:
  steps:
    - apply: statefulset
    - wait: 28s
tasks:
  - id: identity
    text:
      en: 'Delete the middle Pod of the StatefulSet: `kubectl delete pod db-1`'
      ko: 'StatefulSet의 가운데 Pod를 삭제하세요: `kubectl delete pod db-1`'
    view: application
    panel: terminal
    let:
      uid:
        get: pod/db-1
        jsonpath: '{.metadata.uid}'
      ip:
        get: pod/db-1
        jsonpath: '{.status.podIP}'
    question:
      text:
        en: Which IP address will its replacement have?
        ko: 새 Pod는 어떤 IP를 받을까요?
      observe:
        get: pod/db-1
        cel: object.status.podIP == vars.ip
      options:
        - value: 'false'
          text:
            en: A new one
            ko: 새 주소
        - value: 'true'
          text:
            en: The same one
            ko: 같은 주소
    check:
      - ready: pod/db-1
        same: false
        label:
          en: A new Pod has replaced `db-1`
          ko: 새 Pod가 `db-1`을 대신합니다
        found:
          en: It is still the old Pod.
          ko: 아직 이전 Pod입니다.
    solution:
      - run: kubectl delete pod db-1 --wait=false
    after:
      en: The Pod name, the claim `data-db-1`, and the DNS name `db-1.db` stay the same. The IP address is not part of a Pod's identity, so peers use the DNS name.
      ko: Pod 이름, PVC `data-db-1`, DNS 이름 `db-1.db`는 유지됩니다. IP는 유지되지 않으므로 서로를 이름으로 찾아야 합니다.
    result:
      view: application
      focus: [StatefulSet/default/db]
      light: [StatefulSet/default/db]

  - id: shrink
    text:
      en: Scale the StatefulSet `db` to 1 Pod.
      ko: StatefulSet `db`의 Pod를 1개로 줄이세요.
    exam: true
    view: application
    panel: terminal
    question:
      text:
        en: How many claims will be left?
        ko: PVC는 몇 개 남을까요?
      observe:
        get: pvc
        cel: items.size()
      options:
        - value: '1'
        - value: '3'
    show: time
    subject: StatefulSet/default/db
    hints:
      - en: 'It scales like a Deployment: `kubectl scale statefulset NAME --replicas=NUMBER`'
        ko: 'Deployment와 같은 방법으로 줄입니다: `kubectl scale statefulset NAME --replicas=NUMBER`'
    check:
      - ready: statefulset/db
        jsonpath: '{.spec.replicas}'
        equals: 1
        label:
          en: '`db` has 1 Pod, which is ready'
          ko: '`db`의 Pod가 1개이고 준비되었습니다'
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
    solution:
      - run: kubectl scale statefulset db --replicas=1
    after:
      en: '`db-2` was deleted first, then `db-1`. By default, their claims are kept, and the Pods get their data back when you scale up. See `kubectl get pvc`.'
      ko: '`db-2`, `db-1` 순서로 종료되었습니다. PVC는 기본적으로 남아 있어서 다시 늘리면 각 Pod가 자기 데이터를 되찾습니다. `kubectl get pvc`로 확인해 보세요.'
    result:
      view: application
