import type { PodTemplate } from '../../../engine/api/helpers/podTemplate.ts';
import type { BadField } from '../../../engine/apiserver/podsecurity/Check.ts';
import type { SecurityPolicy } from '../../../engine/apiserver/podsecurity/policyOf.ts';
import { policyOf } from '../../../engine/apiserver/podsecurity/policyOf.ts';
import { detailOf, violationsOf } from '../../../engine/apiserver/podsecurity/violationsOf.ts';
import type { SecurityViolation, StandingRule } from '../../../protocol/effects.ts';
import type { Objection } from './Objection.ts';
import type { Snapshot } from './Snapshot.ts';

type Mode = 'enforce' | 'warn';

function configOf({ cluster }: Snapshot) {
  return cluster.apiServers.find((server) => server.up)?.apiServer.env.settings?.podSecurity;
}

function policyIn(objects: Snapshot, namespace: string): SecurityPolicy {
  const config = configOf(objects);
  if (config?.namespaces.includes(namespace)) return policyOf(undefined);
  return policyOf(objects.get('namespaces', namespace)?.metadata?.labels, config?.defaults);
}

function shown({ path, allowed, value }: BadField): SecurityViolation {
  const field = path.replace(/^.*(?:\]|securityContext|^spec)\./, '');
  const items = value === undefined ? [] : [value].flat().map(String);
  return { field, path, allowed, value: items.length > 0 ? items.join(', ') : undefined };
}

/** Returns what a Namespace's level has against a Pod or a template. */
export function securityObjection(
  objects: Snapshot,
  namespace: string,
  { metadata = {}, spec = {} }: PodTemplate,
  mode: Mode,
): Objection<'podSecurity'> | undefined {
  const version = policyIn(objects, namespace)[mode];
  const { level } = version;
  if (level === 'privileged') return undefined;
  if (configOf(objects)?.runtimeClasses.includes(spec.runtimeClassName ?? '')) return undefined;
  const all = violationsOf(version, metadata, spec);
  if (all.length === 0) return undefined;
  return {
    rule: 'podSecurity',
    source: `Namespace/${namespace}`,
    required: { level },
    found: { violations: all.map(({ field }) => shown(field)) },
    words: detailOf(all),
  };
}

/** Returns the level of a Namespace, unless it allows everything. */
export function standingLevel(objects: Snapshot, namespace: string): StandingRule[] {
  const policy = policyIn(objects, namespace);
  const mode = policy.enforce.level === 'privileged' ? 'warn' : 'enforce';
  const { level } = policy[mode];
  const key = `Namespace/${namespace}`;
  return level === 'privileged'
    ? []
    : [{ rule: 'podSecurity', source: key, place: key, mode, level }];
}
