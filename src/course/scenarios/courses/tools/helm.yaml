id: helm
title:
  en: 'Helm: install, upgrade, roll back'
  ko: 'Helm: 설치, 업그레이드, 롤백'
minutes: 5
domains: [cka/architecture, ckad/deployment]
background: chapter-config/chart
about:
  en: Install a Helm chart with your own values, upgrade the release, and roll back to an earlier revision.
  ko: 차트에 값을 넣으면 오브젝트가 됩니다. Helm은 리비전을 모두 기록해 두므로 되돌아갈 수 있습니다.
tasks:
  - id: install
    text:
      en: The folder `lesson/shop` is a chart with templates and default values. The values are open in the editor. Install the chart as the release `shop`, with 3 replicas.
      ko: '`lesson/shop` 폴더는 템플릿과 기본값으로 이루어진 차트이고, 기본값은 편집기에 열려 있습니다. 이 차트를 레플리카 3개인 릴리스 `shop`으로 설치하세요.'
    exam: true
    view: application
    namespace: default
    panel: terminal
    open: lesson/shop/values.yaml
    let:
      ip:
        get: service/shop
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    hints:
      - en: '`helm template shop lesson/shop` prints the objects without creating them. Find the value that sets the number of replicas.'
        ko: '`helm template shop lesson/shop`은 오브젝트를 만들지 않고 출력만 합니다. 개수를 정하는 값을 찾아보세요.'
      - en: '`helm install NAME FOLDER --set KEY=VALUE` overrides a default.'
        ko: '`helm install NAME FOLDER --set KEY=VALUE`로 기본값을 덮어씁니다.'
    check:
      - run: helm get manifest shop 2>/dev/null | awk '/replicas:/ {print $2}'; helm list --filter '^shop$' -o json | jq -r '.[].status | select(. != "deployed") | "(\(.))"'
        equals: '3'
        label:
          en: The release `shop` has 3 replicas
          ko: 릴리스 `shop`의 레플리카가 3개입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - ready: deployment/shop
        label:
          en: Its Pods are ready
          ko: Pod가 준비되었습니다
    solution:
      - run: helm install shop lesson/shop --set replicas=3
    after:
      en: Helm rendered the templates on your machine and sent ordinary objects to the API server. Helm itself does not run in the cluster. It records revision 1 in a Secret, which you can see with `kubectl get secrets`.
      ko: Helm은 내 컴퓨터에서 템플릿을 채워 평범한 오브젝트로 보냈습니다. 클러스터에서 실행되는 Helm 프로그램은 없고, 리비전 1의 기록만 Secret으로 남습니다. `kubectl get secrets`로 확인하세요.

  - id: upgrade
    text:
      en: Upgrade the release `shop` of the chart `lesson/shop` so that its `message` is `sale`. The release must keep its 3 replicas.
      ko: 차트 `lesson/shop`으로 설치한 릴리스 `shop`을 업그레이드해 `message`를 `sale`로 바꾸세요. 레플리카는 3개 그대로여야 합니다.
    exam: true
    hints:
      - en: '`helm upgrade` takes the same arguments as `helm install`.'
        ko: '`helm upgrade`의 인수는 `helm install`과 같습니다.'
      - en: An upgrade with `--set` starts from the chart's defaults again. Repeat your earlier values, or add `--reuse-values`.
        ko: '`--set`을 준 업그레이드는 차트의 기본값에서 다시 시작합니다. 전에 준 값을 다시 쓰거나 `--reuse-values`를 붙이세요.'
    check:
      - run: helm get manifest shop 2>/dev/null | awk -F= '/-text=/ {print $2}'; helm list --filter '^shop$' -o json | jq -r '.[].status | select(. != "deployed") | "(\(.))"'
        equals: sale
        label:
          en: The release's message is `sale`
          ko: 릴리스의 메시지가 `sale`입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - run: helm get manifest shop 2>/dev/null | awk '/replicas:/ {print $2}'
        equals: '3'
        label:
          en: It still has 3 replicas
          ko: 레플리카는 여전히 3개입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - ready: deployment/shop
        same: true
        label:
          en: The same Deployment has rolled out the change
          ko: 원래의 Deployment가 롤아웃을 마쳤습니다
      - get: deployment/shop
        jsonpath: '{.spec.template.spec.containers[0].args[0]}'
        equals: -text=sale
        label:
          en: The Deployment has that message too
          ko: Deployment의 메시지도 같습니다
    solution:
      - run: helm upgrade shop lesson/shop --reuse-values --set message=sale
    visit: ${{ ip }}
    after:
      en: Helm changed the Deployment, and the Deployment replaced the Pods. Values on a command line are easily forgotten, so teams keep theirs in a file and pass it with `-f` each time.
      ko: Helm은 Deployment를 바꿨고, Pod는 Deployment가 교체했습니다. 명령줄로 준 값은 빠뜨리기 쉬워서, 실무에서는 파일에 적어 두고 매번 `-f`로 넘깁니다.

  - id: rollback
    text:
      en: The sale began too early. Use Helm to revert the release `shop` so that it has the message `welcome` and 3 replicas.
      ko: 세일을 너무 일찍 시작했습니다. Helm으로 릴리스 `shop`을 메시지 `welcome`, 레플리카 3개인 상태로 되돌리세요.
    exam: true
    hints:
      - en: '`helm history shop` lists the revisions, and `helm get values shop --revision 1` shows the values used in revision 1.'
        ko: '`helm history shop`으로 리비전 목록을, `helm get values shop --revision 1`로 그 리비전의 값을 볼 수 있습니다.'
      - en: '`helm rollback shop REVISION` applies the objects of that revision again.'
        ko: '`helm rollback shop REVISION`은 그 리비전의 오브젝트를 다시 적용합니다.'
      - en: If you have changed the Deployment with kubectl, Helm may report a conflict. Add `--force-conflicts` to overwrite that change.
        ko: Deployment를 kubectl로 바꾼 적이 있다면 Helm에서 충돌이 날 수 있습니다. `--force-conflicts`를 붙이면 그 변경을 덮어씁니다.
    check:
      - run: helm get manifest shop 2>/dev/null | awk -F= '/-text=/ {print $2}'; helm list --filter '^shop$' -o json | jq -r '.[].status | select(. != "deployed") | "(\(.))"'
        equals: welcome
        label:
          en: The release's message is `welcome`
          ko: 릴리스의 메시지가 `welcome`입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - run: helm get manifest shop 2>/dev/null | awk '/replicas:/ {print $2}'
        equals: '3'
        label:
          en: It still has 3 replicas
          ko: 레플리카는 여전히 3개입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - ready: deployment/shop
        same: true
        label:
          en: The same Deployment has rolled out the change
          ko: 원래의 Deployment가 롤아웃을 마쳤습니다
      - get: deployment/shop
        jsonpath: '{.spec.template.spec.containers[0].args[0]}'
        equals: -text=welcome
        label:
          en: The Deployment has that message too
          ko: Deployment의 메시지도 같습니다
    solution:
      - run: helm rollback shop 1 --force-conflicts
    visit: ${{ ip }}
    after:
      en: A rollback creates a new revision that restores every object in the release. `kubectl rollout undo` would have changed one Deployment and left Helm's record at `sale`.
      ko: 롤백은 예전 내용을 담은 새 리비전이며, 릴리스의 모든 오브젝트에 적용됩니다. `kubectl rollout undo`를 썼다면 Deployment 하나만 바뀌고 Helm의 기록은 `sale`로 남았을 것입니다.
files:
  lesson/shop/Chart.yaml: |
    apiVersion: v2
    name: shop
    version: 1.0.0
  lesson/shop/templates/shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: {{ .Release.Name }}
    spec:
      replicas: {{ .Values.replicas }}
      selector:
        matchLabels:
          app: {{ .Release.Name }}
      template:
        metadata:
          labels:
            app: {{ .Release.Name }}
        spec:
          containers:
            - name: web
              image: {{ .Values.image }}
              args:
                - -text={{ .Values.message }}
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: {{ .Release.Name }}
    spec:
      type: LoadBalancer
      selector:
        app: {{ .Release.Name }}
      ports:
        - port: 80
          targetPort: 5678
  lesson/shop/values.yaml: |
    replicas: 1
    message: welcome
    image: hashicorp/http-echo:1.0
