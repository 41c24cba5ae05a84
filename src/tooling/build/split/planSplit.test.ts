import { expect, it } from 'vitest';
import { planSplit } from './planSplit.ts';

/** Returns the early files, each with the late functions that it imports. */
function split(files: Record<string, string>, ...called: readonly string[]) {
  const plan = planSplit({
    entry: '/entry.ts',
    read: (file) => files[file]!,
    mayCall: (_, file) => called.includes(file),
  });
  return Object.fromEntries([...plan].map(([file, late]) => [file, late.flatMap((i) => i.names)]));
}

const FILES = {
  '/entry.ts': "import {\n  type Options,\n  run as runTool,\n} from './tools/tool.ts';",
  '/tools/tool.ts':
    "import { parse } from '../parser.ts';\nexport function run() {}\nexport const NAME = 1;",
  '/parser.ts': 'export function* parse() {}',
};

it('leaves out a file whose functions are not called, with all that it imports', () => {
  expect(split(FILES, '/parser.ts')).toEqual({ '/entry.ts': ['run'] });
});

it('splits behind a file that is called', () => {
  expect(split(FILES, '/tools/tool.ts')).toEqual({ '/entry.ts': [], '/tools/tool.ts': ['parse'] });
});

it('imports a file directly everywhere once a constant has made it early', () => {
  const entry = `${FILES['/entry.ts']}\nimport { NAME } from './tools/tool.ts';`;
  expect(split({ ...FILES, '/entry.ts': entry })).toEqual(split(FILES, '/tools/tool.ts'));
});
