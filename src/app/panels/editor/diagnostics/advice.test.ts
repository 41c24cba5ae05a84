import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { editManifest } from '../../../../clients/kubectl/apply/editManifest.ts';
import UBUNTU from '../../../../course/scenarios/templates/ubuntu.yaml?raw';
import { adviceFor, shellAdvice } from './advice.ts';

const COMMAND = '      command: ["sleep", "infinity"]';
const codes = (text: string) => adviceFor(text).map((a) => [a.code, a.line]);
const HEAD = 'apiVersion: v1\nkind: Pod\nmetadata: { name: a }\n';
const pod = (spec: string): string => `${HEAD}spec: { ${spec} }`;

function withCommand(text: string): string {
  const { object, edits } = shellAdvice(text)[0]!.change!;
  return editManifest(text, object, edits)!;
}

describe('notes about a manifest', () => {
  it('offers a command to a shell image that has none, at its line', () => {
    expect(withCommand(UBUNTU)).toBe(`${UBUNTU}${COMMAND}\n`);
    expect(shellAdvice(UBUNTU)).toMatchObject([
      {
        code: 'shell',
        line: 11,
        params: { image: 'ubuntu:20.04' },
        about: 'ubuntu',
      },
    ]);
  });

  it('keeps the note and the comments when every line has one', () => {
    const commented = UBUNTU.replaceAll('\n', ' # 설명: command: 없음\n');
    expect(shellAdvice(commented)).toMatchObject([{ line: 11 }]);
    expect(withCommand(commented)).toBe(`${commented}${COMMAND}\n`);
  });

  it.each([
    ['Windows line ends', UBUNTU.replaceAll('\n', '\r\n')],
    ['a later document', `apiVersion: v1\nkind: Namespace\n---\n# a Pod\n${UBUNTU.trimEnd()}`],
    ['flow style', pod('containers: [{ image: "docker.io/library/alpine", name: a }]')],
    [
      'JSON',
      '{"kind": "Namespace", "apiVersion": "v1"}\n{"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"image": "busybox"}]}}',
    ],
    [
      'a template',
      'apiVersion: apps/v1\nkind: Deployment\nspec:\n  template:\n    spec:\n      containers:\n      - image: debian\n',
    ],
  ])('adds the command to %s', (_, text) => {
    const fixed = withCommand(text);
    const last = parseAllDocuments(fixed.replace(/^\{"kind.*\n/, '')).at(-1)!;
    expect(last.errors).toEqual([]);
    expect(JSON.stringify(last.toJS())).toContain('"command":["sleep","infinity"]');
    expect(shellAdvice(fixed)).toEqual([]);
  });

  it.each([
    ['a command', pod('containers: [{ command: [sleep, 9], image: busybox }]')],
    ['a terminal', pod('containers: [{ image: busybox, tty: true }]')],
    ['an image that serves', pod('containers: [{ image: "nginx:1.27" }]')],
    ['a Pod that may complete', pod('restartPolicy: Never, containers: [{ image: busybox }]')],
    ['an init container', pod('initContainers: [{ image: busybox }]')],
    ['text in a ConfigMap', 'data:\n  pod: |\n    containers:\n    - image: busybox\n'],
    ['a Service', 'kind: Service\n'],
    ['an empty item of a List', 'apiVersion: v1\nkind: List\nitems:\n- '],
    ['an item without a kind', 'apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1'],
    ['a list', '- 1\n- 2\n'],
  ])('has none for %s', (_, text) => expect(shellAdvice(text)).toEqual([]));

  it('says that docker is no namespace, unless the file makes it', () => {
    const text = 'kind: Pod\nmetadata:\n  namespace: docker # driver\n';
    expect(codes(text)).toEqual([['dockerNamespace', 3]]);
    expect(codes(`kind: Namespace\nmetadata: { name: docker }\n---\n${text}`)).toEqual([]);
  });
});
