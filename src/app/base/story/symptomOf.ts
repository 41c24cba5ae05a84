import { isClient } from './actors.ts';
import type { Hop } from './Hop.ts';

/** Returns a hop without its cause: no policy's name, no Event's message, no rule, no refusal of a controller. */
export function symptomOf(hop: Hop): Hop {
  const { message, ...params } = hop.params;
  if (hop.code === 'packet.denied') {
    return { ...hop, code: 'packet.lost', params: { ...params, note: '' } };
  }
  if (hop.code.startsWith('pod.'))
    return { ...hop, code: isClient(hop.to) ? 'answered' : 'storeAgain' };
  if ('holder' in params) return { ...hop, params: { note: '' } };
  if (hop.code === 'event') return { ...hop, code: 'event.hidden', params: { note: '' } };
  // A Pod's status is a symptom, but as a message it would be followed by its explanation and its fix.
  if (hop.code === 'request.status' && message !== undefined)
    return { ...hop, params: { ...params, note: message } };
  if (!hop.code.startsWith('refused.') || isClient(hop.to)) return hop;
  return { ...hop, code: 'refused.other', params: { ...params, note: '' } };
}
