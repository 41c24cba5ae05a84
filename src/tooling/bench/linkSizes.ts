// The downloads of a link to a lesson or a lecture, apart from those of `size.ts`.
import { readdirSync, readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';

/** The most that each download may take, kB with gzip. */
export const LINK_BUDGETS = {
  frame: 51,
  fonts: 164,
  shared: 361,
  'second-worker': 532,
  'default-boot': 83,
  'lesson-boot': 120,
  lesson: 166,
  course: 26,
  shell: 193,
  lecture: 218,
  scene: 50,
};

/** An entry of Vite's manifest. Its imports are the keys of other entries. */
interface Chunk {
  readonly file: string;
  readonly imports?: readonly string[];
  readonly dynamicImports?: readonly string[];
  readonly css?: readonly string[];
}

const read = (file: string): Buffer => readFileSync(`dist/page/${file}`);

const sizeOf = (files: readonly string[]): number =>
  files.reduce((sum, file) => sum + gzipSync(read(file)).length, 0) / 1000;

/** Throws if nothing matches, because a renamed file would otherwise keep any budget. */
function matching(names: readonly string[], pattern: RegExp): readonly string[] {
  const found = names.filter((name) => pattern.test(name));
  if (found.length === 0) throw new Error(`no built file matches ${pattern.source}`);
  return found;
}

const assets = (...patterns: readonly RegExp[]): readonly string[] =>
  patterns.flatMap((p) => matching(readdirSync('dist/page/assets'), p).map((f) => `assets/${f}`));

/** Measures those downloads, kB. Texts are counted in Korean, and of courses and scenes the largest. */
export function linkDownloads(): Record<keyof typeof LINK_BUDGETS, number> {
  const manifest = JSON.parse(String(read('.vite/manifest.json'))) as Record<string, Chunk>;
  const sources = (...patterns: readonly RegExp[]): readonly string[] =>
    patterns.flatMap((pattern) => matching(Object.keys(manifest), pattern));
  const filesOf = (entries: readonly string[]): readonly string[] => {
    const keys = new Set(entries);
    for (const key of keys) for (const other of manifest[key]!.imports ?? []) keys.add(other);
    return [...new Set([...keys].flatMap((k) => [manifest[k]!.file, ...(manifest[k]!.css ?? [])]))];
  };
  const added = (entries: readonly string[], before: readonly string[] = []): number => {
    const loaded = filesOf(['index.html', ...before]);
    return sizeOf(filesOf(entries).filter((file) => !loaded.includes(file)));
  };
  const largest = (pattern: RegExp, before: readonly string[]): number =>
    Math.max(...sources(pattern).map((source) => added([source], before)));

  const common = sources(/runLink/, /textFiles/, /\/lessons\.ko/, /switchViews/, /copyNames/);
  const lesson = [
    ...common,
    ...sources(/destinations\/lesson/, /\/LessonLayout\.tsx/, /TaskPane/, /\/Messages\.tsx/),
  ];
  const lecture = [
    ...common,
    ...sources(
      /destinations\/slides/,
      /LectureView/,
      /core-concepts\.yaml\?lecture/,
      /\/(lecture|notes|keys|presenter)\.ko/,
    ),
  ];
  const withDrawing = (definition: string): number =>
    added([definition, ...(manifest[definition]!.dynamicImports ?? [])], lecture);
  return {
    frame: sizeOf([
      'index.html',
      'plainWords.js',
      ...assets(/^main-.*css/, /^preloadLink-/, /^trafficWorker-/),
    ]),
    fonts: sizeOf(assets(/^kubarium-.*woff2/, /^hangul-.*css/)),
    shared: sizeOf(assets(/^sharedSecond-/, /^sharedExports-/)),
    'second-worker': sizeOf(assets(/^questions-/)),
    'default-boot': sizeOf(assets(/^booted\.default-/)),
    'lesson-boot': sizeOf(assets(/^booted\.lesson-/)),
    lesson: added(lesson),
    course: largest(/^virtual:courses\//, lesson),
    shell: added(sources(/pageShell/, /runLine/), lesson),
    lecture: added(lecture),
    scene: Math.max(
      largest(/views\/scenes\/.*Scene\.tsx$/, lecture),
      ...sources(/views\/scenes\/.*\/definition\.ts$/).map(withDrawing),
      // The legs share the definition that loads their drawings.
      added(sources(/scenes\/network\/definition/, /legPictures.*\.js$/), lecture),
    ),
  };
}
