import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LoadCourse } from '../../../../protocol/load.ts';
import { LinkedResults } from '../../../panels/load/LinkedResults.tsx';
import { useRevealed } from '../useRevealed.ts';
import { OverTimeLink } from '../../../base/screen/OverTimeLink.tsx';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { LoadTable } from './LoadTable.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

interface Props {
  readonly course: LoadCourse;
  /** The key of the Service. */
  readonly subject: string;
}

/** The response times and results of a load as tables. */
function Figures({ course: { periods, client, load }, subject }: Props) {
  const { t } = useTranslation('load');
  return (
    <div ref={useRevealed()} className="traffic-figures">
      <LoadTable periods={periods} />
      <p>{t('about', { client })}</p>
      {load && <LinkedResults load={load} subject={subject} />}
      <section aria-label={t('overTime')}>
        <OverTimeLink subject={subject} lane="cpu">
          {t('overTime.link')}
        </OverTimeLink>
      </section>
    </div>
  );
}

/** The figures below the chart. Screen readers get the table while they are folded, too. */
export function LoadFigures(props: Props) {
  const { t } = useTranslation('load');
  const [open, setOpen] = useState(false);
  useShownChoice('figures', open);
  return (
    <>
      {!open && (
        <div className="sr">
          <LoadTable periods={props.course.periods} />
        </div>
      )}
      <Controls instead={open && <LoadTable periods={props.course.periods} />}>
        <details open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
          <summary>{t('details')}</summary>
          {open && <Figures {...props} />}
        </details>
      </Controls>
    </>
  );
}
