import type {
  ManifestObjects,
  NamespaceRule,
} from '../../../engine/kubectl/manifest/readObjects.ts';
import { readObjects } from '../../../engine/kubectl/manifest/readObjects.ts';
import { learnedKinds } from '../resources/customKinds.ts';

/** Returns the objects of a manifest, by the kinds that the terminal has discovered. */
export function manifestObjects(
  text: string,
  source: string,
  rule: NamespaceRule,
): ManifestObjects {
  return readObjects(text, source, { ...rule, discovered: learnedKinds() });
}
