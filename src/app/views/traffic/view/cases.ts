import type { Target } from '../../../../protocol/parties.ts';
import { CASE_LABEL, CASE_OF_LABEL, caseName } from '../../../../protocol/parties.ts';
import type { Manifest } from './manifests.ts';
import { BACKENDS, backends, denyIngress, HTTP, idlePod, spread } from './manifests.ts';

/** What a case adds. No case changes an object of the user: each calls a Service of its own. */
interface Addition {
  /** Fields of that Service's `spec`. With a `type`, the client is outside. */
  readonly spec?: Readonly<Record<string, string>>;
  /** Number of backends of its own. Without it, the Service selects the user's Pods. */
  readonly pods?: number;
}

const ADDITIONS = {
  refuse: { pods: BACKENDS },
  policy: { pods: BACKENDS },
  affinity: { spec: { sessionAffinity: 'ClientIP' } },
  empty: { pods: 0 },
  headless: { spec: { clusterIP: 'None' } },
  many: { pods: 40 },
  nodeport: { spec: { type: 'NodePort' } },
  'nodeport-local': { spec: { type: 'NodePort', externalTrafficPolicy: 'Local' } },
  balancer: { spec: { type: 'LoadBalancer' } },
  'balancer-local': { spec: { type: 'LoadBalancer', externalTrafficPolicy: 'Local' } },
} satisfies Readonly<Record<string, Addition>>;

/** A case that adds objects. */
export type AddingCase = keyof typeof ADDITIONS;

/** `new` and `again` call the user's own Service. */
export type CaseId = 'new' | 'again' | AddingCase;

/** The cases in the order of their menu. */
export const CASES: readonly CaseId[] = [
  'new',
  'again',
  ...(Object.keys(ADDITIONS) as AddingCase[]),
];

/** Returns whether a case adds objects. */
export function adds(id: string): id is AddingCase {
  return Object.hasOwn(ADDITIONS, id);
}

/** Returns whether the client of a case is outside of the cluster. */
export function isFromOutside(id: string): boolean {
  return adds(id) && (ADDITIONS[id] as Addition).spec?.['type'] !== undefined;
}

/** Returns whether a case adds Pods. */
export function hasOwnPods(id: AddingCase): boolean {
  return ((ADDITIONS[id] as Addition).pods ?? 0) > 0;
}

/** The objects of a case. `owned` are deleted with `service`. */
export interface CaseObjects {
  readonly service: Manifest;
  readonly owned: readonly Manifest[];
  /** Number of endpoints that become ready. */
  readonly ready: number;
}

function ownedBy(id: AddingCase, name: string, pods: number): readonly Manifest[] {
  const labels = { [CASE_LABEL]: name };
  if (id === 'refuse') {
    // Without a readiness probe, a Pod that listens on no port is an endpoint too.
    const metadata = { generateName: `${name}-`, labels };
    const spec = { ...idlePod('closed'), ...spread(labels) };
    return [backends(name, labels, pods - 1), { apiVersion: 'v1', kind: 'Pod', metadata, spec }];
  }

  return [
    ...(pods > 0 ? [backends(name, labels, pods)] : []),
    ...(id === 'policy' ? [denyIngress(name, labels)] : []),
  ];
}

/** Returns the objects that a case adds beside a user's Service. */
export function caseObjects(id: AddingCase, beside: Target): CaseObjects {
  const name = caseName(beside.name, id);
  const { spec, pods = beside.selector ? undefined : BACKENDS }: Addition = ADDITIONS[id];
  const { selector, port, targetPort } = beside;
  const endpoints =
    pods === undefined
      ? { selector, ports: [{ port, targetPort }] }
      : { selector: { [CASE_LABEL]: name }, ports: [HTTP] };
  return {
    service: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, labels: { [CASE_LABEL]: id, [CASE_OF_LABEL]: beside.name } },
      spec: { ...endpoints, ...spec },
    },
    owned: ownedBy(id, name, pods ?? 0),
    ready: pods ?? beside.ready,
  };
}
