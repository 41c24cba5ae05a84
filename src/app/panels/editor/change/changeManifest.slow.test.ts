import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { inOwnOrder } from '../../../../clients/kubectl/apply/editManifest.ts';
import { annotated } from '../../../../engine/kubectl/apply/lastApplied.ts';
import type { FieldEdit } from '../../../../protocol/problems.ts';
import { chooseNamespace } from '../../../base/stores/contextStore.ts';
import { closeFile, setVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { changeManifest } from './changeManifest.ts';
import { fileWith, objectIn } from './findObject.ts';

const CPU = ['spec', 'template', 'spec', 'containers', 0, 'resources', 'requests', 'cpu'];

const ARGS_PATH = [...CPU.slice(0, 5), 'args'];
const ARGS = ['one', 'two'];
const SET_CPU: FieldEdit = { op: 'set', path: CPU, value: '2m' };

const workload = fc.record({
  kind: fc.constantFrom('Deployment', 'StatefulSet'),
  name: fc.constantFrom('web', 'web-api', 'web-0'),
  namespace: fc.constantFrom('', 'default', 'dev'),
  style: fc.constantFrom('block', 'wide', 'flow', 'json'),
  file: fc.nat(2),
});
type Workload = typeof workload extends fc.Arbitrary<infer Value> ? Value : never;

const layout = fc.record({ isList: fc.boolean(), lineEnd: fc.constantFrom('\n', '\r\n') });

function documentOf(
  { kind, name, namespace, style }: Omit<Workload, 'file'>,
  cpu: string,
  args: readonly string[] = ARGS,
): string {
  if (style === 'json' || style === 'flow') {
    const spec = {
      template: {
        spec: {
          containers: [
            { name, ...(args.length > 0 && { args }), resources: { requests: { cpu } } },
          ],
        },
      },
    };
    const metadata = { name, ...(namespace && { namespace }) };
    const json = JSON.stringify({ apiVersion: 'apps/v1', kind, metadata, spec }, null, 1);
    return style === 'json' ? json : json.replaceAll('"', '').replace(/\n */g, ' ');
  }
  const items = args.map((word) => `\n        - ${word}`).join('');
  const block = `apiVersion: apps/v1 # cpu: 16m, 웹
kind: ${kind}
metadata:
  name: &name ${name}
  ${namespace ? `namespace: ${namespace}` : '# namespace: dev'}

spec:
  template:
    spec:
      containers:
      -
        name: *name${items && `\n        args:${items}`}
        resources:
          requests:
            cpu:   '${cpu}'  # too much`;
  return style === 'wide' ? block.replace(/^ +/gm, '$&$&') : block;
}

function listOf(documents: readonly string[]): string {
  const items = documents.map((text) => `- ${text.replaceAll('\n', '\n  ')}\n`);
  return `apiVersion: v1\nkind: List\nitems:\n${items.join('')}`;
}

function open(texts: readonly string[], active = 0): void {
  const files = texts.map((text, id) => ({ id, name: `${id}.yaml`, text }));
  useEditor.setState({ files, active, verdicts: {}, lit: [] });
}

const texts = (): readonly string[] => useEditor.getState().files.map(({ text }) => text);
const fix = (object: string, edit: FieldEdit = SET_CPU) =>
  changeManifest(fileWith(object)!, [{ object, edits: [edit] }]);

beforeEach(() => chooseNamespace('default'));

it.each<[string, FieldEdit, string, readonly string[]]>([
  ['sets a value', SET_CPU, '2m', ARGS],
  ['appends an item', { op: 'append', path: ARGS_PATH, value: 'three' }, '16m', [...ARGS, 'three']],
  ['removes the first item', { op: 'remove', path: [...ARGS_PATH, 0] }, '16m', ['two']],
  ['removes the last item', { op: 'remove', path: [...ARGS_PATH, 1] }, '16m', ['one']],
  ['removes a field', { op: 'remove', path: ARGS_PATH }, '16m', []],
])('%s only in its own object, in random files with repeated names', (_, edit, cpu, args) => {
  const cases = fc.record({
    workloads: fc.array(workload, { minLength: 2, maxLength: 8 }),
    layouts: fc.tuple(layout, layout, layout),
    context: fc.constantFrom('default', 'dev'),
    active: fc.nat(2),
  });
  const property = fc.property(cases, ({ workloads, layouts, context, active }) => {
    const keyOf = (one: Workload): string => `${one.kind}/${one.namespace || context}/${one.name}`;
    const filesWith = (fixed?: Workload): readonly string[] =>
      layouts.map(({ isList, lineEnd }, file) => {
        const documents = workloads
          .filter((one) => one.file === file)
          .map((one) => (one === fixed ? documentOf(one, cpu, args) : documentOf(one, '16m')));
        return (isList ? listOf(documents) : documents.join('\n---\n')).replaceAll('\n', lineEnd);
      });
    const key = keyOf(workloads[workloads.length >> 1]!);
    // The active file is preferred. Within a file the last copy counts, as in an Apply.
    const [meant] = [active, 0, 1, 2].flatMap(
      (file) => workloads.findLast((one) => one.file === file && keyOf(one) === key) ?? [],
    );
    chooseNamespace(context);
    open(filesWith(), active);
    fix(key, edit);
    expect(texts()).toEqual(filesWith(meant));
    const lines = texts()[meant!.file]!.split('\n');
    const old = filesWith()[meant!.file]!.split('\n');
    const line = lines.findIndex((text, index) => text !== old[index]) + 1;
    const { active: shown, lit } = useEditor.getState();
    expect(shown).toBe(meant!.file);
    // Removed lines are marked at the line above, and JSON needs a comma before a new item.
    const beside = { set: [line], append: [line, line + 1], remove: [line - 1] };
    expect([[line], beside[edit.op]]).toContainEqual(lit);
  });
  fc.assert(property, { numRuns: 200, seed: 1 });
});

const WEB = 'Deployment/default/web';
const web = (cpu: string, namespace: Workload['namespace'] = ''): string =>
  documentOf({ kind: 'Deployment', name: 'web', namespace, style: 'block' }, cpu);
const storedFrom = (text: string, key = WEB) => annotated(objectIn(text, key)!.info.object);

it.each([WEB, 'Deployment/dev/web'])(
  'leaves alone an object that shares an anchor with %s',
  (key) => {
    const first = web('16m').replace('\nspec:', '\nspec: &spec');
    open([listOf([first, web('16m', 'dev').replace(/\nspec:.*/s, '\nspec: *spec')])]);
    const { text } = fix(key)!;
    const hasFix = (one: string): boolean =>
      JSON.stringify(objectIn(text, one)!.info.object).includes('2m');
    expect([WEB, 'Deployment/dev/web'].filter(hasFix)).toEqual([key]);
    expect(text).toContain('# too much');
  },
);

it('follows a container that the file has at another position', () => {
  const edits = [{ op: 'remove', path: [0, 'image'] }] as const;
  const stored = [{ name: 'app' }, { name: 'proxy' }];
  expect(inOwnOrder(edits, stored, stored.toReversed())).toMatchObject([{ path: [1, 'image'] }]);
  expect(inOwnOrder(edits, stored, stored.slice(1))).toBeUndefined();
});

describe('the file of an object', () => {
  it('keeps the namespace of its Apply when the context changes', () => {
    open([web('1')]);
    setVerdicts(0, [{ ok: true, line: 1, message: '', object: 'Deployment/dev/web' }]);
    expect(fileWith('Deployment/dev/web')?.id).toBe(0);
    expect(fileWith(WEB)).toBeUndefined();
  });

  it('keeps that namespace for all its objects after a fix has applied only one', () => {
    open([`${web('1')}\n---\n${web('1').replace('web', 'shop')}`]);
    setVerdicts(0, [{ ok: true, line: 1, message: '', object: 'Deployment/dev/shop' }]);
    expect(fileWith(WEB)).toBeUndefined();
    expect(fileWith('Deployment/dev/web')?.id).toBe(0);
  });

  it('names no namespace only if the object was applied from it, as with -n', () => {
    const key = 'Deployment/dev/web';
    open([web('1')]);
    expect(fileWith(key, storedFrom(web('2'), key))).toBeUndefined();
    expect(fileWith(key, storedFrom(web('1'), key))?.id).toBe(0);
  });

  it('is a closed one only if the object was applied from it', () => {
    open(['', web('1')]);
    closeFile(1);
    expect(fileWith(WEB, storedFrom(web('2')))).toBeUndefined();
    expect(fileWith(WEB, storedFrom(web('1')))?.id).toBe(1);
  });

  it('is the applied one among 2,000 files, of which every twentieth has that object', () => {
    const all = Array.from({ length: 2000 }, (_, index) => web(`${index}m`));
    open(all.map((text, index) => (index % 20 === 0 ? text : text.replace('web', 'shop'))));
    expect(fileWith(WEB, storedFrom(web('1980m')))?.id).toBe(1980);
  });
});
