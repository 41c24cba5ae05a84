import { expect, it } from 'vitest';
import { converted, withFields } from '../../../../tooling/testing/composeCases.ts';
import { earlierEdits } from './earlierEdits.ts';
import { withVariables } from './withVariables.ts';

const COMPOSE = `${withFields('environment: [A=1, "URL=pg://u:@database/x"]')}\n  b: {image: b}`;
const BEFORE = converted(COMPOSE).manifests;
const SERVICE_B = BEFORE.slice(BEFORE.lastIndexOf('---\n'));
const URL = 'Deployment a: env.URL';
type Change = readonly [string, string];

function again(edit: Change, change: Change, notes = '') {
  const text = notes + BEFORE.replace(...edit);
  const file = {
    id: 1,
    name: 'manifests.yaml',
    text,
    converted: { from: 'c.yaml', text: notes + BEFORE },
  };
  const now = converted(COMPOSE.replace(...change));
  return { now, ...earlierEdits([file], 'c.yaml', now)! };
}

it.each<[Change, Change, string[]]>([
  [['', ''], ['A=1', 'A=2'], []],
  [['@database', '@b'], ['A=1', 'Z=0, A=2'], [URL]],
  [['@database', '@b'], ['u:@', 'u:pw@'], [URL]],
  [['@database', '@b'], ['@database', '@b'], []],
  [['kind: Deployment', 'kind: Deployment # mine'], ['A=1', 'A=2'], []],
  [[SERVICE_B, ''], ['A=1', 'A=2'], ['Service b']],
  [
    [SERVICE_B, `${SERVICE_B}---\nkind: Secret\nmetadata: {name: s}\n`],
    ['  b:', '  c: {image: c}\n  b:'],
    ['Secret s'],
  ],
])('carries edit %# over to a new conversion', (edit, change, edits) => {
  const { now, conversion, kept, lost, stays } = again(edit, change, '# c.yaml:4: a note\n');
  const withoutQuotes = (text: string) =>
    text
      .replaceAll('"', '')
      .split(/\s+|[{},]/)
      .filter(Boolean)
      .sort();
  expect([kept, lost, stays]).toEqual([edits, [], undefined]);
  expect(withoutQuotes(conversion.manifests)).toEqual(
    withoutQuotes(now.manifests.replace(...edit)),
  );
  const lines = conversion.manifests.split('\n');
  for (const { kind, line, endLine } of conversion.objects.filter((object) => object.endLine > 0))
    expect([lines[line], lines[endLine]]).toEqual([
      expect.stringContaining(kind),
      expect.stringMatching(/^(?:---)?$/),
    ]);
});

it.each<[Change, Change, string[], string]>([
  [['@database', '@b'], ['@database', '@c'], [URL], 'conflict'],
  [['example/a:1', 'example/a:2'], ['example/a', 'other'], ['Deployment a: image'], 'conflict'],
  [['image: b', 'image: c'], ['  b: {image: b}', ''], ['Deployment b'], 'conflict'],
  [['image: b', 'image: b # mine'], ['  b: {image: b}', ''], ['Deployment b'], 'conflict'],
  [['kind: Service', 'kind: ['], ['A=1', 'A=2'], [], 'unreadable'],
  [[SERVICE_B, SERVICE_B + SERVICE_B], ['A=1', 'A=2'], [], 'unreadable'],
])('keeps the file and warns if edit %# cannot be carried over', (edit, change, edits, why) => {
  const { now, conversion, lost, stays } = again(edit, change);
  expect([lost, stays]).toEqual([edits, why]);
  expect(conversion.manifests.replaceAll('"', '')).toBe(now.manifests.replaceAll('"', ''));
});

it('warns about a file whose edits are not known', () => {
  const found = (name: string, text: string) =>
    earlierEdits([{ id: 1, name, text }], 'c.yaml', converted(COMPOSE));
  const edited = BEFORE.replace('@database', '@b');
  expect(found('manifests-2.yaml', edited)).toMatchObject({
    lost: ['Deployment a'],
    stays: 'unknown',
  });
  expect([found('manifests.yaml', BEFORE), found('other.yaml', edited)]).toEqual([
    undefined,
    undefined,
  ]);
});

it.each([
  ['', 'PW=\nB=', 1, 4],
  ['B=\r\nX=1\r\n', 'B=\r\nX=1\r\nPW=', 3, 4],
  ['PW=a\nexport PW=""\nB=', 'PW=a\nexport PW=""\nB=', 2, 12],
])('finds the place of a value in %j', (old, text, line, column) => {
  expect(withVariables(old, ['PW', 'B'])).toEqual({ text, line, column });
});
