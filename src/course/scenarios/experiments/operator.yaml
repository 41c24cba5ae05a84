id: operator
question:
  en: Can I scale a Deployment that an operator manages?
  ko: 오퍼레이터가 관리하는 Deployment를 직접 늘릴 수 있을까요?
topic: deploying
background: chapter-extending/loop
search:
  en:
    - operator reverts my changes
    - replicas go back after kubectl scale
    - how to pause an operator
  ko:
    - 오퍼레이터가 수정한 내용을 되돌려요
    - kubectl scale을 해도 레플리카 수가 원래대로 돌아가요
    - 오퍼레이터를 잠시 멈추는 방법
lead:
  en: The Greeting `hello` asks for two Pods, and its controller has made a Deployment for it. You want five.
  ko: Greeting `hello`는 Pod 2개를 요청했고, 컨트롤러가 그에 맞는 Deployment를 만들었습니다. 이것을 5개로 늘리려고 합니다.
start:
  cluster: small
  steps:
    - apply: crd.yaml
    - apply: operator.yaml
    - wait: 1s
    - apply: hello.yaml
    - wait: 40s
    - control: controller
    - wait: 5s
controls:
  - id: controller
    sets: steps
    label: { en: The Greeting’s controller, ko: Greeting의 컨트롤러 }
    values:
      - name: stopped
        label: { en: stopped, ko: 중지됨 }
        heading: { en: The controller is stopped, ko: 컨트롤러 중지됨 }
        steps:
          - run: kubectl scale deployment greeter --replicas=0
      - name: running
        label: { en: running, ko: 실행 중 }
        heading: { en: The controller is running, ko: 컨트롤러 실행 중 }
  - id: target
    sets: steps
    label: { en: Where you ask for five, ko: 5개로 고칠 대상 }
    values:
      - name: Deployment
        steps:
          - run: kubectl scale deployment hello --replicas=5
      - name: Greeting
        steps:
          - run: kubectl patch greeting hello --type=merge -p '{"spec":{"replicas":5}}'
action:
  label: { en: Ask for five Pods, ko: Pod 5개로 늘리기 }
  steps:
    - control: target
duration: 10s
compare: { controller: running }
picture:
  show: time
  subject: Deployment/default/hello
measure:
  check: { get: deployment/hello, jsonpath: '{.status.readyReplicas}' }
  text: { en: '${{ value }} Pods', ko: 'Pod ${{ value }}개' }
predict:
  values: { controller: running }
  lead:
    en: You scale the Deployment to five again, but this time the controller is running.
    ko: 똑같이 Deployment를 5개로 늘리되, 이번에는 컨트롤러가 실행 중입니다.
  text:
    en: How many Pods are there ten seconds later?
    ko: 10초 뒤에 Pod는 몇 개일까요?
  options:
    - { id: two, text: { en: Two, ko: 2개 }, when: { equals: 2 } }
    - { id: five, text: { en: Five, ko: 5개 }, when: { equals: 5 } }
    - { id: seven, text: { en: Seven, ko: 7개 }, when: { equals: 7 } }
sentences:
  - when: { equals: 2, chosen: { target: Deployment } }
    tone: warning
    text:
      en: '**The controller undoes your change.** The Greeting still asks for two. Try changing the Greeting instead.'
      ko: '**컨트롤러가 변경을 되돌립니다.** Greeting에는 여전히 2개라고 적혀 있기 때문입니다. 대신 Greeting을 고쳐 보세요.'
  - when: { equals: 5, chosen: { target: Deployment } }
    tone: neutral
    text:
      en: '**The Deployment grows to five.** The built-in controllers do that, and they know nothing about Greetings.'
      ko: '**Deployment가 5개로 늘어납니다.** 기본 컨트롤러가 하는 일이고, 이들은 Greeting을 전혀 모릅니다.'
  - when: { equals: 2 }
    tone: warning
    text:
      en: '**The Greeting says five, but nothing reads it.** Without its controller, a custom resource is only data.'
      ko: '**Greeting은 5개로 바뀌었지만 읽는 쪽이 없습니다.** 컨트롤러가 없으면 커스텀 리소스는 데이터일 뿐입니다.'
  - when: { equals: 5 }
    tone: good
    text:
      en: '**The controller passes your change on.** Make changes in the object at the top, and they last.'
      ko: '**컨트롤러가 변경을 반영합니다.** 맨 위의 오브젝트를 고쳐야 변경이 유지됩니다.'
real:
  en: An autoscaler that targets such a Deployment fights the operator in the same way. That is why many custom resources can be scaled directly.
  ko: 이런 Deployment에 오토스케일러를 붙여도 오퍼레이터와 똑같이 충돌합니다. 그래서 커스텀 리소스 자체를 스케일링할 수 있게 만들기도 합니다.
source: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
files:
  hello.yaml: |
    apiVersion: example.com/v1
    kind: Greeting
    metadata:
      name: hello
    spec:
      text: Hello
      replicas: 2
  crd.yaml: |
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
  operator.yaml: |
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
