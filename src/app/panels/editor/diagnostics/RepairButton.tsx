import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { handedIn } from '../../../base/session/handedIn.ts';
import { useDraft } from '../../../base/stores/draftStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import {
  activeFile,
  activeVerdicts,
  revealLine,
  useEditor,
  activateFileNamed,
} from '../../../base/stores/editorStore.ts';
import { repairText } from '../change/applyChange.ts';
import { changeText } from '../change/changeManifest.ts';
import { fixObject } from '../change/fixObject.ts';
import { proposeAddon } from '../draft/proposeAddon.ts';
import type { Diagnostic, Repair } from './Diagnostic.ts';
import { Recreate } from './Recreate.tsx';

const EnableGateway = late(async () => (await import('./EnableGateway.tsx')).EnableGateway);
const RemedyButton = late(() => handedIn().loadRemedyButton());

const isApplied = (state: ReturnType<typeof useEditor.getState>): boolean =>
  useDraft.getState().shows === 'now' &&
  activeVerdicts(state).some(({ text }) => text === activeFile(state).text);

/** A repair completes the Apply of the same text. A text that is still being written is only edited. */
function edit(place: Diagnostic, { edited, file: name }: Extract<Repair, { do: 'edit' }>): void {
  const { line } = place;
  if (name !== undefined) activateFileNamed(name);
  const file = activeFile(useEditor.getState());
  const text = edited(file.text);
  if (text === file.text) return;
  if (name === undefined && isApplied(useEditor.getState())) return void repairText(file, text);
  changeText(file, text);
  // On a touchscreen, the caret would bring the keyboard back.
  if (name === place.file && !matchMedia('(pointer: coarse)').matches)
    revealLine(line, (text.split('\n')[line - 1] ?? '').length + 1);
}

/** Renders the button of a diagnostic, if it has a repair. */
export function RepairButton({ diagnostic }: { diagnostic: Diagnostic }) {
  const { code, repair } = diagnostic;
  const { t } = useTranslation('editor');
  const isDraft = useDraft(({ shows }) => shows === 'draft');
  const applies = useEditor(isApplied);
  const hasRemedies = useCan('suggestRemedies');
  const note = <small className="repair-note">{t('applies', { ns: 'diagnostics' })}</small>;
  const button = (label: string, onClick: () => void) => (
    <Button look="primary" size="multiline" data-id={`fix/${code}`} onClick={onClick}>
      {label}
    </Button>
  );
  const install = (addon: string) =>
    button(t('install', { ns: 'diagnostics' }), () => proposeAddon(addon));
  switch (repair?.do) {
    case undefined:
      return null;
    case 'edit':
      return (
        <>
          {applies && !repair.file && note}
          {button(plainText(repair.label), () => edit(diagnostic, repair))}
        </>
      );
    case 'act':
      return button(plainText(repair.label), repair.act);
    case 'keepRunning':
      return button(t('fix.shell'), () => void fixObject(repair.change, repair.change.edits));
    case 'recreate':
      return (
        <>
          {isDraft && note}
          <Recreate object={repair.object} text={repair.text} file={diagnostic.file} />
        </>
      );
    case 'enableGateway':
      return isDraft ? install('gateway') : <EnableGateway />;
    case 'proposeAddon':
      return install(repair.addon);
    case 'remedy':
      return (
        <>
          {hasRemedies && repair.problem.remedy.do === 'edit' && note}
          <RemedyButton problem={repair.problem} dataId={`fix/${code}`} />
        </>
      );
  }
}
