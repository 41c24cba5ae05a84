import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../base/kit/translate.ts';
import { MODE_TRAITS } from '../../../../engine/api/ProxyMode.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { Select } from '../../../base/kit/choices.tsx';
import { Table } from '../../../base/kit/Table.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useKept } from '../../../base/kit/useKept.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { SyncSources } from './sourceTables.tsx';
import '../figureTable.css';

const COLUMNS = ['column.mode', 'sync.when', 'sync.writes', 'sync.takes', 'column.basis'] as const;
const MODELS = ['published', 'measured', 'measuredNft'] as const;

function Row({ row }: { row: Answers['labSyncs'][number] }) {
  const { t } = useTranslation('race');
  const { mode, full, lines, calls, ms, heldMs, basis } = row;
  const counted = (key: TextKeys['race'], count: number): string[] =>
    count > 0 ? [t(key, { count, shown: formatNumber(count) })] : [];
  const written = [
    ...counted('sync.lines', lines),
    ...counted(MODE_TRAITS[mode].relays ? 'sync.runs' : 'sync.calls', calls),
  ];
  return (
    <tr>
      <th scope="row">{mode}</th>
      <td>{t(full ? 'sync.all' : 'sync.one')}</td>
      <td>{written.join(', ')}</td>
      <td>
        <b>{duration(ms * 1000)}</b>
      </td>
      <td>
        {t(`basis.${basis}`)}
        {heldMs > 0 && ` (${duration(heldMs * 1000)})`}
      </td>
    </tr>
  );
}

/** What kube-proxy writes in each mode and how long that takes, beside what was published or measured. */
export function SyncTimes({ services }: { services: number }) {
  const { t } = useTranslation('race');
  const [model, setModel] = useState<(typeof MODELS)[number]>('published');
  const rows = useKept(useAsked({ ask: 'labSyncs', model, services }, 0).value) ?? [];
  return (
    <>
      <Select
        className="btn"
        label={t('figures')}
        values={MODELS}
        value={model}
        textOf={(id) => t(`model.${id}`)}
        onChoose={setModel}
      />
      <Table
        caption={t('sync.title', { n: formatNumber(services) })}
        columns={COLUMNS.map((c) => t(c))}
      >
        {rows.map((row) => (
          <Row key={`${row.mode} ${row.full}`} row={row} />
        ))}
      </Table>
      <SyncSources model={model} />
    </>
  );
}
