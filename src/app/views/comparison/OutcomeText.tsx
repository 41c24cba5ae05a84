import type { ComponentProps } from 'react';
import type { NoteTone } from '../../../protocol/timeNotes.ts';
import { Mark } from '../../base/kit/Mark.tsx';
import './comparison.css';

const MARKS = { good: 'ready', warning: 'notready', bad: 'error' } as const;

/** The one result of a picture, with a mark so that color never stands alone. */
export function OutcomeText({ tone, children, ...rest }: ComponentProps<'p'> & { tone: NoteTone }) {
  return (
    <p {...rest} className={`run-outcome flex-row ${rest.className ?? ''}`} data-tone={tone}>
      {tone !== 'neutral' && <Mark name={MARKS[tone]} />}
      {children}
    </p>
  );
}
