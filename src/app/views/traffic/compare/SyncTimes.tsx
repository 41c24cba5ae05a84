import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useKept } from '../../../base/kit/useKept.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { LabBar } from '../LabBar.tsx';
import { chooseSyncModel, useLab } from '../labStore.ts';
import { ServiceSlider } from '../services/ServiceSlider.tsx';
import { useServices } from '../services/useServices.ts';
import { SyncSources } from './sourceTables.tsx';

const MODELS = ['published', 'measured', 'measuredNft'] as const;

function Row({ row }: { row: Answers['labSyncs'][number] }) {
  const { t } = useTranslation('lab');
  const { mode, full, lines, calls, ms, heldMs, basis } = row;
  const counted = (key: string, count: number): string[] =>
    count > 0 ? [t(key, { count, shown: formatNumber(count) })] : [];
  const written = [
    ...counted('sync.lines', lines),
    ...counted(mode === 'userspace' ? 'sync.runs' : 'sync.calls', calls),
  ];
  return (
    <tr>
      <th scope="row">{mode}</th>
      <td>{t(full ? 'sync.all' : 'sync.one')}</td>
      <td>{written.join(', ')}</td>
      <td>
        <b>{duration(ms * 1000)}</b>
      </td>
      <td>{heldMs > 0 ? duration(heldMs * 1000) : '–'}</td>
      <td>{t(`race:basis.${basis}`)}</td>
    </tr>
  );
}

/** What kube-proxy writes in each mode and how long that takes, beside what was published or measured. */
export function SyncTimes() {
  const { t } = useTranslation('lab');
  const { services } = useServices();
  const model = useLab((s) => s.syncModel);
  const rows = useKept(useAsked({ ask: 'labSyncs', model, services }, 0).value) ?? [];
  return (
    <>
      <LabBar>
        <ServiceSlider />
        <select
          aria-label={t('figures')}
          value={model}
          onChange={(e) => chooseSyncModel(MODELS[e.currentTarget.selectedIndex]!)}
        >
          {MODELS.map((id) => (
            <option key={id} value={id}>
              {t(`model.${id}`)}
            </option>
          ))}
        </select>
      </LabBar>
      <table className="figures" data-id="table/lab-syncs">
        <caption>{t('sync.title', { n: formatNumber(services) })}</caption>
        <thead>
          <tr>
            {['mode', 'sync.when', 'sync.writes', 'sync.takes', 'sync.held', 'restsOn'].map((x) => (
              <th key={x} scope="col">
                {t(x)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={`${row.mode} ${row.full}`} row={row} />
          ))}
        </tbody>
      </table>
      <SyncSources model={model} />
    </>
  );
}
