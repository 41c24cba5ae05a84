import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { PROXY_MODES } from '../../../../engine/api/ProxyMode.ts';
import type { LoadCourse } from '../../../../protocol/load.ts';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { LoadResults } from '../../../panels/load/LoadResults.tsx';
import { useRevealed } from '../useRevealed.ts';
import { failedPercent, lastByMode } from './readings.ts';
import { OverTimeLink } from '../../../base/screen/OverTimeLink.tsx';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import '../figureTable.css';

const time = (us: number | undefined): string => (us ? duration(us) : '–');

function LoadTable({ periods }: Pick<LoadCourse, 'periods'>) {
  const { t } = useTranslation('load');
  const last = lastByMode(periods);
  const rows = PROXY_MODES.flatMap((mode) => last[mode] ?? []).map((period) => {
    const { mode, times, syncUs } = period;
    return [mode, time(times?.p50), time(times?.p99), `${failedPercent(period)}%`, time(syncUs)];
  });
  const columns = [t('column.mode'), 'p50', 'p99', t('failed'), t('column.sync')];
  return <RowTable caption={t('name')} columns={columns} rows={rows} />;
}

interface Props {
  readonly course: LoadCourse;
  /** The key of the Service. */
  readonly subject: string;
}

/** The response times and results of a load as tables. */
export function Figures({ course: { periods, client, load }, subject }: Props) {
  const { t } = useTranslation('load');
  return (
    <div ref={useRevealed()} className="traffic-figures">
      <LoadTable periods={periods} />
      <p>{t('about', { client })}</p>
      {load && <LoadResults load={load} subject={subject} />}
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
  const [isExpanded, setOpen] = useState(false);
  const open = useShownChoice('figures', isExpanded);
  return (
    <>
      {!open && (
        <div className="sr">
          <LoadTable periods={props.course.periods} />
        </div>
      )}
      <details open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
        <summary>{t('details')}</summary>
        {open && <Figures {...props} />}
      </details>
    </>
  );
}
