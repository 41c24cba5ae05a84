import { Check, X } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Segmented } from '../../base/kit/choices.tsx';
import { PodCard, ServiceCard } from '../../base/draw/cards.tsx';
import { NOT_READY, READY } from '../../base/draw/things.ts';
import { automation } from '../../base/session/automation.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { Figure } from './Figure.tsx';
import type { ProbedPod, ProbeFacts } from './probeFacts.ts';
import { barsOf, probeFacts, SECONDS } from './probeFacts.ts';
import { NODE_PORT, PROBE, PROBED } from '../../views/scenes/probe/probedPods.ts';
import { useFigureFacts } from './useFigureFacts.ts';
import { useTrials } from './useTrials.ts';

const VICTIM = PROBED[1];
const PER_SECOND = 30;
const PROBES_SHOWN = 5;

/** Starts the load, and makes the page of one Pod unreadable or readable again. */
async function setBroken(isBroken: boolean): Promise<true> {
  const { load, nodes } = readCluster();
  const command = ['curl', `http://${nodes['worker-1']!.ip}:${NODE_PORT}/`];
  if (!load)
    await session.order({
      ask: 'command',
      command: { do: 'load', command, perSecond: PER_SECOND },
    });
  const places = ['/usr/share/nginx/html/index.html', '/tmp/index.html'];
  const [from, to] = isBroken ? places : places.toReversed();
  if (load || isBroken) await automation.kubectl(`exec ${VICTIM} -- mv ${from} ${to}`);
  return true;
}

async function read(last: ProbeFacts | undefined): Promise<ProbeFacts> {
  const [load, ...pods] = await Promise.all([
    session.order({ ask: 'load' }),
    ...PROBED.map((name) => session.order({ ask: 'podInside', key: `Pod/default/${name}` })),
  ]);
  return probeFacts(
    load,
    pods.filter((p) => p !== undefined),
    last,
  );
}

/** The height of a Pod's row in the units of the wires, which start beside the middle one of three. */
const POD_ROW = 100;

function Wires({ pods }: { pods: readonly ProbedPod[] }) {
  return (
    <svg viewBox="0 0 100 300" preserveAspectRatio="none" aria-hidden>
      {pods.map(({ name, ready, traffic }, i) => {
        const y = (i + 0.5) * POD_ROW;
        const d = `M0 150C55 150 45 ${y} 100 ${y}`;
        return (
          <g key={name}>
            <path d={d} className={ready ? 'wire' : 'wire unused'} />
            {traffic !== 'none' && <path d={d} className={`calls ${traffic}`} />}
          </g>
        );
      })}
    </svg>
  );
}

function Probed({ pod: { name, ready, probes, traffic } }: { pod: ProbedPod }) {
  const { t } = useTranslation('figures');
  const results = probes.slice(-PROBES_SHOWN).map((passed, i) => {
    const Icon = passed ? Check : X;
    const label = t(passed ? 'probe.passed' : 'probe.failed');
    return <Icon key={i} size={14} className={String(passed)} aria-label={label} />;
  });
  return (
    <li className={traffic} data-id={`figure/${name}`}>
      <PodCard
        pod={{ namespace: 'default', name, workload: name, condition: ready ? READY : NOT_READY }}
        note={
          <>
            {t(ready ? 'probe.ready' : 'probe.unready')}
            <span className="side-text flex-row">
              {t('probe.probes')} {results}
            </span>
          </>
        }
      />
    </li>
  );
}

function Chart({ totals }: Pick<ProbeFacts, 'totals'>) {
  const { t } = useTranslation('figures');
  const failed = totals.at(-1)?.failed ?? 0;
  return (
    <div className="probe-chart side-text">
      <p>
        {t('probe.chart', { seconds: SECONDS })}
        <b className={failed > 0 ? 'failed' : ''} data-id="figure/failed">
          {t('probe.errors', { n: failed })}
        </b>
      </p>
      <div aria-hidden>
        {barsOf(totals).map((bar) => (
          <span key={bar.second} className="flex-column" style={{ width: `${100 / SECONDS}%` }}>
            <i className="failed" style={{ flexGrow: bar.failed }} />
            <i style={{ flexGrow: bar.good }} />
          </span>
        ))}
      </div>
    </div>
  );
}

/** A readiness probe under traffic. The reader breaks one of three Pods. */
export function ProbeFigure() {
  const { t } = useTranslation('figures');
  const [isBroken, choose] = useState(false);
  const { result, error } = useTrials(isBroken, setBroken);
  const facts = useFigureFacts(read, result === true);
  const pods = facts?.pods ?? [];
  const state = `${isBroken ? 'broken' : 'works'}.${pods[1]?.ready ? 'in' : 'out'}` as const;
  const control = (
    <Segmented
      label={VICTIM}
      values={[false, true]}
      value={isBroken}
      textOf={(breaks) => t(breaks ? 'probe.break' : 'probe.mend', { pod: VICTIM })}
      onChoose={choose}
    />
  );
  const caption = facts && t(`probe.${state}`, { pod: VICTIM, ...PROBE });
  return (
    <Figure
      name="probe"
      label={t('probe.label')}
      view="application"
      {...{ caption, error, control }}
    >
      <div className="probe-way">
        <ServiceCard service={{ name: 'web', detail: t('probe.rate', { n: PER_SECOND }) }} />
        <Wires pods={pods} />
        <ul>
          {pods.map((pod) => (
            <Probed key={pod.name} pod={pod} />
          ))}
        </ul>
      </div>
      <Chart totals={facts?.totals ?? []} />
    </Figure>
  );
}
