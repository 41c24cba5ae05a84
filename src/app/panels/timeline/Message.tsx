import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../base/kit/Button.tsx';
import { computedKey } from '../../base/kit/translate.ts';
import { objectYaml } from '../../../engine/kubectl/print/objectYaml.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { clockParts, duration } from '../../base/kit/clock.ts';
import { HiddenNote } from '../../base/kit/HiddenNote.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { Verbatim } from '../../base/kit/Verbatim.tsx';
import type { PacketHop } from './PacketHops.tsx';
import { PacketHops } from './PacketHops.tsx';
import './message.css';

interface Carried {
  readonly hops?: readonly PacketHop[];
  readonly end?: { readonly end?: string };
  readonly metadata?: { readonly resourceVersion?: string };
  readonly object?: Carried;
}

/** Renders a message's payload: a packet's path, or an object as YAML. */
function Body({ row, background }: { row: number; background: boolean }) {
  const { t } = useTranslation('timeline');
  const { t: say } = useTranslation('packetHops');
  // A click on a step also seeks to it, and the row may not exist at the moment that is left.
  const seeking = usePlayback((p) => p.seeking);
  const { asking, value } = useAsked({ ask: 'body', n: row, background }, seeking);
  if (asking) return null;
  const body = (value ?? undefined) as Carried | undefined;
  if (body?.hops) {
    return (
      <>
        {body.end?.end !== undefined && <p>{say(computedKey(`packetHops:end.${body.end.end}`))}</p>}
        <PacketHops hops={body.hops} />
      </>
    );
  }
  const version = (body?.metadata ?? body?.object?.metadata)?.resourceVersion;
  return (
    <>
      {version !== undefined && <p className="mono">resourceVersion {version}</p>}
      <Verbatim className="code-block pre-wrap">
        {body === undefined ? t('noBody') : objectYaml(body)}
      </Verbatim>
    </>
  );
}

interface Props {
  readonly message: Omit<TraceRowView, 'n' | 'cause' | 'note'>;
  /** Number of its row in the trace. */
  readonly row: number;
  readonly sign?: ReactNode;
  readonly times?: number;
  readonly kin: ReactNode;
  readonly onClose: () => void;
}

/** Renders an opened message: sender, receiver, time, cause, effects and payload. */
export function Message({ message: m, row, sign, times = 1, kin, onClose }: Props) {
  const { t } = useTranslation('timeline');
  const hidden = !useCan('seeCauses') && m.kind === 'lost';
  return (
    <section className="message" aria-label={t('message')}>
      <div className="head flex-row">
        {sign}
        <b className="cut">
          {m.verb} {m.object}
        </b>
        <CloseButton size="small" onClick={onClose} />
      </div>
      <p>
        {m.from} → {m.to}
        {times > 1 && ` ×${times}`}
        {m.num > 0 && ` · ${m.num}`}
      </p>
      <p>
        <span className="mono">{clockParts(m.at).join('')}</span>
        {m.until > m.at && ` · ${t('took', { time: duration(m.until - m.at) })}`}
      </p>
      {kin}
      {hidden ? <HiddenNote about="details" /> : <Body row={row} background={m.root === 0} />}
    </section>
  );
}
