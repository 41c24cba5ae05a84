import { useLayoutEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { LINES_MAX } from '../../../../course/lessons/lecture/evidence.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { changedLines } from '../../lectures/evidence/changedLines.ts';
import type { Evidence, Row, Source } from '../../lectures/evidence/Evidence.ts';
import { EvidenceRow } from '../../lectures/evidence/EvidenceCard.tsx';
import {
  columnsOf,
  outputLines,
  usualColumns,
  usualLines,
} from '../../lectures/evidence/outputRows.ts';
import { tellingLines } from '../../lectures/evidence/yamlRows.ts';
import type { Reference } from './SlideEvidence.ts';

interface Props {
  readonly is: Evidence['is'];
  readonly source: Source;
  readonly sources: readonly Source[];
  readonly reference: Reference;
  readonly onChange: (reference: Reference) => void;
}

const STEPS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };

function linesOf({ is, source, sources }: Pick<Props, 'is' | 'source' | 'sources'>) {
  if (is === 'output') {
    const lines = outputLines(source);
    return { lines, usual: usualLines(source, lines) };
  }
  const lines = changedLines(source, sources);
  return { lines: lines as readonly Row[], usual: tellingLines(lines) };
}

/** Returns a list with an item added or removed. */
export function toggled<T>(list: readonly T[], item: T): T[] {
  return list.includes(item) ? list.filter((each) => each !== item) : [...list, item];
}

/** Lets the teacher choose the lines of an output or of YAML, and the columns of a table. */
export function LineChooser({ is, source, sources, reference, onChange }: Props) {
  const { t } = useTranslation('evidence');
  const { lines, usual } = useMemo(() => linesOf({ is, source, sources }), [is, source, sources]);
  const { lines: own, columns: ownColumns, ...action } = reference;
  const [chosen, columns] = [own ?? usual, ownColumns ?? usualColumns(lines)];
  const list = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => {
    const first = list.current?.querySelector(':checked')?.parentElement;
    if (first) list.current!.scrollTop = first.offsetTop - 2 * first.offsetHeight;
  }, []);
  if (lines.length === 0) return null;
  const choose = (numbers: number[]): void => {
    if (numbers.length > 0 && numbers.length <= LINES_MAX)
      onChange({ ...reference, lines: numbers.sort((a, b) => a - b) });
  };
  return (
    <>
      <fieldset
        className="evidence-lines surface"
        translate="no"
        aria-label={t(`lines.${is}`)}
        ref={list}
      >
        {[...lines.entries()].map(([i, row]) => (
          <label key={i}>
            <input
              type="checkbox"
              aria-label={t('line', { number: i + 1, text: row.text.trim() })}
              checked={chosen.includes(i + 1)}
              // Tab passes a long list in one press, and the arrow keys move within it.
              tabIndex={i + 1 === Math.min(chosen[0]!, lines.length) ? 0 : -1}
              onKeyDown={(event) => {
                const step = STEPS[event.key];
                if (!step) return;
                event.preventDefault();
                list.current!.querySelectorAll('input')[i + step]?.focus();
              }}
              // Whoever picks a line far down a long output does not want its beginning as well.
              onChange={() =>
                choose(
                  is === 'output' && !own && !usual.includes(i + 1)
                    ? [i + 1]
                    : toggled(chosen, i + 1),
                )
              }
            />
            <EvidenceRow {...{ is, row }} />
          </label>
        ))}
      </fieldset>
      {columns.length > 0 && (
        <fieldset className="evidence-columns" translate="no" aria-label={t('columns')}>
          {columnsOf(lines).map((name) => (
            <label key={name}>
              <input
                type="checkbox"
                checked={columns.includes(name)}
                disabled={toggled(columns, name).length === 0}
                onChange={() => onChange({ ...reference, columns: toggled(columns, name) })}
              />
              {name}
            </label>
          ))}
        </fieldset>
      )}
      {lines.length > 1 && (
        <p className="fine-print flex-spread">
          <span aria-live="polite">
            {t(chosen.length < LINES_MAX ? 'chosen' : 'full', {
              number: chosen.length,
              total: lines.length,
            })}
          </span>
          <Button look="bare" disabled={!own && !ownColumns} onClick={() => onChange(action)}>
            {t('reset')}
          </Button>
        </p>
      )}
    </>
  );
}
