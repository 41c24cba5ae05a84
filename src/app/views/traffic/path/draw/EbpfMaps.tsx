import { useTranslation } from 'react-i18next';
import type { Point } from '../../../../base/kit/geometry.ts';
import { lineThrough, rectBetween } from '../../../../base/kit/geometry.ts';
import { Box, Note, Text } from '../../../../base/draw/shapes.tsx';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Exit } from '../layout.ts';
import { isStack } from '../layout.ts';
import { backendCell, programBox } from '../places.ts';
import { pointAt } from '../Plan.ts';
import { Keys, MapDie, Sheets } from './KeyMap.tsx';
import type { Drawn } from './marks.tsx';
import { When } from './marks.tsx';
import { ExitLabel, FindTitle, PickTitle } from './titles.tsx';

/** What happens within the eBPF program. The connect hook's outline grows out of the client that runs it. */
export function Program({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { spine, client, packet, large, lookup, type, map, crossing } = d.plan;
  const { x, y, w, h } = programBox(d);
  const neck = (side: number): readonly Point[] => [
    [spine + side * packet * 0.55, y],
    [spine + side * packet * 0.55, d.hooks ? client.y + client.h : y],
  ];
  const around: readonly Point[] = [
    [x + w, y],
    [x + w, y + h],
    [x, y + h],
    [x, y],
  ];
  const outline = d.hooks
    ? lineThrough([...neck(1).toReversed(), ...around, ...neck(-1)], 8)
    : lineThrough([[spine, y], ...around, [spine, y]], 8);
  const where = d.hooks
    ? ([d.setting.client.at === 'pod' ? 'inPod' : 'inProcess', 'noPacket'] as const)
    : [];
  // A large service map also holds the slots between which the die picks.
  const sheet = large
    ? rectBetween([map.x, map.y - type.name], [crossing[1] - 14, map.y + map.h + 6])
    : map;
  return (
    <g className={d.bypasses ? 'unused' : undefined} data-part="program">
      <path className="path-program" d={outline} />
      <Sheets d={d} rect={sheet} />
      {large && (
        <>
          <Text at={[20, lookup[1]]} tone="mode" size={type.title}>
            {t(d.hooks ? 'connect' : 'tc')}
          </Text>
          {where.map((key, i) => (
            <Note key={key} at={[20, lookup[1] + 23 + 19 * i]} size={type.note}>
              {t(key)}
            </Note>
          ))}
        </>
      )}
    </g>
  );
}

function BackendEntry({ d, card }: Drawn & { card: Exit }) {
  const id = isStack(card) ? undefined : d.setting.backends[card.members[0]!]!.mapped?.id;
  const cell = backendCell(d, card.exit);
  const at = d.onExit(d.plan.gate[0], card.exit);
  return (
    <When when={card === d.picked && d.moment('dnat', 0.4)}>
      {(found) => (
        <g className={`path-key ${found ? 'found' : ''}`} data-part="backend-id">
          <Box rect={cell} round={6} />
          <Text at={at} align="middle" size={d.plan.type.text} max={cell.w - 6} whole>
            {id === undefined ? '…' : d.plan.large ? `ID ${id}` : id}
          </Text>
        </g>
      )}
    </When>
  );
}

/** The backend map is drawn where kube-proxy's modes have their DNAT. Only the tc program translates packets. */
function BackendMap({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { plan } = d;
  const { gate, gates, exits, large, upright, findTitle, type } = plan;
  const [half, pad] = large ? [30, 22] : [14, 15];
  const bar = rectBetween(
    pointAt(plan, gate[0] - half, exits[0] - pad),
    pointAt(plan, gate[0] + half, exits[2] + pad),
  );
  const right = programBox(d).x + programBox(d).w - 6;
  const look = upright
    ? ({ align: 'middle', size: 14, max: exits[1] - exits[0] - 30 } as const)
    : ({ align: 'end', size: type.title, max: 7 * type.title } as const);
  return (
    <>
      <Box rect={bar} round={10} fill="pale" tone="mode" />
      {d.exits.map((card) => (
        <BackendEntry key={card.place} d={d} card={card} />
      ))}
      <Text at={upright ? gate[1] : [right, findTitle[1]]} tone="mode" whole {...look}>
        {t('backendMap')}
      </Text>
      {d.setting.client.at === 'outside' && (
        <g data-part={d.masquerades ? 'SNAT' : 'DNAT'}>
          <Text at={upright ? gates[1][1] : [right, gate[1][1]]} tone="ink-1" whole {...look}>
            {d.masquerades ? 'DNAT, SNAT' : 'DNAT'}
          </Text>
        </g>
      )}
    </>
  );
}

/** ebpf: slot 0 of the service map, a die for the other slots, and the backend map. */
export function EbpfMaps({ d }: Drawn) {
  const { t } = useTranslation('path');
  const { large } = d.plan;
  const services = formatNumber(d.count.services);
  const name = large && d.whatIf ? t('serviceMap.many', { services }) : t('serviceMap');
  return (
    <>
      <FindTitle d={d}>{large ? name : `${d.hooks ? t('connect') : 'tc'}: ${name}`}</FindTitle>
      <PickTitle d={d} mode="ebpf" how="random" />
      <Keys d={d} />
      {d.exits.length > 0 && !d.isAt('pick') && <MapDie d={d} />}
      {d.exits.length > 0 && <BackendMap d={d} />}
      {large &&
        d.exits.map((card) => (
          <ExitLabel key={card.place} d={d} card={card} hasDie={card.slot === 1}>
            {isStack(card) ? '…' : t('slot', { slot: card.members[0]! + 1 })}
          </ExitLabel>
        ))}
    </>
  );
}
