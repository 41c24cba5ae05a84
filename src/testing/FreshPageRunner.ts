import type { EvaluatedModuleNode, EvaluatedModules } from 'vite/module-runner';
import { TestRunner, vi } from 'vitest';

const PAGE = /\/src\/app\//;
/** The packages that keep the page's language. */
const LANGUAGE = /\/node_modules\/(react-)?i18next\//;

const isMock = ({ id }: EvaluatedModuleNode): boolean => id.startsWith('mock:');

/** Returns the modules with matching paths, and all that import them, even indirectly. */
function withImporters(modules: EvaluatedModules, paths: readonly RegExp[]): EvaluatedModuleNode[] {
  const loaded = [...modules.idToModuleMap.keys()];
  const ids = new Set(loaded.filter((id) => paths.some((path) => path.test(id))));
  for (const id of ids)
    for (const importer of modules.getModuleById(id)?.importers ?? []) ids.add(importer);
  return [...ids].flatMap((id) => modules.getModuleById(id) ?? []);
}

/** Makes the next import evaluate a module again, without asking Vite for its code. */
function reset(module: EvaluatedModuleNode): void {
  Object.assign(module, { promise: undefined, exports: undefined, evaluated: false });
}

/** Notes the timers that are set from now on. Returns a function that cancels them. */
function trackTimers(): () => void {
  const original = setTimeout;
  const timers: NodeJS.Timeout[] = [];
  globalThis.setTimeout = new Proxy(original, {
    apply(...call) {
      timers.push(Reflect.apply(...call) as NodeJS.Timeout);
      return timers.at(-1);
    },
  });
  return () => {
    globalThis.setTimeout = original;
    // The others belong to libraries, which go on using them.
    for (const timer of timers) if (timer.hasRef()) clearTimeout(timer);
  };
}

/**
 * Gives each test file new stores, the real globals, and no timers of an earlier page, as a reload
 * would. The engine and the test helpers stay loaded, even after `vi.resetModules`.
 */
export default class FreshPageRunner extends TestRunner {
  #cancelTimers: (() => void) | undefined;

  onBeforeCollect(paths: readonly string[]): void {
    // Vitest documents this property for custom runners, but declares it as private.
    const modules: EvaluatedModules = this['moduleRunner'].evaluatedModules;
    for (const module of withImporters(modules, [PAGE, LANGUAGE])) {
      const wasMocked = isMock(module) || 'mockedModule' in (module.meta ?? {});
      if (wasMocked) modules.invalidateModule(module);
      else reset(module);
    }
    vi.resetModules = () => {
      for (const module of withImporters(modules, [PAGE])) if (!isMock(module)) reset(module);
      return vi;
    };
    if (paths.some((path) => PAGE.test(path))) this.#cancelTimers = trackTimers();
  }

  override onAfterRunFiles(): void {
    super.onAfterRunFiles();
    vi.useRealTimers().unstubAllGlobals();
    this.#cancelTimers?.();
  }
}
