import { ACCESS } from '../../../engine/shell/Files.ts';
import { childPath } from '../../../engine/shell/paths.ts';
import type { Command } from '../cli/Command.ts';
import { VERB_NAMES } from '../cli/overview.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';

/** `kubectl plugin list`. Models: kubectl pkg/cmd/plugin */
export const PLUGIN_LIST: Command = {
  flags: { 'name-only': { type: 'bool' } },
  async run({ env: { files, listFiles, variables, out, err }, flags }) {
    const folders = new Set(variables?.['PATH']?.split(':'));
    const plugins = [...folders].flatMap((folder) =>
      (listFiles?.(folder) ?? []).flatMap((name) => {
        const path = childPath(folder, name);
        const node = name.startsWith('kubectl-') ? files?.find(path) : undefined;
        return node?.kind === 'file' ? [{ name, path, node }] : [];
      }),
    );
    if (plugins.length === 0)
      throw new KubectlError('unable to find any kubectl plugins in your PATH');
    out('The following compatible plugins are available:\n\n');
    let count = 0;
    for (const { name, path, node } of plugins) {
      out(`${flags.bool('name-only') ? name : path}\n`);
      const first = plugins.find((other) => other.name === name)!.path;
      const verb = name.split('-')[1]!;
      const warnings = [
        !files!.allows(node, ACCESS.execute) &&
          `${path} identified as a kubectl plugin, but it is not executable`,
        first !== path && `${path} is overshadowed by a similarly named plugin: ${first}`,
        VERB_NAMES.includes(verb) &&
          !name.startsWith('kubectl-create-') &&
          `${name} overwrites existing command: "kubectl ${verb}"`,
      ].filter((warning) => warning !== false);
      for (const warning of warnings) err(`  - warning: ${warning}\n`);
      count += warnings.length;
    }
    if (count > 0)
      throw new KubectlError(
        count === 1 ? 'one plugin warning was found' : `${count} plugin warnings were found`,
      );
  },
};
