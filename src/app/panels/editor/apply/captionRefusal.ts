import { translate } from '../../../base/kit/translate.ts';
import { director } from '../../../base/stores/Director.ts';
import type { Verdict } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { outdateHop } from '../../../base/stores/outdatedHop.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { onFewerRejections, rejectionCaption } from '../../../base/stores/rejections.ts';

/** Returns nothing if the story explains the rejection, which it does if that is all that happened. */
function captionOf(verdicts: readonly Verdict[], hasStory: boolean): string | undefined {
  const errors = verdicts.filter(({ ok }) => !ok);
  if (errors.length === 0) return undefined;
  if (verdicts.some(({ object }) => object)) {
    const { name } = activeFile(useEditor.getState());
    const { caption, params } = rejectionCaption(errors.map((error) => ({ file: name, ...error })));
    return translate(caption, params);
  }
  const { file } = errors[0]!;
  return hasStory
    ? undefined
    : translate(file ? 'editor:refused.file' : 'editor:refused', { file });
}

/**
 * Lets the caption name the errors of an Apply. It would otherwise describe the accepted objects, or
 * go on with the story before, `rootBefore`. Ends with an edit, another story, a seek, or when an
 * error is resolved.
 */
export function captionRefusal(verdicts: readonly Verdict[], rootBefore: number | undefined): void {
  const root = usePlayback.getState().story?.root;
  const text = captionOf(verdicts, root !== rootBefore);
  if (text === undefined) return;
  director.scenes.close();
  const release = director.captions.claimNote('refusal', { text });
  const end = (): void => {
    release();
    for (const unsubscribe of subscriptions) unsubscribe();
  };
  const subscriptions = [
    onFewerRejections(end),
    usePlayback.subscribe((p) => (p.story?.root !== root || p.seeking !== 0) && end()),
    useEditor.subscribe((now, was) => {
      if (activeFile(now).text === activeFile(was).text) return;
      outdateHop();
      end();
    }),
  ];
}
