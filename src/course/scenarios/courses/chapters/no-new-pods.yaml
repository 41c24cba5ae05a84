id: no-new-pods
title:
  en: No Pod can be created
  ko: Pod가 하나도 만들어지지 않습니다
minutes: 5
domains: [cka/troubleshooting, ckad/configuration]
causes: hidden
# The ReplicaSet keeps being rejected, and its requests would be taken for the learner's.
captions: state
background: chapter-extending/failure
about:
  en: After a night of maintenance, missing Pods are no longer replaced.
  ko: 야간 점검이 끝난 뒤로 없어진 Pod가 다시 생기지 않습니다.
start:
  cluster: small
  steps:
    - apply: server
    - run: >-
        openssl req -x509 -nodes -newkey rsa:2048 -days 365 -keyout tls.key -out tls.crt
        -subj /CN=labeler -addext subjectAltName=DNS:labeler.webhooks.svc &&
        kubectl create secret tls labeler -n webhooks --cert=tls.crt --key=tls.key
    - wait: 15s
    - apply: labeler
    - run: >-
        ca=$(kubectl get secret labeler -n webhooks -o jsonpath='{.data.tls\.crt}');
        kubectl patch mutatingwebhookconfiguration labeler --type=json
        -p "[{op: add, path: /webhooks/0/clientConfig/caBundle, value: $ca}]"
    - run: kubectl create deployment shop --image=nginx:1.27
    - wait: 10s
    - run: kubectl delete pods -n webhooks --all --wait=false
    - wait: 3s
    - run: kubectl scale deployment shop --replicas=3
    - wait: 2s
tasks:
  - id: look
    text:
      en: 'Since last night’s maintenance, `shop` has one Pod instead of three. The others are not even Pending. Try to create a Pod yourself: `kubectl run test --image=nginx:1.27`'
      ko: '어젯밤 점검 뒤로 `shop`의 Pod가 3개가 아니라 1개뿐입니다. 나머지는 Pending 상태로도 보이지 않습니다. Pod를 직접 만들어 보세요: `kubectl run test --image=nginx:1.27`'
    view: application
    panel: terminal
    check:
      - sent: ^POST /api/v1/namespaces/default/pods
        response: ^2|failed calling webhook
        label:
          en: You have tried to create a Pod
          ko: Pod를 만들어 보았습니다
    solution:
      - run: kubectl run test --image=nginx:1.27
        mayFail: true
    after:
      en: 'A webhook does not answer. The address in the error is `SERVICE.NAMESPACE.svc`, so look there: `kubectl get deployments,events -n webhooks`'
      ko: '웹훅이 응답하지 않습니다. 오류에 나온 주소는 `SERVICE.NAMESPACE.svc` 형식이니 그곳을 살펴보세요: `kubectl get deployments,events -n webhooks`'

  - id: fix
    text:
      en: Get three `shop` Pods running, and make sure that this cannot happen again. No Pod in `default` may bypass the webhook, whose configuration is in the editor.
      ko: '`shop`의 Pod 3개가 실행되게 하고, 같은 일이 다시 생기지 않게 하세요. `default`의 Pod는 반드시 웹훅을 거쳐야 합니다. 웹훅의 설정은 편집기에 있습니다.'
    panel: terminal
    open: labeler
    hints:
      - en: 'Why does the webhook have no Pod? `kubectl get events -n webhooks`'
        ko: '웹훅의 Pod는 왜 없을까요? `kubectl get events -n webhooks`'
      - en: The webhook must approve its own Pod. `namespaceSelector` lists the namespaces that it leaves alone.
        ko: 웹훅의 Pod도 웹훅을 거쳐야 만들어집니다. `namespaceSelector`에는 웹훅을 거치지 않는 네임스페이스가 적혀 있습니다.
      - en: 'Write `values: [kube-system, webhooks]`, and press **Apply**.'
        ko: '`values: [kube-system, webhooks]`로 고치고 **적용**을 누르세요.'
    warnings:
      - when:
          run: >-
            [ -z "$(kubectl get pods -n webhooks -o name)" ] &&
            kubectl run check -n webhooks --image=nginx:1.27 --labels=app=labeler --dry-run=server
        text:
          en: 'A ReplicaSet waits longer after each failure. To try again now: `kubectl rollout restart deployment labeler -n webhooks`'
          ko: 'ReplicaSet은 실패할 때마다 더 오래 기다립니다. 지금 다시 시도하게 하려면: `kubectl rollout restart deployment labeler -n webhooks`'
      - when:
          run: >-
            [ "$(kubectl get pods -l app=shop -o name | wc -l)" -lt 3 ] &&
            kubectl run check --image=nginx:1.27 --dry-run=server
        text:
          en: 'Pods can be created again, but the ReplicaSet is still waiting. To try again now: `kubectl rollout restart deployment shop`'
          ko: '이제 Pod를 만들 수 있지만 ReplicaSet이 아직 기다리고 있습니다. 지금 다시 시도하게 하려면: `kubectl rollout restart deployment shop`'
    check:
      - ready: deployment/shop
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: '`shop` has three ready Pods'
          ko: '`shop`의 Pod 3개가 준비되었습니다'
        found:
          en: It asks for ${{ value }}.
          ko: 레플리카가 ${{ value }}개입니다.
      - run: >-
          kubectl run check --image=nginx:1.27 --dry-run=server -o yaml | grep -q added-label &&
          kubectl delete service labeler -n webhooks && sleep 1 &&
          ! kubectl run check --image=nginx:1.27 --dry-run=server
        label:
          en: A new Pod in `default` must pass the webhook
          ko: '`default`의 새 Pod는 반드시 웹훅을 거칩니다'
        found:
          en: The webhook does not answer, or a Pod can get past without it.
          ko: 웹훅이 응답하지 않거나, 웹훅 없이도 Pod가 만들어집니다.
      - run: >-
          kubectl delete service labeler -n webhooks --ignore-not-found && sleep 1 &&
          kubectl run check -n webhooks --image=nginx:1.27 --labels=app=labeler --dry-run=server
        spoiler: true
        label:
          en: The webhook’s own Pod can be created without it
          ko: 웹훅의 Pod는 웹훅 없이도 만들 수 있습니다
        found:
          en: The next time that it stops, it will block itself again.
          ko: 다음에 웹훅이 멈추면 또 자기 자신을 막게 됩니다.
    solution:
      - run: >-
          kubectl patch mutatingwebhookconfiguration labeler --type=json
          -p '[{op: add, path: /webhooks/0/namespaceSelector/matchExpressions/0/values/-, value: webhooks}]'
      - run: kubectl rollout restart deployment labeler -n webhooks
      - wait: 5s
      - run: kubectl rollout restart deployment shop
    after:
      en: The webhook had to approve its own Pod, so once that Pod was gone, nothing could bring it back. Always exempt a webhook’s own namespace, and `kube-system`.
      ko: 웹훅의 Pod도 웹훅의 승인을 받아야 했기 때문에, 그 Pod가 한번 없어지자 되살릴 방법이 없었습니다. 웹훅이 있는 네임스페이스와 `kube-system`은 항상 대상에서 빼세요.
    result:
      scene: gates
      do:
        - run: kubectl run another --image=nginx:1.27
files:
  labeler: |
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
          matchExpressions:
            - key: kubernetes.io/metadata.name
              operator: NotIn
              values: [kube-system]
        failurePolicy: Fail
        sideEffects: None
        admissionReviewVersions: [v1]
  server: |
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
