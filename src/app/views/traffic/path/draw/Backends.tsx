import { useTranslation } from 'react-i18next';
import type { PathAttempt } from '../../../../../protocol/requestPath.ts';
import { formatNumber } from '../../../../base/kit/formatNumber.ts';
import type { Drawing, Moment } from '../drawing.ts';
import { CARD, cardBox, CARDS, MIDDLE } from '../geometry.ts';
import type { Card } from '../layout.ts';
import { isStack, numberOf } from '../layout.ts';
import { ipOf } from '../steps.ts';
import type { Tally } from '../tally.ts';
import { SLOTS } from '../tally.ts';
import { fitName, textWidth } from '../textWidth.ts';
import type { Drawn } from './marks.tsx';
import { At, Chip, Label, Sign, Wall } from './marks.tsx';

interface CardProps extends Drawn {
  readonly card: Card;
}

/** The twelve newest requests: a bar for each that the card served, a cross for each it failed. */
function Slots({ d, card, tally }: CardProps & { tally: Tally }) {
  const own = new Set(card.members.map((i) => d.setting.backends[i]!.address));
  const y = card.y + 32;
  return Array.from({ length: SLOTS }, (_, i) => {
    const slot = tally.slots[i];
    const x = CARD + 15 + 10.5 * i;
    if (slot && own.has(slot.served)) {
      const look = slot.id === d.request?.id ? 'slot newest' : 'slot';
      return <rect key={x} className={look} x={x} y={y - 8} width={8} height={16} rx={2} />;
    }
    if (slot?.failed.some((address) => own.has(address))) {
      return <path key={x} className="slot-failed" d={`M${x + 1},${y - 3}l6,6m0,-6l-6,6`} />;
    }
    return <circle key={x} className="slot-empty" cx={x + 4} cy={y} r={1.5} />;
  });
}

/** Returns a card's second line: its address, or what has happened there. */
function useNote(d: Drawing, card: Card, reached: PathAttempt | undefined) {
  const { t } = useTranslation('path');
  if (reached?.end === 'refused') return { text: t('refuses'), look: 'heavy bad' };
  if (reached?.end === 'ingress') return { text: 'NetworkPolicy', look: 'heavy bad' };
  if (isStack(card)) {
    return { text: t('ofPods', { pods: formatNumber(d.setting.backends.length) }), look: 'soft' };
  }
  if (reached?.end === 'accepted' && d.setting.client.at === 'outside') {
    return { lead: t('sees'), text: ipOf(reached.translated.from), look: 'code heavy data' };
  }
  return { text: d.setting.backends[card.members[0]!]!.ip, look: 'code soft' };
}

function Face({ d, card, reached }: CardProps & { reached: PathAttempt | undefined }) {
  const { t } = useTranslation('path');
  const { y, members } = card;
  const { namespace, name, workload } = d.setting.backends[members[0]!]!;
  const { lead = '', text, look } = useNote(d, card, reached);
  const indent = lead === '' ? 22 : 24 + textWidth(lead, 14);
  const state = reached?.end === 'accepted' ? 'lit' : reached?.end === 'refused' ? 'failed' : '';
  const title = isStack(card) ? t('more', { more: formatNumber(members.length) }) : name;
  return (
    <>
      {isStack(card) && <rect className="card" {...cardBox(y + 5)} x={CARD + 5} rx={8} />}
      <rect className={`card ${state}`} {...cardBox(y)} rx={8} />
      {workload !== '' && <Chip at={[CARD + 27, y - 28]} namespace={namespace} name={workload} />}
      <Label at={[CARD + 45, y - 28]} look="bold">
        {fitName(title, 124)}
      </Label>
      <Sign name="ready" at={[CARD + 182, y - 28]} />
      {lead !== '' && (
        <Label at={[CARD + 19, y]} look="bold data" size={14}>
          {lead}
        </Label>
      )}
      <Label at={[CARD + indent, y]} look={look} max={190 - indent}>
        {text}
      </Label>
    </>
  );
}

/** Returns the moment at which the request is counted. */
function countedAt(d: Drawing): Moment {
  if (d.indexOf('track') >= 0 && d.setting.service.by !== 'Headless') return true;
  const last = d.steps.findLastIndex((s) => s.kind === 'arrive' || s.kind === 'miss');
  const failsLater = d.steps[last]?.kind === 'arrive' && !d.request?.ok;
  return d.moment(failsLater ? d.steps.length - 1 : last);
}

function Count({ d, card, tally }: CardProps & { tally: Tally }) {
  const addresses = card.members.map((i) => d.setting.backends[i]!.address);
  const count = addresses.reduce((sum, address) => sum + (tally.counts[address] ?? 0), 0);
  const newest = tally.slots.find((s) => s.id === d.request?.id)?.served ?? '';
  const look = `end heavy ${addresses.includes(newest) ? 'data' : ''}`;
  return (
    <>
      <Slots d={d} card={card} tally={tally} />
      <Label at={[CARD + 189, card.y + 28]} look={look} size={34} max={46}>
        {String(count)}
      </Label>
    </>
  );
}

function BackendCard({ d, card }: CardProps) {
  const step = d.steps.findLastIndex(
    (s, i) => i <= d.beat && /arrive|miss/.test(s.kind) && d.cardOf(s.attempt) === card,
  );
  const isWalled = d.steps.some((s) => s.attempt.end === 'ingress' && d.cardOf(s.attempt) === card);
  return (
    <g className={card.exit === undefined ? 'unused' : undefined} data-part="backend">
      <At when={d.moment(step)}>
        {(done) => <Face d={d} card={card} reached={done ? d.steps[step]!.attempt : undefined} />}
      </At>
      <At when={countedAt(d)}>
        {(done) => <Count d={d} card={card} tally={done ? d.after : d.before} />}
      </At>
      {isWalled ? (
        <Wall at={[CARD - 12, card.y]} height={88} />
      ) : (
        <>
          <circle className="socket" cx={CARD} cy={card.y} r={14} />
          <Label at={[CARD, card.y]} look="centre heavy soft" size={16} max={25}>
            {numberOf(card)}
          </Label>
        </>
      )}
    </g>
  );
}

/** The NetworkPolicies that drop the request's packets, by name. */
function Policies({ d }: Drawn) {
  const attempt = d.steps.find((s) => s.attempt.policies.length > 0)?.attempt;
  if (!attempt) return null;
  const names = attempt.policies.join(', ');
  if (attempt.end === 'egress') {
    return (
      <>
        {!d.bypasses && <Wall at={[853, MIDDLE]} height={176} />}
        <Label at={[924, 499]} look="end bold bad">
          {fitName(names, 180)}
        </Label>
      </>
    );
  }
  if (!d.cards[0]?.local) return null;
  return (
    <Label at={[1216, 27]} look="end bold bad">
      {d.setting.client.at === 'outside'
        ? fitName(names, 220)
        : `NetworkPolicy ${fitName(names, 280)}`}
    </Label>
  );
}

/** The Service's endpoints, each with the requests that it has served. */
export function Backends({ d }: Drawn) {
  const { t } = useTranslation('path');
  if (d.cards.length === 0 && d.setting.service.hasPort) {
    return (
      <>
        <rect className="card vacant" {...cardBox(CARDS[1])} rx={8} />
        <Label at={[CARD + 99, CARDS[1]]} look="centre bold soft">
          {t('noEndpoints')}
        </Label>
      </>
    );
  }
  return (
    <>
      {d.cards.map((card) => (
        <BackendCard key={card.y} d={d} card={card} />
      ))}
      <Policies d={d} />
    </>
  );
}
