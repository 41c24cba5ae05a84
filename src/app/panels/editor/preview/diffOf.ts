import type { AppliedObject } from '../../../../kubectl/apply/applyText.ts';
import { withoutLastApplied } from '../../../../kubectl/apply/lastApplied.ts';
import { objectYaml } from '../../../../kubectl/print/objectYaml.ts';
import type { DiffLine } from '../../../base/kit/lineDiff.ts';
import { folded, lineDiff } from '../../../base/kit/lineDiff.ts';

/** What Apply would do to one object. */
export interface DocumentDiff {
  /** `Pod/default/ubuntu`; '' when the document names no object. */
  readonly name: string;
  /** Line of the manifest where it begins. */
  readonly line: number;
  readonly kind: AppliedObject['verb'];
  /** The original error message; '' for none. */
  readonly message: string;
  readonly warnings: readonly string[];
  readonly lines: readonly DiffLine[];
  /** The Pod that it is, or that its template makes; undefined for other kinds and refusals. */
  readonly pod: object | undefined;
}

interface Templated {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly spec?: { readonly template?: { readonly metadata?: object; readonly spec?: object } };
}

function podOf(o: AppliedObject['after']): object | undefined {
  const { kind, metadata, spec } = (o ?? {}) as Templated;
  if (kind === 'Pod') return o;
  if (!spec?.template?.spec) return undefined;
  const { name, namespace } = metadata ?? {};
  const own = { ...spec.template.metadata, name: `${name}-…`, namespace };
  return { apiVersion: 'v1', kind: 'Pod', metadata: own, spec: spec.template.spec };
}

const NOISE = new Set(['resourceVersion', 'uid', 'generation', 'creationTimestamp']);

/** YAML without the status and what every write changes. */
export function readableYaml(o: AppliedObject['after']): string {
  if (!o) return '';
  const { status: _, ...rest } = withoutLastApplied(o) as typeof o & { status?: unknown };
  const own = Object.entries(rest.metadata ?? {}).filter(([k, v]) => {
    return !NOISE.has(k) && !(k === 'annotations' && Object.keys(v as object).length === 0);
  });
  return objectYaml({ ...rest, metadata: Object.fromEntries(own) });
}

function changes(r: AppliedObject): readonly DiffLine[] {
  const lines = lineDiff(readableYaml(r.before), readableYaml(r.after));
  return lines.every((l) => l.kind === 'same') ? [] : folded(lines);
}

/** Converts one document's apply result into a diff. */
export function diffOf(r: AppliedObject): DocumentDiff {
  const failed = r.verb === 'failed';
  return {
    name: r.key,
    line: r.problems[0]?.line ?? r.line,
    kind: r.verb,
    message: failed ? r.message : '',
    warnings: r.warnings,
    pod: failed ? undefined : podOf(r.after),
    lines: failed || r.verb === 'unchanged' ? [] : changes(r),
  };
}
