import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import { reveal } from '../../base/kit/reveal.ts';
import { director } from '../../base/stores/Director.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { leaderOf, partiesOf, partyOf } from '../../base/story/parties.ts';
import { arrowLabel } from './arrowLabel.ts';
import './sequence.css';
import { StoryList } from './StoryList.tsx';

const COLUMN = 136;
const HEAD = 40;
const STEP = 44;
const NAMED = new Set(['etcd leader', 'etcd followers', 'kube-controller-manager']);
const NONE: readonly Hop[] = [];

function lineOf(h: Hop): 'api' | 'raft' | 'data' {
  if (h.kind === 'raft') return 'raft';
  return h.kind === 'packet' || h.to.endsWith('/containerd') ? 'data' : 'api';
}

interface ArrowProps {
  readonly hop: Hop;
  readonly x0: number;
  readonly x1: number;
  readonly y: number;
  readonly lit: boolean;
}

/** The label of an arrow, in at most two lines between two lifelines; left of `x` when `room` is negative. */
function Label({ hop, x, y, room }: { hop: Hop; x: number; y: number; room: number }) {
  const text = arrowLabel(hop, useTranslation('story').t);
  return (
    <foreignObject x={Math.min(x, x + room)} y={y - 23} width={Math.abs(room)} height={26}>
      <p className={room < 0 ? 'end' : ''} title={text.join('\n')}>
        {text.map((line) => (
          <span key={line} className="cut">
            {line}
          </span>
        ))}
      </p>
    </foreignObject>
  );
}

function Arrow({ hop, x0, x1, y, lit }: ArrowProps) {
  const back = hop.kind === 'response' || hop.kind === 'watch';
  const classes = `arrow w-${hop.failed ? 'fail' : lineOf(hop)} ${back ? 'back' : ''} ${lit ? 'lit' : ''}`;
  if (x0 === x1) {
    return (
      <g className={classes}>
        <path d={`M${x0} ${y}h18q6 0 6 6t-6 6h-12`} />
        <Label hop={hop} x={x0 + 30} y={y + 10} room={COLUMN - 34} />
      </g>
    );
  }
  const way = x1 > x0 ? 1 : -1;
  return (
    <g className={classes}>
      <path d={`M${x0} ${y}H${x1 - way * 9}`} />
      <path className="head" d={`M${x1} ${y}l${-way * 11} -5.5v11z`} />
      <Label hop={hop} x={x0 + way * 14} y={y - 6} room={way * (COLUMN - 20)} />
    </g>
  );
}

const partyClass = (party: string): string => `party p-${party.split(' ')[0]}`;

/** The names of the columns; they stay in view while the arrows scroll. */
function Heads({ parties, width }: { parties: readonly string[]; width: number }) {
  const { t } = useTranslation('sequence');
  return (
    <svg className="diagram heads" width={width} height={HEAD} aria-hidden="true">
      {parties.map((p, i) => (
        <g key={p} className={partyClass(p)}>
          <rect x={i * COLUMN + 8} y={10} width={COLUMN - 16} height={28} rx={6} />
          <text x={COLUMN / 2 + i * COLUMN} y={28} textAnchor="middle">
            {NAMED.has(p) ? t(computedKey(`sequence:party.${p}`)) : p}
          </text>
        </g>
      ))}
    </svg>
  );
}

function Diagram({ hops, lit }: { hops: readonly Hop[]; lit: number }) {
  const { t } = useTranslation('sequence');
  const parties = useMemo(() => partiesOf(hops), [hops]);
  const leader = useMemo(() => leaderOf(hops), [hops]);
  const width = (parties.length + 0.5) * COLUMN;
  const height = 20 + hops.length * STEP;
  const x = (actor: string): number =>
    COLUMN / 2 + parties.indexOf(partyOf(actor, leader)) * COLUMN;
  return (
    <>
      <Heads parties={parties} width={width} />
      <svg className="diagram" width={width} height={height} role="img" aria-label={t('diagram')}>
        {parties.map((p, i) => (
          <g key={p} className={partyClass(p)}>
            <path className="life" d={`M${COLUMN / 2 + i * COLUMN} 0V${height - 8}`} />
          </g>
        ))}
        {hops.map((h, i) => {
          const y = 32 + i * STEP;
          return (
            <g key={h.n} onClick={() => director.look(h.n)}>
              <rect
                ref={h.n === lit ? reveal : undefined}
                className={`row ${h.n === lit ? 'lit' : ''}`}
                x={0}
                y={y - 30}
                width={width}
                height={STEP}
                rx={5}
              />
              <Arrow hop={h} x0={x(h.from)} x1={x(h.to)} y={y} lit={h.n === lit} />
              <circle className={`no ${h.n === lit ? 'lit' : ''}`} cx={x(h.from)} cy={y} r={9} />
              <text className={`num ${h.n === lit ? 'lit' : ''}`} x={x(h.from)} y={y + 4}>
                {h.n}
              </text>
            </g>
          );
        })}
      </svg>
    </>
  );
}

/** The story as a sequence diagram, and as a numbered text beside it. */
export function Sequence() {
  const { t } = useTranslation('sequence');
  const story = usePlayback((p) => p.story);
  const shown = usePlayback((p) => p.shown);
  const lit = usePlayback((p) => p.lit);
  const hops = useMemo(() => story?.hops.slice(0, shown) ?? NONE, [story, shown]);
  if (hops.length === 0) return <p className="notyet">{t('empty')}</p>;
  return (
    <div className="sequence">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, and has nothing else to focus */}
      <section className="drawn" aria-label={t('diagram')} tabIndex={0}>
        <Diagram hops={hops} lit={lit} />
      </section>
      <div className="words">
        <h3>{t('inWords')}</h3>
        <StoryList />
      </div>
    </div>
  );
}
