import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import type { ExampleRun } from '../ExampleRun.ts';

/** A quota of two Pods, and the first of them. */
const QUOTA = `apiVersion: v1
kind: ResourceQuota
metadata: { name: team }
spec: { hard: { pods: "2" } }
`;

const FIRST = `apiVersion: v1
kind: Pod
metadata: { name: first }
spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;

/** Creates a Pod with these flags, after other commands. */
const create =
  (name: string, flags: string, ...before: readonly string[]) =>
  async (trial: ExampleRun) => {
    for (const line of [...before, `run ${name} --image=nginx:1.27 ${flags}`])
      await trial.run(line, 1);
    return trial.presses();
  };

export default ((named) => ({
  scenario: 'small',
  steps: prepared(FIRST, QUOTA),
  variants: {
    stored: create(named('nginx'), '--port=80'),
    rbac: create(named('nginx'), `--port=80 --as=${named('jane')} --as-group=dev`),
    invalid: create(named('nginx'), '--port=80000'),
    quota: create(named('nginx'), '--port=80', 'run second --image=nginx:1.27'),
  },
})) satisfies ExamplesOf;
