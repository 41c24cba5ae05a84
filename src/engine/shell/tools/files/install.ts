import { baseName, childPath, dirName } from '../../paths.ts';
import type { Tool } from '../../Tool.ts';
import { accountId } from '../accounts.ts';
import { forOperands } from '../input.ts';
import { parseOptions } from '../options.ts';
import { changedMode } from './modes.ts';

/** `install`. */
export const install: Tool = (c) => {
  const { files } = c;
  const o = parseOptions(c.args, 'd|directory D m|mode= o|owner= g|group=');
  const uid = accountId(c, 'passwd', o.value('o') ?? String(c.user.uid));
  const gid = accountId(c, 'group', o.value('g') ?? String(c.user.gid));
  const target = o.operands.at(-1) ?? '';
  return forOperands(
    c,
    o.has('d') ? o.operands : o.operands.slice(0, -1),
    "cannot install '%'",
    (name) => {
      const isFolder = o.operands.length > 2 || files.find(target)?.kind === 'directory';
      const path = o.has('d') ? name : isFolder ? childPath(target, baseName(name)) : target;
      if (o.has('D')) files.makeDirectories(dirName(path));
      if (o.has('d')) files.makeDirectories(path);
      else files.write(path, files.read(name));
      files.change(path, {
        uid,
        gid,
        mode: changedMode({ ...files.stat(path), mode: 0 }, o.value('m') ?? '755'),
      });
    },
  );
};
