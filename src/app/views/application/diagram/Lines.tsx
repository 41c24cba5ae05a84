import { Lock } from 'lucide-react';
import { use } from 'react';
import { ChangeMark } from '../../../base/draw/ChangeMark.tsx';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { fontSizeOf, type Span, type Text } from './layout/text.ts';
import { partAttributes } from './partAttributes.ts';
import type { MatchingPart } from '../../../base/stores/matchStore.ts';
import { DiagramActivity } from './Activity.ts';

/** The styles of names and values. */
const VERBATIM = new Set<Span['style']>([
  'title',
  'name',
  'code',
  'tag',
  'version',
  'address',
  'id',
]);

const Age = ({ service }: { service: string }) => use(DiagramActivity).renderAge(service);

/** Marks a value in a text, and underlines where it differs. A piece of a value is marked as a whole. */
function Matched({ text, match }: { text: string; match: MatchingPart }) {
  const start = text.indexOf(match.text);
  if (start < 0) return <mark>{text}</mark>;
  const [from, to] = match.differs ?? [0, 0];
  return (
    <>
      {text.slice(0, start)}
      <mark>
        {match.text.slice(0, from)}
        {to > from && <u>{match.text.slice(from, to)}</u>}
        {match.text.slice(to)}
      </mark>
      {text.slice(start + match.text.length)}
    </>
  );
}

function Run({ text, style, tone, hue = 1, ageOf, copies, change, part, match }: Span) {
  const marks = { ...partAttributes(part ?? match), 'data-match': match && true };
  if (change) {
    const mark = <ChangeMark {...change} />;
    return part ? <span {...marks}>{match ? <mark>{mark}</mark> : mark}</span> : mark;
  }
  if (style === 'chip') return <WorkloadChip letter={text} hue={hue} />;
  if (style === 'lock') return <Lock className="dg-lock" size={13} strokeWidth={2.25} />;
  if (style === 'disk') return <i className={`dg-disk dg-${text}`} data-tone={tone} />;
  return (
    <span
      className={`dg-${style}`}
      style={{ fontSize: fontSizeOf(style) }}
      data-tone={tone}
      data-copies={copies}
      {...marks}
      translate={VERBATIM.has(style) ? 'no' : undefined}
    >
      {ageOf ? <Age service={ageOf} /> : match ? <Matched {...{ text, match }} /> : text}
    </span>
  );
}

/** Text as the layout has broken it. The thing around it has the accessible name. */
export function Lines({ text, className }: { text: Text; className: string }) {
  return (
    <div className={className} aria-hidden="true">
      {[...text.lines.entries()].map(([row, line]) => (
        <p key={row} style={{ height: line.h }}>
          {[...line.spans.entries()].map(([i, s]) => (
            <Run key={i} {...s} />
          ))}
        </p>
      ))}
    </div>
  );
}
