import type { PathSetting } from '../../../../protocol/requestPath.ts';
import type { Drawing } from './drawing.ts';
import type { Box } from './geometry.ts';
import { boxAround, LANE, SPINE } from './geometry.ts';
import { textWidth } from './textWidth.ts';

export const CLIENT_BOX = boxAround([SPINE, 90], 216, 72);

/** Returns the plate of the Service and of the address that the client calls. It grows to the left. */
export function plateBox({ service }: PathSetting): Box {
  const title = textWidth(`Service ${service.name}`) + 72;
  const address = textWidth(service.by, 14) + textWidth(service.address, 18, true) + 34;
  const width = Math.min(300, Math.max(220, title, address));
  return { x: SPINE + 104 - width, y: LANE - 28, width, height: 56 };
}

/** Returns the right edge of the opened node's user space. */
export function nodeRight({ cards }: Drawing): number {
  if (cards[0]?.local) return 1228;
  return cards.length === 3 ? 850 : 932;
}

/** Returns the switch of externalTrafficPolicy, which only a client from outside has. */
export function policyBox(d: Drawing): Box | undefined {
  const { client, service } = d.setting;
  if (client.at !== 'outside' || service.by === 'ClusterIP') return undefined;
  return { x: Math.min(976, nodeRight(d) - 8) - 160, y: 14, width: 160, height: 30 };
}

/** Returns the rungs of the userspace mode that a packet passes before the Service's. */
export function passedBars({ entries, own }: PathSetting): PathSetting['entries'] {
  return entries.filter((e) => own < 0 || e.index < own).slice(-5);
}
