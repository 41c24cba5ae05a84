import type { Effects, WrittenField } from '../../../protocol/effects.ts';
import { literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { fitsTitle, nameObjects } from './nameAction.ts';

const LABELS = 'metadata.labels.';
const SECURITY_LABEL = /^pod-security\.kubernetes\.io\/(enforce|warn)$/;
/** A `WrittenField` is cut at this length, so its last taint may be incomplete. */
const CUT_LENGTH = 80;

/** A taint, a label or a Pod Security level that was set or removed. */
interface Mark {
  readonly is: 'taint' | 'label' | 'enforce' | 'warn';
  readonly value: string;
  readonly isRemoved: boolean;
}

/** A level comes with other labels, such as its version. */
const RANKS: readonly Mark['is'][] = ['enforce', 'warn', 'taint', 'label'];

function taintMark({ before = '', after = '' }: WrittenField): Mark | undefined {
  if (Math.max(before.length, after.length) >= CUT_LENGTH) return undefined;
  const onlyIn = (one: string, other: string) =>
    one.split(' ').find((taint) => taint && !other.split(' ').includes(taint));
  const added = onlyIn(after, before);
  const value = added ?? onlyIn(before, after);
  return value ? { is: 'taint', value, isRemoved: !added } : undefined;
}

function markOf(key: string, field: WrittenField): Mark | undefined {
  const { path, before = '', after } = field;
  if (path === 'spec.taints') return taintMark(field);
  if (!path.startsWith(LABELS)) return undefined;
  const name = path.slice(LABELS.length);
  const isRemoved = after === undefined;
  const mode = key.startsWith('Namespace/') && SECURITY_LABEL.exec(name)?.[1];
  if (mode) return { is: mode as Mark['is'], value: after ?? before, isRemoved };
  const label = `${name}=${after}`;
  return { is: 'label', value: isRemoved || !fitsTitle(label) ? name : label, isRemoved };
}

/** Names a taint, a label or a Pod Security level, if an action has written nothing else; or returns ''. */
export function nameMark({ written }: Effects): string {
  const all = written
    .filter(({ isDirect }) => isDirect)
    .flatMap(({ key, fields }) => fields.map((field) => ({ key, mark: markOf(key, field) })));
  const marks = all.flatMap(({ key, mark }) => (mark ? { key, ...mark } : []));
  const [first] = marks.toSorted((a, b) => RANKS.indexOf(a.is) - RANKS.indexOf(b.is));
  if (!first || marks.length < all.length) return '';
  const { is, value, isRemoved } = first;
  const keys = marks
    .filter((one) => one.is === is && one.value === value && one.isRemoved === isRemoved)
    .map(({ key }) => key);
  const values = { objects: nameObjects(keys), count: keys.length, ...literals({ value }) };
  return translate(`proposal:${isRemoved ? 'unmarked' : 'marked'}.${is}`, values);
}
