import * as v from 'valibot';
import type { Recording } from './Recording.ts';
import { hasMoment, RECORDING } from './Recording.ts';

/** Release 1.1.0 stored chapters, each of which was a run with its own slides. */
const WITH_CHAPTERS = v.looseObject({
  chapters: v.array(v.looseObject({ title: v.string(), slides: v.array(v.looseObject({})) })),
});

function migrated(stored: unknown): unknown {
  if (!v.is(WITH_CHAPTERS, stored)) return stored;
  const runs = stored.chapters.map((chapter, i) => ({ ...chapter, id: i + 1 }));
  const slides = runs.flatMap(({ id: run, title: chapter, slides: own }) =>
    own.map((slide, i) => ({ ...slide, kind: 'moment', run, ...(i === 0 && { chapter }) })),
  );
  return { ...stored, runs, slides };
}

function hasAllRuns({ slides, runs }: Recording): boolean {
  return slides.filter(hasMoment).every(({ run }) => runs.some(({ id }) => id === run));
}

const STORED = v.pipe(v.string(), v.parseJson(), v.transform(migrated), RECORDING);

/** Reads a recording that any release has stored. Returns undefined if it is corrupted. */
export function readRecording(stored: string | undefined): Recording | undefined {
  const read = v.safeParse(STORED, stored);
  return read.success && hasAllRuns(read.output) ? read.output : undefined;
}
