id: namespaces
title:
  en: Namespaces divide a cluster
  ko: 네임스페이스로 나누기
minutes: 2
domains: [kcna/fundamentals]
background: chapter-services/namespaces
about:
  en: Create two Pods with the same name in different namespaces, then delete one namespace.
  ko: 서로 다른 네임스페이스에 이름이 같은 Pod를 만든 뒤, 네임스페이스 하나를 삭제해 봅니다.
start:
  cluster: default
  steps:
    - run: kubectl run web --image=nginx:1.27
    - wait: 5s
tasks:
  - id: create
    text:
      en: '`default` already has a Pod `web`. Apply the file in the editor, which creates the namespace `team-a` with another Pod `web`.'
      ko: '`default`에는 이미 Pod `web`이 있습니다. 편집기의 파일을 적용해 네임스페이스 `team-a`와 그 안의 Pod `web`을 만드세요.'
    view: application
    open: namespace
    check:
      - ready: pod/web
        namespace: team-a
        label:
          en: The Pod `web` in `team-a` is ready
          ko: '`team-a`의 Pod `web`이 준비되었습니다'
      - get: pod/web
        label:
          en: The Pod `web` in `default` still exists
          ko: '`default`의 Pod `web`은 그대로 있습니다'
    solution:
      - apply: namespace
    after:
      en: Both Pods exist because a name has to be unique only within its namespace. If you do not specify a namespace, kubectl uses `default`.
      ko: 두 Pod가 함께 있습니다. 이름은 네임스페이스 안에서만 겹치지 않으면 됩니다. 네임스페이스를 지정하지 않으면 kubectl은 `default`를 사용합니다.

  - id: delete
    text:
      en: 'Delete the namespace: `kubectl delete namespace team-a`'
      ko: '네임스페이스를 삭제하세요: `kubectl delete namespace team-a`'
    panel: terminal
    check:
      - get: namespace/team-a
        fails: true
        label:
          en: The namespace `team-a` is gone
          ko: 네임스페이스 `team-a`가 사라졌습니다
    solution:
      - run: kubectl delete namespace team-a --wait=false
    after:
      en: The namespace's contents were deleted first, and then the namespace itself. All namespaces share the same nodes.
      ko: 안에 있던 오브젝트가 먼저 삭제되고 그다음 네임스페이스가 삭제되었습니다. 네임스페이스는 노드를 공유합니다.
    result:
      view: application
