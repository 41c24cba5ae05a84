import { selectorText } from '../../../engine/api/helpers/labelSelector.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import type { Json } from '../print/read.ts';
import { labelsAt, listAt, textAt } from '../print/read.ts';
import type { Writer } from './Writer.ts';

const ANNOTATION_MAX = 140;

/** Formats a timestamp as descriptions show it: `Mon, 23 Nov 2026 21:22:20 +0000`. */
export function longTime(timestamp: string): string {
  if (timestamp === '') return 'Mon, 01 Jan 0001 00:00:00 +0000';
  return new Date(timestamp).toUTCString().replace('GMT', '+0000');
}

/** Writes labels or similar pairs, sorted, one per line. `indent` prefixes every line. */
export function writeLabels(
  w: Writer,
  title: string,
  labels: Readonly<Record<string, string>>,
  indent = '',
): void {
  const keys = Object.keys(labels).sort();
  writeLines(
    w,
    title,
    keys.map((k) => `${k}=${labels[k]!}`),
    indent,
  );
}

/** Writes a title and one value per line, or `<none>`. */
export function writeLines(w: Writer, title: string, values: readonly string[], indent = ''): void {
  const lines = values.length === 0 ? ['<none>'] : values;
  w.write(0, `${indent}${title}:\t${lines.join(`\n${indent}\t`)}\n`);
}

/** Writes annotations without the last applied manifest; long ones on lines of their own. */
export function writeAnnotations(
  w: Writer,
  title: string,
  annotations: Readonly<Record<string, string>>,
): void {
  const keys = Object.keys(annotations)
    .filter((k) => k !== LAST_APPLIED)
    .sort();
  w.write(0, `${title}:\t`);
  if (keys.length === 0) w.write(0, '<none>\n');
  keys.forEach((k, i) => {
    if (i > 0) w.write(0, '\t');
    const value = annotations[k]!.replace(/\n$/, '');
    if (value.length + k.length + 2 <= ANNOTATION_MAX && !value.includes('\n')) {
      w.write(0, `${k}: ${value}\n`);
      return;
    }
    w.write(0, `${k}:\n`);
    for (const line of value.split('\n')) w.write(0, `\t  ${shortened(line)}\n`);
  });
}

function shortened(s: string): string {
  const max = ANNOTATION_MAX - 2;
  return s.length > max ? `${s.slice(0, max)}...` : s;
}

/** Writes labels and annotations, as most descriptions have them. */
export function writeLabelsAndAnnotations(w: Writer, o: KubeObject): void {
  writeLabels(w, 'Labels', labelsAt(o, 'metadata.labels'));
  writeAnnotations(w, 'Annotations', labelsAt(o, 'metadata.annotations'));
}

/** Returns the controlling owner as `ReplicaSet/web-6d…`, or '' without one. */
export function controllerOf(o: KubeObject): string {
  const owner = listAt(o, 'metadata.ownerReferences').find((r) => r['controller'] === true);
  return owner ? `${textAt(owner, 'kind')}/${textAt(owner, 'name')}` : '';
}

/** A label selector as most descriptions show it. Models: meta/v1 FormatLabelSelector */
export function selectorOrNone(s: Json | undefined): string {
  return orNone(selectorText(s));
}

export function orNone(s: string): string {
  return s === '' ? '<none>' : s;
}

/** `True`, `False`. */
export function boolText(v: boolean): string {
  return v ? 'True' : 'False';
}

/** A list as Go's `%v` prints it. */
export function goList(values: readonly string[]): string {
  return `[${values.join(' ')}]`;
}

/** Abbreviates `ReadWriteOnce` as `RWO`. Models: kubectl pkg/util/storage GetAccessModesAsString */
export function accessModes(modes: readonly string[]): string {
  const short: Readonly<Record<string, string>> = {
    ReadWriteOnce: 'RWO',
    ReadOnlyMany: 'ROX',
    ReadWriteMany: 'RWX',
    ReadWriteOncePod: 'RWOP',
  };
  return Object.keys(short)
    .filter((m) => modes.includes(m))
    .map((m) => short[m]!)
    .join(',');
}
