import { isWorkload, templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { shellWord } from '../../../engine/shell/text/quoting.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Finding, ProblemId } from '../../../protocol/problems.ts';
import type { Stored } from '../../read/ObjectSource.ts';

/** What shows a symptom: `describe` of the Pods, their log, and so on. */
type Output =
  | 'pods'
  | 'log'
  | 'lastLog'
  | 'events'
  | 'endpoints'
  | 'rollout'
  | 'images'
  | 'finalizers';

/** The others show in `kubectl describe` of their Pods, or of the object that has the mark. */
const SHOWN_BY: Readonly<Partial<Record<ProblemId, Output>>> = {
  'selector-matches-nothing': 'endpoints',
  'selector-other-namespace': 'endpoints',
  'target-port-name-missing': 'endpoints',
  'endpoint-refuses': 'endpoints',
  'service-account-missing': 'events',
  'quota-exceeded': 'events',
  'pods-refused': 'events',
  'webhook-fails': 'events',
  'data-locked': 'log',
  'init-container-fails': 'lastLog',
  'container-crashes': 'lastLog',
  'job-failed': 'log',
  'rollout-stuck': 'rollout',
  'one-tag-two-images': 'images',
  'policy-drops-dns': 'log',
  'name-not-resolved': 'log',
  'service-port-missing': 'log',
  'policy-drops-call': 'log',
  'access-denied': 'log',
  'login-fails': 'log',
  'finalizer-holds': 'finalizers',
};

/** Returns a kubectl command in the Namespace of an object. `rest` follows `--`. */
export function kubectlFor(key: string, words: string, rest = ''): string {
  const { namespace } = parseKey(key);
  const place = namespace && namespace !== 'default' ? ` -n ${namespace}` : '';
  return `kubectl ${words}${place}${rest && ` -- ${rest}`}`;
}

/** Returns an object as kubectl names it: `deployment/web`. */
export function kubectlName(key: string): string {
  const { kind, name } = parseKey(key);
  return shellWord(`${kind.toLowerCase()}/${name}`);
}

/** Pods have other names on another cluster, so their labels select them. */
function podsOf(workload: Stored | undefined): string | undefined {
  if (!workload || !isWorkload(workload)) return undefined;
  const { kind, metadata } = workload;
  if (kind === 'Pod') return metadata?.name;
  if (kind === 'Job') return `-l job-name=${metadata?.name}`;
  const { spec } = workload as { spec?: { selector?: { matchLabels?: object } } };
  const labels = Object.entries(
    spec?.selector?.matchLabels ?? templateOf(workload)?.metadata?.labels ?? {},
  );
  return labels.length > 0 ? `-l ${labels.map((pair) => pair.join('=')).join(',')}` : undefined;
}

/** Returns the command that reveals a problem on a real cluster. `subject` is the object at its mark. */
export function symptomOf(
  { id, at, object, remedy, pods: shown }: Finding,
  subject: Stored | undefined,
): string {
  const key = subject ? at : object;
  const [name, pods] = [kubectlName(key), podsOf(subject)];
  const container = remedy.do === 'logs' ? `-c ${remedy.container}` : '--all-containers';
  const commands: Readonly<Record<Output, string | undefined>> = {
    pods: pods && shown.length > 0 ? `describe pod ${pods}` : undefined,
    log: pods && `logs ${pods} ${container}`,
    lastLog: pods && `logs ${pods} ${container} --previous`,
    events: 'get events --field-selector reason=FailedCreate',
    endpoints: `get endpointslices -l kubernetes.io/service-name=${parseKey(key).name}`,
    rollout: `rollout status ${name} --timeout=10s`,
    images: pods && `get pod ${pods} -o jsonpath='{..imageID}'`,
    finalizers: `get ${name} -o jsonpath='{.metadata.finalizers}'`,
  };
  return kubectlFor(key, commands[SHOWN_BY[id] ?? 'pods'] ?? `describe ${name}`);
}
