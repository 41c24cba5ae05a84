import { ChevronDown, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { parseKey } from '../../../../protocol/keys.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import type { TextKey } from '../../../base/kit/translate.ts';
import { HiddenNote } from '../../../base/kit/HiddenNote.tsx';
import { late } from '../../../base/kit/late.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { hasDraftCaption, useDraft } from '../../../base/stores/draftStore.ts';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import {
  activeFile,
  activeVerdicts,
  FIRST_FILE,
  lastEdit,
  useEditor,
} from '../../../base/stores/editorStore.ts';
import { useFirstScreen } from '../../../base/stores/firstScreen.ts';
import { useProject } from '../../../base/stores/lessonStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';
import { LateDraftText } from '../draft/lateDraft.ts';
import { appliedWith } from '../files/projectFolder.ts';
import { useCaret } from '../text/caret.ts';
import { useUnapplied } from '../text/unapplied.ts';
import type { Progress } from './applying.ts';
import { applyActive, stopApplying, useApplying } from './applying.ts';
import { setBesideApply } from './besideApply.ts';
import { clearCommandNote, useCommandNote } from './commandNote.ts';
import { applyCommand } from './applyCommand.ts';
import { StandingClock } from './StandingClock.tsx';
import { tally } from './tally.ts';
import { Verdicts } from './Verdicts.tsx';

const Diagnostics = late(async () => (await import('../diagnostics/Diagnostics.tsx')).Diagnostics);
const DiffersNote = late(async () => (await import('../change/DiffersNote.tsx')).DiffersNote);
const CompareButton = late(async () => (await import('../change/CompareButton.tsx')).CompareButton);

/** The id of an empty element after Apply, for buttons that follow it in the Tab order. */
export const AFTER_APPLY = 'after-apply';

function ApplyButton({ first }: { first: boolean }) {
  const { t } = useTranslation('editor');
  const sent = useApplying((s) => s.sent);
  const isUnsent = useEditor((s) => {
    const { id, text } = activeFile(s);
    return !s.verdicts[id] || (sent[id] ?? text) !== text;
  });
  // A writing lesson applies its folder itself, so only the cluster knows what is left.
  const isUnapplied = useUnapplied(({ files }) => files.length > 0);
  const due = useProject() ? isUnapplied : isUnsent;
  return (
    <Button
      className={`apply-button ${due ? 'due' : ''} ${first ? 'first' : ''}`}
      data-id="button/apply"
      title="Ctrl+Enter"
      aria-keyshortcuts="Control+Enter Meta+Enter"
      onClick={() => void applyActive()}
    >
      <Play size={14} fill="currentColor" aria-hidden />
      {t('apply')}
    </Button>
  );
}

function ProgressText({ stopped, done, documents }: Progress) {
  const { t } = useTranslation('editor');
  return (
    <p>
      {t(stopped ? 'stopped' : 'applying', { done, documents })}{' '}
      {!stopped && (
        <Button look="link" onClick={stopApplying}>
          {t('stop')}
        </Button>
      )}
    </p>
  );
}

function WaitText({ text }: { text: string }) {
  const { t } = useTranslation('editor');
  return (
    <p>
      <RichText text={text} />{' '}
      <Button look="link" onClick={stopApplying}>
        {t('stop')}
      </Button>
    </p>
  );
}

/** Renders what Apply will do: an invitation on the first screen, and later its command. */
function Prompt({ first }: { first: boolean }) {
  const { t } = useTranslation('editor');
  const name = useEditor((s) => activeFile(s).name);
  const project = useProject();
  if (!first) return <code className="dim">{applyCommand(project ? `${project}/` : name)}</code>;
  return (
    <p className="invitation">
      <b>{t('invite.press')}</b> {t('invite.watch')}
    </p>
  );
}

function CommandNote({ command, why }: { command: string; why: TextKey }) {
  const { t } = useTranslation('editor');
  return (
    <p className="command-note" data-id="editor/command">
      <CloseButton size="small" label={t('closeNote')} onClick={clearCommandNote} />
      <RichText text={t(why)} /> {command && <code className="code-block pre-wrap">{command}</code>}
    </p>
  );
}

interface SummaryProps {
  readonly verdicts: readonly Verdict[];
  readonly open: boolean;
  readonly onToggle: () => void;
}

/** Renders many results in one line: a button that unfolds them. */
function Summary({ verdicts, open, onToggle }: SummaryProps) {
  const { t } = useTranslation('editor');
  const counts = tally(verdicts);
  const parts = counts.map(({ verb, count, only }, i) => (
    <span key={verb} className={verb}>
      {i > 0 && ' · '}
      {only ? <code>{only}</code> : t(`${i === 0 ? 'objects' : 'more'}.${verb}`, { count })}
    </span>
  ));
  return (
    <Button
      look="plain"
      className="answer-tally flex-row"
      data-id="button/answers"
      aria-expanded={open}
      onClick={onToggle}
    >
      <span>{parts}</span>
      <ChevronDown size={14} aria-hidden />
    </Button>
  );
}

/** Returns the results of the last Apply. Those of a folder give way to its command when a file changes. */
function useResults(): readonly Verdict[] {
  const project = useProject();
  const sent = useApplying((state) => state.sent);
  return useEditor(
    useShallow((state) => {
      if (!project) return activeVerdicts(state);
      const files = appliedWith(activeFile(state), state.files);
      const isCurrent = files.every(({ id, text }) => (sent[id] ?? '') === text);
      return isCurrent ? files.flatMap(({ id }) => state.verdicts[id] ?? []) : [];
    }),
  );
}

/** Renders Apply with its result in one line, and above them what needs attention. */
export function Outcome() {
  const { t } = useTranslation('editor');
  const first = useFirstScreen();
  const verdicts = useResults();
  const project = useProject();
  const { pending, progress, deleting, webhook } = useApplying();
  const [unfolded, setUnfolded] = useState<readonly Verdict[]>();
  const open = unfolded === verdicts;
  const active = useEditor((s) => s.active);
  const note = useCommandNote((n) => (n?.file === active ? n : undefined));
  // The first file has no notes before its Apply, so the first screen needs no YAML parser.
  const noted = useEditor((s) => activeFile(s).text !== FIRST_FILE.text) || verdicts.length > 0;
  const isDraft = useDraft(({ shows }) => shows === 'draft');
  // In a lesson on a phone, the draft and its caption are behind another tab.
  const tellsOfDraft = [useDraft(hasDraftCaption), useMedia(NARROW), project].every(Boolean);
  const showsCauses = useCan('seeCauses');
  const troubled = useProblems((all) => all.length > 0);
  const isRejected = useEditor((s) =>
    rejectionsIn(s).some(({ file }) => file === activeFile(s).name),
  );
  // A lesson opens sooner without the checks, which its own files rarely need.
  const isUntouched = [!useCan('ownFiles'), useCaret(({ line }) => line === 0)].every(Boolean);
  const hasEdited = lastEdit(({ file }) => file !== 0);
  const isChecked =
    project !== '' ||
    ((noted || hasEdited) && !isUntouched) ||
    troubled ||
    isRejected ||
    verdicts.length > 0;
  // A difference could give a hidden cause away, and an error has said more already.
  const compares = noted && showsCauses && !pending && !isRejected;
  const single = !isRejected && verdicts.length === 1 && verdicts[0]!.ok && !progress;
  const result = (): ReactNode => {
    if (pending && webhook) return <WaitText text={t('webhook', { name: webhook })} />;
    if (progress) return <ProgressText {...progress} />;
    if (pending && deleting)
      return <WaitText text={t('deleting', { name: parseKey(deleting).name })} />;
    if (tellsOfDraft)
      return (
        <p className="draft-state" data-id="editor/draft">
          <LateDraftText />
        </p>
      );
    if (!verdicts.some(({ verb }) => verb) || isDraft)
      return !note?.command && <Prompt first={first} />;
    if (single) return <Verdicts verdicts={verdicts} open />;
    const toggle = (): void => setUnfolded(open ? undefined : verdicts);
    return <Summary verdicts={verdicts} open={open} onToggle={toggle} />;
  };
  return (
    <>
      <div className={isDraft ? 'apply-row flex-row drafting' : 'apply-row flex-row'}>
        <div className="grow">
          <div aria-live={verdicts.length > 0 || pending ? 'polite' : 'off'}>{result()}</div>
          {compares && !isDraft && <DiffersNote key={active} />}
        </div>
        <div className="beside-apply" ref={setBesideApply}>
          {noted && showsCauses && !project && <CompareButton />}
        </div>
        <ApplyButton first={first} />
      </div>
      <div id={AFTER_APPLY} />
      <div className={open ? 'editor-notes prose unfolded' : 'editor-notes prose'}>
        {pending && <StandingClock />}
        <div aria-live="polite">
          {note && <CommandNote {...note} />}
          {!single && <Verdicts verdicts={verdicts} open={open} />}
        </div>
        {!showsCauses && <HiddenNote about="editor" />}
        {isChecked && <Diagnostics />}
      </div>
    </>
  );
}
