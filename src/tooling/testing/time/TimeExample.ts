import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';

/** One thing that a user does. `wait` is in simulated seconds, and `apply` is YAML. */
export type TimeStep =
  | { readonly apply: string }
  | { readonly run: string }
  | { readonly command: ClusterCommand }
  | { readonly wait: number };

/** A situation that the Over time picture must explain. It runs on one control plane and three workers. */
export interface TimeExample {
  /** The key of a workload or node, such as `Deployment/default/web`. */
  readonly subject: string;
  /** What happens before the picture begins. */
  readonly setup: readonly TimeStep[];
  /** What the picture shows. */
  readonly steps: readonly TimeStep[];
}

/** A cluster in Node or in the page. */
export interface StepTarget {
  /** Runs a shell line, and rejects if it fails. */
  readonly run: (line: string) => Promise<unknown>;
  readonly command: (command: ClusterCommand) => unknown;
  readonly wait: (seconds: number) => Promise<unknown>;
}

/** Takes the steps in order. */
export async function takeSteps(steps: readonly TimeStep[], target: StepTarget): Promise<void> {
  for (const step of steps) {
    if ('apply' in step) await target.run(`kubectl apply -f - <<'END'\n${step.apply}\nEND`);
    else if ('run' in step) await target.run(step.run);
    else if ('command' in step) await target.command(step.command);
    else await target.wait(step.wait);
  }
}
