import type { Effects, Ruling } from '../../../../protocol/effects.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';

const refusesPod = ({ outcome, rule, subject }: Ruling): boolean =>
  outcome === 'refused' &&
  (subject.attempt === 'schedule' || rule === 'budget' || rule === 'memoryLimit');

/** Returns whether an action has edited the labels or the taints that a rule compares. */
function isEditedBy({ written }: Effects, ruling: Ruling): boolean {
  const fields = written.flatMap((one) =>
    one.isDirect && one.key.startsWith('Node/') ? one.fields : [],
  );
  if (ruling.rule === 'taint') return fields.some(({ path }) => path.startsWith('spec.taints'));
  if (ruling.rule !== 'nodeSelector') return false;
  const keys = ruling.required.labels.map((label) => label.split(/[= ]/)[0]);
  return fields.some(({ name }) => keys.includes(name));
}

/**
 * Returns the refusal that the live map is about: that of the selected Pod, or else one that belongs
 * to the last action. `selected` is the key of a Pod, or ''.
 */
export function explainedRefusal(
  { effects, blocking }: RuleFacts,
  selected: string,
): Ruling | undefined {
  const own = effects?.rulings ?? [];
  const ofSelected = [...own, ...blocking].filter(({ subject }) => subject.key === selected);
  const edited = blocking.filter((ruling) => effects && isEditedBy(effects, ruling));
  return [...ofSelected, ...own, ...edited].find(refusesPod);
}
