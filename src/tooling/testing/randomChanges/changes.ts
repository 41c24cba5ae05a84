import { Prng } from '../../../engine/sim/Prng.ts';
import type { FieldPath, ObjectField } from '../../../protocol/problems.ts';
import type { Application, Manifest } from './applications.ts';
import { APPLICATIONS } from './applications.ts';

/** A field without fields of its own. */
export interface Leaf extends ObjectField {
  readonly value: unknown;
}

/** One field with another value or key, or removed. */
export interface Change extends Leaf {
  readonly application: Application;
  /** The word that has changed, if it is only a part of the value or is the key. */
  readonly word?: string;
  readonly newKey?: string;
  readonly newValue: unknown;
}

const CHOICES = [
  ['TCP', 'UDP'],
  ['HTTP', 'HTTPS'],
  ['IfNotPresent', 'Never', 'Always'],
  ['ClusterFirst', 'Default'],
  ['ReadWriteOnce', 'ReadWriteMany', 'ReadOnlyMany'],
  ['Recreate', 'RollingUpdate'],
  ['ImplementationSpecific', 'Prefix'],
  ['PathPrefix', 'Exact'],
  ['Cluster', 'Local'],
  ['Local', 'Cluster'],
  ['In', 'NotIn'],
  ['NoSchedule', 'NoExecute'],
];

/** The maps whose keys the author chooses. */
export const MAPS = /^(?:data|stringData|labels|matchLabels|selector|nodeSelector|annotations)$/;

/** Returns the key by which problems name an object. */
export const manifestKey = ({ kind, metadata }: Manifest): string =>
  `${kind}/${kind.endsWith('Configuration') ? '' : 'default/'}${metadata.name}`;

/** Returns every field of an application. */
export function leavesOf({ objects }: Application): readonly Leaf[] {
  const below = (object: string, field: FieldPath, value: unknown): readonly Leaf[] => {
    const entries = typeof value === 'object' ? Object.entries(value!) : [];
    if (entries.length === 0) return [{ object, field, value }];
    return entries.flatMap(([key, inner]) =>
      below(object, [...field, Array.isArray(value) ? Number(key) : key], inner),
    );
  };
  return objects.flatMap((o) => below(manifestKey(o), [], o));
}

function draw(leaf: Leaf, prng: Prng): Pick<Change, 'word' | 'newKey' | 'newValue'> {
  const { field, value } = leaf;
  const one = <T>(choices: readonly T[]): T => choices[prng.int(choices.length)]!;
  const otherNumber = (n: number) => one([n + 1, n * 10, Math.floor(n / 10)]);
  const mistype = (text: string) => {
    const match = one<RegExpExecArray | undefined>([...text.matchAll(/[a-z]+|\d+/gi)]);
    const [word, index] = match ? [match[0], match.index] : ['', text.length];
    const typed = /\d/.test(word)
      ? otherNumber(Number(word))
      : one([`${word}s`, word.slice(0, -1) || 'x']);
    return { word, text: text.slice(0, index) + typed + text.slice(index + word.length) };
  };
  const way = prng.int(4);
  if (way === 0 || typeof value === 'object') return { newValue: undefined };
  if (way === 1 && MAPS.test(`${field.at(-2)}`))
    return { word: `${field.at(-1)}`, newKey: mistype(`${field.at(-1)}`).text, newValue: value };
  if (typeof value !== 'string')
    return { newValue: typeof value === 'number' ? otherNumber(value) : !value };
  const choices = CHOICES.find(([first]) => first === value);
  if (choices) return { newValue: one(choices.slice(1)) };
  const { word, text } = mistype(value);
  return { word, newValue: text };
}

/** Returns a line that identifies a change. */
export function changeText({ application, object, field, newKey, newValue }: Change): string {
  const result = newKey ? `renamed to ${newKey}` : (JSON.stringify(newValue) ?? 'removed');
  return `${application.name}: ${object.replace('/default', '')} ${field.join('.')} ${result}`;
}

/** Returns the distinct changes among some draws. Every field of every application is equally likely. */
export function drawChanges(
  seed: number,
  draws: number,
  applications = APPLICATIONS,
): readonly Change[] {
  const prng = new Prng(seed);
  const leaves = applications.flatMap((application) =>
    leavesOf(application)
      .filter(
        ({ object, field }) => application.fields?.test(`${object} ${field.join('.')}`) ?? true,
      )
      .map((leaf) => ({ ...leaf, application })),
  );
  const all = Array.from({ length: draws }, () => {
    const leaf = leaves[prng.int(leaves.length)]!;
    return { ...leaf, ...draw(leaf, prng) };
  });
  return [...new Map(all.map((change) => [changeText(change), change])).values()];
}

/** Returns the objects of an application after a change. */
export function changedObjects({
  application,
  object,
  field,
  newKey,
  newValue,
}: Change): readonly Manifest[] {
  const objects = structuredClone(application.objects);
  type Parent = Record<string | number, unknown>;
  const root: unknown = objects.find((o) => manifestKey(o) === object);
  const parent = field.slice(0, -1).reduce((o, step) => o[step] as Parent, root as Parent);
  const last = field.at(-1)!;
  if (Array.isArray(parent) && newValue === undefined) parent.splice(Number(last), 1);
  else Object.assign(parent, { [last]: undefined }, { [newKey ?? last]: newValue });
  return objects;
}
