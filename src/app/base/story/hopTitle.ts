import type { KeyAfter } from '../kit/translate.ts';
import type { Words } from './caption.ts';
import type { Hop } from './Hop.ts';

/** Returns the title of a hop that is no message and so has no verb of Kubernetes; otherwise its verb. */
export function hopTitle(h: Hop, t: Words['t']): string {
  if (h.code.startsWith('checked')) return t('title.checked', {});
  if (h.kind !== 'work') return h.verb;
  const title = t(`title.${h.verb as KeyAfter<'story:title.'>}`, {});
  return title === '' || title.startsWith('title.') ? h.verb : title;
}
