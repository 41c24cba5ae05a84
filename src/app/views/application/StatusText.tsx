import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Application } from '../../../protocol/application.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { NARROW, useMedia } from '../../base/kit/useMedia.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { rejectionCaption, useRejections } from '../../base/stores/rejections.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { applicationStatus } from './applicationStatus.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { useDiagram } from './diagram/diagramStore.ts';
import { overviewHint, statusSentence } from './statusSentence.ts';
import { useReplaying } from '../../panels/share/useReplaying.ts';

/** The caption of the view while no story is read: the state of the application, and what to try. */
export function StatusText({ facts }: { facts: Application }) {
  const { t } = useTranslation('application');
  const status = useMemo(() => applicationStatus(facts), [facts]);
  const problems = useProblems((all) => all.length);
  const hasDiagram = useApplication((s) => s.shows === 'diagram' && s.rollout === '');
  const hasFocus = useApplication((s) => s.focus !== '');
  const isOverview = useDiagram((s) => s.form === 'overview') && !hasFocus;
  const isPhone = useMedia(NARROW);
  const isApplying = useApplying((s) => s.pending);
  const isReplaying = useReplaying();
  const shownFile = useEditor((s) => activeFile(s).name);
  // An error in a file that was put aside does not hide a running application.
  const rejections = useRejections().filter(
    ({ file }) => file === shownFile || status.wanted === 0,
  );
  if (rejections.length > 0) {
    const { caption, params } = rejectionCaption(rejections);
    return <RichText text={t(caption, params)} />;
  }
  if (isReplaying) return <RichText text={t('status.replaying')} />;
  if (isApplying && status.state === 'empty') return <RichText text={t('status.applying')} />;
  const invites = hasDiagram && problems === 0 && status.state === 'up' && status.services > 0;
  const tool = isOverview ? overviewHint(facts, isPhone) : status.isExposed ? 'browser' : 'service';
  const hint = invites ? ` ${t(`hint.${tool}`)}` : '';
  return <RichText text={statusSentence(status, problems) + hint} />;
}
