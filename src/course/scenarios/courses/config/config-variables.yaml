id: config-variables
title:
  en: ConfigMaps as environment variables
  ko: 환경 변수로 쓰는 ConfigMap
minutes: 4
domains: [ckad/configuration, cka/workloads]
background: chapter-config/configmap
about:
  en: Set an environment variable from a ConfigMap, then get a changed value into the Pods.
  ko: ConfigMap으로 환경 변수를 설정한 뒤, 바뀐 값을 Pod에 반영합니다.
start:
  steps:
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
    - wait: 5s
tasks:
  - id: use
    text:
      en: Create a ConfigMap `settings` with `COLOR=blue`, and use it to set the environment variable `COLOR` in the Deployment `web`.
      ko: '`COLOR=blue`가 담긴 ConfigMap `settings`를 만들고, Deployment `web`이 여기에서 환경 변수 `COLOR`를 받게 하세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: 'Create the ConfigMap first. Replace the words in capitals: `kubectl create configmap NAME --from-literal=KEY=VALUE`'
        ko: '먼저 ConfigMap을 만듭니다. 대문자 부분을 바꿔서 실행하세요: `kubectl create configmap NAME --from-literal=KEY=VALUE`'
      - en: 'Then turn each of its keys into a variable: `kubectl set env deployment/web --from=configmap/NAME`'
        ko: '그다음 ConfigMap의 키를 환경 변수로 연결하세요: `kubectl set env deployment/web --from=configmap/NAME`'
    check:
      - get: configmap/settings
        jsonpath: '{.data.COLOR}'
        equals: blue
        label:
          en: The ConfigMap `settings` has `COLOR=blue`
          ko: ConfigMap `settings`에 `COLOR=blue`가 있습니다
      - ready: deployment/web
        cel: "object.spec.template.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'COLOR') ? c.env.exists(e, e.name == 'COLOR' && e.?valueFrom.configMapKeyRef.name.orValue('') == 'settings') : c.?envFrom.orValue([]).exists(e, e.?configMapRef.name.orValue('') == 'settings'))"
        label:
          en: '`web` is ready and takes `COLOR` from the ConfigMap'
          ko: '`web`이 여기에서 `COLOR`를 받고 준비되었습니다'
        found:
          en: The template does not reference that object, or a literal value overrides the reference.
          ko: 템플릿에 참조가 없거나, 직접 적은 값이 참조를 덮어씁니다.
      - run: kubectl exec deploy/web -- sh -c 'echo $COLOR'
        equals: blue
        label:
          en: In its Pods, `COLOR` is `blue`
          ko: Pod 안의 `COLOR`가 `blue`입니다
    solution:
      - run: kubectl create configmap settings --from-literal=COLOR=blue
      - run: kubectl set env deployment/web --from=configmap/settings
    after:
      en: The template holds only a reference. The kubelet read the value when it created each container.
      ko: 템플릿에는 참조만 들어 있습니다. 값은 kubelet이 컨테이너를 만들 때 읽어 넣었습니다.

  - id: change
    text:
      en: 'Change the value: `kubectl patch configmap settings -p ''{"data":{"COLOR":"green"}}''`'
      ko: '값을 바꾸세요: `kubectl patch configmap settings -p ''{"data":{"COLOR":"green"}}''`'
    question:
      text:
        en: What will `COLOR` be in the Pods?
        ko: Pod 안의 `COLOR`는 무엇이 될까요?
      observe:
        run: kubectl exec deploy/web -- printenv COLOR
      options:
        - value: blue
        - value: green
    show: time
    subject: Deployment/default/web
    check:
      - get: configmap/settings
        jsonpath: '{.data.COLOR}'
        equals: green
        label:
          en: '`COLOR` in the ConfigMap is `green`'
          ko: ConfigMap의 `COLOR`가 `green`입니다
    for: 3s
    solution:
      - run: kubectl patch configmap settings -p '{"data":{"COLOR":"green"}}'
    after:
      en: A process gets its environment variables once, when it starts. Changing a ConfigMap does not restart any Pods.
      ko: 프로세스는 시작할 때 한 번만 환경 변수를 받습니다. ConfigMap이 바뀌었다고 Pod를 재시작해 주는 컨트롤러는 없습니다.

  - id: restart
    text:
      en: The ConfigMap `settings` has changed. Make the `web` Pods use the new `COLOR`.
      ko: ConfigMap `settings`가 바뀌었습니다. `web`의 Pod에 새 `COLOR` 값이 반영되게 하세요.
    exam: true
    show: time
    subject: Deployment/default/web
    hints:
      - en: Only new containers read the new value. `kubectl rollout restart deployment NAME` replaces all Pods.
        ko: 새 값은 새로 시작하는 컨테이너만 읽습니다. `kubectl rollout restart deployment NAME`으로 모든 Pod를 교체할 수 있습니다.
    check:
      - run: for p in $(kubectl get pods -l app=web -o name); do kubectl exec $p -- sh -c 'echo $COLOR'; done
        cel: output.split('\n').distinct().sort().join(', ')
        equals: green
        label:
          en: In all `web` Pods, `COLOR` is `green`
          ko: '`web`의 모든 Pod에서 `COLOR`가 `green`입니다'
      - ready: deployment/web
        cel: "object.spec.template.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'COLOR') ? c.env.exists(e, e.name == 'COLOR' && e.?valueFrom.configMapKeyRef.name.orValue('') == 'settings') : c.?envFrom.orValue([]).exists(e, e.?configMapRef.name.orValue('') == 'settings'))"
        label:
          en: '`web` is ready and still takes `COLOR` from the ConfigMap'
          ko: '`web`이 계속 ConfigMap에서 값을 받고 준비되었습니다'
        found:
          en: The template does not reference that object, or a literal value overrides the reference.
          ko: 템플릿에 참조가 없거나, 직접 적은 값이 참조를 덮어씁니다.
    solution:
      - run: kubectl rollout restart deployment web
    after:
      en: New containers read the new value. `rollout restart` only writes a timestamp into the template, which starts an ordinary rollout.
      ko: 새 컨테이너가 새 값을 읽었습니다. `rollout restart`는 템플릿에 시각을 적어 넣어 평범한 롤아웃을 일으킬 뿐입니다.
    result:
      show: time
      subject: Deployment/default/web
