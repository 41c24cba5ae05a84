import { Server } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimeAction, TimeRecording } from '../../../../protocol/overTime.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { clockParts } from '../../../base/kit/clock.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';

/** The name of a workload or a node, with its symbol. */
export function SubjectName({ subject }: { readonly subject: string }) {
  const { t } = useTranslation('overTime');
  const { kind, namespace, name } = parseKey(subject);
  return (
    <>
      {kind === 'Node' && <Server aria-hidden />}
      {namespace && <WorkloadChip {...workloadNamed(namespace, name)} />}
      <b className="cut">{name || t('choose')}</b>
    </>
  );
}

/** The picture's title as text. */
export function SubjectTitle({ subject }: { readonly subject: string }) {
  return (
    <p className="over-time-subject flex-row">
      <SubjectName subject={subject} />
    </p>
  );
}

/** A picture shows a moment of the state before its action. */
export const justBefore = ({ at }: TimeAction): number => Math.round(at - SECOND);

/** Names an action as the beginning of a picture. */
export function actionText(
  { kind, target }: TimeAction,
  subject: string,
  t: Translate<'overTime'>,
): string {
  return t(`since.${kind === 'create' && target === subject ? 'applied' : kind}`, {
    name: parseKey(target || subject).name,
  });
}

/** Says where a picture begins. `since` is the reader's choice, µs, or 0. */
export function sinceText(
  recording: TimeRecording,
  since: number,
  t: Translate<'overTime'>,
): string {
  const { subject, actions, from, isWatched, isCut } = recording;
  if (isWatched) return t('since.watched');
  const first = since > 0 ? actions.find((action) => justBefore(action) === since) : actions[0];
  const start = first
    ? actionText(first, subject, t)
    : t('since.time', { time: clockParts(from)[0] });
  return isCut ? t('since.cut', { start }) : start;
}

/** That beginning as text. */
export function SinceTitle({ text }: { readonly text: string }) {
  return (
    <p className="over-time-since flex-row">
      <span className="cut">{text}</span>
    </p>
  );
}
