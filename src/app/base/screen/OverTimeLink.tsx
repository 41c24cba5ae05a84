import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { TimeSettings } from '../../../protocol/timeSettings.ts';
import { Button } from '../kit/Button.tsx';
import { useCan } from '../stores/permissions.ts';
import { navigate } from './navigate.ts';
import { Controls } from '../draw/Controls.tsx';

interface Props extends Partial<Pick<TimeSettings, 'row' | 'lane'>> {
  /** The key of a workload or node, or of a Service or autoscaler, which stands for its workload. */
  readonly subject: string;
  /** The link's text, such as a count. It stays as plain text where the picture is not available. */
  readonly children?: ReactNode;
}

/** A link to Over time, from any view. The inspector closes to make room. */
export function OverTimeLink({ subject, row = '', lane = '', children }: Props) {
  const { t } = useTranslation('frame');
  if (!useCan('seeCauses')) return children;
  const settings = { row, lane, closeup: lane && 'none', table: false };
  return (
    <Controls instead={children}>
      <Button
        look="link"
        data-id={`over-time/${lane || 'open'}`}
        title={t('overTime')}
        onClick={() =>
          navigate({ view: 'application', show: 'time', subject, select: '', ...settings })
        }
      >
        {children ?? t('overTime')}
      </Button>
    </Controls>
  );
}
