import { afterEach, beforeEach, expect, it } from 'vitest';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import {
  activeFile,
  setText,
  setVerdicts,
  useEditor,
  writeFile,
} from '../../../base/stores/editorStore.ts';
import { finishTyping, moveCaret, typeInLine } from '../text/caret.ts';
import { followText } from './followText.ts';

/** Every key checks the whole file, so a longer one would take most of the time. */
const LENGTH_MAX = 5_000;
const TEMPLATES = Object.values(
  import.meta.glob<string>('../../../../course/scenarios/templates/*.yaml', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
).filter(({ length }) => length <= LENGTH_MAX);
const POD =
  'apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec:\n  containers:\n  - name: web\n';
const MOUNT = '    image: nginx\n    volumeMounts: [{ name: data, mountPath: /data }]\n';

const clock = new HandClock();
let shown: readonly string[];
let stop: () => void;

const follow = (): (() => void) =>
  followText(
    clock,
    ({ mistakes }) => (shown = mistakes.map(({ line, code }) => `${line} ${code}`)),
  );

beforeEach(() => {
  useEditor.setState({ files: [{ id: 1, name: 'web.yaml', text: '' }], active: 1, verdicts: {} });
  finishTyping();
  stop = follow();
});
afterEach(() => stop());

function marks(): readonly string[] {
  clock.pass(100);
  return shown;
}

/** Types at the end of the file, and returns every mark that appeared on the way. */
function type(keys: string): readonly string[] {
  return keys.split('').flatMap((key) => {
    const { text } = activeFile(useEditor.getState());
    typeInLine((text + key).split('\n').length, key === '\n' ? text + key : text, key !== '\n');
    setText(1, text + key);
    return marks();
  });
}

it('[KC91] marks nothing after any key while a correct manifest is typed', () => {
  for (const text of sweep(TEMPLATES, TEMPLATES.slice(0, 6))) {
    finishTyping();
    setText(1, '');
    expect.soft([...new Set(type(text))], text).toEqual([]);
  }
}, 120_000);

it('judges a line when the caret leaves it', () => {
  expect(type(`${POD}    imgae: nginx`)).toEqual([]);
  expect(type('\n')).toEqual(['7 slip']);
});

it.each([
  ['the next document begins', () => type('---\n')],
  ['the file is applied', () => setVerdicts(1, [])],
  ['the user turns elsewhere', finishTyping],
])('asks for a missing field when %s', (_, leave) => {
  expect(type(POD)).toEqual([]);
  moveCaret(2);
  expect(marks()).toEqual([]);
  leave();
  expect(marks()).toEqual(['6 required']);
});

it('judges the last line of a file that was applied before the checks had loaded', () => {
  stop();
  type(`${POD}    imag: nginx`);
  setVerdicts(1, []);
  setVerdicts(1, [{ ok: false, line: 7, verb: 'failed', message: 'unknown field' }]);
  stop = follow();
  expect(marks()).toEqual(['7 slip']);
});

it('waits for a volume only while the caret is at the end', () => {
  expect(type(POD + MOUNT)).toEqual([]);
  moveCaret(2);
  expect(marks()).toEqual(['8 rejected']);
});

it('clears a mark as soon as an edit of another line ends it', () => {
  setText(1, `${POD}${MOUNT}  volumes:\n  - name: dat`);
  expect(marks()).toEqual(['8 noVolume']);
  expect(type('a')).toEqual([]);
});

it('asks for missing fields except in a document that the server has accepted', () => {
  const text = `${POD}---\n${POD}`;
  setText(1, text);
  setVerdicts(1, [{ ok: true, line: 1, message: '', object: 'Pod/default/web', text }]);
  expect(marks()).toEqual(['13 required']);
});

it("does not ask a kustomization's patch for missing fields", () => {
  setText(1, POD);
  writeFile('kustomization.yaml', 'resources: [db.yaml]');
  expect(marks()).toEqual(['6 required']);
  writeFile('kustomization.yaml', 'patches:\n- path: web.yaml');
  expect(marks()).toEqual([]);
});
