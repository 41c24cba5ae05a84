id: chapter-config
title:
  en: One image, many settings
  ko: 이미지는 하나, 설정은 여러 가지
about:
  en: How settings and passwords reach a container, and how Helm installs a whole app with them.
  ko: 설정과 비밀번호가 컨테이너에 어떻게 전달되는지, Helm으로 앱 전체를 어떻게 설치하는지 알아봅니다.
chapters:
  - title: { en: Settings, ko: 설정 }
    start:
      cluster: small
      steps: [apply: web, wait: 3s]
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How does one app run with different settings?
          ko: 같은 앱을 다른 설정으로 실행하려면 어떻게 할까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: One image runs as two shops. One has the setting MODE=test, and the other has MODE=live.
            ko: 이미지 하나로 쇼핑몰 2개를 실행합니다. 한쪽의 설정은 MODE=test, 다른 쪽은 MODE=live입니다.
        prose:
          en: Your test shop takes pretend payments, and the live shop takes real ones. If you built an image for each, you would ship something that you never tested. So both shops in the picture run the same image, and get their settings from outside it.
          ko: 테스트용 쇼핑몰은 결제하는 시늉만 하고, 운영용은 실제로 결제합니다. 이미지를 따로 만들면 테스트해 보지 않은 이미지를 배포하게 됩니다. 그래서 그림처럼 이미지는 하나만 두고, 설정은 실행할 때 넣어 줍니다.

      - id: variables
        kind: tour
        inside: Pod/default/web
        yaml: true
        do:
          - run: kubectl set env deployment/web MODE=test
          - wait: 15s
        until: { run: kubectl logs deploy/web, equals: MODE is test }
        text:
          en: '**Pass a setting as an environment variable.** List it under the container’s `env`.'
          ko: '**설정은 환경 변수로 넘깁니다.** 컨테이너의 `env`에 적습니다.'
        prose:
          en: An **environment variable** is a name and a value that a process receives when it starts. We add one to the Deployment with `kubectl set env deployment/web MODE=test`. Our shop prints it at startup, so its log says `MODE is test`. Values are always text, so put quotes around numbers and `true`. A value can include an earlier variable, as in `$(MODE)`.
          ko: '**환경 변수**는 프로세스가 시작할 때 건네받는 이름과 값입니다. `kubectl set env deployment/web MODE=test`로 Deployment에 변수를 추가했습니다. 이 쇼핑몰은 시작하면서 그 값을 출력하므로 로그에 `MODE is test`가 보입니다. 값은 언제나 문자열이어서 숫자나 `true`는 따옴표로 감싸야 합니다. 앞에 적은 변수는 `$(MODE)`처럼 다른 값에 끼워 쓸 수 있습니다.'

      - id: configmap
        kind: tour
        view: application
        select: ConfigMap/default/settings
        yaml: { lines: [1, 2, 4, 6, 27] }
        do:
          - run: kubectl delete deployment web
          - wait: 10s
          - apply: with-settings
          - wait: 15s
        until: { run: kubectl logs deploy/web, equals: MODE is test }
        text:
          en: '**A ConfigMap keeps settings out of the Deployment.** `envFrom` turns the keys of `settings`, here `MODE`, into variables.'
          ko: '**ConfigMap으로 설정을 Deployment에서 분리합니다.** `envFrom`이 `settings`의 키 `MODE`를 환경 변수로 넣어 줍니다.'
        prose:
          en: We move `MODE` into a **ConfigMap**, an object that holds values under names called **keys**. Create the ConfigMap with `kubectl create configmap`, or from a manifest like this one. `envFrom` turns every key into a variable. The Deployment now only points to `settings`, so it works unchanged for both shops.
          ko: '`MODE`를 **ConfigMap**(컨피그맵)으로 옮깁니다. 값마다 **키**라는 이름을 붙여 보관하는 오브젝트입니다. 컨피그맵을 만드는 명령은 `kubectl create configmap`이고, 이렇게 매니페스트로 적어도 됩니다. `envFrom`은 키를 모두 환경 변수로 넣어 줍니다. Deployment는 `settings`를 가리키기만 하므로 테스트와 운영에 그대로 쓸 수 있습니다.'

      - id: edit
        kind: question
        takes: 90s
        view: application
        select: ConfigMap/default/settings
        yaml: true
        let:
          pod: { get: pods }
        do:
          - run: kubectl patch configmap settings -p '{"data":{"MODE":"live"}}'
          - wait: 90s
        until:
          {
            get: 'pod/${{ pod }}',
            jsonpath: '{.status.containerStatuses[0].restartCount}',
            equals: 0,
          }
        observe: { run: kubectl exec deploy/web -- printenv MODE }
        text:
          en: Does editing a ConfigMap restart its Pods?
          ko: ConfigMap을 수정하면 Pod가 재시작될까요?
        prose:
          en: Testing is over. The shop’s Pod takes `MODE` from the ConfigMap `settings`. We change it there from `test` to `live`, and wait 90 seconds.
          ko: 테스트가 끝났습니다. 쇼핑몰의 Pod는 ConfigMap `settings`에서 `MODE`를 가져옵니다. 이 값을 `test`에서 `live`로 고치고 90초를 기다려 보겠습니다.
        options:
          - { value: live, text: { en: 'Yes, with the new value', ko: 새 값으로 재시작됨 } }
          - { value: test, text: { en: 'No, the old value stays', ko: 이전 값 그대로 실행됨 } }
        after:
          en: Variables are copied once, when the container starts.
          ko: 환경 변수는 컨테이너가 시작될 때 한 번만 복사됩니다.
        explanation:
          en: The ConfigMap says `live`, but the same Pod keeps running, and its variable is still `test`. The Deployment’s template did not change, so there is no rollout. A bad edit can hide like this for weeks, until a container restarts or a Pod is replaced.
          ko: ConfigMap은 `live`가 되었지만 Pod는 재시작되지 않았고, 환경 변수도 여전히 `test`입니다. Deployment의 템플릿이 바뀌지 않았으니 롤아웃도 없습니다. 그래서 잘못 고친 설정이 몇 주 뒤 컨테이너가 재시작되거나 Pod가 교체될 때에야 드러나기도 합니다.

      - id: restart
        kind: do
        view: application
        show: time
        subject: Deployment/default/web
        do:
          - run: kubectl rollout restart deployment web
          - wait: 40s
        until: { run: kubectl logs deploy/web, equals: MODE is live }
        text:
          en: '**To apply a changed variable, replace the Pods.** `kubectl rollout restart` does that.'
          ko: '**바뀐 환경 변수를 반영하려면 Pod를 교체합니다.** `kubectl rollout restart`를 쓰면 됩니다.'
        prose:
          en: 'On the timeline, the old Pod keeps `test` until its bar ends, and a new Pod starts with `live`. Only a change to the Pod template starts a rollout, so `kubectl rollout restart` makes one: it writes the current time into the template. An ordinary rolling update does the rest.'
          ko: 시간 축을 보면 기존 Pod는 막대가 끝날 때까지 `test`이고, 새 Pod가 `live`로 시작합니다. 롤아웃은 Pod 템플릿이 바뀌어야 시작되므로, `kubectl rollout restart`는 템플릿에 현재 시각을 적어 넣어 평소와 같은 롤링 업데이트를 일으킵니다.

      - id: files
        kind: tour
        inside: Pod/default/web
        yaml: { slide: false, lines: [6, 7, 8, 32, 33, 35, 37] }
        do:
          # Without this, the changed lines are read from the stored object, with its defaults.
          - apply: with-settings
          - apply: with-pages
          - wait: 15s
        until: { run: kubectl exec deploy/web -- ls /www, matches: '^index.html\s+sale.html$' }
        text:
          en: '**Mount a ConfigMap as files.** Each key becomes a file in the folder.'
          ko: '**ConfigMap을 파일로 마운트할 수도 있습니다.** 키 하나가 파일 하나가 됩니다.'
        prose:
          en: Some programs read their settings from files. A **volume** is a folder that the Pod supplies, and to **mount** it is to make it appear at a path in the container. Here, the two keys of the ConfigMap `pages` appear as files in `/www`. The volume hides whatever the image had in that folder. In YAML, `|` starts a value of several lines.
          ko: 설정을 파일로 읽는 프로그램도 있습니다. Pod가 마련해 주는 폴더를 **볼륨**, 이를 컨테이너의 경로에 연결하는 것을 **마운트**라고 합니다. ConfigMap `pages`의 키 2개가 `/www`의 파일이 되었습니다. 그 경로에 원래 있던 파일은 가려집니다. 여러 줄짜리 값은 `|` 다음 줄부터 들여 써서 적습니다.

  - title: { en: Secrets, ko: 비밀번호 }
    start:
      cluster: small
      steps:
        - run: kubectl create configmap db-settings --from-literal=timezone=UTC
    steps:
      - id: missing
        kind: tour
        view: application
        whole: true
        do:
          - apply: db
          - wait: 15s
        until: { run: kubectl get pods, contains: CreateContainerConfigError }
        yaml: { lines: [26, 27] }
        text:
          en: '**CreateContainerConfigError: a setting is missing.** The container waits for its ConfigMap or Secret.'
          ko: '**설정이 없으면 CreateContainerConfigError가 납니다.** ConfigMap이나 Secret이 생길 때까지 기다립니다.'
        prose:
          en: The shop’s database takes its password from a **Secret**, an object like a ConfigMap, but for confidential values. `secretKeyRef` picks one of its keys. We forgot to create `db-login`, so the kubelet cannot fill in the variable. A missing ConfigMap or a misspelled key has the same effect. The object must also be in the Pod’s own namespace.
          ko: 쇼핑몰의 데이터베이스는 비밀번호를 **Secret**(시크릿)에서 가져옵니다. ConfigMap과 비슷하지만 비밀 값을 담는 오브젝트입니다. 키 하나를 고를 때는 `secretKeyRef`를 적습니다. 그런데 `db-login`을 깜빡하고 만들지 않아 kubelet이 환경 변수를 채우지 못합니다. ConfigMap이 없거나, 키에 오타가 있거나, Pod와 다른 네임스페이스에 만들었을 때도 마찬가지입니다.

      - id: secret
        kind: do
        view: application
        select: Secret/default/db-login
        whole: true
        let:
          waiting: { get: pods }
        do:
          - apply: db-login
        until: { ready: 'pod/${{ waiting }}' }
        yaml: { lines: [1, 2, 4, 6] }
        text:
          en: '**What is the difference between a ConfigMap and a Secret?** A Secret is for passwords, tokens, and private keys.'
          ko: '**ConfigMap과 Secret의 차이는 무엇일까요?** 비밀번호, 토큰, 개인 키는 Secret에 넣습니다.'
        prose:
          en: 'We create `db-login`, and the same Pod starts on the kubelet’s next try. Compare the two cards: the ConfigMap holds a harmless `timezone`, and the Secret holds the `password`. Pods use both in the same way, as variables or files. But with two kinds, you can let a colleague read the settings without showing them the passwords.'
          ko: '`db-login`을 만들자 kubelet이 다시 시도해, 기다리던 Pod가 그대로 시작됩니다. 누가 봐도 되는 `timezone`은 ConfigMap에, `password`는 Secret에 들어 있습니다. 환경 변수나 파일로 쓰는 방법은 둘이 같습니다. 종류를 나눈 덕분에 읽기 권한을 따로 줄 수 있습니다. 동료에게 설정은 보여 주고 비밀번호는 가리는 식입니다.'

      - id: stored
        kind: do
        takes: 30s
        view: terminal
        lines: [2]
        do:
          - run: kubectl get secret db-login -o jsonpath={.data}
        until: { get: secret/db-login, jsonpath: '{.data.password}', equals: ZXhhbXBsZQ== }
        text:
          en: '**A Secret’s `data` is written in base64.** Our password now looks scrambled.'
          ko: '**Secret의 `data`는 base64로 적습니다.** 비밀번호가 알아볼 수 없게 바뀌었습니다.'
        prose:
          en: We wrote `example` under `stringData`, but the API server stores it under `data`, as `ZXhhbXBsZQ==`. This form is called **base64**. Containers always get the original.
          ko: '`stringData`에 적은 값은 `example`인데, API 서버는 이를 `ZXhhbXBsZQ==`로 바꿔 `data`에 저장했습니다. 이 형식이 **base64**입니다. 컨테이너에는 언제나 원래 값이 전달됩니다.'

      - id: base64
        kind: question
        takes: 90s
        view: terminal
        lines: [2]
        do:
          - run: echo ZXhhbXBsZQ== | base64 -d
        observe: { run: echo ZXhhbXBsZQ== | base64 -d }
        text:
          en: Is a Secret’s base64 value encrypted?
          ko: base64로 적힌 Secret의 값은 암호화된 걸까요?
        prose:
          en: Suppose that this encoded value ends up in a public Git repository. A stranger with no access to your cluster copies it, and passes it to the standard tool `base64 -d`.
          ko: 이 값이 공개 Git 저장소에 올라갔다고 해 봅시다. 클러스터에 접근할 수 없는 사람이 값을 복사해 기본 도구인 `base64 -d`에 넣어 봅니다.
        options:
          - { value: example, text: { en: 'No, anyone can read it', ko: 누구나 읽을 수 있음 } }
          - { value: key, text: { en: 'Yes, it needs a key', ko: 키가 있어야 풀림 } }
          - { value: noise, text: { en: 'Yes, it is irreversible', ko: 되돌릴 수 없음 } }
        after:
          en: Base64 is not encryption. Anyone can reverse it.
          ko: base64는 암호화가 아닙니다. 누구나 되돌릴 수 있습니다.
        explanation:
          en: There is our password. Base64 is only a way to write any bytes as text. So keep Secrets out of Git, and limit who may read them. Even in etcd, the cluster’s database, they are encrypted only if the cluster was set up for it.
          ko: 비밀번호가 그대로 나왔습니다. base64는 어떤 데이터든 글자로 적기 위한 표기법일 뿐입니다. Secret은 Git에 올리지 말고, 읽을 수 있는 사람을 제한하세요. 클러스터의 데이터베이스인 etcd에 저장할 때도 따로 설정해야 암호화됩니다.

  - title: { en: Helm charts, ko: Helm 차트 }
    start: { cluster: small }
    steps:
      - id: chart
        kind: figure
        takes: 90s
        text:
          en: '**A Helm chart is a set of manifests with blanks.** Values fill them in.'
          ko: '**Helm 차트는 빈칸이 있는 매니페스트 묶음입니다.** 빈칸은 값(values)으로 채웁니다.'
        figure:
          file: { en: chart-en, ko: chart-ko }
          alt:
            en: A chart holds a template with a blank for replicas, and the default value 1. Helm combines it with your value, 2, into a manifest with 2 replicas.
            ko: 차트에는 replicas가 빈칸인 템플릿과 기본값 1이 있습니다. Helm이 내가 준 값 2를 채워 레플리카가 2개인 매니페스트를 만듭니다.
        prose:
          en: 'The live shop also needs more replicas, and a ConfigMap cannot set those. **Helm** saves you from copying every manifest. Its package is called a **chart**. A chart holds **templates**, which are manifests with blanks in double braces, and default **values** for those blanks. Follow the arrows: your `2` overrides the default `1`, and out comes an ordinary manifest.'
          ko: 운영용 쇼핑몰은 레플리카도 더 필요한데, 이것은 ConfigMap으로 바꿀 수 없습니다. **Helm**(헬름)을 쓰면 매니페스트를 통째로 복사하지 않아도 됩니다. Helm의 패키지인 **차트**에는 이중 중괄호로 빈칸을 낸 **템플릿**과 기본 **값**이 들어 있습니다. 화살표를 따라가면 기본값 `1` 대신 내가 준 `2`가 채워진 매니페스트가 나옵니다.

      - id: release
        kind: tour
        view: application
        command: helm install test ./shop
        do:
          - run: helm create shop && helm install test ./shop
          - wait: 10s
        until: { run: kubectl get service/test-shop deployment/test-shop, contains: 1/1 }
        text:
          en: '**`helm install` makes a release.** One command creates all of the chart’s objects.'
          ko: '**`helm install`로 릴리스를 만듭니다.** 차트의 오브젝트가 명령 한 줄로 모두 생깁니다.'
        prose:
          en: '`helm create shop` writes a starter chart, and we install it under the name `test`. An installed copy of a chart is a **release**. Its Service and Deployment are both named after it, `test-shop`. We gave no values, so we get the default of one Pod.'
          ko: '`helm create shop`으로 기본 차트를 만들어 `test`라는 이름으로 설치했습니다. 이렇게 설치한 것을 **릴리스**라고 합니다. Service와 Deployment의 이름 `test-shop`도 릴리스 이름에서 왔습니다. 값을 따로 주지 않았으니 Pod는 기본값대로 1개입니다.'

      - id: values
        kind: tour
        takes: 30s
        view: application
        command: helm install live ./shop --set replicaCount=2
        do:
          - run: helm create shop && helm install live ./shop --set replicaCount=2
          - wait: 5s
        until: { ready: deployments, jsonpath: '{.items[*].status.readyReplicas}', equals: 2 1 }
        text:
          en: '**Give each environment its own values.** `--set` overrides the chart’s `values.yaml`.'
          ko: '**환경마다 값만 다르게 줍니다.** `--set`이 차트의 `values.yaml`보다 우선합니다.'
        prose:
          en: We install the same chart again as `live`, with one value changed, and `live-shop` gets two Pods. For more than a few values, keep a file for each environment and pass it with `-f`. To read the manifests without installing them, use `helm template`.
          ko: 같은 차트를 값 하나만 바꿔 `live`로 또 설치하자 `live-shop`에는 Pod가 2개 생겼습니다. 바꿀 값이 많으면 환경마다 파일에 적어 두고 `-f`로 넘깁니다. 설치하기 전에 매니페스트를 미리 보려면 `helm template`을 쓰세요.

      - id: helm-runs
        kind: question
        takes: 90s
        view: application
        focus: [Service/default/live-shop, Deployment/default/live-shop]
        hide: [all]
        do:
          - run: kubectl delete deployment live-shop
          - wait: 60s
        until:
          { run: kubectl get pods -A, cel: "!output.contains('helm') && !output.contains('live-')" }
        observe: { get: deployments, cel: "items.exists(d, d.metadata.name == 'live-shop')" }
        text:
          en: We delete a release’s Deployment. Does Helm bring it back?
          ko: 릴리스의 Deployment를 지우면 Helm이 되살릴까요?
        prose:
          en: Helm created everything in this picture. Now someone deletes the Deployment `live-shop` with kubectl, and we wait a minute.
          ko: 그림에 있는 것은 모두 Helm으로 설치했습니다. 누군가 kubectl로 Deployment `live-shop`을 지웠습니다. 1분 뒤에는 어떻게 되어 있을까요?
        options:
          - { value: 'true', text: { en: 'Yes, it comes back', ko: 다시 생김 } }
          - { value: 'false', text: { en: 'No, it stays deleted', ko: 지워진 그대로 } }
        after:
          en: Helm runs on your computer, and only when you call it.
          ko: Helm은 내 컴퓨터에서, 명령을 입력할 때만 실행됩니다.
        explanation:
          en: The Service `live-shop` is left without Pods. Helm has no controller in the cluster. Like kubectl, it sends objects to the API server and exits, so nothing was watching.
          ko: Service `live-shop`만 Pod 없이 남았습니다. 클러스터 안에 Helm의 컨트롤러는 없습니다. kubectl처럼 API 서버에 오브젝트를 보내고 끝나는 프로그램이어서, 그 뒤의 일은 알지 못합니다.

      - id: upgrade
        kind: tour
        command: helm upgrade live ./shop --set replicaCount=3
        view: application
        focus: [Deployment/default/live-shop]
        do:
          - run: helm create shop && helm upgrade live ./shop --set replicaCount=3
        until: { ready: deployment/live-shop, jsonpath: '{.status.readyReplicas}', equals: 3 }
        text:
          en: '**`helm upgrade` applies the chart again.** Each change is a numbered revision.'
          ko: '**`helm upgrade`는 차트를 다시 적용합니다.** 바꿀 때마다 리비전 번호가 올라갑니다.'
        prose:
          en: 'We run Helm again, and `live` is back, now with three Pods. The Service needed no change. This is **revision** 2 of the release. Take care: when you upgrade with `--set`, every other value returns to the chart’s default. To keep your earlier values, repeat them or add `--reuse-values`.'
          ko: Helm을 다시 실행하자 `live`가 Pod 3개로 돌아왔습니다. Service는 바꿀 것이 없어 그대로입니다. 이것이 릴리스의 **리비전** 2입니다. `--set`을 붙여 업그레이드하면 나머지 값은 차트의 기본값으로 돌아갑니다. 전에 준 값을 다시 적거나 `--reuse-values`를 붙이세요.

      - id: rollback
        kind: do
        view: application
        focus: [Deployment/default/live-shop]
        do:
          - run: helm rollback live 1
          - wait: 5s
        until:
          {
            run: 'kubectl get deployment/live-shop secret/sh.helm.release.v1.live.v3',
            contains: 2/2,
          }
        text:
          en: '**`helm rollback` restores an earlier revision.** The content of revision 1 becomes revision 3.'
          ko: '**`helm rollback`은 이전 리비전으로 되돌립니다.** 리비전 1의 내용이 리비전 3으로 새로 기록됩니다.'
        prose:
          en: We are back to the two Pods of revision 1, recorded as revision 3. How did Helm remember? It saves each revision’s manifests in a Secret in the cluster, so a colleague can roll back from another computer. Your app’s data is not part of that record.
          ko: 리비전 1처럼 Pod가 2개로 돌아왔고, 이 롤백은 리비전 3으로 기록됩니다. Helm은 리비전마다 매니페스트를 클러스터의 Secret에 저장해 둡니다. 그래서 동료의 컴퓨터에서도 롤백할 수 있습니다. 다만 앱의 데이터까지 되돌리지는 않습니다.

      - id: recap
        kind: recap
        recalls: values
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: A **ConfigMap** supplies settings as variables or files.
            ko: '**ConfigMap**은 설정을 환경 변수나 파일로 넣어 줍니다.'
          - en: '**Variables** are set at startup. After an edit, replace the Pods.'
            ko: '**환경 변수**는 시작할 때 정해집니다. 고쳤다면 Pod를 교체합니다.'
          - en: A **Secret** holds passwords, but base64 does not protect them.
            ko: 비밀번호는 **Secret**에 넣습니다. base64는 보호 수단이 아닙니다.
          - en: A **chart** and your **values** make a **release**.
            ko: '**차트**에 **값**을 채워 설치한 것이 **릴리스**입니다.'
          - en: '**Helm** acts only when you run it.'
            ko: '**Helm**은 명령을 실행할 때만 동작합니다.'
        prose:
          en: One image now serves both shops. We edited a ConfigMap that a Pod used for variables. What if the Pod mounts it as files instead? That case is yours to predict.
          ko: 이제 이미지 하나로 두 쇼핑몰을 운영할 수 있습니다. 앞에서는 환경 변수로 쓰는 ConfigMap을 고쳐 보았습니다. 파일로 마운트한 ConfigMap을 고치면 결과가 달라질까요?
        reading:
          - text: { en: ConfigMaps, ko: ConfigMap 개념 }
            url:
              en: https://kubernetes.io/docs/concepts/configuration/configmap/
              ko: https://kubernetes.io/ko/docs/concepts/configuration/configmap/
          - text: { en: Secrets, ko: Secret 개념 }
            url:
              en: https://kubernetes.io/docs/concepts/configuration/secret/
              ko: https://kubernetes.io/ko/docs/concepts/configuration/secret/
          - text: { en: Managing objects with Kustomize, ko: Kustomize로 오브젝트 관리하기 }
            url:
              en: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
              ko: https://kubernetes.io/ko/docs/tasks/manage-kubernetes-objects/kustomization/
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: busybox:1.36
              command: [sh, -c, 'echo MODE is $MODE; trap "exit 0" TERM; sleep infinity & wait']
  with-settings: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
    data:
      MODE: test
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: busybox:1.36
              command: [sh, -c, 'echo MODE is $MODE; trap "exit 0" TERM; sleep infinity & wait']
              envFrom:
                - configMapRef:
                    name: settings
  with-pages: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: pages
    data:
      index.html: |
        <h1>Welcome</h1>
        <p>Come in.</p>
      sale.html: Sale
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: busybox:1.36
              command: [sh, -c, 'echo MODE is $MODE; trap "exit 0" TERM; sleep infinity & wait']
              envFrom:
                - configMapRef:
                    name: settings
              volumeMounts:
                - name: pages
                  mountPath: /www
          volumes:
            - name: pages
              configMap:
                name: pages
  db: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: db
              image: postgres:17
              env:
                - name: TZ
                  valueFrom:
                    configMapKeyRef:
                      name: db-settings
                      key: timezone
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: db-login
                      key: password
  db-login: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: db-login
    stringData:
      password: example
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --chip: #bfe3f2; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --water: #1a3644; --chip: #1f4c5e; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .green { fill: var(--green) }
      </style>
      <path class="wire" d="M232 52v16q0 14-14 14H118q-14 0-14 14v16M232 68q0 14 14 14H346q14 0 14 14v16"/>
      <rect class="lit" x="112" y="4" width="240" height="48" rx="12"/><text class="middle blue" x="232" y="34" font-size="18">One image</text>
      <rect class="card" x="0" y="112" width="208" height="196" rx="12"/><text x="14" y="140">Test shop</text>
      <path class="water" d="M8 162q16-9 32 0t32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="184" cy="186" r="3.5"/><circle class="panel" cx="176" cy="177" r="2"/>
      <circle class="lit" cx="104" cy="112" r="4.5"/>
      <rect class="running" x="47" y="182" width="114" height="36" rx="8"/><rect class="chip" x="54" y="189" width="22" height="22" rx="5"/><text class="middle" x="65" y="205" font-size="14">W</text>
      <circle class="green" cx="145" cy="200" r="8"/><path class="tick" d="M141 200l3 3 5-6"/><text x="83" y="205">web</text>
      <path class="wire" d="M104 252v-30m-6 7 6-7 6 7"/>
      <rect class="lit" x="38" y="252" width="132" height="36" rx="18"/><text class="middle blue" x="104" y="276">MODE=test</text>
      <rect class="card" x="256" y="112" width="208" height="196" rx="12"/><text x="270" y="140">Live shop</text>
      <path class="water" d="M264 162q16-9 32 0t32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H271q-7 0-7-7z"/>
      <circle class="panel" cx="440" cy="186" r="3.5"/><circle class="panel" cx="432" cy="177" r="2"/>
      <circle class="lit" cx="360" cy="112" r="4.5"/>
      <rect class="running" x="303" y="182" width="114" height="36" rx="8"/><rect class="chip" x="310" y="189" width="22" height="22" rx="5"/><text class="middle" x="321" y="205" font-size="14">W</text>
      <circle class="green" cx="401" cy="200" r="8"/><path class="tick" d="M397 200l3 3 5-6"/><text x="339" y="205">web</text>
      <path class="wire" d="M360 252v-30m-6 7 6-7 6 7"/>
      <rect class="blue" x="294" y="252" width="132" height="36" rx="18"/><text class="middle panel" x="360" y="276">MODE=live</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --chip: #bfe3f2; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --water: #1a3644; --chip: #1f4c5e; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .chip { fill: var(--chip) }
        .green { fill: var(--green) }
      </style>
      <path class="wire" d="M232 52v16q0 14-14 14H118q-14 0-14 14v16M232 68q0 14 14 14H346q14 0 14 14v16"/>
      <rect class="lit" x="112" y="4" width="240" height="48" rx="12"/><text class="middle blue" x="232" y="34" font-size="18">이미지는 하나</text>
      <rect class="card" x="0" y="112" width="208" height="196" rx="12"/><text x="14" y="140">테스트용</text>
      <path class="water" d="M8 162q16-9 32 0t32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="184" cy="186" r="3.5"/><circle class="panel" cx="176" cy="177" r="2"/>
      <circle class="lit" cx="104" cy="112" r="4.5"/>
      <rect class="running" x="47" y="182" width="114" height="36" rx="8"/><rect class="chip" x="54" y="189" width="22" height="22" rx="5"/><text class="middle" x="65" y="205" font-size="14">W</text>
      <circle class="green" cx="145" cy="200" r="8"/><path class="tick" d="M141 200l3 3 5-6"/><text x="83" y="205">web</text>
      <path class="wire" d="M104 252v-30m-6 7 6-7 6 7"/>
      <rect class="lit" x="38" y="252" width="132" height="36" rx="18"/><text class="middle blue" x="104" y="276">MODE=test</text>
      <rect class="card" x="256" y="112" width="208" height="196" rx="12"/><text x="270" y="140">운영용</text>
      <path class="water" d="M264 162q16-9 32 0t32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H271q-7 0-7-7z"/>
      <circle class="panel" cx="440" cy="186" r="3.5"/><circle class="panel" cx="432" cy="177" r="2"/>
      <circle class="lit" cx="360" cy="112" r="4.5"/>
      <rect class="running" x="303" y="182" width="114" height="36" rx="8"/><rect class="chip" x="310" y="189" width="22" height="22" rx="5"/><text class="middle" x="321" y="205" font-size="14">W</text>
      <circle class="green" cx="401" cy="200" r="8"/><path class="tick" d="M397 200l3 3 5-6"/><text x="339" y="205">web</text>
      <path class="wire" d="M360 252v-30m-6 7 6-7 6 7"/>
      <rect class="blue" x="294" y="252" width="132" height="36" rx="18"/><text class="middle panel" x="360" y="276">MODE=live</text>
    </svg>
  chart-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <path class="wire" d="M152 182v50m-6-7 6 7 6-7M392 182v8q0 14-14 14H166q-14 0-14 14M202 264h62m-7-6 7 6-7 6"/>
      <rect class="card" x="0" y="2" width="304" height="180" rx="12"/><text x="14" y="29" font-size="18">Chart</text>
      <rect class="water" x="10" y="42" width="284" height="62" rx="8"/><text class="dim" x="22" y="66">Template</text>
      <text x="22" y="91">replicas: <tspan class="blue">{{ .Values.replicaCount }}</tspan></text>
      <rect class="water" x="10" y="110" width="284" height="62" rx="8"/><text class="dim" x="22" y="134">Default values (values.yaml)</text>
      <text x="22" y="159">replicaCount: 1</text>
      <rect class="lit" x="320" y="102" width="144" height="80" rx="12"/><text class="dim" x="332" y="134">Your values</text>
      <text x="332" y="159">replicaCount: <tspan class="blue">2</tspan></text>
      <rect class="blue" x="100" y="237" width="104" height="54" rx="12"/><text class="middle panel" x="152" y="271" font-size="20">Helm</text>
      <rect class="running" x="270" y="224" width="194" height="80" rx="12"/><text class="dim" x="286" y="256">Manifest</text>
      <text x="286" y="281">replicas: <tspan class="blue">2</tspan></text>
    </svg>
  chart-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <path class="wire" d="M152 182v50m-6-7 6 7 6-7M392 182v8q0 14-14 14H166q-14 0-14 14M202 264h62m-7-6 7 6-7 6"/>
      <rect class="card" x="0" y="2" width="304" height="180" rx="12"/><text x="14" y="29" font-size="18">차트</text>
      <rect class="water" x="10" y="42" width="284" height="62" rx="8"/><text class="dim" x="22" y="66">템플릿</text>
      <text x="22" y="91">replicas: <tspan class="blue">{{ .Values.replicaCount }}</tspan></text>
      <rect class="water" x="10" y="110" width="284" height="62" rx="8"/><text class="dim" x="22" y="134">기본값 (values.yaml)</text>
      <text x="22" y="159">replicaCount: 1</text>
      <rect class="lit" x="320" y="102" width="144" height="80" rx="12"/><text class="dim" x="332" y="134">내가 준 값</text>
      <text x="332" y="159">replicaCount: <tspan class="blue">2</tspan></text>
      <rect class="blue" x="100" y="237" width="104" height="54" rx="12"/><text class="middle panel" x="152" y="271" font-size="20">Helm</text>
      <rect class="running" x="270" y="224" width="194" height="80" rx="12"/><text class="dim" x="286" y="256">매니페스트</text>
      <text x="286" y="281">replicas: <tspan class="blue">2</tspan></text>
    </svg>
