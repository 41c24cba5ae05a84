import { setLogin } from '../../base/stores/login.ts';
import './terminal.css';
import { useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { ManualLink } from '../../base/kit/ManualLink.tsx';
import { beginTyping } from '../../base/stores/panelPlaces.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { guardControlW } from './guardLeaving.ts';
import { hurryWhileTyping } from './hurryWhileTyping.ts';
import { lastErrors } from './lastErrors.ts';
import { LateVi } from './LateVi.tsx';
import { mayTakeFocus } from './mayTakeFocus.ts';
import { useTerminals } from './pageShell.ts';
import { ServiceLink } from './ServiceLink.tsx';
import { TerminalChoice } from './TerminalChoice.tsx';
import { PlainTerminal } from './PlainTerminal.tsx';
import { late } from '../../base/kit/late.tsx';
import { storage } from '../../base/kit/storage.ts';
import { useView } from '../../base/stores/viewStore.ts';
import type { TerminalSession } from './TerminalSession.ts';

function Loading() {
  const { t } = useTranslation('terminal');
  return <output className="screen fills" aria-label={t('loading')} />;
}

const ScreenTerminal = late(
  async () => (await import('./ScreenTerminal.tsx')).ScreenTerminal,
  Loading,
);

const HelpLine = late(async () => (await import('./HelpLine.tsx')).HelpLine);

const REMEMBERED = 'kubarium.terminal.plain';

/** What each terminal did when it was shown last. Only a new login or file begins the job Type. */
const lastSeen = new WeakMap<TerminalSession, { editing: unknown; isOnNode: boolean }>();

/** Says why a command waits. Until the first command, it names the keys. */
function Hint({ session, isEditing }: { session: TerminalSession; isEditing: boolean }) {
  const { t } = useTranslation('terminal');
  const running = useTime((s) => s.running);
  const { all, waiting } = useTerminals();
  const isStory = useView((s) => s.pace === 'story');
  const hint = useSyncExternalStore(session.subscribe, () => {
    if (waiting > 0 && !running) return 'standing';
    if (isStory && running && session.prompt === undefined && !session.isTypingAhead)
      return 'story';
    return all.some(({ wasUsed }) => wasUsed) ? undefined : 'hint';
  });
  const text = !isEditing && hint ? t(hint) : undefined;
  const namesKeys = hint === 'hint';
  // A lesson has only one line for the keys, so the tooltip repeats them.
  return (
    <output className={namesKeys ? 'keys-hint' : ''} title={namesKeys ? text : undefined}>
      {text}
    </output>
  );
}

/** kubectl against the cluster: as a screen of characters, or as plain text. */
export function Terminal() {
  const { t } = useTranslation('terminal');
  const [plain, setPlain] = useState(() => storage.read(REMEMBERED) === '1');
  const session = useTerminals((s) => s.shown);
  const editing = useSyncExternalStore(session.subscribe, () => session.editing);
  const errors = useSyncExternalStore(session.subscribe, () => lastErrors(session));
  const node = useSyncExternalStore(session.subscribe, () => session.shell.logins.at(-1) ?? '');
  const isOnNode = node !== '';
  useEffect(() => {
    setLogin(node);
    return () => setLogin('');
  }, [node]);
  useEffect(() => {
    const was = lastSeen.get(session);
    lastSeen.set(session, { editing, isOnNode });
    if ((editing && editing !== was?.editing) || (isOnNode && !was?.isOnNode)) beginTyping();
  }, [session, editing, isOnNode]);
  const shell = useRef<HTMLDivElement>(null);
  const wasEditing = useRef(false);
  useLayoutEffect(() => {
    if (wasEditing.current && !editing && mayTakeFocus())
      shell.current!.querySelector('textarea')?.focus();
    wasEditing.current = editing !== undefined;
  }, [editing]);
  useEffect(() => {
    const shown = new AbortController();
    const { signal } = shown;
    guardControlW(shell.current!, () => session.draft !== '', signal);
    hurryWhileTyping(shell.current!, session, signal);
    // People also click the tab of a terminal that is open, and begin to type.
    const focus = (): void => shell.current?.querySelector('textarea')?.focus();
    document.getElementById('tab-terminal')?.addEventListener('click', focus, { signal });
    const unsubscribe = session.subscribe((change) => change === 'proposal' && focus());
    signal.addEventListener('abort', unsubscribe);
    return () => shown.abort();
  }, [session]);
  const choose = (value: boolean): void => {
    storage.write(REMEMBERED, value ? '1' : '0');
    setPlain(value);
  };
  return (
    <div className="terminal flex-column">
      <div className="terminal-bar flex-row fine-print">
        <TerminalChoice />
        <Hint session={session} isEditing={editing !== undefined} />
        <ServiceLink session={session} />
        <ManualLink page="terminal" />
        <label className="flex-row nowrap">
          <input type="checkbox" checked={plain} onChange={(e) => choose(e.target.checked)} />
          {t('plain')}
        </label>
      </div>
      <div className="terminal-body fills">
        <div
          className={`terminal-shell flex-column overlay ${editing ? 'covered' : ''}`}
          translate="no"
          ref={shell}
        >
          {plain ? <PlainTerminal session={session} /> : <ScreenTerminal session={session} />}
        </div>
        {editing && (
          <div className="terminal-file flex-column overlay">
            <LateVi key={editing.id} editing={editing} />
          </div>
        )}
      </div>
      <div aria-live="polite">{errors && <HelpLine errors={errors} />}</div>
    </div>
  );
}
