import { endedLine } from '../../../base/session/scriptJournal.ts';
import { director } from '../../../base/stores/Director.ts';
import { useDiagramOpen, wantDraft } from '../../../base/stores/draftStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { proposeLine } from '../../../base/stores/terminalLines.ts';
import { useApplying } from '../apply/applying.ts';

/** Puts the command for an add-on that a draft needs at the prompt. Once it has run, the draft returns. */
export function proposeAddon(addon: string): void {
  const line = `minikube addons enable ${addon}`;
  const { active } = useEditor.getState();
  proposeLine(line);
  // The captions of the add-on's own objects would keep the writer waiting.
  const hurry = new AbortController();
  hurry.signal.addEventListener('abort', director.hurry());
  for (const store of [useApplying, useDiagramOpen])
    hurry.signal.addEventListener(
      'abort',
      store.subscribe(() => hurry.abort()),
    );
  const stop = endedLine.subscribe(({ text }) => {
    stop();
    hurry.abort();
    if (text.trim() === line && useDiagramOpen.getState() && useEditor.getState().active === active)
      wantDraft();
  });
}
