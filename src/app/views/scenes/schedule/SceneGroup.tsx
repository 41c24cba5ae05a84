import type { CSSProperties, ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { useRootClass } from '../../../base/kit/useRootClass.ts';
import { useLitLines } from '../../../panels/editor/text/useLitLines.ts';
import { usePodLines } from '../../inspector/why/usePodLines.ts';
import { TRAY_EM } from './Board.ts';
import { FactsTable } from './FactsTable.tsx';
import { litFields } from './litFields.ts';
import { podName } from './podName.ts';
import type { ShowProps } from './Show.ts';
import { pictureAt } from './Show.ts';

const TRAY_SIZES = {
  '--tray-width': `${TRAY_EM.width}em`,
  '--tray-padding': `${TRAY_EM.padding}em`,
  '--slot-width': `${TRAY_EM.slot}em`,
};

/** Lights the lines of the shown manifest that a step is about. */
function LitFields({ show, step }: ShowProps) {
  const fields = useMemo(() => litFields({ show, step }), [show, step]);
  // The second replica has the same manifest, and may not exist yet.
  const lines = usePodLines(show.first.pod.key, fields);
  useLitLines(lines, show.first.winner ? 'blue' : 'amber');
  return null;
}

interface Props extends ShowProps {
  readonly className: string;
  readonly style: CSSProperties;
  readonly children: ReactNode;
}

/** The scene as a named group with the table of its facts. */
export function SceneGroup({ className, style, children, ...p }: Props) {
  const { t } = useTranslation('schedule');
  const picture = pictureAt(p);
  const isStill = useIsPinned();
  useRootClass('shows-sheet', className === 'sheet');
  return (
    <fieldset
      className={`sched ${className}`}
      style={{ ...TRAY_SIZES, ...style }}
      aria-label={t('scene', { pod: podName(picture.pod) })}
      data-id="scene/schedule"
      data-step={p.step}
    >
      {!isStill && <LitFields {...p} />}
      <FactsTable picture={picture} />
      {children}
    </fieldset>
  );
}
