import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../cli/Command.ts';
import type { FlagTable } from '../cli/flags.ts';
import { KubectlError } from '../client/errors.ts';
import { readManifest } from '../manifest/readManifest.ts';
import { patchLocally } from '../resources/patchLocally.ts';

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
