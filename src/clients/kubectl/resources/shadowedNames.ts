import { shortNameMatches } from '../../../engine/api/kindNames.ts';
import type { Invocation } from '../cli/Command.ts';
import { quoted } from '../../../engine/kubectl/errors.ts';
import { everyKind } from './customKinds.ts';
import { resourceName } from '../../../engine/kubectl/typeNames.ts';

/** Warns of each short name that several resources have. Models: client-go restmapper shortcutExpander */
export function warnOfShadowed(c: Invocation, types: readonly string[]): void {
  for (const type of new Set(types)) {
    const all = shortNameMatches(everyKind(), type).map(resourceName);
    // The second API of Events is known without discovery.
    const [, ...shadowed] = new Set(
      type === 'ev' ? ['events', 'events.events.k8s.io', ...all] : all,
    );
    for (const name of shadowed)
      c.env.err(
        `Warning: short name ${quoted(type.split('.')[0]!)} could also match lower priority resource ${name}\n`,
      );
  }
}
