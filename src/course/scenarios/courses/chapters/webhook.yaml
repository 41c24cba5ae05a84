id: webhook
title:
  en: Register a webhook
  ko: 웹훅 등록하기
minutes: 7
domains: [ckad/configuration, cka/architecture]
background: chapter-extending/webhook
about:
  en: Have a program change every new Pod, and see what happens when that program stops.
  ko: 새 Pod마다 프로그램이 내용을 고치게 하고, 그 프로그램이 멈추면 어떻게 되는지 봅니다.
captions: state
project: labeler
start:
  cluster: small
  steps:
    - run: kubectl apply -f labeler/server.yaml
    - run: >-
        openssl req -x509 -nodes -newkey rsa:2048 -days 365 -keyout tls.key -out tls.crt
        -subj /CN=labeler -addext subjectAltName=DNS:labeler.webhooks.svc &&
        kubectl create secret tls labeler -n webhooks --cert=tls.crt --key=tls.key
  check:
    - ready: deployment/labeler
      namespace: webhooks
      label:
        en: The Deployment `labeler` is ready
        ko: Deployment `labeler`가 준비되었습니다
tasks:
  - id: register
    text:
      en: The Service `labeler` in the namespace `webhooks` adds a label at its path `/add-label`. Write a MutatingWebhookConfiguration `labeler`, whose webhook `labeler.example.com` calls it for new `pods` in `default`.
      ko: '`webhooks` 네임스페이스의 Service `labeler`는 `/add-label` 경로에서 레이블을 붙여 줍니다. `default`에 `pods`를 만들 때 이를 호출하는 MutatingWebhookConfiguration `labeler`를 작성하세요. 웹훅 이름은 `labeler.example.com`입니다.'
    fullExample: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata:
        name: stamper
      webhooks:
        - name: stamper.example.com
          clientConfig:
            service:
              namespace: tools
              name: stamper
              path: /stamp
          rules:
            - operations: [CREATE]
              apiGroups: ['']
              apiVersions: [v1]
              resources: [secrets]
          namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: news
          failurePolicy: Fail
          sideEffects: None
          admissionReviewVersions: [v1]
    files:
      labeler/webhook.yaml: ''
    view: application
    namespace: webhooks
    panel: terminal
    open: labeler/webhook.yaml
    hints:
      - en: Open the example. `clientConfig` says whom to call. `rules` and `namespaceSelector` say for which requests.
        ko: 예시를 열어 보세요. 누구를 호출할지는 `clientConfig`에, 어떤 요청일 때 호출할지는 `rules`와 `namespaceSelector`에 적습니다.
    check:
      - get: mutatingwebhookconfiguration/labeler
        jsonpath: '{range .webhooks[0].clientConfig.service}{.namespace} {.name} {.path}{end}'
        equals: webhooks labeler /add-label
        label:
          en: '`labeler` names the Service and its path'
          ko: '`labeler`에 Service와 경로가 적혀 있습니다'
        found:
          en: It has `${{ value }}`.
          ko: 지금 값은 `${{ value }}`입니다.
      - run: kubectl run check --image=nginx:1.27 --dry-run=server -o yaml 2>&1 | grep -qE 'failed calling webhook|added-label'
        label:
          en: It is called for a new Pod in `default`
          ko: '`default`에 Pod를 만들 때 호출됩니다'
        found:
          en: It is not. Check `rules`, `namespaceSelector`, and `failurePolicy`.
          ko: 호출되지 않습니다. `rules`, `namespaceSelector`, `failurePolicy`를 확인하세요.
      - inFiles: [mutatingwebhookconfiguration/labeler]
    writes:
      labeler/webhook.yaml: |
        apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingWebhookConfiguration
        metadata:
          name: labeler
        webhooks:
          - name: labeler.example.com
            clientConfig:
              service:
                namespace: webhooks
                name: labeler
                path: /add-label
            rules:
              - operations: [CREATE]
                apiGroups: ['']
                apiVersions: [v1]
                resources: [pods]
            namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: default
            failurePolicy: Fail
            sideEffects: None
            admissionReviewVersions: [v1]
    solution:
      - run: kubectl apply -f labeler/
      - run: kubectl get mutatingwebhookconfigurations
    after:
      en: 'The API server now calls it, over HTTPS. But it does not trust the webhook’s certificate yet, as you can see: `kubectl run first --image=nginx:1.27`'
      ko: '이제 API 서버가 HTTPS로 웹훅을 호출합니다. 하지만 웹훅의 인증서를 아직 신뢰하지 않습니다. 확인해 보세요: `kubectl run first --image=nginx:1.27`'

  - id: trust
    text:
      en: 'The API server trusts only the certificates in the webhook’s `caBundle`. Copy ours there with `bash labeler/trust.sh`, and then create a Pod: `kubectl run first --image=nginx:1.27`'
      ko: 'API 서버는 웹훅의 `caBundle`에 있는 인증서만 신뢰합니다. `bash labeler/trust.sh` 명령으로 인증서를 복사해 넣고 Pod를 만드세요: `kubectl run first --image=nginx:1.27`'
    files:
      labeler/trust.sh: |
        # Copies the certificate from its Secret.
        ca=$(kubectl get secret labeler -n webhooks \
          -o jsonpath='{.data.tls\.crt}')
        field=/webhooks/0/clientConfig/caBundle
        kubectl patch mutatingwebhookconfiguration \
          labeler --type=json \
          -p "[{op: add, path: $field, value: $ca}]"
    namespace: default
    panel: terminal
    open: labeler/trust.sh
    hints:
      - en: A Pod that already exists stays as it is. Delete it, and create it again.
        ko: 이미 있는 Pod는 바뀌지 않습니다. 지우고 다시 만드세요.
    check:
      - get: mutatingwebhookconfiguration/labeler
        jsonpath: '{.webhooks[0].clientConfig.caBundle}'
        label:
          en: The webhook has a `caBundle`
          ko: 웹훅에 `caBundle`이 있습니다
      - get: pod/first
        jsonpath: '{.metadata.labels.added-label}'
        equals: 'yes'
        label:
          en: The Pod `first` got the label `added-label`
          ko: Pod `first`에 `added-label` 레이블이 붙었습니다
        found:
          en: It was created without the webhook. Delete it, and create it again.
          ko: 웹훅을 거치지 않고 만들어졌습니다. 지우고 다시 만드세요.
    solution:
      - run: bash labeler/trust.sh
      - run: kubectl run first --image=nginx:1.27
    after:
      en: '`kubectl get pods -L added-label` shows a label that you never wrote. Service meshes add their sidecars in this way.'
      ko: '`kubectl get pods -L added-label`에 내가 적지 않은 레이블이 보입니다. 서비스 메시가 사이드카를 넣는 것도 이 방식입니다.'
    result:
      scene: gates
      do:
        - run: kubectl run another --image=nginx:1.27

  - id: stop
    text:
      en: 'Stop the webhook’s Pod: `kubectl scale deployment labeler -n webhooks --replicas=0`. Then try `kubectl run second --image=nginx:1.27`.'
      ko: '`kubectl scale deployment labeler -n webhooks --replicas=0` 명령으로 웹훅의 Pod를 중지하세요. 그런 다음 `kubectl run second --image=nginx:1.27` 명령을 실행해 보세요.'
    panel: terminal
    remedies: hidden
    question:
      text:
        en: What happens to the Pod `first`?
        ko: 이미 있는 Pod `first`는 어떻게 될까요?
      observe:
        get: pods
        cel: "!items.exists(p, p.metadata.name == 'first') ? 'gone' : items.exists(p, 'added-label' in p.metadata.labels) ? 'same' : 'bare'"
      options:
        - { value: same, text: { en: Nothing, ko: 그대로 있음 } }
        - { value: bare, text: { en: It loses the label, ko: 레이블이 사라짐 } }
        - { value: gone, text: { en: It is deleted, ko: 삭제됨 } }
    hints:
      - en: If `second` was created, the webhook was still running. Run `kubectl delete pod second`, and try again.
        ko: '`second`가 만들어졌다면 웹훅이 아직 실행 중이었던 것입니다. `kubectl delete pod second` 명령으로 지우고 다시 해 보세요.'
    check:
      - &stopped
        get: pods
        namespace: webhooks
        fails: true
        label:
          en: The webhook has no Pod
          ko: 웹훅의 Pod가 없습니다
      - sent: ^POST /api/v1/namespaces/default/pods
        response: failed calling webhook
        label:
          en: You have tried to create a Pod without it
          ko: 그 상태에서 Pod를 만들어 보았습니다
        found:
          en: No such request has failed yet.
          ko: 아직 실패한 요청이 없습니다.
    solution:
      - run: kubectl scale deployment labeler -n webhooks --replicas=0
      - wait: 3s
      - run: kubectl run second --image=nginx:1.27
        mayFail: true
    after:
      en: Running Pods are not affected, but `default` can get no new ones. The error `failed calling webhook` names the webhook and its Service.
      ko: 실행 중인 Pod는 그대로지만 `default`에 새 Pod는 만들 수 없습니다. `failed calling webhook` 오류에 웹훅과 Service의 이름이 나옵니다.

  - id: ignore
    text:
      en: Starting the webhook again would fix this, but only until it next stops. So leave it stopped this time, change `failurePolicy` to `Ignore`, and press **Apply**. Then run `kubectl run second --image=nginx:1.27` again.
      ko: 웹훅을 다시 시작해도 해결되지만, 또 멈추면 같은 장애가 납니다. 이번에는 중지된 채로 두고, `failurePolicy`를 `Ignore`로 바꾼 뒤 **적용**을 누르세요. 그런 다음 `kubectl run second --image=nginx:1.27` 명령을 다시 실행하세요.
    panel: terminal
    open: labeler/webhook.yaml
    remedies: hidden
    hints:
      - en: '`failurePolicy` is near the end of the file. It matters only when a call fails.'
        ko: '`failurePolicy`는 파일 끝부분에 있으며, 호출이 실패할 때만 쓰입니다.'
    check:
      - get: mutatingwebhookconfiguration/labeler
        jsonpath: '{.webhooks[0].failurePolicy}'
        equals: Ignore
        label:
          en: A failed call is ignored
          ko: 실패한 호출을 무시합니다
        found:
          en: '`failurePolicy` is `${{ value }}`.'
          ko: '`failurePolicy`가 `${{ value }}`입니다.'
      - *stopped
      - ready: pod/second
        label:
          en: The Pod `second` runs anyway
          ko: 그래도 Pod `second`가 실행됩니다
    writes:
      labeler/webhook.yaml: |
        apiVersion: admissionregistration.k8s.io/v1
        kind: MutatingWebhookConfiguration
        metadata:
          name: labeler
        webhooks:
          - name: labeler.example.com
            clientConfig:
              service:
                namespace: webhooks
                name: labeler
                path: /add-label
            rules:
              - operations: [CREATE]
                apiGroups: ['']
                apiVersions: [v1]
                resources: [pods]
            namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: default
            failurePolicy: Ignore
            sideEffects: None
            admissionReviewVersions: [v1]
    solution:
      - run: kubectl apply -f labeler/
      - run: kubectl run second --image=nginx:1.27
    after:
      en: '`kubectl get pods -L added-label` shows the price: `second` has no `added-label`, and will never get it. Choose `Ignore` for a convenience, and `Fail` for a rule that nothing may bypass.'
      ko: '대가는 `kubectl get pods -L added-label`에 나옵니다. `second`에는 `added-label`이 없고 나중에도 붙지 않습니다. 편의 기능에는 `Ignore`를, 예외가 없어야 하는 규칙에는 `Fail`을 쓰세요.'
    result:
      scene: gates
      do:
        - run: kubectl run another --image=nginx:1.27
files:
  labeler/server.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: webhooks
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: labeler
      namespace: webhooks
    spec:
      selector:
        matchLabels:
          app: labeler
      template:
        metadata:
          labels:
            app: labeler
        spec:
          containers:
            - name: webhook
              image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
              args:
                - webhook
                - --port=8443
                - --tls-cert-file=/tls/tls.crt
                - --tls-private-key-file=/tls/tls.key
              volumeMounts:
                - name: tls
                  mountPath: /tls
          volumes:
            - name: tls
              secret:
                secretName: labeler
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: labeler
      namespace: webhooks
    spec:
      selector:
        app: labeler
      ports:
        - port: 443
          targetPort: 8443
