import { describe, expect, it } from 'vitest';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { manifestAdvice } from '../../../help/errors/manifestAdvice.ts';
import { inListStyle, untoldMoves } from '../../../tooling/testing/followHint.ts';
import { findMistakes } from './findMistakes.ts';
import { Trials, read } from './Reading.ts';
import { repairedText } from './repairedText.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop, labels: { team: a } }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
      - name: web
        image: nginx
        args: [serve]
        envFrom: [configMapRef: { name: settings }, secretRef: { name: login }]
        ports: [{ containerPort: 80, protocol: TCP }]
        resources: { limits: { memory: 128Mi } }
        volumeMounts: [{ name: data, mountPath: "/data" }]
      volumes: [{ name: data, emptyDir: {} }]
      tolerations: [{ key: role, operator: Exists }]
`;

const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  rules:
  - http:
      paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }]
`;

type Slip = readonly [code: string, right: string | RegExp, wrong: string];

/** These are at different lines, so one file can have any of them together. */
const SEPARATE: readonly Slip[] = [
  ['margin', 'apiVersion:', ' apiVersion:'],
  ['spaceAfterDash', '- name: web', '-name: web'],
  ['addColon', 'args:', 'args'],
  ['nest', / {2}(name: (?:settings|login))/g, '$1'],
  ['addDash', '- containerPort', '  containerPort'],
  ['unit', '128Mi', '128mb'],
  ['close', '"/data"', '"/data'],
  ['removeDash', 'emptyDir', '- emptyDir'],
  ['twoDashes', '- key', '- - key'],
];

const OTHERS: readonly Slip[] = [
  ['align', 'image:', '  image:'],
  ['spaceAfterColon', 'image: ', 'image:'],
  ['twoDashes', /- (key.*\n)/, '- - $1  '],
  ['slip', 'protocol', 'protocl'],
  ['hangul', 'image', 'ㅑㅡㅁㅎㄷ'],
  ['unquote', ': 80', ': "80"'],
  ['brackets', /\n +- serve/, ' serve'],
  ['apiVersion', 'apps/v1', 'v1'],
  ['wrap', /matchLabels:\n {2} +/, ''],
  ['unwrap', /( +)(memory)/, '$1values:\n$1  $2'],
  ['noSelector', / {2}selector:\n.*\n.*\n/, ''],
  ['unmatched', /(?<= labels:\n +app: )web/, 'wbe'],
  ['noVolume', 'name: data', 'name: dta'],
  ['interrupts', /(.*namespace.*\n)(.*\n)/, '$2$1'],
  ['interrupts', /( {2}selector:\n.*\n.*\n)(.*\n.*\n)/, '$2$1'],
  ['interrupts', /( +volumes:\n)(.*\n.*\n)( +tolerations:.*)/s, '$1$3$2'],
];

const OF_INGRESS: readonly Slip[] = [
  ['noPathType', / +pathType.*\n/, ''],
  ['barePort', /\n +number:/, ''],
  ['oldBackend', /( +)service:\n.*/s, '$1serviceName: web\n$1servicePort: 80\n'],
];

const objects = (text: string) => readManifest(text).map(({ value }) => value);
const mistakesIn = (text: string) => findMistakes(text).mistakes;

/** Takes the first repair until none is left. Each must be what its hint says, and keep the text readable. */
function repaired(text: string): string {
  const offered = mistakesIn(text).filter(({ edit }) => edit);
  for (const mistake of offered) {
    expect(untoldMoves(text, mistake), text).toEqual([]);
    if (!objects(text).includes(undefined))
      expect(objects(repairedText(text, mistake)), text).not.toContain(undefined);
  }
  return offered[0] ? repaired(repairedText(text, offered[0])) : text;
}

describe.each([true, false])('[KC91] with lists indented: %s', (isIndented) => {
  const web = inListStyle(WEB, isIndented);
  const ingress = inListStyle(INGRESS, isIndented);

  it.each([...SEPARATE, ...OTHERS, ...OF_INGRESS])('repairs %s at %s', (code, right, wrong) => {
    const correct = OF_INGRESS.some(([own]) => own === code) ? ingress : web;
    const text = correct.replace(right, wrong);
    expect(mistakesIn(text)[0]?.code, text).toBe(code);
    expect(objects(repaired(text))).toEqual(objects(correct));
  });

  it.each([2, 3, 4])('repairs %i different slips in one object', (count) => {
    for (let i = 0; i + count <= SEPARATE.length; i++) {
      const slips = SEPARATE.slice(i, i + count);
      const text = slips.reduce((all, [, right, wrong]) => all.replace(right, wrong), web);
      expect(objects(repaired(text)), text).toEqual(objects(web));
    }
  });

  it('separates two objects', () => {
    for (const line of ['', '--\n'])
      expect(repaired(web + line + ingress)).toBe(`${web}---\n${ingress}`);
  });

  it('moves the lines that the server names, and not the list around them', () => {
    const text = web.replace(/ {2}(name: (?:settings|login))/g, '$1');
    expect(mistakesIn(text).map((one) => manifestAdvice(one).en)).toEqual(
      ['configMapRef', 'secretRef'].map(
        (key) => `Move “name” 2 spaces to the right so that it belongs to “${key}”.`,
      ),
    );
  });

  it('gives no part of a long series of moves', () => {
    const fields = [
      'image: nginx',
      'tty: true',
      'stdin: true',
      'stdinOnce: true',
      'workingDir: /a',
    ];
    const [correct, text] = [0, 1].map((step) =>
      web.replace(/( +)image: nginx\n/, (_, lead: string) =>
        fields
          .map((field, i) => `${lead}${' '.repeat(i === 0 ? 0 : step * (i + 2))}${field}\n`)
          .join(''),
      ),
    ) as [string, string];
    expect(mistakesIn(text)).toMatchObject([{ code: 'reindent' }]);
    expect(objects(repaired(text))).toEqual(objects(correct));
  });

  it('calls a template without containers an excerpt, and adds no selector to it', () => {
    const part = web.replace(/ {2}selector:\n.*\n.*\n/, '').replace(/ {4}spec:.*/s, '');
    const line = part.split('\n').length;
    expect(mistakesIn(`${part}    # ... rest of your deployment\n`)).toMatchObject([
      { code: 'excerpt', line },
    ]);
    expect(mistakesIn(web.slice(web.indexOf('      containers')))).toMatchObject([
      { code: 'excerpt', line: 1 },
    ]);
    expect(mistakesIn(part)[0]!.code).toBe('noSelector');
    expect(mistakesIn(`${web}# ...\n`)).toEqual([]);
  });
});

it('[KC91] rejects an edit after which less can be read, or that it had no time to try', () => {
  const lines = ['apiVersion: v1', 'kind: Secret', 'metadata:', '  name: a # mine', 'type: a'];
  const isOffered = (typed: readonly string[], at: number, line: string, limit = 1000) =>
    new Trials(limit, []).unharmed(read(typed, []), [{ at, count: 1, lines: [line] }]) !==
    undefined;
  expect(isOffered(lines, 4, 'type: b')).toBe(true);
  expect(isOffered(lines, 4, 'type: b', 0)).toBe(false);
  expect(isOffered(lines, 4, ' type: a')).toBe(false);
  expect(isOffered(lines, 1, 'sort: Secret')).toBe(false);
  expect(isOffered(lines, 3, '  name: b')).toBe(false);
  expect(isOffered([...lines, ' a: b'], 1, ' kind: Secret')).toBe(false);
});
