import { MousePointerClick } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { selectPassage, useRehearsed } from '../lectures/articleStore.ts';
import type { Place } from '../lectures/Walk.ts';
import { openLiveCluster } from './readerActions.ts';

interface Props {
  readonly place: Place;
  /** The text of the task. */
  readonly children: ReactNode;
}

/** A passage's task in the article, with the button that makes its picture live. */
export function Invitation({ place, children }: Props) {
  const { t } = useTranslation('reader');
  const id = useId();
  const isOpen = useRehearsed((rehearsed) => rehearsed !== undefined);
  return (
    <div className="passage-invitation">
      <p id={id}>{children}</p>
      <Button
        look="primary"
        icon={MousePointerClick}
        data-id="reader/try"
        aria-describedby={id}
        disabled={!isOpen}
        onClick={() => {
          selectPassage(place);
          void openLiveCluster();
        }}
      >
        {t('live')}
      </Button>
    </div>
  );
}
