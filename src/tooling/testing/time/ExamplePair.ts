import type { Measure } from './noteMeasures.ts';
import type { TimeExample, TimeStep } from './TimeExample.ts';
import { apply, described, SERVICE_AND_CLIENT } from './timeManifests.ts';

/** Two examples that differ in one setting. The note appears in the first. */
export interface ExamplePair {
  readonly examples: readonly [TimeExample, TimeExample];
  /** How the measure changes from the first example to the second. */
  readonly change: 'rises' | 'falls';
  readonly measure: Measure;
}

/** The image that trials describe. */
export const OWN_IMAGE = 'shop/web:v1';

/** Returns a trial of two values. */
export function trial<Value>(
  [first, second]: readonly [Value, Value],
  measure: Measure,
  change: ExamplePair['change'],
  make: (value: Value) => TimeExample,
): ExamplePair {
  return { examples: [make(first), make(second)], measure, change };
}

/** Returns the same trial for a note that appears in its second example. */
export function reversed({ examples: [first, second], measure, change }: ExamplePair): ExamplePair {
  return { examples: [second, first], measure, change: change === 'rises' ? 'falls' : 'rises' };
}

/** Shows a workload named `web` from its creation on. */
export function created(workload: object, seconds: number, description = ''): TimeExample {
  const subject = `${(workload as { kind: string }).kind}/default/web`;
  return {
    subject,
    setup: description ? [described(OWN_IMAGE, description)] : [],
    steps: [apply(workload), { wait: seconds }],
  };
}

/** Shows what some steps do to a running workload, which has a Service and a client. */
export function running(
  workload: object,
  steps: readonly TimeStep[],
  description = '',
): TimeExample {
  const { subject, setup } = created(workload, 0, description);
  return {
    subject,
    setup: [...setup, apply(workload, ...SERVICE_AND_CLIENT), { wait: 25 }],
    steps,
  };
}

/** Adds steps before an example's setup. */
export function prepared(steps: readonly TimeStep[], example: TimeExample): TimeExample {
  return { ...example, setup: [...steps, ...example.setup] };
}

/** Returns the step that runs kubectl. */
export function kubectl(line: string): TimeStep {
  return { run: `kubectl ${line}` };
}
