import type { Lecture, LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { hasSecret } from '../../panels/share/secrets.ts';
import { isRecorded } from './Deck.ts';
import { isOnCard } from './evidence/isOnCard.ts';
import type { Slide } from './Slide.ts';
import { commandsOf } from './commandsOf.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

/** Handouts are passed around, and a teacher has not chosen what a recorded step prints. */
function withoutSecret(line: string): string {
  if (!hasSecret(line)) return line;
  const [start = 'kubectl'] = /\bkubectl create secret [\w-]+ \w[\w.-]*/.exec(line) ?? [];
  return `${start} …`;
}

/** Returns the commands that the handout lists. A recorded step has all, so that students can repeat the class. */
export function printedCommands(step: LectureStep, slide: Slide): readonly string[] {
  if (!('do' in step)) return [];
  const lines = commandsOf(step, slide);
  const written = step.kind === 'do' && !traitsOf(step).drawsCommands ? lines : [];
  const ran = isRecorded(step) ? lines.map(withoutSecret) : written;
  const shown = 'command' in step && step.command;
  const all =
    shown && !ran.includes(shown) && !ran.includes(withoutSecret(shown)) ? [...ran, shown] : ran;
  // The cards come after the list, so only its end can be left to them.
  return all.slice(0, all.findLastIndex((line) => !isOnCard(line, slide)) + 1);
}

/** Returns the names and the texts of the files that the commands of a recorded step have read, except for Secrets. */
export function printedFiles(step: LectureStep, files: Lecture['files']) {
  const actions = 'do' in step && isRecorded(step) ? step.do : [];
  const named = actions.flatMap((action): [name: string, id: string][] => {
    if (hasSecret(action.run ?? '')) return [];
    if (action.apply) return [[`${action.apply}.yaml`, action.apply]];
    return Object.entries(('files' in action && action.files) || {});
  });
  const byId = new Map(named.map(([name, id]) => [id, name]));
  return [...byId].flatMap(([id, name]) =>
    files[id] && !hasSecret(files[id]) ? { id, name, text: files[id] } : [],
  );
}
