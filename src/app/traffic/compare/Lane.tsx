import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Mark } from '../../kit/Mark.tsx';
import type { MarkName } from '../../kit/marks.ts';
import { duration } from '../../kit/clock.ts';
import { formatNumber } from '../../kit/formatNumber.ts';
import { useCluster } from '../../stores/clusterStore.ts';
import { micros } from './micros.ts';
import type { Hop, Latency, SyncRow, Way } from './settings.ts';
import { STYLE } from './settings.ts';
import { podAt } from '../podAt.ts';

/** Stations that choose the Service: the first of them is open at the beginning. */
const DECIDES = new Set<Hop['said']['id']>(['list', 'redirect', 'server', 'map', 'refused']);

/** Pixels of the line before the lit one that stay in sight. */
const LEAD = 20;

/** Lines drawn around the lit one; a Service can have thousands of endpoints. */
const LINES_MAX = 200;

/** Name of the Pod that has an address. */
function usePodAt(address: string): string {
  const ip = address.replace(/:\d+$/, '');
  return useCluster((s) => podAt(s.pods, ip) ?? '');
}

function useHopName(hop: Hop, from: string): string {
  const { t } = useTranslation('lab');
  const there = usePodAt(String(hop.said.params['at'] ?? ''));
  if (hop.name !== '') return hop.name;
  if (hop.said.id === 'client') return from.replace(/.*\//, '');
  if (hop.said.id === 'endpoint') return there === '' ? t('hop.someEndpoint') : there;
  return t(`hop.${hop.said.id}.name`);
}

/** Numbers with their digits in groups; addresses as they are. */
function shown(params: Hop['said']['params']): Record<string, string | number> {
  const all = Object.entries(params).map(([k, v]) => [
    k,
    typeof v === 'number' && k !== 'count' && k !== 'port' ? formatNumber(v) : v,
  ]);
  return { ...Object.fromEntries(all), shown: formatNumber(Number(params['count'] ?? 0)) };
}

interface StationProps {
  readonly hop: Hop;
  readonly from: string;
  readonly open: boolean;
  readonly onOpen: () => void;
}

function Station({ hop, from, open, onOpen }: StationProps) {
  const { t } = useTranslation('lab');
  const name = useHopName(hop, from);
  const text = t(`hop.${hop.said.id}`, shown(hop.said.params));
  const inside = (
    <>
      <b className="cut" title={name}>
        {name}
      </b>
      <span className="us">{micros(hop.us)}</span>
      <span className="does cut" title={text}>
        {text}
      </span>
    </>
  );
  return (
    <li className={open ? 'lit' : ''}>
      {hop.lines.length === 0 ? (
        <div className="hop-row">{inside}</div>
      ) : (
        <button type="button" className="hop-row" aria-pressed={open} onClick={onOpen}>
          {inside}
        </button>
      )}
    </li>
  );
}

/** Scrolls its box, and nothing else, to the line that decided. */
function reveal(line: HTMLElement | null): void {
  const box = line?.parentElement;
  if (box) box.scrollTop = line.offsetTop - box.offsetTop - LEAD;
}

function RuleText({ hop }: { hop: Hop | undefined }) {
  const { t } = useTranslation('lab');
  if (!hop) return null;
  const from = Math.max(0, hop.lines.findLastIndex((l) => l.lit) - LINES_MAX / 2);
  return (
    <section className="rule-text" aria-label={t('ruleText')}>
      {hop.lines.slice(from, from + LINES_MAX).map((l) => (
        <code
          key={l.text}
          ref={l.lit ? reveal : undefined}
          className={l.lit ? 'lit' : ''}
          aria-current={l.lit || undefined}
        >
          {l.text}
        </code>
      ))}
    </section>
  );
}

interface NumbersProps {
  readonly latency: Latency;
  readonly alive: boolean;
}

/** Renders the published or measured figure beside the modelled one. */
function Held({ latency, share }: { latency: Latency; share: number }) {
  const { t } = useTranslation('lab');
  const figure = latency.figures.find((f) => f.share === share);
  if (!figure) return null;
  return (
    <em title={t('held')}>
      ◇<span className="sr">{t('held')} </span>
      {micros(figure.us)}
    </em>
  );
}

function Numbers({ latency, alive }: NumbersProps) {
  const { t } = useTranslation('lab');
  const [p50, p90, p99] = alive ? latency.established : [latency.p50, latency.p90, latency.p99];
  const basis = alive ? 'measured' : latency.basis;
  const held = (share: number) => !alive && <Held latency={latency} share={share} />;
  return (
    <p className="numbers" data-id={`latency/${latency.mode}`}>
      <b>{micros(p50)}</b> µs p50 {held(0.5)}
      <span>
        p90 {micros(p90)} {held(0.9)} · p99 {micros(p99)} {held(0.99)}
        <i> · {t(`basis.${basis}`)}</i>
      </span>
    </p>
  );
}

/** How long kube-proxy takes for its rules: all of them, and those of one more Service. */
function Syncs({ syncs }: { syncs: readonly SyncRow[] }) {
  const { t } = useTranslation('lab');
  const [all, one] = syncs;
  if (!all || !one) return null;
  return (
    <p className="syncs-take">
      {t('sync.short', { all: duration(all.ms * 1000), one: duration(one.ms * 1000) })}
    </p>
  );
}

interface Props {
  readonly way: Way | undefined;
  readonly latency: Latency;
  readonly syncs: readonly SyncRow[];
  readonly from: string;
  /** The cluster's kube-proxies run in this mode. */
  readonly live: boolean;
  readonly alive: boolean;
}

/** Renders one mode: first-packet latency, this packet's path, and the deciding rule. */
export function Lane({ way, latency, syncs, from, live, alive }: Props) {
  const { t } = useTranslation('lab');
  const { mode } = latency;
  const [chosen, choose] = useState('');
  const hops = way?.hops ?? [];
  const own = hops.find((h) => h.name === chosen && h.lines.length > 0);
  const open = own ?? hops.find((h) => DECIDES.has(h.said.id) && h.lines.length > 0);
  return (
    <section className={`lane m-${mode}`} aria-label={mode} data-id={`lane/${mode}`}>
      <h3>
        <Mark name={STYLE[mode].mark as MarkName} size={20} />
        {mode}
        <span className={`chip ${live ? 'live' : ''}`}>
          {live ? t('thisCluster') : t(`badge.${mode}`)}
        </span>
      </h3>
      <Numbers latency={latency} alive={alive} />
      <Syncs syncs={syncs} />
      {alive && <p className="skips">{t('skips')}</p>}
      <ol className={`stations ${alive ? 'past' : ''}`} aria-label={t('way')}>
        {hops.map((h, i) => (
          <Station key={i} hop={h} from={from} open={h === open} onOpen={() => choose(h.name)} />
        ))}
        {hops.length > 0 && (
          <li className="total">
            <b>{t('thisRequest')}</b> {micros(hops.reduce((us, h) => us + h.us, 0))} µs
          </li>
        )}
      </ol>
      <RuleText hop={open} />
    </section>
  );
}
