import { Ban, Lock } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { FindingKind } from '../../../../engine/scheduler/why/Finding.ts';
import type { NodeAtDecision } from '../../../../protocol/scheduling.ts';
import { isReserved } from './Picture.ts';
import { withoutDomain } from './ruleWords.ts';

/** A node's first refusal. */
export type Refusal = NonNullable<NodeAtDecision['refusal']>;

/** Kubernetes' own words, the same in every language. */
const TITLES: Partial<Record<FindingKind, string>> = {
  taint: 'taint',
  cordon: 'cordon',
  selector: 'nodeSelector',
  nodeAffinity: 'nodeAffinity',
  podAffinity: 'podAffinity',
  antiAffinity: 'podAntiAffinity',
  repelled: 'podAntiAffinity',
  spread: 'topologySpread',
  spreadLabel: 'topologySpread',
  port: 'hostPort',
  volume: 'volume',
  pinned: 'nodeName',
  gate: 'schedulingGates',
};

/** Returns the word on a stamp: a field's name, the missing resource, or else the plugin. */
function stampTitle({ status, finding }: Refusal): string {
  if (finding.kind === 'resources') return status.reasons[0] ?? status.plugin;
  return TITLES[finding.kind] ?? status.plugin;
}

interface Props {
  readonly refusal: Refusal;
  readonly detailed?: boolean;
  /** It stands for nodes whose names may not be shown. */
  readonly isGroup?: boolean;
}

/** A refusal as a stamp. `detailed` adds its subject. The control plane's taint is no error. */
export function Stamp({ refusal, detailed = false, isGroup = false }: Props) {
  const { t } = useTranslation('schedule');
  const { kind, subject } = refusal.finding;
  if (isReserved(refusal.finding)) {
    return (
      <span className={`sched-stamp reserved ${detailed ? 'detailed' : ''}`}>
        <b>
          <Lock />
          <span>
            {detailed ? `taint: ${t('reserved')}` : t(isGroup ? 'reserved.group' : 'reserved')}
          </span>
        </b>
        {detailed && <small>{t('reserved.for')}</small>}
      </span>
    );
  }
  const detail = detailed && kind === 'taint' && withoutDomain(subject);
  return (
    <span className={detail ? 'sched-stamp detailed' : 'sched-stamp'}>
      <b>
        <Ban />
        <span>{stampTitle(refusal)}</span>
      </b>
      {detail && <code>{detail}</code>}
    </span>
  );
}
