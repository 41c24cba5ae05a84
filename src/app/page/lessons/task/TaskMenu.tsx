import { Ellipsis } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { CloseButton } from '../../../base/kit/Button.tsx';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import type { KeyAfter } from '../../../base/kit/translate.ts';
import { siblingUrl } from '../../../base/link/experimentUrl.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { DRAFT } from '../../curriculum/catalogue.ts';
import { showIndex } from '../../curriculum/coursePage.ts';
import { finishExam } from '../exam.ts';
import { fastForward, openLesson, revealCauses } from '../player.ts';
import { usePlayer } from '../playerStore.ts';
import { downloadFiles } from '../project/lateProject.ts';
import { resetTask } from '../resetTask.ts';
import { mainButton } from './keepingFocus.ts';
import { openInEditor } from './openInEditor.ts';

interface Props {
  readonly entry: Entry;
  readonly onSolve: () => void;
}

/** Returns the entries that help with the current task. */
function useHelp({ entry: { lesson }, onSolve }: Props): readonly MenuEntry[] {
  const { t } = useTranslation('lessons');
  const { status, solving, forwarding } = usePlayer();
  const showsCauses = useCan('seeCauses');
  if (!status) return [];
  const isOpen = status.phase === 'open';
  return [
    isOpen && {
      id: 'lesson/help',
      label: t('do.help'),
      disabled: solving,
      act: onSolve,
      focusAfter: mainButton,
    },
    // In other lessons it is a button, because their tasks may ask for it.
    isOpen &&
      lesson.project && {
        id: 'lesson/forward',
        label: t('do.forward'),
        disabled: forwarding || !status.hasActed,
        act: () => void fastForward(),
      },
    !showsCauses && {
      id: 'lesson/causes',
      label: t('causes.show'),
      act: () => revealCauses(status.index),
    },
  ].filter((entry) => !!entry);
}

/** The one menu of a lesson, and the button that leaves it. */
export function TaskMenu(props: Props) {
  const { entry } = props;
  const { t } = useTranslation('lessons');
  const inExam = usePlayer((p) => p.exam !== undefined);
  const help = useHelp(props);
  const item = (id: KeyAfter<'lessons:menu.'>, act: () => unknown): MenuEntry => ({
    id: `lesson/${id}`,
    label: t(`menu.${id}`),
    act,
  });
  const reset: MenuEntry = {
    id: 'lesson/rebuild',
    label: t('do.reset'),
    hint: t('reset.about'),
    act: resetTask,
  };
  const entries = (): readonly MenuEntry[] =>
    inExam
      ? [reset, item('finish', finishExam)]
      : [
          ...help,
          reset,
          { ...item('restart', () => openLesson(entry)), apart: true },
          ...(entry.lesson.project ? [item('download', () => downloadFiles(entry))] : []),
          item('index', () => showIndex(entry.course.startsWith(OWN) ? entry.course : '')),
          item('edit', () => openInEditor(entry.course === DRAFT ? undefined : entry.source)),
        ];
  return (
    <div className="task-menu">
      <LazyMenu name={t('menu')} dataId="lesson/menu" className="btn bare" entries={entries}>
        <Ellipsis size={16} aria-hidden />
      </LazyMenu>
      {!inExam && (
        <CloseButton
          label={t('leave')}
          data-id="lesson/leave"
          onClick={() => void handedIn().moveTo(siblingUrl({}))}
        />
      )}
    </div>
  );
}
