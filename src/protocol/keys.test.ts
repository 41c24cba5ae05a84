import { expect, it } from 'vitest';
import { parseKey } from './keys.ts';

it.each([
  ['Pod/default/web', 'Pod', 'default', 'web', 'default/web'],
  ['Node/worker-1', 'Node', '', 'worker-1', 'worker-1'],
  ['', '', '', '', ''],
])('parses the key "%s"', (key, kind, namespace, name, fullName) => {
  expect(parseKey(key)).toEqual({ kind, namespace, name, fullName });
});
