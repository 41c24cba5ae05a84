import { useEffect } from 'react';
import type { Hop } from '../../base/story/Hop.ts';

function labelOf(hop: Hop | undefined): string {
  if (hop?.code === 'work.Killed') return 'SIGKILL';
  return hop?.code === 'work.Exited' ? `exit ${hop.num}` : '';
}

/** Marks the Pod whose process the lit hop ends. Its status shows that only a few hops later. */
export function useEndedProcess(hop: Hop | undefined): void {
  const label = labelOf(hop);
  const pod = label && hop!.object.replace(/^pods\//, '');
  useEffect(() => {
    const card = pod && document.querySelector(`[data-id="${CSS.escape(`Pod/${pod}`)}"] > button`);
    if (!card) return;
    card.setAttribute('data-ended', label);
    card.setAttribute('data-code', /\d+/.exec(label)?.[0] ?? '×');
    return () => ['data-ended', 'data-code'].forEach((name) => card.removeAttribute(name));
  }, [pod, label]);
}
