import { describe, expect, it } from 'vitest';
import { ShellTestHost } from '../../../tooling/testing/ShellTestHost.ts';
import { ProcessTable } from './ProcessTable.ts';

/** Process 1 and three generations below it. */
function family() {
  const table = new ProcessTable(new ShellTestHost(['true']), undefined);
  const user = { uid: 0, gid: 0, groups: [] };
  const add = (name: string, parent: number) =>
    table.add({ argv: [name], env: {}, cwd: '/', user, fds: {}, parent, session: 1 });
  const first = add('first', 0);
  const parent = add('parent', first.pid);
  const child = add('child', parent.pid);
  return { table, first, parent, child, grandchild: add('grandchild', child.pid) };
}

describe('a process that ends', () => {
  it('leaves its children, but not theirs, to process 1', () => {
    const { table, parent, child, grandchild } = family();
    table.exit(parent, 0);
    expect(table.visible().map((p) => [p.pid, p.parent])).toEqual([
      [1, 0],
      [child.pid, 1],
      [grandchild.pid, child.pid],
    ]);
  });

  it('is reported to process 1 when its parent has ended before', () => {
    const { table, first, parent, child } = family();
    table.exit(parent, 0);
    table.exit(child, 3);
    expect(first.ended).toEqual([
      [parent.pid, 0],
      [child.pid, 3],
    ]);
  });

  it('ends all others when it is process 1', () => {
    const { table, first } = family();
    table.exit(first, 0);
    expect(table.visible()).toEqual([]);
  });
});
