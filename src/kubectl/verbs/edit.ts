import type { Command } from '../cli/Command.ts';
import { FILE_FLAGS } from '../cli/Command.ts';
import { KubectlError, oneOrMany } from '../client/errors.ts';
import { typeAndName } from '../print/objectPrinter.ts';
import { EDIT_HEADER, editableText } from '../resources/editableText.ts';
import { readTargets, targetsOf } from '../resources/targets.ts';
import { withChangeCause } from '../cli/changeCause.ts';

/** `kubectl edit` opens its objects in the editor. Apply there saves them. */
export const EDIT: Command = {
  flags: {
    ...FILE_FLAGS,
    record: { type: 'bool' },
    output: { type: 'string', short: 'o', initial: 'yaml' },
  },
  async run(c) {
    const format = c.flags.text('output');
    if (format !== 'yaml') throw new KubectlError(`not modelled: kubectl edit -o ${format}`);
    const { found, errors } = await readTargets(c, targetsOf(c, c.args, { typeMeansAll: true }));
    if (errors.length > 0) throw oneOrMany(errors)!;
    const [first] = found;
    if (!first) throw new KubectlError('edit cancelled, no objects found');
    const name = `edit-${first.kind.kind.toLowerCase()}-${first.object.metadata?.name}.yaml`;
    const text = found
      .map((f) => EDIT_HEADER + editableText(withChangeCause(c, f.object)))
      .join('---\n');
    if (!c.env.edit?.(name, text))
      throw new KubectlError('not modelled: kubectl edit (there is no editor here: use apply)');
    for (const { object } of found)
      c.env.out(
        `${typeAndName(object)} is open in the editor: change it there, then press Apply\n`,
      );
    await c.env.pause?.();
  },
};
