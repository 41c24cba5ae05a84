import type { EvidenceFields } from '../../../../course/lessons/lecture/evidence.ts';
import { changedLines, writtenObjects } from './changedLines.ts';
import type { Evidence, Source } from './Evidence.ts';
import { briefRows, columnsOf, commandOf, outputLines, outputRows } from './outputRows.ts';
import { yamlRows } from './yamlRows.ts';

/** The kinds of evidence, the cause before its effect. */
export const EVIDENCE_KINDS = ['yaml', 'output'] as const;

type Reference = NonNullable<EvidenceFields['output']>;

/** Returns whether an action has evidence of a kind. */
export function offers(source: Source, is: Evidence['is']): boolean {
  return is === 'output' ? source.script !== undefined : writtenObjects(source).length > 0;
}

/** Returns the newest action that matches a step's `output` or `yaml`. */
export function findSource(is: Evidence['is'], { of, at }: Reference, all: readonly Source[]) {
  return all.findLast(
    (source) =>
      (at === undefined || source.at === at) &&
      (!of || [commandOf(source), ...writtenObjects(source)].some((text) => text.includes(of))) &&
      offers(source, is),
  );
}

/** The fields that name what a picture is about. */
export interface Subject {
  readonly focus?: readonly string[] | undefined;
  readonly select?: string | undefined;
  readonly subject?: string | undefined;
}

/** Returns the cards that a step's fields refer to, each with its action. */
export function findEvidence(fields: EvidenceFields & Subject, all: readonly Source[]) {
  const keys = [fields.select, fields.subject, ...(fields.focus ?? [])];
  const names = keys.flatMap((key) => key?.split('/').at(-1) || []);
  return EVIDENCE_KINDS.flatMap((is) => {
    const reference = fields[is];
    const source = reference && findSource(is, reference, all);
    if (!source) return [];
    const rows =
      is === 'output'
        ? outputRows(source, reference)
        : yamlRows(changedLines(source, all), reference.lines);
    const brief = is === 'output' && !reference.lines ? briefRows(source, reference, names) : rows;
    const card: Evidence = {
      is,
      rows,
      brief,
      ...(reference.slide === false && { isOffSlide: true }),
    };
    return rows.length > 0 ? { card, source } : [];
  });
}

/** Throws if a step refers to an action, a line or a column that does not exist. */
export function checkEvidence(fields: EvidenceFields, all: readonly Source[]): void {
  for (const is of EVIDENCE_KINDS) {
    const reference: Reference | undefined = fields[is];
    if (!reference) continue;
    const source = findSource(is, reference, all);
    if (!source) throw new Error(`${is}: no matching action has run in this chapter`);
    const lines = is === 'output' ? outputLines(source) : changedLines(source, all);
    const beyond = reference.lines?.find((number) => number > lines.length);
    if (beyond) throw new Error(`${is}: there is no line ${beyond}; the last is ${lines.length}`);
    const columns = columnsOf(lines);
    const unknown = reference.columns?.find((name) => !columns.includes(name));
    if (unknown)
      throw new Error(
        `${is}: there is no column ${unknown}; found ${columns.join(', ') || 'no table'}`,
      );
  }
}
