import type { Container } from '../../api/core/pod/containerFields.ts';
import type { LimitRange } from '../../api/core/limitrange/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { forbiddenBy } from '../status.ts';
import type { Environment } from '../Task.ts';
import type { AdmissionPlugin } from './Admission.ts';
import type { Attributes } from './Attributes.ts';
import { Refusal } from './Admission.ts';
import { claimMistakes, podMistakes } from './limitMistakes.ts';
import { newPodOf } from './pods.ts';

type Quantities = Readonly<Record<string, string>>;

/** Marks a Pod that has got defaults. */
export const DEFAULTS_ANNOTATION = 'kubernetes.io/limit-ranger';

function rangesOf(namespace: string, env: Environment): readonly LimitRange[] {
  return env.list('limitranges', namespace) as readonly LimitRange[];
}

function missing(defaults: Quantities, own: Quantities | undefined): readonly string[] {
  return Object.keys(defaults)
    .filter((k) => own?.[k] === undefined)
    .sort();
}

/** Applies a range's defaults to a container and describes them in `notes`. */
function filled(
  c: Container,
  request: Quantities,
  limit: Quantities,
  { type, notes }: { readonly type: string; readonly notes: string[] },
) {
  const { requests, limits } = c.resources ?? {};
  const r = missing(request, requests);
  const l = missing(limit, limits);
  if (r.length > 0) notes.push(`${r.join(', ')} request for ${type} ${c.name}`);
  if (l.length > 0) notes.push(`${l.join(', ')} limit for ${type} ${c.name}`);
  if (r.length === 0 && l.length === 0) return c;
  const resources = {
    ...c.resources,
    ...(l.length > 0 || limits ? { limits: { ...limit, ...limits } } : {}),
    ...(r.length > 0 || requests ? { requests: { ...request, ...requests } } : {}),
  };
  return { ...c, resources };
}

/** Returns a Pod with the defaults of a range. Models: PodMutateLimitFunc */
export function withDefaults(pod: Pod, range: LimitRange): Pod {
  let request: Quantities = {};
  let limit: Quantities = {};
  for (const i of range.spec?.limits ?? []) {
    if (i.type !== 'Container') continue;
    request = { ...request, ...i.defaultRequest };
    limit = { ...limit, ...i.default };
  }
  const notes: string[] = [];
  const { containers, initContainers } = pod.spec ?? {};
  const main = (containers ?? []).map((c) =>
    filled(c, request, limit, { type: 'container', notes }),
  );
  const init = initContainers?.map((c) =>
    filled(c, request, limit, { type: 'init container', notes }),
  );
  if (notes.length === 0) return pod;
  const note = `LimitRanger plugin set: ${notes.join('; ')}`;
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      annotations: { ...pod.metadata?.annotations, [DEFAULTS_ANNOTATION]: note },
    },
    spec: { ...pod.spec, containers: main, ...(init ? { initContainers: init } : {}) },
  };
}

function isLooked(a: Attributes): boolean {
  // A claim that is being deleted must be able to lose its finalizers, whatever its size.
  if (a.operation === 'DELETE' || a.old?.metadata?.deletionTimestamp) return false;
  if (a.kind.kind === 'PersistentVolumeClaim') return a.subresource === '';
  return a.subresource === 'resize' || (a.subresource === '' && a.operation === 'CREATE');
}

/**
 * Applies the defaults and bounds of a namespace's LimitRanges to Pods and claims.
 * Models: plugin/pkg/admission/limitranger
 */
export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  kinds: ['Pod', 'PersistentVolumeClaim'],
  admit(a, env) {
    const pod = newPodOf(a);
    if (!pod) return a.object;
    return rangesOf(a.namespace, env).reduce(withDefaults, pod);
  },
  validate(a, env) {
    if (!isLooked(a)) return undefined;
    for (const range of rangesOf(a.namespace, env)) {
      const pod = a.kind.kind === 'Pod';
      const all = pod ? podMistakes(a.object as Pod, range) : claimMistakes(a.object!, range);
      const texts = [...new Set(all.map(({ text }) => text))];
      if (texts.length === 0) continue;
      const why = texts.length === 1 ? texts[0]! : `[${texts.join(', ')}]`;
      return new Refusal(forbiddenBy(a.kind, a.name, why));
    }
    return undefined;
  },
};
