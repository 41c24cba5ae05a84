import type { CSSProperties, ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { activeFile, setLitLines, useEditor } from '../../../base/stores/editorStore.ts';
import { TRAY_EM, variables } from './Board.ts';
import { FactsTable } from './FactsTable.tsx';
import { litLines } from './litLines.ts';
import { podName } from './podName.ts';
import type { ShowProps } from './Show.ts';
import { pictureAt } from './Show.ts';

const TRAY_SIZES = variables({
  'tray-width': `${TRAY_EM.width}em`,
  'tray-padding': `${TRAY_EM.padding}em`,
  'slot-width': `${TRAY_EM.slot}em`,
});

/** Lights the lines of the shown manifest that a step is about. */
function useLitLines({ show, step }: ShowProps): void {
  const text = useEditor((s) => activeFile(s).text);
  useEffect(() => {
    const litTone = show.first.winner ? 'blue' : 'amber';
    setLitLines(litLines(text, { show, step }), litTone);
    return () => setLitLines([], 'blue');
  }, [text, show, step]);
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
  useLitLines(p);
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
