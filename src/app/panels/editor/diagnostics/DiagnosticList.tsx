import { ChevronDown, Lightbulb } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { plainText } from '../../../../protocol/markup.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Verbatim } from '../../../base/kit/Explained.tsx';
import { POPUPS } from '../../../base/kit/followFocus.ts';
import { hasOwnKeys, keyIn } from '../../../base/kit/keys.ts';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { pressedNumber } from '../../../base/stores/draftStore.ts';
import { activateFileNamed, revealLine, showEditor } from '../../../base/stores/editorStore.ts';
import { shortName } from '../files/projectFolder.ts';
import { useCaret } from '../text/caret.ts';
import { useUnderlines } from '../text/underlines.ts';
import type { Diagnostic } from './Diagnostic.ts';
import { indexAt } from './listDiagnostics.ts';
import { RepairButton } from './RepairButton.tsx';

const LISTED_MAX = 100;

function goTo({ file, line }: Diagnostic): void {
  if (line === 0) return;
  if (file !== undefined) activateFileNamed(file);
  revealLine(line, useUnderlines.getState().find((one) => one.line === line)?.column);
}

function Toggle({
  isOpen,
  onToggle,
  children,
}: {
  isOpen: boolean;
  onToggle: (isOpen: boolean) => void;
  children: ReactNode;
}) {
  return (
    <Button
      look="plain"
      className="diagnostic-toggle"
      aria-expanded={isOpen}
      onClick={() => onToggle(!isOpen)}
    >
      {children}
      <ChevronDown size={12} aria-hidden />
    </Button>
  );
}

function Row({ diagnostic, children }: { diagnostic: Diagnostic; children: ReactNode }) {
  const { t } = useTranslation('diagnostics');
  const [isOpen, setOpen] = useState(false);
  const { file, line, tone, number, sentence, message } = diagnostic;
  return (
    <li className={`diagnostic ${tone}`} data-group={diagnostic.group}>
      {number ? <ProblemNumber n={number} tone={tone} /> : <Lightbulb size={18} aria-hidden />}
      <p>
        {line > 0 && (
          <Button look="link" onClick={() => goTo(diagnostic)}>
            {t(file ? 'fileLine' : 'line', { ns: 'editor', file: file && shortName(file), line })}
          </Button>
        )}{' '}
        {sentence ? <RichText text={sentence} /> : <Verbatim message={message ?? ''} />}
      </p>
      <div className="diagnostic-buttons flex-wrap">
        {sentence && message && (
          <Toggle isOpen={isOpen} onToggle={setOpen}>
            {t('message')}
          </Toggle>
        )}
        {children}
        <div className="diagnostic-repair flex-wrap">
          <RepairButton diagnostic={diagnostic} />
        </div>
      </div>
      {isOpen && sentence && message && <Verbatim message={message} />}
    </li>
  );
}

/** Tells screen readers of each new diagnostic once, however often the caret brings its row back. */
function News({ diagnostics }: { diagnostics: readonly Diagnostic[] }) {
  const { t } = useTranslation('editor');
  const region = useRef<HTMLParagraphElement>(null);
  const told = useRef(new Set<string>());
  useEffect(() => {
    // A problem's sentence changes with time, and a line's number with each Enter above it.
    const keyOf = ({ group, code, word, sentence, message = sentence }: Diagnostic): string => {
      if (group === 'problem') return `${code} ${word}`;
      return code === 'misfit' || code === 'apply' ? message : sentence;
    };
    const first = diagnostics.find((one) => !told.current.has(keyOf(one)));
    told.current = new Set(diagnostics.map(keyOf));
    if (first)
      region.current!.textContent = [
        first.line && t(first.file ? 'fileLine' : 'line', { file: first.file, line: first.line }),
        plainText(first.sentence) || first.message,
      ]
        .filter(Boolean)
        .join(': ');
    else if (diagnostics.length === 0) region.current!.textContent = '';
  }, [diagnostics, t]);
  return <p className="sr" aria-live="polite" ref={region} />;
}

/** Shows the diagnostic at the caret, or else the first error, and on request all of them. */
export function DiagnosticList({ diagnostics }: { diagnostics: readonly Diagnostic[] }) {
  const { t } = useTranslation('diagnostics');
  const [isOpen, setOpen] = useState(false);
  if (isOpen && diagnostics.length < 2) setOpen(false);
  // A line can have several.
  const [stepped, setStepped] = useState<{ index: number; from?: number }>({ index: 0 });
  const atCaret = useCaret(({ line }) =>
    // One to which the caret has not gone is shown until the caret moves.
    diagnostics[stepped.index] &&
    (stepped.from ?? (diagnostics[stepped.index]!.line || -1)) === line
      ? stepped.index
      : indexAt(diagnostics, line),
  );
  const step = useEffectEvent((event: KeyboardEvent): void => {
    if (keyIn('page', event) !== 'diagnostic' || diagnostics.length === 0) return;
    if (hasOwnKeys(event.target) || (event.target as Element).closest?.(POPUPS)) return;
    event.preventDefault();
    event.stopPropagation();
    const next = event.shiftKey ? Math.max(atCaret, 0) - 1 + diagnostics.length : atCaret + 1;
    const index = next % diagnostics.length;
    setStepped({
      index,
      ...(diagnostics[index]!.line === 0 && { from: useCaret.getState().line }),
    });
    showEditor();
    goTo(diagnostics[index]!);
  });
  useEffect(() => {
    window.addEventListener('keydown', step, true);
    return () => window.removeEventListener('keydown', step, true);
  }, []);
  const showNumbered = useEffectEvent(({ number }: { number: number }): void => {
    const index = diagnostics.findIndex((one) => one.number === number);
    const { line, file } = diagnostics[index] ?? {};
    setOpen(false);
    setStepped({ index, from: useCaret.getState().line });
    // Another file in front would end the draft.
    if (line && !file) revealLine(line, 1, false);
  });
  useEffect(() => {
    return pressedNumber.subscribe((pressed) => showNumbered(pressed));
  }, []);
  const worst = Math.max(
    diagnostics.findIndex(({ tone }) => tone === 'red'),
    0,
  );
  const first = isOpen ? 0 : atCaret < 0 ? worst : atCaret;
  const shown = diagnostics.slice(first, first + (isOpen ? LISTED_MAX : 1));
  return (
    <>
      {shown.length > 0 && (
        <ul className="diagnostics" aria-label={t('list')} data-id="editor/diagnostics">
          {shown.map((diagnostic, index) => (
            <Row key={index} diagnostic={diagnostic}>
              {index === 0 && diagnostics.length > 1 && (
                <Toggle isOpen={isOpen} onToggle={setOpen}>
                  {t('more', { others: diagnostics.length - 1 })}
                </Toggle>
              )}
            </Row>
          ))}
        </ul>
      )}
      <News diagnostics={diagnostics} />
    </>
  );
}
