import type { CheckResult } from './checks.ts';
import type { Check, Lesson, Step } from './Lesson.ts';

/** Why the files that a writing lesson begins with are not enough for it. */
export type StartFailure =
  | { readonly rejection: string }
  | { readonly check: number; readonly result: CheckResult };

/** The files have a minute to pass `start.check`, in waits of these seconds. */
const WAITS = [8, 7, 15, 30];

/** Applies the folder of a writing lesson, and waits until it passes `start.check`. */
export async function startProject(
  { project, start }: Lesson,
  run: (steps: readonly Step[]) => Promise<void>,
  evaluate: (check: Check) => Promise<CheckResult>,
): Promise<StartFailure | undefined> {
  const firstUnmet = async (): Promise<StartFailure | undefined> => {
    for (const [index, check] of (start.check ?? []).entries()) {
      const result = await evaluate(check);
      if (!result.passed) return { check: index, result };
    }
    return undefined;
  };
  const rejected = await run([{ run: `kubectl apply -f ${project}/` }]).catch(
    ({ message }: Error) => ({ rejection: message }),
  );
  let unmet: StartFailure | undefined;
  for (const wait of WAITS) {
    await run([{ wait }]);
    unmet = await firstUnmet();
    if (!unmet) break;
  }
  return rejected ?? unmet;
}
