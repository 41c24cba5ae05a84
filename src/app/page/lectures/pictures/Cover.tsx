import { useLayoutEffect, useState } from 'react';
import { Copy } from '../SlideCopy.tsx';
import { isDrawn } from '../../../base/kit/drawn.ts';

interface Props {
  /** The picture's photograph, while the cluster is at another moment. */
  readonly copy: Element | undefined;
  readonly box: Element | null;
}

/** Shows a photograph, and keeps it until the picture that replaces it is drawn. */
export function Cover({ copy, box }: Props) {
  const [kept, keep] = useState(copy);
  if (copy && copy !== kept) keep(copy);
  useLayoutEffect(() => {
    if (copy || !kept || !box) return undefined;
    const check = (): void => void (isDrawn(box) && keep(undefined));
    const observer = new MutationObserver(check);
    observer.observe(box, { childList: true, subtree: true });
    check();
    return () => observer.disconnect();
  }, [copy, kept, box]);
  return kept && <Copy of={kept} className="slide-picture" />;
}
