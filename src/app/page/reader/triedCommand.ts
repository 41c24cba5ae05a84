import type { ActingStep } from '../../../course/lessons/lecture/Lecture.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { applyLine, commandsOf } from '../lectures/commandsOf.ts';
import type { Slide } from '../lectures/Slide.ts';

/** Commands that fail when they are repeated. */
const WORKS_ONCE =
  /^(kubectl( -n \S+)? (create|run|expose|delete|autoscale|taint|debug)|helm (un)?install) /;

/**
 * Returns the command that a reader gets at the prompt. One that can be repeated is preferred, because
 * the other kind needs the cluster as it was before the picture.
 */
export function triedCommand(step: ActingStep, slide: Pick<Slide, 'vars' | 'isBefore'>) {
  // The editor gets only this file of the step.
  const file = ('file' in step && step.file) || step.do.findLast(({ apply }) => apply)?.apply;
  const actions = step.do.filter(({ apply }) => !apply || apply === file);
  const commands = commandsOf({ do: actions }, slide).map((line) => line.trim());
  const named = 'command' in step && step.command ? [fill(step.command, slide.vars)] : [];
  const repeatable = [...named, ...commands].find((line) => !WORKS_ONCE.test(line));
  const ofFile = file ? applyLine(file) : '';
  const line = (slide.isBefore ? undefined : repeatable) ?? commands[0] ?? ofFile;
  // Applied again, the file would be “unchanged”. But going back drops the step's other actions too.
  const [first, ...others] = step.do.filter((action) => !('wait' in action));
  const onlyApplies = line === ofFile && !!file && first?.apply === file && others.length === 0;
  return { line, worksOnce: !slide.isBefore && (onlyApplies || WORKS_ONCE.test(line)) };
}
