import { useTranslation } from 'react-i18next';
import type { NodeRow } from '../../../../protocol/rows.ts';
import { type Rect, rectStyle } from '../../../base/kit/geometry.ts';
import { isAside } from '../../../base/graph/joining.ts';
import type { Layout, MachineRect } from '../../../base/graph/layout.ts';
import { bodyOf, stationOf } from '../../../base/graph/stations.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { Version } from './Version.tsx';
import { SymptomText } from './SymptomText.tsx';
import type { MachineFacts, MapFacts, ProgramFacts } from '../facts/readMap.ts';
import { machineOf } from '../../../base/story/actors.ts';
import './tags.css';

/** The phases of a join that a card lists. The last one ends when the machine has its Node. */
const JOIN_STEPS = ['preflight', 'discovery', 'kubelet-start', 'kubelet-wait-bootstrap'] as const;
/** A lower card lists only the present one. */
const STEPS_FROM_H = 92;
const ROW_TAGS_FROM_W = { version: 170, symptom: 230 };
/** A station of this width has room for its version beside its name. */
const VERSION_INSIDE_FROM_W = 240;
const OCTAGON_W = 22;

/** Returns the place of a symptom that would cover the station above its own. */
function clearOfNeighbors(id: string, { x, y, w, h }: Rect) {
  if (id.endsWith('/kube-apiserver')) return { top: y + h, translate: '-50% -20%' };
  if (id.endsWith('/kube-scheduler')) return { left: x, translate: '0 -80%' };
  if (id.endsWith('/kube-controller-manager')) return { left: x + w, translate: '-100% -80%' };
  return undefined;
}

interface StationProps {
  readonly id: string;
  readonly program: ProgramFacts;
  readonly isFirst: boolean;
  readonly newest: string;
  readonly layout: Layout;
}

/**
 * Renders a station's symptom, or else its version, on its edge or in its row of a narrow card.
 * A card with too little room has only its first symptom, on its own upper edge.
 */
function StationTag({ id, program, isFirst, newest, layout }: StationProps) {
  const s = stationOf(layout, id);
  if (s?.id !== id) return null;
  const { symptom, version } = program;
  const { narrow: isStop, x, y, w } = layout.places.get(machineOf(id))!;
  if (!symptom && !isStop) {
    const isInside = s.w >= VERSION_INSIDE_FROM_W;
    // At its outer corner, it is clear of etcd.
    const isLeft = s.x + s.w < x + w / 2;
    const translate = isInside ? 'calc(-100% - 6px) -50%' : `${isLeft ? 0 : -100}% -85%`;
    const corner = { left: isLeft ? s.x : s.x + s.w, top: s.y + (isInside ? s.h / 2 : 0) };
    return (
      <span className="station-tag" style={{ ...corner, translate }} data-id={`tag/${id}`}>
        <Version of={version} newest={newest} />
      </span>
    );
  }
  const isInRow = isStop && w >= ROW_TAGS_FROM_W[symptom ? 'symptom' : 'version'];
  const isOnCard = symptom && isStop && !isInRow;
  if (isOnCard && !isFirst) return null;
  const left = isStop ? x + w - (symptom && isInRow ? OCTAGON_W : 4) : s.x + s.w / 2;
  const top = isInRow ? s.y + s.h / 2 + 1 : isOnCard ? y + 3 : s.y;
  return (
    <span
      className={`station-tag ${symptom ? 'symptom' : ''} ${isStop ? '' : 'centred'}`}
      style={{ left, top, ...(!isStop && clearOfNeighbors(id, s)) }}
      data-id={`tag/${id}`}
    >
      {symptom ? <SymptomText symptom={symptom} /> : <Version of={version} newest={newest} />}
    </span>
  );
}

function JoinSteps({
  phases,
  state,
  isWhole,
}: NonNullable<NodeRow['kubeadm']> & { isWhole: boolean }) {
  const { t } = useTranslation('tags');
  const at = JOIN_STEPS.findLastIndex((phase) => phases.includes(phase));
  const present = state === 'failed' ? 'error' : 'creating';
  return (
    <ol>
      {JOIN_STEPS.map((phase, i) => (
        <li key={phase} className={i > at ? 'dim' : ''} hidden={!isWhole && i !== at}>
          <Mark name={i < at ? 'ready' : i === at ? present : 'c-stand'} size={14} />
          {t(phase)}
        </li>
      ))}
    </ol>
  );
}

/** Renders what a machine outside of the cluster has, or how far it has joined. */
function Aside({
  kubeadm,
  card,
  layout,
}: {
  kubeadm: NodeRow['kubeadm'];
  card: MachineRect;
  layout: Layout;
}) {
  const { t } = useTranslation('tags');
  const box = bodyOf(card, layout);
  const isJoining = kubeadm?.action.startsWith('join') && kubeadm.state !== 'done';
  const isRoomy = box.h >= STEPS_FROM_H;
  const word = kubeadm?.state === 'running' ? `kubeadm ${kubeadm.action.split('-')[0]}` : '';
  return (
    <div className="aside-body" style={rectStyle(box)} data-id={`aside/${card.name}`}>
      <b>{word || t(isJoining ? 'failed' : 'aside')}</b>
      {isJoining && <JoinSteps {...kubeadm!} isWhole={isRoomy} />}
      {!isJoining && isRoomy && <p>{t('aside.has')}</p>}
    </div>
  );
}

function MachineTag({ machine, layout }: { machine: MachineFacts; layout: Layout }) {
  const { node, kubeadm: run, isLoggedIn } = machine;
  const card = node && layout.places.get(node.name);
  const { t } = useTranslation('tags');
  if (!card) return null;
  if (isAside(node)) return <Aside kubeadm={run} card={card} layout={layout} />;
  const phase = run?.state === 'running' && run.phases.at(-1);
  if (!phase && !isLoggedIn) return null;
  const top = card.controlPlane ? card.y + 2 : bodyOf(card, layout).y + 12;
  return (
    <span
      className={`station-tag ${phase ? 'phase' : 'here'} centred`}
      style={{ left: card.x + card.w / 2, top }}
    >
      {phase ? `kubeadm: ${phase.split('/').at(-1)}` : t('here')}
    </span>
  );
}

function NoControlPlane({ layout }: { layout: Layout }) {
  const { t } = useTranslation('tags');
  const { x, y, w, h } = layout.bands.controlPlane;
  const top = layout.narrow ? 28 : 10;
  const width = Math.min(300, w - layout.gutter - 16);
  const left = x + layout.gutter + (w - layout.gutter - 8 - width) / 2;
  return (
    <div
      className="aside-body vacant"
      style={rectStyle({ x: left, y: y + top, w: width, h: h - top - 10 })}
    >
      <b>{t('vacant')}</b>
      <p>
        <RichText text={t('vacant.how')} />
      </p>
    </div>
  );
}

/** Renders symptoms, versions of the control plane, the progress of kubeadm and the terminal's login over the cards. */
export function Tags({ facts, layout }: { facts: MapFacts; layout: Layout }) {
  const machines = Object.entries(facts.machines);
  return (
    <div className="map-tags">
      {!machines.some(([, { node }]) => node?.controlPlane) && <NoControlPlane layout={layout} />}
      {machines.map(([name, machine]) => (
        <MachineTag key={name} {...{ machine, layout }} />
      ))}
      {machines.flatMap(([name, { programs }]) => {
        const first = Object.values(programs).find(({ symptom }) => symptom);
        return Object.entries(programs)
          .filter(([, { symptom, version }]) => (symptom ? !facts.hidesSymptoms : version))
          .map(([binary, program]) => (
            <StationTag
              key={`${name}/${binary}`}
              id={`${name}/${binary}`}
              isFirst={program === first}
              newest={facts.common.newestVersion}
              {...{ program, layout }}
            />
          ));
      })}
    </div>
  );
}
