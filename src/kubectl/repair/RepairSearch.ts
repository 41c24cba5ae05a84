import type { Kind } from '../../engine/api/Kind.ts';
import type { TextError } from '../../errors/manifestAdvice.ts';
import { equalJson } from '../../go/json/jsonValue.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { blockCandidates, structureCandidates, wordCandidates } from './candidates.ts';
import type { Candidate, LineEdit, Misfit, Subject } from './Misfit.ts';
import { isStranded, neighbor, unevenSteps } from './outline.ts';
import { SchemaCheck } from './SchemaCheck.ts';

/** A mistake in a manifest: a place, one sentence, and at most one edit. */
export interface Mistake extends TextError {
  readonly subject: Subject;
  /** The line to change, from 1. */
  readonly line: number;
  /** The lines at which kubectl or the API server may report it. */
  readonly reportedAt: readonly number[];
  readonly edit?: LineEdit;
}

/** What the parser and the schema make of a text. */
interface Reading extends Readonly<
  Pick<SchemaCheck, 'misfits' | 'unmet' | 'oddities' | 'hasKind'>
> {
  readonly lines: readonly string[];
  readonly values: readonly unknown[];
}

interface Trial {
  readonly edit: Candidate;
  readonly after: Reading;
}

const MISTAKES_MAX = 5;

/** Misfits that only another word repairs. */
const OF_A_WORD = new Set<Misfit['code']>([
  'slip',
  'apiVersion',
  'unknownKind',
  'millibytes',
  'fewBytes',
  'manyCpus',
]);

/** All other misfits are about a value. */
const SUBJECTS: Partial<Record<Misfit['code'], Subject>> = {
  syntax: 'syntax',
  separator: 'syntax',
  duplicate: 'syntax',
  unknownField: 'field',
  needsList: 'field',
  needsMap: 'field',
  needsFields: 'field',
  millibytes: 'implausible',
  fewBytes: 'implausible',
  manyCpus: 'implausible',
};

function read(lines: readonly string[], customKinds: readonly Kind[]): Reading {
  const docs = readManifest(lines.join('\n'));
  const checks = docs.map((doc) => new SchemaCheck(doc, customKinds));
  return {
    lines,
    values: docs.map(({ value }) => value),
    misfits: checks.flatMap(({ misfits }) => misfits).sort((a, b) => a.at - b.at),
    unmet: checks.flatMap(({ unmet }) => unmet),
    oddities: checks.reduce((sum, { oddities }) => sum + oddities, 0),
    hasKind: checks.every(({ hasKind }) => hasKind),
  };
}

/** Returns whether a misfit from before an edit is the one that is found after it. */
function isSame(old: Misfit, now: Misfit, { at, count, lines }: LineEdit): boolean {
  const moved = old.at < at ? old.at : old.at + lines.length - count;
  const wordOf = ({ params }: Misfit) => params['typed'] ?? params['key'];
  return moved === now.at && old.code === now.code && wordOf(old) === wordOf(now);
}

const isMove = ({ params }: Candidate): boolean => 'by' in params;

const remains = (misfit: Misfit, { edit, after }: Trial): boolean =>
  after.misfits.some((now) => isSame(misfit, now, edit));

/** Returns whether an edit ends a misfit and causes no other. It may reveal those that were out of sight. */
function fits(before: Reading, misfit: Misfit, trial: Trial): boolean {
  const { edit, after } = trial;
  if (remains(misfit, trial) || (before.hasKind && !after.hasKind)) return false;
  // The API server accepts a duplicate key, so its repair must not make it reject more.
  if (misfit.code === 'duplicate' && after.unmet.length > before.unmet.length) return false;
  return after.misfits.every((now) => {
    if (now.code === 'syntax') return false;
    if (misfit.code === 'separator' || before.misfits.some((old) => isSame(old, now, edit)))
      return true;
    const isAtEdit = now.at === edit.at || now.at === misfit.at;
    if (now.word || now.code === 'invalid' || now.code === 'notOneOf')
      return !isAtEdit || (misfit.code === 'syntax' && now.word !== undefined);
    const isFar = now.at < edit.at - 1 || now.at > edit.at + edit.count + 1;
    return misfit.code === 'syntax' && isFar && !isAtEdit;
  });
}

/** Keeps the trials with the lowest value of each measure in turn. */
function lowest(trials: readonly Trial[], ...measures: ((trial: Trial) => number)[]) {
  return measures.reduce((left, measure) => {
    const values = left.map(measure);
    const least = Math.min(...values);
    return left.filter((_, i) => values[i] === least);
  }, trials);
}

/** Returns the trials that fit best, one for each object that they lead to. */
function best(trials: readonly Trial[]): readonly Trial[] {
  const fitting = lowest(
    trials,
    ({ after }) => Number(!after.hasKind),
    ({ after }) => after.misfits.length,
    ({ after }) => after.unmet.length,
    ({ after }) => after.oddities,
    // Quotes make anything fit, and a key more or less is no longer a slip of the hand.
    ({ edit }) => Number(['quote', 'wrap', 'unwrap'].includes(edit.code)),
    ({ after }) => unevenSteps(after.lines),
  );
  const neatest = fitting.map(
    (trial) =>
      lowest(
        fitting.filter(({ after }) => equalJson(after.values, trial.after.values)),
        ({ edit }) => edit.count,
      )[0]!,
  );
  return [...new Set(neatest)];
}

/** Returns a misfit's subject, and its message unless the API server accepts it. */
function causeOf({ code, message }: Misfit): Pick<Mistake, 'subject' | 'message'> {
  const subject = SUBJECTS[code] ?? 'value';
  return subject === 'implausible' || code === 'duplicate' ? { subject } : { subject, message };
}

function repaired({ edit: { code, params, ...edit } }: Trial, ended: readonly Misfit[]): Mistake {
  const reportedAt = ended.map(({ at }) => at + 1);
  return { ...causeOf(ended[0]!), code, params, line: edit.at + 1, reportedAt, edit };
}

/** Says what is known. If the edits that fit agree on a line, that is the place. */
function unrepaired(misfit: Misfit, trials: readonly Trial[] = []): Mistake {
  const { code, params, at } = misfit;
  const places = new Set(trials.map(({ edit }) => edit.at));
  const isPlaced = code === 'syntax' && places.size === 1;
  const isLevel = isPlaced && trials.every(({ edit }) => isMove(edit));
  const line = (isPlaced ? trials[0]!.edit.at : at) + 1;
  return {
    ...causeOf(misfit),
    code: isLevel ? 'severalLevels' : code,
    params,
    line,
    reportedAt: [at + 1],
  };
}

const lacksField = ({ unmet }: Reading): boolean =>
  unmet.some(({ subject }) => subject === 'missing');

/** Returns the first unmet rule of each line. A missing field may be the cause of all the others. */
function unmetMistakes(reading: Reading): readonly Mistake[] {
  return reading.unmet
    .filter((one, i, all) => all.findIndex(({ at }) => at === one.at) === i)
    .slice(0, MISTAKES_MAX)
    .map((one) => ({ ...unrepaired(one), subject: lacksField(reading) ? 'missing' : one.subject }));
}

/** Returns the lines, from 1, at which a document has errors, or undefined if it cannot be parsed. */
export function faultyLines(
  lines: readonly string[],
  customKinds: readonly Kind[],
): readonly number[] | undefined {
  const { misfits, unmet } = read(lines, customKinds);
  if (misfits.some(({ code }) => code === 'syntax')) return undefined;
  return [...misfits, ...unmet].map(({ at }) => at + 1);
}

/** Finds the mistakes of one document by trying small edits against the parser and the schema. */
export class RepairSearch {
  readonly mistakes: readonly Mistake[];
  /** One unit for each line of an edited text, and one for each character of it that was parsed. */
  work = 0;
  readonly #limit: number;
  #isExhausted = false;
  readonly #customKinds: readonly Kind[];

  constructor(
    lines: readonly string[],
    limit: number,
    customKinds: readonly Kind[],
    isBeingTyped: boolean,
  ) {
    this.#customKinds = customKinds;
    const reading = read(lines, customKinds);
    // An unfinished document would be searched after each line, and mostly in vain.
    this.#limit = reading.misfits.length > 0 ? limit : isBeingTyped ? 0 : limit / 5;
    this.mistakes = reading.misfits.length > 0 ? this.#explain(reading) : this.#complete(reading);
  }

  /** Returns no trial if the work runs out, because an edit that was not tried might fit as well. */
  #try({ lines }: Reading, edits: Iterable<Candidate>, stranded = -1): readonly Trial[] {
    const trials: Trial[] = [];
    const size = lines.reduce((sum, line) => sum + line.length + 1, 0);
    for (const edit of edits) {
      this.#isExhausted = this.work + lines.length + size > this.#limit;
      if (this.#isExhausted) return [];
      this.work += lines.length;
      const edited = lines.toSpliced(edit.at, edit.count, ...edit.lines);
      const seams = [edit.at, neighbor(edited, edit.at + edit.lines.length - 1, 1), stranded];
      const movesText = isMove(edit) || edit.code.endsWith('Dash');
      if (movesText && seams.some((at) => isStranded(edited, at))) continue;
      this.work += size;
      trials.push({ edit, after: read(edited, this.#customKinds) });
    }
    return trials;
  }

  #repairs(before: Reading, misfit: Misfit): readonly Trial[] {
    const fitting = (trials: readonly Trial[]) =>
      best(trials.filter((trial) => fits(before, misfit, trial)));
    const words = fitting(this.#try(before, wordCandidates(before.lines, misfit)));
    // Another block may allow the value, but it means something else there.
    const isChoice = misfit.code === 'notOneOf' && /^\w+$/.test(misfit.params['typed']!);
    if (words.length > 0 || isChoice || OF_A_WORD.has(misfit.code)) return words;
    const isSyntax = misfit.code === 'syntax';
    if (this.#limit === 0 || this.#isExhausted) return [];
    const edits = [...structureCandidates(before.lines, misfit, before.misfits)];
    const stranded = isSyntax ? misfit.at : -1;
    const inPlace = this.#try(
      before,
      edits.filter((edit) => !isMove(edit)),
      stranded,
    );
    // Moves are most of the work, and none of them gives a line the colon that it lacks.
    const lacksColon = inPlace.some(
      ({ edit, after }) =>
        edit.code.endsWith('Colon') && after.misfits.length + after.oddities === 0,
    );
    const moved = lacksColon ? [] : this.#try(before, edits.filter(isMove), stranded);
    if (this.#isExhausted) return [];
    const trials = [...inPlace, ...moved];
    const found = fitting(trials);
    if (found.length > 0 || !isSyntax) return found;
    // A second syntax error fails every edit, so the text above it is searched alone.
    const errors = trials.flatMap(({ after }) =>
      after.misfits.filter(({ code }) => code === 'syntax'),
    );
    const end = Math.max(...errors.map(({ at }) => at)) - 1;
    if (end <= misfit.at + 1 || end >= before.lines.length) return [];
    return this.#repairs({ ...before, lines: before.lines.slice(0, end) }, misfit);
  }

  /** A syntax error that no edit repairs often follows from a misplaced field above it, which it hides. */
  #above({ lines }: Reading, { code, at, message }: Misfit): Mistake | undefined {
    if (code !== 'syntax' || this.#limit === 0 || this.#isExhausted) return undefined;
    const reading = read(lines.slice(0, at), this.#customKinds);
    if (reading.misfits[0]?.code !== 'unknownField') return undefined;
    const first = this.#explain(reading)[0]!;
    return { ...first, message, reportedAt: [...first.reportedAt, at + 1] };
  }

  #explain(reading: Reading): readonly Mistake[] {
    const mistakes: Mistake[] = [];
    let open = reading.misfits;
    const hasUnknown = open.some(({ code }) => code === 'unknownField');
    while (open.length > 0 && mistakes.length < MISTAKES_MAX) {
      const misfit = open[0]!;
      const trials = this.#repairs(reading, misfit);
      const ended = open.filter(
        (other) =>
          other === misfit || (trials.length > 0 && !trials.some((t) => remains(other, t))),
      );
      // A value may be invalid only until the fields that it must agree with are written.
      const isEarly = misfit.code === 'invalid' && (hasUnknown || lacksField(reading));
      if (trials.length === 1) mistakes.push(repaired(trials[0]!, ended));
      else if (!isEarly) mistakes.push(this.#above(reading, misfit) ?? unrepaired(misfit, trials));
      else if (!hasUnknown) mistakes.push({ ...unrepaired(misfit), subject: 'missing' });
      open = open.filter((other) => !ended.includes(other));
    }
    // An unmet rule usually follows from a misfit, and shows once that is repaired.
    const isReadAsMeant = mistakes.every(({ subject }) => subject === 'implausible');
    return isReadAsMeant ? [...mistakes, ...unmetMistakes(reading)] : mistakes;
  }

  /** A document that only fails validation may be unfinished, so it gets an edit only if that makes it valid. */
  #complete(reading: Reading): readonly Mistake[] {
    if (reading.unmet.length === 0) return [];
    const trials = this.#try(reading, blockCandidates(reading.lines, reading.unmet[0]!.at));
    const valid = best(
      trials.filter(
        ({ after: { hasKind, misfits, unmet, oddities } }) =>
          hasKind && misfits.length + unmet.length === 0 && oddities <= reading.oddities,
      ),
    );
    return valid.length === 1 ? [repaired(valid[0]!, reading.unmet)] : unmetMistakes(reading);
  }
}
