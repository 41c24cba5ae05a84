import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { Forwarders } from './Forwarders.ts';

const forwarders = new Forwarders([{ file: '/math.ts', names: ['double'] }]);

/** The table and the forwarder as one script. */
const SCRIPT = ['\0late:', '\0late:/math.ts']
  .map((id) => forwarders.moduleCode(id).replace(/import .*?;|export /g, ''))
  .join('');

it('names a function that is called before the second download', () => {
  expect(() => runInNewContext(`${SCRIPT} double(2)`)).toThrow(/^double was called before/);
});

it('forwards the call once the table is filled', () => {
  expect(runInNewContext(`${SCRIPT} $late[0] = (n) => 2 * n; double(2)`)).toBe(4);
});
