import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { Table } from '../../../base/kit/Table.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { setProxyMode, switchPower } from '../../../base/session/actions.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { Experiment, useOpened } from './Experiment.tsx';
import { createPod, setImage } from './experimentActions.ts';
import '../../../base/kit/progressBar.css';
import './experiments.css';

type Figures = Required<NonNullable<Answers['experiments']>>;

/** Powering on a zone of this many nodes takes minutes. */
const SLOW_NODES = 1000;

/** Renders counts as shares of `all`, labelled by the texts of their keys. */
function Shares({ all, counts }: { all: number; counts: Readonly<Record<string, number>> }) {
  const { t } = useTranslation('experiments');
  return Object.entries(counts).map(([key, n]) => (
    <label key={key} className="experiment-share flex-spread">
      {t(computedKey(`experiments:count.${key}`))}
      <span>
        <b>{formatNumber(n)}</b> / {formatNumber(all)}
      </span>
      <progress className="progress-bar" max={Math.max(all, 1)} value={n} />
    </label>
  ));
}

function Sampling({ next, last }: Figures['sampling']) {
  const { t } = useTranslation('experiments');
  return (
    <Experiment
      id="sampling"
      action={t('sampling.act')}
      act={() => createPod(next)}
      shows={last && `Pod/${last.key}`}
    >
      {last && <Shares all={last.nodes} counts={{ examined: last.examined }} />}
      {last && <p className="dim">{t('sampling.result', { pod: last.key, node: last.node })}</p>}
    </Experiment>
  );
}

function ProxyModes(figures: NonNullable<Figures['proxy']>) {
  const { machine, services, modes, inForce, wanted, upstream } = figures;
  const { t } = useTranslation('experiments');
  const mode = wanted === 'nftables' ? 'iptables' : 'nftables';
  const rows = {
    rules: modes.map((m) => formatNumber(m.rules)),
    change: modes.map((m) => `${formatNumber(Math.round(m.changeMs))} ms`),
    full: modes.map((m) => t('seconds', { n: (m.fullMs / 1000).toFixed(1) })),
  };
  return (
    <Experiment
      id="proxy"
      action={t('proxy.act', { machine, mode })}
      act={() => setProxyMode(machine, mode)}
    >
      <Table
        aria-label={t('proxy')}
        columns={[t('proxy.services', { n: formatNumber(services) }), ...modes.map((m) => m.mode)]}
      >
        {Object.entries(rows).map(([key, cells]) => (
          <tr key={key}>
            <th scope="row">{t(computedKey(`experiments:proxy.${key}`))}</th>
            {modes.map((m, i) => (
              <td key={m.mode}>{cells[i]}</td>
            ))}
          </tr>
        ))}
      </Table>
      <p>{t('proxy.upstream', { ...upstream, services: formatNumber(upstream.services) })}</p>
      <p className="dim">
        {t(wanted === inForce ? 'proxy.inForce' : 'proxy.writing', { machine, mode: inForce })}
      </p>
    </Experiment>
  );
}

function Zone({ name, nodes, ...counts }: Figures['zone']) {
  const { t } = useTranslation('experiments');
  const isOff = counts.off === nodes;
  return (
    <Experiment
      id="zone"
      action={t(isOff ? 'zone.on' : 'zone.off', { name })}
      act={() => switchPower(`zone=${name}`, isOff)}
    >
      <Shares all={nodes} counts={counts} />
      {isOff && nodes >= SLOW_NODES && <p className="dim">{t('zone.slow')}</p>}
    </Experiment>
  );
}

function Rollout({ replicas, image, ...counts }: NonNullable<Figures['rollout']>) {
  const { t } = useTranslation('experiments');
  const next = image === 'nginx:1.28' ? 'nginx:1.27' : 'nginx:1.28';
  return (
    <Experiment
      id="rollout"
      action={t('rollout.act', { image: next })}
      act={() => setImage(next)}
      shows="Deployment/default/web"
    >
      <Shares all={replicas} counts={counts} />
    </Experiment>
  );
}

/** Renders the four experiments of a preset cluster; nothing for another cluster. */
export function Experiments() {
  const { t } = useTranslation('experiments');
  // Each experiment reads thousands of objects, so only the open one follows the clock.
  const only = useOpened((s) => s.id);
  const epoch = useCluster((s) => s.epoch);
  const all = useAsked({ ask: 'experiments' }, `${epoch} ${only}`).value;
  const open = useAsked({ ask: 'experiments', only }, `${epoch} ${useSampleTick(0.001)}`).value;
  if (!all) return null;
  const value = { ...all, ...open };
  return (
    <section className="experiments" aria-label={t('experiments')}>
      <h2 className="heading">{t('experiments')}</h2>
      {value.sampling && <Sampling {...value.sampling} />}
      {value.proxy && <ProxyModes {...value.proxy} />}
      {value.zone && <Zone {...value.zone} />}
      {value.rollout && <Rollout {...value.rollout} />}
    </section>
  );
}
