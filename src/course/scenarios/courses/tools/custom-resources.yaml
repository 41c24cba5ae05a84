id: custom-resources
title:
  en: Custom resources (CRDs)
  ko: 커스텀 리소스(CRD) 만들기
minutes: 4
domains: [cka/architecture, ckad/configuration]
background: chapter-controllers/daemon-set
about:
  en: A CustomResourceDefinition adds a kind to the API, with a schema that rejects mistakes.
  ko: CustomResourceDefinition은 API에 새 종류를 추가하고, 스키마로 잘못된 값을 걸러 냅니다.
start:
  cluster: small
tasks:
  - id: define
    text:
      en: Apply the definition in the editor to add the Backup kind. Then choose **Files → New file**, and write and apply a Backup `nightly` with `database` set to `orders` and `keep` set to 7.
      ko: 편집기의 정의를 적용해 Backup이라는 종류를 추가하세요. 그런 다음 **파일 → 새 파일**에서 `database`가 `orders`이고 `keep`이 7인 Backup `nightly`를 작성해 적용하세요.
    example: |
      apiVersion: example.com/v1
      kind: Backup
      metadata:
        name: weekly
      spec:
        database: users
        keep: 4
    exam: true
    view: cluster
    panel: terminal
    open: backups
    question:
      text:
        en: How many Pods will start for this Backup?
        ko: 이 Backup 때문에 Pod가 몇 개 시작될까요?
      observe:
        get: pods
        cel: items.size()
      options:
        - value: 0
        - value: 1
        - value: 7
    hints:
      - en: After **Apply**, `kubectl explain backup.spec` describes the new kind like any other.
        ko: '**적용**을 누르고 나면 `kubectl explain backup.spec`이 새 종류도 다른 종류처럼 설명해 줍니다.'
      - en: "A Backup's `apiVersion` consists of the group and the version. In a new file, apply `{apiVersion: example.com/v1, kind: Backup, metadata: {name: nightly}, spec: {database: orders, keep: 7}}`."
        ko: '`apiVersion`은 그룹과 버전을 이은 것입니다. 새 파일에 `{apiVersion: example.com/v1, kind: Backup, metadata: {name: nightly}, spec: {database: orders, keep: 7}}` 내용을 적고 적용하세요.'
    check:
      - get: crd/backups.example.com
        label:
          en: The API has the kind Backup
          ko: API에 Backup 종류가 있습니다
      - run: kubectl get backups.example.com nightly -o jsonpath='{.spec.database} {.spec.keep}' 2>/dev/null; true
        equals: orders 7
        label:
          en: '`nightly` keeps 7 backups of `orders`'
          ko: '`nightly`가 `orders`의 백업 7개를 보관하도록 되어 있습니다'
        found:
          en: No Backup with this name has these values.
          ko: 이 이름과 값을 가진 Backup이 없습니다.
    for: 2s
    solution:
      - apply: backups
      - wait: 1s
      - apply: nightly
    after:
      en: '`kubectl get backups` lists your Backup, but nothing else happens because the API server only stores the object. Making backups requires a controller that watches this kind. Together, a definition and its controller are called an operator.'
      ko: '`kubectl get backups`에 나오는 것이 전부입니다. API 서버는 저장만 합니다. 실제로 백업하려면 이 종류를 감시하는 컨트롤러가 있어야 하며, 정의와 컨트롤러를 합쳐 오퍼레이터라고 부릅니다.'

  - id: validate
    text:
      en: 'A Backup with `keep: 0` would delete every copy, yet the API accepts that value. Change the definition `backups.example.com` so that `keep` must be at least 1. Do not lose the Backup `nightly`.'
      ko: '`keep: 0`인 Backup은 사본을 모두 지울 텐데도 API가 받아 줍니다. `keep`이 1 이상이어야 하도록 정의 `backups.example.com`을 고치세요. `nightly`는 남아 있어야 합니다.'
    example: |
      port:
        type: integer
        minimum: 1024
    exam: true
    open: backups
    hints:
      - en: The schema uses OpenAPI, in which a numeric field can have a `minimum` and a `maximum`.
        ko: 스키마는 OpenAPI 형식입니다. 숫자에는 `minimum`과 `maximum`을 줄 수 있습니다.
      - en: 'Add `minimum: 1` below `type: integer`, and press **Apply**. Do not delete the definition, because all its objects would be deleted with it.'
        ko: '`type: integer` 아래에 `minimum: 1`을 넣고 **적용**을 누르세요. 정의를 삭제하면 그 종류의 오브젝트도 모두 삭제되니 주의하세요.'
    check:
      - run: for n in -1 0 1 30; do kubectl patch backups.example.com nightly --type=merge -p "{\"spec\":{\"keep\":$n}}" >/dev/null 2>&1 && echo $n; done | xargs
        equals: 1 30
        label:
          en: 1 and 30 are accepted, but -1 and 0 are not
          ko: '-1, 0, 1, 30 중 1과 30만 허용됩니다'
        found:
          en: 'Accepted: ${{ value }}'
          ko: '허용되는 값: ${{ value }}'
      - run: kubectl get backups.example.com nightly -o jsonpath='{.metadata.uid}'
        same: true
        label:
          en: '`nightly` has survived'
          ko: '`nightly`가 그대로 남아 있습니다'
        found:
          en: It was deleted and recreated.
          ko: 삭제된 뒤 새로 만들어졌습니다.
    solution:
      - run: kubectl patch crd backups.example.com --type=json -p '[{"op":"add","path":"/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/keep/minimum","value":1}]'
    after:
      en: The API server now rejects the mistake before any controller can act on it. Stored objects are not checked again. Try `kubectl patch backup nightly --type=merge -p '{"spec":{"keep":0}}'`.
      ko: 이제 컨트롤러가 보기 전에 API 서버가 잘못된 값을 거부합니다. 이미 저장된 오브젝트는 다시 검사하지 않습니다. `kubectl patch backup nightly --type=merge -p '{"spec":{"keep":0}}'`로 시험해 보세요.
    result:
      scene: gates
      do:
        - run: kubectl patch backup nightly --type=merge -p '{"spec":{"keep":0}}'
files:
  backups: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: backups.example.com
    spec:
      group: example.com
      scope: Namespaced
      names:
        kind: Backup
        plural: backups
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  properties:
                    database:
                      type: string
                    keep:
                      type: integer
  nightly: |
    apiVersion: example.com/v1
    kind: Backup
    metadata:
      name: nightly
    spec:
      database: orders
      keep: 7
