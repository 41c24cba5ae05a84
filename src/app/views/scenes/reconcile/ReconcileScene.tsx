import { RefreshCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../../base/kit/translate.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Reconciliation } from '../../../../protocol/scenes.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import { Appear, Arrow, At, Box, Chip, Line, Note, Text } from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { IDLE, ServerBox } from '../stage/Client.tsx';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import { sketchScene } from '../stage/sketchScene.tsx';
import { OtherSets, otherSetsTexts } from './OtherSets.tsx';
import { LINE_PITCH, PodLines } from './PodLines.tsx';
import type { ReconcileBeat } from './reconcileBeats.ts';
import { reconcileBeats } from './reconcileBeats.ts';

type Props = SketchProps<Reconciliation, ReconcileBeat>;

/** The two owners and their width, the first Pod, the API server's lower edge, and the programs' upper one. */
const PLANS = {
  wide: {
    deployment: [72, 214],
    keeper: [334, 214],
    width: 226,
    pods: [636, 177],
    floor: 420,
    programs: 504,
  },
  upright: {
    deployment: [28, 186],
    keeper: [322, 186],
    width: 250,
    pods: [28, 345],
    floor: 586,
    programs: 672,
  },
} as const;

/** How much lower the API server begins when it has room for either the owners or the Pods. */
const LOWERED = 128;

/** More Pods than these are only counted. */
const SEATS_MAX = 12;

function Owner({
  facts,
  at,
  width,
  kind,
  value,
  isLit,
}: Props & {
  readonly at: Point;
  readonly width: number;
  readonly kind: string;
  readonly value: string;
  readonly isLit?: boolean;
}) {
  return (
    <At at={at}>
      <Box
        rect={rectAt(0, 0, width, 108)}
        round={12}
        fill="panel"
        tone={isLit ? 'api' : 'line-3'}
        width={isLit ? 4 : 1.5}
      />
      <Text at={[16, 28]} size={28} max={width - 28}>
        {kind}
      </Text>
      <Chip at={[30, 76]} of={workloadNamed(facts.namespace, facts.workload)} />
      <Text at={[56, 76]} font="mono" heavy size={26} max={width - 66}>
        {value}
      </Text>
    </At>
  );
}

/** The objects in the API server. Ownership is a thin line without a head, since it is no message. */
function Objects(props: Props) {
  const { t } = useTranslation(['reconcile', 'sketch']);
  const { facts, beat, upright, isLow } = props;
  const down = isLow ? LOWERED : 0;
  const hasOwners = !isLow || beat.step === 'owner';
  const plan = PLANS[upright ? 'upright' : 'wide'];
  const { deployment, keeper, width, pods } = plan;
  const [right, y] = [keeper[0] + width, keeper[1] + 54];
  const owned = beat.lines.flatMap((line, i) =>
    line.is === 'gone' ? [] : `M${right} ${y}H604V${pods[1] + i * LINE_PITCH}H${pods[0]}`,
  );
  const server = t('server', { ns: 'sketch' });
  const title: Point = [deployment[0], upright ? 158 : 164];
  const own = facts.deployment
    ? { at: keeper, width }
    : { at: deployment, width: right - deployment[0] };
  return (
    <At at={[0, down]}>
      <ServerBox
        rect={
          upright
            ? rectAt(12, 130, 576, plan.floor - 130 - down)
            : rectAt(48, 130, 1184, plan.floor - 130)
        }
      />
      <Text at={title} size={28} tone="api">
        {server}
      </Text>
      <Note at={[title[0] + textWidth(server, 28) + 12, title[1] + 1]} size={22}>
        {upright && beat.otherSets.length > 0 ? '' : t('keeps')}
      </Note>
      {beat.otherSets.length > 0 && <OtherSets sets={beat.otherSets} upright={upright} />}
      {hasOwners && <Line path={`M${deployment[0] + width} ${y}H${keeper[0]}`} tone="line-3" />}
      {owned.length > 0 && !isLow && (
        <Line
          path={upright ? `M${keeper[0] + 125} ${y}V${pods[1] - 28}` : owned.join('')}
          tone="line-3"
        />
      )}
      {facts.deployment && hasOwners && (
        <Owner
          {...props}
          at={deployment}
          width={width}
          kind="Deployment"
          value={`replicas: ${facts.deployment.replicas}`}
        />
      )}
      {hasOwners && (
        <Appear when={beat.says === 'created'}>
          <Owner
            {...props}
            {...own}
            kind={facts.kind}
            value={`${facts.field}: ${facts.wanted}`}
            isLit={beat.step === 'owner'}
          />
        </Appear>
      )}
      {!upright && beat.lines.length > 0 && (
        <Text at={[592, pods[1]]} align="end" size={28}>
          Pod
        </Text>
      )}
      {!(isLow && hasOwners) && (
        <At at={[pods[0], pods[1] - down]}>
          <PodLines {...props} />
        </At>
      )}
    </At>
  );
}

interface ProgramProps {
  readonly span: readonly [x: number, width: number];
  readonly name: string;
  readonly isLit: boolean;
  readonly isLoop?: boolean;
  readonly children: ReactNode;
}

function Program({ span: [x, width], name, isLit, isLoop, children }: ProgramProps) {
  return (
    <At at={[x, 0]}>
      <Box
        rect={rectAt(0, 0, width, 126)}
        round={14}
        fill="panel"
        tone={isLit ? 'api' : 'line-2'}
        width={isLit ? 4 : 1.5}
      />
      <Text
        at={[18, 30]}
        size={25}
        tone={isLit ? 'ink-1' : 'ink-3'}
        max={width - (isLoop ? 70 : 30)}
      >
        {name}
      </Text>
      {isLoop && (
        <RefreshCw x={width - 45} y={15} size={30} color={`var(--${isLit ? 'api' : 'line-3'})`} />
      )}
      <g opacity={isLit ? 1 : 0.55}>{children}</g>
    </At>
  );
}

/** A seat for each Pod that is wanted, and both numbers, which end at `right`. */
function Count({ facts: { wanted }, beat: { actual }, right }: Props & { readonly right: number }) {
  const { t } = useTranslation('reconcile');
  const tone = actual === wanted ? 'ok' : 'wait';
  const parts = [
    { text: t('wanted'), size: 22, font: 'sans', tone: 'ink-1' },
    { text: String(wanted), size: 38, font: 'bold', tone: 'ink-1' },
    { text: '=', size: 38, font: 'bold', tone },
    { text: t('actual'), size: 22, font: 'sans', tone },
    { text: String(actual), size: 38, font: 'bold', tone },
  ] as const;
  const startOf = (n: number): number =>
    parts.slice(n).reduce((x, p) => x - textWidth(p.text, p.size, p.font) - 8, right + 8);
  const seats = Math.max(wanted, actual);
  const pitch = Math.min(52, (startOf(0) - 22) / seats);
  return (
    <>
      {Array.from({ length: seats > SEATS_MAX ? 0 : seats }, (_, i) => (
        <Box
          key={i}
          rect={rectAt(18 + i * pitch, 62, pitch * 0.82, 48)}
          round={pitch / 6.5}
          width={2.5}
          {...(i >= actual
            ? { tone: 'wait', dashed: true }
            : { fill: i < wanted ? 'api' : 'wait-fill' })}
        />
      ))}
      {[...parts.entries()].map(([n, { text, ...style }]) => (
        <Text key={n} at={[startOf(n), 86]} {...style}>
          {text}
        </Text>
      ))}
      {actual !== wanted && <Line path={`M${startOf(2) + 18} 75l-11 26`} tone={tone} width={4} />}
    </>
  );
}

/** The programs. Each is joined to the API server and to nothing else. Upright, only those that act are shown. */
function Programs(props: Props) {
  const { t } = useTranslation(['reconcile', 'sketch']);
  const { facts, beat, upright } = props;
  const [isOwner, isRun] = [beat.step === 'owner', beat.step === 'run'];
  const keeper = upright
    ? ([12, 576] as const)
    : facts.deployment
      ? ([414, 424] as const)
      : ([48, 790] as const);
  const spanOf = (half: number, x: number, width: number): Point =>
    upright ? [half, 276] : [x, width];
  const others = [
    {
      name: t('client.scheduler', { ns: 'sketch' }),
      does: 'picks',
      span: spanOf(12, 858, 176),
    },
    { name: 'kubelet', does: 'runs', span: spanOf(312, 1054, 178) },
  ] as const;
  return (
    <At at={[0, PLANS[upright ? 'upright' : 'wide'].programs]}>
      {facts.deployment && (isOwner || !upright) && (
        <Program
          span={upright ? keeper : [48, 346]}
          name={t('controller', { kind: 'Deployment' })}
          isLit={isOwner}
          isLoop
        >
          <Box rect={rectAt(18, 62, 44, 48)} round={8} fill="api" />
          <Text at={[78, 86]} size={26}>
            {t('sets', { count: beat.otherSets.length + 1 })}
          </Text>
        </Program>
      )}
      {!(upright && (isOwner || isRun)) && (
        <Program
          span={keeper}
          name={t('controller', { kind: facts.kind })}
          isLit={!isOwner && !isRun}
          isLoop
        >
          {!isOwner && <Count {...props} right={keeper[1] - 18} />}
        </Program>
      )}
      {(isRun || !upright ? others : []).map(({ name, does, span }) => (
        <Program key={does} {...{ name, span }} isLit={isRun}>
          <Note at={[18, 86]} max={span[1] - 30}>
            {t(does)}
          </Note>
        </Program>
      ))}
    </At>
  );
}

/** A watch event to a program, or a write of it: its place in both arrangements, and the object's lower edge. */
interface Wire {
  readonly x: readonly [wide: number, upright: number];
  readonly y: number;
  readonly isWrite?: boolean;
  readonly isRefused?: boolean;
  readonly word?: string;
}

/** The lines of programs that do nothing in the beat, and the messages of the others. */
function Wires({ facts, beat: { step, says, lines, params }, upright, isLow }: Props) {
  const { t } = useTranslation('reconcile');
  const { floor, programs, pods } = PLANS[upright ? 'upright' : 'wide'];
  // The lower edge of the list of Pods. Upright, it lies between the programs and all other objects.
  const y = pods[1] - 27 + lines.length * LINE_PITCH;
  const uprightTop = isLow && step === 'owner' ? 300 + LOWERED : y - (lines.length === 0 ? 18 : 0);
  const write = (word: TextKeys['reconcile']): Wire[] => [
    { x: [770, 480], y, isWrite: true, word: t(word, { n: params['count'] }) },
  ];
  const pair = (wide: number, x: number): Wire[] => [
    { x: [wide, x], y },
    { x: [wide + 68, x + 80], y, isWrite: true },
  ];
  const wires: Readonly<Record<typeof step, () => readonly Wire[]>> = {
    owner: () => [
      { x: [120, 120], y: 326, word: t('sees') },
      { x: [366, 480], y: 330, isWrite: true, word: t(computedKey(`reconcile:does.${says}`)) },
    ],
    compare: () => [{ x: [500, 300], y: 326, word: t('sees') }],
    delete: () => [{ x: [770, 300], y, word: t('seesLoss') }],
    create: () => write('creates'),
    replace: () => write('creates'),
    remove: () => write('deletes'),
    stuck: () => (says === 'refused' ? [{ ...write('refused')[0]!, isRefused: true }] : []),
    run: () => [...pair(912, 110), ...(says === 'pending' ? [] : pair(1110, 410))],
  };
  const idle = [
    ...(facts.deployment && step !== 'owner' ? [220] : []),
    ...(step === 'owner' || step === 'run' || (step === 'stuck' && says === 'none') ? [630] : []),
    ...(step === 'run' ? [] : [946]),
    ...(step === 'run' && says !== 'pending' ? [] : [1144]),
  ];
  return (
    <>
      {!upright && (
        <Line
          path={idle.map((x) => `M${x} ${floor + 2}V${programs}`).join('')}
          tone={IDLE}
          width={5}
        />
      )}
      {wires[step]().map((wire) => {
        const x = wire.x[Number(upright)]!;
        const top: Point = [x, upright ? uprightTop : wire.y];
        const length = programs - 7 - top[1];
        const tone = wire.isRefused ? 'fail' : 'api';
        const isLeft = wire.isWrite || wire.x[0] === 770;
        return (
          <g key={x}>
            {wire.isWrite ? (
              <Arrow
                from={[x, programs - 2]}
                to={top}
                tone={tone}
                mark={wire.isRefused ? 'error' : 'm-write'}
                share={32 / length}
              />
            ) : (
              <Arrow
                from={top}
                to={[x, programs - 7]}
                tone="api"
                mark="m-watch"
                share={1 - 45 / length}
              />
            )}
            <Text
              at={[x + (isLeft ? -26 : 26), floor + 42]}
              align={isLeft ? 'end' : 'start'}
              tone={tone}
            >
              {wire.word ?? ''}
            </Text>
          </g>
        );
      })}
    </>
  );
}

/** Draws the objects in the API server, the programs that watch them, and the messages of one beat. */
function ReconcilePicture(props: Props) {
  return (
    <>
      <Objects {...props} />
      <Wires {...props} />
      <Programs {...props} />
    </>
  );
}

/** Draws a controller that closes a gap. */
export const ReconcileScene = sketchScene({
  kind: 'reconcile',
  beatsOf: reconcileBeats,
  Picture: ReconcilePicture,
  bottom: () => 806,
  lowEdges: { top: 124 + LOWERED },
  table: ({ lines, actual, otherSets }, t, facts) => [
    (['pod', 'status', 'node'] as const).map((name) => t(`facts.${name}`)),
    ...lines.flatMap((line) => {
      if (line.is === 'gone') return [[`${line.pod.name} (${t(`gone.${line.how}`)})`, '', '']];
      return 'pod' in line ? [[line.pod.name, line.pod.status, line.pod.node || t('noNode')]] : [];
    }),
    [facts.kind, `${t('wanted')} ${facts.wanted}, ${t('actual')} ${actual}`, ''],
    ...(otherSets.length > 0 ? [[...otherSetsTexts(otherSets, t), '']] : []),
  ],
});
