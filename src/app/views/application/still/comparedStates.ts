import type { Comparison } from '../diagram/changes/changesBetween.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';

/** The view `service` reads only one Service, so what another picture has besides is not gone. */
const partOf = ({ service }: ApplicationFacts): string | undefined =>
  service?.namespaces[0]?.services[0]?.key;

/** Returns a picture's facts and those that it is compared with, in order. `side` is set for a run. */
export function comparedStates(
  own: ApplicationFacts,
  other: ApplicationFacts | undefined,
  side: number | undefined,
): { states: readonly ApplicationFacts[]; of: Comparison['of'] } {
  if (!other || partOf(own) !== partOf(other)) return { states: [own], of: 'moments' };
  const isFirst = side === undefined ? own.at < other.at : side === 0;
  return {
    states: isFirst ? [own, other] : [other, own],
    of: side === undefined ? 'moments' : 'runs',
  };
}
