import type { CSSProperties } from 'react';
import { Mark } from './Mark.tsx';
import { modeLook } from './modeLooks.ts';

/** Renders the mark of a kube-proxy mode in the colour of its mechanism; grey for mixed modes. */
export function ModeMark({ mode, size = 16 }: { mode: string; size?: number }) {
  const { mark, colour } = modeLook(mode);
  return (
    <span style={{ display: 'contents', '--data': colour } as CSSProperties}>
      <Mark name={mark} size={size} />
    </span>
  );
}
