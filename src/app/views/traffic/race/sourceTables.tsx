import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type {
  Constant,
  LatencyModel,
  Points,
} from '../../../../engine/network/latency/LatencyModel.ts';
import { EBPF_RATIO, MEASURED } from '../../../../engine/network/latency/measured.ts';
import { SYNC_MODELS } from '../../../../engine/network/latency/syncModels.ts';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import '../figureTable.css';

type Format = (x: number, y: number) => string;

const micros = (us: number): string => (us > 0 && us < 0.5 ? '<1' : formatNumber(Math.round(us)));
const byShare: Format = (share, us) => `p${share * 100}: ${micros(us)} µs`;
const byCount: Format = (count, us) => `${formatNumber(count)}: ${micros(us)} µs`;
const byServices: Format = (count, ms) => `${formatNumber(count)}: ${duration(ms * 1000)}`;

function written(c: Constant<Points>, format: Format): Constant<string> {
  return { ...c, value: c.value.map(([x, y]) => format(x, y)).join(' · ') };
}

interface Props {
  readonly of: 'latency' | 'sync';
  readonly constants: Readonly<Record<string, Constant<string>>>;
}

function Sources({ of, constants }: Props) {
  const { t } = useTranslation('race');
  return (
    <details>
      <summary>{t(`sources.${of}`)}</summary>
      <RowTable
        caption={t('sources')}
        columns={(['constant', 'value', 'basis', 'source'] as const).map((c) => t(`column.${c}`))}
        rows={Object.entries(constants).map(([name, { value, basis, source }]) => [
          t(computedKey(`race:constant.${name}`)),
          value,
          t(`basis.${basis}`),
          t(computedKey(`race:source.${source}`)),
        ])}
      />
    </details>
  );
}

/** The constants of the time to a response, each with its source. */
export function LatencySources({ model }: { model: LatencyModel }) {
  const nat = MEASURED.setupUs.iptables;
  const constants = {
    base: written(model.base, byShare),
    nat: { ...nat, value: `${nat.value} µs` },
    hook: { ...EBPF_RATIO, value: `× ${EBPF_RATIO.value}` },
    walk: written(model.walkUs, byCount),
    reach: written(model.proxy.reachUs, byShare),
    'proxy.walk': written(model.proxy.walkUs, byCount),
    otherService: written(model.proxy.otherServiceUs, byCount),
    established: written(model.establishedUs, byShare),
    'proxy.established': written(model.proxy.establishedUs, byShare),
  };
  return <Sources of="latency" constants={constants} />;
}

/** The constants of sync times. In the userspace mode every sync uses the same run of `iptables`. */
export function SyncSources({ model }: { model: LatencyModel['id'] }) {
  const { userspace, ...kernel } = SYNC_MODELS[model];
  const constants = Object.entries(kernel).flatMap(([mode, { full, partial }]) => [
    [`sync.${mode}.full`, written(full, byServices)] as const,
    [`sync.${mode}.partial`, written(partial, byServices)] as const,
  ]);
  const oneRun = written(userspace.full, byServices);
  return (
    <Sources of="sync" constants={{ ...Object.fromEntries(constants), 'sync.userspace': oneRun }} />
  );
}
