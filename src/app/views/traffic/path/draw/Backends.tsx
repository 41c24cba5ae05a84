import { useTranslation } from 'react-i18next';
import type { PathAttempt } from '../../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Point } from '../geometry.ts';
import { middleOf } from '../geometry.ts';
import type { Card } from '../layout.ts';
import { isStack } from '../layout.ts';
import { memoByValue } from '../memoByValue.ts';
import { cardBox } from '../places.ts';
import { ipOf, QUICK_TRAVEL_MS } from '../steps.ts';
import { fitName } from '../textWidth.ts';
import { Counter } from './Counter.tsx';
import type { Drawn } from './marks.tsx';
import { At, Chip, Label, Wall } from './marks.tsx';

interface CardProps extends Drawn {
  readonly card: Card;
}

/** Returns where a card's title (0) or second line (1) begins, its width and its anchor. */
function lineOf({ d, card }: CardProps, nth: number): { at: Point; max: number; look: string } {
  const { x, y, width } = cardBox(d, card);
  if (d.plan.upright)
    return { at: [x + width / 2, y + 25 + 19 * nth], max: width - 8, look: 'centre' };
  const [indent, down] = d.plan.large ? [nth ? 20 : 40, 22 + 27 * nth] : [18, 19 + 23 * nth];
  return { at: [x + indent, y + down], max: width - indent - 6, look: '' };
}

/** A card's second line: its address, or what has happened there. */
function Note({ d, card, reached }: CardProps & { reached: PathAttempt | undefined }) {
  const { t } = useTranslation('path');
  const { at, max, look } = lineOf({ d, card }, 1);
  const { backends, client } = d.setting;
  const says = (): readonly [text: string, look: string] => {
    if (reached?.end === 'refused') return [t('refuses'), 'heavy bad'];
    if (reached?.end === 'ingress') return ['NetworkPolicy', 'heavy bad'];
    if (isStack(card)) return [t('ofPods', { pods: formatNumber(backends.length) }), 'soft'];
    if (reached?.end === 'accepted' && client.at === 'outside' && d.plan.large)
      return [`${t('sees')} ${ipOf(reached.translated.from)}`, 'heavy data'];
    return [backends[card.members[0]!]!.ip, 'code soft'];
  };
  const [text, tone] = says();
  return (
    <Label {...{ at, max }} look={`${look} ${tone}`} size={d.plan.type.text}>
      {text}
    </Label>
  );
}

const Title = memoByValue(
  function Title({ d, card }: CardProps) {
    const { t } = useTranslation('path');
    const { large, type } = d.plan;
    const { namespace, name, workload } = d.setting.backends[card.members[0]!]!;
    const { at, max, look } = lineOf({ d, card }, 0);
    const more = t('more', { more: formatNumber(card.members.length) });
    const own = fitName(name, max, large ? type.name : 13);
    return (
      <>
        {large && workload !== '' && (
          <Chip at={[at[0] - 17, at[1]]} namespace={namespace} name={workload} />
        )}
        <Label {...{ at, max }} look={`bold ${look}`} size={type.name}>
          {isStack(card) ? more : own}
        </Label>
      </>
    );
  },
  ({ d, card }) => [card, d.setting.backends[card.members[0]!], d.plan.cardSize],
);

function BackendCard({ d, card }: CardProps) {
  const { plan } = d;
  const step = d.steps.findLastIndex(
    (s, i) => i <= d.beat && /arrive|miss/.test(s.kind) && d.cardOf(s.attempt) === card,
  );
  const reached = d.steps[step]?.attempt;
  const when = d.quick && reached ? QUICK_TRAVEL_MS : d.moment(step);
  const state = reached?.end === 'accepted' ? 'lit' : reached?.end === 'refused' ? 'failed' : '';
  const changesNote = state !== 'lit' || d.setting.client.at === 'outside';
  const walled = d.steps
    .map((s) => s.attempt)
    .find((a) => a.end === 'ingress' && d.cardOf(a) === card);
  const box = cardBox(d, card);
  const socket = d.onCard(plan.card, card);
  return (
    <g className={card.exit === undefined ? 'unused' : undefined} data-part="backend">
      {isStack(card) && <rect className="card" {...box} x={box.x + 4} y={box.y + 4} rx={8} />}
      <rect className="card" {...box} rx={8} />
      <At key={d.request?.id} when={when}>
        {(done) => done && <rect className={`card ${state}`} {...box} rx={8} />}
      </At>
      <Title d={d} card={card} />
      <At when={changesNote && when}>
        {(done) => <Note d={d} card={card} reached={done ? reached : undefined} />}
      </At>
      {plan.large && <Counter d={d} card={card} />}
      {walled && <Wall d={d} at={d.onCard(plan.card - 18, card)} height={plan.cardSize[1] - 8} />}
      {walled && plan.large && (
        <Label at={[box.x - 24, box.y + box.height + 9]} look="bold bad" size={13}>
          {`NetworkPolicy ${fitName(walled.policies.join(', '), 104, 13)}`}
        </Label>
      )}
      <circle className="socket" cx={socket[0]} cy={socket[1]} r={12} />
      <Label at={socket} look="centre heavy soft" size={14} max={21}>
        {card.number}
      </Label>
    </g>
  );
}

/** The NetworkPolicies that drop the client's packets on their way out, by name. */
function EgressPolicies({ d }: Drawn) {
  const attempt = d.steps.find((s) => s.attempt.end === 'egress')?.attempt;
  if (!attempt) return null;
  const { large, exits, translated, packet, kernel } = d.plan;
  const at = d.onExit(translated + packet / 2 + 8);
  return (
    <>
      {!d.bypasses && <Wall d={d} at={at} height={exits[2] - exits[0] + 36} />}
      {large && (
        <Label at={[kernel - 8, 250]} look="end bold bad" size={16}>
          {fitName(attempt.policies.join(', '), 180, 16)}
        </Label>
      )}
    </>
  );
}

/** The Service's endpoints, each with the requests that it has served. */
export function Backends({ d }: Drawn) {
  const { t } = useTranslation('path');
  if (d.cards.length === 0 && d.setting.service.hasPort) {
    const box = cardBox(d, { place: 1 });
    return (
      <>
        <rect className="card vacant" {...box} rx={8} />
        <Label at={middleOf(box)} look="centre bold soft" max={box.width - 8}>
          {t('noEndpoints')}
        </Label>
      </>
    );
  }
  return (
    <>
      {d.cards.map((card) => (
        <BackendCard key={card.place} d={d} card={card} />
      ))}
      <EgressPolicies d={d} />
    </>
  );
}
