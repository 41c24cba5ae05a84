import type { FormEvent, KeyboardEvent } from 'react';
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { isOpen } from '../../terminal/isOpen.ts';
import type { Entry, TerminalSession } from './TerminalSession.ts';

// oxlint-disable-next-line no-control-regex -- colours and cursor movements
const ESCAPES = /\x1b\[[\d;?]*[A-Za-z]/g;

/** Joins the entries that share a line. */
function wholeLines(entries: readonly Entry[]): readonly Entry[] {
  const joined: Entry[] = [];
  for (const entry of entries) {
    const open = joined.at(-1)?.text.endsWith('\n') === false && joined.pop();
    joined.push(open ? { ...open, text: open.text + entry.text } : entry);
  }
  return joined;
}

/** The same terminal as a log and a text field: for screen readers, touch, and composed input. */
export function PlainTerminal({ session }: { session: TerminalSession }) {
  const { t } = useTranslation('terminal');
  useSyncExternalStore(session.subscribe, () => session.version);
  const [line, setLine] = useState('');
  const log = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // In an embedded page, scrollIntoView would scroll the host page too.
    if (window.top === window) log.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
    log.current?.scrollTo(0, log.current.scrollHeight);
  });
  const { isRunning, prompt } = session;
  const submit = (e: FormEvent): void => {
    e.preventDefault();
    if (!isRunning && isOpen(line)) return setLine(`${line}\n`);
    setLine('');
    session.enter(line);
  };
  const onKeyDown = (e: KeyboardEvent<HTMLTextAreaElement>): void => {
    if (e.nativeEvent.isComposing) return;
    if (e.key === 'Enter' && !e.shiftKey) submit(e);
    if (!isRunning || !e.ctrlKey) return;
    if (e.key === 'c') session.interrupt();
    if (e.key !== 'd') return;
    e.preventDefault();
    session.endInput();
  };
  return (
    <div className="plain">
      <div className="log" role="log" ref={log} aria-label={t('output')} data-id="terminal/log">
        {wholeLines(session.entries).map((entry) => (
          <pre key={entry.id} className={entry.by}>
            {entry.prompt + entry.text.replace(ESCAPES, '')}
          </pre>
        ))}
      </div>
      <form onSubmit={submit}>
        {isRunning && prompt && <code>{prompt}</code>}
        <textarea
          aria-label={t('input')}
          rows={Math.min(8, line.split('\n').length)}
          value={line}
          spellCheck={false}
          autoCapitalize="off"
          onChange={(e) => setLine(e.target.value)}
          onKeyDown={onKeyDown}
        />
        {isRunning && (
          <button type="button" className="btn" onClick={() => session.stop()}>
            {t('stop')}
          </button>
        )}
        {prompt !== undefined && (
          <button type="submit" className="btn">
            {t('run')}
          </button>
        )}
      </form>
    </div>
  );
}
