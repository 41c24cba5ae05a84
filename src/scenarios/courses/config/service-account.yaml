id: service-account
title:
  en: A ServiceAccount and its Role
  ko: ServiceAccount와 Role
minutes: 5
domains: [ckad/configuration, cka/architecture]
about:
  en: The Pod is replaced with a new identity, which then appears under Access.
  ko: Pod가 새 신원으로 교체되고, 그 신원이 권한 패널에 나타납니다.
start:
  steps:
    - run: kubectl create deployment monitor --image=nginx:1.27
    - wait: 5s
tasks:
  - id: identity
    text:
      en: Create a ServiceAccount `monitor`, and run the Deployment `monitor` under it.
      ko: ServiceAccount `monitor`를 만들고 Deployment `monitor`가 이 계정으로 실행되게 하세요.
    exam: true
    panel: terminal
    question:
      text:
        en: May the new account list Pods?
        ko: 새 계정은 Pod 목록을 조회할 수 있을까요?
      observe:
        run: kubectl auth can-i list pods --as=system:serviceaccount:default:monitor
        cel: ok
      options:
        - value: 'true'
          text:
            en: Yes
            ko: 예
        - value: 'false'
          text:
            en: No
            ko: 아니요
    hints:
      - en: Use `kubectl create serviceaccount`, then `kubectl set serviceaccount`.
        ko: '`kubectl create serviceaccount`와 `kubectl set serviceaccount`를 차례로 쓰세요.'
    check:
      - ready: deployment/monitor
        jsonpath: '{.spec.template.spec.serviceAccountName}'
        equals: monitor
    solution:
      - run: kubectl create serviceaccount monitor
      - run: kubectl set serviceaccount deployment monitor monitor
    wrong:
      - run: kubectl set serviceaccount deployment monitor monitor
    after:
      en: 'A ServiceAccount is only an identity: `system:serviceaccount:default:monitor`. Rights come from bindings.'
      ko: ServiceAccount는 `system:serviceaccount:default:monitor`라는 신원일 뿐입니다. 권한은 바인딩으로 부여합니다.

  - id: grant
    text:
      en: Let the ServiceAccount `monitor` list Pods in `default`. It must not delete them, or list those of other namespaces.
      ko: ServiceAccount `monitor`가 `default`의 Pod 목록을 조회할 수 있게 하세요. Pod를 삭제하거나 다른 네임스페이스의 Pod를 조회할 수는 없어야 합니다.
    exam: true
    hints:
      - en: 'A Role lists verbs and resources: `kubectl create role --verb --resource`.'
        ko: 'Role에는 동사와 리소스를 적습니다: `kubectl create role --verb --resource`'
      - en: 'A RoleBinding grants it: `kubectl create rolebinding --role --serviceaccount=NAMESPACE:NAME`.'
        ko: 'RoleBinding으로 부여합니다: `kubectl create rolebinding --role --serviceaccount=NAMESPACE:NAME`'
    check:
      - run: kubectl auth can-i list pods --as=system:serviceaccount:default:monitor
      - run: kubectl auth can-i delete pods --as=system:serviceaccount:default:monitor
        fails: true
      - run: kubectl auth can-i list pods -n kube-system --as=system:serviceaccount:default:monitor
        fails: true
    solution:
      - run: kubectl create role pod-reader --verb=get,list --resource=pods
      - run: kubectl create rolebinding monitor --role=pod-reader --serviceaccount=default:monitor
    wrong:
      - run: kubectl create clusterrolebinding monitor --clusterrole=view --serviceaccount=default:monitor
    after:
      en: 'The right applies at once, without a restart. The panel **Access** shows the chain for `list pods`: subject, binding, role, rule.'
      ko: 권한은 재시작 없이 바로 적용됩니다. **권한** 패널에서 `list pods`를 허용하는 주체, 바인딩, 롤, 규칙을 볼 수 있습니다.
