import { Check, Database, Link, LockOpen, Tag, X } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { NodeCard, PodCard, PodChip } from '../../../base/draw/cards.tsx';
import { Cause } from './Causes.tsx';
import { OfferedFix } from './OfferedFix.tsx';
import { decidingLabel, LabelPair, lackedLabel } from './LabelPair.tsx';
import { drawnPod } from './podName.ts';
import { RefusalPicture } from './RefusalPicture.tsx';
import type { Measures } from './Requested.tsx';
import { Requested } from './Requested.tsx';
import { ScoreRows } from './ScoreRows.tsx';
import type { NodeProps } from './Show.ts';
import { isFiltering, pictureAt } from './Show.ts';
import { withoutDomain } from './ruleWords.ts';
import { Stamp } from './Stamp.tsx';
import { Token } from './Token.tsx';

const VICTIMS_MAX = 3;

function Victims({ node: { victims } }: NodeProps) {
  const { t } = useTranslation('schedule');
  const listed = victims.length > VICTIMS_MAX ? victims.slice(0, VICTIMS_MAX - 1) : victims;
  return (
    <>
      <b className="sched-heading">{t('victims', { count: victims.length })}</b>
      {listed.map((pod, i) => (
        <PodCard key={pod.key} pod={drawnPod(pod)} className="sched-victim" style={{ '--i': i }}>
          <X />
        </PodCard>
      ))}
      {listed.length < victims.length && (
        <p className="sched-line flex-row">
          {t('more', { count: victims.length - listed.length })}
        </p>
      )}
    </>
  );
}

/** The Pod on a node or near it that satisfies the new Pod's affinity. */
export function RequiredPod(p: NodeProps) {
  const [neighbor] = p.node.facts?.requiredPods ?? [];
  if (!neighbor) return null;
  return (
    <div className="sched-drawing" aria-hidden="true">
      <PodChip pod={drawnPod(pictureAt(p).pod)} />
      <Link />
      <Cause {...neighbor} />
    </div>
  );
}

function Passed(p: NodeProps) {
  const { t } = useTranslation('schedule');
  const [label = ''] = p.node.facts?.requiredLabels ?? [];
  const [taint = ''] = p.node.facts?.tolerated ?? [];
  const [neighbor] = p.node.facts?.requiredPods ?? [];
  // A card has room for three lines.
  const checks = (['cpu', 'memory', 'taint'] as const).slice(0, neighbor && !taint ? 2 : 3);
  return (
    <>
      <RequiredPod {...p} />
      {decidingLabel(pictureAt(p)) ? (
        <LabelPair {...p} />
      ) : (
        <Token icon={Tag} text={withoutDomain(label)} />
      )}
      {checks.map((check) => (
        <p key={check} className="sched-line flex-row">
          <Check className="ok" />
          {t(check === 'taint' && taint ? 'passed.tolerated' : `passed.${check}`)}
        </p>
      ))}
      {/* With its effect, a taint is wider than the card. */}
      <Token icon={LockOpen} text={withoutDomain(taint).replace(/:.*/, '')} />
    </>
  );
}

/** What the filters found on a node. With `stamped`, a refusal begins with its stamp. */
export function NodeFacts(p: NodeProps & { stamped: boolean }) {
  const { t } = useTranslation('schedule');
  const { node, step } = p;
  const { pod, disks = [] } = pictureAt(p);
  const claims = disks.filter((disk) => disk.node === node.name).map(({ claim }) => claim);
  const preempts = step === 'preempt' && node.victims.length > 0;
  return (
    <div key={String(preempts)} className="sched-facts flex-column" aria-hidden="true">
      {preempts && <Victims {...p} />}
      {!preempts && node.refusal && p.stamped && <Stamp refusal={node.refusal} />}
      {!preempts && node.refusal && <LabelPair {...p} />}
      {!preempts && node.refusal && !lackedLabel(node) && (
        <RefusalPicture
          refusal={node.refusal}
          pod={pod}
          remoteDisk={disks.find((disk) => disk.node !== node.name)}
        />
      )}
      {node.verdict === 'fits' && <Passed {...p} />}
      {node.verdict === 'unseen' && <p className="sched-line flex-row">{t('verdict.unseen')}</p>}
      {claims.length > 0 && (
        <p className="sched-disk flex-row">
          <Database />
          {t('disk.here', { claim: claims.join(', ') })}
        </p>
      )}
    </div>
  );
}

interface Props extends NodeProps {
  readonly measures: Measures;
  readonly style: CSSProperties;
  readonly children?: ReactNode;
}

/** A node's card: its scores once it has them, else what the filters found and its fix. */
export function Candidate({ style, children, ...p }: Props) {
  const { t } = useTranslation('schedule');
  const { node, show, step } = p;
  const score = isFiltering(step) ? undefined : node.score;
  const isDecided = !isFiltering(step) && step !== 'score';
  const fix = show.fixes.find((f) => f.node === node.name);
  const result = score ? (
    <span className="sched-total" aria-hidden="true">
      {isDecided && score.lead >= 0 && <small>{t(score.lead > 0 ? 'wins' : 'tie')}</small>}
      <b>{score.total}</b>
    </span>
  ) : (
    <b className="sched-fits" aria-hidden="true">
      <Check />
      {t('verdict.fits')}
    </b>
  );
  return (
    <NodeCard
      node={{ name: node.name }}
      aside={node.verdict === 'fits' && result}
      className="sched-node flex-column"
      style={style}
      title={node.name}
      data-node={node.name}
      data-verdict={step === 'preempt' && node.victims.length > 0 ? 'preempts' : node.verdict}
      data-won={(isDecided && node === pictureAt(p).winner) || undefined}
    >
      <div key={String(step === 'second')} className="sched-body flex-column">
        <Requested {...p} />
        {score && <LabelPair {...p} />}
        {score ? <ScoreRows {...p} score={score} /> : <NodeFacts {...p} stamped />}
        {fix && <OfferedFix fix={fix} main={fix === show.fixes[0]} />}
      </div>
      {children}
    </NodeCard>
  );
}
