import type { Prng } from '../../engine/sim/Prng.ts';
import type { Attempt } from '../../course/lessons/Attempt.ts';
import type { Step } from '../../course/lessons/Lesson.ts';
import { runSteps } from '../../course/lessons/steps.ts';
import { fill } from '../../course/lessons/variables.ts';
import { lessonAnswers, writeSteps } from './lessonAnswers.ts';
import type { LessonWorld } from './LessonWorld.ts';

/** Takes steps as a learner does: the attempt is not told, and a failure stops nothing. */
export async function takeSteps(
  world: LessonWorld,
  attempt: Attempt,
  steps: readonly Step[],
): Promise<readonly boolean[]> {
  const { order, transport, files } = world;
  const { vars } = await attempt.unchecked();
  const { signal } = new AbortController();
  const context = { order, transport, files, vars, signal, manifest: attempt.manifest };
  const succeeded = [];
  for (const step of steps)
    succeeded.push((await runSteps([{ ...step, mayFail: false }], context)).ok);
  return succeeded;
}

/** Returns the solution of the open task, with each manifest and variable written out in its command. */
export async function typedSolution(attempt: Attempt): Promise<readonly Step[]> {
  const { index, vars } = await attempt.unchecked();
  const { writes, solution } = attempt.lesson.tasks[index]!;
  return Promise.all(
    [...writeSteps(writes), ...solution].map(async (step) => {
      if (step.apply)
        return { run: `kubectl apply -f - <<'END'\n${await attempt.manifest(step.apply)}\nEND` };
      return step.run ? { run: fill(step.run, vars) } : step;
    }),
  );
}

function rewritten(steps: readonly Step[], from: RegExp, to: string): readonly Step[] {
  return steps.map((step) => (step.run ? { run: step.run.replace(from, to) } : step));
}

/** Slips that leave the words that a check may look for, and make the command fail. */
const SLIPS: readonly (readonly [RegExp, string])[] = [
  [/\b(curl|wget|cat) /g, '$1 -9 '],
  [/\b(curl|wget|cat) /g, 'x$1 '],
  [/\b((?:curl|wget|cat) [^;|'\n]*\w)/g, '$1x'],
  [/\b(kubectl (?:exec|logs) \S+)/g, '$1 -c wbe'],
  [/\b(kubectl logs \S+)$/g, '$1 -p'],
  [/--as=\w+/g, '--as=itnern'],
  [/\b(kubectl|helm) (?=[a-z])/g, '$1 -n defualt '],
];

/** Returns a solution once for each slip that fits it. */
export function mistyped(solution: readonly Step[]): readonly (readonly Step[])[] {
  return SLIPS.map(([from, to]) => rewritten(solution, from, to)).filter((steps) =>
    steps.some(({ run }, n) => run !== solution[n]!.run),
  );
}

/** Returns one mistake of each kind for the open task. */
export async function seededMistakes(
  world: LessonWorld,
  attempt: Attempt,
  random: Prng,
): Promise<Readonly<Record<string, readonly Step[]>>> {
  const pick = <T>(list: readonly T[]): T | undefined => list[random.int(Math.max(1, list.length))];
  const { index, vars } = await attempt.unchecked();
  const task = attempt.lesson.tasks[index]!;
  const solution = await typedSolution(attempt);
  const kinds = ['Pod', 'Deployment', 'StatefulSet', 'Service', 'ConfigMap', 'Secret', 'Ingress'];
  const { objects } = await world.order({ ask: 'inventory', kinds });
  const words = new Set(fill(JSON.stringify([task.text, task.check]), vars).split(/[^\w-]+/));
  const victim = pick(objects.filter(({ metadata }) => words.has(metadata!.name!)));
  const { name, namespace } = victim?.metadata ?? {};
  const number = /(?<=(?:=|: ?|:1\.)\d*)\d\b(?![.:])/;
  const wrongValues = [
    ...(solution.some(({ run = '' }) => number.test(run))
      ? [rewritten(solution, number, '$&1')]
      : []),
    ...(lessonAnswers(attempt.lesson)[task.id]?.wrong ?? []).map(([, steps]) => steps),
  ];
  const repeated = random.int(Math.max(1, solution.length));
  return {
    'a wrong value': pick(wrongValues) ?? [],
    'a wrong namespace': rewritten(solution, /\b(kubectl|helm) (?=[a-z])/g, '$1 -n kube-public '),
    'a deleted object': victim
      ? [{ run: `kubectl delete ${victim.kind} ${name} -n ${namespace} --force --wait=false` }]
      : [],
    'a step done twice': [
      ...solution.slice(0, repeated + 1),
      ...solution.slice(repeated, repeated + 1),
    ],
  };
}
