import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../cli/Command.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { patchLocally } from '../../../engine/kubectl/apply/patchLocally.ts';

/** Flags that patch a generated object. */
export const OVERRIDE_FLAGS: FlagTable = {
  overrides: { type: 'string' },
  'override-type': { type: 'string', initial: 'merge' },
};

/** Applies `--overrides`. Models: kubectl pkg/cmd/util/override_options.go */
export function overridden(c: Invocation, o: KubeObject): KubeObject {
  const [text, type] = [c.flags.text('overrides'), c.flags.text('override-type')];
  if (!['json', 'merge', 'strategic'].includes(type))
    throw new KubectlError(`invalid override type: ${type}`);
  return text === '' ? o : patchLocally(o, type, readManifest(text)[0]?.value);
}
