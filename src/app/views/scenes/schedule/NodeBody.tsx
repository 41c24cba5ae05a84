import { Check, Dice3, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { PodCard } from '../../../base/draw/cards.tsx';
import { drawnPod } from './podName.ts';
import { Bars } from './Bars.tsx';
import { variables } from './Board.ts';
import { FixButton } from './FixButton.tsx';
import type { NodeResult } from './Picture.ts';
import { RefusalPicture } from './RefusalPicture.tsx';
import { RoomTray } from './RoomTray.tsx';
import type { ShowProps } from './Show.ts';
import { isFiltering, pictureAt } from './Show.ts';
import { Stamp } from './Stamp.tsx';

const VICTIMS_MAX = 3;

/** The props of a node's drawing. */
export interface NodeProps extends ShowProps {
  readonly node: NodeResult;
}

/** Whether a step has come to the winner. */
function isChosen({ step }: ShowProps): boolean {
  return step === 'choose' || step === 'bind' || step === 'second';
}

/** Returns the attributes by which the style sheet colours a node. */
export function nodeState(p: NodeProps) {
  const { winner, tied } = pictureAt(p);
  return {
    'data-node': p.node.name,
    'data-verdict': p.node.verdict,
    'data-won': (isChosen(p) && p.node === winner) || undefined,
    'data-drawn': tied.length > 0 || undefined,
  };
}

/** The outline of a node that fits or wins, and the one that jumps between tied nodes. */
export function NodeRings(p: NodeProps & { among: readonly string[] }) {
  const turn = p.step === 'choose' ? p.among.indexOf(p.node.name) : -1;
  const fits = p.step === 'filter' && p.node.verdict === 'fits';
  const preempts = p.step === 'preempt' && p.node.victims.length > 0;
  return (
    <>
      {(fits || preempts) && <i className="sched-ring" />}
      {turn >= 0 && (
        <i className="sched-ring turn" style={variables({ turn, turns: p.among.length })} />
      )}
      {nodeState(p)['data-won'] && <i className="sched-ring won" />}
    </>
  );
}

/** The result beside a node's name: "fits", or its total, with a die if it was drawn. */
export function NodeScore(p: NodeProps) {
  const { t } = useTranslation('schedule');
  const { verdict, total } = p.node;
  if (verdict !== 'fits') return null;
  if (p.step === 'filter' || total === undefined) {
    return (
      <b key="fits" className="sched-fits" aria-hidden="true">
        <Check />
        {t('verdict.fits')}
      </b>
    );
  }
  const state = nodeState(p);
  return (
    <b key={p.step === 'second' ? 'second' : 'first'} className="sched-total" aria-hidden="true">
      {state['data-won'] && state['data-drawn'] && <Dice3 />}
      {total}
    </b>
  );
}

function Victims({ node: { victims } }: NodeProps) {
  const { t } = useTranslation('schedule');
  const listed = victims.length > VICTIMS_MAX ? victims.slice(0, VICTIMS_MAX - 1) : victims;
  return (
    <>
      <b className="sched-heading">{t('victims', { count: victims.length })}</b>
      {listed.map((pod, i) => (
        <PodCard
          key={pod.key}
          pod={drawnPod(pod)}
          className="sched-victim"
          style={variables({ i })}
        >
          <X />
        </PodCard>
      ))}
      {listed.length < victims.length && (
        <p className="sched-line">{t('more', { count: victims.length - listed.length })}</p>
      )}
    </>
  );
}

function Passed({ node: { room } }: NodeProps) {
  const { t } = useTranslation('schedule');
  return (
    <>
      {room && <RoomTray resource={room.resource} amounts={room} />}
      {([room?.resource === 'memory' ? 'cpu' : 'memory', 'taint'] as const).map((check) => (
        <p key={check} className="sched-line">
          <Check className="ok" />
          {t(`passed.${check}`)}
        </p>
      ))}
    </>
  );
}

/** What the filters found on a node. With `stamped`, a refusal begins with its stamp. */
export function NodeFacts(p: NodeProps & { stamped: boolean }) {
  const { t } = useTranslation('schedule');
  const { node, step } = p;
  const preempts = step === 'preempt' && node.victims.length > 0;
  return (
    <div key={String(preempts)} className="sched-facts" aria-hidden="true">
      {preempts && <Victims {...p} />}
      {!preempts && node.refusal && p.stamped && <Stamp refusal={node.refusal} />}
      {!preempts && node.refusal && (
        <RefusalPicture refusal={node.refusal} pod={pictureAt(p).pod} />
      )}
      {node.verdict === 'fits' && <Passed {...p} />}
      {node.verdict === 'unseen' && <p className="sched-line">{t('verdict.unseen')}</p>}
    </div>
  );
}

/** The inside of a node's card: its bars once it is scored, else its facts and its fix. */
export function NodeBody(p: NodeProps & { labels: 'words' | 'both' }) {
  const { node, show, step } = p;
  if (!isFiltering(step) && node.total !== undefined) {
    const top = pictureAt(p).winner?.total || 1;
    return <Bars key={String(step === 'second')} bars={node.bars} top={top} labels={p.labels} />;
  }
  const fix = show.fixes.find((f) => f.node === node.name);
  return (
    <>
      <NodeFacts {...p} stamped />
      {fix && <FixButton fix={fix} main={fix === show.fixes[0]} />}
    </>
  );
}
