import { positionOf } from '../../../../kubectl/manifest/positionOf.ts';
import type { ManifestDocument } from '../../../../kubectl/manifest/readManifest.ts';
import { readManifest } from '../../../../kubectl/manifest/readManifest.ts';

/** The part of a manifest that made a Pod. */
interface MadeBy {
  readonly doc: ManifestDocument;
  /** The path prefix of the Pod's own fields: '' or `spec.template.`. */
  readonly prefix: string;
}

interface Loose {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string };
  readonly spec?: { readonly template?: unknown };
}

/** Returns the document of a text that is the Pod, or whose template made it: `web-api` before `web`. */
export function madeBy(text: string, pod: string): MadeBy | undefined {
  let best: { readonly doc: ManifestDocument; readonly name: string } | undefined;
  for (const doc of readManifest(text)) {
    const o = doc.value as Loose | undefined;
    const name = o?.metadata?.name ?? '';
    if (o?.kind === 'Pod' && name === pod) return { doc, prefix: '' };
    const longer = name.length > (best?.name.length ?? 0);
    if (o?.spec?.template && longer && pod.startsWith(`${name}-`)) best = { doc, name };
  }
  return best && { doc: best.doc, prefix: 'spec.template.' };
}

/** Returns the lines of a Pod's fields in a text; none when the Pod is not from there. */
export function linesOfFields(text: string, pod: string, fields: readonly string[]): number[] {
  const made = madeBy(text, pod);
  return made ? fields.map((field) => positionOf(made.doc, made.prefix + field).line) : [];
}

/** Line of a Pod's field in a text, or 0 when the Pod is not from there. */
export function lineOfField(text: string, pod: string, field: string): number {
  return linesOfFields(text, pod, [field])[0] ?? 0;
}
