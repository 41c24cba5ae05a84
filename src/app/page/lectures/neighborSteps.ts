import type { OutlineEntry } from '../../../course/lessons/lecture/outline.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import { pictureName } from '../pictures/pictureTable.ts';

/** All of them are read before the first is shown, which must not take long. */
const NEIGHBORS_MAX = 6;

/** Returns a step's picture, unless cards or choices take a part of its room. */
function plainPicture({ step }: OutlineEntry) {
  return 'view' in step && step.kind !== 'question' && !step.output && !step.yaml
    ? step
    : undefined;
}

/** The objects of one application, such as a Service and its Deployment, usually have one name. */
const focusedNames = ({ focus }: ViewFields): string[] =>
  focus?.map((key) => parseKey(key).fullName) ?? [''];

function continues(entry: OutlineEntry | undefined, next: OutlineEntry | undefined): boolean {
  if (!entry || entry.chapter !== next?.chapter || entry.index > next.index) return false;
  const [one, other] = [plainPicture(entry), plainPicture(next)];
  if (!one || !other || pictureName(one) !== pictureName(other)) return false;
  const isAlike = Boolean(one.stop) === Boolean(other.stop);
  return isAlike && focusedNames(one).some((name) => focusedNames(other).includes(name));
}

/** Returns the consecutive steps, including `own`, that show the same picture of one run. Each of them gets the same list. */
export function neighborSteps(
  outline: readonly OutlineEntry[],
  own: OutlineEntry,
): readonly OutlineEntry[] {
  const index = outline.indexOf(own);
  let [first, last] = [index, index];
  while (continues(outline[first - 1], outline[first])) first--;
  while (continues(outline[last], outline[last + 1])) last++;
  const from = index - ((index - first) % NEIGHBORS_MAX);
  return outline.slice(from, Math.min(last + 1, from + NEIGHBORS_MAX));
}
