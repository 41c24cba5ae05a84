import type { Hop } from '../../../base/story/Hop.ts';
import { fullName, objectRef } from '../../../base/story/objectKey.ts';
import type { SceneEntry } from '../SceneEntry.ts';
import { codeOf, sceneSource } from '../SceneEntry.ts';
import { parseKey } from '../../../../protocol/keys.ts';

/** Returns the hop that reports the failed probe behind a hop: itself, or one before a stop or restart. */
function failureBehind(hop: Hop, hops: readonly Hop[]): Hop | undefined {
  const fails = (h: Hop): boolean => h.params['reason'] === 'Unhealthy';
  if (fails(hop)) return hop;
  if (hop.verb !== 'CreateContainer' || hop.num === 0) return undefined;
  const own = hops.filter((h) => h.n < hop.n && h.from === hop.from);
  if (!own.some((h) => h.verb === 'StopContainer')) return undefined;
  return own.findLast((h) => fails(h) && !String(h.params['message']).startsWith('Readiness'));
}

/** Returns the scene of the failures that an Event counts; by default, of the newest failure. */
export function probeSource(question: { event?: string; at?: number } = {}) {
  // An Event's name is that of its Pod with a suffix.
  const select = question.event?.replace(/^(.*)\.\w*$/, 'Pod/$1');
  return sceneSource(codeOf('probe'), (order) => order({ ask: 'probing', ...question }), {
    at: question.at,
    select,
  });
}

export const entry: SceneEntry = {
  explain(hop, hops) {
    const failure = failureBehind(hop, hops);
    const event = failure && fullName(objectRef(String(failure.params['event'])));
    return event ? probeSource({ event, at: hop.at }) : undefined;
  },
  // A probe belongs to the story of its Pod's creation, not to that of the last action.
  find: ({ select, at }) =>
    probeSource({
      ...(select && { event: `${parseKey(select).fullName}.` }),
      ...(at !== undefined && { at }),
    }),
};
