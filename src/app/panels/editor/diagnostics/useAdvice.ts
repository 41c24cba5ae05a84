import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { isManifest } from '../../../../kubectl/manifest/isManifest.ts';
import { involvesLine, searchSteps } from '../../../../kubectl/repair/findMistakes.ts';
import type { Mistake } from '../../../../kubectl/repair/RepairSearch.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import type { Advice } from './advice.ts';
import { adviceFor } from './advice.ts';
import { useTypedLine } from './typedLine.ts';

/** Even splitting a longer file after each line would slow down typing. */
const CHECKED_MAX = 500_000;

/** Returns the mistakes of a short or little changed text at once, and those of another when it has been read. */
function useMistakes(text: string): readonly Mistake[] {
  const quick = useMemo(() => searchSteps(text).next().value?.mistakes, [text]);
  const [slow, setSlow] = useState<{ text: string; mistakes: readonly Mistake[] }>();
  useEffect(() => {
    if (quick) return undefined;
    const steps = searchSteps(text);
    const step = (): void => {
      const { value } = steps.next();
      if (value) setSlow({ text, mistakes: value.mistakes });
      else cancel = pageClock.after(0, step);
    };
    let cancel = pageClock.after(0, step);
    return () => cancel();
  }, [text, quick]);
  return quick ?? (slow?.text === text ? slow.mistakes : []);
}

/** Returns all advice on a file, and none while causes are hidden. The line being typed is not judged. */
export function useAdvice({ id, name, text }: EditorFile): readonly Advice[] {
  const isHidden = useCausesHidden();
  const typed = useDeferredValue(useTypedLine((now) => (now?.file === id ? now : undefined)));
  const { settled = text, line = 0 } = typed ?? {};
  const isChecked = useMemo(
    () => settled.length <= CHECKED_MAX && isManifest({ name, text: settled }),
    [name, settled],
  );
  const mistakes = useMistakes(isChecked && !isHidden ? settled : '');
  const others = useMemo(() => (isHidden ? [] : adviceFor(text)), [isHidden, text]);
  return [...mistakes.filter((mistake) => !involvesLine(mistake, line)), ...others];
}
