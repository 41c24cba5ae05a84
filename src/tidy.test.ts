import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { parseSync } from 'vite';
import { describe, expect, it } from 'vitest';
import { filesBelow } from './tooling/build/filesBelow.ts';
import { drawing } from './course/lessons/lecture/picture.ts';
import { SCENE_NAMES } from './protocol/sceneNames.ts';
import { SUBVIEW_NAMES } from './protocol/subviews.ts';
import type { Import } from './tooling/testing/Layers.ts';
import { circles, Layers } from './tooling/testing/Layers.ts';

const ROOT = import.meta.dirname;

const ARCHITECTURE = readFileSync(join(ROOT, 'ARCHITECTURE.md'), 'utf8');
const LAYERS = new Layers(ARCHITECTURE);

/** Files that hold each other by type and belong together. All other import circles are mistakes. */
const CIRCLES = [
  'engine/runtime/Containerd.ts engine/runtime/Processes.ts',
  'engine/sim/Actor.ts engine/sim/ActorSaves.ts engine/sim/Simulation.ts',
];

/** npm packages that the engine may import: synchronous, pure, without real time or randomness. */
const ENGINE_PACKAGES = new Set([
  'yaml',
  'ipaddr.js',
  '@bufbuild/re2',
  '@noble/hashes',
  'unbash',
  'fflate',
]);

/** Banned in the engine, each with what to use instead. */
const BANNED: readonly (readonly [RegExp, string])[] = [
  [/\bDate\b/, 'SimTime and sim/rfc3339.ts'],
  [/\bMath\.(random|sin|cos|tan|exp|log|log2|log10|pow)\b/, 'sim/Prng.ts and exact arithmetic'],
  [/\basync\b|\bawait\b|\bPromise\b/, 'a handler and an entry of the queue'],
  [/\bsetTimeout\b|\bsetInterval\b|\bperformance\b/, 'Actor.after'],
  [/\bIntl\b|\.toLocale/, 'own formatting'],
  [/\bWeakRef\b|\bFinalizationRegistry\b/, 'state'],
];

/** Ambiguous names, which need a qualifier. */
const OVERLOADED = new Set([
  'Event',
  'differs',
  'fieldsOf',
  'idOf',
  'itemsOf',
  'keyOf',
  'keysOf',
  'kindOf',
  'labelOf',
  'listOf',
  'messageOf',
  'nameOf',
  'namesOf',
  'objectOf',
  'outlineOf',
  'pathOf',
  'reasonOf',
  'shareOf',
  'sizeOf',
  'textOf',
  'viewOf',
]);

/** More positional parameters than these make calls unreadable: the rest is an object. */
const PARAMETERS_MAX = 4;

const LINES_MAX = 500;
const TEST_LINES_MAX = 800;
const TABLE_LINES_MAX = 1500;
const FUNCTION_LINES_MAX = 70;
const COMPONENT_LINES_MAX = 120;

interface SourceNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [key: string]: unknown;
}

interface Source {
  /** Below `src`. */
  readonly path: string;
  readonly text: string;
}

/** A file with its syntax tree. Trees are not kept, because all of them would fill the heap. */
interface Parsed extends Source {
  readonly program: SourceNode;
  readonly comments: readonly Pick<SourceNode, 'start' | 'end'>[];
}

function parse({ path, text }: Source): Parsed {
  const { program, comments } = parseSync(path, text);
  return { path, text, program: program as unknown as SourceNode, comments };
}

const all: readonly Source[] = filesBelow(ROOT)
  .filter((f) => /\.tsx?$/.test(f) && !f.endsWith('.d.ts'))
  .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }));
const E2E = join(ROOT, '../e2e');
/** The files of the recordings, and their folders. */
const recordings = filesBelow(join(E2E, 'recordings/golden')).flatMap((file) => [
  file,
  posix.dirname(file),
]);

const specifierOf = (n: SourceNode): unknown =>
  (n['source'] as SourceNode | null | undefined)?.['value'];

/** Returns the imports of the project's own files, also those of types and by `import()`. */
function importsOf(path: string, nodes: readonly SourceNode[]): (Import & { isLate: boolean })[] {
  return nodes.flatMap((n) => {
    const specifier = specifierOf(n);
    if (typeof specifier !== 'string' || !specifier.startsWith('.')) return [];
    return {
      from: path,
      to: posix.join(posix.dirname(path), specifier.replace(/\?.*$/, '')),
      isType: n['importKind'] === 'type' || n.type === 'TSImportType',
      isLate: n.type === 'ImportExpression',
    };
  });
}

/** A rule of a SPEC.md: its id, and the recordings that it names after `golden`. */
interface Rule {
  readonly id: string;
  readonly path: string;
  readonly recordings: readonly string[];
}

/** A row of a table or an item of a list that begins with an id. */
const RULE = /^(?:\| *|- \*{0,2}\[)([A-Z]{2}\d+)(?: *\||\])(.*(?:\n {2}.*)*)/gm;

function rulesOf(path: string): readonly Rule[] {
  const text = readFileSync(join(ROOT, path), 'utf8');
  return [...text.matchAll(RULE)].map(([, id = '', rule = '']) => {
    const named = /\bgolden ([\w*/-]+(?:,\s+[\w*/-]+)*)/.exec(rule)?.[1] ?? '';
    return { id, path, recordings: named.split(/,\s+/).filter((n) => n !== '') };
  });
}

/** Whether a recording has this name: `traces/ns-delete`, `taint-*`. */
function isRecorded(name: string): boolean {
  const pattern = new RegExp(`(^|/)${name.replaceAll('*', '[^/]*')}(\\.json(\\.gz)?)?$`);
  return recordings.some((r) => pattern.test(r));
}

/** Ids that tests cite: `[CL1]` in a title or a comment. */
function citedIds(): ReadonlySet<string> {
  const browser = readdirSync(E2E, { encoding: 'utf8' }).filter((f) => f.endsWith('.spec.ts'));
  const transcripts = join(ROOT, 'clients/terminal/transcripts');
  const texts = [
    ...readdirSync(transcripts).map((f) => readFileSync(join(transcripts, f), 'utf8')),
    ...all.filter((s) => /\.test\.tsx?$/.test(s.path)).map((s) => s.text),
    ...browser.map((f) => readFileSync(join(E2E, f), 'utf8')),
  ];
  return new Set(texts.flatMap((t) => [...t.matchAll(/\[([A-Z]{2}\d+)\]/g)].map((m) => m[1]!)));
}

/** Blanks comments, strings and regular expressions, so that only code remains. */
function codeOf({ text, program, comments }: Parsed): string {
  const spans = [...comments];
  visit(program, (n) => {
    if (n.type === 'TemplateElement' || (n.type === 'Literal' && /['"/]/.test(text[n.start]!)))
      spans.push(n);
  });
  let code = '';
  for (const { start, end } of spans.sort((x, y) => x.start - y.start))
    code += text.slice(code.length, start) + text.slice(start, end).replace(/./g, ' ');
  return code + text.slice(code.length);
}

function visit(node: unknown, f: (n: SourceNode) => void): void {
  if (Array.isArray(node)) for (const n of node) visit(n, f);
  else if (typeof node === 'object' && node !== null) {
    const n = node as SourceNode;
    if (typeof n.type === 'string') f(n);
    for (const k in n) if (k !== 'parent') visit(n[k], f);
  }
}

const FUNCTIONS = new Set(['FunctionDeclaration', 'FunctionExpression', 'ArrowFunctionExpression']);

const lineAt = (text: string, at: number): number => text.slice(0, at).split('\n').length;

function longFunctions({ path, text }: Source, functions: readonly SourceNode[]): string[] {
  const max = path.endsWith('.tsx') ? COMPONENT_LINES_MAX : FUNCTION_LINES_MAX;
  return functions.flatMap(({ start, end }) => {
    const lines = text.slice(start, end).split('\n').length;
    return lines > max ? `${path}:${lineAt(text, start)} has a function of ${lines} lines` : [];
  });
}

/** Returns the places of functions with too many positional parameters. */
function longParameterLists({ path, text }: Source, functions: readonly SourceNode[]): string[] {
  return functions
    .filter((n) => (n['params'] as readonly unknown[]).length > PARAMETERS_MAX)
    .map((n) => `${path}:${lineAt(text, n.start)}`);
}

function exportedNames(program: SourceNode): readonly string[] {
  const found: string[] = [];
  for (const n of (program['body'] as SourceNode[]) ?? []) {
    if (n.type !== 'ExportNamedDeclaration') continue;
    const d = n['declaration'] as SourceNode | null;
    const id = d?.['id'] as { name?: string } | undefined;
    if (id?.name !== undefined) found.push(id.name);
    for (const v of (d?.['declarations'] as { id: { name?: string } }[] | undefined) ?? []) {
      if (v.id.name !== undefined) found.push(v.id.name);
    }
  }
  return found;
}

/** Collects, in one walk through a file, what the checks of all files need from its tree. */
function survey(source: Source) {
  const { program } = parse(source);
  const functions: SourceNode[] = [];
  const loads: SourceNode[] = [];
  visit(program, (n) => {
    if (FUNCTIONS.has(n.type)) functions.push(n);
    else if (n['source']) loads.push(n);
  });
  const statements = loads.filter(({ type }) => type.endsWith('Declaration'));
  return {
    ...source,
    ownImports: importsOf(source.path, loads),
    specifiers: statements.map((n) => specifierOf(n) as string),
    reexports: statements.some(({ type }) => type.startsWith('Export')),
    exportedNames: exportedNames(program),
    longFunctions: longFunctions(source, functions),
    longParameterLists: longParameterLists(source, functions),
  };
}

type Survey = ReturnType<typeof survey>;

const sources = all.filter((s) => !/\.test\.tsx?$/.test(s.path)).map(survey);
const imports = sources.flatMap((s) => s.ownImports);

function normal(name: string): string {
  return name.replace(/_/g, '').toLowerCase();
}

/** Returns whether the file of a class or component is not named after its export. */
function misnamed(source: Survey): boolean {
  const name = basename(source.path).replace(/\.tsx?$/, '');
  const needed = /^export (abstract )?class /m.test(source.text) || source.path.endsWith('.tsx');
  if (!/^[A-Z]/.test(name) || !needed) return false;
  return !source.exportedNames.some((n) => normal(n).startsWith(normal(name)));
}

function linesMax(path: string): number {
  if (/\.test\.tsx?$/.test(path)) return TEST_LINES_MAX;
  const table =
    /fields\.ts$|Fields\.ts$|catalogue\.ts$/.test(path) || path.startsWith('course/scenarios/');
  return table ? TABLE_LINES_MAX : LINES_MAX;
}

function overloaded(source: Survey): readonly string[] {
  return source.exportedNames.filter((n) => OVERLOADED.has(n));
}

const inEngine = (s: Source): boolean => s.path.startsWith('engine/');

/** Returns the places that write a store which the file does not create, or pass its `setState` on. */
function foreignWrites({ path, text }: Source): readonly string[] {
  if (!text.includes('setState')) return [];
  const { program } = parse({ path, text });
  const nameOf = (node: unknown): unknown => (node as SourceNode | null | undefined)?.['name'];
  const own = new Set<unknown>();
  const called = new Set<unknown>();
  const found: SourceNode[] = [];
  visit(program, (n) => {
    const made = (n['init'] as SourceNode | null | undefined)?.['callee'];
    if (n.type === 'VariableDeclarator' && /^create(?:Store)?$/.test(String(nameOf(made))))
      own.add(nameOf(n['id']));
    if (n.type === 'CallExpression') called.add(n['callee']);
    if (nameOf(n.type === 'Property' ? n['key'] : n['property']) === 'setState') found.push(n);
  });
  const isReact = (n: SourceNode): boolean =>
    (n['object'] as SourceNode | undefined)?.type === 'ThisExpression';
  return found
    .filter((n) => !isReact(n) && !(called.has(n) && own.has(nameOf(n['object']))))
    .map((n) => `${path}:${lineAt(text, n.start)}`);
}

const PICTURE_NAMES = new Set<unknown>([
  ...drawing.view.wrapped.options,
  ...SUBVIEW_NAMES,
  ...SCENE_NAMES,
]);

/** Returns whether code has the full name of a picture, or compares a field that names one. */
function testsPictureName({ text, program }: Parsed): boolean {
  const isTest = (field: unknown, literal: unknown): boolean => {
    const name = (literal as SourceNode | null)?.['value'];
    const code = text.slice((field as SourceNode).start, (field as SourceNode).end);
    // Two of the page's own views have the names of pictures.
    if ((name === 'cluster' || name === 'application') && /^(.*\)\.|s\.)?view$/.test(code))
      return false;
    return PICTURE_NAMES.has(name) && /\b(view|shows?|scene(Name|\.kind)?)('\])?$/.test(code);
  };
  let isFound = /'(view|show|scene):\w+'/.test(text);
  visit(program, (n) => {
    if (n.type === 'BinaryExpression') isFound ||= isTest(n['left'], n['right']);
    if (n.type === 'SwitchStatement')
      isFound ||= (n['cases'] as SourceNode[]).some((one) =>
        isTest(n['discriminant'], one['test']),
      );
  });
  return isFound;
}

/** Returns the files that the `drawing` of a picture's definition loads. */
function drawingsIn(source: Source): readonly string[] {
  if (!/^app\/views\/.*(efinition|defineLeg)\.ts$/.test(source.path)) return [];
  const loads: SourceNode[] = [];
  visit(parse(source).program, (n) => {
    if (n.type === 'Property' && (n['key'] as SourceNode)['name'] === 'drawing')
      visit(n['value'], (inner) => void (inner.type === 'ImportExpression' && loads.push(inner)));
  });
  return importsOf(source.path, loads).map(({ to }) => to);
}

describe('the house', () => {
  it('keeps to its layers', () => {
    expect(LAYERS.faults(imports)).toEqual([]);
  });

  it('finds each kind of import that the layers forbid', () => {
    const faults = (...pairs: readonly string[]): readonly string[] =>
      LAYERS.faults(
        pairs.map((p) => p.split(' ')).map(([from = '', to = '']) => ({ from, to, isType: false })),
      );
    for (const pair of [
      'app/base/kit/a.ts app/panels/editor/b.ts',
      'app/views/scenes/a.ts engine/scheduler/b.ts',
      'engine/kubelet/a.ts engine/scheduler/b.ts',
      'engine/kubelet/a.ts engine/etcd/b.ts',
      'engine/controllers/job/a.ts engine/controllers/cronjob/b.ts',
      'elsewhere/a.ts engine/go/b.ts',
    ])
      expect(faults(pair), pair).toHaveLength(1);
    expect(faults('worker/read/a.ts worker/rows/b.ts')).toEqual([]);
    expect(
      faults('worker/read/a.ts worker/rows/b.ts', 'worker/rows/c.ts worker/read/d.ts'),
    ).toEqual(['worker/read worker/rows import each other']);
  });

  it('names only existing folders and files in ARCHITECTURE.md', () => {
    expect(LAYERS.paths.filter((p) => !existsSync(join(ROOT, p.replace('/*', ''))))).toEqual([]);
    const named = [...ARCHITECTURE.matchAll(/`([\w/]+\.tsx?)`/g)].map((m) => `/${m[1]}`);
    expect(named.filter((end) => !all.some((s) => `/${s.path}`.endsWith(end)))).toEqual([]);
  });

  it('has no import circles, types included', () => {
    expect(circles(imports.filter((i) => !i.isLate))).toEqual(CIRCLES);
  });

  it('has one rule for each id that tests cite, and a test or a recording for each rule', () => {
    const specs = filesBelow(ROOT);
    const rules = specs.filter((f) => basename(f) === 'SPEC.md').flatMap(rulesOf);
    const ids = rules.map((r) => r.id);
    const cited = citedIds();
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
    expect([...cited].filter((id) => !ids.includes(id))).toEqual([]);
    expect(rules.filter((r) => !cited.has(r.id) && r.recordings.length === 0)).toEqual([]);
    expect(rules.flatMap((r) => r.recordings).filter((n) => !isRecorded(n))).toEqual([]);
  });

  it('takes only pure packages into the engine', () => {
    const bad = sources.filter(inEngine).flatMap((s) =>
      s.specifiers
        .filter((i) => !i.startsWith('.'))
        .filter((i) => !ENGINE_PACKAGES.has(i.split('/', i.startsWith('@') ? 2 : 1).join('/')))
        .map((i) => `${s.path} imports ${i}`),
    );
    expect(bad).toEqual([]);
  });

  it('has no ambient time, chance or waiting in the engine', () => {
    const suspects = sources.filter(
      (s) => inEngine(s) && BANNED.some(([word]) => word.test(s.text)),
    );
    const bad = suspects.flatMap((s) => {
      const lines = codeOf(parse(s)).split('\n');
      return BANNED.flatMap(([word, instead]) =>
        lines.flatMap((l, i) => (word.test(l) ? [`${s.path}:${i + 1}: use ${instead}`] : [])),
      );
    });
    expect(bad).toEqual([]);
  });

  it("waits in the page only with the page's clock", () => {
    const reasons: Readonly<Record<string, string>> = {
      'app/base/kit/pageClock.ts': 'the clock itself',
      'app/panels/canvas/drops/LoadPainter.ts': 'the frames of a drawing worker',
    };
    const timers = /\bset(Timeout|Interval)\b/;
    const waiting = sources.filter((s) => s.path.startsWith('app/') && timers.test(s.text));
    expect(waiting.map((s) => s.path).sort()).toEqual(Object.keys(reasons));
  });

  it("changes the page's URL in one file", () => {
    const writes = /\b(push|replace)State\b|\blocation\.(hash|search|href) = /;
    const writers = sources.filter((s) => s.path.startsWith('app/') && writes.test(s.text));
    expect(writers.map((s) => s.path)).toEqual(['app/base/link/writeUrl.ts']);
  });

  it('asks for a permission, and not for the situation, below the layer `page`', () => {
    const reasons: Readonly<Record<string, string>> = {
      'app/base/link/ScreenHistory.ts': 'Back closes what is open',
      'app/base/session/Renders.ts': 'draws without a rest during a move',
      'app/base/stores/lectureStore.ts': 'reports that live use begins',
      'app/base/stores/lessonStore.ts': 'has the flag for hidden causes',
      'app/base/stores/permissions.ts': 'the table itself',
    };
    const flags = [
      /\b(useCausesHidden|setSituations)\b/,
      /item\/itemStore\.ts/,
      /handedIn\(\)\.isBlock|\bisBlock\b.*= handedIn\(/,
      // The folder's name and the real cluster's status are data, but not whether there is one.
      /\buse(Project|Real)(\.getState)?\(\) [!=]== (''|undefined)/,
    ];
    const readers = sources
      .filter((s) => /^app\/(base|panels|views)\//.test(s.path))
      .filter((s) => flags.some((flag) => flag.test(s.text)));
    expect(readers.map((s) => s.path).sort()).toEqual(Object.keys(reasons));
  });

  it('leaves Escape to the stack of open things', () => {
    // Everything else that Escape closes calls `useEscape` or `closeOnEscape`.
    const reasons: Readonly<Record<string, string>> = {
      'app/base/kit/escapeStack.ts': 'the stack itself',
      'app/base/kit/keys.ts': 'the list of keys',
      'app/page/lectures/typedNumber.ts': 'forgets the number on every other key',
      'app/panels/canvas/explain/Explainer.tsx': 'closes on every other key',
      'app/panels/editor/monaco/letTabLeave.ts': "Monaco's own key",
      'app/panels/editor/text/plainIndent.ts': 'lets Tab leave, as in Monaco',
      'app/panels/terminal/ScreenTerminal.tsx': "the terminal's own key",
    };
    const listens = /['"`]Escape['"`]|\.Escape\b|\b(keyCode|which) [!=]== 27\b/;
    const listeners = sources.filter((s) => s.path.startsWith('app/') && listens.test(s.text));
    expect(listeners.map((s) => s.path).sort()).toEqual(Object.keys(reasons));
  });

  it('posts messages only between the page and its workers, and between tabs about documents', () => {
    const allowed =
      /^(worker|site\/standalone|tooling\/build\/articles|app\/base\/(session|experiment|documents)|app\/page\/frame\/(block|clock)|app\/panels\/canvas\/(flying|tiles|drops))\/|^app\/base\/kit\/claim\.ts$/;
    const bad = sources.filter((s) => /\.postMessage\(/.test(s.text) && !allowed.test(s.path));
    expect(bad.map((s) => s.path)).toEqual([]);
  });

  it("turns a user's file into text only with decodeBytes", () => {
    const reasons: Readonly<Record<string, string>> = {
      'app/base/kit/picture/pageFiles.ts': 'makes a data URL of a font or an image',
      'app/page/recorder/preview/slideSvg.ts': "reads the page's own style sheets",
      'app/base/link/shareCode.ts': 'a code that the page has made',
      'app/panels/keep/backup/backupFile.ts': 'a file that the page has made',
      'clients/cli/convert/convert.ts': 'bytes for decodeBytes',
      'clients/cli/kubarium.ts': 'package.json',
      'clients/cli/serve/auth/credentials.ts': 'keys that it has made',
      'clients/cli/serve/cluster/DataFile.ts': 'its lock',
      'clients/cli/serve/webhooks/callWebhook.ts': 'an HTTP response',
      'clients/library/bootDriver.ts': 'bytes for decodeSnapshot',
      'clients/cli/servePage.ts': 'bytes of the page',
      'clients/cli/shell/folderFiles.ts': 'bytes for the shell',
      'clients/cli/view/login/readLoginFile.ts': 'bytes for decodeBytes, keys and tokens',
      'site/standalone/serviceWorker.ts': 'index.html',
      'worker/load/BootDownloads.ts': 'a stored boot',
    };
    const reads =
      /\b(TextDecoder(Stream)?|FileReader|readFile(Sync)?|setEncoding)\(|\.(text|json)\(\)/;
    const readers = sources
      .filter((s) =>
        /^(app|clients\/(cli|library)|course\/lessons|site\/standalone|worker)\//.test(s.path),
      )
      .filter((s) => reads.test(s.text));
    expect(readers.map((s) => s.path).sort()).toEqual(Object.keys(reasons).sort());
  });

  it('writes a store only in the file that creates it', () => {
    expect(
      sources.filter((s) => !s.path.startsWith('tooling/testing/')).flatMap(foreignWrites),
    ).toEqual([]);
    const planted = `const own = create(() => 0);
      own.setState(1);
      other.setState(1);
      export const patch = own.setState;
      const { setState } = other;`;
    expect(foreignWrites({ path: 'a.ts', text: planted })).toEqual(['a.ts:3', 'a.ts:4', 'a.ts:5']);
  });

  it("reads a picture's traits, and not its name, in the places that show any picture", () => {
    // A new picture needs no edit in any of these.
    const reasons: Readonly<Record<string, string>> = {
      'app/base/picture/oneSpelling.ts': 'the released spellings',
      'app/page/lectures/live/PictureFollower.ts': 'chooses between the map and the diagram',
      'app/page/lessons/playerStore.ts': 'a tab of the live Traffic view',
      'app/page/lessons/showTask.ts': 'the tabs of the live Application view',
      'app/page/recorder/differencesFromPage.ts': 'what only the live views have',
      'app/page/recorder/proposal/choosePicture.ts':
        'whether an open tab or rollout is still meant',
      'app/page/recorder/proposeText.ts': 'titles for the live views that have no caption',
      'course/lessons/experiment/pictureMistakes.ts': 'the runner records Over time itself',
    };
    const hosts =
      /^(course\/lessons|app\/base\/(picture|experiment)|app\/views\/comparison|app\/page\/(authoring|experiments|figures|lectures|lessons|pictures|reader|recorder))\/|\/(openSubview|followRollouts|pictureOf)\.ts$/;
    const testing = sources.filter((s) => hosts.test(s.path) && testsPictureName(parse(s)));
    expect(testing.map((s) => s.path).sort()).toEqual(Object.keys(reasons));
    for (const text of [
      "step.view === 'cluster'",
      "shown['show'] !== 'storage'",
      "new Set(['show:time'])",
      "switch (scene) { case 'write': }",
    ]) {
      expect(testsPictureName(parse({ path: 'a.ts', text })), text).toBe(true);
    }
  });

  it('reads no store in a drawing, and asks the worker nothing', () => {
    // These count what is still loading, which is no fact of a picture.
    const exempt = new Set(['app/base/kit/drawn.ts', 'app/base/kit/fetchLate.ts']);
    const stores = sources.filter((s) => s.specifiers.some((name) => name.startsWith('zustand')));
    const banned = new Set([...stores.map((s) => s.path), 'app/base/session/session.ts']);
    const importsBy = new Map(sources.map((s) => [s.path, s.ownImports]));
    // For each file that a drawing needs, the imports that lead to it.
    const ways = new Map(sources.flatMap(drawingsIn).map((path) => [path, path]));
    for (const [path, way] of ways) {
      if (exempt.has(path) || banned.has(path)) continue;
      for (const { to, isType } of importsBy.get(path) ?? [])
        if (!isType && !ways.has(to)) ways.set(to, `${way} > ${to}`);
    }
    expect(
      [...ways].filter(([path]) => banned.has(path) && !exempt.has(path)).map(([, way]) => way),
    ).toEqual([]);
    expect([...ways.keys()]).toContain('app/panels/canvas/drawing/PodItem.tsx');
    // A definition that loaded its drawing in another way would escape this test.
    const definitions = sources.filter((s) => /^app\/views\/.*\/definition\.ts$/.test(s.path));
    const unseen = definitions.filter(
      (s) => drawingsIn(s).length === 0 && !/\bdefineLeg\(/.test(s.text),
    );
    expect(unseen.map((s) => s.path)).toEqual([]);
  });

  it("imports only types into a picture's traits, which every place loads", () => {
    expect(
      imports.filter(({ from, isType }) => /^app\/views\/.*\/traits\.ts$/.test(from) && !isType),
    ).toEqual([]);
  });

  it('has no barrels', () => {
    const bad = sources.filter(
      (s) => /(^|\/)index\.tsx?$/.test(s.path) || s.reexports || /^export \*/m.test(s.text),
    );
    expect(bad.map((s) => s.path)).toEqual([]);
  });

  it('names files after what they export, and nothing by an overloaded word', () => {
    expect(sources.filter(misnamed).map((s) => s.path)).toEqual([]);
    expect(sources.flatMap(overloaded)).toEqual([]);
  });

  it('keeps files and functions small', () => {
    const long = all
      .map((s) => ({ path: s.path, lines: s.text.split('\n').length - 1 }))
      .filter((s) => s.lines > linesMax(s.path));
    expect(long).toEqual([]);
    expect(sources.flatMap((s) => s.longFunctions)).toEqual([]);
  });

  it('names what a function gets beyond four parameters', () => {
    expect(sources.flatMap((s) => s.longParameterLists)).toEqual([]);
  });

  it('leaves nothing for later', () => {
    const words = /\b(TO[D]O|FIX[M]E|X[X]X|H[A]CK)\b/;
    expect(all.filter((s) => words.test(s.text)).map((s) => s.path)).toEqual([]);
    // A test that cannot run everywhere takes the options of `skipUnless`, which give a reason.
    const skipped = /\b(it|test|describe)\.(skip|skipIf|runIf|only|todo|fixme)\b/;
    const tests = all.filter((s) => s.path.endsWith('.test.ts') && s.path !== 'tidy.test.ts');
    expect(tests.filter((s) => skipped.test(s.text)).map((s) => s.path)).toEqual([]);
  });

  it('connects the real session in tests, and mocks no part of it', () => {
    const replaces =
      /\b(mock|doMock)\(\s*(import\()?'[^']*\/session\.ts'|\b(spyOn|assign)\(\s*session,/;
    expect(all.filter((s) => replaces.test(s.text)).map((s) => s.path)).toEqual([]);
  });

  it('lets no effect return a value by accident', () => {
    // React calls whatever an effect returns, and the type `void` does not promise undefined:
    // `scrollIntoView` returns a Promise in newer browsers. So a cleanup needs an explicit `return`.
    const implicit: string[] = [];
    for (const { path, program } of sources
      .filter(({ text }) => text.includes('Effect('))
      .map(parse)) {
      visit(program, (node) => {
        const name = (node['callee'] as SourceNode | undefined)?.['name'];
        if (name !== 'useEffect' && name !== 'useLayoutEffect') return;
        const [effect] = node['arguments'] as SourceNode[];
        const body = (effect!['body'] as SourceNode | undefined)?.type;
        if (body !== 'BlockStatement' && body !== 'ArrowFunctionExpression') implicit.push(path);
      });
    }
    expect(implicit).toEqual([]);
  });

  it('guards every browser test against errors', () => {
    const unguarded = filesBelow(E2E).filter((file) => {
      const text = file.endsWith('.spec.ts') ? readFileSync(join(E2E, file), 'utf8') : '';
      return (
        /\btest\b(?! as ).* from '@playwright/.test(text) &&
        /async \(\{[^}]*\b(page|context|browser)\b/.test(text)
      );
    });
    expect(unguarded).toEqual([]);
  });

  it('reads paths in the same way on every system', () => {
    const listsAtDepth = /readdirSync\(.*\brecursive\b/;
    const listing = all.filter((source) => listsAtDepth.test(source.text));
    expect(listing.map((source) => source.path)).toEqual(['tooling/build/filesBelow.ts']);
    // The `pathname` of a file's URL has %20 for a space, and /C:/ on Windows: use fileURLToPath.
    const usesPathname = /import\.meta\.url\)\.pathname/;
    expect(all.filter((source) => usesPathname.test(source.text))).toEqual([]);
  });

  it('makes no RegExp from text that a user can write', () => {
    // JavaScript's engine backtracks, so a user's pattern can freeze it: use engine/go/regexp.ts.
    const reasons: Readonly<Record<string, string>> = {
      'app/panels/editor/writing/indentRules.ts': 'its own constant patterns',
      'tooling/build/newerApis.ts': 'an identifier in the source',
      'engine/preset/Stencil.ts': 'alternatives of names that the preset generates',
      'engine/shell/text/Regex.ts': 'one character class, tested against one character',
      'engine/shell/tools/filters/columns.ts': 'a character class from a constant table',
      'engine/go/yaml/yamlSchema.ts': 'its own constant patterns',
      'site/standalone/preloadLink.ts': 'the patterns of the table of destinations',
      'tooling/testing/golden/TemplateMatcher.ts': 'texts of recordings',
      'tooling/testing/golden/tracesNames.ts': 'names in recordings',
    };
    const isConstant = (node: unknown): boolean => {
      const n = node as SourceNode;
      if (n.type === 'Identifier') return /^[A-Z][A-Z\d_]+$/.test(n['name'] as string);
      if (n.type === 'TaggedTemplateExpression') return isConstant(n['quasi']);
      if (n.type === 'TemplateLiteral') return (n['expressions'] as unknown[]).every(isConstant);
      return n.type === 'Literal';
    };
    const found = new Set<string>();
    for (const s of sources.filter(({ text }) => text.includes('RegExp'))) {
      visit(parse(s).program, (n) => {
        const callee = n['callee'] as SourceNode | undefined;
        const name = ((callee?.['property'] as SourceNode | undefined) ?? callee)?.['name'];
        const [pattern] = (n['arguments'] as unknown[] | undefined) ?? [];
        if (name === 'RegExp' && !isConstant(pattern)) found.add(s.path);
      });
    }
    expect([...found].sort()).toEqual(Object.keys(reasons).sort());
  });
});
