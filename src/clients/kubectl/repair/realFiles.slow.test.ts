import { expect, it, vi } from 'vitest';
import { manifestAdvice } from '../../../help/errors/manifestAdvice.ts';
import { findMistakes, WORK_MAX } from './findMistakes.ts';
import { latinKeys } from './latinKeys.ts';
import type { Layout } from './Layout.ts';
import { LinePlacer } from './LinePlacer.ts';
import { readEntries } from './readEntries.ts';
import { Trials } from './Reading.ts';
import { repairedText } from './repairedText.ts';
import { withoutUnfinished } from './whileTyping.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  template:
    metadata:
      labels:
        app: web # mine
        tier: front
    spec:
      containers:
        - name: web
          image: nginx
          ports:
            - containerPort: 80
          resources:
            limits:
              cpu: 500m
              memory: 128Mi
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          emptyDir: {}
  selector:
    matchLabels:
      app: web
      tier: front
`;

const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
spec:
  defaultBackend:
    service:
      name: other
      port:
        name: http
  rules:
    - http:
        paths:
          - path: /api(/|$)
            backend:
              service:
                name: api
                port:
                  number: 8080
            pathType: ImplementationSpecific
          - path: / # the rest
            backend:
              service:
                name: web
                port:
                  number: 80
            pathType: Prefix
`;

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector:
    app: db
  ports:
    - port: 5432
`;

const CONFIG = `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  site.conf: |
    server {
      listen 80;
    }
`;

const mistakesIn = (text: string) => findMistakes(text).mistakes;
const said = (text: string) =>
  mistakesIn(text).map((one) => `${one.line} ${manifestAdvice(one).en}`);

/** Returns the text after each repair, when the first that is offered is taken in turn. */
function repairs(text: string): readonly string[] {
  const mistake = mistakesIn(text).find(({ edit }) => edit);
  const next = mistake && repairedText(text, mistake);
  return next ? [next, ...repairs(next)] : [];
}

/** Expects the repairs to end in a text, also with CRLF in the middle of a longer file. */
function expectRepaired(typed: string, meant: string): void {
  const inFile = (text: string) => `${SERVICE}---\n${text}---\n${SERVICE}`.replaceAll('\n', '\r\n');
  expect(repairs(typed).at(-1)).toBe(meant);
  expect(repairs(inFile(typed)).at(-1)).toBe(inFile(meant));
}

const withData = (data: string) => CONFIG.replace(/(?<=^data:\n).*/ms, data);
const withPaths = (paths: string) =>
  INGRESS.replace(/(?<=paths:\n).*/s, paths.replace(/^(?=.)/gm, ' '.repeat(10)));
const times = (count: number, text: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => text(i)).join('');

const FILES = { WEB, INGRESS, SERVICE, CONFIG };

it.each<[keyof typeof FILES, string | RegExp, string, number, string]>([
  ['CONFIG', /^(apiVersion|kind): /gm, '$1:', 1, 'Add a space after “apiVersion:”'],
  ['WEB', /(cpu|memory): /g, '$1:', 19, 'repeated just below'],
  [
    'WEB',
    '- name: web\n ',
    '-name: web\n',
    13,
    'a space after it. Move “image” on the next line 1 space to the right',
  ],
  ['WEB', 'image: ', '  image:', 14, 'as a key. Move “image” 2 spaces to the left'],
  ['WEB', '    spec:\n', '', 11, '“containers” belongs under “spec”, which is missing'],
  ['SERVICE', 'ports:\n    - ', '', 9, '“port” belongs under “ports”'],
  ['CONFIG', /^ {2}(?= {2})/gm, '', 7, 'belongs to “site.conf”'],
  ['WEB', /(?<=\n) {2}selector:.*/s, '', 5, 'needs a selector'],
  ['INGRESS', /port:\n +number:/g, 'port:', 18, 'write 8080 under “number”'],
  ['INGRESS', / +pathType.*\n/g, '', 14, 'needs a pathType'],
  ['INGRESS', 'defaultBackend', 'backend', 6, 'now called “defaultBackend”'],
  ['WEB', 'image:', 'ㅑㅡㅁㅎㄷ:', 14, '“ㅑㅡㅁㅎㄷ” is “image” typed with Korean input on'],
  ['WEB', 'containerPort', '채ㅜㅅ먀ㅜㄷ계ㅐㄳ', 16, 'is “containerPort”'],
  ['WEB', 'name: web', 'name: ㅈ듀', 4, 'is “web”'],
  ['WEB', 'nginx', 'ㅜ햐ㅜㅌ', 14, 'is “nginx”'],
  ['WEB', '128Mi', '128ㅡㅑ', 20, 'is “128Mi”'],
  ['SERVICE', '5432', '5432ㅁ', 10, 'has a Korean letter'],
  ['SERVICE', 'app: db', 'app: 유', 8, 'is “db”'],
])('restores %s from %s → %j with one repair', (file, right, wrong, line, sentence) => {
  const text = FILES[file].replace(right, wrong);
  expect(mistakesIn(text).map((one) => one.line)).toEqual([line]);
  expect(said(text)[0]).toContain(sentence);
  expect(repairs(text)).toEqual([FILES[file]]);
});

it.each<[keyof typeof FILES, string | RegExp, string, number, string]>([
  ['WEB', 'app: web #', 'app: wbe #', 9, 'wbe'],
  ['WEB', 'app: web #', 'ap: web #', 9, 'ap'],
  ['WEB', 'app: web\n', 'app: wbe\n', 29, 'wbe'],
  ['WEB', 'tier: front', 'tier: Front!', 10, 'Front!'],
  ['WEB', 'name: data', 'name: dta', 22, 'dta'],
  ['WEB', 'memory', 'Memory', 20, 'Memory'],
  ['WEB', ': 80', ': 80800', 16, '80800'],
  ['INGRESS', 'Prefix', 'prefix', 27, 'prefix'],
  ['INGRESS', 'name: api', 'name: Api', 17, 'Api'],
  ['SERVICE', 'None', 'none', 6, 'none'],
])(
  'marks the word to change in %s after %j → %j, not its parent',
  (file, right, wrong, line, typed) => {
    const text = FILES[file].replace(right, wrong);
    expect(mistakesIn(text)).toMatchObject([{ line, params: { typed } }]);
    expect(repairs(text)).toEqual(/!|800/.test(typed) ? [] : [FILES[file]]);
  },
);

it('brings an Ingress from an old tutorial up to date', () => {
  const old = INGRESS.replace('networking.k8s.io/v1', 'extensions/v1beta1')
    .replace('defaultBackend', 'backend')
    .replace(/ +pathType.*\n/g, '')
    .replace(/( +)service:\n +name: (\w+)\n +port:\n +\w+:/g, '$1serviceName: $2\n$1servicePort:');
  expect(repairs(old)).toMatchObject({ length: 3, 2: INGRESS });
});

it('restores a file that was typed without any indentation', () => {
  expect(mistakesIn(repairs(SERVICE.replace(/^ +/gm, '')).at(-1)!)).toEqual([]);
});

it('marks a missing pathType while the caret is still in its path', () => {
  const text = INGRESS.replace(/ +pathType: Prefix\n/, '');
  expect(withoutUnfinished(mistakesIn(text), text, 26, 27)).toMatchObject([{ line: 21 }]);
});

it.each<[keyof typeof FILES, string | RegExp, string, string]>([
  [
    'WEB',
    'nginx',
    'nginx\n          replicas: 3',
    '15 “containers[0]” has no field called “replicas”. It belongs under “spec”.',
  ],
  [
    'SERVICE',
    '  ports:',
    '  protocol: TCP\n  ports:',
    '9 “spec” has no field called “protocol”. It belongs under “spec.ports”.',
  ],
  ['SERVICE', '  ports:', '  replicas: 3\n  ports:', '9 “spec” has no field called “replicas”.'],
  [
    'SERVICE',
    'clusterIP',
    'ㄴㄷㄱㅍㄷㄱ',
    '6 “spec” has no field called “ㄴㄷㄱㅍㄷㄱ”. Check whether Korean input is on.',
  ],
  ['WEB', 'containerPort: ', '', '16 “ports[0]” takes an indented block'],
  ['WEB', 'nginx', 'nginx\n          hello world', '15 YAML cannot be read'],
  ['WEB', 'name: data', 'name: storage', '22 The API server'],
  ['SERVICE', 'name: db', 'name: 웹', '4 The API server does not accept “웹”'],
])('hides no fault of %s by an edit after %j → %j', (file, right, wrong, sentence) => {
  const text = FILES[file].replace(right, wrong);
  expect(said(text)).toEqual([expect.stringContaining(sentence)]);
  expect(repairs(text)).toEqual([]);
});

it('marks both lines if either may be the wrong one', () => {
  const text = 'apiVersion: example.com/v1\nkind: Widget\nspec:\n  a:\n    b: 1\n      c: 2\n';
  expect(mistakesIn(text).map(({ line }) => line)).toEqual(expect.arrayContaining([5, 6]));
  expect(repairs(text)).toEqual([]);
});

it('leaves Korean text and unusual but valid YAML alone beside a slip', () => {
  const text = CONFIG.replace(
    /^data:/m,
    '  annotations:\n       note: ㅋㅋ a text\n         that goes on\ndata:',
  );
  expect(mistakesIn(text)).toEqual([]);
  expect(repairs(text.replace('kind: ', 'kind:'))).toEqual([text]);
});

it('converts no Korean under a key that the author chose, except in a label', () => {
  const annotated = CONFIG.replace(/^data:/m, '  annotations:\n    displayName: 좋아요ㅎㅎ\n$&');
  for (const text of [
    annotated,
    withData('  name: ㅋㅋ 안녕\n  path: ㅠㅠ\n'),
    WEB.replace('/data', '/ㅋㅋ 안녕'),
  ])
    expect(mistakesIn(text)).toEqual([]);
  const labeled = CONFIG.replace(/^data:/m, '  labels:\n    name: web\n$&');
  expectRepaired(labeled.replace('web', 'ㅈ듀'), labeled);
});

it.each([
  ['  port:abc\n', '  port: abc\n'],
  ['  # the port\n  port:abc\n', '  # the port\n  port: abc\n'],
  ['\n# the port\n  port:80\n', '\n# the port\n  port: "80"\n'],
  ['  stop.sh |\n    echo bye\n', '  stop.sh: |\n    echo bye\n'],
  ['immutable true\n', 'immutable: true\n'],
  ['  echo bye\n', '    echo bye\n'],
  ['echo bye\n', '    echo bye\n'],
  ['echo a\necho b\n', '    echo a\n    echo b\n'],
  ['  http://web\n', '    http://web\n'],
])('tells whether %j after a block scalar is a part of it', (typed, meant) => {
  const script = '  run.sh: |\n    echo hi\n';
  expectRepaired(withData(script + typed), withData(script + meant));
});

it('makes no further argument of the last line of a script', () => {
  const args = '          args:\n            - |\n              echo hi\n              echo bye\n';
  const text = WEB.replace('          ports:\n', `${args}$&`);
  expectRepaired(text.replace('  echo bye', 'echo bye'), text);
});

it.each([
  ['   PORT: 80\n', '  PORT: "80"\n'],
  ['   x: y\n', '  x: "y"\n'],
])('aligns %j in a map of strings, and then quotes it', (typed, meant) => {
  expectRepaired(withData(`  port: "80"\n${typed}`), withData(`  port: "80"\n${meant}`));
});

it('keeps the tabs and wide spaces of a block scalar that it moves', () => {
  const makefile = '  Makefile: |\n    all:\n    \techo hi\n    \t\n    \u3000안녕\n';
  for (const lead of [' ', '    '])
    expectRepaired(
      withData(`  a: b\n  c: d\n${makefile.replace(/^(?=.)/gm, lead)}`),
      withData(`  a: b\n  c: d\n${makefile}`),
    );
});

it.each([
  [
    '- path: /\n  backend: &to # all\n    serviceName: &name web # ours\n    # not 443\n    servicePort: "80" # plain\n- path: /b\n  backend: *to\n',
    '- path: /\n  backend: &to # all\n    service:\n      name: &name web # ours\n    # not 443\n      port:\n        number: 80 # plain\n  pathType: Prefix\n- path: /b\n  backend: *to\n  pathType: Prefix\n',
  ],
  [
    '- { path: /, backend: { servicePort: http, serviceName: web } } # all\n',
    '- { path: /, backend: { service: { port: { name: http }, name: web } }, pathType: Prefix } # all\n',
  ],
  [
    '- path: /\n  pathType:\n  backend:\n    service:\n      name: web\n    servicePort: 80\n',
    '- path: /\n  pathType: Prefix\n  backend:\n    service:\n      name: web\n      port:\n        number: 80\n',
  ],
  [
    '- path: /\n  pathType: Exact\n  backend:\n    service:\n      name: web\n      port: "80" # plain\n',
    '- path: /\n  pathType: Exact\n  backend:\n    service:\n      name: web\n      port:\n        number: 80 # plain\n',
  ],
])('rewrites the old backend %j where it stands', (typed, meant) => {
  expectRepaired(withPaths(typed), withPaths(meant));
});

const oldPath = (i: number) =>
  `- path: /${i}\n  backend:\n    serviceName: web\n    servicePort: 80\n`;

it('brings 40 paths up to date with one repair', () => {
  expect(repairs(withPaths(times(40, oldPath))).map(mistakesIn)).toEqual([[]]);
});

it('still explains an old backend when no work is left for its edit', () => {
  const text = withPaths(oldPath(0));
  const costly = withData(times(2000, (i) => `  k${i}:a\n  j${i}: a\n`));
  const last = mistakesIn([costly, costly, text].join('---\n')).at(-1)!;
  expect([last.code, last.edit]).toEqual(['oldBackend', undefined]);
});

it('offers no edit that would lose a comment', () => {
  const shared = WEB.replace(
    '  name: web\n',
    '  name: web\n  labels: &all { app: wbe, tier: front } # mine\n',
  ).replace(/labels:\n.*\n.*\n/, 'labels: *all # the same\n');
  expect(mistakesIn(shared)).toMatchObject([{ code: 'unmatched', params: { typed: 'wbe' } }]);
  expect(repairs(shared).filter((text) => !/&all.*# mine.*# the same/s.test(text))).toEqual([]);
});

it('tries few ends for an open quote, and counts each as work', () => {
  const line = `- ["${'a,'.repeat(240)}]`;
  const trials = new Trials(WORK_MAX, []);
  const [entry] = readEntries(trials, [line]);
  expect(entry!.readings.length).toBeLessThan(10);
  expect(trials.work).toBeGreaterThan(entry!.readings.length * line.length);
  expect(readEntries(trials, Array<string>(95).fill(line)).length).toBeLessThan(95);
});

it('counts the placing of each line as work, which does not grow with the keys above it', () => {
  const place = vi.spyOn(LinePlacer.prototype, 'place');
  const { mistakes, work } = findMistakes(withData(times(2000, (i) => `  k${i}:a\n  j${i}: a\n`)));
  const layouts = place.mock.results.flatMap(({ value }) => value as readonly Layout[]);
  const placed = place.mock.calls.length;
  place.mockRestore();
  expect(mistakes).toMatchObject([{ code: 'syntax' }]);
  expect(work).toBeLessThanOrEqual(WORK_MAX);
  expect(placed).toBeLessThan(work / 2);
  expect(layouts.some(({ block }) => block.keys.length > 100)).toBe(false);
});

it('keeps a continued command whole when it moves its block', () => {
  const command = '          args:\n            - sleep 1; echo\n              done\n';
  const text = WEB.replace('          ports:\n', `${command}$&`);
  expect(
    repairs(
      text.replace(/ {4}spec:\n.*\{\}\n/s, (spec) =>
        spec.replace(/^ {2}/gm, '').replace(/.*\n/, ''),
      ),
    ),
  ).toEqual([text]);
});

it('separates two objects below a list whose items have a kind', () => {
  const binding = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: read }
roleRef: { kind: Role, name: read }
subjects:
- kind: ServiceAccount
  name: default
`;
  expect(repairs(binding + SERVICE)).toEqual([`${binding}---\n${SERVICE}`]);
});

it('keeps two objects apart if the dashes are indented and the first lacks `metadata`', () => {
  const first = 'apiVersion:v1\nkind: Namespace\nname: shop\n';
  expect(repairs(`${first}  ---\n${SERVICE}`)[0]).toBe(`${first}---\n${SERVICE}`);
});

it('reads the keys of syllables, of joined letters, and of Shift', () => {
  expect(['ㅈ듀', 'ㅔㅐㄳ', 'ㅘㅀㅄ', '꽦-1'].map(latinKeys)).toEqual([
    'web',
    'port',
    'hkfgqt',
    'RhoR-1',
  ]);
});

it('takes a stray Korean letter out of a targetPort, and makes no name of it', () => {
  expectRepaired(`${SERVICE}      targetPort: 80ㅁ\n`, `${SERVICE}      targetPort: 80\n`);
});

it('adds the levels that are certain, and leaves the choice of requests or limits', () => {
  const undecided = WEB.replace(/limits:\n +(cpu.*\n) {2}/, '$1');
  const flat = undecided.replace(/ {4}(?:metadata|spec):\n((?: {6}.*\n)+)/g, (_, block: string) =>
    block.replace(/^ {2}/gm, ''),
  );
  expectRepaired(flat, undecided);
  expect(said(undecided)[0]).toMatch(/^18 .*“cpu”\. Put it under “requests” .* “limits”/);
});

it('says which line to move if that is not the marked one', () => {
  const env =
    'env:\n            - name: A\n              value: "a\n          - name: B\n              value: b\n          ports:';
  expect(said(WEB.replace('ports:', env))).toEqual([
    expect.stringMatching(/^17 .*Move “name” on the next line 2 .* with the previous “name”/),
  ]);
});
