import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import UBUNTU from '../../../../scenarios/templates/ubuntu.yaml?raw';
import { adviceFor } from './advice.ts';

const COMMAND = '      command: ["sleep", "infinity"]';
const codes = (text: string) => adviceFor(text).map((a) => [a.code, a.line]);

describe('notes about a manifest', () => {
  it('offers a command to a shell image that has none, at its line', () => {
    expect(adviceFor(UBUNTU)).toEqual([
      {
        code: 'shell',
        line: 11,
        params: { image: 'ubuntu:20.04' },
        fixed: `${UBUNTU}${COMMAND}\n`,
        about: 'ubuntu',
      },
    ]);
  });

  it('keeps the note and the comments when every line has one', () => {
    const commented = UBUNTU.replaceAll('\n', ' # 설명: command: 없음\n');
    expect(adviceFor(commented)).toMatchObject([{ line: 11, fixed: `${commented}${COMMAND}\n` }]);
  });

  it.each([
    ['Windows line ends', UBUNTU.replaceAll('\n', '\r\n')],
    ['a later document', `kind: Namespace\n---\n# a Pod\n${UBUNTU.trimEnd()}`],
    ['flow style', 'spec: { containers: [{ image: "docker.io/library/alpine", name: a }] }'],
    ['JSON', '{"kind": "Namespace"}\n{"spec": {"containers": [{"image": "busybox"}]}}'],
    ['a template', 'spec:\n  template:\n    spec:\n      containers:\n      - image: debian\n'],
  ])('adds the command to %s', (_, text) => {
    const { fixed = '' } = adviceFor(text)[0]!;
    const last = parseAllDocuments(fixed.replace(/^\{"kind.*\n/, '')).at(-1)!;
    expect(last.errors).toEqual([]);
    expect(JSON.stringify(last.toJS())).toContain('"command":["sleep","infinity"]');
    expect(adviceFor(fixed)).toEqual([]);
  });

  it.each([
    ['a command', 'containers: [{ command: [sleep, 9], image: busybox }]'],
    ['a terminal', 'containers: [{ image: busybox, tty: true }]'],
    ['an image that serves', 'containers: [{ image: "nginx:1.27" }]'],
    ['a Pod that may complete', 'restartPolicy: Never\ncontainers: [{ image: busybox }]'],
    ['an init container', 'initContainers: [{ image: busybox }]'],
    ['text in a ConfigMap', 'data:\n  pod: |\n    containers:\n    - image: busybox\n'],
    ['a Service', 'kind: Service\n'],
    ['a list', '- 1\n- 2\n'],
  ])('has none for %s', (_, text) => expect(adviceFor(text)).toEqual([]));

  it('says that docker is no namespace, unless the file makes it', () => {
    const text = 'kind: Pod\nmetadata:\n  namespace: docker # driver\n';
    expect(codes(text)).toEqual([['dockerNamespace', 3]]);
    expect(codes(`kind: Namespace\nmetadata: { name: docker }\n---\n${text}`)).toEqual([]);
  });

  it('quotes a label that is no text, and keeps its comment', () => {
    expect(adviceFor('labels: # 레이블\n  ver: 20.04 # 버전\n')).toMatchObject([
      { code: 'notText', fixed: 'labels: # 레이블\n  ver: "20.04" # 버전\n' },
    ]);
  });
});
