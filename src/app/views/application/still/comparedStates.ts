import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { NO_RULES } from '../../../base/stores/RuleFacts.ts';
import type { Comparison } from '../diagram/changes/changesBetween.ts';
import { workloadsOf } from '../diagram/changes/withGonePods.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import type { DiagramFields } from './traits.ts';

/** The view `service` reads only one Service, so what another picture has besides is not gone. */
const partOf = ({ service }: ApplicationFacts): string | undefined =>
  service?.namespaces[0]?.services[0]?.key;

/** Returns whether most workloads have been exchanged for others, as when a lecture turns to a new example. */
function isOtherExample(own: ApplicationFacts, other: ApplicationFacts): boolean {
  const [now, was] = [own, other].map(({ application }) =>
    workloadsOf(application).map(({ uid }) => uid),
  ) as [string[], string[]];
  const kept = now.filter((uid) => was.includes(uid)).length;
  const [added, gone] = [now.length - kept, was.length - kept];
  return added > 0 && gone > 0 && kept < added + gone;
}

/** The previous slide's request would bring its route onto this one, and its problems and rules would undo a focus. */
function withoutSubject(facts: ApplicationFacts, hasFocus: boolean): ApplicationFacts {
  const rest = { ...facts, journey: undefined };
  return hasFocus ? { ...rest, problems: [], rules: { ...NO_RULES, isFresh: false } } : rest;
}

/** Returns a picture's facts and those that it is compared with, in order. */
export function comparedStates(
  own: ApplicationFacts,
  other: ApplicationFacts | undefined,
  {
    side,
    isAlone,
    picture,
  }: Pick<DrawingProps<unknown, DiagramFields>, 'side' | 'isAlone' | 'picture'>,
): { states: readonly ApplicationFacts[]; of: Comparison['of'] } {
  if (!other || partOf(own) !== partOf(other) || (isAlone && isOtherExample(own, other)))
    return { states: [own], of: 'moments' };
  const isFirst = side === undefined ? !isAlone && own.at < other.at : side === 0;
  return {
    states: isFirst
      ? [own, other]
      : [isAlone ? withoutSubject(other, Boolean(picture.focus)) : other, own],
    of: side === undefined ? 'moments' : 'runs',
  };
}
