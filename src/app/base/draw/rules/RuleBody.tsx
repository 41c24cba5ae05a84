import { type CSSProperties, Fragment } from 'react';
import { ChangeMark } from '../ChangeMark.tsx';
import type { Cell, DrawnRule, Meter, Pair, PairRow } from './DrawnRule.ts';
import './ruleMarks.css';

function Cells({ cells }: { cells: readonly Cell[] }) {
  return cells.map(({ width, text, hue, look }, i) => (
    <span
      key={i}
      className="rule-cell"
      data-look={look}
      translate="no"
      style={{ width: `${width}em`, '--user': hue ? `var(--w${hue})` : undefined } as CSSProperties}
    >
      <span>{text}</span>
    </span>
  ));
}

function MeterView({ flag, allows, rows, total, lack }: Meter) {
  // Without a total, this saves a line.
  const isBesideFlag = !total && allows === 'less';
  return (
    <span className="rule-meter" data-allows={allows}>
      <span className="rule-wall" style={{ gridRowEnd: rows.length + 2 }} />
      <span className="rule-flag">{flag}</span>
      {rows.map((row, i) => (
        <Fragment key={i}>
          {row.label && (
            <span className="rule-label" style={{ gridRow: i + 2 }}>
              {row.label}
            </span>
          )}
          <span className="rule-before" style={{ gridRow: i + 2 }}>
            <Cells cells={row.before} />
          </span>
          <span className="rule-after" style={{ gridRow: i + 2 }}>
            <Cells cells={row.after} />
            {row.lack && <span className="rule-lack">{row.lack}</span>}
          </span>
        </Fragment>
      ))}
      {total && (
        <span className="rule-total" style={{ gridRow: rows.length + 2 }}>
          {total}
        </span>
      )}
      {lack && (
        <span
          className="rule-after rule-lack"
          style={{ gridRow: isBesideFlag ? 1 : rows.length + 2 }}
        >
          {lack}
        </span>
      )}
    </span>
  );
}

/** Lets a long taint wrap before its effect, and a label before its value, and not within them. */
function breakable(text: string) {
  const end = text.lastIndexOf(':No') + 1 || text.indexOf('=') + 1;
  if (end === 0) return text;
  return (
    <>
      {text.slice(0, end)}
      <wbr />
      {text.slice(end)}
    </>
  );
}

function Value({ value, isRule, differsFrom = value.length, was }: PairRow) {
  if (was !== undefined) return <ChangeMark was={was} now={value} />;
  return (
    <span className={isRule ? 'rule-demand' : 'rule-fact'} translate="no">
      {breakable(value.slice(0, differsFrom))}
      {differsFrom < value.length && <u>{value.slice(differsFrom)}</u>}
    </span>
  );
}

function PairView({ field, rows, more }: Pair) {
  return (
    <span className="rule-pair">
      {field && <code className="rule-line">{field}</code>}
      {rows.map((row, i) => (
        <Fragment key={i}>
          <span className="rule-label">{row.label}</span>
          <span>
            <Value {...row} /> {row.after}
          </span>
        </Fragment>
      ))}
      {more && <span className="rule-line dim">{more}</span>}
    </span>
  );
}

/** The content of an expanded rule. It uses only inline elements, because it is rendered inside a button. */
export function RuleBody({ body }: { body: NonNullable<DrawnRule['body']> }) {
  if (body.is === 'meter') return <MeterView {...body} />;
  if (body.is === 'pair') return <PairView {...body} />;
  return <samp className="rule-message">{body.text}</samp>;
}
