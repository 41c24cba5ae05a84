import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { LabAnswer } from '../../../protocol/labQuestion.ts';
import { formatNumber } from '../../kit/formatNumber.ts';
import { RichText } from '../../kit/RichText.tsx';
import { useKept } from '../../kit/useKept.ts';
import { useAsked } from '../../session/useAsked.ts';
import { useCluster } from '../../stores/clusterStore.ts';
import { proxyModes } from '../../stores/proxyModes.ts';
import { useRowsOf } from '../../stores/wanted.ts';
import {
  addressOf,
  OUTSIDE,
  senderKey,
  senderOf,
  useClients,
  useHindrances,
  useTargets,
} from './parties.ts';
import type { Choice } from './CompareForm.tsx';
import { CompareForm } from './CompareForm.tsx';
import type { Hindrance } from './hindrance.ts';
import { GrowthChart } from './GrowthChart.tsx';
import { Lane } from './Lane.tsx';
import type { Latency, Way } from './settings.ts';
import { Sources } from './Sources.tsx';
import { SpreadChart } from './SpreadChart.tsx';
import { SyncTable } from './SyncTable.tsx';
import { useGrowth } from './useGrowth.ts';

/** The controls at both ends of the form's row: the view choice and the lab's size. */
export interface LabFrame {
  readonly head: ReactNode;
  readonly tail: ReactNode;
}

const START: Choice = {
  from: '',
  to: '',
  services: 10_000,
  place: 'any',
  model: 'published',
  nth: 0,
  alive: false,
};

/** Renders the comparison's conclusion in a sentence. */
function Sentence({ ways, services }: { ways: readonly Way[]; services: number }) {
  const { t } = useTranslation('lab');
  const list = ways.find((w) => w.mode === 'iptables')?.hops.find((h) => h.said.id === 'list');
  if (!list) return null;
  const text = t('sentence', { count: list.walked, shown: formatNumber(list.walked) });
  return (
    <output className="sentence">
      <span>
        {t('assumed', { n: formatNumber(services) })} <RichText text={text} />
      </span>
      <span className="dim">{t('skips')}</span>
    </output>
  );
}

/** The newest result with its client's name. It stays visible while the next one loads. */
interface Shown {
  readonly ways: LabAnswer;
  readonly from: string;
}

function useComparison(c: Choice, hindrance: Hindrance | undefined) {
  const { services, place, model, from, to, nth } = c;
  const target = addressOf(to);
  const setting = { services, place, model };
  const of = { ...setting, ...target, from: senderOf(from), nth };
  const ways = useAsked(to === '' ? undefined : { ask: 'labWays', of }, hindrance);
  const latencies = useAsked({ ask: 'labLatencies', of: setting }, 0);
  const syncs = useAsked({ ask: 'labSyncs', of: setting }, 0);
  const [shown, show] = useState<Shown>();
  const without = to !== '' && !ways.asking && ways.value === undefined;
  const cannot = hindrance ?? (without ? ('noWay' as const) : undefined);
  if (ways.value && ways.value !== shown?.ways) show({ ways: ways.value, from });
  return {
    shown: to === '' || cannot ? undefined : shown,
    cannot,
    latencies: useKept(latencies.value),
    syncs: useKept(syncs.value),
    /** The visible data is from the previous query. */
    asking: latencies.asking || syncs.asking,
  };
}

function known(all: readonly string[], x: string): string {
  return all.includes(x) ? x : (all[0] ?? '');
}

/** One request through four modes of kube-proxy, side by side. */
export function Compare({ head, tail }: LabFrame) {
  const { t } = useTranslation('lab');
  const [chosen, choose] = useState(START);
  const [panel, open] = useState<'sources' | 'syncs'>();
  const close = (): void => open(undefined);
  useRowsOf(senderKey(chosen.from));
  useRowsOf(`Service/${addressOf(chosen.to).to}`);
  const senders = useClients();
  const from = known(senders, chosen.from);
  const hindered = useHindrances();
  const targets = useTargets(from, hindered);
  const choice = { ...chosen, from, to: known(targets, chosen.to) };
  const hindrance = hindered.get(addressOf(choice.to).to);
  const { shown, cannot, latencies, syncs = [], asking } = useComparison(choice, hindrance);
  const growth = useGrowth(choice);
  const live = useCluster(proxyModes);
  const change = (c: Partial<Choice>): void => choose((old) => ({ ...old, ...c }));
  return (
    <div className={`compare ${asking ? 'asking' : ''}`}>
      <CompareForm
        head={head}
        tail={tail}
        choice={choice}
        senders={senders}
        services={targets}
        onChange={change}
      />
      {choice.to === '' && <p className="none dim">{t('noTarget')}</p>}
      {panel === undefined && cannot && (
        <div className="lanes">
          <output className="wait">
            {t(`cannot.${cannot}`, { service: addressOf(choice.to).to })}
          </output>
        </div>
      )}
      {panel === undefined && !cannot && (
        <div className="lanes">
          {latencies?.map((l: Latency) => (
            <Lane
              key={l.mode}
              latency={l}
              syncs={syncs.filter((s) => s.mode === l.mode)}
              way={shown?.ways.modes.find((w) => w.mode === l.mode)}
              from={shown?.from === OUTSIDE ? t('outside') : (shown?.from ?? '')}
              live={live === l.mode}
              alive={choice.alive}
            />
          ))}
          {!latencies && <p className="dim wait">{t('making')}</p>}
        </div>
      )}
      {panel === 'sources' && <Sources model={choice.model} onClose={close} />}
      {panel === 'syncs' && <SyncTable rows={syncs} services={choice.services} onClose={close} />}
      <div className="charts">
        {latencies && !cannot && <SpreadChart modes={latencies} services={choice.services} />}
        <GrowthChart
          growth={growth}
          services={choice.services}
          onServices={(services) => change({ services })}
          onSources={() => open('sources')}
          onSyncs={() => open('syncs')}
        />
      </div>
      {shown && <Sentence ways={shown.ways.modes} services={choice.services} />}
    </div>
  );
}
