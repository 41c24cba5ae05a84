import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { formerNamesOf } from '../../../base/stores/terminalFiles.ts';
import { allContents } from '../../../panels/editor/opening/fileContents.ts';
import type { Choice } from '../../../panels/share/Choice.ts';
import type { History, Sender } from '../../../panels/share/history.ts';
import { historyOf } from '../../../panels/share/history.ts';
import type { ListedFile } from '../../../panels/share/listFiles.ts';
import { listFiles } from '../../../panels/share/listFiles.ts';
import { experimentFiles } from './lectureFiles.ts';
import type { RecordedAction, RecordedSlide, Recording } from '../Recording.ts';
import { hasMoment, playedActions, runOf } from '../Recording.ts';

/** An action or an experiment, with the files of which it has a copy. */
interface Carrier extends Sender {
  readonly copies: readonly (readonly [name: string, content: string])[];
}

function carrier(all: Carrier['copies'], by: string | undefined, sender: Sender): Carrier {
  const copies = all.filter(([, content]) => content !== '');
  const own = copies.map(([name]) => ({ name, by }));
  return { ...sender, copies, reads: sender.reads && [...sender.reads, ...own] };
}

function ofAction({ script, fields, reads }: RecordedAction): Carrier {
  const command = fields['command'] as ClusterCommand | undefined;
  // A line carries nothing but its own text and files, even without a record of its reads.
  const known = reads ?? (script?.is === 'line' ? [] : undefined);
  return carrier(Object.entries(script?.files ?? {}), script?.text, { command, reads: known });
}

function ofSlide(slide: RecordedSlide): Carrier {
  const copies =
    slide.kind === 'experiment' && slide.source
      ? experimentFiles(slide.experiment, slide.source)
      : [];
  return carrier(copies, undefined, { reads: [] });
}

/** Returns the files that the lecture of a recording carries, and the commands that read them. */
export function recordedFiles(recording: Recording): {
  readonly files: readonly ListedFile[];
  readonly history: History;
} {
  const actions = recording.runs.flatMap((run) => playedActions(recording, run));
  const carriers = [...actions.map(ofAction), ...recording.slides.map(ofSlide)];
  const history = historyOf(carriers);
  const inEditor = allContents();
  const contents = new Map([...inEditor, ...carriers.flatMap(({ copies }) => copies)]);
  const names = history.reads.map(({ name }) => name);
  const present = new Set([...inEditor.keys()].flatMap((name) => [name, ...formerNamesOf(name)]));
  // A lecture outlasts the editor's files, so one that is gone is only marked.
  const files = listFiles(names, contents).map((file) => ({
    ...file,
    isGone: !present.has(file.name),
    isWithheld: file.isPrivate,
  }));
  return { files, history };
}

/**
 * Returns what may be shared of a recording, or undefined until that is decided. Without the history,
 * the slides that depend on an excluded file become title slides, and the copy has its own id.
 */
export function sharedRecording(recording: Recording, choice: Choice): Recording | undefined {
  if (choice.history !== 'omitted') return choice.history === 'included' ? recording : undefined;
  const isBarred = (one: Carrier): boolean => {
    const { reads, isIncomplete } = historyOf([one]);
    return isIncomplete
      ? choice.unknown === 'conflict'
      : reads.some(({ name }) => choice.barred.has(name));
  };
  const slides = recording.slides.map((slide): RecordedSlide => {
    const needed = hasMoment(slide)
      ? runOf(recording, slide)
          .actions.filter(({ at }) => at <= slide.at)
          .map(ofAction)
      : [ofSlide(slide)];
    const { id, title, text, notes, prose, chapter } = slide;
    return needed.some(isBarred)
      ? { kind: 'title', id, title, text, notes, prose, chapter }
      : slide;
  });
  const runs = recording.runs.filter(({ id }) =>
    slides.some((one) => hasMoment(one) && one.run === id),
  );
  return { ...recording, id: `${recording.id}-text`, runs, slides };
}
