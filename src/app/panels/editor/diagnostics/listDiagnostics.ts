import type { Worded } from '../../../../protocol/problems.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import type { Advice } from './advice.ts';
import type { Diagnostic } from './Diagnostic.ts';
import { adviceDiagnostic, explains, rejectionDiagnostic } from './textDiagnostics.ts';

/** How much may be said before Apply: everything, or only syntax and field names, with or without repairs. */
export type Help = 'all' | 'form' | 'bare';

interface AdvisedFile {
  readonly name: string;
  readonly text: string;
  readonly advice: readonly Advice[];
}

/** All that is known about a file. */
export interface Sources extends AdvisedFile {
  /** The line that is being typed, or 0. */
  readonly typed: number;
  /** The files that are applied with it. Their errors are listed too. */
  readonly behind?: readonly AdvisedFile[];
  readonly rejections: readonly Rejection[];
  /** The problems and the notes that come from the cluster, and the number of all its problems. */
  readonly fromCluster: readonly Diagnostic[];
  readonly problemCount: number;
}

const ORDER: readonly Diagnostic['group'][] = ['syntax', 'rejection', 'problem', 'note'];

function isAboutForm({ code, subject = 'syntax' }: Advice): boolean {
  return code !== 'dockerNamespace' && (subject === 'syntax' || subject === 'field');
}

/** A sentence that describes an edit is a repair too. */
function withoutRepair(advice: Advice): Advice {
  const { edit, fixed: _, ...rest } = advice;
  return edit ? { ...rest, code: 'misfit', params: {}, also: [] } : rest;
}

function inFile({ repair, ...diagnostic }: Diagnostic, file: string): Diagnostic {
  return { ...diagnostic, file, repair: repair?.do === 'edit' ? { ...repair, file } : repair };
}

/** Merges all sources into the one list. Whatever a task withholds is left out here, and so in every view of it. */
export function listDiagnostics(
  sources: Sources,
  help: Help,
  language: keyof Worded,
): readonly Diagnostic[] {
  const { name, typed, rejections, fromCluster, behind = [] } = sources;
  const explained = new Set<Rejection>();
  const advise = ({ name: file, text, advice: all }: AdvisedFile) =>
    all
      .filter((advice) => help === 'all' || isAboutForm(advice))
      .map((advice) => {
        const errors = rejections.filter((one) => one.file === file && explains(advice, one, text));
        for (const error of errors) explained.add(error);
        const error = errors.find(({ line }) => line === advice.line) ?? errors[0];
        return adviceDiagnostic(
          help === 'bare' ? withoutRepair(advice) : advice,
          text,
          error,
          language,
        );
      });
  const advised = [
    ...advise(sources),
    ...behind.flatMap((other) =>
      advise(other)
        .filter(({ group }) => group !== 'note')
        .map((one) => inFile(one, other.name)),
    ),
  ];
  const rejected = rejections
    .filter((error) => !explained.has(error))
    .map((error) => ({
      ...rejectionDiagnostic(error, language),
      file: error.file === name ? undefined : error.file,
      ...(help === 'bare' && { sentence: '', repair: undefined }),
    }));
  const others = help === 'all' ? fromCluster : [];
  const troubled = new Set(
    others.flatMap(({ group, line, file }) => (group === 'problem' && !file ? line : [])),
  );
  let last = sources.problemCount;
  return [
    ...advised,
    ...rejected,
    ...others.filter((one) => one.group !== 'note' || one.line === 0 || !troubled.has(one.line)),
  ]
    .filter(({ line, file }) => typed === 0 || line !== typed || file !== undefined)
    .sort(
      (a, b) =>
        ORDER.indexOf(a.group) - ORDER.indexOf(b.group) ||
        (a.number ?? a.line) - (b.number ?? b.line),
    )
    .map((one) => (one.group === 'note' ? one : { ...one, number: one.number ?? ++last }));
}

/** Returns the index of a line's diagnostic, or -1. A problem yields to a syntax error, because it is about an earlier text. */
export function indexAt(diagnostics: readonly Diagnostic[], line: number): number {
  const isUnreadable = diagnostics.some(({ group, file }) => group === 'syntax' && !file);
  return diagnostics.findIndex(
    (one) =>
      line > 0 && one.line === line && !one.file && !(isUnreadable && one.group === 'problem'),
  );
}
