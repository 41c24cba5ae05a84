import { HardDrive, Link, Lock, Pin, Plug, Tag, Unlink } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../base/kit/translate.ts';
import type { Amounts } from '../../../../engine/scheduler/why/Finding.ts';
import type { ClaimedDisk, ShownPod } from '../../../../protocol/scheduling.ts';
import { PodCard, PodChip } from '../../../base/draw/cards.tsx';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { drawnPod, namespaceIn } from './podName.ts';
import { RoomTray } from './RoomTray.tsx';
import type { Refusal } from './Stamp.tsx';
import { withoutDomain } from './ruleWords.ts';
import { Token } from './Token.tsx';

const SQUARES_MAX = 7;
/** The sentences for the volume filters, by words of their reasons. */
const VOLUME_REASONS = [
  ['not found', 'missing'],
  ['unbound', 'unbound'],
  ['available persistent volumes', 'unbound'],
  ['node affinity', 'elsewhere'],
  ['volume zone', 'elsewhere'],
  ['ReadWriteOncePod', 'used'],
] as const;

/** The matching Pods of a domain as squares, with the new one beyond the limit. */
function Squares({ amounts: { taken, asks } }: { amounts: Amounts }) {
  return (
    <span className="sched-squares flex-row">
      {taken > SQUARES_MAX && <b>{taken} ×</b>}
      {Array.from({ length: taken > SQUARES_MAX ? 1 : taken }, (_, i) => (
        <i key={i} />
      ))}
      {asks > 0 && <i className="excess" />}
    </span>
  );
}

function drawingOf(refusal: Refusal, pod: ShownPod): ReactNode {
  const { kind, subject, amounts, pods: [other] = [] } = refusal.finding;
  switch (kind) {
    case 'taint':
      return <Token icon={Lock} text={withoutDomain(subject)} />;
    case 'cordon':
      return <i className="sched-barrier" />;
    case 'nodeAffinity':
    case 'spreadLabel':
      return <Token icon={Tag} text={withoutDomain(subject)} missing />;
    case 'podAffinity':
    case 'antiAffinity':
    case 'repelled':
      return (
        <>
          <PodChip pod={drawnPod(pod)} />
          {kind === 'podAffinity' ? <Link /> : <Unlink />}
          {other ? (
            <PodCard pod={drawnPod(other)} />
          ) : (
            <Token icon={Tag} text={subject} missing={kind === 'podAffinity'} />
          )}
        </>
      );
    case 'spread':
      return amounts && <Squares amounts={amounts} />;

    case 'volume':
      // A disk in this card would look as if the node had it.
      if (sentenceOf(refusal) === 'lacks.volume.elsewhere') return null;
      return <Token icon={HardDrive} text={subject} missing />;
    case 'port':
    case 'pinned':
    case 'gate':
      return <Token icon={{ port: Plug, pinned: Pin, gate: Lock }[kind]} text={subject} />;
    default:
      return null;
  }
}

/** Returns the key of the sentence under a picture; undefined if the plugin's own words are shown. */
function sentenceOf({
  finding: { kind, actual, amounts },
  status,
}: Refusal): TextKeys['schedule'] | undefined {
  if (kind === 'other' || kind === 'resources' || (kind === 'spread' && !amounts)) return undefined;
  // `LabelPair` draws a selector.
  if (kind === 'selector') return undefined;
  if (kind === 'volume') {
    const known = VOLUME_REASONS.find(([words]) => status.reasons[0]?.includes(words));
    return known && `lacks.volume.${known[1]}`;
  }
  return actual !== undefined && kind !== 'spread' ? 'lacks.value' : `lacks.${kind}`;
}

interface Props {
  readonly refusal: Refusal;
  readonly pod: ShownPod;
  /** A local disk of the Pod that is on another node. */
  readonly remoteDisk?: ClaimedDisk | undefined;
}

/** A small picture of what a node lacks, with one line of words. */
export function RefusalPicture({ refusal, pod, remoteDisk }: Props) {
  const { t } = useTranslation('schedule');
  const { kind, subject, actual, amounts, pods = [] } = refusal.finding;
  const { reasons } = refusal.status;
  const drawing = drawingOf(refusal, pod);
  const key = sentenceOf(refusal);
  const holds = (p: ShownPod): boolean =>
    kind === 'port' || (kind === 'resources' && !isSystem(namespaceIn(p)));
  const [holder, ...others] = pods.filter(holds);
  return (
    <>
      {drawing && <div className="sched-drawing">{drawing}</div>}
      {kind === 'resources' && amounts && <RoomTray resource={subject} amounts={amounts} />}
      {key && (
        <p className="sched-line flex-row">
          {key === 'lacks.volume.elsewhere' && remoteDisk
            ? t('disk.remote', { ...remoteDisk })
            : t(key, { actual: actual && withoutDomain(actual), most: amounts?.has })}
        </p>
      )}
      {!key && kind !== 'resources' && <code className="sched-reason">{reasons.join(', ')}</code>}
      {kind === 'resources' && reasons.length > 1 && (
        <code className="sched-reason">+ {reasons.slice(1).join(', ')}</code>
      )}
      {holder && (
        <p className="sched-line flex-row extra">
          {t('takenBy')} <PodCard pod={drawnPod(holder)} />
          {others
            .filter((p) => p.owner === '' || p.owner !== holder.owner)
            .map((p) => (
              <PodChip key={p.key} pod={drawnPod(p)} />
            ))}
        </p>
      )}
    </>
  );
}
