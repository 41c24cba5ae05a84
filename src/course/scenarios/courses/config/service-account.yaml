id: service-account
title:
  en: A ServiceAccount and its Role
  ko: ServiceAccount와 Role
minutes: 5
domains: [ckad/configuration, cka/architecture]
background: chapter-security/service-account
about:
  en: Give a Pod its own identity and grant it permissions with RBAC.
  ko: Pod에 고유한 신원을 주고 RBAC으로 권한을 부여합니다.
start:
  steps:
    - run: kubectl create deployment monitor --image=nginx:1.27
    - wait: 5s
tasks:
  - id: identity
    text:
      en: Create a ServiceAccount `monitor`, and run the Deployment `monitor` with that account.
      ko: ServiceAccount `monitor`를 만들고 Deployment `monitor`가 이 계정으로 실행되게 하세요.
    exam: true
    view: application
    panel: terminal
    question:
      text:
        en: What does the new account get if it lists Pods?
        ko: 새 계정으로 Pod 목록을 조회하면 무엇이 나올까요?
      observe:
        run: kubectl auth can-i list pods --as=system:serviceaccount:default:monitor
        cel: ok
      options:
        - value: 'false'
          text:
            en: An error
            ko: 권한 오류
        - value: 'true'
          text:
            en: The list
            ko: Pod 목록
    hints:
      - en: Create the account with `kubectl create serviceaccount NAME`. Then assign it with `kubectl set serviceaccount deployment/monitor NAME`.
        ko: '`kubectl create serviceaccount NAME`으로 계정을 만들고, `kubectl set serviceaccount deployment/monitor NAME`으로 지정하세요.'
    check:
      - get: serviceaccount/monitor
        label:
          en: The ServiceAccount `monitor` exists
          ko: ServiceAccount `monitor`가 있습니다
      - ready: deployment/monitor
        jsonpath: '{.spec.template.spec.serviceAccountName}'
        equals: monitor
        label:
          en: The Deployment is ready and uses that account
          ko: Deployment가 이 계정으로 실행되어 준비되었습니다
        found:
          en: It runs under another account.
          ko: 다른 계정으로 실행됩니다.
    solution:
      - run: kubectl create serviceaccount monitor
      - run: kubectl set serviceaccount deployment monitor monitor
    after:
      en: 'A ServiceAccount is only an identity: `system:serviceaccount:default:monitor`. Permissions come from role bindings.'
      ko: ServiceAccount는 `system:serviceaccount:default:monitor`라는 신원일 뿐입니다. 권한은 바인딩으로 부여합니다.

  - id: grant
    text:
      en: Let the ServiceAccount `monitor` list Pods in `default`. It must not be able to delete them or list Pods in other namespaces.
      ko: ServiceAccount `monitor`가 `default`의 Pod 목록을 조회할 수 있게 하세요. Pod를 삭제하거나 다른 네임스페이스의 Pod를 조회할 수는 없어야 합니다.
    exam: true
    hints:
      - en: 'A Role lists verbs, such as `get` or `list`, and resources, such as `pods`. Give it any name: `kubectl create role NAME --verb=VERB --resource=RESOURCE`'
        ko: 'Role에는 `get`, `list` 같은 동사와 `pods` 같은 리소스를 적습니다. 이름은 자유롭게 정하세요: `kubectl create role NAME --verb=VERB --resource=RESOURCE`'
      - en: 'A RoleBinding grants that Role to the account: `kubectl create rolebinding NAME --role=ROLE --serviceaccount=NAMESPACE:ACCOUNT`'
        ko: '그 Role을 RoleBinding으로 계정에 부여하세요: `kubectl create rolebinding NAME --role=ROLE --serviceaccount=NAMESPACE:ACCOUNT`'
    warnings:
      - when:
          run: kubectl auth can-i list pods --as=system:serviceaccount:default:monitor || true
          contains: not found
        text:
          en: A binding names a role that does not exist. Create that role, or compare the names in `kubectl get roles,rolebindings`. To correct the name, delete the binding and create it again.
          ko: 바인딩이 없는 롤을 가리킵니다. 그 롤을 만들거나, `kubectl get roles,rolebindings` 명령으로 이름을 비교하세요. 이름을 고치려면 바인딩을 삭제하고 다시 만들어야 합니다.
    check:
      - run: kubectl auth can-i list pods --as=system:serviceaccount:default:monitor
        label:
          en: '`monitor` can list Pods in `default`'
          ko: '`monitor`가 `default`의 Pod 목록을 조회할 수 있습니다'
        found:
          en: The API server denies the request.
          ko: API 서버가 거부합니다.
      - run: kubectl auth can-i delete pods --as=system:serviceaccount:default:monitor
        fails: true
        label:
          en: It cannot delete Pods
          ko: Pod를 삭제할 수는 없습니다
        found:
          en: The API server allows the request.
          ko: API 서버가 허용합니다.
      - run: kubectl auth can-i list pods -n kube-system --as=system:serviceaccount:default:monitor
        fails: true
        label:
          en: It cannot list Pods in other namespaces
          ko: 다른 네임스페이스의 Pod는 조회할 수 없습니다
        found:
          en: It can list Pods in `kube-system`.
          ko: '`kube-system`의 Pod를 조회할 수 있습니다.'
    solution:
      - run: kubectl create role pod-reader --verb=get,list --resource=pods
      - run: kubectl create rolebinding monitor --role=pod-reader --serviceaccount=default:monitor
    after:
      en: The permission takes effect immediately, without a restart. The picture shows the account, the binding, and the role that allow `list pods`.
      ko: 권한은 재시작 없이 바로 적용됩니다. 그림에서 `list pods`를 허용하는 계정, 바인딩, 롤을 볼 수 있습니다.
    result:
      show: access
      subject: ServiceAccount/default/monitor
      access: { verb: list, resource: pods }
