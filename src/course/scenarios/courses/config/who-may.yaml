id: who-may
title:
  en: 'RBAC: who can do what'
  ko: RBAC 권한 추적하기
minutes: 5
domains: [cka/architecture, ckad/configuration]
background: chapter-security/no-deny
about:
  en: Trace a user's permission to the rule that grants it, then revoke it.
  ko: 사용자의 권한이 어느 규칙에서 오는지 찾아 회수합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - run: kubectl create rolebinding readers --clusterrole=view --user=intern
    - run: kubectl create rolebinding operators --clusterrole=edit --user=operator
    - run: kubectl create clusterrolebinding migration --clusterrole=edit --user=intern
    - wait: 4s
tasks:
  - id: revoke
    text:
      en: The user `intern` can delete Pods in `default`, but should only be able to read them. Find what grants this permission and remove it. `operator` must keep all current permissions.
      ko: 사용자 `intern`은 `default`의 Pod를 읽기만 해야 하는데 삭제도 할 수 있습니다. 원인을 찾아 없애세요. `operator`의 권한은 그대로 둡니다.
    exam: true
    panel: access
    hints:
      - en: In **Application → Access**, choose `delete` and `pods`.
        ko: '**애플리케이션 → 권한**에서 `delete`와 `pods`를 고르세요.'
      - en: 'A ClusterRoleBinding applies in every namespace. Delete it in the terminal: `kubectl delete clusterrolebinding NAME`'
        ko: 'ClusterRoleBinding은 모든 네임스페이스에 적용됩니다. 터미널에서 삭제하세요: `kubectl delete clusterrolebinding NAME`'
    check:
      - run: kubectl auth can-i delete pods --as=intern
        fails: true
        label:
          en: '`intern` cannot delete Pods'
          ko: '`intern`이 Pod를 삭제할 수 없습니다'
        found:
          en: The API server allows the request.
          ko: API 서버가 허용합니다.
      - run: kubectl auth can-i list pods --as=intern
        label:
          en: '`intern` can list Pods'
          ko: '`intern`이 Pod 목록은 조회할 수 있습니다'
        found:
          en: The API server denies the request.
          ko: API 서버가 거부합니다.
      - run: kubectl auth can-i delete pods --as=operator
        label:
          en: '`operator` can still delete Pods'
          ko: '`operator`는 계속 Pod를 삭제할 수 있습니다'
        found:
          en: The API server denies the request.
          ko: API 서버가 거부합니다.
    solution:
      - run: kubectl delete clusterrolebinding migration
    after:
      en: The forgotten ClusterRoleBinding `migration` granted `edit` everywhere. RBAC has no deny rules. To revoke a permission, remove every binding that grants it.
      ko: 잊고 있던 ClusterRoleBinding `migration`이 모든 네임스페이스에서 `edit`을 부여하고 있었습니다. RBAC에는 거부 규칙이 없으므로 권한을 없애려면 허용하는 곳을 모두 없애야 합니다.

  - id: try
    text:
      en: 'Try to delete the Pods as `intern`: `kubectl delete pods -l app=web --as=intern`'
      ko: '그 사용자로 삭제를 시도해 보세요: `kubectl delete pods -l app=web --as=intern`'
    panel: terminal
    let:
      pods:
        get: pods
        labels:
          app: web
    check:
      - sent: DELETE .*/pods
        response: ^403 .*"intern"
        label:
          en: You have tried to delete Pods
          ko: Pod 삭제를 시도했습니다
      - ready: pods
        labels:
          app: web
        equals: ${{ pods }}
        label:
          en: The same Pods are still running
          ko: 같은 Pod가 계속 실행됩니다
        found:
          en: They were deleted by a request that was not sent as `intern`. Reset the task.
          ko: '`intern`으로 보내지 않은 요청 때문에 Pod가 삭제되었습니다. 과제를 초기화하세요.'
    for: 1s
    solution:
      - run: kubectl delete pods -l app=web --as=intern
        mayFail: true
    after:
      en: The API server returned 403 Forbidden. Authorization comes before admission and storage, so the deletion never reached etcd.
      ko: API 서버가 403 Forbidden으로 응답했습니다. 인가는 어드미션과 저장보다 먼저여서 삭제 요청은 etcd까지 가지 않았습니다.
    result:
      scene: gates
