import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { literal, literals } from '../../../../protocol/markup.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { translate } from '../../../base/kit/translate.ts';
import { nameObjects } from '../../lastAction/nameAction.ts';
import type { Action } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { podOf, workloadIn } from '../../lastAction/readDetails.ts';

/** More nodes or zones would not fit on a slide. */
const DOMAINS_MAX = 6;

/** Returns how a Pod asks to be placed, if the scheduler's rulings do not cover that. */
export function placementOf({ spec }: Pod) {
  const { podAntiAffinity, podAffinity, nodeAffinity } = spec?.affinity ?? {};
  if (spec?.topologySpreadConstraints?.length) return 'spread';
  if (podAntiAffinity) return 'apart';
  if (podAffinity) return 'together';
  return nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ? 'preferred' : undefined;
}

/** Says where the Pods of a workload with affinity or a spread constraint are; or ''. */
export function describePlacement(key: string, details: Details): string {
  const pod = podOf(key, details);
  const placement = pod && placementOf(pod);
  if (!placement) return '';
  const chosen = pod.spec?.nodeName;
  if (key.startsWith('Pod/')) {
    const values = { pod: nameObjects([key]), node: nameObjects([`Node/${chosen}`]) };
    return chosen && placement !== 'spread' ? translate('proposal:placement.pod', values) : '';
  }
  const { topologyKey = '', maxSkew: skew } = pod.spec?.topologySpreadConstraints?.[0] ?? {};
  const domains = (workloadIn(details.application, key)?.pods ?? [])
    .filter((one) => one.node && one.class !== 'leaving')
    .map(({ node }) => details.nodes.get(`Node/${node}`)?.metadata?.labels?.[topologyKey] ?? node);
  const counts = [...groupedBy(domains.sort(), (name) => name)].map(
    ([name, { length }]) => `\`${literal(name)}\` (${length})`,
  );
  if (counts.length === 0 || counts.length > DOMAINS_MAX) return '';
  const values = { workload: nameObjects([key]), skew, counts: counts.join(', ') };
  return translate(`proposal:placement.${placement}`, values);
}

/** Says which Pods keep a Pod off every node, if its only anti-affinity rule selects them by labels; or ''. */
export function describeAvoided({ effects }: Action, { pods }: Details): string {
  const [first] = effects?.rulings ?? [];
  if (first?.rule !== 'other' || first.found.podRule !== 'antiAffinity') return '';
  const { podAntiAffinity } = pods.get(first.subject.key)?.spec?.affinity ?? {};
  const [term, ...others] = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const { matchLabels = {}, matchExpressions = [] } = term?.labelSelector ?? {};
  const labels = Object.entries(matchLabels).map(([name, value]) => `${name}=${value}`);
  if (labels.length === 0 || matchExpressions.length + others.length > 0) return '';
  const domain = term?.topologyKey;
  const values = literals({ labels: labels.join(', '), domain });
  const scope = domain === 'kubernetes.io/hostname' ? 'node' : 'domain';
  return translate(`proposal:avoided.${scope}`, values);
}
