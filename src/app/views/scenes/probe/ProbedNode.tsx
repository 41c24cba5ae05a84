import { useTranslation } from 'react-i18next';
import type { Probing } from '../../../../protocol/scenes.ts';
import { TimerArc } from '../../../base/draw/TimerArc.tsx';
import { rectAround, rectAt } from '../../../base/kit/geometry.ts';
import {
  Appear,
  Arrow,
  At,
  Box,
  Disc,
  Line,
  Note,
  Plate,
  Sign,
  Text,
} from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import {
  ContainerShape,
  NodeShape,
  NodeTitle,
  PodShape,
  PodTitle,
} from '../../../base/draw/thingShapes.tsx';
import { NOT_READY, READY } from '../../../base/draw/things.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import type { ContainerRun, ProbeBeat } from './probeBeats.ts';

/** `width` is that of the node. */
type Props = SketchProps<Probing, ProbeBeat> & { readonly width: number };

/** The middle of the two containers, and of a single one whose Pod never gets a second. */
const ROWS = [172, 270] as const;
const ONLY_ROW = 222;
/** More failures than these are only counted. */
const FAILURES_MAX = 10;

/** Returns the width of the Pod, its left edge, and the kubelet's right edge. */
function planOf(width: number) {
  const isWide = width > 700;
  const pod = isWide ? 400 : 290;
  return { pod, podX: width - 20 - pod, kubelet: isWide ? 200 : 160 };
}

function rowOf({ type }: Probing, n: number): number {
  return type === 'readiness' ? ONLY_ROW : ROWS[n]!;
}

const CONDITIONS = {
  killed: { class: 'failed', status: 'Error' },
  ended: { class: 'failed', status: 'Error' },
  unready: NOT_READY,
} as const;

function Container({ facts, beat, width, run, n }: Props & { run: ContainerRun; n: number }) {
  const { t } = useTranslation('probe');
  const { pod, podX } = planOf(width);
  const isAlone = facts.type === 'readiness';
  const condition = CONDITIONS[run.is as keyof typeof CONDITIONS] ?? READY;
  const name = isAlone ? t('container') : `${t('container')} #${run.n}`;
  const rect = rectAround([podX + pod / 2, rowOf(facts, n)], pod - 44, isAlone ? 150 : 88);
  return (
    <g opacity={n < beat.containers.length - 1 ? 0.5 : 1}>
      <Appear when={run.is === 'new'}>
        <ContainerShape
          container={{ name, condition }}
          note={t(`is.${run.is}`)}
          rect={rect}
          size={26}
        />
      </Appear>
    </g>
  );
}

/** What happens between the kubelet and the container: a probe, an order, or a wait. */
function Action({ facts, beat, width }: Props) {
  const { t } = useTranslation('probe');
  const { podX, kubelet } = planOf(width);
  const { step, knock, containers, waitUs } = beat;
  const [left, right, x] = [kubelet + 8, podX + 18, (kubelet + podX) / 2];
  const y = rowOf(facts, containers.length - 1);
  const max = podX - kubelet - 12;
  if (step === 'backoff') {
    return (
      <>
        <TimerArc at={[x, 202]} tone="fail" radius={58} width={12} share={0.97} />
        <Text at={[x, 202]} align="middle" size={34} tone="fail" max={92}>
          {t('seconds', { n: waitUs / 1e6 })}
        </Text>
        <Text at={[x, 290]} align="middle" tone="fail">
          {t('waiting')}
        </Text>
      </>
    );
  }
  if (step === 'kill' || step === 'restart') {
    const tone = step === 'kill' ? 'fail' : 'api';
    return (
      <>
        <Arrow from={[left, y]} to={[right, y]} tone={tone} width={8} />
        <Text at={[x, y - 36]} align="middle" size={30} tone={tone}>
          {t(`does.${step}`)}
        </Text>
        <Note at={[x, y + 34]} align="middle" size={20} tone="ink-3" max={max}>
          {t('via')}
        </Note>
      </>
    );
  }
  if (!knock) return null;
  const tone = knock.passed ? 'ok' : 'fail';
  return (
    <>
      <Arrow from={[left, y - 20]} to={[right, y - 20]} tone="ink-2" width={5} />
      <Text at={[x, y - 82]} align="middle" size={28} max={max}>
        {t(`asks.${facts.type}`)}
      </Text>
      <Text at={[x, y - 46]} align="middle" size={22} font="mono" tone="ink-2" max={max}>
        {facts.action}
      </Text>
      <Arrow from={[right - 2, y + 22]} to={[left, y + 22]} tone={tone} width={5} share={0.45}>
        <Plate at={[0, 0]} tone={tone} size={knock.answer.length > 7 ? 17 : 24}>
          {knock.answer}
        </Plate>
      </Arrow>
    </>
  );
}

/** The waits before each restart, with the present one lit. */
function Waits({ facts: { backOffs }, beat, width }: Props) {
  const { t } = useTranslation('probe');
  const pitch = (width - 40) / backOffs.length;
  return (
    <>
      <Text at={[20, 372]} tone="ink-2">
        {t('waits')}
      </Text>
      {backOffs.map((us, i) => {
        const height = Math.max(3, (us / backOffs.at(-1)!) * 90);
        const isLit = us === beat.waitUs;
        return (
          <At key={us} at={[20 + i * pitch, 456]}>
            <Box
              rect={rectAt(4, -height, pitch - 8, height)}
              round={3}
              fill={isLit ? 'fail' : us > 0 ? 'fail 28' : 'line-3'}
            />
            <Text
              at={[pitch / 2, 22]}
              align="middle"
              {...(isLit ? { size: 26, tone: 'fail' } : { size: 22, font: 'sans', tone: 'ink-2' })}
            >
              {us > 0 ? t('seconds', { n: us / 1e6 }) : t('atOnce')}
            </Text>
          </At>
        );
      })}
    </>
  );
}

/** The results so far, with empty places up to the threshold. */
function Results({
  facts: { type, periodSeconds: period, failureThreshold: threshold },
  beat,
  width,
  upright,
}: Props) {
  const { t } = useTranslation('probe');
  const { successes, failures, next, containers, says } = beat;
  const isRestarted = containers.length > 1;
  const places = Math.min(threshold, FAILURES_MAX);
  // A container that has never been ready has no threshold to reach.
  const isCounted = failures > 0 && says !== 'start' && says !== 'never';
  const failed = Math.min(failures, FAILURES_MAX);
  const open = isCounted && next === undefined ? Math.max(0, places - failed) : 0;
  const marks = [
    ...Array<boolean>(successes).fill(true),
    ...Array<boolean>(failed).fill(false),
    ...Array<undefined>(open).fill(undefined),
  ];
  // Upright, the line from the Service crosses the end of the row.
  const room = width - (upright && type === 'readiness' ? 190 : 130);
  const pitch = Math.min(104, room / (successes + Math.max(places, failed - 1) + 1));
  const size = Math.min(62, pitch - 8);
  const xOf = (n: number): number => 58 + n * pitch;
  const [from, until] = [xOf(successes), xOf(marks.length - 1)];
  const cut = xOf(marks.length - 0.5) + 17;
  return (
    <>
      <Text at={[20, 366]} size={22} tone="ink-2">
        {t('every', { type, period })}
      </Text>
      <g opacity={isRestarted ? 0.4 : 1}>
        {[...marks.entries()].map(([i, passed]) =>
          passed === undefined ? (
            <Disc key={i} at={[xOf(i), 420]} radius={size / 2 - 3} tone="line-3" dashed />
          ) : (
            <Sign key={i} name={passed ? 'ready' : 'error'} at={[xOf(i), 420]} size={size} />
          ),
        )}
        {isCounted && (
          <>
            <Line path={`M${from - size / 2} 454v7H${until + size / 2}v-7`} tone="fail" width={3} />
            <Text at={[Math.max(110, (from + until) / 2), 481]} align="middle" tone="fail">
              {t(failures > threshold ? 'failures.more' : 'failures', { failures, threshold })}
            </Text>
          </>
        )}
      </g>
      {isRestarted && (
        <>
          <Line path={`M${cut} 384V460`} tone="ink-1" width={3} />
          <Text at={[cut - (threshold < 3 ? 0 : 30), 481]} size={22}>
            {t('restarted')}
          </Text>
        </>
      )}
      {next !== undefined && (
        <Appear>
          <Sign
            name={next ? 'ready' : 'error'}
            at={[xOf(marks.length) + (isRestarted ? 34 : 0), 420]}
            size={size}
          />
        </Appear>
      )}
    </>
  );
}

/** Draws the node from its own corner: the kubelet, the Pod, and the results of the probe. */
export function ProbedNode(props: Props) {
  const { t } = useTranslation('probe');
  const { facts, beat, width, upright } = props;
  const { pod, podX, kubelet } = planOf(width);
  const hasAddress = pod > 300;
  const probed = { ...facts, name: facts.pod };
  const nameX = upright ? width - 20 - Math.min(170, textWidth(facts.node, 26)) : 20;
  return (
    <NodeShape
      state={undefined}
      rect={rectAt(0, 0, width, 500)}
      water={rectAt(podX - 4, 58, pod + 12, 286)}
    >
      <NodeTitle
        node={{ name: facts.node }}
        at={[nameX, 32]}
        width={upright ? 171 : 400}
        size={26}
      />
      <Box rect={rectAt(20, 66, kubelet - 20, 272)} round={14} fill="api 10" tone="api" width={3} />
      <Text at={[10 + kubelet / 2, 202]} align="middle" size={30}>
        kubelet
      </Text>
      <PodShape pod={probed} rect={rectAt(podX + 8, 70, pod - 12, 262)} size={26} />
      <PodTitle pod={probed} at={[podX + 22, 100]} width={hasAddress ? 236 : 250} size={26} />
      {hasAddress && (
        <Text at={[podX + pod - 16, 100]} align="end" size={22} font="mono" tone="ink-2" max={124}>
          {facts.ip}
        </Text>
      )}
      {beat.containers.length > 1 && beat.step !== 'backoff' && (
        <Plate at={[podX + (upright ? 70 : pod - 80), 56]} tone="ink-1">
          {t('samePod')}
        </Plate>
      )}
      {beat.containers.map((run, n) => (
        <Container key={run.n} {...props} {...{ run, n }} />
      ))}
      <Action {...props} />
      {beat.step === 'backoff' ? <Waits {...props} /> : <Results {...props} />}
    </NodeShape>
  );
}
