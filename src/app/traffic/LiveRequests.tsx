import { Send } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Finder } from '../session/Finder.tsx';
import { followTraffic } from '../session/followTraffic.ts';
import { readCluster } from '../stores/clusterStore.ts';
import { director } from '../stores/Director.ts';
import { usePlayback } from '../stores/playback.ts';
import { proxyModes } from '../stores/proxyModes.ts';
import { useRowsOf } from '../stores/wanted.ts';
import type { LabFrame } from './compare/Compare.tsx';
import { OUTSIDE, senderKey, senderOf } from './compare/parties.ts';
import { FlightList } from './FlightList.tsx';
import { pauseBetween, useSenders } from './lab.ts';
import type { Packets } from './packets.ts';
import { readPackets } from './packets.ts';
import type { Sample } from './sample.ts';
import { withResult } from './sample.ts';
import { Samples } from './Samples.tsx';
import '../kit/fields.css';
import './traffic.css';
import { useFirstRequest } from './useFirstRequest.ts';
import { Verbatim } from '../kit/Verbatim.tsx';

const MANY = 50;

/** What the last request printed, and its packets. */
interface Last {
  readonly text: string;
  readonly packets: Packets;
}

function useLab() {
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  const [last, setLast] = useState<Last>();
  const [left, setLeft] = useState(0);
  const running = useRef<AbortController | undefined>(undefined);
  const one = async (sender: string, command: readonly string[]): Promise<void> => {
    const { signal } = (running.current ??= new AbortController());
    const { root, answer } = await followTraffic(senderOf(sender), command, signal);
    const packets = await readPackets(root);
    if (!answer) return;
    const { stdout, stderr, outcome, resolvedUs, connectedUs } = answer;
    const connectUs = connectedUs > 0 ? connectedUs - resolvedUs : 0;
    const { endpoint } = packets;
    setSamples((s) =>
      withResult(s, { mode: proxyModes(readCluster()), outcome, connectUs, endpoint }),
    );
    setLast({ text: stderr + stdout, packets });
  };
  const send = async (sender: string, command: readonly string[], n: number): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    for (let i = n; i > 0 && !signal.aborted; i--) {
      setLeft(i);
      await one(sender, command);
      await pauseBetween();
    }
    setLeft(0);
  };
  const stop = (): void => running.current?.abort();
  return { samples, last, left, send, stop, clear: () => setSamples([]) };
}

interface FormProps extends LabFrame {
  readonly busy: number;
  readonly onSend: (sender: string, command: readonly string[], n: number) => void;
  readonly onStop: () => void;
}

function Form({ head, tail, busy, onSend, onStop }: FormProps) {
  const { t } = useTranslation('lab');
  const senders = useSenders();
  const [chosen, choose] = useState('');
  useRowsOf(senderKey(chosen));
  const [written, setLine] = useState<string>();
  const sender = senders.includes(chosen) ? chosen : (senders[0] ?? '');
  const first = useFirstRequest(sender);
  const line = written ?? first;
  const words = line.trim().split(/\s+/);
  return (
    <form
      className="lab-form fields"
      onSubmit={(e) => {
        e.preventDefault();
        if (sender !== '') onSend(sender, words, 1);
      }}
    >
      {head}
      <label>
        {t('from')}{' '}
        <select value={sender} onChange={(e) => choose(e.currentTarget.value)}>
          {senders.map((s) => (
            <option key={s} value={s}>
              {s === OUTSIDE ? t('outside') : s}
            </option>
          ))}
        </select>
      </label>
      <Finder of="pods" onPick={choose} />
      <input
        aria-label={t('command')}
        value={line}
        spellCheck={false}
        onChange={(e) => setLine(e.currentTarget.value)}
      />
      <button type="submit" className="primary" disabled={busy > 0 || sender === ''}>
        <Send size={14} aria-hidden /> {t('sendOne')}
      </button>
      <button
        type="button"
        disabled={busy > 0 || sender === ''}
        onClick={() => onSend(sender, words, MANY)}
      >
        {t('sendMany', { count: MANY })}
      </button>
      {busy > 0 && (
        <button type="button" onClick={onStop}>
          {t('stop', { count: busy })}
        </button>
      )}
      {tail}
    </form>
  );
}

/**
 * Renders requests through the rules in force: their path, their time, and the modes side by side.
 */
export function LiveRequests({ head, tail }: LabFrame) {
  const { t } = useTranslation('lab');
  const lab = useLab();
  const onSend = (sender: string, command: readonly string[], n: number): void => {
    const { playing } = usePlayback.getState();
    director.pause();
    void lab.send(sender, command, n).then(() => {
      if (playing) director.play();
    });
  };
  return (
    <div className="requests">
      <Form head={head} tail={tail} busy={lab.left} onSend={onSend} onStop={lab.stop} />
      <p className="dim">{t('about')}</p>
      <div className="lab-body">
        <Samples samples={lab.samples} onClear={lab.clear} />
        {lab.last && (
          <section aria-label={t('last')}>
            <h3>{t('last')}</h3>
            <Verbatim>{lab.last.text}</Verbatim>
            <FlightList packets={lab.last.packets} />
          </section>
        )}
      </div>
    </div>
  );
}
