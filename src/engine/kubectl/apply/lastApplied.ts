import { LAST_APPLIED } from '../../api/meta/lastApplied.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { goJson } from '../../go/json/goJson.ts';

/** Returns a manifest without the annotation. */
export function withoutLastApplied<T extends KubeObject>(manifest: T): T {
  if (manifest.metadata?.annotations === undefined) return manifest;
  const { [LAST_APPLIED]: _, ...annotations } = manifest.metadata.annotations;
  return { ...manifest, metadata: { ...manifest.metadata, annotations } };
}

/** Returns a manifest as the annotation stores it: with `annotations`, even if empty. */
export function asApplied<T extends KubeObject>(manifest: T): T {
  const { [LAST_APPLIED]: _, ...annotations } = manifest.metadata?.annotations ?? {};
  return { ...manifest, metadata: { ...manifest.metadata, annotations } };
}

/** Returns a manifest with its own text in the annotation. Models: kubectl pkg/util/apply.go */
export function annotated<T extends KubeObject>(manifest: T): T {
  const bare = asApplied(manifest);
  const annotations = { ...bare.metadata?.annotations, [LAST_APPLIED]: `${goJson(bare)}\n` };
  return { ...bare, metadata: { ...bare.metadata, annotations } };
}

/** Returns the manifest applied last; an empty one when there is none. */
export function lastApplied(live: KubeObject): Readonly<Record<string, unknown>> {
  const text = live.metadata?.annotations?.[LAST_APPLIED];
  return text === undefined || text === '' ? {} : (JSON.parse(text) as Record<string, unknown>);
}

/** Like `lastApplied`, but an annotation that a user has overwritten with other text counts as none. */
export function readableLastApplied(live: KubeObject): Readonly<Record<string, unknown>> {
  try {
    return { ...lastApplied(live) };
  } catch {
    return {};
  }
}
