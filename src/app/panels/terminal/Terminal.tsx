import './terminal.css';
import { useState, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { useTime } from '../../base/stores/timeStore.ts';
import { useTerminals } from './pageShell.ts';
import { TerminalChoice } from './TerminalChoice.tsx';
import { PlainTerminal } from './PlainTerminal.tsx';
import { late } from '../../base/kit/late.tsx';
import { storage } from '../../base/kit/storage.ts';
import { useView } from '../../base/stores/viewStore.ts';

function Loading() {
  const { t } = useTranslation('terminal');
  return <output className="screen" aria-label={t('loading')} />;
}

const ScreenTerminal = late(
  async () => (await import('./ScreenTerminal.tsx')).ScreenTerminal,
  Loading,
);

const REMEMBERED = 'kubarium.terminal.plain';

/** kubectl against the cluster: as a screen of characters, or as plain text. */
export function Terminal() {
  const { t } = useTranslation('terminal');
  const [plain, setPlain] = useState(() => storage.read(REMEMBERED) === '1');
  const running = useTime((s) => s.running);
  const waits = useTerminals((s) => s.waiting > 0) && !running;
  const session = useTerminals((s) => s.shown);
  const editing = useSyncExternalStore(session.subscribe, () => session.isEditing);
  const busy = useSyncExternalStore(session.subscribe, () => session.prompt === undefined);
  const slow = useView((s) => s.pace === 'story') && running && busy;
  const choose = (value: boolean): void => {
    storage.write(REMEMBERED, value ? '1' : '0');
    setPlain(value);
  };
  return (
    <div className="terminal">
      <div className="terminal-bar">
        <output>{t(editing ? 'editing' : waits ? 'standing' : slow ? 'story' : 'hint')}</output>
        <TerminalChoice />
        <label>
          <input type="checkbox" checked={plain} onChange={(e) => choose(e.target.checked)} />
          {t('plain')}
        </label>
      </div>
      {plain ? <PlainTerminal session={session} /> : <ScreenTerminal session={session} />}
    </div>
  );
}
