import { translate } from '../../base/kit/translate.ts';
import { director } from '../../base/stores/Director.ts';
import type { Verdict } from '../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { outdateHop } from '../../base/stores/outdatedHop.ts';
import { usePlayback } from '../../base/stores/playback.ts';

/**
 * Lets the caption describe an Apply that kubectl has refused by itself. It has no story, so the
 * caption would go on with the one before, `root`. Ends with an edit, another story or a seek.
 */
export function captionRefusal(verdicts: readonly Verdict[], root: number | undefined): void {
  const [first] = verdicts;
  if (!first || verdicts.some((v) => v.ok) || usePlayback.getState().story?.root !== root) return;
  director.scenes.close();
  const { line, file } = first;
  const text = translate(file ? 'editor:refused.file' : 'editor:refused', { line, file });
  const release = director.captions.claimNote('refusal', { text });
  const end = (): void => {
    release();
    for (const unsubscribe of subscriptions) unsubscribe();
  };
  const subscriptions = [
    usePlayback.subscribe((p) => (p.story?.root !== root || p.seeking !== 0) && end()),
    useEditor.subscribe((now, was) => {
      if (activeFile(now).text === activeFile(was).text) return;
      outdateHop();
      end();
    }),
  ];
}
