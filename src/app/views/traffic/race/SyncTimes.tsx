import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys, Translate } from '../../../base/kit/translate.ts';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import { Select } from '../../../base/kit/choices.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { SyncSources } from './sourceTables.tsx';
import '../figureTable.css';

const COLUMNS = ['column.mode', 'sync.when', 'sync.writes', 'sync.takes', 'column.basis'] as const;
const MODELS = ['published', 'measured', 'measuredNft'] as const;
const CALLS: Readonly<Partial<Record<Dataplane, TextKeys['race']>>> = {
  userspace: 'sync.runs',
  ebpf: 'sync.entries',
};

function cellsOf(row: Answers['labSyncs'][number], t: Translate<'race'>) {
  const { mode, full, lines, calls, ms, basis } = row;
  const counted = (key: TextKeys['race'], count: number): string[] =>
    count > 0 ? [t(key, { count, shown: formatNumber(count) })] : [];
  const written = [...counted('sync.lines', lines), ...counted(CALLS[mode] ?? 'sync.calls', calls)];
  const takes = <b>{duration(ms * 1000)}</b>;
  return [mode, t(full ? 'sync.all' : 'sync.one'), written.join(', '), takes, t(`basis.${basis}`)];
}

/** What is written in each mode and how long that takes. */
export function SyncTimes({ services }: { services: number }) {
  const { t } = useTranslation('race');
  const [model, setModel] = useState<(typeof MODELS)[number]>('published');
  const { value } = useAsked({ ask: 'labSyncs', model, services }, 0);
  const rows = useHeld(value, !value) ?? [];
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
      <RowTable
        caption={t('sync.title', { n: formatNumber(services) })}
        columns={COLUMNS.map((c) => t(c))}
        rows={rows.map((row) => cellsOf(row, t))}
      />
      <SyncSources model={model} />
    </>
  );
}
