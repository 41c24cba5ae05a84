import type { Identifier } from '@mdn/browser-compat-data';
import type { Plugin } from 'vite';
import { compatibilityData, isOldEnough } from './oldestBrowsers.ts';

/** Newer APIs that the code tests for before it uses them. */
const GUARDED: ReadonlySet<string> = new Set([
  'requestIdleCallback',
  'cancelIdleCallback',
  'startViewTransition',
]);

/**
 * Returns the names by which code reaches an API that one of the browsers lacks: `EyeDropper`,
 * `AbortSignal.any`, `navigator.share`, and `.showPopover` for a method whose name no older API has.
 */
function newerNames(): ReadonlySet<string> {
  const data = compatibilityData();
  const newer = new Set<string>();
  const older = new Set<string>();
  const owners = { ...data.api, ...data.javascript['builtins'] } as Record<string, Identifier>;
  for (const [owner, feature] of Object.entries(owners)) {
    const isOld = isOldEnough(feature);
    (isOld ? older : newer).add(owner);
    // Code can only get to the members of a newer interface by its name, or by a member of an older one.
    if (!isOld) continue;
    for (const [key, member] of Object.entries(feature)) {
      if (key === '__compat') continue;
      const name = key.replace(/_static$/, '');
      const into = isOldEnough(member as Identifier) ? older : newer;
      into.add(`${owner}.${name}`);
      if (owner === 'Window') into.add(name);
      if (/^(Window|Document|Navigator|Performance|Crypto)$/.test(owner))
        into.add(`${owner.toLowerCase()}.${name}`);
      // Methods of one word, such as `union`, are too often the project's own.
      if (/[a-z][A-Z]/.test(name)) into.add(`.${name}`);
    }
  }
  // `scheduler` alone is usually the cluster's.
  for (const name of ['yield', 'postTask']) newer.add(`scheduler.${name}`);
  return new Set([...newer].filter((name) => !older.has(name)));
}

let names: ReadonlySet<string> | undefined;

/** Returns the newer APIs that a module uses. It reads the text, so it misses an API behind an alias. */
export function newerApisIn(source: string): readonly string[] {
  const newer = (names ??= newerNames());
  const code = source.replaceAll(/\/\*[^]*?\*\/|\/\/.*|'[^'\n]*'/g, '');
  const isLocal = (name: string): boolean =>
    new RegExp(`(class|function|const|let|interface|type) ${name}\\b|[{,]\\s*${name}\\s*[,}]`).test(
      code,
    );
  const found = new Set<string>();
  for (const [, dot, name = '', member, call] of code.matchAll(
    /(\.?)\b([A-Za-z]\w*)(?=(?:\??\.(\w+))?(\(|<[\w, ]+>\()?)/g,
  )) {
    if (dot && !member && call && newer.has(`.${name}`)) found.add(`.${name}`);
    if (member && newer.has(`${name}.${member}`)) found.add(`${name}.${member}`);
    if (!dot && (member ?? call) && /[A-Z]/.test(name) && newer.has(name) && !isLocal(name))
      found.add(name);
  }
  return [...found].filter((name) => !GUARDED.has(name.replace(/^.*\./, '')));
}

/** Fails the page's build when the project's code uses an API that a supported browser lacks. */
export function newerApisPlugin(): Plugin {
  return {
    name: 'newer-apis',
    apply: 'build',
    enforce: 'pre',
    transform: {
      filter: { id: { include: /\.tsx?$/, exclude: /node_modules/ } },
      handler(code) {
        const found = newerApisIn(code);
        if (found.length > 0)
          this.error(`${found.join(', ')}: newer than the browsers that the README names`);
      },
    },
  };
}
