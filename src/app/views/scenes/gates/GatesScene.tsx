import { useTranslation } from 'react-i18next';
import type { Passage, WebhookVerdict } from '../../../../protocol/scenes.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { rectAround, rectAt } from '../../../base/kit/geometry.ts';
import {
  Appear,
  Arrow,
  At,
  Box,
  Chip,
  Disc,
  LabeledBox,
  Line,
  Note,
  Panel,
  Plate,
  Sign,
  Text,
  Travel,
} from '../../../base/draw/shapes.tsx';
import { fitText } from '../../../base/draw/fitText.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import { Client, IDLE, ServerBox } from '../stage/Client.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { clientName } from '../stage/clientName.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import { sketchScene } from '../stage/sketchScene.tsx';
import type { GatesBeat, GateState } from './gatesBeats.ts';
import { gatesBeats, gatesOf, isWebhookGate, WEBHOOK } from './gatesBeats.ts';
import { Proof } from './Proof.tsx';

type Props = SketchProps<Passage, GatesBeat>;

/** The first gate and the distance to the next, the line through them, and both of its ends. */
const PLANS = {
  wide: { x: 296, pitch: 176, y: 288, half: 46, client: [104, 288], etcd: [1178, 288] },
  upright: { x: 76, pitch: 112, y: 340, half: 42, client: [76, 152], etcd: [524, 152] },
} as const;

/** The number of gates without those of webhooks. */
const USUAL = 5;

/** Returns the plan of a picture. The gates of webhooks make all of them narrower. */
function planOf({ facts, upright }: Props) {
  const plan = PLANS[upright ? 'upright' : 'wide'];
  const gates = gatesOf(facts);
  const pitch = (plan.pitch * (USUAL - 1)) / (gates.length - 1);
  const half = Math.min(plan.half, pitch * 0.4);
  return { ...plan, gates, pitch, half, isNarrow: upright || gates.length > USUAL };
}

const TONES: Readonly<Record<GateState, string>> = {
  passed: 'ok',
  open: 'api',
  refused: 'fail',
  skipped: 'line-3',
  shut: 'line-3',
};
const SHORT_KINDS: Readonly<Record<string, string>> = {
  Deployment: 'Deploy',
  Namespace: 'NS',
  Service: 'Svc',
  Ingress: 'Ing',
};

function Arch({ n, ...props }: Props & { readonly n: number }) {
  const { t } = useTranslation('gates');
  const { beat, upright } = props;
  const { x, pitch, y, half, gates, isNarrow } = planOf(props);
  const gate = gates[n]!;
  const isCrowded = upright && gates.length > USUAL;
  const state = beat.gates[n]!;
  const tone = TONES[state];
  const isHere = n === beat.place;
  const d = `M${-half} 40V-14a${half} ${half} 0 0 1 ${2 * half} 0V40`;
  const bars = [-1, 0, 1].map((i) => `M${(i * half) / 2} ${-14 - half * (i === 0 ? 1 : 0.86)}V40`);
  const fill = { open: 'api 20', refused: 'fail 14', shut: 'panel' }[state as string];
  const isDim = state === 'shut' || state === 'skipped';
  return (
    <At at={[x + n * pitch, y]}>
      {fill && <Line path={`${d}z`} fill={fill} />}
      {(state === 'shut' || state === 'refused') && (
        <Line path={`${bars.join('')}M${-half} 40H${half}`} tone={tone} width={isHere ? 5 : 3} />
      )}
      <Line
        path={d}
        tone={tone}
        width={isHere ? 8 : state === 'skipped' ? 3 : 5}
        dashed={state === 'skipped'}
      />
      {state === 'passed' && <Sign name="ready" at={[0, 0]} size={44} ground="panel" />}
      {state === 'refused' && <Sign name="error" at={[0, 0]} size={50} ground="panel" />}
      {(isHere || !isCrowded) && (
        <Text
          at={[0, isNarrow ? -90 : -118]}
          align="middle"
          size={isNarrow ? 23 : 26}
          max={isCrowded ? 120 : pitch - 6}
          tone={isHere ? tone : isDim ? 'ink-3' : 'ink-1'}
        >
          {isNarrow || isWebhookGate(gate) ? t(`short.${gate}`) : t(`ask.${gate}`)}
        </Text>
      )}
      {!isNarrow && (
        <Text
          at={[0, -89]}
          align="middle"
          size={20}
          font="sans"
          max={pitch - 4}
          tone={isDim ? 'ink-3' : 'ink-2'}
        >
          {t(state === 'skipped' ? 'state.skipped' : `term.${gate}`)}
        </Text>
      )}
    </At>
  );
}

/** The name of a webhook above its gate, outside of the API server: the one that is asked, or else the first. */
function WebhookName({ gate, ...props }: Props & { readonly gate: WebhookVerdict['gate'] }) {
  const { facts, beat } = props;
  const { x, pitch, gates } = planOf(props);
  const own = facts.webhooks.filter((webhook) => webhook.gate === gate);
  const isHere = beat.webhook?.gate === gate;
  const { name } = isHere ? beat.webhook : own[0]!;
  const more = !isHere && own.length > 1 ? ` +${own.length - 1}` : '';
  const n = gates.indexOf(gate);
  const tone = TONES[beat.gates[n]!];
  const aside = gates.length === USUAL + 2 ? (gate === 'mutating' ? -50 : 50) : 0;
  return (
    <>
      <Line path={`M${x + n * pitch} 150V176`} tone={tone} width={3} />
      <Plate
        at={[x + n * pitch + aside, 131]}
        tone={beat.gates[n] === 'shut' ? 'ink-3' : tone}
        hollow={!isHere}
      >
        {fitText(name, 22, 'bold', more ? 240 : 290)[0] + more}
      </Plate>
    </>
  );
}

/** The object of the request, which gets two lines at the third gate. */
function Token({ facts: { kind, verb }, beat }: Props) {
  const capitals = kind.replaceAll(/[a-z]/g, '');
  const name =
    SHORT_KINDS[kind] ?? (kind.length > 6 && capitals.length > 1 ? capitals : kind || verb);
  const hasGrown = beat.added.length > 0;
  return (
    <>
      <Box rect={rectAt(-33, -31, 66, 62)} round={12} fill="panel" tone="ink-1" width={2.5} />
      <Text at={[0, hasGrown ? -9 : 0]} align="middle" size={22} max={60}>
        {name}
      </Text>
      {hasGrown && <Line path="M-17 11h34m-34 9h22" tone="ok" width={4.5} />}
    </>
  );
}

function Store({ facts, beat, upright }: Props) {
  const { t } = useTranslation('gates');
  const [x, y] = PLANS[upright ? 'upright' : 'wide'].etcd;
  const isLit = beat.step === 'stored' && facts.key !== '';
  const isEmpty = beat.step === 'refused' ? facts.code < 500 : beat.step === 'stored' && !isLit;
  if (upright) {
    const colors = isLit ? { fill: 'raft', ink: 'on-fill' } : { fill: 'panel', ink: 'raft' };
    return (
      <LabeledBox rect={rectAround([x, y], 112, 50)} round={25} tone="raft" width={3} {...colors}>
        etcd
      </LabeledBox>
    );
  }
  return (
    <>
      <Disc
        at={[x, y]}
        radius={52}
        fill={isLit ? 'raft 20' : 'panel'}
        tone="raft"
        width={isLit ? 5 : 3}
      />
      <Text at={[x, y - 78]} align="middle" size={28} tone="raft">
        etcd
      </Text>
      {isEmpty ? (
        <Text at={[x, y]} align="middle" size={20} tone="ink-3">
          {t('nothing')}
        </Text>
      ) : (
        <Sign name="e-follow" at={[x, y]} size={40} />
      )}
    </>
  );
}

/** The answer on its way back to the client. */
function Answer(props: Props) {
  const {
    facts: { code, reason },
    beat,
    upright,
  } = props;
  const tone = code < 400 ? 'ok' : 'fail';
  // A webhook may give a whole sentence as its reason.
  const word = beat.webhook?.result === 'denied' ? '' : reason;
  const label = `${code} ${code === 201 ? 'Created' : code < 400 ? 'OK' : word}`.trim();
  const { x, pitch, y, client, gates } = planOf(props);
  const isAtGate = beat.place < gates.length;
  const from = isAtGate ? `${x + beat.place * pitch} ${y + 44}` : `1074 ${y + 4}`;
  return (
    <Appear>
      {upright ? (
        <Arrow from={[300, 152]} to={[142, 152]} tone={tone} />
      ) : (
        <>
          <Line path={`M${from}V${y + 68}H${client[0]}`} tone={tone} width={5} />
          <Arrow from={[client[0], y + 68]} to={[client[0], y + 32]} tone={tone} width={5} />
        </>
      )}
      <Plate at={upright ? [310, 152] : [[226, 330][beat.place] ?? 384, y + 69]} tone={tone}>
        {label}
      </Plate>
    </Appear>
  );
}

/** A few fields of the object: as they were sent, and those that were added. */
function ObjectCard({ facts: { kind, namespace, name, workload, resource }, beat }: Props) {
  const { t } = useTranslation('gates');
  const { written, added, step } = beat;
  const hasChip = name !== '' && /(?:Pod|Deployment|Set|Job)$/.test(kind);
  const top = 56 + written.length * 27;
  const height = added.length > 0 ? top + added.length * 27 + 14 : top + 6;
  const isLit = (step === 'fill' && added.length > 0) || beat.webhook?.result === 'patched';
  const sourceOf = (plugin: string) =>
    plugin === WEBHOOK ? plugin : plugin ? 'admission' : 'default';
  return (
    <>
      <Panel size={[576, height]} tone={isLit ? 'api' : undefined} />
      {hasChip && <Chip at={[36, 30]} of={workloadNamed(namespace, workload)} />}
      <Text at={[hasChip ? 62 : 22, 30]} max={494}>{`${kind || resource} ${name}`}</Text>
      {written.map((field, i) => {
        const isWrong = field.path === beat.wrong;
        return (
          <At key={field.path} at={[0, 64 + i * 27]}>
            {isWrong && <Box rect={rectAt(2, -14, 572, 29)} round={0} fill="fail 14" />}
            {isWrong && <Sign name="error" at={[24, 0]} size={24} />}
            <Text
              at={[46, 0]}
              font="mono"
              size={22}
              heavy={isWrong}
              tone={isWrong ? 'fail' : 'ink-1'}
              max={i === 0 ? 370 : 510}
            >
              {`${field.name}: ${field.value}`}
            </Text>
            {i === 0 && (
              <Note at={[556, 0]} align="end" size={20} tone="ink-3">
                {t('written')}
              </Note>
            )}
          </At>
        );
      })}
      <Appear when={isLit}>
        {added.length > 0 && (
          <Box
            rect={rectAt(10, top, 556, added.length * 27 + 5)}
            round={8}
            fill={isLit ? 'ok 16' : 'ok 7'}
          />
        )}
        {added.map(({ path, name: field, value, plugin }, i) => (
          <At key={path} at={[0, top + 16 + i * 27]}>
            <Text
              at={[24, 0]}
              font="mono"
              size={22}
              heavy={isLit}
              tone="ok"
              max={430}
            >{`+ ${field}: ${value}`}</Text>
            {(i === 0 || sourceOf(added[i - 1]!.plugin) !== sourceOf(plugin)) && (
              <Text at={[556, 0]} align="end" size={20} tone="ok">
                {t(`by.${sourceOf(plugin)}`)}
              </Text>
            )}
          </At>
        ))}
      </Appear>
    </>
  );
}

/** Draws the gates of the API server with the request, its object, and what the present gate looks at. */
function GatesPicture(props: Props) {
  const { t } = useTranslation('sketch');
  const { facts, beat, upright } = props;
  const { x, pitch, y, client, etcd, gates, isNarrow } = planOf(props);
  const isRefused = beat.step === 'refused';
  const hasEnded = isRefused || beat.step === 'stored';
  const isStored = beat.step === 'stored' && facts.key !== '';
  const behind = isStored ? etcd[0] : 1084;
  const now =
    beat.place < gates.length ? x + beat.place * pitch - (isRefused && !isNarrow ? 88 : 0) : behind;
  const from: Point = [Math.max(now - pitch, client[0]), y];
  return (
    <>
      <ServerBox rect={upright ? rectAt(12, 206, 576, 200) : rectAt(196, 130, 904, 256)} />
      <Plate at={upright ? [300, 206] : [310, 130]} tone="api">
        {t('server')}
      </Plate>
      <Line
        path={upright ? `M20 ${y}H580` : `M${client.join()}L${etcd.join()}`}
        tone={IDLE}
        width={5}
      />
      <Line
        path={upright ? `M76 177V206M20 ${y}H${Math.min(now, 580)}` : `M${client.join()}H${now}`}
        tone="api"
        width={8}
      />
      {upright && <Line path="M524 177V206" tone={isStored ? 'api' : IDLE} width={7} />}
      <Client at={client} width={112}>
        {clientName(facts.client, t)}
      </Client>
      {facts.pod && !(upright && hasEnded) && (
        <Text at={upright ? [144, 152] : [46, y - 46]} size={20} max={upright ? 300 : 148} isName>
          {shortName(facts.pod, upright ? 24 : 14)}
        </Text>
      )}
      <Store {...props} />
      {!upright &&
        gates
          .filter(isWebhookGate)
          .map((gate) => <WebhookName key={gate} {...props} gate={gate} />)}
      {gates.map((gate, n) => (
        <Arch key={gate} {...props} n={n} />
      ))}
      {hasEnded && <Answer {...props} />}
      {!(upright ? hasEnded : isNarrow && isRefused) && (
        <Travel from={from} to={[now, y]}>
          <Token {...props} />
        </Travel>
      )}
      <At at={upright ? [12, 670] : [48, 398]}>
        <ObjectCard {...props} />
      </At>
      <At at={upright ? [12, 422] : [656, 398]}>
        <Panel size={[576, 232]} tone={isRefused ? 'fail' : hasEnded ? 'ok' : 'api'} />
        <Appear>
          <Proof {...props} />
        </Appear>
      </At>
    </>
  );
}

/** Draws a request in the API server. */
export const GatesScene = sketchScene({
  kind: 'gates',
  beatsOf: gatesBeats,
  Picture: GatesPicture,
  bottom: () => 910,
  table: ({ gates, step }, t, facts) => [
    [t('facts.gate'), t('facts.result')],
    ...gatesOf(facts).map((gate, i) => [t(`term.${gate}`), t(`state.${gates[i]!}`)]),
    ...(step === 'refused' ? [[t('title.store'), `${facts.code} ${facts.message}`]] : []),
  ],
});
