id: access
question:
  en: Why is my ServiceAccount forbidden to list Pods?
  ko: ServiceAccount로 Pod를 조회하면 왜 Forbidden이 나올까요?
topic: config
search:
  en:
    - Error from server (Forbidden)
    - pods is forbidden, User system:serviceaccount cannot list resource
    - 403 from the Kubernetes API
    - how does RBAC work
    - kubectl auth can-i says no
    - permission denied when my Pod calls the API
  ko:
    - Forbidden 에러가 나요
    - 서비스 어카운트 권한 없음
    - API 호출 시 403 권한 오류
    - RBAC는 어떻게 동작하나요
    - 롤 바인딩을 했는데 권한이 없어요
    - Pod에서 API 서버를 호출할 권한이 없어요
cases:
  - id: bindings
    question:
      en: How do a RoleBinding and a ClusterRoleBinding differ?
      ko: RoleBinding과 ClusterRoleBinding은 어떻게 다를까요?
    before: { binding: prod }
    values: { binding: cluster }
    search:
      en:
        - difference between a Role and a ClusterRole
        - RoleBinding vs ClusterRoleBinding
        - can a RoleBinding refer to a ClusterRole
      ko:
        - Role과 ClusterRole 차이
        - RoleBinding과 ClusterRoleBinding 차이
  - id: verbs
    question:
      en: How do the get and list verbs differ?
      ko: get 권한과 list 권한은 어떻게 다를까요?
    before: { binding: prod }
    values: { verbs: get, binding: prod }
    search:
      en:
        - difference between the get and list verbs
      ko:
        - get과 list 권한 차이
  - id: one-namespace
    question:
      en: How do I grant read access to one namespace?
      ko: 네임스페이스 하나에만 읽기 권한을 주려면 어떻게 할까요?
    values: { binding: prod }
    search:
      en:
        - give a ServiceAccount access to another namespace
        - restrict permissions to one namespace
        - read-only access to Pods
        - let someone view only one namespace
      ko:
        - 다른 네임스페이스 접근 권한 주기
        - 특정 네임스페이스로 권한 제한
        - 읽기 전용 권한 부여
        - 접근 제어와 최소 권한
background: chapter-security/binding
lead:
  en: The ServiceAccount `ci` is in the namespace `dev`, and it needs to list the Pods in `prod`.
  ko: '`dev` 네임스페이스의 ServiceAccount `ci`가 `prod`의 Pod 목록을 조회하려고 합니다.'
start:
  steps:
    - run: kubectl create namespace dev
    - run: kubectl create namespace prod
    - run: kubectl create serviceaccount ci -n dev
    - apply: role.yaml
controls:
  - id: verbs
    path: rules[0].verbs
    default: read
    values:
      - { name: get, label: '[get]', to: [get] }
      - { name: read, label: '[get, list]', to: [get, list] }
      - { name: all, label: '["*"]', to: ['*'] }
  - id: binding
    sets: steps
    label: { en: Grant it with, ko: 권한을 주는 방법 }
    values:
      - name: dev
        label: { en: RoleBinding in dev, ko: dev의 RoleBinding }
        steps:
          - run: kubectl create rolebinding ci-pods -n dev --clusterrole=pods --serviceaccount=dev:ci
      - name: prod
        label: { en: RoleBinding in prod, ko: prod의 RoleBinding }
        steps:
          - run: kubectl create rolebinding ci-pods -n prod --clusterrole=pods --serviceaccount=dev:ci
      - name: cluster
        label: ClusterRoleBinding
        steps:
          - run: kubectl create clusterrolebinding ci-pods --clusterrole=pods --serviceaccount=dev:ci
action:
  label: { en: List the Pods, ko: Pod 조회 }
  steps:
    - control: binding
    - { run: 'kubectl get pods -n prod --as=system:serviceaccount:dev:ci', mayFail: true }
duration: 1s
measure: { picture: allowed }
goal:
  text: { en: ci can list the Pods in prod, ko: ci가 prod의 Pod 목록 조회 }
  when: { equals: 1 }
  solution: { binding: prod }
predict:
  values: { verbs: all }
  lead:
    en: The ClusterRole now allows every verb on Pods. Its RoleBinding is in `dev`.
    ko: ClusterRole이 Pod에 대한 모든 동작을 허용하게 합니다. RoleBinding은 `dev`에 있습니다.
  text:
    en: Can `ci` list the Pods in `prod` now?
    ko: 이제 `ci`가 `prod`의 Pod 목록을 볼 수 있을까요?
  options:
    - id: allowed
      text: { en: 'Yes, it is allowed', ko: 볼 수 있음 }
      when: { equals: 1 }
    - id: forbidden
      text: { en: 'No, it is still forbidden', ko: 여전히 거부됨 }
      when: { equals: 0 }
picture:
  show: access
  subject: ServiceAccount/dev/ci
  access: { verb: list, resource: pods, namespace: prod }
sentences:
  - when: { equals: 0, chosen: { binding: dev } }
    outcome: Forbidden
    text:
      en: '**A RoleBinding grants access only in its own namespace.** A ClusterRole that is bound this way acts just like a Role.'
      ko: '**RoleBinding은 자기 네임스페이스 안에서만 권한을 줍니다.** ClusterRole을 연결해도 그 네임스페이스의 Role처럼 동작합니다.'
  - when: { equals: 0, chosen: { verbs: get } }
    outcome: Forbidden
    text:
      en: '**`kubectl get pods` needs the `list` verb.** The `get` verb only lets you read one Pod by its name.'
      ko: '**`kubectl get pods`에는 `list` 권한이 필요합니다.** `get`으로는 이름을 지정한 Pod 하나만 읽을 수 있습니다.'
  - when: { equals: 1, chosen: { binding: cluster } }
    tone: warning
    outcome: { en: Allowed everywhere, ko: 어디서나 허용 }
    text:
      en: '**A ClusterRoleBinding grants access in every namespace.** That includes `kube-system`, so it is more than this account needs.'
      ko: '**ClusterRoleBinding은 모든 네임스페이스에서 권한을 줍니다.** `kube-system`까지 포함되므로 필요 이상의 권한입니다.'
  - when: { equals: 1, chosen: { verbs: all } }
    tone: warning
    outcome: { en: Allowed, ko: 허용 }
    text:
      en: '**The wildcard also lets the account delete Pods in prod.** List only the verbs that it needs.'
      ko: '**와일드카드를 쓰면 prod의 Pod를 삭제할 수도 있게 됩니다.** 필요한 동사만 적으세요.'
  - when: { equals: 1, chosen: { binding: prod } }
    outcome: { en: Allowed, ko: 허용 }
    text:
      en: '**The role says what is allowed, and the binding says where.** A RoleBinding can name a ServiceAccount from another namespace.'
      ko: '**무엇을 허용할지는 롤이, 어디서 허용할지는 바인딩이 정합니다.** RoleBinding에는 다른 네임스페이스의 ServiceAccount도 지정할 수 있습니다.'
real:
  en: A managed cluster may also ask the cloud’s own authorizer, which can allow a request that RBAC does not.
  ko: 관리형 클러스터는 클라우드의 권한 시스템을 함께 확인하기도 하므로, RBAC가 허용하지 않은 요청이 허용될 수 있습니다.
source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#rolebinding-and-clusterrolebinding
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata:
      name: pods
    rules:
    - apiGroups: [""]
      resources: [pods]
      verbs: [get, list]
