import { type Inventory, needsCopy } from './checks.ts';
import type { Results } from './conditions.ts';
import type { Task } from './Lesson.ts';
import { SECOND, type TaskRecord } from './TaskRecord.ts';

/** Returns whether the last change may still make a command or a request succeed, as when a cache expires. */
export function mayTakeEffect(
  { check, within }: Task,
  { begun }: TaskRecord,
  results: Results,
  scene: Inventory,
): boolean {
  const changedAt =
    scene.commands.slice(begun.commands).findLast(({ isChange }) => isChange)?.at ?? -Infinity;
  return (
    scene.now - changedAt <= within * SECOND &&
    check.every((one, index) => results[index]?.passed || needsCopy(one))
  );
}
