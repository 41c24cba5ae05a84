import { useTranslation } from 'react-i18next';
import type { PathAttempt } from '../../../../../protocol/requestPath.ts';
import { fitName } from '../../../../base/draw/fitText.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { middleOf } from '../../../../base/kit/geometry.ts';
import { Box, Disc, Text } from '../../../../base/draw/shapes.tsx';
import type { Font } from '../../../../base/kit/textWidth.ts';
import { PodShape, PodTitle } from '../../../../base/draw/thingShapes.tsx';
import type { DrawnPod } from '../../../../base/draw/things.ts';
import { READY } from '../../../../base/draw/things.ts';
import { When } from './marks.tsx';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Card } from '../layout.ts';
import { isStack } from '../layout.ts';
import { memoByValue } from '../memoByValue.ts';
import { cardBox } from '../places.ts';
import { ipOf } from '../steps.ts';
import { servedBy } from '../tally.ts';
import { Counter } from './Counter.tsx';
import type { Drawn } from './marks.tsx';
import { Wall } from './marks.tsx';

interface CardProps extends Drawn {
  readonly card: Card;
}

/** Returns where a card's title (0) or second line (1) begins, and its width. */
function lineOf({ d, card }: CardProps, nth: number): { at: Point; max: number } {
  const { x, y, w } = cardBox(d, card);
  // The socket lies on the upper edge of an upright card, and else on its left edge.
  if (d.plan.upright) return { at: [x + 6, y + 25 + 19 * nth], max: w - 10 };
  const [indent, down] = d.plan.large
    ? [nth ? 20 : 10, 22 + 27 * nth]
    : [nth ? 18 : 10, 16 + 25 * nth];
  return { at: [x + indent, y + down], max: w - indent - 8 };
}

/** A card's second line: its address, or what has happened there. */
function CardNote({ d, card, reached }: CardProps & { reached: PathAttempt | undefined }) {
  const { t } = useTranslation('path');
  const { backends, client } = d.setting;
  const says = (): readonly [text: string, tone: string, font: Font] => {
    if (reached?.end === 'refused') return [t('refuses'), 'fail', 'bold'];
    if (reached?.end === 'ingress') return ['NetworkPolicy', 'fail', 'bold'];
    // A small card has no room for a counter, so its count appears here once the request has ended.
    if (!d.plan.large && d.after.slots.length > 1 && (d.quick || d.beat >= d.steps.length - 1)) {
      const addresses = card.members.map((i) => backends[i]!.address);
      return [t('servedCount', { requests: servedBy(d.after, addresses) }), 'ink-1', 'bold'];
    }
    if (isStack(card))
      return [t('ofPods', { pods: formatNumber(backends.length) }), 'ink-2', 'sans'];
    if (reached?.end === 'accepted' && client.at === 'outside' && d.plan.large)
      return [`${t('sees')} ${ipOf(reached.translated.from)}`, 'data', 'bold'];
    const { name, ip, node, isTerminating } = backends[card.members[0]!]!;
    if (isTerminating) return [t('terminating'), 'wait', 'bold'];
    const isVacant = name === ip && node.name !== '' && ip !== node.ip;
    return isVacant ? [t('vacant'), 'fail', 'bold'] : [ip, 'ink-2', 'mono'];
  };
  const [text, tone, font] = says();
  return (
    <Text {...lineOf({ d, card }, 1)} {...{ tone, font }} size={d.plan.type.text} whole>
      {text}
    </Text>
  );
}

/** Returns the Pod of a card. A stack is named by its number of Pods. */
function usePodOf({ d, card }: CardProps): DrawnPod {
  const { t } = useTranslation('path');
  const backend = d.setting.backends[card.members[0]!]!;
  if (!isStack(card)) return { ...backend, condition: backend.ready ? READY : undefined };
  return { ...backend, name: t('more', { more: formatNumber(card.members.length) }) };
}

const Title = memoByValue(
  function Title({ d, card }: CardProps) {
    const { at, max } = lineOf({ d, card }, 0);
    const { large, upright, type } = d.plan;
    return (
      <PodTitle
        pod={usePodOf({ d, card })}
        at={at}
        width={max}
        size={large ? type.name : upright ? type.note : type.text}
      />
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
  const when = d.moment(step);
  const state = reached?.end === 'accepted' ? 'lit' : reached?.end === 'refused' ? 'failed' : '';
  const changesNote = state !== 'lit' || d.setting.client.at === 'outside';
  const walled = d.steps
    .map((s) => s.attempt)
    .find((a) => a.end === 'ingress' && d.cardOf(a) === card);
  const box = cardBox(d, card);
  const frame = { pod: usePodOf({ d, card }), size: plan.type.name };
  const socket = d.onCard(plan.card, card);
  return (
    <g className={card.exit === undefined ? 'unused' : undefined} data-part="backend">
      {isStack(card) && <PodShape {...frame} rect={{ ...box, x: box.x + 4, y: box.y + 4 }} />}
      <PodShape {...frame} rect={box} />
      <When key={d.request?.id} when={when}>
        {(done) => done && state !== '' && <Box className={state} rect={box} round={8} />}
      </When>
      <Title d={d} card={card} />
      <When when={changesNote && when}>
        {(done) => <CardNote d={d} card={card} reached={done ? reached : undefined} />}
      </When>
      {plan.large && <Counter d={d} card={card} />}
      {walled && <Wall d={d} at={d.onCard(plan.card - 18, card)} height={plan.cardSize[1] - 8} />}
      {walled && plan.large && (
        <Text at={[box.x - 24, box.y + box.h + 9]} tone="fail" size={13}>
          {`NetworkPolicy ${fitName(walled.policies.join(', '), 13, 104)}`}
        </Text>
      )}
      <Disc at={socket} radius={12} fill="raised" tone="line-3" />
      <Text at={socket} align="middle" tone="ink-2" size={14} max={21} whole>
        {card.number}
      </Text>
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
        <Text at={[kernel - 8, 250]} align="end" tone="fail" size={16}>
          {fitName(attempt.policies.join(', '), 16, 180)}
        </Text>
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
        <Box rect={box} round={8} tone="line-3" dashed />
        <Text at={middleOf(box)} align="middle" tone="ink-2" max={box.w - 8} size={18} whole>
          {t('noEndpoints')}
        </Text>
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
