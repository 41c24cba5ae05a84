import type { EvaluatedModuleNode, EvaluatedModules } from 'vite/module-runner';

export const PAGE = /\/src\/app\//;

/** The packages that keep the page's language. */
const LANGUAGE = /\/node_modules\/(react-)?i18next\//;

/** Vitest declares no type for this global, which its own `vi.resetModules` uses too. */
const loaded = (): EvaluatedModules =>
  Reflect.get(globalThis, '__vitest_worker__').evaluatedModules;

const isMock = ({ id }: EvaluatedModuleNode): boolean => id.startsWith('mock:');

/** Returns the modules with matching paths, and all that import them, even indirectly. */
function withImporters(...paths: readonly RegExp[]): EvaluatedModuleNode[] {
  const modules = loaded();
  const all = [...modules.idToModuleMap.keys()];
  const ids = new Set(all.filter((id) => paths.some((path) => path.test(id))));
  for (const id of ids)
    for (const importer of modules.getModuleById(id)?.importers ?? []) ids.add(importer);
  return [...ids].flatMap((id) => modules.getModuleById(id) ?? []);
}

/** Makes the next import evaluate a module again, without asking Vite for its code. */
function reset(module: EvaluatedModuleNode): void {
  Object.assign(module, { promise: undefined, exports: undefined, evaluated: false });
}

/** Makes the next imports create new stores. The engine, the texts, and the mocks stay. */
export function forgetStores(): void {
  for (const module of withImporters(PAGE)) if (!isMock(module)) reset(module);
}

/** Also forgets the texts. */
export function forgetPage(): void {
  for (const module of withImporters(PAGE, LANGUAGE)) if (!isMock(module)) reset(module);
}

/** Also forgets the mocks. */
export function forgetPageAndMocks(): void {
  for (const module of withImporters(PAGE, LANGUAGE)) {
    const wasMocked = isMock(module) || 'mockedModule' in (module.meta ?? {});
    if (wasMocked) loaded().invalidateModule(module);
    else reset(module);
  }
}
