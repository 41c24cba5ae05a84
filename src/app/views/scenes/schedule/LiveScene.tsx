import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useLitLines } from '../../../panels/editor/text/useLitLines.ts';
import { usePodLines } from '../../inspector/why/usePodLines.ts';
import { litFields } from './litFields.ts';
import type { ShowProps } from './Show.ts';
import { FixButton } from './FixButton.tsx';
import { SceneControls } from './SceneControls.ts';
import { select } from '../../../base/stores/viewStore.ts';

const CONTROLS = { select, FixButton };

/** Gives the scene its controls, and lights the lines of the shown manifest that a step is about. */
export function LiveScene({ show, step, children }: ShowProps & { children: ReactNode }) {
  const fields = useMemo(() => litFields({ show, step }), [show, step]);
  // The second replica has the same manifest, and may not exist yet.
  const lines = usePodLines(show.first.pod.key, fields);
  useLitLines(lines, show.first.winner ? 'blue' : 'amber');
  return <SceneControls value={CONTROLS}>{children}</SceneControls>;
}
