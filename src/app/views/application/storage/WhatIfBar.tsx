import { Play, Undo2 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { WhatIf, WhatIfEvent } from '../../../../protocol/storage.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { director } from '../../../base/stores/Director.ts';
import { whatIfName } from './typedWhatIfs.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

interface Props {
  readonly offered: readonly WhatIf[];
  readonly chosen: WhatIf | undefined;
  readonly hasTried: boolean;
  readonly onChoose: (event: WhatIfEvent | undefined) => void;
  readonly onTry: (whatIf: WhatIf) => void;
}

/** The events to imagine. One button makes the chosen event happen and then undoes it, so it keeps the focus. */
export function WhatIfBar({ offered, chosen, hasTried, onChoose, onTry }: Props) {
  const { t } = useTranslation('storage');
  const undoes = hasTried && !chosen;
  if (offered.length === 0 && !undoes) return null;
  return (
    <Controls
      instead={
        chosen && (
          <p className="storage-what-if">
            <b>{t('if')}</b> {t(whatIfName(chosen))}
          </p>
        )
      }
    >
      <fieldset className="storage-what-if flex-wrap" aria-label={t('if')}>
        {offered.length > 0 && <b aria-hidden>{t('if')}</b>}
        {offered.map(({ event, pod, commands }) => (
          <Button
            key={event}
            look={event === chosen?.event ? 'primary' : 'outlined'}
            aria-pressed={event === chosen?.event}
            data-id={`what-if/${event}`}
            onClick={() => onChoose(event === chosen?.event ? undefined : event)}
          >
            {t(whatIfName({ event, pod, commands }))}
          </Button>
        ))}
        {(undoes || offered.some(({ commands }) => commands.length > 0)) && (
          <Button
            icon={undoes ? Undo2 : Play}
            className="storage-try"
            data-id={undoes ? 'what-if/undo' : 'what-if/try'}
            title={undoes ? t('frame:undo') : t('try.about')}
            disabled={!undoes && !chosen}
            onClick={() => (chosen ? onTry(chosen) : director.undo())}
          >
            {undoes ? t('frame:undo.short') : t('try')}
          </Button>
        )}
      </fieldset>
    </Controls>
  );
}
