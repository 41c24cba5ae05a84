import type { ErrorTable } from './KnownError.ts';

/** Errors of kubectl about its own command line. */
export const KUBECTL_ERRORS: ErrorTable = {
  resourceType: {
    message: 'the server doesn\'t have a resource type "…"',
    pattern: /doesn't have a resource type/,
    en: "Check the type's spelling with `kubectl api-resources`. Short names such as `pvc` have no plural. The type comes before the name, and a file needs `-f`.",
    ko: '`kubectl api-resources`로 리소스 종류의 철자를 확인하세요. `pvc` 같은 약칭에는 s를 붙이지 않습니다. 종류는 이름 앞에 쓰고, 파일 앞에는 `-f`를 붙이세요.',
  },
  noType: {
    message: 'You must specify the type of resource',
    pattern:
      /must specify the type of resource|must provide one or more resources|Required resource not specified/,
    en: 'Add a resource type after the command, as in `kubectl get pods`.',
    ko: '`kubectl get pods`처럼 명령 뒤에 리소스 종류를 쓰세요.',
  },
  noName: {
    message: 'resource(s) were provided, but no name was specified',
    pattern: /but no name was specified/,
    en: "Add the object's name after its type, or select several objects with `-l KEY=VALUE`.",
    ko: '리소스 종류 뒤에 이름을 쓰거나, `-l KEY=VALUE`로 여러 개를 선택하세요.',
  },
  typeTwice: {
    message: 'there is no need to specify a resource type as a separate argument',
    pattern: /no need to specify a resource type|arguments in resource\/name form must/,
    en: 'Write either `pod web` or `pod/web`. The two forms cannot be mixed.',
    ko: '`pod web`이나 `pod/web` 중 한 가지 형식으로 쓰세요. 섞어 쓸 수는 없습니다.',
  },
  createPod: {
    message: 'Unexpected args: [pod …]',
    pattern: /Unexpected args: \[pods?[ \]]|--image\s+See 'kubectl create -/,
    en: 'To create a Pod, use `kubectl run NAME --image=IMAGE`. `kubectl create` needs another type, such as `deployment`.',
    ko: 'Pod는 `kubectl run NAME --image=IMAGE`로 만드세요. `kubectl create` 뒤에는 `deployment` 같은 다른 종류가 와야 합니다.',
  },
  fileFlag: {
    message: 'Unexpected args: […]',
    pattern: /Unexpected args: |must specify one of -f and -k/,
    en: 'Put `-f` before each file, as in `kubectl apply -f web.yaml`.',
    ko: '`kubectl apply -f web.yaml`처럼 파일마다 앞에 `-f`를 붙이세요.',
  },
  secretType: {
    message: 'unknown command "…" See \'kubectl create secret -h\'',
    pattern: /'kubectl create secret -/,
    en: "The Secret's type comes before its name: `kubectl create secret generic NAME --from-literal=KEY=VALUE`.",
    ko: '`kubectl create secret generic NAME --from-literal=KEY=VALUE`처럼 이름 앞에 Secret의 타입을 쓰세요.',
  },
  serviceType: {
    message: 'unknown command "…" See \'kubectl create service -h\'',
    pattern: /'kubectl create service -/,
    en: "The Service's type comes before its name: `kubectl create service clusterip NAME --tcp=80:8080`.",
    ko: '`kubectl create service clusterip NAME --tcp=80:8080`처럼 이름 앞에 Service의 타입을 쓰세요.',
  },
  literal: {
    message: 'invalid literal source …, expected key=value',
    pattern: /invalid literal source/,
    en: 'Write `--from-literal=KEY=VALUE`, without spaces around the equals signs.',
    ko: '등호 앞뒤에 공백 없이 `--from-literal=KEY=VALUE`로 쓰세요.',
  },
  oneName: {
    message: 'exactly one NAME is required',
    pattern: /NAME is required/,
    en: 'Give the new object exactly one name. Every other value needs a flag, and a value with spaces needs quotes.',
    ko: '새 오브젝트의 이름은 하나만 꼭 써야 합니다. 나머지 값은 플래그로 넘기고, 공백이 있는 값은 따옴표로 감싸세요.',
  },
  requiredFlag: {
    message: 'required flag(s) "…" not set',
    pattern: /required flag\(s\)/,
    en: 'Add the flag that the message names, as in `--image=nginx` or `--replicas=3`.',
    ko: '`--image=nginx`나 `--replicas=3`처럼 메시지에 나온 플래그를 추가하세요.',
  },
  execDashes: {
    message: 'exec [POD] [COMMAND] is not supported anymore',
    pattern:
      /exec \[POD\] \[COMMAND\]|at least one command for the container|flag: .*\sSee 'kubectl exec -/,
    en: 'Put `--` between the Pod and the command, as in `kubectl exec -it POD -- sh`.',
    ko: '`kubectl exec -it POD -- sh`처럼 Pod 이름과 명령 사이에 `--`를 넣으세요.',
  },
  unknownCommand: {
    message: 'unknown command "…"',
    pattern: /unknown command(?: "|:)/,
    en: 'A subcommand is misspelled or missing. The action comes first, as in `get pods`, and `--help` lists the actions.',
    ko: '하위 명령의 철자가 틀렸거나 빠졌습니다. `get pods`처럼 동작을 먼저 쓰세요. 목록은 `--help`로 볼 수 있습니다.',
  },
  unknownFlag: {
    message: 'unknown flag: …',
    pattern: /unknown (?:shorthand )?flag:/,
    en: 'This command has no such flag. A long flag begins with two hyphens, and `--help` lists the valid ones.',
    ko: '이 명령에는 없는 플래그입니다. 긴 플래그는 하이픈 2개로 시작합니다. 목록은 `--help`로 확인하세요.',
  },
  flagValue: {
    message: 'flag needs an argument',
    pattern: /flag needs an argument|invalid argument ".*" for ".*" flag/,
    en: "The flag's value is missing or has the wrong form. Write it as in `-n dev`, `--replicas=3`, or `--timeout=30s`.",
    ko: '플래그의 값이 없거나 형식이 틀렸습니다. `-n dev`, `--replicas=3`, `--timeout=30s`처럼 쓰세요.',
  },
  outputFormat: {
    message: 'unable to match a printer suitable for the output format "…"',
    pattern: /unable to match a printer/,
    en: 'After `-o`, write one of the listed formats, such as `yaml`, `json`, or `wide`.',
    ko: '`-o` 뒤에는 `yaml`, `json`, `wide` 등 메시지에 나온 형식을 쓰세요.',
  },
  jsonPath: {
    message: 'error parsing jsonpath',
    pattern: /error (?:parsing|executing) jsonpath/,
    en: "Check the brackets, and compare the path with the output of `-o json`. For example: `-o jsonpath='{.items[0].metadata.name}'`.",
    ko: "괄호의 짝을 확인하고 경로를 `-o json`의 출력과 비교하세요. 예: `-o jsonpath='{.items[0].metadata.name}'`",
  },
  path: {
    message: 'the path "…" does not exist',
    pattern: /the path ".*" does not exist|error reading \S+ no such file/,
    en: 'There is no file at this path. Check its name with `ls`, and your directory with `pwd`.',
    ko: '이 경로에는 파일이 없습니다. `ls`로 파일 이름을, `pwd`로 현재 디렉터리를 확인하세요.',
  },
  noObjects: {
    message: 'no objects passed to apply',
    pattern: /no objects passed to (?:apply|create|replace)/,
    en: 'The input contains no manifest. The file may be empty, or contain only comments.',
    ko: '입력에 매니페스트가 없습니다. 파일이 비어 있거나 주석만 있는지 확인하세요.',
  },
  kustomization: {
    message: "unable to find one of 'kustomization.yaml'",
    pattern: /unable to find one of 'kustomization\.yaml'/,
    en: '`-k` needs a directory that contains `kustomization.yaml`. For ordinary manifests, use `-f`.',
    ko: '`-k`에는 `kustomization.yaml`이 있는 디렉터리를 지정합니다. 일반 매니페스트에는 `-f`를 쓰세요.',
  },
  podOnly: {
    message: 'pods "pod" not found',
    pattern:
      /pods "(?:pods?|deploy(?:ments?)?|service|svc)" not found|POD or TYPE\/NAME is a required/,
    en: "This command takes a Pod's name without its type. For another type, use a slash, as in `deployment/web`.",
    ko: '이 명령에는 종류 없이 Pod 이름만 씁니다. 다른 종류는 `deployment/web`처럼 슬래시로 이어 쓰세요.',
  },
  containerName: {
    message: 'container … is not valid for pod …',
    pattern: /container \S+ (?:is not valid for|not found in) pod/,
    en: 'The Pod has no container with this name. `kubectl describe pod NAME` lists the names that `-c` accepts.',
    ko: 'Pod에 이런 이름의 컨테이너가 없습니다. `-c`에 쓸 이름은 `kubectl describe pod NAME`으로 확인하세요.',
  },
  notRunning: {
    message: 'container "…" in pod "…" is waiting to start',
    pattern:
      /" is waiting to start|container not found \(|because pod is not running|does not have a host assigned|in a completed pod/,
    en: 'The container is not running. To see why, read the state and the Events in `kubectl describe pod NAME`.',
    ko: '컨테이너가 실행 중이 아닙니다. `kubectl describe pod NAME`의 상태와 Events에서 이유를 확인하세요.',
  },
  previous: {
    message: 'previous terminated container "…" in pod "…" not found',
    pattern: /previous terminated container/,
    en: 'This container has no earlier run to show. Omit `--previous`.',
    ko: '이 컨테이너에는 이전 실행 기록이 없습니다. `--previous`를 빼세요.',
  },
  setImage: {
    message: 'unable to find container named "…"',
    pattern: /unable to find container named|at least one image update/,
    en: "Write `CONTAINER=IMAGE`. The container's name can differ from the Deployment's, and `kubectl get deployment -o wide` shows it.",
    ko: '`CONTAINER=IMAGE`로 쓰세요. 컨테이너 이름은 Deployment 이름과 다를 수 있으며 `kubectl get deployment -o wide`에 나옵니다.',
  },
  exposePort: {
    message: "couldn't find port via --port flag or introspection",
    pattern: /find port via --port/,
    en: 'The containers declare no port, so add one, as in `--port=80`.',
    ko: '컨테이너에 선언된 포트가 없으므로 `--port=80`처럼 직접 지정하세요.',
  },
  servicePort: {
    message: 'Service … does not have a service port …',
    pattern: /does not have a service port/,
    en: "In `LOCAL:REMOTE`, the second number must be the Service's `port`. `kubectl get service` shows it.",
    ko: '`LOCAL:REMOTE`의 두 번째 숫자는 Service의 `port`여야 합니다. `kubectl get service`로 확인하세요.',
  },
  overwrite: {
    message: "'…' already has a value (…), and --overwrite is false",
    pattern: /--overwrite is false/,
    en: 'This key is already set. Add `--overwrite` to change its value.',
    ko: '이미 값이 있는 키입니다. 값을 바꾸려면 `--overwrite`를 붙이세요.',
  },
  labelSyntax: {
    message: 'at least one label update is required',
    pattern: /at least one (?:label|annotation) update/,
    en: 'After the object, write `KEY=VALUE` to set a key, or `KEY-` to remove it.',
    ko: '오브젝트 뒤에 `KEY=VALUE`를 쓰면 설정되고 `KEY-`를 쓰면 삭제됩니다.',
  },
  taintSyntax: {
    message: 'invalid taint spec',
    pattern: /invalid taint (?:spec|effect)|at least one taint update/,
    en: 'Write a taint as `KEY=VALUE:EFFECT`. The effect is `NoSchedule`, `PreferNoSchedule`, or `NoExecute`.',
    ko: '테인트는 `KEY=VALUE:EFFECT`로 씁니다. 효과는 `NoSchedule`, `PreferNoSchedule`, `NoExecute` 중 하나입니다.',
  },
  allNamespaces: {
    message: 'a resource cannot be retrieved by name across all namespaces',
    pattern: /by name across all namespaces/,
    en: 'A name is unique only within a namespace. Replace `-A` with `-n NAMESPACE`, or omit the name.',
    ko: '이름은 네임스페이스 안에서만 고유합니다. `-A` 대신 `-n NAMESPACE`를 쓰거나 이름을 빼세요.',
  },
  otherNamespace: {
    message: 'the namespace from the provided object "…" does not match the namespace "…"',
    pattern: /namespace from the provided object/,
    en: '`-n` differs from `metadata.namespace` in the file. Remove one of them.',
    ko: '`-n`의 값이 파일의 `metadata.namespace`와 다릅니다. 둘 중 하나를 지우세요.',
  },
  noRollout: {
    message: 'pods "…" restarting is not supported',
    pattern: /restarting is not supported|no (?:\w+ viewer|rollbacker) has been implemented/,
    en: '`kubectl rollout` works on a Deployment, StatefulSet, or DaemonSet. Name the one that owns the Pod.',
    ko: '`kubectl rollout`은 Deployment, StatefulSet, DaemonSet에 씁니다. Pod를 관리하는 오브젝트를 지정하세요.',
  },
  noOperation: {
    message: 'the server could not find the requested resource',
    pattern: /the server could not find the requested resource(?! \(get pods\.metrics)/,
    en: 'This type does not support the operation, or its API is not installed. For example, you can scale a Deployment, but not a Pod.',
    ko: '이 종류가 지원하지 않는 작업이거나 설치되지 않은 API입니다. 예를 들어 `scale`은 Deployment에는 되지만 Pod에는 안 됩니다.',
  },
  revision: {
    message: 'no rollout history found',
    pattern: /no rollout history found|unable to find (?:the )?specified revision/,
    en: 'There is no such revision. `kubectl rollout history` lists them, and only a change to the Pod template adds one.',
    ko: '해당하는 리비전이 없습니다. `kubectl rollout history`로 확인하세요. 리비전은 Pod 템플릿이 바뀔 때만 생깁니다.',
  },
  json: {
    message: "invalid character '…' looking for beginning of …",
    pattern: /invalid character '.+' (?:looking for|after)|unexpected end of JSON input/,
    en: 'This is not valid JSON. Put keys in double quotes, and in a command, put the whole text in single quotes.',
    ko: 'JSON 문법 오류입니다. 키는 큰따옴표로 감싸고, 명령에 쓸 때는 전체를 작은따옴표로 감싸세요.',
  },
  drain: {
    message: 'cannot delete DaemonSet-managed Pods',
    pattern: /cannot delete (?:DaemonSet-managed Pods|Pods (?:that|with|declare|not))/,
    en: 'Add the flags that the message names. `--ignore-daemonsets` is safe, but the others delete Pods or their data for good.',
    ko: '메시지에 나온 플래그를 추가하세요. `--ignore-daemonsets`는 안전하지만, 나머지는 Pod나 데이터를 영구히 삭제합니다.',
  },
  context: {
    message: 'no context exists with the name: "…"',
    pattern: /no context exists|context ".*" does not exist|context was not found/,
    en: 'Your kubeconfig has no such context. `kubectl config get-contexts` lists the names.',
    ko: 'kubeconfig에 없는 컨텍스트입니다. `kubectl config get-contexts`로 이름을 확인하세요.',
  },
  timeout: {
    message: 'timed out waiting for the condition',
    pattern: /timed out waiting for the condition|exceeded its progress deadline/,
    isGeneral: true,
    en: 'The object did not reach the expected state in time. Run `kubectl get pods`, and describe a Pod that is not ready.',
    ko: '제한 시간 안에 원하는 상태가 되지 않았습니다. `kubectl get pods`로 준비되지 않은 Pod를 찾아 `kubectl describe`로 살펴보세요.',
  },
};
