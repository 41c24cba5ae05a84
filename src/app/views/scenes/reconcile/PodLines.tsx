import { useTranslation } from 'react-i18next';
import type { Reconciliation } from '../../../../protocol/scenes.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import { Appear, At, Box, Line, Plate, Sign, Text } from '../../../base/draw/shapes.tsx';
import { PodShape, PodTitle } from '../../../base/draw/thingShapes.tsx';
import { podMark } from '../../../base/graph/podMark.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import type { PodLine, ReconcileBeat } from './reconcileBeats.ts';

type Props = SketchProps<Reconciliation, ReconcileBeat>;

/** The distance between two lines. */
export const LINE_PITCH = 65;

function Row({ line, ...props }: Props & { readonly line: PodLine }) {
  const { t } = useTranslation('reconcile');
  const { facts, beat, upright } = props;
  const width = upright ? 544 : 576;
  const rect = rectAt(0, -28, width, 56);
  const x = upright ? 250 : 262;
  if (line.is === 'missing' || line.is === 'more') {
    return (
      <Appear when={line.is === 'missing'}>
        <Box
          rect={rect}
          {...(line.is === 'missing'
            ? { tone: 'line-3', width: 2.5, dashed: true }
            : { tone: 'line-2' })}
        />
        <Text at={[width / 2, 0]} align="middle" tone="ink-2">
          {line.is === 'more' ? t('more', { n: line.n }) : t('missing')}
        </Text>
      </Appear>
    );
  }
  const { pod } = line;
  const drawn = { namespace: facts.namespace, workload: facts.workload, name: pod.name };
  const title = <PodTitle pod={drawn} at={[12, 0]} width={x - 34} size={26} />;
  if (line.is === 'gone') {
    return (
      <>
        <Box rect={rect} tone="line-2" dashed />
        <g opacity={0.55}>{title}</g>
        <Line path="M8 0H230" tone="fail" width={4} />
        <Sign name="m-lost" at={[x, 0]} size={28} />
        <Text at={[x + 22, 0]} tone="fail">
          {t(`gone.${line.how}`)}
        </Text>
        {line.how === 'kubectl' && (
          <Text at={[width - 12, 0]} align="end" font="mono" size={20} tone="ink-3">
            kubectl delete
          </Text>
        )}
      </>
    );
  }
  const waits = pod.node === '';
  const isBound = line.is === 'new' && beat.step === 'run';
  return (
    <Appear when={line.is === 'new' && beat.step !== 'run'}>
      <PodShape pod={{ ...drawn, condition: pod }} rect={rect} size={22}>
        {title}
        <Sign name={podMark(pod)} at={[x, 0]} size={30} />
        <Text at={[x + 22, 0]} tone="hue" max={width - x - 176}>
          {pod.status}
        </Text>
      </PodShape>
      <Box
        rect={rectAt(width - 150, -19, 138, 38)}
        round={8}
        {...(waits
          ? { fill: 'panel', tone: 'wait', dashed: true }
          : { fill: 'sea 20', tone: isBound ? 'api' : 'none' })}
      />
      <Text at={[width - 81, 0]} align="middle" tone={waits ? 'wait' : 'ink-1'} max={126}>
        {pod.node || t('noNode')}
      </Text>
    </Appear>
  );
}

/** Draws the Pods of a beat below each other, from the middle of the first. */
export function PodLines(props: Props) {
  const { t } = useTranslation('reconcile');
  const { beat, upright } = props;
  const last = beat.lines.findLastIndex((line) => line.is === 'new');
  return [...beat.lines.entries()].map(([i, line]) => (
    <At key={i} at={[0, i * LINE_PITCH]}>
      <Row {...props} line={line} />
      {beat.step === 'replace' && i === last && (
        <Plate at={upright ? [150, 42] : [-112, i === 3 ? 0 : (3 - i) * LINE_PITCH]} tone="api">
          {t(beat.says === 'new' ? 'newName' : 'newPod')}
        </Plate>
      )}
    </At>
  ));
}
