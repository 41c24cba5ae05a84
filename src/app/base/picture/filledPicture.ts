import type { ViewFields } from './ViewProps.ts';
import type { Variables } from '../../../lessons/variables.ts';
import { fill } from '../../../lessons/variables.ts';

/** Returns a step with the variables in its picture's fields filled in. `inside` implies its view. */
export function filledPicture<Step extends ViewFields>(step: Step, vars: Variables): Step {
  const { view, light, select, subject, stop, show } = step;
  const inside = step.inside ?? (show === 'pod' ? subject : undefined);
  const namespace = step.namespace ?? (show === 'matrix' ? subject : undefined);
  const isOfApplication = inside || stop || (show && show !== 'workers');
  return {
    ...step,
    view: view === 'cluster' && isOfApplication ? 'application' : view,
    light: light.map((name) => fill(name, vars)),
    select: select && fill(select, vars),
    focus: step.whole ? undefined : step.focus?.map((key) => fill(key, vars)),
    subject: subject && fill(subject, vars),
    inside: inside && fill(inside, vars),
    namespace: namespace && fill(namespace, vars),
  };
}
