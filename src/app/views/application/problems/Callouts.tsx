import {
  type ComponentType,
  use,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { useTranslation } from 'react-i18next';
import type { AppNamespace } from '../../../../protocol/application.ts';
import { plainText } from '../../../../protocol/markup.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { CloseButton } from '../../../base/kit/Button.tsx';
import { distance, rectAt, rectStyle, type Rect, type Size } from '../../../base/kit/geometry.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { Reveal } from '../Reveal.ts';
import type { Spot } from './placeCallouts.ts';
import { placeBelow, placeInView, placeWidening } from './placeCallouts.ts';
import { ProblemText } from './ProblemText.tsx';
import { SpareHistory } from './SpareHistory.ts';
import { type Drawn, type Target, targetOf } from './targetOf.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Octagon } from './Octagon.tsx';

const OPEN_MAX = 4;

/** The forms of a callout, which `problems.css` lays out. */
const FORMS = ['usual', 'wide', 'slim'];

/** The left edge of the frames, px. */
const FRAME_X = 20;

/** What a live picture adds to its callouts. */
export interface ProblemControls {
  /** The problem that the user went to. Each visit has a new value. */
  readonly current: { readonly key: string; readonly isUnasked?: boolean };
  /** A problem's text with its buttons. */
  readonly Problem: ComponentType<{ readonly problem: Finding; readonly onTake: () => void }>;
  readonly onOpen: (problem: Finding) => void;
  readonly onClose: () => void;
  /** Gets the keys of the callouts that found no spot. */
  readonly onSpare: (keys: readonly string[]) => void;
}

const NO_VISIT: ProblemControls['current'] = { key: '' };

interface Anchored extends Target {
  readonly key: string;
  readonly n: number;
  readonly problem: Finding;
}

function sizesOf(callout: HTMLElement): readonly Size[] {
  const shown = callout.dataset['form']!;
  const sizes = FORMS.map((form) => {
    callout.dataset['form'] = form;
    return { width: callout.offsetWidth, height: callout.offsetHeight };
  });
  callout.dataset['form'] = shown;
  return sizes;
}

/** Renders a callout's beak, and the line from it to a more distant anchor. */
function Pointer({ spot: { line }, tone }: { spot: Spot; tone: string }) {
  const [[x, y], [u, v]] = [line[0]!, line[1]!];
  const turn = (Math.atan2(v - y, u - x) * 180) / Math.PI;
  return (
    <g className={tone}>
      <path d={`M${line.join('L')}`} />
      <path
        className="problem-beak"
        d="M-1.5 -8L7 0L-1.5 8"
        transform={`translate(${x} ${y}) rotate(${turn})`}
      />
    </g>
  );
}

/** Goes to the faulty thing and to what is drawn below it, such as a selector and the labels it misses. */
function Evidence({ box, current }: { box: Rect } & Pick<ProblemControls, 'current'>) {
  const element = useRef<HTMLSpanElement>(null);
  const reveal = use(Reveal);
  useEffect(() => {
    if (current.key && !current.isUnasked) reveal(element.current!);
  }, [current, reveal]);
  const style = rectStyle(box);
  return <span ref={element} className="problem-evidence" style={style} />;
}

interface CalloutsProps {
  readonly problems: readonly Finding[];
  /** With them, a callout can point at the one Pod that has its problem. */
  readonly namespaces?: readonly AppNamespace[];
  readonly controls?: ProblemControls | undefined;
  readonly places: Drawn;
  /** The height of the diagram's panel. What a short drawing leaves of it is free room. */
  readonly height: number;
  /** The room at the right of the drawing for callouts that find none inside it. */
  readonly spareWidth?: number;
  /** A problem that an open rule shows instead. */
  readonly replaced?: Finding | undefined;
  /** Gets the boxes of the open callouts whenever they have been placed. */
  readonly onPlaced?: ((boxes: readonly Rect[]) => void) | undefined;
}

/** Renders the problems over the diagram: the first as callouts in free room, the rest as octagons. */
export function Callouts({ problems, namespaces, controls, places, ...props }: CalloutsProps) {
  const { height, spareWidth = 0, replaced, onPlaced } = props;
  const { current = NO_VISIT, onSpare } = controls ?? {};
  const { t } = useTranslation('problems');
  const worded = useWorded();
  const layer = useRef<HTMLDivElement>(null);
  const [spots, setSpots] = useState<ReadonlyMap<string, Spot | undefined>>(new Map());
  const { scrolls, hasControls } = use(PicturePlace);
  const isWhole = !scrolls && onSpare !== undefined;
  const history = useMemo(() => (isWhole ? new SpareHistory() : undefined), [isWhole]);
  const all = useMemo(
    () =>
      problems.flatMap((problem, i): readonly Anchored[] => {
        const target = problem !== replaced && targetOf(problem, places, namespaces);
        return target ? [{ key: problemKey(problem), n: i + 1, problem, ...target }] : [];
      }),
    [problems, places, namespaces, replaced],
  );
  const open = useMemo(() => {
    const late = all.slice(OPEN_MAX).filter((item) => item.key === current.key);
    return [...all.slice(0, OPEN_MAX - late.length), ...late];
  }, [all, current.key]);
  useLayoutEffect(() => {
    const callouts = layer.current!.querySelectorAll<HTMLElement>('.problem-callout');
    const wishes = open.map(({ key, anchors, neighbors }, i) => ({
      anchors,
      neighbors,
      sizes: sizesOf(callouts[i]!),
      insists: key === current.key,
    }));
    const area = { width: places.width, height: Math.max(places.height, height) };
    const below = rectAt(FRAME_X, places.height, area.width - FRAME_X, area.height - places.height);
    const inView =
      height < area.height ? placeInView(wishes, places.taken, { ...area, height }) : undefined;
    const found = placeBelow(
      inView ?? placeWidening(wishes, places.taken, area, spareWidth),
      wishes.map((w) => w.sizes[0]!),
      below,
    );
    const keys = open.map(({ key }) => key);
    const placed = history?.steady(keys, found, current.key) ?? found;
    setSpots(new Map(open.map(({ key }, i) => [key, placed[i]])));
    onPlaced?.(placed.flatMap((spot) => spot?.box ?? []));
    onSpare?.(open.flatMap(({ key }, i) => (placed[i] ? [] : key)));
    return () => onSpare?.([]);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the language changes the sizes
  }, [open, places, height, current.key, worded, onSpare, spareWidth, onPlaced, history]);
  const reveal = use(Reveal);
  const isCurrentPlaced = spots.get(current.key) !== undefined;
  useEffect(() => {
    const callout = layer.current!.querySelector('.problem-callout.current');
    if (current.key === '' || current.isUnasked || !isCurrentPlaced || !callout) return;
    reveal(callout);
    // The octagon that had the focus is gone.
    if (document.activeElement === document.body) callout.querySelector('button')?.focus();
  }, [current, isCurrentPlaced, reveal]);
  const evidence = all.find(({ key }) => key === current.key)?.anchors[0];
  const closed = all.filter(({ key }) => !spots.get(key)?.line[0]);
  return (
    <div ref={layer} className="problem-layer overlay">
      {evidence && <Evidence box={evidence} current={current} />}
      {closed.map((item, i) => {
        const same = ({ octagon }: Anchored): boolean => distance(octagon, item.octagon) === 0;
        const { key, n, problem, octagon } = item;
        return (
          <Octagon
            key={key}
            id={`problem/${n}`}
            label={`${t('numbered', { n })} ${plainText(worded(problem.says))}`}
            n={n}
            tone={problem.tone}
            at={octagon}
            onPress={() => controls?.onOpen(problem)}
            before={closed.slice(i + 1).filter(same).length}
          />
        );
      })}
      {open.map(({ key, n, problem }) => {
        const spot = spots.get(key);
        // A callout that loses its buttons for a saved picture must still touch its pointer.
        const minHeight = controls && !hasControls ? spot?.box.h : undefined;
        return (
          <div
            key={key}
            className={`prose problem framed problem-callout ${problem.tone} ${key === current.key ? 'current' : ''}`}
            style={
              spot ? { left: spot.box.x, top: spot.box.y, minHeight } : { visibility: 'hidden' }
            }
            data-form={FORMS[spot?.form ?? 0]}
            data-id={spot?.line[0] && `problem/${n}`}
          >
            {controls ? (
              <controls.Problem problem={problem} onTake={controls.onClose} />
            ) : (
              <ProblemText {...{ problem, n }} />
            )}
            {controls && spot?.covers && (
              <Controls>
                <CloseButton look="disc" className="problem-close" onClick={controls.onClose} />
              </Controls>
            )}
          </div>
        );
      })}
      <svg className="problem-pointers overlay" aria-hidden>
        {open.map(({ key, problem }) => {
          const spot = spots.get(key);
          return spot?.line[0] && <Pointer key={key} spot={spot} tone={problem.tone} />;
        })}
      </svg>
    </div>
  );
}
