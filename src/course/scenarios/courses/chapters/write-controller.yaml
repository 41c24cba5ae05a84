id: write-controller
title:
  en: Write a controller
  ko: 컨트롤러 작성하기
minutes: 10
domains: [cka/architecture, ckad/configuration]
background: chapter-extending/loop
about:
  en: Complete a controller in the terminal, and then run it in a Pod.
  ko: 터미널에서 컨트롤러를 완성한 다음 Pod에서 실행합니다.
captions: state
project: greeter
start:
  cluster: small
  steps:
    - run: kubectl apply -f greeter/crd.yaml
    - wait: 1s
tasks:
  - id: reconcile
    text:
      en: 'This script fills the template `deployment.jq` with the values of a Greeting, but only prints the resulting Deployment. Add `| kubectl apply -f -` to the end of line 8. Then run it for the Greeting `hello`: `bash greeter/reconcile.sh hello`'
      ko: '이 스크립트는 `deployment.jq` 템플릿에 Greeting의 값을 채워 Deployment를 만들지만 출력만 합니다. 8번째 줄 끝에 `| kubectl apply -f -` 명령을 덧붙이세요. 그런 다음 Greeting `hello`를 대상으로 실행하세요: `bash greeter/reconcile.sh hello`'
    view: application
    panel: terminal
    open: greeter/reconcile.sh
    line: 8
    visit: deployment/hello:5678
    hints:
      - en: '`|` passes the output to the next command, and `-f -` makes kubectl read it. The editor saves as you type.'
        ko: '`|`는 출력을 다음 명령으로 넘기고, `-f -` 옵션은 kubectl이 그 내용을 읽게 합니다. 편집기는 입력하는 대로 저장합니다.'
    check:
      - run: >-
          kubectl patch greeting hello --type=merge -p '{"spec":{"replicas":7}}' >/dev/null;
          bash greeter/reconcile.sh hello >/dev/null 2>&1;
          kubectl get deployment hello -o jsonpath='{.spec.replicas}' | grep -qx 7
        label:
          en: The script makes the Deployment match the Greeting
          ko: 스크립트가 Deployment를 Greeting에 맞춥니다
        found:
          en: It does not apply the Deployment yet.
          ko: 아직 Deployment를 적용하지 않습니다.
      - ready: deployment/hello
        jsonpath: '{.metadata.ownerReferences[0].kind}'
        equals: Greeting
        label:
          en: The Greeting owns a ready Deployment `hello`
          ko: Greeting이 소유한 Deployment `hello`가 준비되었습니다
        found:
          en: This Deployment did not come from the script.
          ko: 스크립트가 만든 Deployment가 아닙니다.
    writes:
      greeter/reconcile.sh: |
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
    solution:
      - run: bash greeter/reconcile.sh hello
    after:
      en: The Greeting has its page. That was one round of reconciling, and repeating it is safe, because `apply` changes only what differs. Now it only has to run by itself.
      ko: Greeting의 페이지가 열렸습니다. 방금 조정을 한 번 한 것입니다. `apply`는 다른 부분만 바꾸므로 몇 번을 실행해도 안전합니다. 이제 저절로 실행되게 하면 됩니다.

  - id: watch
    text:
      en: 'This loop runs your script whenever a Greeting changes. `${object#*/}` cuts `KIND/NAME` down to the name. Add a line like line 12, so that it watches `deployments` too. Start it with `bash greeter/controller.sh &`, and then test it: `kubectl delete deployment hello`'
      ko: '이 루프는 Greeting이 바뀔 때마다 스크립트를 실행합니다. `${object#*/}` 부분은 `KIND/NAME`에서 이름만 남깁니다. 12번째 줄과 같은 줄을 추가해 `deployments`도 감시하게 하세요. `bash greeter/controller.sh &` 명령으로 시작한 뒤 시험해 보세요: `kubectl delete deployment hello`'
    files:
      greeter/controller.sh: |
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
          wait
        } | while read -r object; do
          bash reconcile.sh "${object#*/}"
        done
    panel: terminal
    open: greeter/controller.sh
    hints:
      - en: The new line is `changes deployments &`. The `&` lets both watches run at once.
        ko: 추가할 줄은 `changes deployments &`입니다. `&`가 있어야 두 감시가 동시에 실행됩니다.
      - en: A running script does not see your edits. Stop it with `kill %1`, and start it again.
        ko: 실행 중인 스크립트에는 고친 내용이 반영되지 않습니다. `kill %1`로 멈추고 다시 시작하세요.
    check:
      - run: sed 's/^ *#.*//' greeter/controller.sh | grep -qi deploy
        label:
          en: The loop watches Deployments too
          ko: 루프가 Deployment도 감시합니다
        found:
          en: It watches only Greetings.
          ko: Greeting만 감시합니다.
      - get: deployment/hello
        same: false
        label:
          en: You have deleted the Deployment, and it is back
          ko: 삭제한 Deployment가 다시 생겼습니다
      - ready: deployment/hello
        label:
          en: Its Pods are ready
          ko: Pod가 준비되었습니다
    writes:
      greeter/controller.sh: |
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
    solution:
      - run: kubectl delete deployment hello
      # A step must end, and a `sleep` could pass before the loop has started.
      - run: grep -m 1 created <(bash greeter/controller.sh)
    after:
      en: 'Your controller noticed, and made a new Deployment. It reports back too: see READY in `kubectl get greetings`. But it runs only as long as your terminal does.'
      ko: 내 컨트롤러가 알아채고 Deployment를 새로 만들었습니다. 상태도 보고하니 `kubectl get greetings`의 READY를 보세요. 다만 터미널을 닫으면 컨트롤러도 끝납니다.

  - id: install
    text:
      en: 'Move the controller into a Pod. Stop it with `kill %1`, and store your folder in a ConfigMap: `kubectl create configmap greeter --from-file=greeter/`. Then press **Apply**, to start the Deployment that mounts it.'
      ko: '컨트롤러를 Pod로 옮깁니다. `kill %1`로 멈추고, `kubectl create configmap greeter --from-file=greeter/` 명령으로 폴더를 ConfigMap에 담으세요. 그런 다음 **적용**을 눌러 이 ConfigMap을 마운트하는 Deployment를 시작하세요.'
    files:
      greeter/operator.yaml: |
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
      greeter/role.yaml: |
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
    panel: terminal
    open: greeter/operator.yaml
    hints:
      - en: A ConfigMap is a copy. To replace it, run `kubectl delete configmap greeter`, create it again, and run `kubectl rollout restart deployment greeter`.
        ko: ConfigMap은 사본입니다. 바꾸려면 `kubectl delete configmap greeter` 명령으로 지우고 다시 만든 뒤, `kubectl rollout restart deployment greeter` 명령을 실행하세요.
    check:
      - get: configmap/greeter
        cel: "['controller.sh', 'reconcile.sh', 'deployment.jq'].all(f, has(object.data) && f in object.data)"
        label:
          en: The ConfigMap `greeter` has your scripts
          ko: ConfigMap `greeter`에 스크립트가 들어 있습니다
        found:
          en: Some files are missing. Delete it, and create it from the whole folder.
          ko: 빠진 파일이 있습니다. 삭제한 뒤 폴더 전체로 다시 만드세요.
      - ready: deployment/greeter
        label:
          en: The controller’s Pod is running
          ko: 컨트롤러의 Pod가 실행 중입니다
    for: 2s
    solution:
      - run: kubectl create configmap greeter --from-file=greeter/
      - run: kubectl apply -f greeter/
    after:
      en: 'The Pod runs the same scripts, but unlike you, it is not an administrator. Read its complaint: `kubectl logs deploy/greeter`'
      ko: '스크립트는 같지만, Pod는 나와 달리 관리자가 아닙니다. 어떤 오류가 나는지 읽어 보세요: `kubectl logs deploy/greeter`'

  - id: role
    text:
      en: The Role covers only Greetings. Add a rule for `deployments`, in the API group `apps`, with the verbs `get`, `list`, `watch`, `create`, and `patch`. Then press **Apply**.
      ko: Role에는 Greeting에 대한 권한만 있습니다. API 그룹 `apps`의 `deployments`에 `get`, `list`, `watch`, `create`, `patch`를 허용하는 규칙을 추가하고 **적용**을 누르세요.
    panel: terminal
    open: greeter/role.yaml
    hints:
      - en: Copy the three lines of the first rule, and change what is in the brackets.
        ko: 첫 번째 규칙의 세 줄을 복사하고 대괄호 안을 고치세요.
      - en: '`kubectl logs deploy/greeter --tail=5` names the verb that is still missing.'
        ko: '아직 빠진 동사는 `kubectl logs deploy/greeter --tail=5`에 나옵니다.'
    check:
      - run: >-
          kubectl patch greeting hello --type=merge -p '{"spec":{"replicas":0}}' >/dev/null; sleep 2;
          kubectl get deployment hello -o jsonpath='{.spec.replicas}' | grep -qx 0
        label:
          en: The Pod applies changes to a Greeting
          ko: Pod가 Greeting의 변경을 반영합니다
        found: &denied
          en: Not yet. See `kubectl logs deploy/greeter --tail=5`.
          ko: 아직 아닙니다. `kubectl logs deploy/greeter --tail=5` 명령으로 확인하세요.
      - run: >-
          kubectl annotate greeting hello --overwrite check=now >/dev/null; sleep 2;
          kubectl delete deployment hello >/dev/null && sleep 2 && kubectl get deployment hello
        label:
          en: It replaces a deleted Deployment
          ko: 삭제된 Deployment를 다시 만듭니다
        found: *denied
      - run: kubectl auth can-i get secrets --as=system:serviceaccount:default:greeter
        fails: true
        label:
          en: It cannot read Secrets
          ko: Secret은 읽을 수 없습니다
        found:
          en: It has more permissions than it needs.
          ko: 필요 이상의 권한이 있습니다.
    writes:
      greeter/role.yaml: |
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
    solution:
      - run: kubectl apply -f greeter/
    after:
      en: A definition, a controller in a Pod, and its Role make an operator. Published operators install the same three parts.
      ko: 정의, Pod에서 실행되는 컨트롤러, Role을 갖추면 오퍼레이터입니다. 공개된 오퍼레이터도 이 세 가지를 설치합니다.
    result:
      show: access
      subject: ServiceAccount/default/greeter
      access: { verb: create, resource: deployments }

  - id: use
    text:
      en: Now use your operator. Write a second Greeting, `bye`, that says `Goodbye` or anything else, and press **Apply**.
      ko: 이제 내 오퍼레이터를 써 봅니다. `text`에 `Goodbye`처럼 원하는 문구를 넣어 두 번째 Greeting `bye`를 작성하고 **적용**을 누르세요.
    example: |
      apiVersion: example.com/v1
      kind: Greeting
      metadata:
        name: welcome
      spec:
        text: Come in
    files:
      greeter/bye.yaml: ''
    view: application
    open: greeter/bye.yaml
    visit: deployment/bye:5678
    hints:
      - en: Write only the Greeting. Your controller writes the Deployment.
        ko: Greeting만 작성하세요. Deployment는 내 컨트롤러가 만듭니다.
    check:
      - run: kubectl get greeting bye
        label:
          en: The Greeting `bye` exists
          ko: Greeting `bye`가 있습니다
        found:
          en: '`kubectl get greetings` does not list it.'
          ko: '`kubectl get greetings`에 나오지 않습니다.'
      - ready: deployment/bye
        jsonpath: '{.metadata.ownerReferences[0].kind}'
        equals: Greeting
        label:
          en: Your controller has started its Pod
          ko: 내 컨트롤러가 Pod를 실행했습니다
        found:
          en: This Deployment did not come from your controller.
          ko: 컨트롤러가 만든 Deployment가 아닙니다.
    writes:
      greeter/bye.yaml: |
        apiVersion: example.com/v1
        kind: Greeting
        metadata:
          name: bye
        spec:
          text: Goodbye
    solution:
      - run: kubectl apply -f greeter/
    after:
      en: 'Six lines became a running app. To invent your own kind, change `crd.yaml` and `deployment.jq`, and the names in the scripts and the Role. Then create the ConfigMap again, and restart the Pod. `greeter/` exists only in this lesson, so go on here, or take it along with **Download my files** in the task’s **⋯** menu.'
      ko: 여섯 줄이 실행 중인 앱이 되었습니다. 나만의 종류를 만들려면 `crd.yaml`과 `deployment.jq`를 고치고, 스크립트와 Role의 이름을 맞추세요. 그런 다음 ConfigMap을 다시 만들고 Pod를 재시작하면 됩니다. `greeter/` 폴더는 이 수업에만 있으니 여기서 계속하거나, 과제의 **⋯** 메뉴에서 **내 파일 내려받기**로 가져가세요.
files:
  greeter/crd.yaml: |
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
  greeter/hello.yaml: |
    apiVersion: example.com/v1
    kind: Greeting
    metadata:
      name: hello
    spec:
      text: Hello
      replicas: 2
  greeter/deployment.jq: |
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
  greeter/reconcile.sh: |
    cd "$(dirname "$0")"
    # Read the Greeting that $1 names.
    wish=$(kubectl get greeting "$1" \
      -o json --ignore-not-found)
    [ -n "$wish" ] || exit 0

    # Make its Deployment.
    echo "$wish" | jq -f deployment.jq

    # Report how many Pods are ready.
    ready=$(kubectl get deployment "$1" \
      -o jsonpath='{.status.readyReplicas}')
    kubectl patch greeting "$1" \
      --subresource=status --type=merge \
      -p "{\"status\":{\"ready\":${ready:-0}}}"
