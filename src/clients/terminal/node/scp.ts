import { Files } from '../../../engine/shell/Files.ts';
import { readTree, writeTree } from '../../../engine/shell/fileSets.ts';
import { baseName } from '../../../engine/shell/paths.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { AsyncProgram } from '../AsyncPrograms.ts';
import type { Workstation } from '../Workstation.ts';
import { onNodeDisk } from './NodeFiles.ts';
import { connect } from './nodeTools.ts';

/** `scp [-r] [NODE:]SOURCE… [NODE:]TARGET`. */
export function scp(w: Workstation): AsyncProgram {
  return async ({ args, cwd, user, now }) => {
    const o = parseOptions(args, 'r q i= o=');
    if (o.operands.length < 2) throw new ToolError('usage: scp [-r] SOURCE… TARGET');
    const at = async <T>(word: string, action: (files: Files, path: string) => T): Promise<T> => {
      const [, node, path] = /^(?:\w+@)?([\w.-]+):(?:~\/?)?(.*)/.exec(word) ?? [];
      if (node === undefined)
        return action(new Files(w.files, { cwd, user, umask: 0o022 }, now), word);
      return onNodeDisk({ ...(await connect(w, node, true)), transport: w.transport }, (files) =>
        action(files, path || '.'),
      );
    };
    for (const source of o.operands.slice(0, -1)) {
      const { tree, name } = await at(source, (files, path) => {
        if (files.stat(path).kind === 'directory' && !o.has('r'))
          throw new ToolError(`${path}: not a regular file`);
        return { tree: readTree(files, path), name: baseName(path) };
      });
      await at(o.operands.at(-1)!, (files, path) =>
        writeTree(files, tree, { ...user, path, name }),
      );
    }
    return 0;
  };
}
