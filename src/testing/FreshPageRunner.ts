import type { EvaluatedModules } from 'vite/module-runner';
import { TestRunner } from 'vitest';

/** The page's modules, and the packages that keep its language. */
const HAS_STATE = /\/src\/app\/|\/node_modules\/(react-)?i18next\//;

/** Gives each test file new stores, as a reload would, but keeps the engine loaded. */
export default class FreshPageRunner extends TestRunner {
  onBeforeCollect(): void {
    // Vitest documents this property for custom runners, but declares it as private.
    const modules: EvaluatedModules = this['moduleRunner'].evaluatedModules;
    const stale = new Set([...modules.idToModuleMap.keys()].filter((id) => HAS_STATE.test(id)));
    for (const id of stale) {
      const module = modules.getModuleById(id);
      if (!module) continue;
      for (const importer of module.importers) stale.add(importer);
      modules.invalidateModule(module);
    }
  }
}
