import type { ErrorTable } from './KnownError.ts';

/** Errors of Helm. */
export const HELM_ERRORS: ErrorTable = {
  releaseName: {
    message: 'must either provide a name or specify --generate-name',
    pattern: /must either provide a name|"helm [\w ]+" requires (?:at least )?\d+ arg/,
    en: "Check the arguments. The release's name comes before the chart, as in `helm install web ./chart`.",
    ko: '인자를 확인하세요. `helm install web ./chart`처럼 릴리스 이름을 차트보다 먼저 씁니다.',
  },
  releaseTaken: {
    message: 'cannot reuse a name that is still in use',
    pattern: /cannot re-?use a name/,
    en: 'A release with this name exists. Change it with `helm upgrade`, or choose another name.',
    ko: '같은 이름의 릴리스가 이미 있습니다. `helm upgrade`로 변경하거나 다른 이름을 쓰세요.',
  },
  noRelease: {
    message: 'release: not found',
    pattern: /release: not found/,
    en: 'This namespace has no such release or revision. Find the release with `helm list -A`, and add `-n NAMESPACE`.',
    ko: '이 네임스페이스에 없는 릴리스나 리비전입니다. `helm list -A`로 찾은 뒤 `-n NAMESPACE`를 붙이세요.',
  },
  notInstalled: {
    message: '"…" has no deployed releases',
    pattern: /has no deployed releases/,
    en: 'There is nothing to upgrade. Check the name and the namespace, or use `helm upgrade --install`.',
    ko: '업그레이드할 릴리스가 없습니다. 이름과 네임스페이스를 확인하거나 `helm upgrade --install`을 쓰세요.',
  },
  repository: {
    message: 'repo … not found',
    pattern: /: repo \S+ not found|no repositories (?:found|configured|to show)|no repo named/,
    en: 'Add the repository first, with `helm repo add NAME URL`. The path of a local chart begins with `./`.',
    ko: '먼저 `helm repo add NAME URL`로 저장소를 추가하세요. 로컬 차트의 경로는 `./`로 시작합니다.',
  },
  chartPath: {
    message: 'path "…" not found',
    pattern:
      /path ".*" not found|form of repo_name|unable to detect chart|Chart\.yaml file is missing/,
    en: 'Name a directory that contains `Chart.yaml`, as in `./chart`, or a chart in a repository, as in `REPO/CHART`.',
    ko: '`./chart`처럼 `Chart.yaml`이 있는 디렉터리를 지정하거나, `REPO/CHART`처럼 저장소의 차트를 지정하세요.',
  },
  setSyntax: {
    message: 'failed parsing --set data',
    pattern: /failed parsing --set/,
    en: 'Write `--set KEY=VALUE`, without spaces around the equals sign. A comma in a value needs a backslash before it.',
    ko: '등호 앞뒤에 공백 없이 `--set KEY=VALUE`로 쓰세요. 값에 들어가는 쉼표 앞에는 백슬래시를 붙입니다.',
  },
  ownership: {
    message: 'exists and cannot be imported into the current release',
    pattern: /cannot be imported into the current release|invalid ownership metadata/,
    en: 'An object with this name exists, but belongs to something else. Delete it, or use another release name or namespace.',
    ko: '이 릴리스가 만들지 않은 같은 이름의 오브젝트가 있습니다. 그것을 지우거나 릴리스 이름 또는 네임스페이스를 바꾸세요.',
  },
  fieldConflict: {
    message: 'conflict occurred while applying object',
    pattern: /conflict occurred while applying object/,
    en: 'Another tool, such as kubectl, has changed these fields. To overwrite its changes, add `--force-conflicts`. For a rollback, also name the revision.',
    ko: 'kubectl 같은 다른 도구가 이 필드를 바꿨습니다. 덮어쓰려면 `--force-conflicts`를 붙이세요. 롤백이라면 리비전 번호도 지정하세요.',
  },
  nilValue: {
    message: 'nil pointer evaluating interface {}',
    pattern: /nil pointer evaluating/,
    en: 'The template reads a key below a value that is not set. Compare the path in the message with `values.yaml`.',
    ko: '템플릿이 설정되지 않은 값의 하위 키를 읽습니다. 메시지에 나온 경로를 `values.yaml`과 비교하세요.',
  },
  templateSyntax: {
    message: 'parse error at (…)',
    pattern: /parse error at \(/,
    en: 'Check the template near this line. `.Values` begins with a dot, and each `if`, `range`, and `with` needs an `end`.',
    ko: '템플릿의 이 줄 근처를 확인하세요. `.Values`는 점으로 시작하고, `if`, `range`, `with`마다 `end`가 필요합니다.',
  },
  renderedYaml: {
    message: 'YAML parse error on …',
    pattern: /YAML parse error on /,
    en: 'The template produces invalid YAML, often through wrong indentation. Run `helm template --debug` to see its output.',
    ko: '템플릿의 결과가 올바른 YAML이 아닙니다. 들여쓰기가 흔한 원인이며, `helm template --debug`로 결과를 볼 수 있습니다.',
  },
  dependencies: {
    message: 'found in Chart.yaml, but missing in charts/ directory',
    pattern: /but missing in charts\//,
    en: 'The chart needs other charts. Fetch them with `helm dependency update CHART`.',
    ko: '이 차트에는 다른 차트가 필요합니다. `helm dependency update CHART`로 받아 오세요.',
  },
};
