import { useTranslation } from 'react-i18next';
import { reveal } from '../../../base/kit/reveal.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Line } from './wayLines.ts';

/** Splits a rule at the parts that decide: the destination and the target. */
const DECIDING = /((?<= )(?:-d \S+|--dport \S+|-j .*|goto .*|dnat .*|count \d+|backend \d+$))/;

interface Props {
  readonly line: Line;
  /** Precedes the sentence. */
  readonly lead?: string | undefined;
  /** The line was asked for, so it is marked and scrolled to. */
  readonly isChosen: boolean;
  readonly className?: string | undefined;
  readonly note?: string | undefined;
}

/** A line of a node's rules: one sentence, and the line as its tool prints it. */
export function RuleLine({ line, lead, isChosen, className = '', note }: Props) {
  const { t } = useTranslation('rules');
  return (
    <li
      className={`rule-line ${className}`}
      aria-current={isChosen || undefined}
      ref={isChosen ? reveal : undefined}
    >
      <p>
        {lead} {t(computedKey(`rules:${line.says.id}`), line.says.params)}
      </p>
      <code>
        {[...line.text.split(DECIDING).entries()].map(([i, part]) =>
          i % 2 ? <b key={i}>{part}</b> : part,
        )}
      </code>
      {note && <small>{note}</small>}
    </li>
  );
}
