import type { EvaluatedModules } from 'vite/module-runner';

const HAS_STATE = /\/src\/(app\/(?!.*\.test\.tsx)|main\.tsx)|\/node_modules\/(react-)?i18next\//;

export function forgetPageModules(): void {
  const modules: EvaluatedModules = (globalThis as any).__vitest_worker__.evaluatedModules;
  for (const [id, module] of modules.idToModuleMap) {
    if (!HAS_STATE.test(id)) continue;
    Object.assign(module, { promise: undefined, exports: undefined, evaluated: false });
    module.importers.clear();
  }
}
