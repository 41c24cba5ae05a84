import { endedLine } from '../../../base/session/scriptJournal.ts';
import { useDiagramOpen, wantDraft } from '../../../base/stores/draftStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { proposeLine } from '../../../base/stores/terminalLines.ts';

/** Puts the command for an add-on that a draft needs at the prompt. Once it has run, the draft returns. */
export function proposeAddon(addon: string): void {
  const line = `minikube addons enable ${addon}`;
  const { active } = useEditor.getState();
  proposeLine(line);
  const stop = endedLine.subscribe(({ text }) => {
    stop();
    if (text.trim() === line && useDiagramOpen.getState() && useEditor.getState().active === active)
      wantDraft();
  });
}
