// Random templates and charts, from a seed.

/** The values that every expression sees. */
export const VALUES = `n: 3
big: 10485760
f: 2.5
zero: 0
s: hello world
num: "42"
e: ""
t: true
off: false
l: [a, 1, 2.5, true, null, [x], {k: v}]
names: [web, db, web, cache]
m: {a: 1, b: {c: "", d: [1, 2]}, e: false, f: x}
o: {a: 0, b: {c: z, g: 1}, e: true, f: {h: 1}, i: []}
ko: 안녕 world
text: |
  line one
    line two
`;

/** The flag that adds integers to them. */
export const SET = 'i=7,neg=-2,m.z=5';

const words = (text) => text.trim().split(/\s+/);
const POOLS = {
  s: [
    ...words(`.Values.s .Values.num .Values.e .Values.ko .Values.text .Release.Name "" "a" "-" "," "." "1.5" "007" "yes" "null"
      "a,b,,c" "fooBar_baz-HTTP2x" "/a/../b/c.tar.gz" "aGk=" "a\\"b\\\\c" "<&>" "x\\ty\\n" "#x" "1e3" "*" "😀" "2001-02-03" "1h30m" "12:30"`),
    '" pad "',
    '"a: b"',
    '"The quick brown fox jumps over the lazy dog, and then it runs far away into the dark forest of the north"',
  ],
  i: [...words('0 1 2 3 5 8 -1 -3 12'), '(len .Values.names)'],
  n: words(
    '.Values.n .Values.big .Values.f .Values.zero .Values.i .Values.neg .Values.num 1 3 0 -7 0.1 2.5 3.0 1e6 1234567.5 0.00001 0x1f',
  ),
  b: words('true false .Values.t .Values.off'),
  l: [
    ...words('.Values.l .Values.names .Values.m.b.d list'),
    '(list 1 2 1)',
    '(until 3)',
    '(splitList "," "b,a")',
  ],
  m: [
    ...words('.Values.m .Values.o .Values.m.b dict .Release'),
    '(dict "a" 0 "f" (dict))',
    '(dict "a" nil "b" (list 1))',
  ],
  x: words('.Values.none nil (.Values.none)'),
  r: words(
    `"a" "o+" "^h.*d$" "[a-z]+" "(\\\\w)(\\\\w)" "\\\\s*" "" "(?i)B" "(?P<x>l+)o" "\\\\d+" "," "(" "\\\\b" "a|b*"`,
  ),
  R: words('"" "X" "$1" "${1}x" "$1x" "$2$1" "${x}" "$$" "[$0]"'),
  p: words(
    `"%v" "%s" "%d" "%q" "%5v|" "%-6s|" "%05d" "%.2f" "%.0f" "%8.3f" "%x" "%t" "%T" "%e" "%g" "%+d" "%s-%s" "%v%%" "%.3s" "%c" "%[2]v%[1]v" "%"`,
  ),
  v: words('"1.2.3" "v1.36.0-gke.1" "1.2" "2.0.0-rc.1+b5" "x"'),
};

/** Functions by their result and parameters. `a` is any value. */
const FUNCTIONS = Object.entries({
  's s': `upper lower title untitle trim nospace initials swapcase camelcase snakecase kebabcase b64enc b64dec b32enc sha1sum
    sha256sum adler32sum base dir clean ext regexQuoteMeta`,
  's a':
    'quote squote toString toYaml toJson toPrettyJson toRawJson toYamlPretty typeOf kindOf print html js urlquery duration durationRound',
  's aa': 'cat quote print println',
  's m': 'toToml toYaml',
  's ss': 'trimPrefix trimSuffix trimAll',
  's sss': 'replace',
  's is': 'trunc indent nindent repeat abbrev wrap',
  's iis': 'substr abbrevboth',
  's iss': 'wrapWith',
  's ssi': 'plural',
  's sl': 'join',
  's pa': 'printf',
  's paa': 'printf',
  's rs': 'regexFind mustRegexFind',
  's rsR': 'regexReplaceAll regexReplaceAllLiteral',
  's ii': 'seq',
  's iii': 'seq',
  'i a': 'len',
  'a a': 'int',
  'i s': 'atoi',
  'n a': 'int64 float64 add1 add1f floor ceil toDecimal',
  'n nn': 'add sub mul div mod max min addf subf mulf divf maxf minf',
  'n ni': 'round',
  'b a': 'empty not',
  'b nn': 'eq ne lt le gt ge',
  'b aa': 'eq lt deepEqual all any',
  'b ss': 'contains hasPrefix hasSuffix eq lt',
  'b rs': 'regexMatch mustRegexMatch',
  'b al': 'has',
  'b ms': 'hasKey',
  'l l': 'rest initial reverse uniq compact sortAlpha toStrings mustUniq',
  'l aa': 'list',
  'l la': 'append prepend without',
  'l ll': 'concat',
  'l lii': 'slice',
  'l ss': 'splitList',
  'l rsi': 'regexSplit regexFindAll',
  'l i': 'until',
  'l iii': 'untilStep',
  'l smm': 'pluck',
  'l s': 'fromYamlArray fromJsonArray',
  'm sa': 'dict',
  'm mm': 'merge mergeOverwrite',
  'm mmm': 'merge mustMergeOverwrite',
  'm ms': 'pick omit unset',
  'm m': 'deepCopy',
  'a ss': 'split',
  'a sis': 'splitn',
  'a s': 'fromJson fromYaml',
  'a v': 'semver',
  'a l': 'first last',
  'a li': 'index',
  'a ms': 'index get',
  'a sam': 'dig',
  'a aa': 'default coalesce and or',
  'a aab': 'ternary',
}).flatMap(([types, names]) => words(names).map((name) => [name, ...types.split(' ')]));

/** Returns functions that draw from one sequence of random numbers. */
function chance(seed) {
  let state = seed;
  const below = (n) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * n);
  };
  const pick = (all) => all[below(all.length)];
  const some = (most, make) => Array.from({ length: below(most + 1) }, make);
  return { below, pick, some };
}

/** Returns templates of one action each. One argument in twenty has any type. */
export function randomExpressions(seed, count) {
  const { below, pick } = chance(seed);
  const operand = (wanted, depth) => {
    const type = wanted === 'a' || below(20) === 0 ? pick('sssnnniblmx') : wanted;
    const calls = FUNCTIONS.filter(
      ([, result]) => result === type || (wanted === 'a' && result === 'a'),
    );
    return depth > 0 && calls.length > 0 && below(3) === 0
      ? `(${call(pick(calls), depth - 1)})`
      : pick(POOLS[type]);
  };
  const call = ([name, , types], depth) => {
    const all = types.split('').map((type) => operand(type, depth));
    // A map that is merged into itself would overflow Helm's stack.
    if (/merge/i.test(name)) all[0] = `(deepCopy ${all[0]})`;
    return below(3) === 0 ? `${all.pop()} | ${[name, ...all].join(' ')}` : [name, ...all].join(' ');
  };
  const ends = ['', '', '', ' | toJson', ' | toYaml', ' | printf "%T %[1]v"'];
  return Array.from({ length: count }, () => `{{ ${call(pick(FUNCTIONS), 2)}${pick(ends)} }}`);
}

const MANIFEST = `kind: Deployment
metadata:
  name: "web"
  labels:
    app: web
spec:
  replicas: 2
  args: [a, b]
  containers:
  - name: web
    image: nginx:1
    ports:
      - port: 80
      - 443

    # a comment
    script: |
      echo
  last: true
`.split('\n');

/** Returns templates that read a manifest with one slip, such as a wrong `indent` gives. */
export function brokenYaml(seed, count) {
  const { below, pick } = chance(seed);
  const slips = [
    (line) => `\n${' '.repeat(1 + below(4))}${line}`,
    (line) => `\n${line.replace(/^ {1,2}/, '')}`,
    (line) => `\n${line.trim()}`,
    (line) => `\n${line.replace(':', '')}`,
    (line) => `\n${line.replace(': ', ':')}`,
    (line) => `\n${line.replace(/^ */, '\t')}`,
    (line) => `\n${line}: x`,
    (line) => line,
  ];
  return Array.from({ length: count }, () => {
    const at = 1 + below(MANIFEST.length - 2);
    const text = MANIFEST.map((line, i) => (i === at ? pick(slips)(line) : `\n${line}`)).join('');
    return `{{ fromYaml ${JSON.stringify(text.slice(1))} }}`;
  });
}

const KEYS = ['a', 'b', 'c', 'enabled', 'global', 'one', 'two'];

function tree(c, depth) {
  const leaf = () => c.pick([1, 2.5, 1_000_000, 'x', '', true, false, null, [1, 'x'], []]);
  const entries = c
    .some(3, () => c.pick(KEYS))
    .map((key) => {
      const isMap = depth > 0 && c.below(KEYS.indexOf(key) > 3 ? 12 : 2) > 0;
      return [key, isMap ? tree(c, depth - 1) : leaf()];
    });
  return Object.fromEntries(entries);
}

function schema(c, depth) {
  const inner = () => (depth > 0 ? schema(c, depth - 1) : {});
  const keywords = {
    type: () =>
      c.pick(['object', 'string', 'integer', ['number', 'null'], ['array', 'boolean', 'object']]),
    properties: () => ({ [c.pick(KEYS)]: inner(), a: inner() }),
    required: () => c.pick([['a'], ['b', 'c']]),
    additionalProperties: () => c.pick([false, inner()]),
    enum: () => c.pick([['x'], [1, 'y', null], [[]]]),
    const: () => c.pick([1, 'x', {}]),
    minimum: () => c.pick([2, 2.75, 5000]),
    exclusiveMaximum: () => 2,
    multipleOf: () => 2,
    minLength: () => 2,
    pattern: () => '^\\d+$',
    items: inner,
    contains: inner,
    maxItems: () => 1,
    minProperties: () => 2,
    anyOf: () => [inner(), inner()],
    oneOf: () => [inner(), inner()],
    allOf: () => [inner(), inner()],
    not: inner,
    if: inner,
    else: inner,
    $ref: () => '#/definitions/text',
  };
  const names = [
    ...c.some(3, () => c.pick(Object.keys(keywords))),
    ...(depth === 2 ? ['properties'] : []),
  ];
  return Object.fromEntries(names.map((name) => [name, keywords[name]()]));
}

function dependency(c, name) {
  const options = {
    condition: () => c.pick([`${name}.enabled`, 'enabled', 'a.b,global.enabled']),
    tags: () => c.pick([['a'], ['a', 'b']]),
    alias: () => `${name}x`,
    'import-values': () =>
      c.pick([['a'], [{ child: 'a', parent: 'b' }], [{ child: 'b', parent: '.' }]]),
  };
  const chosen = c.some(3, () => c.pick(Object.keys(options))).map((key) => [key, options[key]()]);
  return {
    name,
    version: c.pick(['1.0.0', '1.x', '*', '*', '2.0.0']),
    ...Object.fromEntries(chosen),
  };
}

function chartFiles(c, folder, name, depth) {
  const subcharts = ['one', 'two'].filter(() => depth > 0 && c.below(4) < depth + 1);
  const dependencies = subcharts.filter(() => c.below(5) > 0).map((own) => dependency(c, own));
  const values = {
    ...tree(c, 2),
    ...(c.below(3) === 0 && { exports: tree(c, 2), tags: tree(c, 0) }),
  };
  const kind = c.pick(['Pod', 'Secret', 'Widget', 'Gadget']);
  return Object.assign(
    {
      [`${folder}/Chart.yaml`]: JSON.stringify({
        apiVersion: 'v2',
        name,
        version: '1.0.0',
        dependencies,
      }),
      [`${folder}/values.yaml`]: JSON.stringify(values),
      [`${folder}/templates/a.yaml`]: `{{ define "who" }}${folder}{{ end }}kind: ${kind}\n# {{ .Chart.Name }} {{ include "who" . }} {{ .Values }}${c.pick(['', '\n', '\n\n---\n'])}`,
    },
    ...subcharts.map((own) => chartFiles(c, `${folder}/charts/${own}`, own, depth - 1)),
  );
}

function assignments(c) {
  const key = () =>
    [
      c.pick(KEYS),
      ...c.some(2, () => c.pick([...KEYS.map((k) => `.${k}`), '[0]', '[2]', '\\.x'])),
    ].join('');
  const value = () =>
    c.pick([
      '1',
      '1000000',
      '1.5',
      '007',
      'true',
      'False',
      'null',
      '',
      'x',
      '{1,x}',
      '{}',
      'a\\,b',
      '"q"',
      '[1,{"k":2}]',
      '-3',
    ]);
  const flag = () => c.pick(['set', 'set', 'set', 'set-string', 'set-json', 'set-literal']);
  return c
    .some(
      2,
      () => ` --${flag()} '${key()}=${value()}${c.some(1, () => `,${key()}=${value()}`).join('')}'`,
    )
    .join('');
}

/** Returns charts with a command each: two of three have subcharts, the third a schema. */
export function randomCharts(seed, count) {
  const c = chance(seed);
  return Array.from({ length: count }, (_, i) => {
    const files = {
      ...chartFiles(c, 'c', 'c', i % 3 === 0 ? 0 : 2),
      'v.yaml': JSON.stringify(tree(c, 2)),
    };
    const draft = c.pick([{}, { $schema: 'http://json-schema.org/draft-07/schema#' }]);
    if (i % 3 === 0)
      files['c/values.schema.json'] = JSON.stringify({
        ...draft,
        ...schema(c, 2),
        definitions: { text: { type: 'string' } },
      });
    return {
      name: `random ${i}`,
      files,
      commands: [`helm template r c -f v.yaml${assignments(c)}`],
    };
  });
}
