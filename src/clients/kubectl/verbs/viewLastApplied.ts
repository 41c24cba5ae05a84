import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import type { Command } from '../cli/Command.ts';
import { FILE_FLAGS, SELECT_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import { targetsOf } from '../resources/targets.ts';
import { forEachObject } from './changing.ts';

/**
 * `kubectl apply view-last-applied`; it prints no message for objects without one.
 * Models: kubectl pkg/cmd/apply/apply_view_last_applied.go
 */
export const VIEW_LAST_APPLIED: Command = {
  flags: {
    ...SELECT_FLAGS,
    ...FILE_FLAGS,
    output: { type: 'string', short: 'o', initial: 'yaml' },
  },
  run: async (c) => {
    const output = c.flags.text('output');
    if (output !== 'yaml' && output !== 'json') {
      throw new KubectlError(
        `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`,
      );
    }
    await forEachObject(c, targetsOf(c, c.args, {}), ({ object }) => {
      const text = object.metadata?.annotations?.[LAST_APPLIED];
      const applied = JSON.parse(text ?? 'null') as unknown;
      const json = output === 'json';
      if (applied !== null) {
        c.env.out(json ? `${JSON.stringify(applied, undefined, 2)}\n` : goYaml(applied));
      }
      return Promise.resolve();
    });
  },
};
