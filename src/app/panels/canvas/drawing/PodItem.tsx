import { memo, type CSSProperties, type ReactNode, use, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { Translate } from '../../../base/kit/translate.ts';
import type { PodRow } from '../../../../protocol/rows.ts';
import { LeastType } from '../../../base/draw/LeastType.ts';
import { PodName } from '../../../base/draw/PodName.tsx';
import { podLook } from '../../../base/draw/things.ts';
import type { PodSlot } from '../../../base/graph/arrangePods.ts';
import { AROUND_NAME_W, isPacked } from '../../../base/graph/arrangePods.ts';
import { fitLabel, fitShortName } from '../../../base/graph/fitLabel.ts';
import { podLabel } from '../../../base/graph/podLabel.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import type { WorkloadLabel, WorkloadLabels } from '../../../base/graph/WorkloadLabel.ts';
import { workloadKey } from '../../../base/graph/WorkloadLabel.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { useChangePulse } from './useChangePulse.ts';
import { usePodName } from './usePodName.ts';
import { WaitMark } from './WaitMark.tsx';
import { WaitingStatus } from './WaitText.tsx';
import { MapButton } from './MapButton.tsx';
import { MapControls } from './MapControls.ts';
import { MapClock, useAtTime } from './MapClock.ts';
import type { PodMarks } from './PodMarks.ts';
import type { PodFacts } from '../facts/readMap.ts';

/** The size of a name. No text on the live map is smaller than the last. */
const NAME_TYPE = { card: 14, row: 13, slim: 12, half: 12 } as const;
/** From this height on a Pod has a second line, and from this width on room for a note in it. */
const TWO_LINES_H = 36;
const NOTE_W = 200;
const WORD_W = 140;
/** In one line a status is written only in full, after the chip and the start of the name. */
const NAME_LEAST_W = 84;
/** The longest rest of a wait. */
const WAIT_TEXT = { seconds: ' · 00 s', minutes: ' · 0 m 00 s' };
/** A slimmer system Pod has no chip. */
const SYSTEM_CHIP_W = 130;
/** What a slim Pod's name gains without a chip. */
const SLIM_CHIP_W = 19;
/** In a slimmer row the second line takes the whole width, below the chip and the mark. */
const BESIDE_W = 180;
/** The width of the tag `old` or `new`. */
const VERSION_W = 34;
/** The gap between the texts of a line, and the frame of a namespace with that gap. */
const GAP_W = 5;
const TAG_FRAME_W = 15;
/** The size up to which a still picture enlarges a status. */
const STILL_TYPE = 13;

/** Returns the size of the smallest text, which a still picture may enlarge. */
export const usePodType = (): number => Math.max(NAME_TYPE.half, use(LeastType));

const isUnready = (pod: PodRow): boolean => pod.class === 'waiting' && pod.status === 'Running';

/** In a phone's queue, the status takes the place of the chip and of a note. */
const isSlimPending = (pod: PodRow, size: PodSlot['size'], w: number): boolean =>
  size === 'slim' && pod.node === '' && pod.status === 'Pending' && w < WORD_W;

function wordOf(pod: PodRow, lost: boolean, roomy: boolean, t: Translate<'canvas'>): string {
  const { status, ready, containers, note } = pod;
  // Unlike other statuses, Terminating does not come from the lost kubelet.
  if (lost) return status === 'Terminating' ? status : t('nodeLost', { status });
  if (pod.wait?.what === 'pull') return t('pulling');
  if (note === 'volume') return t('awaitsVolume');
  if (isUnready(pod)) return t('notReady', { status, ready, containers });
  if (pod.class === 'good' && pod.restarts > 0) {
    const restarts = t('restarts', { count: pod.restarts });
    return roomy ? `${status} · ${restarts}` : restarts;
  }
  const fits = roomy && !pod.wait && status.length + note.length <= 20;
  return note !== '' && fits ? `${status} · ${note}` : status;
}

interface TextProps extends Pick<PodSlot, 'w' | 'h' | 'text'>, Pick<PodFacts, 'isForeign'> {
  /** The picture shows one moment. */
  readonly isStill: boolean;
  readonly pod: PodRow;
  readonly label: WorkloadLabel | undefined;
  readonly size: keyof typeof NAME_TYPE;
  readonly hasChip: boolean;
  readonly lost: boolean;
  readonly wait: PodRow['wait'];
  /** What follows the name, and the width that it takes. */
  readonly note: { readonly content: ReactNode; readonly width: number } | undefined;
}

/** Renders a Pod's name and, as far as there is room, its namespace and its status. */
function PodText(props: TextProps) {
  const {
    pod,
    label,
    text,
    size,
    hasChip,
    w: whole,
    h,
    lost,
    wait,
    note,
    isForeign,
    isStill,
  } = props;
  const w = whole - (note?.width ?? 0);
  const { t } = useTranslation('canvas');
  const two = h >= TWO_LINES_H;
  const quiet = pod.class === 'good' && !lost;
  const roomy = size !== 'half' && w >= WORD_W;
  const least = usePodType();
  const isTight = size === 'row' && whole < BESIDE_W;
  const nameType = Math.max(least, NAME_TYPE[isTight ? 'slim' : size]);
  const room = w - AROUND_NAME_W[isTight ? 'slim' : size] + (hasChip ? 0 : SLIM_CHIP_W);
  const [stem, end] = podLabel(pod.name, pod.workload, Infinity);
  const tagWidth = textWidth(pod.namespace, least, 'sans') + TAG_FRAME_W;
  // Beside a status, the end of the name matters more than the namespace.
  const tagFits = textWidth(two ? stem + end : stem, nameType) + tagWidth <= room;
  const tagged =
    isForeign && (two ? quiet || tagFits : roomy && quiet && tagFits && !isSystem(pod.namespace));
  const full = wordOf(pod, lost, two && w >= NOTE_W && !(tagged && quiet), t);
  const statusRoom = isTight ? whole : whole - AROUND_NAME_W[size];
  const type = isStill ? STILL_TYPE : size === 'card' ? 12 : 11;
  const isCut = two
    ? textWidth(full, type) > statusRoom
    : textWidth(full + stem, least) + GAP_W > room;
  const word = isCut && !lost && isUnready(pod) ? t('readyCount', { ...pod }) : full;
  const fits = (status: string): boolean =>
    roomy && textWidth(status, least, 'sans') + NAME_LEAST_W <= w;
  const timed = word + WAIT_TEXT[wait && wait.until - wait.from > 60e6 ? 'minutes' : 'seconds'];
  const isTimed = wait && (two || (!isStill && fits(timed)));
  const worded = two || isSlimPending(pod, size, whole) || (!quiet && fits(word));
  const tagBelow = tagged && two && quiet;
  const spare =
    statusRoom -
    textWidth(word, type) -
    (tagBelow ? textWidth(pod.namespace, type) + TAG_FRAME_W : 0);
  // A live tile would change its shape with every status.
  const isWidened = isStill && spare < 0;
  // Beside the name, a note would hide the end that tells Pods apart.
  const noteBelow = two && !wait && !tagBelow && note !== undefined && note.width <= spare;
  const statusWidth = worded && !two ? textWidth(isTimed ? timed : word, least) + GAP_W : 0;
  const nameRoom = room - statusWidth + (noteBelow ? note.width : 0);
  const fit = text === label?.short ? fitShortName : fitLabel;
  const name = label?.name === stem ? fit(label, nameType, nameRoom) : stem;
  const tag = (
    <span className="ns cut" translate="no">
      {pod.namespace}
    </span>
  );
  return (
    <span className={two ? 'text two' : 'text'} data-widened={(two && isWidened) || undefined}>
      <span className="line">
        <PodName pod={pod} parts={[name, end]} />
        {tagged && !tagBelow && tag}
        {two && !noteBelow && note?.content}
      </span>
      {worded && (
        <span className="line status" translate={word === pod.status ? 'no' : undefined}>
          {isTimed ? (
            <WaitingStatus word={word} wait={wait} />
          ) : (
            <span className="fitting w">
              <span className="cut">{word}</span>
            </span>
          )}
          {tagBelow && tag}
          {noteBelow && note.content}
        </span>
      )}
    </span>
  );
}

interface Props extends PodSlot, PodFacts, Pick<PodMarks, 'notes'> {
  readonly isSelected: boolean;
  readonly hasMenu: boolean;
  readonly lost: boolean;
  readonly labels: WorkloadLabels;
}

/** A Pod: its workload's chip, its name and the mark of its state. */
export const PodItem = memo(function PodItem(props: Props) {
  const { uid, size, w, h, text = '', isBare, lost, labels, row: pod, version, isForeign } = props;
  const { t } = useTranslation('canvas');
  const controls = use(MapControls);
  const over = useAtTime((now) => (pod.wait?.until ?? 0) <= now);
  const podName = usePodName();
  const isStill = use(MapClock).follow === undefined;
  const noteIn = props.notes.get(`Pod/${pod.namespace}/${pod.name}`);
  const item = useRef<HTMLLIElement>(null);
  useChangePulse(item, `${pod.class} ${pod.status}`);
  const { namespace, name, workload, status, note } = pod;
  const mark = lost ? 'unknown' : podMark(pod);
  const wait = lost || over || pod.class === 'good' ? null : pod.wait;
  const system = isSystem(namespace);
  const isTagged = version !== '' && !isPacked(size) && w >= WORD_W;
  const room = isTagged ? w - VERSION_W : w;
  const isSlim = isSlimPending(pod, size, room);
  const marks = noteIn?.(isSlim || isPacked(size) ? 0 : room, isTagged);
  // In a still picture's larger type, the chip and a note together would cut the status.
  const isCrowded = isStill && size === 'slim' && pod.node === '' && Boolean(marks?.width);
  // The cluster's own Pods take none of the workloads' hues.
  const chip = system
    ? { letter: name.charAt(0).toUpperCase(), hue: 0 }
    : workloadNamed(namespace, workload);
  const hasChip =
    size === 'chip' ||
    (size !== 'name' && !isSlim && !isCrowded && (!system || w >= SYSTEM_CHIP_W));
  const label = labels.get(workloadKey(pod));
  const classes = [
    'pod',
    lost ? 'unknown' : pod.class,
    system ? 'sys' : '',
    size === 'row' && w < BESIDE_W ? 'tight' : '',
    props.isSelected ? 'sel' : '',
  ];
  return (
    <li
      ref={item}
      {...podLook(lost ? { class: 'unknown', status: '' } : pod, classes.join(' '))}
      style={{ width: w, height: h, '--workload': `var(--w${chip.hue})` } as CSSProperties}
      data-id={`Pod/${namespace}/${name}`}
      data-uid={uid}
      data-actor={`${pod.node}/Pod ${name}`}
      data-size={size}
      data-version={version || undefined}
      data-probe={t('probe')}
      aria-label={marks ? `${podName(pod)}, ${marks.spoken}` : podName(pod)}
      onPointerEnter={() => controls?.hover(uid)}
      onPointerLeave={() => controls?.hover('')}
    >
      <MapButton
        data-usage={uid}
        data-part="Pod"
        title={[
          `${namespace}/${name}`,
          status,
          note,
          version && t(`version.${version}.name`),
          controls && props.hasMenu && t('menu.hint'),
        ]
          .filter(Boolean)
          .join('\n')}
        onClick={() => controls?.selectPod(pod)}
      >
        {hasChip && (
          <WorkloadChip letter={(size === 'chip' && text) || chip.letter} hue={chip.hue} />
        )}
        {size === 'name' && <PodName pod={pod} parts={[text, '']} />}
        {!isPacked(size) && (
          <PodText
            {...{ pod, label, text, size, hasChip, h, lost, wait, isForeign, isStill }}
            w={room}
            note={marks}
          />
        )}
        {h < TWO_LINES_H && marks?.content}
        {isTagged && <span className="version">{t(`version.${version}`)}</span>}
        {wait ? (
          <WaitMark wait={wait} mark={mark} calm={pod.class === 'finished'} />
        ) : (
          !isBare && <Mark key={mark} name={mark} />
        )}
      </MapButton>
    </li>
  );
});
