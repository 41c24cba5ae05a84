import {
  CircleQuestionMark,
  Clock,
  Database,
  DoorOpen,
  Ellipsis,
  Fence,
  Folder,
  LogIn,
  Package,
  Server,
  Split,
} from 'lucide-react';
import type { CSSProperties } from 'react';
import { type Rect, rectStyle } from '../../../base/kit/geometry.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { Face } from './faces.ts';
import { BESIDE, smallWidth } from './labels.ts';
import './overview.css';

const ICONS = {
  clock: Clock,
  node: Server,
  disk: Database,
  fence: Fence,
  entrance: LogIn,
  service: Split,
  missing: CircleQuestionMark,
  namespace: Folder,
  release: Package,
  rest: Ellipsis,
  workload: undefined,
};

/** The room for a problem's number beside a name, em. */
const NUMBER_W = 1.3;

/** What the user does with the cards of a picture. All are keys of cards. */
export interface CardAttention {
  /** The diagram's Tab stop. */
  readonly current?: string | undefined;
  /** Under the pointer or the caret, or with the keyboard's focus. */
  readonly chosen?: readonly (string | undefined)[];
  readonly selected?: string | undefined;
  /** Set while the user looks for something. */
  readonly found?: ReadonlySet<string> | undefined;
  /** The cards that a request passes, and how many of them it has reached. */
  readonly path?: { readonly keys: readonly string[]; readonly reached: number } | undefined;
  /** The card that the open rule is about, with the rule's limit, or '' if it has none. */
  readonly rule?:
    | { readonly key: string; readonly number: string; readonly spoken: string }
    | undefined;
}

interface Props {
  readonly face: Face;
  readonly attention: CardAttention;
  /** Its box and the size of its name, px. A card without them is a row of a list. */
  readonly place?: { readonly box: Rect; readonly size: number; readonly discY?: number };
  readonly level?: number;
}

function Status({ face, isRow, limit }: { face: Face; isRow: boolean; limit: string }) {
  const { problem, marks, count, note, keepsNote, icons, calls } = face;
  return (
    <p className="ov-status">
      {problem ? (
        <>
          <small>{problem.reason}</small>
          {keepsNote && <small className="ov-note">{note}</small>}
        </>
      ) : limit ? (
        <small className="ov-limit">{limit}</small>
      ) : (
        <>
          {[...marks.entries()].map(([i, mark]) => (
            <Mark key={i} name={mark} />
          ))}
          {count && <small>{count}</small>}
          {note && <small className="ov-note">{note}</small>}
          <span className="ov-icons">
            {icons.map((name) => {
              const Icon = ICONS[name];
              return <Icon key={name} />;
            })}
          </span>
        </>
      )}
      {isRow && calls.length > 0 && (
        <small className="ov-calls" translate="no">
          → {calls.join(', ')}
        </small>
      )}
    </p>
  );
}

/** A workload with its Service, or another card of the overview. */
export function CardView({ face, attention, place, level = 1 }: Props) {
  const { card, lines, disc, problem, hue, change } = face;
  const { key, form } = card;
  const { current, chosen, selected, found, path } = attention;
  const stop = path ? path.keys.indexOf(key) : -1;
  const Icon = key.startsWith('Gateway/') ? DoorOpen : ICONS[form];
  const named = textWidth(lines[0] ?? '', 1) + (Icon ? BESIDE.icon : BESIDE.name) + NUMBER_W;
  const rule = attention.rule?.key === key ? attention.rule : undefined;
  const room = place ? place.box.w / place.size - BESIDE[Icon ? 'icon' : 'status'] : Infinity;
  const limit = rule && smallWidth(rule.number) <= room ? rule.number : '';
  const description = [face.description, rule?.spoken].filter(Boolean).join(' ');
  const style = {
    ...(place && { ...rectStyle(place.box), fontSize: place.size }),
    ...(place?.discY && { '--disc-y': `${place.discY}px` }),
    ...(hue && { '--hue': `var(--w${hue})` }),
  } as CSSProperties;
  return (
    <div
      className="ov-card"
      style={style}
      role="treeitem"
      tabIndex={key === current ? 0 : -1}
      aria-label={face.spoken}
      {...(description && { 'aria-description': description })}
      aria-level={level}
      aria-selected={key === selected}
      data-thing={key}
      data-id={key}
      data-form={form}
      data-tone={problem?.tone}
      data-change={change ?? (rule && 'changed')}
      data-detached={disc?.isDetached || undefined}
      data-shared={(disc && place && 2 * (place.discY ?? 0) > place.box.h + 1) || undefined}
      data-chosen={chosen?.includes(key) || undefined}
      data-dimmed={(found && !found.has(key)) || undefined}
      data-path={path && (stop < 0 ? 'off' : stop < path.reached ? 'reached' : 'ahead')}
    >
      {!place && stop >= 0 && <i className="ov-stop centring">{stop + 1}</i>}
      {Icon && (
        <span className="ov-icon centring">
          <Icon />
        </span>
      )}
      <b className="ov-name" translate="no">
        {place ? lines.join('\n') : card.name}
      </b>
      <Status face={face} isRow={!place} limit={limit} />
      {disc && (
        <span className="ov-disc centring">
          {disc.count > 1 ? <small>{disc.count}</small> : <Split />}
        </span>
      )}
      {problem && (
        <span
          className="ov-number"
          data-id={`problem/${problem.n}`}
          data-corner={(place && named > place.box.w / place.size) || undefined}
        >
          <ProblemNumber n={problem.n} tone={problem.tone} />
        </span>
      )}
    </div>
  );
}
