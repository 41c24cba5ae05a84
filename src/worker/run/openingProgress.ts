import type { OnProgress } from '../../engine/api/ClusterConfig.ts';
import type { ToPage } from '../../protocol/messages.ts';

/** Returns a callback that posts each further percent of opening a preset to the page. */
export function openingProgress(post: (m: ToPage) => void): OnProgress {
  let sent = -1;
  return (stage, done) => {
    const percent = Math.floor(done * 100);
    if (percent !== sent) post({ type: 'opening', stage, percent });
    sent = percent;
  };
}
