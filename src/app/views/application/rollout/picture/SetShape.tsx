import { useTranslation } from 'react-i18next';
import { podNameEnd } from '../../../../../protocol/podName.ts';
import type { Rollout } from '../../../../../protocol/rollout.ts';
import { fitName } from '../../../../base/draw/fitText.ts';
import { Box, Chip, LabeledBox, Note, Sign, Text } from '../../../../base/draw/shapes.tsx';
import { PodShape } from '../../../../base/draw/thingShapes.tsx';
import { podMark } from '../../../../base/graph/podMark.ts';
import { rectAt } from '../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { workloadNamed } from '../../../../base/stores/workloads.ts';
import { nameInKey, namespaceInKey } from '../../diagram/layout/keys.ts';
import type { PlacedSet } from './layout.ts';
import { PADDING } from './layout.ts';
import { setTitle, statusText } from './words.ts';

/** The colors of a version, on its ReplicaSet and in the chart. */
export const VERSION_LOOKS = {
  old: { fill: 'line-3 36', ink: 'ink-1' },
  new: { fill: 'api', ink: 'on-fill' },
};

/** A narrower card leaves out its workload's chip. */
const CHIP_FROM = 108;

interface Props {
  readonly placed: PlacedSet;
  readonly rollout: Rollout;
  readonly upright: boolean;
}

function Card({ card: { pods, rect }, rollout }: Props & { card: PlacedSet['cards'][number] }) {
  const { t } = useTranslation('rollout');
  const pod = pods[0]!;
  const [namespace, workload] = [namespaceInKey(rollout.key), nameInKey(rollout.key)];
  const { x, y, w } = rect;
  const indent = w >= CHIP_FROM ? 29 : 6;
  const max = w - indent - 23;
  const name = podNameEnd(pod.name, workload) || fitName(pod.name, 12, max);
  const status = statusText(pod, t);
  // The first word of ContainerCreating says the least.
  const short =
    textWidth(status, 11, 'sans') > w - 12 ? status.replace(/^Container|BackOff$/, '') : status;
  return (
    <PodShape pod={{ name: pod.name, namespace, workload, condition: pod }} rect={rect} size={15}>
      <title>{`${pods.length > 1 ? t('pods', { n: pods.length }) : pod.name}: ${status}`}</title>
      {w >= CHIP_FROM && (
        <Chip at={[x + 15, y + 14]} of={workloadNamed(namespace, workload)} size={19} />
      )}
      <Text at={[x + indent, y + 14]} size={14} max={max} whole>
        {pods.length > 1 ? t('pods', { n: pods.length }) : name}
      </Text>
      <Sign name={podMark(pod)} at={[x + w - 13, y + 14]} size={16} />
      <Text at={[x + 6, y + 33]} size={13} font="sans" tone="hue" max={w - 12}>
        {short}
      </Text>
    </PodShape>
  );
}

/** A ReplicaSet or a revision: its Pods, its version, and its replicas at the start and now. */
export function SetShape(props: Props) {
  const { placed, rollout, upright } = props;
  const { t } = useTranslation('rollout');
  const { set, rect, cards } = placed;
  const [left, right, bottom] = [rect.x + PADDING, rect.x + rect.w - PADDING, rect.y + rect.h];
  const look = VERSION_LOOKS[set.isNew ? 'new' : 'old'];
  const image = set.image?.replace(/@.*/, '').replace(/.*\//, '');
  const version =
    image && textWidth(image, 13) < rect.w * 0.45 ? image : fitName(set.version, 13, rect.w * 0.45);
  const chip = rectAt(left, bottom - 24, textWidth(version, 13) + 12, 19);
  const replicas = set.from === set.to ? `${set.to}` : `${set.from} → ${set.to}`;
  const beside = right - textWidth(replicas, 18) - 8;
  const title = setTitle(set, rollout, t);
  const unit = set.key.startsWith('ReplicaSet/') ? 'replicas' : 'Pods';
  // In a stack, the wires run where these notes would be.
  const lastWired = upright ? cards.findLastIndex((card) => card.isEndpoint) : -1;
  return (
    <g>
      <title>{nameInKey(set.key)}</title>
      <Box
        rect={rect}
        fill={set.isNew ? 'api 7' : 'panel'}
        tone={set.isNew ? 'api' : 'line-3'}
        width={1.5}
      />
      {cards.map((card, i) => (
        <g key={card.pods[0]!.name}>
          {rollout.service && !card.isEndpoint && i > lastWired && (
            <Note
              at={[card.rect.x + card.rect.w / 2, rect.y + 11]}
              align="middle"
              size={13}
              tone="ink-3"
              max={card.rect.w}
            >
              {t('traffic.none')}
            </Note>
          )}
          <Card {...props} card={card} />
        </g>
      ))}
      {cards.length === 0 && (
        <Note at={[rect.x + rect.w / 2, rect.y + 38]} align="middle" size={14} tone="ink-3">
          {t('set.empty')}
        </Note>
      )}
      <Text at={[left, bottom - 36]} size={15} max={beside - left}>
        {title}
      </Text>
      {textWidth(`${title}  ${unit}`, 15) < beside - left && (
        <Note at={[beside, bottom - 35]} align="end" size={13}>
          {unit}
        </Note>
      )}
      <Text at={[right, bottom - 36]} align="end" size={18}>
        {replicas}
      </Text>
      <LabeledBox rect={chip} round={4} {...look} size={13} max={chip.w - 6}>
        {version}
      </LabeledBox>
      <Text at={[left + chip.w + 6, bottom - 14]} size={13} font="mono" tone="ink-2">
        {fitName(nameInKey(set.key), 12, right - left - chip.w - 6)}
      </Text>
    </g>
  );
}
