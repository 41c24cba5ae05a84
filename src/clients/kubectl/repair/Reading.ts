import type { Kind } from '../../../engine/api/Kind.ts';
import type { ManifestDocument } from '../../../engine/kubectl/manifest/readManifest.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import type { LineEdit, Misfit } from './Misfit.ts';
import { splitComment } from './outline.ts';
import { SchemaCheck } from './SchemaCheck.ts';

/** What the parser and the schema make of a text. */
export interface Reading extends Readonly<Pick<SchemaCheck, 'misfits' | 'unmet' | 'hasKind'>> {
  readonly lines: readonly string[];
  readonly documents: readonly ManifestDocument[];
}

/** Parses and validates the lines of a document. */
export function read(lines: readonly string[], customKinds: readonly Kind[]): Reading {
  const documents = readManifest(lines.join('\n'));
  const checks = documents.map((doc) => new SchemaCheck(doc, customKinds));
  return {
    lines,
    documents,
    misfits: checks.flatMap(({ misfits }) => misfits).sort((a, b) => a.at - b.at),
    unmet: checks.flatMap(({ unmet }) => unmet),
    hasKind: checks.every(({ hasKind }) => hasKind),
  };
}

/** Returns the syntax error of a text. */
export function syntaxError({ misfits }: Reading): Misfit | undefined {
  return misfits.find(({ code }) => code === 'syntax');
}

/** Returns whether a misfit from before some edits is the one that is found after them. */
export function isSameMisfit(old: Misfit, now: Misfit, edits: readonly LineEdit[]): boolean {
  const wordOf = ({ params }: Misfit) => params['typed'] ?? params['key'];
  if (old.code !== now.code || wordOf(old) !== wordOf(now)) return false;
  const above = edits.filter(({ at, count }) => at + count <= old.at);
  const moved = above.reduce((at, { count, lines }) => at + lines.length - count, old.at);
  const own = edits.find(({ at, count }) => at <= old.at && old.at < at + count);
  return Math.abs(now.at - moved) <= (own ? Math.abs(own.lines.length - own.count) : 0);
}

/** Counts the comments and the anchors, which are lost if a document is serialized again. */
function remarks(lines: readonly string[]): number {
  const comments = lines.filter((line) => splitComment(line)[1].includes('#'));
  return comments.length + lines.filter((line) => /(?:^|\s)&\S/.test(line)).length;
}

/** Returns whether less of a document can be read after some edits, or whether they drop what its author wrote. */
function isHarmed(before: Reading, edits: readonly LineEdit[], after: Reading): boolean {
  const [old, now] = [syntaxError(before), syntaxError(after)];
  if (now && (!old || now.at < old.at)) return true;
  if (before.hasKind && !after.hasKind) return true;
  return edits.some(
    ({ at, count, lines }) => remarks(lines) < remarks(before.lines.slice(at, at + count)),
  );
}

/** Reads edited copies of a document, until a fixed amount of work is done. */
export class Trials {
  /** One unit for each character that was parsed. */
  work = 0;
  readonly #limit: number;
  /** An edit was not tried. It might have fitted as well as any that was. */
  isExhausted = false;
  readonly customKinds: readonly Kind[];
  readonly #known: Map<string, Reading>;

  constructor(limit: number, customKinds: readonly Kind[], known = new Map<string, Reading>()) {
    this.#known = known;
    this.#limit = limit;
    this.customKinds = customKinds;
  }

  /** Runs a search with a share of the work, so that some is left if it runs out. */
  within<T>(share: number, search: (trials: Trials) => T): T {
    const part = new Trials((this.#limit - this.work) * share, this.customKinds, this.#known);
    const result = search(part);
    this.work += part.work;
    return result;
  }

  /** Counts some work, unless it would be too much. */
  affords(work: number): boolean {
    this.isExhausted ||= this.work + work > this.#limit;
    if (!this.isExhausted) this.work += work;
    return !this.isExhausted;
  }

  /** Returns the reading after edits that do not overlap, or the one `before` if the work has run out. */
  after(before: Reading, edits: readonly LineEdit[]): Reading {
    if (edits.length === 0 || this.isExhausted) return before;
    const lines = [...before.lines];
    for (const edit of edits.toSorted((a, b) => b.at - a.at))
      lines.splice(edit.at, edit.count, ...edit.lines);
    const text = lines.join('\n');
    if (!this.#known.has(text) && this.affords(text.length))
      this.#known.set(text, read(lines, this.customKinds));
    return this.#known.get(text) ?? before;
  }

  /** Returns the reading after edits, unless they do harm or could not be tried. No edit is offered without it. */
  unharmed(before: Reading, edits: readonly LineEdit[]): Reading | undefined {
    const after = this.after(before, edits);
    return after === before || isHarmed(before, edits, after) ? undefined : after;
  }
}
