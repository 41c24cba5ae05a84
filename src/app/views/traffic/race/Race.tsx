import { Send } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { RichText } from '../../../base/kit/RichText.tsx';
import type { Workload } from '../../../base/stores/workloads.ts';
import { RaceDetails } from './RaceDetails.tsx';
import { PARTS, RaceRow } from './RaceRow.tsx';
import { useRace } from './raceStore.ts';
import type { Runner } from './runners.ts';
import { AXIS_US, runners } from './runners.ts';
import { ServiceSlider } from '../services/ServiceSlider.tsx';
import { useRaceClock } from './useRaceClock.ts';
import { useServices } from '../services/useServices.ts';
import { useCaption, useVerdict } from './useVerdict.ts';
import './race.css';
import './raceRow.css';
import './raceShort.css';

const ANY_CLIENT: Workload = { name: 'client', letter: 'C', hue: 2 };
const ANY_SERVICE: Workload = { name: 'Pod', letter: 'P', hue: 1 };
const TICKS = [0, 1, 2, 3].map((i) => (i * AXIS_US) / 3);

function Stopwatch({ lastUs }: { lastUs: number }) {
  return (
    <p className="race-clock" data-us={lastUs} aria-hidden="true">
      <svg viewBox="0 0 24 24">
        <circle cx={12} cy={13.5} r={8.5} />
        <path d="M9.5 1.5h5" />
        <path className="race-hand" d="M12 13.5V8" />
      </svg>
      <span>
        <b data-count />
        <b>{lastUs.toFixed(0)}</b> µs
      </span>
    </p>
  );
}

/** The result for screen readers. */
function ResultTable({ all }: { all: readonly Runner[] }) {
  const { t } = useTranslation('race');
  return (
    <div className="sr">
      <table aria-label={t('name')} data-id="table/race">
        <thead>
          <tr>
            {['mode', 'time', 'basis'].map((column) => (
              <th key={column} scope="col">
                {t(`column.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {all.map(({ mode, total, basis }) => (
            <tr key={mode}>
              <th scope="row">{mode}</th>
              <td>{total.toFixed(0)} µs</td>
              <td>{t(`basis.${basis}`)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Scale({ hasNft }: { hasNft: boolean }) {
  const { t } = useTranslation('race');
  return (
    <div className="race-scale" aria-hidden="true">
      <p className="race-key">
        {PARTS.map((part) => (
          <span key={part}>
            <i className={`race-part ${part}`} /> {t(`part.${part}`)}
          </span>
        ))}
      </p>
      <p className="race-axis">
        {TICKS.map((us) => (
          <span key={us}>{us === AXIS_US ? `${us} µs` : us}</span>
        ))}
      </p>
      {hasNft && (
        <p className="race-nft-key">
          <i /> {t('nft.key')}
        </p>
      )}
    </div>
  );
}

interface Props {
  /** The chips at both ends of each drawing. */
  readonly client?: Workload | undefined;
  readonly service?: Workload | undefined;
  /** The page around it shows the verdict as its caption, and in a wide window the title. */
  readonly inView?: boolean;
}

/** Runs one request in each mode of kube-proxy on one clock, for any number of Services. */
export function Race({ client = ANY_CLIENT, service = ANY_SERVICE, inView = false }: Props) {
  const { t } = useTranslation('race');
  const root = useRef<HTMLDivElement>(null);
  const [details, setDetails] = useState(false);
  const { services } = useServices();
  const backEnd = useRace((s) => s.backEnd);
  const all = runners(services, backEnd);
  const lastUs = Math.max(...all.map((r) => r.total));
  const { running, start, finish } = useRaceClock(root, lastUs);
  const verdict = useVerdict(all, services, running);
  useCaption(inView ? verdict : undefined, start);
  return (
    <div ref={root} className="race" data-id="race" data-running={running || undefined}>
      <div className={inView ? 'race-body in-view' : 'race-body'}>
        <h2>{t('title')}</h2>
        <div className="race-drive">
          <ServiceSlider onMove={finish} />
          <button type="button" className="primary" data-id="button/race" onClick={start}>
            <Send size={18} aria-hidden="true" /> {t('go')}
          </button>
          <Stopwatch lastUs={lastUs} />
        </div>
        {all.map((runner) => (
          <RaceRow key={runner.mode} {...{ runner, services, client, service }} />
        ))}
        <Scale hasNft={all.some((r) => r.withNft !== undefined)} />
        <ResultTable all={all} />
        {!inView && (
          <output className="race-verdict" aria-live={verdict.silent ? 'off' : 'polite'}>
            <RichText text={t(verdict.caption, verdict.params)} />
          </output>
        )}
        <details onToggle={(e) => setDetails(e.currentTarget.open)}>
          <summary>{t('details')}</summary>
          {details && <RaceDetails all={all} services={services} />}
        </details>
      </div>
    </div>
  );
}
