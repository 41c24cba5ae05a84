import type { CSSProperties, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useRootClass } from '../../../base/kit/useRootClass.ts';
import { TRAY_EM } from './Board.ts';
import { FactsTable } from './FactsTable.tsx';
import { podName } from './podName.ts';
import type { ShowProps } from './Show.ts';
import { pictureAt } from './Show.ts';

const TRAY_SIZES = {
  '--tray-width': `${TRAY_EM.width}em`,
  '--tray-padding': `${TRAY_EM.padding}em`,
  '--slot-width': `${TRAY_EM.slot}em`,
};

interface Props extends ShowProps {
  readonly className: string;
  readonly style: CSSProperties;
  readonly children: ReactNode;
}

/** The scene as a named group with the table of its facts. */
export function SceneGroup({ className, style, children, ...p }: Props) {
  const { t } = useTranslation('schedule');
  const picture = pictureAt(p);
  useRootClass('shows-sheet', className === 'sheet');
  return (
    <fieldset
      className={`sched ${className}`}
      style={{ ...TRAY_SIZES, ...style }}
      aria-label={t('scene', { pod: podName(picture.pod) })}
      data-id="scene/schedule"
      data-step={p.step}
    >
      <FactsTable picture={picture} />
      {children}
    </fieldset>
  );
}
