id: chapter-extending
title:
  en: Your own kinds, controllers, and rules
  ko: 나만의 종류, 컨트롤러, 규칙
about:
  en: How custom resources, operators, and webhooks add to what a cluster can do.
  ko: 커스텀 리소스, 오퍼레이터, 웹훅으로 클러스터의 기능을 늘리는 방법을 알아봅니다.
chapters:
  - title: { en: A first look, ko: 맛보기 }
    start:
      cluster: small
      steps:
        - apply: definition
        - apply: operator
        - wait: 40s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How do I teach Kubernetes something new?
          ko: 쿠버네티스에 새로운 일을 가르치려면 어떻게 할까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A Greeting asks for two replicas. Your controller watches it, and creates two Pods that say Hello.
            ko: Greeting이 레플리카 2개를 요청합니다. 내 컨트롤러가 이를 감시하다가 Hello라고 응답하는 Pod 2개를 만듭니다.
        prose:
          en: Kubernetes is objects and controllers, and anyone can add both. That is how clusters come to have kinds such as Certificate or Kafka. We have invented a small one. Try it first, and then we will build it.
          ko: 쿠버네티스는 오브젝트와 컨트롤러로 이루어져 있고, 둘 다 누구나 추가할 수 있습니다. 클러스터에 Certificate나 Kafka 같은 종류가 있는 것도 그래서입니다. 여기서도 작은 종류를 하나 만들어 두었습니다. 먼저 써 본 다음 처음부터 만들어 보겠습니다.

      - id: first-look
        kind: file
        file: hello
        lines: [2]
        takes: 30s
        until: { ready: deployment/greeter }
        text:
          en: '**Kubernetes has no kind called Greeting.** This cluster has learned it.'
          ko: '**쿠버네티스에는 Greeting이라는 종류가 없습니다.** 이 클러스터가 새로 배운 것입니다.'
        prose:
          en: A Greeting asks for a web server that answers with some text. The file names no image, Pod, or Deployment. The one Pod that is already running, `greeter`, knows the rest.
          ko: Greeting은 정해 둔 문구로 응답하는 웹 서버를 요청합니다. 파일에는 이미지도 Pod도 Deployment도 없습니다. 나머지는 이미 실행 중인 `greeter` Pod가 알고 있습니다.
        try:
          text:
            en: '**Apply this Greeting, and see what appears.** Press **Apply** below the editor.'
            ko: '**이 Greeting을 적용하면 무엇이 생기는지 보세요.** 편집기 아래의 **적용**을 누르면 됩니다.'
          until:
            get: deployments
            cel: items.exists(d, has(d.metadata.ownerReferences) && has(d.status.readyReplicas))
          after:
            en: You got a Deployment and its Pods. A short shell script made them. Let’s start over, without it.
            ko: Deployment와 Pod가 생겼습니다. 짧은 셸 스크립트가 만든 것입니다. 스크립트가 없는 상태에서 다시 시작해 보겠습니다.

  - title: { en: A kind and its controller, ko: 종류와 컨트롤러 }
    start:
      cluster: small
    steps:
      - id: definition
        kind: do
        view: terminal
        do:
          - apply: definition
          - wait: 1s
          - apply: hello
          - wait: 5s
          - run: kubectl get greetings
          - run: kubectl get pods
        until: { run: 'kubectl get greeting hello && [ -z "$(kubectl get pods -o name)" ]' }
        yaml: { of: CustomResourceDefinition, slide: false, lines: [2, 6, 9, 10] }
        text:
          en: '**A new kind is only data.** The Greeting is there, but no Pod is.'
          ko: '**새 종류는 저장만 됩니다.** Greeting은 있지만 Pod는 없습니다.'
        prose:
          en: A **CustomResourceDefinition**, or **CRD**, adds a kind to the API, with a name and a schema of its fields. Its objects are **custom resources**, and kubectl and RBAC treat them like any others. But read the last line. We asked for two replicas and got none, because nothing knows what a Greeting means.
          ko: '**CustomResourceDefinition**(**CRD**)에 이름과 필드의 스키마를 적으면 API에 새 종류가 생깁니다. 이 종류의 오브젝트가 **커스텀 리소스**이고, kubectl과 RBAC도 다른 오브젝트와 똑같이 다룹니다. 그런데 마지막 줄을 보세요. 레플리카 2개를 요청했는데 Pod가 없습니다. Greeting이 무슨 뜻인지 아는 프로그램이 없기 때문입니다.'

      - id: loop
        kind: file
        file: controller
        lines: [7, 9, 11]
        remarks:
          7: { en: hear of a change, ko: 변경을 감지하고 }
          9: { en: read what is wanted, ko: 원하는 상태를 읽고 }
          11: { en: make it so, ko: 그대로 맞춥니다 }
        until: { run: kubectl get greetings -o name, contains: hello }
        text:
          en: '**A controller is a loop.** It watches, reads, and makes the cluster match.'
          ko: '**컨트롤러는 루프입니다.** 감시하고, 읽고, 클러스터를 거기에 맞춥니다.'
        prose:
          en: Here is the heart of our controller, a script in a ConfigMap. A **watch** reports each Greeting that changes. The loop reads that Greeting, turns it into a Deployment, and applies it. That is called **reconciling**. Most controllers are written in Go, but any program that can call the API will do.
          ko: ConfigMap에 담긴 이 스크립트가 컨트롤러의 핵심입니다. **watch**(감시)는 바뀐 Greeting을 알려 줍니다. 루프는 그 Greeting을 읽어 Deployment로 바꾼 뒤 적용합니다. 이 과정을 **조정**(reconcile)이라고 합니다. 컨트롤러는 대개 Go로 작성하지만, API를 호출할 수 있는 프로그램이면 무엇이든 됩니다.

      - id: operator
        kind: do
        view: application
        do:
          - apply: operator
        within: 2m
        until: { ready: deployment/hello }
        text:
          en: '**An operator is a kind plus its controller.** The controller is an ordinary Pod.'
          ko: '**종류와 컨트롤러를 합치면 오퍼레이터입니다.** 컨트롤러는 평범한 Pod입니다.'
        prose:
          en: We run the loop as the Deployment `greeter`, with a Role for Greetings and Deployments. It finds our Greeting, and `hello` appears beside it. A CRD with its controller is an **operator**. Published operators work in the same way, but know harder things, such as how to back up a database.
          ko: 루프를 Deployment `greeter`로 실행하고, Greeting과 Deployment를 다룰 Role을 줍니다. 루프가 Greeting을 발견하자 옆에 `hello`가 생깁니다. CRD와 그 컨트롤러를 합쳐 **오퍼레이터**라고 합니다. 공개된 오퍼레이터도 원리는 같고, 데이터베이스 백업처럼 더 어려운 일을 할 줄 압니다.

      - id: status
        kind: do
        view: terminal
        lines: [3]
        takes: 30s
        do:
          - wait: 3s
          - run: kubectl get greetings
        until: { run: "kubectl get greeting hello -o jsonpath='{.status.ready}'", equals: 2 }
        text:
          en: '**You write `spec`, and the controller writes `status`.** READY is its report.'
          ko: '**`spec`은 내가, `status`는 컨트롤러가 적습니다.** READY가 컨트롤러의 보고입니다.'
        prose:
          en: REPLICAS is what we asked for, and READY is what the controller found. It watches its Deployments too, and copies their count into the Greeting’s **status**. If a custom resource never gets a status, check whether its operator is running, and read that Pod’s log.
          ko: REPLICAS는 우리가 요청한 값이고 READY는 컨트롤러가 확인한 값입니다. 컨트롤러는 Deployment도 감시하면서 준비된 개수를 Greeting의 **status**에 적습니다. 커스텀 리소스에 status가 생기지 않는다면 오퍼레이터가 실행 중인지 확인하고 그 Pod의 로그를 읽어 보세요.

      - id: owners
        kind: question
        view: application
        takes: 90s
        do:
          - run: kubectl scale deployment greeter --replicas=0
          - wait: 5s
          - run: kubectl delete greeting hello
          - wait: 10s
        observe: { get: deployments, cel: "items.exists(d, d.metadata.name == 'hello')" }
        text:
          en: We stop the controller, and then delete the Greeting. What happens to its Deployment?
          ko: 컨트롤러를 중지한 뒤 Greeting을 지우면 Deployment `hello`는 어떻게 될까요?
        prose:
          en: The Deployment `hello` was made by our loop, which has no command that deletes anything. And now it will not even be running.
          ko: Deployment `hello`는 우리 루프가 만들었습니다. 루프에는 무언가를 지우는 명령이 없고, 이제는 실행되지도 않을 것입니다.
        options:
          - { value: 'true', text: { en: It keeps running, ko: 계속 실행됨 } }
          - { value: 'false', text: { en: It is deleted, ko: 함께 삭제됨 } }
        after:
          en: Kubernetes deletes an object when its owner is gone.
          ko: 소유자가 없어진 오브젝트는 쿠버네티스가 지웁니다.
        explanation:
          en: '`hello` is gone. The controller had named the Greeting in the Deployment’s **ownerReferences**. The built-in **garbage collector** deletes objects whose owner no longer exists, whatever its kind.'
          ko: '`hello`가 사라졌습니다. 컨트롤러가 Deployment의 **ownerReferences**에 Greeting을 소유자로 적어 두었기 때문입니다. 기본으로 실행되는 **가비지 컬렉터**는 종류와 상관없이 소유자가 없어진 오브젝트를 지웁니다.'

      - id: finalizer
        kind: do
        view: terminal
        do:
          - apply: finalized
          - run: kubectl delete greeting hello --wait=false
          - wait: 1m
          - run: kubectl get greetings
        until:
          {
            run: "kubectl get greeting hello -o jsonpath='{.metadata.deletionTimestamp}'",
            contains: T,
          }
        yaml: { of: Greeting, lines: [5, 6] }
        text:
          en: '**A finalizer makes deletion wait.** Without its controller, the wait never ends.'
          ko: '**파이널라이저가 있으면 삭제가 미뤄집니다.** 컨트롤러가 없으면 끝없이 기다립니다.'
        prose:
          en: The garbage collector cannot delete things outside the cluster, such as a cloud disk. So an operator adds a **finalizer**, and removes it once it has cleaned up. This Greeting has one, and is still listed a minute after its deletion. That is why you delete an operator’s objects before you uninstall it. Otherwise, their namespace can get stuck in Terminating.
          ko: 클라우드 디스크처럼 클러스터 밖에 있는 것은 가비지 컬렉터가 지울 수 없습니다. 그래서 오퍼레이터는 **파이널라이저**를 붙여 두었다가 정리를 마친 뒤에 뗍니다. 파이널라이저가 붙은 이 Greeting은 지운 지 1분이 지나도 남아 있습니다. 오퍼레이터를 제거할 때는 그 오브젝트부터 지우세요. 순서가 바뀌면 네임스페이스가 Terminating에서 멈출 수 있습니다.

  - title: { en: Your own rules, ko: 나만의 규칙 }
    start:
      cluster: small
      steps:
        - apply: server
        - run: >-
            openssl req -x509 -nodes -newkey rsa:2048 -days 365 -keyout tls.key -out tls.crt
            -subj /CN=labeler -addext subjectAltName=DNS:labeler.webhooks.svc &&
            kubectl create secret tls labeler -n webhooks --cert=tls.crt --key=tls.key
        - wait: 15s
        - run: kubectl run old --image=nginx:1.27
        - wait: 10s
    steps:
      - id: policy
        kind: scene
        scene: gates
        beat: refused
        do:
          - apply: policy
          - wait: 2s
          - run: kubectl run test --image=nginx:latest
            mayFail: true
        until: { run: "kubectl run test --image=nginx 2>&1 | grep 'Use a version'" }
        text:
          en: '**To reject an object, write a policy.** The API server checks it by itself.'
          ko: '**오브젝트를 거부하려면 정책을 적습니다.** API 서버가 직접 검사합니다.'
        prose:
          en: A controller acts only after an object is stored. To step in before that, add a rule at the admission gate. This **ValidatingAdmissionPolicy** is one expression, which rejects images with the tag `latest`, or with no tag, which means the same. Try a policy first, because it needs no program that could be down.
          ko: 컨트롤러는 오브젝트가 저장된 뒤에야 움직입니다. 그 전에 개입하려면 어드미션 관문에 규칙을 추가합니다. 이 **ValidatingAdmissionPolicy**는 식 하나로 태그가 `latest`인 이미지를 거부합니다. 태그를 생략해도 `latest`이므로 태그가 없는 이미지도 거부합니다. 정책에는 고장 날 프로그램이 따로 없으니 정책부터 검토하세요.

      - id: webhook
        kind: scene
        scene: gates
        beat: mutating
        do:
          - apply: webhook
          - run: >-
              ca=$(kubectl get secret labeler -n webhooks -o jsonpath='{.data.tls\.crt}');
              kubectl patch mutatingwebhookconfiguration labeler --type=json
              -p "[{op: add, path: /webhooks/0/clientConfig/caBundle, value: $ca}]"
          - wait: 1s
          - run: kubectl run new --image=nginx:1.27
        until: { get: pod/new, jsonpath: '{.metadata.labels.added-label}' }
        text:
          en: '**A webhook is a program that the API server asks.** Ours adds a label to the Pod.'
          ko: '**웹훅은 API 서버가 저장 전에 호출하는 프로그램입니다.** 이 웹훅은 Pod에 레이블을 붙입니다.'
        prose:
          en: When an expression is not enough, register an **admission webhook**. The API server sends it each matching request over HTTPS, and waits for the answer. A **mutating** webhook may change the object, and a **validating** one only accepts or rejects it. Ours, `labeler`, runs in a Pod behind a Service.
          ko: 식으로 부족할 때는 **어드미션 웹훅**을 등록합니다. API 서버는 조건에 맞는 요청을 HTTPS로 웹훅에 보내고 응답을 기다립니다. **mutating**(변형) 웹훅은 오브젝트를 고칠 수 있고, **validating**(검증) 웹훅은 허용하거나 거부만 합니다. 그림의 `labeler`는 Service 뒤의 Pod에서 실행됩니다.

      - id: old-pods
        kind: question
        view: terminal
        do:
          - wait: 1m
          - run: kubectl get pods -L added-label
        observe: { get: pod/old, cel: "'added-label' in object.metadata.labels" }
        text:
          en: The Pod `old` was there before the webhook. Does it get the label too?
          ko: 웹훅보다 먼저 있던 Pod `old`에도 레이블이 붙을까요?
        prose:
          en: A controller also takes care of objects that are older than itself. Let’s give the webhook a minute.
          ko: 컨트롤러는 자기보다 먼저 생긴 오브젝트도 처리합니다. 웹훅에도 1분을 줘 보겠습니다.
        options:
          - { value: 'false', text: { en: 'No, it stays as it is', ko: 붙지 않고 그대로임 } }
          - { value: 'true', text: { en: 'Yes, it does', ko: 곧 붙음 } }
        after:
          en: A webhook sees requests, not stored objects.
          ko: 웹훅은 저장된 오브젝트가 아니라 요청을 봅니다.
        explanation:
          en: Only `new` has `added-label`. A webhook has no loop. It is called while a request passes through, and nobody has sent one for `old`.
          ko: '`added-label`은 `new`에만 있습니다. 웹훅에는 루프가 없습니다. 요청이 지나갈 때만 호출되는데, `old`에 대한 요청은 없었습니다.'

      - id: failure
        kind: scene
        scene: gates
        beat: refused
        do:
          - run: kubectl scale deployment labeler -n webhooks --replicas=0
          - wait: 5s
          - run: kubectl run late --image=nginx:1.27
            mayFail: true
        until: { run: "kubectl run late --image=nginx:1.27 2>&1 | grep 'failed calling webhook'" }
        text:
          en: '**When a webhook is down, its requests fail.** The error says `failed calling webhook`.'
          ko: '**웹훅이 멈추면 요청도 실패합니다.** 이때 나는 오류가 `failed calling webhook`입니다.'
        prose:
          en: We stop `labeler`, and a perfectly good Pod is rejected. That is the default **failurePolicy**, `Fail`. With `Ignore`, the Pod would pass unchanged. Every matching request depends on the webhook, so give it only the resources and namespaces that it needs.
          ko: '`labeler`를 중지하자 아무 문제 없는 Pod가 거부됩니다. **failurePolicy**의 기본값이 `Fail`이기 때문입니다. `Ignore`였다면 레이블 없이 통과했을 것입니다. 조건에 맞는 요청은 모두 웹훅에 의존하므로, 대상은 꼭 필요한 리소스와 네임스페이스로 좁히세요.'

      - id: recap
        kind: recap
        recalls: operator
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: A **CRD** adds a kind. Only a **controller** makes it do something.
            ko: '**CRD**는 종류를 추가할 뿐이고, 일은 **컨트롤러**가 합니다.'
          - en: An **operator** is both. Its controller runs in a Pod with a Role.
            ko: '**오퍼레이터**는 이 둘을 합친 것입니다. 컨트롤러는 Role을 받은 Pod에서 실행됩니다.'
          - en: '**Owners** clean up inside the cluster, and **finalizers** outside it.'
            ko: 클러스터 안은 **소유자** 관계로, 밖은 **파이널라이저**로 정리합니다.
          - en: Prefer a **policy** to a **webhook**, which can be down.
            ko: '**웹훅**은 멈출 수 있으니 **정책**부터 검토합니다.'
        prose:
          en: One case is left for you to predict. What if you change the Deployment that the operator made? After that, you will write this controller.
          ko: 한 가지 경우가 남았습니다. 오퍼레이터가 만든 Deployment를 직접 고치면 어떻게 될까요? 예측해 본 다음, 이 컨트롤러를 직접 작성해 봅니다.
        reading:
          - text: { en: Custom Resources, ko: 커스텀 리소스 }
            url:
              en: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
              ko: https://kubernetes.io/ko/docs/concepts/extend-kubernetes/api-extension/custom-resources/
          - text: { en: Operator pattern, ko: 오퍼레이터 패턴 }
            url:
              en: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
              ko: https://kubernetes.io/ko/docs/concepts/extend-kubernetes/operator/
          - text: { en: Admission Webhook Good Practices, ko: 어드미션 웹훅 모범 사례(영문) }
            url: https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
files:
  hello: |
    apiVersion: example.com/v1
    kind: Greeting
    metadata:
      name: hello
    spec:
      text: Hello
      replicas: 2
  finalized: |
    apiVersion: example.com/v1
    kind: Greeting
    metadata:
      name: hello
      finalizers:
        - example.com/cleanup
    spec:
      text: Hello
  controller: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: greeter
    data:
      controller.sh: |
        kubectl get greetings -w -o name |
        while read -r name; do
          kubectl get $name -o json |
            jq -f deployment.jq |
            kubectl apply -f -
        done
  definition: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: greetings.example.com
    spec:
      group: example.com
      scope: Namespaced
      names:
        kind: Greeting
        plural: greetings
      versions:
        - name: v1
          served: true
          storage: true
          subresources:
            status: {}
          additionalPrinterColumns:
            - { name: Text, type: string, jsonPath: .spec.text }
            - { name: Replicas, type: integer, jsonPath: .spec.replicas }
            - { name: Ready, type: integer, jsonPath: .status.ready }
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [text]
                  properties:
                    text:
                      type: string
                    replicas:
                      type: integer
                      minimum: 0
                      default: 1
                status:
                  type: object
                  properties:
                    ready:
                      type: integer
  operator: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: greeter
    data:
      controller.sh: |
        cd "$(dirname "$0")"
        # Prints a name for each change.
        # Every watch ends sooner or later.
        changes() {
          while true; do
            kubectl get "$1" --watch -o name
            sleep 5
          done
        }

        {
          changes greetings &
          changes deployments &
          wait
        } | while read -r object; do
          bash reconcile.sh "${object#*/}"
        done
      reconcile.sh: |
        cd "$(dirname "$0")"
        # Read the Greeting that $1 names.
        wish=$(kubectl get greeting "$1" \
          -o json --ignore-not-found)
        [ -n "$wish" ] || exit 0

        # Make its Deployment.
        echo "$wish" | jq -f deployment.jq | kubectl apply -f -

        # Report how many Pods are ready.
        ready=$(kubectl get deployment "$1" \
          -o jsonpath='{.status.readyReplicas}')
        kubectl patch greeting "$1" \
          --subresource=status --type=merge \
          -p "{\"status\":{\"ready\":${ready:-0}}}"
      deployment.jq: |
        # Turns a Greeting into its Deployment.
        { greeting: .metadata.name } as $labels | {
          apiVersion: "apps/v1",
          kind: "Deployment",
          metadata: {
            name: .metadata.name,
            ownerReferences: [{
              apiVersion, kind,
              name: .metadata.name,
              uid: .metadata.uid,
              controller: true
            }]
          },
          spec: {
            replicas: .spec.replicas,
            selector: { matchLabels: $labels },
            template: {
              metadata: { labels: $labels },
              spec: { containers: [{
                name: "echo",
                image: "hashicorp/http-echo:1.0",
                args: ["-text=" + .spec.text]
              }] }
            }
          }
        }
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: greeter
    rules:
      - apiGroups: [example.com]
        resources: [greetings]
        verbs: [get, list, watch]
      - apiGroups: [example.com]
        resources: [greetings/status]
        verbs: [get, patch]
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, watch, create, patch]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: greeter
    spec:
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: greeter
      template:
        metadata:
          labels:
            app: greeter
        spec:
          serviceAccountName: greeter
          terminationGracePeriodSeconds: 1
          containers:
            - name: controller
              image: alpine/k8s:1.36.3
              command: [bash, /code/controller.sh]
              volumeMounts:
                - name: code
                  mountPath: /code
          volumes:
            - name: code
              configMap:
                name: greeter
    ---
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: greeter
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: greeter
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: Role
      name: greeter
    subjects:
      - kind: ServiceAccount
        name: greeter
        namespace: default
  policy: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata:
      name: no-latest
    spec:
      matchConstraints:
        resourceRules:
          - operations: [CREATE]
            apiGroups: ['']
            apiVersions: [v1]
            resources: [pods]
      validations:
        - expression: >-
            object.spec.containers.all(c,
            c.image.matches(':[^/]+$') && !c.image.endsWith(':latest'))
          message: Use a version, not latest.
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata:
      name: no-latest
    spec:
      policyName: no-latest
      validationActions: [Deny]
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
  webhook: |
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
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" text-anchor="middle" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .tinted { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .panel { fill: var(--panel) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <rect class="lit" x="0" y="4" width="176" height="104" rx="14"/>
      <g text-anchor="start"><text class="blue" x="20" y="36">kind: Greeting</text><text x="20" y="62">text: Hello</text><text x="20" y="88">replicas: 2</text></g>
      <rect class="tinted" x="288" y="4" width="176" height="104" rx="14"/>
      <path class="wire" d="M394 44a18 18 0 1 1-6-13m1-9v10h-10"/>
      <text x="376" y="91">your controller</text>
      <rect class="card" x="0" y="176" width="464" height="132" rx="12"/>
      <path class="water" d="M8 204q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="96" cy="246" r="3.5"/><circle class="panel" cx="86" cy="234" r="2"/>
      <rect class="running" x="188" y="228" width="110" height="58" rx="10"/><text x="243" y="263">“Hello”</text>
      <rect class="running" x="321" y="222" width="110" height="58" rx="10"/><text x="376" y="257">“Hello”</text>
      <path class="wire" d="M176 56h108m-7-6 7 6-7 6M376 108v110m-6-7 6 7 6-7"/>
      <rect class="tinted" x="192" y="40" width="72" height="32" rx="8"/><text class="blue" x="228" y="62">watch</text>
      <rect class="tinted" x="336" y="126" width="80" height="32" rx="8"/><text class="blue" x="376" y="148">create</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" text-anchor="middle" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .tinted { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .panel { fill: var(--panel) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
      </style>
      <rect class="lit" x="0" y="4" width="176" height="104" rx="14"/>
      <g text-anchor="start"><text class="blue" x="20" y="36">kind: Greeting</text><text x="20" y="62">text: Hello</text><text x="20" y="88">replicas: 2</text></g>
      <rect class="tinted" x="288" y="4" width="176" height="104" rx="14"/>
      <path class="wire" d="M394 44a18 18 0 1 1-6-13m1-9v10h-10"/>
      <text x="376" y="91">내 컨트롤러</text>
      <rect class="card" x="0" y="176" width="464" height="132" rx="12"/>
      <path class="water" d="M8 204q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="96" cy="246" r="3.5"/><circle class="panel" cx="86" cy="234" r="2"/>
      <rect class="running" x="188" y="228" width="110" height="58" rx="10"/><text x="243" y="263">“Hello”</text>
      <rect class="running" x="321" y="222" width="110" height="58" rx="10"/><text x="376" y="257">“Hello”</text>
      <path class="wire" d="M176 56h108m-7-6 7 6-7 6M376 108v110m-6-7 6 7 6-7"/>
      <rect class="tinted" x="192" y="40" width="72" height="32" rx="8"/><text class="blue" x="228" y="62">감시</text>
      <rect class="tinted" x="336" y="126" width="80" height="32" rx="8"/><text class="blue" x="376" y="148">생성</text>
    </svg>
