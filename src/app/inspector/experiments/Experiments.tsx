import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../protocol/questions.ts';
import { formatNumber } from '../../kit/formatNumber.ts';
import { setProxyMode, start, stop } from '../../session/actions.ts';
import { useAsked } from '../../session/useAsked.ts';
import { useSampleTick } from '../../stores/useSampleTick.ts';
import { Experiment } from './Experiment.tsx';
import { createPod, setImage } from './experimentActions.ts';
import '../../kit/progressBar.css';
import './experiments.css';

type Figures = NonNullable<Answers['experiments']>;

/** Renders counts as shares of `all`, labelled by the texts of their keys. */
function Shares({ all, counts }: { all: number; counts: Readonly<Record<string, number>> }) {
  const { t } = useTranslation('experiments');
  return Object.entries(counts).map(([key, n]) => (
    <label key={key} className="experiment-share">
      {t(`count.${key}`)}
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

function Proxies({ proxies }: Pick<Figures, 'proxies'>) {
  const { t } = useTranslation('experiments');
  const last = proxies.at(-1);
  if (!last) return null;
  const { machine, wanted } = last;
  const mode = wanted === 'nftables' ? 'iptables' : 'nftables';
  const rows = {
    mode: proxies.map((p) => p.mode),
    services: proxies.map((p) => formatNumber(p.services)),
    rules: proxies.map((p) => formatNumber(p.rules)),
    change: proxies.map((p) => `${formatNumber(Math.round(p.changeMs))} ms`),
  };
  return (
    <Experiment
      id="proxy"
      action={t('proxy.act', { machine, mode })}
      act={() => setProxyMode(machine, mode)}
    >
      <table aria-label={t('proxy')}>
        <thead>
          <tr>
            {[t('proxy.node'), ...proxies.map((p) => p.machine)].map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Object.entries(rows).map(([key, cells]) => (
            <tr key={key}>
              <th scope="row">{t(`proxy.${key}`)}</th>
              {proxies.map((p, i) => (
                <td key={p.machine}>{cells[i]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {wanted !== last.mode && <p className="dim">{t('proxy.writing', { machine })}</p>}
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
      act={() => (isOff ? start : stop)(`zone=${name}`)}
    >
      <Shares all={nodes} counts={counts} />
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
  const { value } = useAsked({ ask: 'experiments' }, useSampleTick(1));
  if (!value) return null;
  return (
    <section className="experiments" aria-label={t('experiments')}>
      <h2>{t('experiments')}</h2>
      <Sampling {...value.sampling} />
      <Proxies proxies={value.proxies} />
      <Zone {...value.zone} />
      {value.rollout && <Rollout {...value.rollout} />}
    </section>
  );
}
