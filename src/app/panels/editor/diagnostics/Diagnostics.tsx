import { memo, useEffect, useState } from 'react';
import { plainText } from '../../../../protocol/markup.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { isExample, useEditor } from '../../../base/stores/editorStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { LateDrafting } from '../draft/lateDraft.ts';
import { DescribeLink, StandIns } from '../images/StandIns.tsx';
import { useImageNotes } from '../images/useImageNotes.ts';
import { Matches } from '../matches/Matches.tsx';
import type { Underline } from '../text/underlines.ts';
import { setUnderlines } from '../text/underlines.ts';
import type { Diagnostic } from './Diagnostic.ts';
import { DiagnosticList } from './DiagnosticList.tsx';
import './diagnostics.css';
import { setListed } from './draftFindings.ts';
import type { CheckedText } from './followText.ts';
import { followText } from './followText.ts';
import type { Help } from './listDiagnostics.ts';
import { useDiagnostics } from './useDiagnostics.ts';

function useHelp(): Help {
  const withRepairs = useCan('advise') ? 'all' : 'form';
  return useCan('repair') ? withRepairs : 'bare';
}

/** Prefers a place where it is not part of a longer word. */
function offsetOfWord(line: string, word: string): number {
  const first = line.indexOf(word);
  for (let at = first; at >= 0 && at < line.length; at = line.indexOf(word, at + 1))
    if (!/\w/.test(line.charAt(at - 1) + line.charAt(at + word.length))) return at;
  return first;
}

function underlinesOf(diagnostics: readonly Diagnostic[], text: string): readonly Underline[] {
  const lines = diagnostics.length > 0 ? text.split('\n') : [];
  return diagnostics.flatMap(
    ({ line, file, word, column: given, shift, tone, number, sentence, message = '' }) => {
      const whole = lines[line - 1];
      if (file !== undefined || whole === undefined) return [];
      const marked = word && whole.includes(word) ? word : whole.trim();
      const column = given ?? offsetOfWord(whole, marked) + 1;
      const place = { line, column, endColumn: column + marked.length };
      return { ...place, shift, tone, number, sentence: plainText(sentence) || message };
    },
  );
}

function OfFile({ checked }: { checked: CheckedText }) {
  const { file, settled } = checked;
  const help = useHelp();
  const examined = help === 'all' && !isExample(file) ? settled : '';
  const images = useImageNotes(examined);
  const diagnostics = useDiagnostics(checked, images.diagnostics, help);
  useEffect(() => {
    if (diagnostics.length === 0) return undefined;
    setUnderlines(underlinesOf(diagnostics, settled));
    setListed(diagnostics);
    return () => {
      setUnderlines([]);
      setListed([]);
    };
  }, [diagnostics, settled]);
  const isRejected = diagnostics.some(({ group }) => group === 'syntax' || group === 'rejection');
  return (
    <>
      {help === 'all' && <Matches />}
      {!isRejected && <StandIns text={examined} notes={images.standIns} />}
      <DiagnosticList diagnostics={diagnostics} />
      {/* Its form must stay open when another row is shown. */}
      {!isRejected && images.unknown && <DescribeLink images={[images.unknown]} />}
    </>
  );
}

/** Checks the active file, marks its lines, and lists what was found. */
export const Diagnostics = memo(function Diagnostics() {
  const [checked, setChecked] = useState<CheckedText>();
  useEffect(() => {
    return followText(pageClock, setChecked);
  }, []);
  const active = useEditor((state) => state.active);
  const mayDraft = useCan('draft');
  return (
    <>
      {checked?.file.id === active && <OfFile key={active} checked={checked} />}
      {mayDraft && <LateDrafting checked={checked} />}
    </>
  );
});
