id: kustomize
title:
  en: 'Kustomize: a base and an overlay'
  ko: 'Kustomize: 베이스와 오버레이'
minutes: 5
domains: [cka/architecture, ckad/deployment]
background: more-config/kustomize
about:
  en: Use an overlay to customize manifests for production without copying them.
  ko: 운영 환경은 테스트 환경과 몇 줄만 다릅니다. 매니페스트를 복사하지 않고 그 몇 줄만 오버레이에 적습니다.
start:
  steps:
    - run: kubectl create namespace prod
    - run: kubectl apply -k lesson/base
    - wait: 5s
tasks:
  - id: overlay
    text:
      en: '`web` runs in `default` from the folder `lesson/base`. Complete the overlay `lesson/prod` in the editor so that it produces 3 replicas of `nginx:1.28`. Then apply it with `kubectl apply -k lesson/prod`.'
      ko: '`default`의 `web`은 `lesson/base` 폴더로 만든 것입니다. 편집기의 오버레이 `lesson/prod`를 `nginx:1.28` 레플리카 3개가 되도록 완성하고, `kubectl apply -k lesson/prod`로 적용하세요.'
    exam: true
    view: application
    namespace: prod
    panel: terminal
    open: lesson/prod/kustomization.yaml
    hints:
      - en: '`kubectl kustomize lesson/prod` prints the result without applying it. The editor saves as you type, so you do not need to press **Apply**.'
        ko: '`kubectl kustomize lesson/prod`는 적용하지 않고 결과만 출력합니다. 편집기의 내용은 입력하는 즉시 저장되며, 이 파일에는 **적용** 버튼을 쓰지 않습니다.'
      - en: "Add the lines `replicas: [{name: web, count: 3}]` and `images: [{name: nginx, newTag: '1.28'}]`."
        ko: "`replicas: [{name: web, count: 3}]` 줄과 `images: [{name: nginx, newTag: '1.28'}]` 줄을 추가하세요."
    check:
      - run: kubectl kustomize lesson/prod | awk '/replicas:/ {n = $NF} /image:/ {print n, "×", $NF}'
        equals: 3 × nginx:1.28
        label:
          en: The overlay produces 3 replicas of `nginx:1.28`
          ko: 오버레이의 결과가 `nginx:1.28` 레플리카 3개입니다
        found:
          en: 'It produces: ${{ value }}'
          ko: '결과: ${{ value }}'
      - ready: deployment/web
        namespace: prod
        jsonpath: '{.spec.replicas} × {.spec.template.spec.containers[0].image}'
        equals: 3 × nginx:1.28
        label:
          en: They are ready in `prod`
          ko: '`prod`에서 그대로 준비되었습니다'
        found:
          en: It runs ${{ value }}.
          ko: '실행 중: ${{ value }}'
      - run: kubectl kustomize lesson/base
        same: true
        label:
          en: The base is unchanged
          ko: 베이스는 그대로입니다
        found:
          en: A file in `lesson/base` was changed.
          ko: '`lesson/base`의 파일이 바뀌었습니다.'
    solution:
      - run: 'printf ''%s\n'' ''replicas: [{name: web, count: 3}]'' ''images: [{name: nginx, newTag: "1.28"}]'' >> lesson/prod/kustomization.yaml'
      - run: kubectl apply -k lesson/prod
    after:
      en: The base is plain YAML without placeholders, and the overlay lists changes to it. A later fix to the base reaches each environment the next time you apply its overlay.
      ko: 베이스는 빈칸이 없는 평범한 YAML이고, 오버레이에는 바꿀 내용만 있습니다. 나중에 베이스를 고치면 각 환경에 다음번 적용 때 반영됩니다.
    result:
      view: application
      focus: [Deployment/prod/web]

  - id: generator
    text:
      en: The base generates the ConfigMap `settings` with `MODE=test`. Change the overlay `lesson/prod` so that the Pods in `prod` get `MODE=live`, and apply it.
      ko: 베이스는 `MODE=test`가 든 ConfigMap `settings`를 생성합니다. `prod`의 Pod가 `MODE=live`를 받도록 오버레이 `lesson/prod`를 고쳐 적용하세요.
    exam: true
    open: lesson/prod/kustomization.yaml
    hints:
      - en: 'See the generator in `lesson/base/kustomization.yaml`. To override its values, add a generator with the same name and `behavior: merge` to the overlay.'
        ko: '`lesson/base/kustomization.yaml`의 생성기를 보세요. 오버레이에 같은 이름과 `behavior: merge`로 생성기를 적으면 값이 바뀝니다.'
      - en: 'Add `configMapGenerator: [{name: settings, behavior: merge, literals: [MODE=live]}]`, then run `kubectl apply -k lesson/prod`.'
        ko: '`configMapGenerator: [{name: settings, behavior: merge, literals: [MODE=live]}]`를 추가하고 `kubectl apply -k lesson/prod`를 실행하세요.'
    check:
      - run: kubectl kustomize lesson/prod | awk '/MODE:|value:/ {v = $NF} END {printf "%s", v}'
        equals: live
        label:
          en: The overlay sets `MODE` to `live`
          ko: 오버레이가 `MODE`를 `live`로 정합니다
        found:
          en: 'It produces: ${{ value }}'
          ko: '결과: ${{ value }}'
      - run: kubectl exec -n prod deployment/web -- printenv MODE
        equals: live
        label:
          en: The Pods in `prod` have this value
          ko: '`prod`의 Pod가 그 값을 받았습니다'
        found:
          en: A Pod has `${{ value }}`.
          ko: Pod의 값은 `${{ value }}`입니다.
      - run: kubectl kustomize lesson/base
        same: true
        label:
          en: The base is unchanged
          ko: 베이스는 그대로입니다
        found:
          en: A file in `lesson/base` was changed.
          ko: '`lesson/base`의 파일이 바뀌었습니다.'
    solution:
      - run: 'printf ''\n%s\n'' ''configMapGenerator: [{name: settings, behavior: merge, literals: [MODE=live]}]'' >> lesson/prod/kustomization.yaml'
      - run: kubectl apply -k lesson/prod
    after:
      en: 'The name of a generated ConfigMap ends with a hash of its content. New content produced a new name, which changed the Pod template and triggered a rollout. The old ConfigMap remains: `kubectl get configmaps -n prod`.'
      ko: 생성된 ConfigMap의 이름 끝에는 내용의 해시가 붙습니다. 내용이 바뀌자 이름과 Pod 템플릿이 함께 바뀌어 롤아웃이 시작되었습니다. 이전 ConfigMap은 남아 있습니다. `kubectl get configmaps -n prod`로 확인하세요.
    result:
      view: application
      focus: [Deployment/prod/web]
files:
  lesson/base/kustomization.yaml: |
    resources:
      - web.yaml
    configMapGenerator:
      - name: settings
        literals:
          - MODE=test
  lesson/base/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              envFrom:
                - configMapRef:
                    name: settings
  lesson/prod/kustomization.yaml: |
    namespace: prod
    resources:
      - ../base
