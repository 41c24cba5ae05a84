import { useTranslation } from 'react-i18next';
import './packetHops.css';

/** One hop of a packet, as the engine reports it. */
export interface PacketHop {
  /** µs since it was sent. */
  readonly at: number;
  readonly costUs: number;
  readonly machine: string;
  readonly place: string;
  readonly what: string;
  /** Addresses after this hop. */
  readonly packet: Readonly<Record<'src' | 'dst', string> & Record<'sport' | 'dport', number>>;
  /** Number of rules evaluated. */
  readonly walked: number;
  readonly rules: readonly { readonly chain: string; readonly text: string }[];
}

/** Renders a packet's path: the action at each hop, its rule and its cost. */
export function PacketHops({ hops }: { hops: readonly PacketHop[] }) {
  const { t } = useTranslation('packetHops');
  return (
    <ol className="hops">
      {hops.map((h, i) => (
        <li key={i}>
          <span>
            <b>{h.machine}</b> {h.place} · {h.what}
          </span>
          <span className="mono">
            {h.packet.src}:{h.packet.sport} → {h.packet.dst}:{h.packet.dport}
          </span>
          <span className="num">{h.costUs < 1 ? '<1' : Math.round(h.costUs)} µs</span>
          {h.walked > 0 && <span className="dim wide">{t('walked', { count: h.walked })}</span>}
          {h.rules.map((r) => (
            <code key={`${r.chain} ${r.text}`} className="wide">
              {r.text}
            </code>
          ))}
        </li>
      ))}
    </ol>
  );
}
