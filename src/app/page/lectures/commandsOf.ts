import type { PicturedStep } from '../../../course/lessons/lecture/Lecture.ts';
import { fill } from '../../../course/lessons/variables.ts';
import type { Slide } from './Slide.ts';

/** Returns the command that a step's `apply` represents. */
export function applyLine(name: string): string {
  return `kubectl apply -f ${name}.yaml`;
}

/** Returns the command lines among the actions of a step. */
export function commandsOf(
  { do: actions }: Pick<PicturedStep, 'do'>,
  { vars }: Pick<Slide, 'vars'>,
): readonly string[] {
  return actions.flatMap(({ run, apply }) =>
    run ? fill(run, vars) : apply ? applyLine(apply) : [],
  );
}
