import { literals } from '../../../protocol/markup.ts';
import type { Finding, ProblemId } from '../../../protocol/problems.ts';
import { translate } from '../../base/kit/translate.ts';
import { nameObjects } from './nameAction.ts';

/** The problems that a class causes on purpose, with the key of their title. */
const TITLES = {
  'image-not-found': 'noImage',
  'out-of-memory': 'outOfMemory',
  'liveness-restarts': 'liveness',
  'startup-probe-restarts': 'startup',
  'container-crashes': 'crashes',
  'container-cannot-start': 'cannotStart',
  'init-container-fails': 'initFails',
  'job-failed': 'fails',
  'readiness-fails': 'readiness',
  'rollout-stuck': 'stuck',
  'env-outdated': 'outdated',
  'no-node-fits': 'noNode',
  'quota-exceeded': 'cannotCreate',
  'pods-refused': 'cannotCreate',
  'service-account-missing': 'cannotCreate',
  'config-missing': 'noConfig',
  'config-key-missing': 'noConfig',
  'claim-missing': 'noVolume',
  'volume-cannot-mount': 'noVolume',
  'disk-multi-attach': 'noVolume',
  'disk-on-dead-node': 'noVolume',
  'selector-matches-nothing': 'selectsNothing',
  'selector-other-namespace': 'selectsNothing',
  'service-no-endpoints': 'noPods',
  'target-port-closed': 'wrongPort',
  'target-port-name-missing': 'wrongPort',
  'name-not-resolved': 'unresolved',
  'policy-drops-call': 'dropped',
  'policy-drops-dns': 'dropped',
  'policy-drops-proxy': 'dropped',
  'ingress-no-controller': 'noController',
  'gateway-no-controller': 'noController',
  'ingress-service-missing': 'noBackend',
  'ingress-port-missing': 'noBackend',
  'route-backend-missing': 'noBackend',
  'hpa-no-metrics-server': 'noMetrics',
  'node-pressure': 'pressure',
  'finalizer-holds': 'finalizer',
} as const satisfies Partial<Record<ProblemId, string>>;

const hasTitle = (id: ProblemId): id is keyof typeof TITLES => id in TITLES;

/** Returns the title of a slide about a problem. Its sentence, which has the details, is the slide's text. */
export function nameProblem({ id, at, object, component }: Finding): string {
  if (component) {
    const [node, name] = at.split('/');
    return translate('proposal:result.component', literals({ node, name }));
  }
  const title = hasTitle(id) ? TITLES[id] : 'problem';
  // These are drawn at a route or a workload, but are about the object that has the field.
  const key = ['dropped', 'noBackend', 'noMetrics', 'finalizer', 'problem'].includes(title)
    ? object
    : at;
  return translate(`proposal:result.${title}`, { objects: nameObjects([key]) });
}
