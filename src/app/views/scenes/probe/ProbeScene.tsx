import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Membership, Probing } from '../../../../protocol/scenes.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { rectAround, rectAt } from '../../../base/kit/geometry.ts';
import { LeastType } from '../../../base/draw/LeastType.ts';
import { Appear, Arrow, At, Box, Line, Sign, Text } from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { PodShape, PodTitle, ServiceShape } from '../../../base/draw/thingShapes.tsx';
import { READY } from '../../../base/draw/things.ts';
import { IDLE, ServerBox } from '../stage/Client.tsx';
import type { SketchProps } from '../stage/sketchScene.tsx';
import { sketchScene } from '../stage/sketchScene.tsx';
import type { ProbeBeat } from './probeBeats.ts';
import { probeBeats } from './probeBeats.ts';
import { ProbedNode } from './ProbedNode.tsx';

type Props = SketchProps<Probing, ProbeBeat>;

/** Returns whether the picture has a Service beside the node. */
function hasService({ type, events }: Probing): boolean {
  return type === 'readiness' && events.some((e) => e.what === 'listed');
}

/** Returns whether the kubelet has news that it has not reported. */
function isUnreported({ step, says }: ProbeBeat): boolean {
  return step === 'kill' || step === 'restart' || (step === 'failure' && says === 'unready');
}

/** The columns of `kubectl get pod`. They are dim while they are out of date. */
function Columns({ facts, beat, upright }: Props) {
  const { status, step, says } = beat;
  if (!status) return null;
  const { ready, containers, restarts } = status;
  const isAboutReady =
    facts.type === 'readiness' && (step === 'report' || step === 'out' || says === 'ready');
  const columns = [
    {
      name: 'READY',
      value: `${ready}/${containers}`,
      tone: ready < containers ? 'wait' : 'ink-1',
      isLit: isAboutReady,
      x: 34,
      width: 120,
    },
    {
      name: 'STATUS',
      value: status.status,
      tone: /^(?:Running|Pending|ContainerCreating|PodInitializing)$/.test(status.status)
        ? 'ink-1'
        : 'fail',
      isLit: says === 'ended' || (step === 'backoff' && status.status !== 'Running'),
      x: 166,
      width: 250,
    },
    {
      name: 'RESTARTS',
      value: restarts,
      tone: restarts > 0 ? 'fail' : 'ink-1',
      isLit: says === 'restarts',
      x: 436,
      width: 150,
    },
  ];
  return (
    <g opacity={isUnreported(beat) ? 0.45 : 1}>
      {columns.map(({ name, value, tone, isLit, x, width }, i) => (
        <At key={name} at={upright ? [x, 204] : [70, 258 + i * 98]}>
          {isLit && (
            <Box
              rect={rectAt(-10, -22, upright ? width : 238, 94)}
              fill="panel"
              tone={tone}
              width={3}
            />
          )}
          <Text at={[2, 0]} size={22} tone="ink-2">
            {name}
          </Text>
          <Text at={[2, 42]} size={name === 'STATUS' ? 30 : 44} tone={tone} max={218}>
            {value}
          </Text>
        </At>
      ))}
    </g>
  );
}

/** What the API server knows: only what the kubelet has reported. */
function Reported(props: Props) {
  const { t } = useTranslation(['probe', 'sketch']);
  const { beat, upright, isLow } = props;
  if (isLow)
    return (
      <At at={[0, 8]}>
        <ServerBox rect={rectAt(12, 174, 576, 110)} />
        <Columns {...props} />
      </At>
    );
  const server = t('server', { ns: 'sketch' });
  return (
    <>
      <ServerBox rect={upright ? rectAt(12, 130, 576, 156) : rectAt(48, 130, 262, 500)} />
      <Text at={upright ? [30, 160] : [70, 164]} size={28} tone="api">
        {server}
      </Text>
      <Text
        at={upright ? [44 + textWidth(server, 28), 161] : [70, 198]}
        size={22}
        max={upright ? 380 : 228}
      >
        {t(isUnreported(beat) ? 'unreported' : 'asReported')}
      </Text>
      {!upright && <Line path="M50 224H308" tone={IDLE} />}
      <Columns {...props} />
      {beat.recorded > 0 && !upright && (
        <Text at={[72, 562]} size={22} tone="ink-2">
          Event
        </Text>
      )}
      {beat.recorded > 0 && (
        <Text
          at={upright ? [584, 318] : [72, 596]}
          align={upright ? 'end' : 'start'}
          font="mono"
          heavy
          size={upright ? 22 : 28}
          tone="wait"
          max={224}
        >
          {`Unhealthy ×${beat.recorded}`}
        </Text>
      )}
    </>
  );
}

function Report({ beat: { sends }, upright }: Props) {
  const { t } = useTranslation('probe');
  const [from, to]: readonly [Point, Point] = upright
    ? [
        [146, 404],
        [146, 294],
      ]
    : [
        [418, 332],
        [318, 332],
      ];
  if (!sends)
    return (
      <Line path={`M${from.join()}L${upright ? '146 288' : '312 332'}`} tone={IDLE} width={5} />
    );
  return (
    <>
      <Arrow {...{ from, to }} tone="api" mark="m-write" share={upright ? 0.66 : 0.42} />
      <Text at={upright ? [172, 318] : [355, 294]} align={upright ? 'start' : 'middle'} tone="api">
        {t(`sends.${sends}`)}
      </Text>
    </>
  );
}

/** The Service and the other Pods, and the lines to them and to this Pod, with their heads and packets. */
const ROUTES = {
  wide: {
    service: [1146, 352],
    others: [1146, 594],
    own: { d: 'M1146 330V230H1034', head: 'M1042 216l-16 14l16 14', packet: [1096, 230] },
    other: { d: 'M1146 380V548', head: 'M1132 540l14 16l14 -16', packet: [1146, 470] },
  },
  upright: {
    service: [498, 860],
    others: [102, 860],
    own: { d: 'M540 830V664', head: 'M526 672l14 -16l14 16', packet: [540, 740] },
    other: { d: 'M450 860H206', head: 'M214 846l-16 14l16 14', packet: [310, 860] },
  },
  low: {
    service: [498, 836],
    others: [102, 836],
    own: { d: 'M540 806V664', head: 'M526 672l14 -16l14 16', packet: [540, 740] },
    other: { d: 'M450 836H206', head: 'M214 822l-16 14l16 14', packet: [310, 836] },
  },
} as const;

function Route({ d, head, packet }: (typeof ROUTES)[keyof typeof ROUTES]['own' | 'other']) {
  return (
    <>
      <Line path={d + head} tone="data" width={8} />
      <Sign name="p-ipt" at={packet} size={38} ground="canvas" />
    </>
  );
}

function Requests({
  membership,
  facts,
  upright,
  isLow,
}: Props & { readonly membership: Membership }) {
  const { service, isIn, others } = membership;
  const { t } = useTranslation('probe');
  const routes = ROUTES[isLow ? 'low' : upright ? 'upright' : 'wide'];
  const other = { ...facts, name: t('others'), condition: READY };
  return (
    <>
      {isIn ? (
        <Route {...routes.own} />
      ) : (
        <Appear>
          <Line path={routes.own.d} tone="line-3" width={3} dashed />
          <Sign
            name="m-lost"
            at={routes.own.packet}
            size={46}
            ground={upright ? 'panel' : 'canvas'}
          />
        </Appear>
      )}
      {!upright && (
        <Text at={[1140, 180]} align="middle" size={26} tone={isIn ? 'data' : 'fail'}>
          {t(isIn ? 'requests' : 'noRequests')}
        </Text>
      )}
      {others > 0 && (
        <>
          <Route {...routes.other} />
          <At at={routes.others}>
            <PodShape pod={other} rect={rectAround([0, 0], 184, 64)} size={22}>
              <PodTitle pod={other} at={[-82, 0]} width={168} size={20} />
            </PodShape>
          </At>
        </>
      )}
      <ServiceShape
        service={{ name: service }}
        rect={rectAround(routes.service, 184, 68)}
        size={24}
      />
    </>
  );
}

/** Draws a node with its kubelet and the probed Pod, what the API server knows, and the Pod's Service. */
function ProbePicture(props: Props) {
  const { facts, beat, upright } = props;
  const isServed = hasService(facts);
  const scale = upright ? 0.9 : 1;
  return (
    <>
      <Reported {...props} />
      <g transform={upright ? `translate(12 346) scale(${scale})` : 'translate(400 130)'}>
        <LeastType value={use(LeastType) / scale}>
          <ProbedNode {...props} width={upright || isServed ? 640 : 832} />
        </LeastType>
      </g>
      <Report {...props} />
      {isServed && beat.membership && <Requests {...props} membership={beat.membership} />}
    </>
  );
}

/** Draws a probe that fails. */
export const ProbeScene = sketchScene({
  kind: 'probe',
  beatsOf: probeBeats,
  Picture: ProbePicture,
  bottom: (facts) => (hasService(facts) ? 904 : 804),
  lowEdges: { top: 180, bottom: 872 },
  table: ({ knock, failures, containers, status, membership }, t, facts) => [
    [t('facts.name'), t('facts.value')],
    ...(knock ? [[facts.action, `${t(knock.passed ? 'passed' : 'failed')}: ${knock.answer}`]] : []),
    [t('facts.results'), t('failures', { failures, threshold: facts.failureThreshold })],
    ...containers.map(({ n, is }) => [`${t('container')} #${n}`, t(`is.${is}`)]),
    ...(status
      ? [
          ['READY', `${status.ready}/${status.containers}`],
          ['STATUS', status.status],
          ['RESTARTS', String(status.restarts)],
        ]
      : []),
    ...(membership
      ? [[`Service ${membership.service}`, t(membership.isIn ? 'requests' : 'noRequests')]]
      : []),
  ],
});
