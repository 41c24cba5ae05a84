import { equalJson } from '../../../engine/go/json/jsonValue.ts';
import { literalCandidate, nearbyCandidates, separation, wordCandidates } from './candidates.ts';
import { interruptions } from './interruptions.ts';
import { joined, layoutEdits } from './layoutEdits.ts';
import { hasKnownFields, likelyLayouts } from './likelyLayouts.ts';
import type { Candidate, Misfit } from './Misfit.ts';
import { blockEnd, indentOf, lineLabel, neighbor, shifted } from './outline.ts';
import type { Entry } from './readEntries.ts';
import { readEntries } from './readEntries.ts';
import type { Reading, Trials } from './Reading.ts';
import { syntaxError } from './Reading.ts';

/** The changes to the indentation and the punctuation of a document. */
interface StructureRepairs {
  /** The edits that each likely repair makes. */
  readonly certain: readonly Candidate[];
  /** The first edit in which each of them differs from the others. */
  readonly rivals: readonly Candidate[];
  /** All edits of the likeliest. */
  readonly edits: readonly Candidate[];
}

interface Plan {
  readonly cost: number;
  readonly edits: readonly Candidate[];
}

/** A text with each word replaced that has one replacement, and what is still wrong with it. */
interface Judged {
  readonly reading: Reading;
  /** Counts what keeps the API server from reading the text. */
  readonly unread: number;
  /** Weighs the other faults. Any of the `unread` may hide them. */
  readonly faults: number;
}

interface Scored extends Plan, Judged {
  readonly total: number;
}

const NONE: StructureRepairs = { certain: [], rivals: [], edits: [] };

const FAULTS = { word: 0.2, duplicate: 1, other: 1.5 } as const;

/** A syntax error or a lost `kind` counts as more than all the misfits that it could hide. */
const HIDDEN = 100;

/** Plans whose costs are closer than this are equally likely. */
const TIE = 0.25;

/** Costs count from the cheapest layout, which wins if it does as well as an edit within braces. */
const NEARBY_COST = 0.3;

const PLANS_MAX = 12;
const MISFITS_MAX = 5;

/** Reading a line and writing it in each layout takes about as long as parsing this many characters. */
const LINE_WORK = 30;

const OF_STRUCTURE = /^(?:unknownField|duplicate|needs(?:Map|Fields|List|String))$/;

/** A wrong word hides the fields below it and the errors of validation, so words are corrected first. */
function judged(trials: Trials, first: Reading): Judged {
  let [reading, faults] = [first, 0];
  for (let round = 0; round < 2; round++) {
    const { lines, misfits } = reading;
    const words = misfits
      .filter(({ at, word }, i) => word?.replacements.length === 1 && misfits[i - 1]?.at !== at)
      .flatMap((misfit) => wordCandidates(lines, misfit));
    faults += words.length * FAULTS.word;
    reading = trials.after(reading, words);
  }
  const { lines, misfits, unmet, hasKind } = reading;
  const error = syntaxError(reading);
  // A syntax error counts for less the more lines can be read above it.
  if (error) return { reading, unread: 2 * HIDDEN + lines.length - error.at, faults: 0 };
  const [duplicates = 0, invalid = 0] = ['duplicate', 'invalid'].map(
    (sort) => misfits.filter(({ code }) => code === sort).length,
  );
  return {
    reading,
    unread: misfits.length - duplicates - invalid + (hasKind ? 0 : HIDDEN),
    faults: faults + duplicates * FAULTS.duplicate + (invalid + unmet.length) * FAULTS.other,
  };
}

const isWorse = (a: Judged, b: Judged): boolean => (a.unread - b.unread || a.faults - b.faults) > 0;

const isValid = ({ reading: { misfits, unmet } }: Judged): boolean =>
  misfits.length + unmet.length === 0;

/** Returns whether edits have put a line where it does not fit. Those below a misfit were out of sight. */
function misplaces(before: Reading, after: Reading): boolean {
  if (syntaxError(before) || !before.hasKind) return false;
  const { lines, misfits } = before;
  // Another block may allow a value that its field does not, but it means something else there.
  const isEvaded = ({ code, params: { typed = '' } }: Misfit): boolean =>
    code === 'notOneOf' &&
    /^\w+$/.test(typed) &&
    after.misfits.every(({ params }) => params['typed'] !== typed);
  if (misfits.some(isEvaded)) return true;
  const hidden = misfits
    .flatMap(({ at }) => lines.slice(at + 1, blockEnd(lines, at)))
    .map(lineLabel);
  return after.misfits.some(({ code, at, word }) => {
    const label = lineLabel(after.lines[at] ?? '');
    const isOld = misfits.some((old) => old.code === code && lineLabel(lines[old.at]!) === label);
    return OF_STRUCTURE.test(code) && !word && !isOld && !hidden.includes(label);
  });
}

function plansFor(trials: Trials, before: Reading, entries: readonly Entry[]): readonly Plan[] {
  const { lines, misfits, unmet } = before;
  const errorLines = [...misfits, ...unmet].map(({ at }) => at);
  const layouts = likelyLayouts(trials, entries, errorLines).slice(0, PLANS_MAX);
  const nearby = misfits.slice(0, MISFITS_MAX).flatMap((one) => [...nearbyCandidates(lines, one)]);
  const literal = syntaxError(before)
    ? entries.flatMap((one) => literalCandidate(lines, one) ?? [])
    : [];
  const lifts = interruptions(
    lines,
    entries,
    misfits.slice(0, MISFITS_MAX).map(({ at }) => at),
  );
  // A field that its kind has in that very column is no key of a map, although a map would take it.
  const alignedCost = hasKnownFields(entries, trials.customKinds) ? -NEARBY_COST : NEARBY_COST;
  const least = layouts[0]?.cost ?? 0;
  // A field that is missing has left its block, or was just behind it.
  const isAtRule = ({ at, count }: Candidate): boolean =>
    unmet.some(
      (rule) => at + count >= rule.at && neighbor(lines, at, -1) < blockEnd(lines, rule.at),
    );
  return [
    ...layouts.map((layout) => ({ cost: layout.cost - least, edits: layoutEdits(lines, layout) })),
    ...[...nearby, ...literal].map((edit) => ({ cost: NEARBY_COST, edits: [edit] })),
    ...lifts.map(({ edit, isAligned }) => ({
      cost: isAligned ? alignedCost : NEARBY_COST,
      edits: [edit],
    })),
  ]
    .filter(({ edits }) => misfits.length > 0 || (edits.length > 0 && edits.every(isAtRule)))
    .sort((a, b) => a.cost - b.cost);
}

const isSameEdit = (a: Candidate, b: Candidate): boolean =>
  a.at === b.at && equalJson(a.lines, b.lines);

const objectsOf = ({ reading }: Judged) =>
  reading.documents.map(({ value, text }) => value ?? text);
const wordsOf = ({ reading }: Judged) =>
  reading.misfits.map(({ code, params }: Misfit) => [code, params['typed'] ?? params['key'] ?? '']);

/** Returns the plan that leaves the fewest faults for its cost, and any that ends the same misfits as well in another way. */
function bestPlans(trials: Trials, before: Reading, plans: readonly Plan[]) {
  const scored: Scored[] = [];
  let least = Infinity;
  for (const plan of plans) {
    if (plan.cost > least + TIE || trials.isExhausted) break;
    const after = trials.after(before, plan.edits);
    const [first] = plan.edits;
    const isLiftedInVain =
      first?.code === 'interrupts' && after.misfits.some(({ at }) => at === first.at);
    if (isLiftedInVain || misplaces(before, after)) continue;
    const result = judged(trials, after);
    const total = plan.cost + result.unread * FAULTS.other + result.faults;
    scored.push({ ...plan, ...result, total });
    least = Math.min(least, total);
  }
  // The other faults can be compared only between texts of which as much is read.
  const [likeliest] = scored.toSorted((a, b) => a.total - a.faults - (b.total - b.faults));
  const [best, ...others] = scored
    .filter(({ unread }) => unread === likeliest!.unread)
    .sort((a, b) => a.total - b.total);
  const isRival = (one: Scored): boolean =>
    one.total <= best!.total + TIE &&
    equalJson(wordsOf(one), wordsOf(best!)) &&
    !equalJson(objectsOf(one), objectsOf(best!));
  return best ? [best, ...others.filter(isRival)] : [];
}

/** Returns the rest of an edit whose rivals differ only in one key that they add, such as `requests` or `limits`. */
function commonPart([first, ...others]: readonly Candidate[]): Candidate | undefined {
  if (!first || others.length === 0) return undefined;
  const { at, count, lines, params } = first;
  const open = lines.findIndex((line, i) => line !== others[0]!.lines[i]);
  const isAlike = (other: Candidate): boolean =>
    other.at === at &&
    other.count === count &&
    equalJson(other.params, params) &&
    equalJson(other.lines.toSpliced(open, 1), lines.toSpliced(open, 1));
  if (open < 0 || !/^ *\w+:$/.test(lines[open]!) || !others.every(isAlike)) return undefined;
  const block = lines.slice(open + 1, blockEnd(lines, open));
  const by = indentOf(lines[open]!) - indentOf(block[0] ?? '');
  const rest = lines.toSpliced(open, block.length + 1, ...shifted(block, by));
  const addsOneLevel = first.code === 'wrap' && rest.length === count + 1;
  const also = first.also?.filter(({ code }, i) => !(addsOneLevel && i === 0 && code === 'again'));
  return { ...first, also, lines: rest };
}

/** Finds the edits of indentation and punctuation that bring a document nearest to valid. */
export function structureRepairs(trials: Trials, before: Reading): StructureRepairs {
  const isOfWords =
    before.misfits.length > 0 &&
    before.misfits.every(({ code, word }) => word && code !== 'needsList');
  if (isOfWords && isValid(judged(trials, before))) return NONE;
  if (!trials.affords(before.lines.length * LINE_WORK)) return NONE;
  const entries = readEntries(trials, before.lines);
  if (trials.isExhausted) return NONE;
  const separator = before.misfits.length > 0 && separation(before.lines, entries);
  if (separator && trials.unharmed(before, [separator]))
    return { certain: [separator], rivals: [], edits: [separator] };
  const [best, ...others] = bestPlans(trials, before, plansFor(trials, before, entries));
  if (!best || best.edits.length === 0) return NONE;
  // A document that only fails validation may be unfinished, so it gets an edit only if that makes it valid.
  if (before.misfits.length === 0 && !isValid(best)) return NONE;
  const after = (edits: readonly Candidate[]) => judged(trials, trials.after(before, edits));
  // What is valid as it is written stays, however unusual it is.
  const edits = best.edits.reduce((kept, edit) => {
    if (trials.isExhausted) return kept;
    const without = kept.filter((one) => one !== edit);
    return isWorse(after(without), best) ? kept : without;
  }, best.edits);
  if (edits.length === 0 || trials.isExhausted) return NONE;
  const plans = [edits, ...others.map((other) => other.edits)];
  const isShared = (edit: Candidate) =>
    plans.every((plan) => plan.some((one) => isSameEdit(one, edit)));
  const rivals = plans.flatMap((plan) => plan.find((edit) => !isShared(edit)) ?? []);
  const isHarmless = (some: readonly Candidate[]): boolean =>
    trials.unharmed(before, some) !== undefined &&
    (syntaxError(before) !== undefined || !isWorse(after(some), after([])));
  const shared = edits.filter(isShared);
  const alone = shared.filter((edit) => isHarmless([edit]));
  const needsAll = alone.length < shared.length && isHarmless(shared);
  const certain = needsAll ? [joined(before.lines, shared)] : alone;
  const common = commonPart(rivals);
  const agreed = common ? [...certain, common].sort((a, b) => a.at - b.at) : [];
  // The misfits that it leaves were hidden below those that it ends.
  const isAgreed =
    common &&
    !syntaxError(before) &&
    agreed.every((edit) => trials.unharmed(before, [edit])) &&
    !misplaces(before, trials.after(before, agreed));
  if (trials.isExhausted) return NONE;
  return isAgreed ? { certain: agreed, rivals: [], edits: agreed } : { certain, rivals, edits };
}
