import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import { isDataplane } from '../../../engine/api/Dataplane.ts';
import type { MarkName } from './marks.ts';

interface ModeLook {
  readonly mark: MarkName;
  /** The colours of lines and of areas. Ink is kube-proxy, amber a list of rules, blue one lookup, and green the socket. */
  readonly colour: string;
  readonly fill: string;
  /** The height of its row in a wide race, relative to the other rows. */
  readonly raceHeight: number;
}

/** The page's descriptor of each mode. The engine's, for those of kube-proxy, is `MODE_TRAITS`. */
export const MODE_LOOKS: Readonly<Record<Dataplane, ModeLook>> = {
  userspace: { mark: 'p-user', colour: 'var(--ink-1)', fill: 'var(--ink-1)', raceHeight: 62 },
  iptables: { mark: 'p-ipt', colour: 'var(--wait)', fill: 'var(--wait-fill)', raceHeight: 136 },
  ipvs: { mark: 'p-ipvs', colour: 'var(--api)', fill: 'var(--api)', raceHeight: 100 },
  nftables: { mark: 'p-nft', colour: 'var(--api)', fill: 'var(--api)', raceHeight: 100 },
  ebpf: { mark: 'p-ebpf', colour: 'var(--ok)', fill: 'var(--ok)', raceHeight: 100 },
};

/** Returns the mark and colour of a mode; a grey mark for an unknown mode, or for several. */
export function modeLook(name: string): Pick<ModeLook, 'mark' | 'colour'> {
  return isDataplane(name) ? MODE_LOOKS[name] : { mark: 'p-ipt', colour: 'var(--line-3)' };
}
