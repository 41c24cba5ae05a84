import type { Finding, ObjectField } from '../../../protocol/problems.ts';
import type { Change, Leaf } from './changes.ts';
import { leavesOf, MAPS } from './changes.ts';

/** A problem that points at one of these names no field. */
const TOO_WIDE = /(?:^|spec|template|[cC]ontainers(?:\.\d+)?)$/;

/** What a field's value is. The first match counts, and a `text` can contain any of the others. */
const ROLES = Object.entries({
  count: /replicas$|hard\.pods$/,
  label: /(?:[lL]abels|selector)\.[^.]+$/,
  protocol: /protocol$/,
  port: /[pP]ort$|port\.(?:name|number)$|ports\.\d+\.name$/,
  text: /^(?:data|stringData)\.|(?:args|command)\.\d+$|env\.\d+\.value$/,
  path: /[pP]ath$|\.key$/,
  name: /(?<![cC]ontainers\.\d+\.)[nN]ame$/,
});

const roleOf = ({ field }: Leaf) => ROLES.find(([, pattern]) => pattern.test(field.join('.')))?.[0];

function contains({ value, field }: Leaf, word: string): boolean {
  const spaced = (text: string): string => ` ${text.match(/[a-z]+|\d+/gi)?.join(' ')} `;
  const key = MAPS.test(`${field.at(-2)}`) ? field.at(-1) : '';
  return spaced(`${key} ${String(value)}`).includes(spaced(word));
}

/** Two fields are counterparts if they had the same port, label, name, key or path, or are a count and its quota. */
function isCounterpart(change: Change, leaf: Leaf): boolean {
  const [own, other] = [roleOf(change), roleOf(leaf)];
  if (!own || !other) return false;
  if (own === 'count' || other === 'count')
    return own === other && leaf.field.length !== change.field.length;
  if (own === other && own !== 'text') return change.value === leaf.value;
  if (own === 'label' || other === 'label' || (own !== 'text' && other !== 'text')) return false;
  if (own !== 'text') return contains(leaf, String(change.value));
  return change.word ? contains(leaf, change.word) : contains(change, String(leaf.value));
}

function covers(place: ObjectField, { object, field }: ObjectField): boolean {
  const same = (step: unknown) => (step === 'stringData' ? 'data' : step);
  return (
    place.object === object &&
    !TOO_WIDE.test(place.field.join('.')) && // A step below the field is a line of its text.
    place.field.slice(0, field.length).every((step, i) => same(step) === same(field[i]))
  );
}

/**
 * Returns what a problem's line is: the changed field (or a block around it that is smaller than a
 * container), or its counterpart. The problem's own `counterparts` count only for the changed field.
 */
export function namesChange(
  problem: Finding | undefined,
  change: Change,
): 'field' | 'counterpart' | 'second place' | 'missed' {
  if (!problem) return 'missed';
  const renamed = {
    ...change,
    field: [...change.field.slice(0, -1), change.newKey ?? change.field.at(-1)!],
  };
  const isChanged = (place: ObjectField) => covers(place, change) || covers(place, renamed);
  if (isChanged(problem)) return 'field';
  if (
    leavesOf(change.application).some(
      (leaf) => covers(problem, leaf) && isCounterpart(change, leaf),
    )
  )
    return 'counterpart';
  return problem.counterparts?.some(isChanged) ? 'second place' : 'missed';
}
