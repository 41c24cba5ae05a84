id: helm-repository
title:
  en: 'Helm: charts from a repository'
  ko: 'Helm: 저장소의 차트 사용하기'
minutes: 6
domains: [cka/architecture, ckad/deployment]
background: more-config/repository
about:
  en: Find a chart in a repository, read its values, and move a release from one chart version to another.
  ko: 저장소에서 차트를 찾아 값을 살펴보고, 릴리스의 차트 버전을 바꿔 봅니다.
tasks:
  - id: install
    text:
      en: A repository publishes charts in numbered versions. Add one with `helm repo add example https://charts.example.com`. Then install version 1.0.0 of `example/nginx` as the release `web`, with 2 replicas.
      ko: 저장소는 차트를 버전별로 공개하는 곳입니다. `helm repo add example https://charts.example.com`으로 저장소를 추가하세요. 그런 다음 `example/nginx` 버전 1.0.0을 레플리카 2개인 릴리스 `web`으로 설치하세요.
    view: application
    namespace: default
    panel: terminal
    hints:
      - en: Each chart has its own names for its values. `helm show values example/nginx | head` prints the first ones.
        ko: 값의 이름은 차트마다 다릅니다. `helm show values example/nginx | head`로 앞부분을 살펴보세요.
      - en: Use `helm install NAME CHART --version VERSION --set KEY=VALUE`. If the release exists already, use `upgrade` in place of `install`.
        ko: '`helm install NAME CHART --version VERSION --set KEY=VALUE` 형식입니다. 릴리스가 이미 있다면 `install` 대신 `upgrade`를 쓰세요.'
    check:
      - get: deployment/web-nginx
        jsonpath: '{.metadata.labels.helm\.sh/chart}'
        equals: nginx-1.0.0
        label:
          en: The release `web` uses version 1.0.0 of the chart
          ko: 릴리스 `web`이 차트 버전 1.0.0을 사용합니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - run: helm get manifest web 2>/dev/null | awk '/replicas:/ {print $2}'
        equals: '2'
        label:
          en: It has 2 replicas
          ko: 레플리카가 2개입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - ready: deployment/web-nginx
        label:
          en: Its Pods are ready
          ko: Pod가 준비되었습니다
    solution:
      - run: helm repo add example https://charts.example.com --force-update && helm upgrade --install web example/nginx --version 1.0.0 --set replicaCount=2
    after:
      en: You installed an application without writing a manifest. This repository exists only in Kubarium, but the commands are the real ones. To read its templates, run `helm pull example/nginx --untar`.
      ko: 매니페스트를 쓰지 않고 애플리케이션을 설치했습니다. 이 저장소는 Kubarium에만 있지만, 명령은 실제와 같습니다. 템플릿을 읽어 보려면 `helm pull example/nginx --untar`를 실행하세요.

  - id: upgrade
    text:
      en: Your team has tested nginx 1.28, but nothing newer. Use `helm search repo` to find the chart version that contains it, and upgrade `web` to that version. Keep the 2 replicas.
      ko: 팀에서 검증을 마친 버전은 nginx 1.28까지입니다. `helm search repo`로 nginx 1.28을 담은 차트 버전을 찾아 `web`을 업그레이드하세요. 레플리카는 2개 그대로여야 합니다.
    hints:
      - en: '`helm search repo nginx --versions` shows every version.'
        ko: '`helm search repo nginx --versions`로 모든 버전을 확인하세요.'
      - en: Find 1.28 under `APP VERSION`, and use the `CHART VERSION` of that row in `helm upgrade web example/nginx --version VERSION --set replicaCount=2`.
        ko: '`APP VERSION`이 1.28인 줄의 `CHART VERSION`을 넣어 실행하세요: `helm upgrade web example/nginx --version VERSION --set replicaCount=2`'
    check:
      - run: helm list --filter '^web$' -o json | jq -r '.[] | .chart, (.status | select(. != "deployed") | "(\(.))")'
        equals: nginx-1.1.0
        label:
          en: The release `web` uses the chart version with nginx 1.28
          ko: 릴리스 `web`이 nginx 1.28을 담은 차트 버전을 사용합니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - run: helm get manifest web 2>/dev/null | awk '/replicas:/ {print $2}'
        equals: '2'
        label:
          en: It still has 2 replicas
          ko: 레플리카는 여전히 2개입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - ready: deployment/web-nginx
        same: true
        label:
          en: The same Deployment has rolled out the change
          ko: 원래의 Deployment가 롤아웃을 마쳤습니다
      - get: deployment/web-nginx
        jsonpath: '{.spec.template.spec.containers[0].image}'
        contains: ':1.28'
        label:
          en: The Deployment uses nginx 1.28
          ko: Deployment가 nginx 1.28을 사용합니다
    solution:
      - run: helm repo add example https://charts.example.com --force-update && helm search repo nginx --versions && helm upgrade web example/nginx --version 1.1.0 --set replicaCount=2
    after:
      en: A chart and its application have separate version numbers. Without `--version`, an upgrade takes the newest chart that `helm repo update` has found, even if you only meant to change a value.
      ko: 차트의 버전과 애플리케이션의 버전은 별개입니다. `--version`을 빼면 값 하나만 바꾸려던 업그레이드에도 `helm repo update`로 받아 온 목록의 최신 차트가 적용됩니다.

  - id: rollback
    text:
      en: Suppose that the new version causes trouble. Return `web` to chart version 1.0.0 with 2 replicas, without uninstalling it.
      ko: 새 버전에서 문제가 생겼다고 가정합니다. `web`을 삭제하지 말고 차트 버전 1.0.0, 레플리카 2개인 상태로 되돌리세요.
    hints:
      - en: '`helm history web` shows the chart version of each revision.'
        ko: '`helm history web`으로 리비전마다 어떤 차트 버전을 썼는지 볼 수 있습니다.'
      - en: '`helm rollback web REVISION` takes the number of a revision, not a chart version.'
        ko: '`helm rollback web REVISION`에는 차트 버전이 아니라 리비전 번호를 넘깁니다.'
      - en: If you have changed the Deployment with kubectl, Helm may report a conflict. Add `--force-conflicts` to overwrite that change.
        ko: Deployment를 kubectl로 바꾼 적이 있다면 Helm에서 충돌이 날 수 있습니다. `--force-conflicts`를 붙이면 그 변경을 덮어씁니다.
    check:
      - run: helm list --filter '^web$' -o json | jq -r '.[] | .chart, (.status | select(. != "deployed") | "(\(.))")'
        equals: nginx-1.0.0
        label:
          en: The release `web` uses version 1.0.0 of the chart
          ko: 릴리스 `web`이 차트 버전 1.0.0을 사용합니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - run: helm get manifest web 2>/dev/null | awk '/replicas:/ {print $2}'
        equals: '2'
        label:
          en: It still has 2 replicas
          ko: 레플리카는 여전히 2개입니다
        found:
          en: 'Helm reports: ${{ value }}'
          ko: 'Helm의 기록: ${{ value }}'
      - ready: deployment/web-nginx
        same: true
        label:
          en: The same Deployment has rolled out the change
          ko: 원래의 Deployment가 롤아웃을 마쳤습니다
      - get: deployment/web-nginx
        jsonpath: '{.spec.template.spec.containers[0].image}'
        contains: ':1.27'
        label:
          en: The Deployment uses nginx 1.27 again
          ko: Deployment가 다시 nginx 1.27을 사용합니다
    solution:
      - run: helm rollback web $(helm history web | awk '/nginx-1.0.0/ {print $1}' | tail -1) --force-conflicts
    result: { view: application, focus: [Deployment/default/web-nginx] }
    after:
      en: A rollback needs no repository, because Helm stores the objects of each revision in the cluster. It does not restore data, so read a chart's upgrade notes before you upgrade a database.
      ko: Helm은 리비전마다 오브젝트를 클러스터에 저장해 두므로 롤백에는 저장소가 필요 없습니다. 다만 데이터까지 되돌리지는 않으니, 데이터베이스를 업그레이드하기 전에는 차트의 업그레이드 안내를 읽으세요.
