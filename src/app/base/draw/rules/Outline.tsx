import type { ComponentProps } from 'react';
import { parseKey } from '../../../../protocol/keys.ts';
import { workloadNamed } from '../../stores/workloads.ts';
import type { Absent } from './DrawnRule.ts';
import { shortNameOf } from './meterRow.ts';
import './ruleMarks.css';

interface Props extends ComponentProps<'span'> {
  readonly object: Absent;
  /** It was never created. Otherwise it is gone. */
  readonly isRefused?: boolean;
}

/** The dotted outline of an object that is not there. Its children say why. */
export function Outline({ object, isRefused, children, ...rest }: Props) {
  const { namespace, name } = parseKey(object.workload);
  return (
    <span
      className="rule-outline"
      data-id="outline"
      data-refused={isRefused || undefined}
      {...rest}
    >
      <span className="rule-initial" aria-hidden>
        {workloadNamed(namespace, name).letter}
      </span>
      <code className="cut">{shortNameOf(object)}</code>{' '}
      <code className="rule-count">{object.count > 1 && `× ${object.count}`}</code> {children}
    </span>
  );
}
