import type { LimitMistake } from '../../../engine/apiserver/admission/limitMistakes.ts';
import type { BadField, Violation } from '../../../engine/apiserver/podsecurity/Check.ts';
import type { LevelVersion } from '../../../engine/apiserver/podsecurity/policyOf.ts';
import { levelVersionText } from '../../../engine/apiserver/podsecurity/policyOf.ts';
import type { RulingOf, SecurityViolation } from '../../../protocol/effects.ts';
import { fieldPathSteps } from '../../../protocol/fieldPathSteps.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { computedAmount, statedAmount, valueOf } from './amounts.ts';
import type { Judged } from './Judged.ts';
import { amountField, containersIn } from './Judged.ts';

type AdmissionRule = 'quota' | 'limitBound' | 'podSecurity' | 'other';

/** The part of a `Ruling` that admission decides, whoever has sent the object. */
export type Objection<Rule extends AdmissionRule = AdmissionRule> = {
  [One in Rule]: Pick<RulingOf<One>, 'rule' | 'source' | 'required' | 'found'> & {
    /** The field at fault in the refused object. It is empty if no single field is. */
    readonly field: FieldPath;
    /** The API server's words about that field. */
    readonly words: string;
  };
}[Rule];

/** Returns the objection that comes from the same rule as another. A message does not name its LimitRange. */
export function sameRule(
  { rule, source }: Objection,
  all: readonly Objection[],
): Objection | undefined {
  return all.find((one) => one.rule === rule && (source === '' || one.source === source));
}

/** A resource of a quota. `asked` is undefined if a container does not specify it. */
interface QuotaAmounts extends Readonly<Record<'name' | 'resource' | 'hard' | 'used', string>> {
  readonly asked: string | undefined;
  /** That container, if it is known. */
  readonly container?: string | undefined;
}

function quotaField(judged: Judged, { resource, asked, container }: QuotaAmounts): FieldPath {
  const [, prefix, name = resource] = /(?:^|\/)(request|limit)s\.(.+)/.exec(resource) ?? [];
  if (!prefix && !/^(?:cpu|memory|ephemeral-storage|hugepages-.+)$/.test(name)) return [];
  const of = prefix === 'limit' ? 'limit' : 'request';
  const lacking = containersIn(judged).find(
    (one) => one.resources?.[`${of}s`]?.[name] === undefined,
  );
  return amountField(judged, of, name, asked === undefined ? (container ?? lacking?.name) : '');
}

/** Leaves out the quota's users, which only a picture needs. */
export function quotaObjection(judged: Judged, amounts: QuotaAmounts): Objection<'quota'> {
  const { name, resource, hard, used, asked } = amounts;
  return {
    rule: 'quota',
    source: `ResourceQuota/${judged.object.metadata?.namespace}/${name}`,
    required: { resource, hard: statedAmount(hard) },
    found: { total: statedAmount(used), users: [], asked: asked ? statedAmount(asked) : undefined },
    field: quotaField(judged, amounts),
    words: asked
      ? `requested: ${asked}, used: ${used}, limited: ${hard}`
      : `must specify ${resource}`,
  };
}

export function limitObjection(judged: Judged, mistake: LimitMistake, source = ''): Objection {
  const { bound, per, resource, of, container, amount, value, text } = mistake;
  const difference = Math.abs(valueOf(value) - valueOf(amount));
  const isSet = value !== undefined;
  return {
    rule: 'limitBound',
    source,
    required: { bound, per, resource, of, amount: statedAmount(amount) },
    found: {
      container,
      amount: isSet ? statedAmount(value) : undefined,
      beyond: isSet ? computedAmount(difference, bound === 'ratio' ? '' : resource) : undefined,
    },
    field: amountField(judged, of, resource, container),
    words: text,
  };
}

function shown({ path, allowed, value }: BadField): SecurityViolation {
  const field = path.replace(/^.*(?:\]|securityContext|^spec)\./, '');
  const items = value === undefined ? [] : [value].flat().map(String);
  return { field, path, allowed, value: items.length > 0 ? items.join(', ') : undefined };
}

export function securityObjection(
  namespace: string,
  version: LevelVersion,
  all: readonly Violation[],
): Objection<'podSecurity'> | undefined {
  if (version.level === 'privileged' || !all[0]) return undefined;
  return {
    rule: 'podSecurity',
    source: `Namespace/${namespace}`,
    required: { level: version.level },
    found: { violations: all.map(({ field }) => shown(field)) },
    field: fieldPathSteps(all[0].field.path),
    words: `violates PodSecurity "${levelVersionText(version)}": ${all[0].reason}`,
  };
}
