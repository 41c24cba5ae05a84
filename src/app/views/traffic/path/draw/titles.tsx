import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../../base/kit/translate.ts';
import { Text } from '../../../../base/draw/shapes.tsx';
import { When } from './marks.tsx';
import type { Exit } from '../layout.ts';
import type { Plan } from '../Plan.ts';
import type { Drawn } from './marks.tsx';

/** Says how a mode finds the Service. */
export function FindTitle({ d: { plan, traits }, children }: Drawn & { children: string }) {
  const [x] = plan.findTitle;
  const end = traits.relays ? plan.connections[0][0] - 50 : plan.writes[0] - 10;
  return (
    <Text at={plan.findTitle} tone="mode" size={plan.type.title} max={end - x} whole>
      {children}
    </Text>
  );
}

interface PickProps extends Drawn {
  readonly mode: keyof Plan['pickTitle'];
  readonly how: TextKeys['path'];
}

/** Says how a mode picks an endpoint; `how` is the key of a text. */
export function PickTitle({ d, mode, how }: PickProps) {
  const { t } = useTranslation('path');
  const { pickTitle, type, upright, width, bends } = d.plan;
  const at = pickTitle[mode];
  const max = upright ? Math.min(134, width - 10 - at[0]) : bends[0] - 8 - at[0];
  if (d.exits.length < 2) return null;
  return (
    <Text at={at} tone="mode" size={type.title} max={max} whole>
      {t(d.request?.sticky ? 'affinity' : how)}
    </Text>
  );
}

interface ExitProps extends Drawn {
  readonly card: Exit;
  readonly hasDie?: boolean;
  readonly children: string;
}

/** The label of an exit, beside its die. */
export function ExitLabel({ d, card, hasDie = true, children }: ExitProps) {
  const { dice, die, type, upright, crossing, width } = d.plan;
  const [x, y] = d.onExit(dice, card.slot);
  const aside = hasDie ? die / 2 + 6 : 10;
  return (
    <g data-part="odds">
      <When when={card === d.picked && d.moment('pick', 0.6)}>
        {(done) => (
          <Text
            at={[x + aside, upright ? y + 17 : y - type.name]}
            tone={done ? 'mode' : 'ink-2'}
            size={upright ? type.text : type.name}
            max={upright ? Math.min(60, width - 2 - x - aside) : crossing[1] - x - aside}
            whole
          >
            {children}
          </Text>
        )}
      </When>
    </g>
  );
}
