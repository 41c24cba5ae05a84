import { productsOf } from '../../../engine/api/operators/productsOf.ts';
import { josa } from '../../../protocol/josa.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Finding, Worded } from '../../../protocol/problems.ts';
import type { Creator } from '../../../protocol/wouldCreate.ts';
import {
  missesSomething,
  missingKeys,
  wouldCreate,
  wouldSupply,
} from '../../../protocol/wouldCreate.ts';
import { labelTexts } from '../../read/Workload.ts';
import { GO_TO_LINE } from './actions.ts';
import type { Evidence } from './Evidence.ts';
import { code, plain } from './wording.ts';

function whatIsMissing(finding: Finding, creator: Creator): Worded {
  if (finding.selector) {
    const labels = code(labelTexts(finding.selector).join(','));
    return { en: `the Pods with ${labels}`, ko: `${labels}인 Pod` };
  }
  const { kind, name } = parseKey(missingKeys(finding).find((key) => wouldCreate(creator, key))!);
  return { en: `the ${kind} ${code(name)}`, ko: `${kind} ${code(name)}` };
}

/** Moves a problem to the first of some objects for which an operator would create what it misses. */
export function blamingCreator(finding: Finding, creators: readonly Creator[]): Finding {
  const supplying = creators.filter((one) => wouldSupply(one, finding));
  const creator = supplying.find(({ products }) => !products?.isGuessed) ?? supplying[0];
  if (!creator) return finding;
  const { kind, namespace, name, products } = creator;
  const [what, source] = [whatIsMissing(finding, creator), plain(`${kind} ${name}`)];
  const says = {
    en: `**An operator would ${products?.isGuessed ? 'probably ' : ''}create ${what.en} for the ${source}.** Operators are not simulated, so create a substitute to try the rest.`,
    ko: josa(
      `**${what.ko}[은/는] 오퍼레이터가 ${source}[을/를] 보고 만드는 ${products?.isGuessed ? '것으로 보입니다' : '것입니다'}.** 오퍼레이터는 시뮬레이션하지 않으므로, 나머지를 시험하려면 대신할 것을 직접 만드세요.`,
    ),
  };
  const { selector, value: _, caveat: __, ...rest } = finding;
  return {
    ...rest,
    ...GO_TO_LINE,
    // For a Service, these were the workload and the Pods that might be meant.
    ...(selector && finding.other !== '' && { other: '', pods: [] }),
    object: [kind, namespace, name].filter(Boolean).join('/'),
    field: [],
    says,
    counterparts: [{ object: finding.object, field: finding.field }],
  };
}

/** The objects that the asker could not apply. */
export interface Skipped {
  readonly skipped?: readonly Creator[];
}

/** Returns a function that words a problem by a skipped object. It stays in its place, since that object cannot be shown. */
export function explainedBy({ skipped = [] }: Skipped) {
  return (finding: Finding): Finding => {
    const { says } = blamingCreator(finding, skipped);
    return says === finding.says ? finding : { ...finding, ...GO_TO_LINE, says };
  };
}

/**
 * Moves a problem to the stored object whose operator would end it. An Ingress that asks for its
 * own certificate has none, because it works with the default one. On a real cluster the operator
 * should have done its work.
 */
export function withOperators(evidence: Evidence, finding: Finding): Finding | undefined {
  if (evidence.isReal || !missesSomething(finding)) return finding;
  const homes = [finding.object, ...missingKeys(finding)].map((key) => parseKey(key).namespace);
  const creators = [...new Set([...homes, ''])]
    .flatMap((namespace) => evidence.tagged(`creates ${namespace}`))
    .map((object) => {
      const { kind = '', metadata: { namespace = '', name = '' } = {} } = object;
      return { kind, namespace, name, products: productsOf(object) };
    });
  const moved = blamingCreator(finding, creators);
  const isAskedFor = moved !== finding && moved.object.startsWith('Ingress/');
  return isAskedFor && finding.id === 'certificate-missing' ? undefined : moved;
}
