import type { Kind } from '../../../engine/api/Kind.ts';
import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import { excerptAt } from '../manifest/omissions.ts';
import { wordCandidates } from './candidates.ts';
import type { Explanation } from './fieldRepairs.ts';
import { fieldRepair } from './fieldRepairs.ts';
import type { Candidate, LineEdit, Misfit, Subject, Unmet } from './Misfit.ts';
import { lineLabel } from './outline.ts';
import type { Reading } from './Reading.ts';
import { isSameMisfit, read, syntaxError, Trials } from './Reading.ts';
import { structureRepairs } from './structureRepairs.ts';

/** A mistake in a manifest: a place, one sentence, and at most one edit. */
export interface Mistake extends TextError {
  readonly subject: Subject;
  /** The line to change, from 1. */
  readonly line: number;
  /** The lines at which kubectl or the API server may report it. */
  readonly reportedAt: readonly number[];
  readonly edit?: LineEdit;
}

const MISTAKES_MAX = 5;

/** The rest of the work is kept for words and fields. */
const STRUCTURE_SHARE = 0.8;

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

/** Returns a misfit's subject, and its message unless the API server accepts it. */
function causeOf({ code, message }: Misfit): Pick<Mistake, 'subject' | 'message'> {
  const isAccepted = code === 'hangul' && message === undefined;
  const subject = isAccepted ? 'implausible' : (SUBJECTS[code] ?? 'value');
  return subject === 'implausible' || code === 'duplicate' ? { subject } : { subject, message };
}

/** Offers an edit. One that ends no misfit has been hidden by another mistake. */
function repaired(candidate: Candidate, ended: readonly Misfit[], at?: number): Mistake {
  const { code, params, also, markedAt = candidate.at, ...edit } = candidate;
  const cause = ended[0] ? causeOf(ended[0]) : ({ subject: 'syntax' } as const);
  const reportedAt = ended.map((misfit) => misfit.at + 1);
  return { ...cause, code, params, also, line: (at ?? markedAt) + 1, reportedAt, edit };
}

function unrepaired(misfit: Misfit): Mistake {
  const { code, params, also, at } = misfit;
  return { ...causeOf(misfit), code, params, also, line: at + 1, reportedAt: [at + 1] };
}

/** Says what a rule knows about a misfit, even though it has no edit to offer. */
function explained(misfit: Misfit, { sentence, at }: Explanation): Mistake {
  return { ...unrepaired(misfit), also: undefined, ...sentence, line: at + 1 };
}

/** Marks each line that one of several equally likely repairs would change, and says only what is known. */
function undecided(
  { lines }: Reading,
  rivals: readonly Candidate[],
  ended: readonly Misfit[],
): readonly Mistake[] {
  const places = [...new Set(rivals.map(({ at }) => at))];
  return places.map((at) => {
    const misfit = ended.find((one) => one.at === at);
    const mistake = { ...unrepaired(misfit ?? ended[0]!), line: at + 1 };
    const other = places.find((one) => one !== at);
    if (misfit && misfit.code !== 'syntax') return mistake;
    if (other !== undefined)
      return {
        ...mistake,
        code: 'eitherLine',
        params: { other: lineLabel(lines[other]!) },
        also: [],
      };
    const isLevel = rivals.every(({ params }) => 'by' in params);
    return { ...mistake, code: isLevel ? 'severalLevels' : 'misfit', params: {}, also: [] };
  });
}

/** Returns whether a new word ends a misfit and causes no other. It may reveal those that were out of sight. */
function fits(before: Reading, misfit: Misfit, edit: LineEdit, after: Reading): boolean {
  if (syntaxError(after)) return false;
  return after.misfits.every((now) => {
    const old = before.misfits.find((one) => isSameMisfit(one, now, [edit]));
    if (old) return old !== misfit;
    // The value of a corrected key may have a slip of its own.
    return now.at === misfit.at
      ? now.word !== undefined && now.word.start > misfit.word!.start
      : now.code !== 'duplicate';
  });
}

const lacksField = ({ unmet }: Reading): boolean =>
  unmet.some(({ subject }) => subject === 'missing');

/** Calls a document an excerpt if it looks like one and lacks a field that no edit can add. */
function asExcerpt({ lines }: Reading, mistakes: readonly Mistake[]): readonly Mistake[] {
  const lack = mistakes.find(({ code }) => ['required', 'empty', 'noKind'].includes(code));
  const at = lack ? excerptAt(lines) : -1;
  if (at < 0) return mistakes;
  const { code, params, message } = lack!;
  const reportedAt = mistakes.flatMap((one) => one.reportedAt);
  const sentence = { code: 'excerpt', params: {}, also: [{ code, params }], message } as const;
  return [{ ...sentence, subject: 'missing', line: at + 1, reportedAt }];
}

/** Returns the lines, from 1, at which a document has errors, or undefined if it cannot be parsed. */
export function faultyLines(
  lines: readonly string[],
  customKinds: readonly Kind[],
): readonly number[] | undefined {
  const reading = read(lines, customKinds);
  if (syntaxError(reading)) return undefined;
  return [...reading.misfits, ...reading.unmet].map(({ at }) => at + 1);
}

/** Finds the mistakes of one document by trying edits against the parser and the schema. */
export class RepairSearch {
  readonly mistakes: readonly Mistake[];
  /** One unit for each character that was parsed, or for as much other work. */
  readonly work: number;
  readonly #reading: Reading;
  readonly #trials: Trials;

  constructor(
    lines: readonly string[],
    limit: number,
    customKinds: readonly Kind[],
    isBeingTyped: boolean,
  ) {
    this.#reading = read(lines, customKinds);
    const { misfits, unmet } = this.#reading;
    this.#trials = new Trials(misfits.length > 0 ? limit : limit / 5, customKinds);
    // An unfinished document would be searched after each line, and mostly in vain.
    const isSearched = misfits.length > 0 || (unmet.length > 0 && !isBeingTyped);
    const { found, open } = isSearched ? this.#structure() : { found: [], open: [] };
    const mistakes = [...found, ...this.#words(open)].sort((a, b) => a.line - b.line);
    // An unmet rule usually follows from a misfit, and shows once that is repaired.
    const isReadAsMeant = mistakes.every(({ subject }) => subject === 'implausible');
    const rules = isReadAsMeant ? asExcerpt(this.#reading, this.#unmet()) : [];
    this.mistakes = [...mistakes, ...rules].slice(0, MISTAKES_MAX);
    this.work = this.#trials.work;
  }

  /** Returns the mistakes of indentation and punctuation, and the misfits that do not follow from them. */
  #structure(): { readonly found: readonly Mistake[]; readonly open: readonly Misfit[] } {
    const before = this.#reading;
    const { certain, rivals, edits } = this.#trials.within(STRUCTURE_SHARE, (trials) =>
      structureRepairs(trials, before),
    );
    const after = this.#trials.after(before, edits);
    if (certain.length + rivals.length === 0) return { found: [], open: before.misfits };
    const isEdited = ({ at }: Misfit) =>
      certain.some((edit) => edit.at <= at && at < edit.at + edit.count);
    const open = before.misfits.filter(
      (old) => !isEdited(old) && after.misfits.some((now) => isSameMisfit(old, now, edits)),
    );
    const gone = before.misfits.filter((misfit) => !open.includes(misfit));
    const ended = gone.length > 0 ? gone : before.unmet;
    const causeFor = ({ at }: Misfit) => certain.findLast((edit) => edit.at <= at) ?? certain[0];
    const found = certain.map((edit) =>
      repaired(
        edit,
        ended.filter((one) => causeFor(one) === edit),
      ),
    );
    return { found: [...found, ...undecided(before, rivals, [...ended, ...open])], open };
  }

  /** Returns the one replacement that fits a misfit's word best. */
  #word(misfit: Misfit): Candidate | undefined {
    const before = this.#reading;
    const [best, next] = wordCandidates(before.lines, misfit)
      .flatMap((edit) => {
        const after = this.#trials.unharmed(before, [edit]);
        if (!after || !fits(before, misfit, edit, after)) return [];
        return { edit, left: after.misfits.length + after.unmet.length };
      })
      .sort((a, b) => a.left - b.left);
    return best?.left === next?.left || this.#trials.isExhausted ? undefined : best!.edit;
  }

  #words(misfits: readonly Misfit[]): readonly Mistake[] {
    const before = this.#reading;
    const mistakes: Mistake[] = [];
    let open = misfits;
    const hasUnknown = before.misfits.some(({ code }) => code === 'unknownField');
    while (open.length > 0 && mistakes.length < MISTAKES_MAX) {
      const misfit = open[0]!;
      const word = this.#word(misfit);
      const repair = word ? undefined : fieldRepair(this.#trials, before, misfit);
      const edit = word ?? repair?.edit;
      const after = this.#trials.after(before, edit ? [edit] : []);
      const remains = (old: Misfit) =>
        !edit || after.misfits.some((now) => isSameMisfit(old, now, [edit]));
      const ended = open.filter((other) => other === misfit || !remains(other));
      // A value may be invalid only until the fields that it must agree with are written.
      const isEarly = misfit.code === 'invalid' && (hasUnknown || lacksField(before));
      if (edit && !remains(misfit)) mistakes.push(repaired(edit, ended, misfit.at));
      else if (repair && !edit) mistakes.push(explained(misfit, repair));
      else if (!isEarly) mistakes.push(unrepaired(misfit));
      else if (!hasUnknown) mistakes.push({ ...unrepaired(misfit), subject: 'missing' });
      open = open.filter((other) => !ended.includes(other));
    }
    return mistakes;
  }

  /** Returns the first unmet rule of each line. A missing field may be the cause of all the others. */
  #unmet(): readonly Mistake[] {
    const before = this.#reading;
    const mistakes: Mistake[] = [];
    let open: readonly Unmet[] = before.unmet;
    while (open.length > 0 && mistakes.length < MISTAKES_MAX) {
      const rule = open[0]!;
      const subject = lacksField(before) ? 'missing' : rule.subject;
      const repair = fieldRepair(this.#trials, before, rule);
      const edit = repair?.edit;
      const { misfits, unmet } = this.#trials.after(before, edit ? [edit] : []);
      const ended = open.filter((old) => !unmet.some(({ message }) => message === old.message));
      const isOffered = edit && ended.includes(rule) && misfits.length <= before.misfits.length;
      // Nothing else tells of a path's type while the caret is in the file's last path.
      const isDue = isOffered && edit.code === 'noPathType' && unmet.length === 0;
      const withoutEdit = repair && !edit ? explained(rule, repair) : unrepaired(rule);
      const mistake = isOffered ? repaired(edit, ended, repair.at) : withoutEdit;
      mistakes.push({ ...mistake, subject: isDue ? 'value' : subject });
      open = open.filter((one) => one.at !== rule.at && !(isOffered && ended.includes(one)));
    }
    return mistakes;
  }
}
