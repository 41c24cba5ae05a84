import { expect, it } from 'vitest';
import { Files } from '../../../engine/shell/Files.ts';
import { dirName } from '../../../engine/shell/paths.ts';
import { MemoryFiles } from '../../../engine/shell/system/MemoryFiles.ts';
import { readContext } from './buildContext.ts';

it.each([
  [[], '', []],
  [['a.txt'], '', ['/a.txt']],
  [['./src/main'], '', ['/src/main']],
  [['*.txt'], 'b*', ['/a.txt']],
  [['.'], '.*\nlib\n*.txt', ['/src/main']],
  [['lib'], 'lib\n!lib/kept', ['/lib/kept']],
])('[KC26] reads for the sources %j and the rules %j only %j', (sources, rules, expected) => {
  const files = new Files(
    new MemoryFiles(),
    { cwd: '/', user: { uid: 0, gid: 0, groups: [] }, umask: 0 },
    0,
  );
  for (const name of ['.dockerignore', 'a.txt', 'b.txt', 'src/main', 'lib/kept', 'lib/other']) {
    files.makeDirectories(dirName(`app/${name}`));
    files.write(`app/${name}`, rules);
  }
  const context = readContext(files, 'app', sources);
  expect(Object.keys(context).filter((path) => context[path]!.kind === 'file')).toEqual(expected);
});
