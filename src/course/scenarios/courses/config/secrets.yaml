id: secrets
title:
  en: Secrets as variables and files
  ko: 환경 변수와 파일로 쓰는 Secret
minutes: 4
domains: [ckad/configuration, cka/workloads]
background: chapter-config/secret
about:
  en: Give a database its password from a Secret, then mount the Secret as a file.
  ko: Secret으로 데이터베이스에 비밀번호를 전달한 뒤, Secret을 파일로도 마운트합니다.
start:
  steps:
    - run: kubectl create deployment db --image=postgres:17
    - wait: 8s
tasks:
  - id: variable
    text:
      en: The Deployment `db` crashes without the variable `POSTGRES_PASSWORD`. Provide the value `example` from a Secret `db`, under a key with the same name as the variable.
      ko: Deployment `db`는 환경 변수 `POSTGRES_PASSWORD`가 없어 계속 종료됩니다. Secret `db`에 같은 이름의 키로 `example`을 저장하고 이 변수로 전달하세요.
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Create the Secret with `kubectl create secret generic NAME --from-literal=KEY=VALUE`. A `generic` Secret can hold any keys.
        ko: '`kubectl create secret generic NAME --from-literal=KEY=VALUE` 형식으로 Secret을 만드세요. `generic`은 어떤 키든 담을 수 있는 일반 Secret을 뜻합니다.'
      - en: 'Then turn its key into a variable: `kubectl set env deployment/db --from=secret/NAME`'
        ko: '그다음 Secret의 키를 환경 변수로 연결하세요: `kubectl set env deployment/db --from=secret/NAME`'
    check:
      - get: secret/db
        jsonpath: '{.data.POSTGRES_PASSWORD}'
        equals: ZXhhbXBsZQ==
        label:
          en: The Secret `db` has `POSTGRES_PASSWORD=example`
          ko: Secret `db`에 `POSTGRES_PASSWORD=example`이 있습니다
        found:
          en: Its base64 value is `${{ value }}`, but `example` encodes to `ZXhhbXBsZQ==`.
          ko: base64 값이 `${{ value }}`입니다. `example`은 `ZXhhbXBsZQ==`입니다.
      - get: deployment/db
        cel: "object.spec.template.spec.containers.exists(c, c.?env.orValue([]).exists(e, e.name == 'POSTGRES_PASSWORD') ? c.env.exists(e, e.name == 'POSTGRES_PASSWORD' && e.?valueFrom.secretKeyRef.name.orValue('') == 'db') : c.?envFrom.orValue([]).exists(e, e.?secretRef.name.orValue('') == 'db'))"
        label:
          en: The Deployment takes the variable from the Secret
          ko: Deployment가 이 Secret에서 변수를 받습니다
        found:
          en: The template does not reference that object, or a literal value overrides the reference.
          ko: 템플릿에 참조가 없거나, 직접 적은 값이 참조를 덮어씁니다.
      - ready: deployment/db
        label:
          en: The database is ready
          ko: 데이터베이스가 준비되었습니다
    for: 2s
    solution:
      - run: kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=example
      - run: kubectl set env deployment/db --from=secret/db
    after:
      en: The Deployment does not contain the password. `kubectl get secret db -o yaml` shows the password in base64, which is not encryption. Only access control protects a Secret.
      ko: Deployment에는 비밀번호가 들어 있지 않습니다. `kubectl get secret db -o yaml`에 보이는 base64는 암호화가 아닙니다. Secret을 보호하는 것은 접근 권한입니다.

  - id: file
    text:
      en: Apply the Pod `backup` in the editor. This Pod mounts the same Secret. Then read the file in `/etc/db` with `kubectl exec` and `cat`.
      ko: 같은 Secret을 마운트하는 편집기의 Pod `backup`을 적용하세요. 그다음 `kubectl exec`와 `cat`으로 `/etc/db` 안의 파일을 읽으세요.
    open: backup
    question:
      text:
        en: What will the file contain?
        ko: 파일에는 무엇이 들어 있을까요?
      observe:
        run: kubectl exec backup -- cat /etc/db/POSTGRES_PASSWORD
      options:
        - value: ZXhhbXBsZQ==
        - value: example
    hints:
      - en: Each key becomes a file. Find its name with `kubectl exec backup -- ls /etc/db`, and print it with `kubectl exec backup -- cat /etc/db/NAME`.
        ko: 키마다 파일이 하나씩 생깁니다. `kubectl exec backup -- ls /etc/db`로 이름을 확인하고, `kubectl exec backup -- cat /etc/db/NAME`으로 내용을 출력하세요.
    check:
      - ready: pod/backup
        jsonpath: '{.spec.volumes[*].secret.secretName}'
        equals: db
        label:
          en: The Pod `backup` is ready, with the Secret as a volume
          ko: Secret을 볼륨으로 쓰는 Pod `backup`이 준비되었습니다
        found:
          en: It does not mount the Secret `db`.
          ko: Secret `db`의 볼륨이 없습니다.
      - sent: backup/exec.*(/etc/db|POSTGRES|\*)
        response: ^output (?s:.*)example
        label:
          en: You have read the file in that Pod
          ko: 그 Pod 안에서 파일을 읽었습니다
    for: 1s
    solution:
      - apply: backup
      - wait: 6s
      - run: kubectl exec backup -- cat /etc/db/POSTGRES_PASSWORD
    after:
      en: The container gets the decoded value. This means that anyone who can create Pods in a namespace can read all its Secrets.
      ko: 컨테이너는 원래 값을 그대로 받습니다. 따라서 네임스페이스에 Pod를 만들 수 있는 사용자는 그 안의 모든 Secret을 읽을 수 있습니다.
    result:
      view: application
      focus: [Secret/default/db]
files:
  backup: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: backup
    spec:
      volumes:
        - name: db
          secret:
            secretName: db
      containers:
        - name: backup
          image: busybox:1.36
          command:
            - sleep
            - infinity
          volumeMounts:
            - name: db
              mountPath: /etc/db
