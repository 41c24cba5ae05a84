import {
  ChevronDown,
  CircleQuestionMark,
  Database,
  DoorOpen,
  FileText,
  Globe,
  Handshake,
  KeyRound,
  Layers,
  LogIn,
  Route,
  Split,
} from 'lucide-react';
import { type CSSProperties, memo, use } from 'react';
import { rectStyle } from '../../../base/kit/geometry.ts';
import { lookOf, podLook } from '../../../base/draw/things.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { pxProperties } from '../../../base/kit/pxProperties.ts';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { CallRate } from '../load/CallRate.tsx';
import { PodShare } from '../load/PodShare.tsx';
import { RolloutBar } from '../rollout/RolloutBar.tsx';
import type { Thing } from './layout/Drawing.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { Lines } from './Lines.tsx';
import { LiveParts } from './Activity.ts';

/** The end of the id of the note above a Service. */
const CALLS = '#calls';

const ICONS = {
  entrance: LogIn,
  gateway: DoorOpen,
  route: Route,
  class: Layers,
  grant: Handshake,
  service: Split,
  outside: Globe,
  unknown: CircleQuestionMark,
  ConfigMap: FileText,
  Secret: KeyRound,
  disk: Database,
  fold: ChevronDown,
};

interface Props {
  readonly thing: Thing;
  /** It is the diagram's Tab stop. */
  readonly isCurrent: boolean;
  readonly isSelected: boolean;
  /** It or one of its Pods is under the pointer, focused or selected. */
  readonly isActive: boolean;
  /** It does not match what the user looks for. */
  readonly isDimmed: boolean;
}

function lookFor({ shape, condition }: Thing) {
  const className = `dg-thing dg-${shape}`;
  if (condition) return podLook(condition, className);
  return shape === 'pill' ? lookOf('service', undefined, className) : { className };
}

function treeProps({ thing, isCurrent, isSelected }: Props) {
  if (!thing.label) return { 'aria-hidden': true };
  const isFrame = thing.level === 1;
  const isUnnamed = thing.draft === 'new' && thing.condition !== undefined;
  return {
    role: 'treeitem',
    tabIndex: isCurrent ? 0 : -1,
    title: thing.key && !isFrame && !isUnnamed ? parseKey(thing.key).name : undefined,
    'aria-label': thing.label,
    'aria-description': thing.description,
    'aria-level': thing.level ?? 2,
    'aria-selected': isSelected,
    'aria-expanded': isFrame || undefined,
  };
}

export const ThingView = memo(function ThingView(props: Props) {
  const {
    id,
    key,
    shape,
    box,
    look = '',
    icon,
    chip,
    text,
    aside,
    workload,
    ...thing
  } = props.thing;
  const { Send, Scaler } = use(LiveParts);
  const lines = text && <Lines text={text} className="dg-text" />;
  const Icon = icon && ICONS[icon];
  const style = rectStyle(box);
  const card = workload && {
    '--hue': `var(--w${chip?.hue})`,
    '--head': `${(text?.h ?? 0) + 11}px`,
  };
  return (
    <div
      {...lookFor(props.thing)}
      style={{ ...style, ...card, ...pxProperties(thing.sizes ?? {}) } as CSSProperties}
      data-thing={id}
      data-id={key}
      data-look={look}
      data-tone={thing.tone}
      data-dimmed={props.isDimmed || undefined}
      data-draft={thing.draft}
      data-caret={thing.hasCaret}
      data-match={thing.isMatch}
      data-leftover={thing.isLeftover}
      {...treeProps(props)}
    >
      {Icon && (
        <span className="dg-icon" data-icon={icon}>
          <Icon aria-hidden />
        </span>
      )}
      {shape === 'tile' && !thing.draft && <PodShare tile={props.thing} />}
      {chip && !workload && <WorkloadChip letter={chip.letter} hue={chip.hue} />}
      {id.endsWith(CALLS) && !thing.draft ? (
        <CallRate service={id.slice(0, -CALLS.length)}>{lines}</CallRate>
      ) : (
        lines
      )}
      {thing.fill !== undefined && (
        <span className="dg-meter">
          <i style={{ width: `${thing.fill * 100}%` }} />
        </span>
      )}
      {thing.mark && <Mark name={thing.mark} />}
      {aside && <Lines text={aside} className="dg-aside" />}
      {thing.tag && <Lines text={thing.tag} className="dg-change" />}
      {thing.sends && Send && <Send target={id} />}
      {workload && !thing.draft && (
        <div className="dg-above">
          {props.isActive && Scaler && <Scaler workload={workload} />}
          <RolloutBar workload={workload} />
        </div>
      )}
    </div>
  );
});
