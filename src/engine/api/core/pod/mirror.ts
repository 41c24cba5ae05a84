import type { Pod } from './fields.ts';

/** The annotation with the origin of a static Pod. */
export const SOURCE = 'kubernetes.io/config.source';

/** The annotation that marks a mirror Pod. */
export const MIRROR = 'kubernetes.io/config.mirror';

/** Whether a Pod is the mirror of a manifest that a user has written. */
export function isFileMirror({ metadata }: Pod): boolean {
  const isMirror = metadata?.annotations?.[MIRROR] !== undefined;
  return (
    isMirror &&
    metadata.annotations?.[SOURCE] === 'file' &&
    metadata.labels?.['tier'] !== 'control-plane'
  );
}

/** Whether a Pod is a mirror for which the runtime has no containers. */
export function isInertMirror(p: Pod): boolean {
  return p.metadata?.annotations?.[MIRROR] !== undefined && !isFileMirror(p);
}
