import type { FormEvent, KeyboardEvent } from 'react';
import { memo, useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { isOpen } from '../../../clients/terminal/isOpen.ts';
import { Button } from '../../base/kit/Button.tsx';
import { useSize } from '../../base/kit/useSize.ts';
import { takeEarlyKeys } from './earlyKeys.ts';
import { inPageLanguage } from './inPageLanguage.ts';
import { lastLines } from './lastLines.ts';
import { mayTakeFocus } from './mayTakeFocus.ts';
import type { Entry, TerminalSession } from './TerminalSession.ts';
import { toneOf } from './toneOf.ts';
import { withoutEscapes } from './withoutEscapes.ts';

/** Joins the entries that share a line. */
function wholeLines(entries: readonly Entry[]): readonly Entry[] {
  const joined: Entry[] = [];
  for (const entry of entries) {
    const open = joined.at(-1)?.text.endsWith('\n') === false && joined.pop();
    joined.push(open ? { ...open, text: open.text + entry.text } : entry);
  }
  return joined;
}

/** Returns the last lines of a session, and renders again at most once a frame. */
function useLines(session: TerminalSession): readonly Entry[] {
  const [lines, setLines] = useState<readonly Entry[]>([]);
  useLayoutEffect(() => {
    let frame: number | undefined;
    const draw = (): void => {
      frame = undefined;
      setLines(wholeLines(lastLines(session.entries)));
    };
    draw();
    const unsubscribe = session.subscribe(() => (frame ??= requestAnimationFrame(draw)));
    return () => {
      unsubscribe();
      if (frame !== undefined) cancelAnimationFrame(frame);
    };
  }, [session]);
  return lines;
}

const Log = memo(function Log({ session }: { session: TerminalSession }) {
  const { t } = useTranslation('terminal');
  const lines = useLines(session);
  const waiting = useSyncExternalStore(session.subscribe, () => session.waitingLines);
  const [log, setLog] = useState<HTMLDivElement | null>(null);
  // A line of help takes some of the log's height, and must not push the error out of view.
  useSize(log);
  useEffect(() => {
    // In an embedded page, scrollIntoView would scroll the host page too.
    if (window.top === window) log?.lastElementChild?.scrollIntoView({ block: 'nearest' });
    log?.scrollTo(0, log.scrollHeight);
  });
  return (
    <div
      className="log fills"
      role="log"
      ref={setLog}
      aria-label={t('output')}
      data-id="terminal/log"
    >
      {lines.map((entry) => (
        <pre key={entry.id} className={toneOf(entry)}>
          {entry.prompt + withoutEscapes(inPageLanguage(entry))}
        </pre>
      ))}
      {waiting && <pre className="input">{waiting}</pre>}
    </div>
  );
});

/** Enters the lines that were typed while the terminal loaded, and returns the unfinished one. */
function enterEarlyKeys(session: TerminalSession): string {
  let text = session.draft;
  for (const key of takeEarlyKeys())
    if (key !== '\t') text = key === '\b' ? text.replace(/.$/u, '') : text + key;
  const lines = text.split(/\r?\n/);
  if (text === session.draft || lines.length === 1) return text;
  session.enter(lines.slice(0, -1).join('\n'));
  return lines.at(-1)!;
}

/** The same terminal as a log and a text field: for screen readers, touch, and composed input. */
export function PlainTerminal({ session }: { session: TerminalSession }) {
  const { t } = useTranslation('terminal');
  const isRunning = useSyncExternalStore(session.subscribe, () => session.isRunning);
  const prompt = useSyncExternalStore(session.subscribe, () => session.prompt);
  const line = useSyncExternalStore(session.subscribe, () => session.draft);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    session.setDraft(enterEarlyKeys(session));
    field.current!.selectionStart = session.draft.length;
    if (mayTakeFocus() && !session.editing) field.current!.focus({ preventScroll: true });
  }, [session]);
  const submit = (e: FormEvent): void => {
    e.preventDefault();
    if (!isRunning && isOpen(line)) return session.setDraft(`${line}\n`);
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
      <Log session={session} />
      <form className="flex-row" onSubmit={submit}>
        {isRunning && prompt && <code>{prompt}</code>}
        <textarea
          ref={field}
          aria-label={t('input')}
          rows={Math.min(8, line.split('\n').length)}
          value={line}
          spellCheck={false}
          autoCapitalize="off"
          onChange={({ target }) => session.setDraft(target.value)}
          onKeyDown={onKeyDown}
        />
        {isRunning && <Button onClick={() => session.stop()}>{t('stop')}</Button>}
        {prompt !== undefined && <Button type="submit">{t('run')}</Button>}
      </form>
    </div>
  );
}
