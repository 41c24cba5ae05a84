import { IMMUTABLE } from './isImmutable.ts';
import type { ErrorTable } from './KnownError.ts';

/** Requests that the API server rejects. */
export const API_ERRORS: ErrorTable = {
  podImmutable: {
    message: 'pod updates may not change fields other than …',
    pattern: /pod updates may not/,
    en: "Most fields in a Pod's spec, including `command` and `env`, cannot be changed. Delete the Pod and create it again (`kubectl replace --force`).",
    ko: 'command, env 등 Pod의 spec은 대부분 바꿀 수 없으므로, Pod를 지우고 다시 만드세요(`kubectl replace --force`).',
  },
  labels: {
    message: 'selector does not match template labels',
    pattern: /does not match template/,
    en: 'Make the labels in the Pod template match the selector.',
    ko: 'Pod 템플릿의 레이블을 셀렉터와 맞추세요.',
  },
  claimImmutable: {
    message: 'spec is immutable after creation except resources.requests',
    pattern: /immutable after creation except resources\.requests/,
    en: 'A claim can only grow, and only once it is bound. Any other change takes a new claim, and deleting this one can delete its files. The deletion waits until no Pod uses it.',
    ko: 'PVC는 바인딩된 뒤에 용량을 늘릴 수만 있습니다. 그 밖의 변경에는 새 PVC가 필요하며, 이 PVC를 지우면 파일도 사라질 수 있습니다. 이 PVC를 쓰는 Pod가 없어져야 삭제가 끝납니다.',
  },
  immutable: {
    message: 'field is immutable',
    pattern: IMMUTABLE,
    en: 'This field cannot be changed after creation. Delete the object and create it again (`kubectl replace --force`).',
    ko: '이 필드는 만든 뒤에 바꿀 수 없으므로, 오브젝트를 지우고 다시 만드세요(`kubectl replace --force`).',
  },
  unauthorized: {
    message: 'You must be logged in to the server (Unauthorized)',
    pattern: /(?<!401 )Unauthorized|must be logged in to the server/,
    en: 'The credentials are not valid. Check the token.',
    ko: '인증 정보가 올바르지 않습니다. 토큰을 확인하세요.',
  },
  rbac: {
    message: 'User "…" cannot … resource "…"',
    pattern: /User ".*" cannot |attempting to grant/,
    en: 'This user does not have the required permission. Grant access with a role and a binding, then check with `kubectl auth can-i`.',
    ko: '이 사용자에게는 권한이 없습니다. Role과 RoleBinding으로 권한을 주고 `kubectl auth can-i`로 확인하세요.',
  },
  quota: {
    message: 'exceeded quota',
    pattern: /(exceeded|failed) quota|usage per (Container|Pod)/,
    en: 'A ResourceQuota or LimitRange in the namespace forbids this change. Adjust requests and limits, or raise the quota.',
    ko: '네임스페이스의 ResourceQuota나 LimitRange에 어긋납니다. requests와 limits를 조정하거나 한도를 늘리세요.',
  },
  policy: {
    message: 'violates PodSecurity',
    pattern: /violates PodSecurity|ValidatingAdmissionPolicy/,
    en: 'An admission policy rejected the request. Change the fields listed in the message.',
    ko: '어드미션 정책에 어긋납니다. 메시지에 나온 필드를 고치세요.',
  },
  terminating: {
    message: 'unable to create new content in namespace … because it is being terminated',
    pattern:
      /is being terminated|is being deleted[:,]|pvc \S+ is being deleted|currently being deleted/,
    en: 'A deletion is still in progress. Wait for it to finish, then create the object again.',
    ko: '삭제가 진행 중입니다. 끝난 뒤에 다시 만드세요.',
  },
  namespace: {
    message: 'namespaces "…" not found',
    pattern: /namespaces ".*" not found/,
    en: 'The namespace does not exist. Check its name, or run `kubectl create namespace` first.',
    ko: '네임스페이스가 없습니다. 이름을 확인하거나 `kubectl create namespace`로 먼저 만드세요.',
  },
  serviceAccount: {
    message: 'error looking up service account',
    pattern: /error looking up service account/,
    en: "The Pod's ServiceAccount is not in this namespace. Check `serviceAccountName`, or run `kubectl create serviceaccount NAME`.",
    ko: 'Pod의 ServiceAccount가 이 네임스페이스에 없습니다. `serviceAccountName`을 확인하거나 `kubectl create serviceaccount NAME`으로 만드세요.',
  },
  podName: {
    message: 'pods "…" not found',
    pattern: /pods "[^"]*" not found/,
    en: "This namespace has no such Pod. A controller's Pods have generated names, so copy one from `kubectl get pods`, or add `-n NAMESPACE`.",
    ko: '이 네임스페이스에 없는 Pod입니다. 컨트롤러가 만든 Pod는 이름 뒤에 접미사가 붙으므로 `kubectl get pods`에서 복사하고, `-n`도 확인하세요.',
  },
  conflict: {
    message: 'Operation cannot be fulfilled on …: the object has been modified',
    pattern: /Operation cannot be fulfilled|the object has been modified/,
    en: 'Another client changed the object first. Get the latest version and retry, as controllers do automatically.',
    ko: '그사이 오브젝트가 바뀌었습니다. 다시 읽은 뒤 재시도하세요. 컨트롤러는 스스로 재시도합니다.',
  },
  name: {
    message: 'a lowercase RFC 1123 subdomain must consist of …',
    pattern: /RFC 1123|DNS-1035/,
    en: 'Use only lowercase letters, digits, and `-` in the name.',
    ko: '이름에는 영문 소문자, 숫자, `-`를 쓰세요.',
  },
  labelValue: {
    message: 'a valid label must be an empty string or consist of …',
    pattern: /a valid label must be/,
    en: "A label's value can have letters, digits, `-`, `_`, and `.`, but no spaces. Put free text in an annotation.",
    ko: '레이블 값에는 공백 없이 영문, 숫자, `-`, `_`, `.`만 쓸 수 있습니다. 그 밖의 내용은 어노테이션에 넣으세요.',
  },
  restartPolicy: {
    message: 'spec.template.spec.restartPolicy: Unsupported value',
    pattern: /template\.spec\.restartPolicy: (?:Unsupported|Required)/,
    en: 'A Job needs the restart policy `Never` or `OnFailure`. A Deployment, StatefulSet, or DaemonSet allows only `Always`.',
    ko: 'Job의 재시작 정책은 `Never`나 `OnFailure`여야 합니다. Deployment, StatefulSet, DaemonSet은 `Always`만 허용합니다.',
  },
  aboveLimit: {
    message: 'must be less than or equal to … limit',
    pattern: /must be less than or equal to \S+ limit/,
    en: 'A request cannot exceed its limit. Lower `requests`, or raise `limits`.',
    ko: '`requests`는 `limits`보다 클 수 없습니다. `requests`를 줄이거나 `limits`를 늘리세요.',
  },
  volumeName: {
    message: 'volumeMounts[…].name: Not found',
    pattern: /volumeMounts\[\d+\]\.name: Not found/,
    en: "Each name in `volumeMounts` must match a valid entry in the Pod's `volumes`.",
    ko: '`volumeMounts`의 이름은 Pod의 `volumes`에 올바르게 정의한 이름과 같아야 합니다.',
  },
  nodePortRange: {
    message: 'provided port is not in the valid range',
    pattern: /provided port is not in the valid range/,
    en: 'Choose a `nodePort` in the range that the message gives, or omit it to get a free one.',
    ko: '메시지에 나온 범위에서 `nodePort`를 고르세요. 생략하면 빈 포트가 자동으로 할당됩니다.',
  },
  nodePortTaken: {
    message: 'provided port is already allocated',
    pattern: /provided port is already allocated/,
    en: 'Another Service has this `nodePort`. Find it with `kubectl get services -A`, or omit the field to get a free port.',
    ko: '다른 Service가 쓰는 `nodePort`입니다. `kubectl get services -A`로 찾아보거나, 생략해서 빈 포트를 할당받으세요.',
  },
  schedule: {
    message: 'spec.schedule: Invalid value',
    pattern: /spec\.schedule: Invalid value/,
    en: 'A schedule has five fields: minute, hour, day of the month, month, and day of the week. For example: `"*/5 * * * *"`.',
    ko: '일정은 분, 시, 일, 월, 요일의 필드 5개로 씁니다. 예: `"*/5 * * * *"`',
  },
  required: {
    message: '…: Required value',
    pattern: /Required value/,
    en: 'A required field is missing. Add the field named in the message.',
    ko: '필수 필드가 없습니다. 메시지에 나온 필드를 추가하세요.',
  },
  unsupported: {
    message: 'Unsupported value: "…": supported values: …',
    pattern: /Unsupported value: /,
    en: 'Use one of the values that the message lists, with the same capitalization.',
    ko: '메시지에 나온 값 중 하나를 대소문자까지 똑같이 쓰세요.',
  },
  exists: {
    message: '"…" already exists',
    pattern: /already exists/,
    isGeneral: true,
    en: 'This name is already in use. Change the existing object with `kubectl edit`, delete it first, or choose another name.',
    ko: '같은 이름이 이미 있습니다. `kubectl edit`으로 고치거나, 먼저 지우거나, 다른 이름을 쓰세요.',
  },
  large: {
    message: 'Too long: may not be more than 1048576 bytes',
    pattern: /too large|Too long: \D+\d{6,} bytes/,
    isGeneral: true,
    en: 'The object is too large. Split it, or remove some data.',
    ko: '오브젝트가 너무 큽니다. 나누거나 데이터를 줄이세요.',
  },
  invalid: {
    message: 'The … is invalid: …: Invalid value',
    pattern: /is invalid|(Invalid|Unsupported|Duplicate) value/,
    isGeneral: true,
    en: 'A field has an invalid value. Correct the field named in the message, and reapply the manifest.',
    ko: '허용되지 않는 값입니다. 메시지에 나온 필드를 고친 뒤 다시 적용하세요.',
  },
  missing: {
    message: 'Error from server (NotFound): … not found',
    pattern: /not found|no PriorityClass/,
    isGeneral: true,
    en: 'The object named in the message does not exist. Check the name and namespace, or create the object first.',
    ko: '해당 오브젝트가 없습니다. 이름과 네임스페이스를 확인하거나 먼저 만드세요.',
  },
};
