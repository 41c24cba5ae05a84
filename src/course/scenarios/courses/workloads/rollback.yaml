id: rollback
title:
  en: Roll back a Deployment
  ko: 롤백
minutes: 3
domains: [ckad/deployment, cka/workloads]
background: chapter-updates/rollback
about:
  en: A bad rollout stops halfway while old Pods keep serving traffic.
  ko: 잘못된 롤아웃이 중간에 막히고 이전 Pod가 계속 응답합니다.
start:
  steps:
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=4
    - wait: 5s
tasks:
  - id: break
    text:
      en: 'Release an image that does not exist: `kubectl set image deployment/web nginx=nginx:1.99`'
      ko: '존재하지 않는 이미지를 배포해 보세요: `kubectl set image deployment/web nginx=nginx:1.99`'
    view: application
    panel: terminal
    question:
      text:
        en: How many of the 4 Pods will stay available?
        ko: Pod 4개 중 몇 개가 사용 가능한 상태로 남을까요?
      observe:
        get: deployment/web
        jsonpath: '{.status.availableReplicas}'
      options:
        - value: '0'
        - value: '2'
        - value: '3'
        - value: '4'
    check:
      - get: pods
        labels:
          app: web
        jsonpath: '{.items[*].status.containerStatuses[*].state.waiting.reason}'
        contains: ImagePull
        label:
          en: A new Pod has failed to pull its image
          ko: 새 Pod가 이미지를 받지 못했습니다
        found:
          en: No Pod reports a failed image pull.
          ko: 그런 Pod가 없습니다.
    for: 2s
    solution:
      - run: kubectl set image deployment/web nginx=nginx:1.99
    after:
      en: By default, 25% of the Pods may be unavailable. The new ones never become ready, so the rollout stops there. Kubernetes does not roll back automatically.
      ko: 기본값으로는 Pod의 25%까지 사용 불가여도 됩니다. 새 Pod가 준비되지 않으므로 롤아웃은 더 진행되지 않습니다. 쿠버네티스는 스스로 롤백하지 않습니다.

  - id: undo
    text:
      en: The rollout of `web` is stuck. Return to the last version that worked.
      ko: '`web`의 롤아웃이 막혀 있습니다. 마지막으로 정상이던 버전으로 되돌리세요.'
    exam: true
    question:
      text:
        en: Which revision will be current?
        ko: 현재 리비전은 몇 번이 될까요?
      observe:
        get: deployment/web
        cel: object.metadata.annotations['deployment.kubernetes.io/revision']
      options:
        - value: '1'
        - value: '2'
        - value: '3'
    hints:
      - en: '`kubectl rollout history deployment web` lists the revisions, and `kubectl rollout undo deployment NAME` returns to the previous one.'
        ko: 리비전 목록은 `kubectl rollout history deployment web`으로 봅니다. 직전 리비전으로 돌아가는 명령은 `kubectl rollout undo deployment NAME`입니다.
    warnings:
      - when:
          get: deployment/web
          cel: >-
            int(object.metadata.annotations['deployment.kubernetes.io/revision']) > 2
            && object.spec.template.spec.containers[0].image != 'nginx:1.27'
        text:
          en: 'A rollback goes back only one revision, even if that one was broken too. Choose the right one with `--to-revision=NUMBER`.'
          ko: '롤백은 직전 리비전이 잘못된 것이어도 그리로 돌아갑니다. `--to-revision=NUMBER`로 돌아갈 리비전을 고르세요.'
    check:
      - ready: deployment/web
        same: true
        label:
          en: The same Deployment has completed a rollout
          ko: 같은 Deployment가 롤아웃을 마쳤습니다
      - get: deployment/web
        jsonpath: '{.spec.template.spec.containers[0].image}'
        equals: nginx:1.27
        label:
          en: It has the last image that worked
          ko: 마지막으로 정상이던 이미지를 씁니다
        found:
          en: Its image is `${{ value }}`.
          ko: 이미지가 `${{ value }}`입니다.
    solution:
      - run: kubectl rollout undo deployment web
    after:
      en: A rollback copies the old template into the Deployment. The old ReplicaSet is reused under a new revision number, so its Pods were not touched.
      ko: 롤백은 이전 템플릿을 Deployment에 다시 복사하는 것입니다. 이전 ReplicaSet이 새 리비전 번호로 재사용되므로 남아 있던 Pod는 그대로입니다.
    result:
      view: application
      focus: [Deployment/default/web]
