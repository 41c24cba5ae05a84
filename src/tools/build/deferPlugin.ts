import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import { normalizePath, parseSync } from 'vite';

/**
 * Modules that a cluster needs only after its first command, below `src`. The worker's build moves
 * them, with everything that only they import, into a second file. At the top level their importers
 * may refer to their functions, but call none and use no other export.
 */
const DEFERRED = [
  'engine/addons/ingress/routeOf.ts',
  'engine/api/apiextensions/cel/checkRules.ts',
  'engine/api/apiextensions/cel/compileCel.ts',
  'engine/api/apiextensions/cel/validateRules.ts',
  'engine/apiserver/admission/policyDenials.ts',
  'engine/apiserver/body/yamlBody.ts',
  'engine/kubelet/imageCode.ts',
  'engine/componentLog.ts',
  'engine/machineFiles.ts',
  'engine/traffic.ts',
  'engine/kubelet/podHttp.ts',
  'engine/network/cni/portmap.ts',
  'engine/etcd/replaceData.ts',
  'engine/kubelet/runtime/docker/dockerd.ts',
  'engine/kubelet/runtime/hostConnection.ts',
  'engine/kubelet/runtime/process/containerSystem.ts',
  'engine/network/client/clientOutput.ts',
  'engine/network/client/parseCommand.ts',
  'engine/apiserver/metrics/metricsApi.ts',
  'engine/controllers/podautoscaler/metricsClient.ts',
  'engine/controllers/podautoscaler/reconcile.ts',
  'engine/controllers/podautoscaler/status.ts',
  'engine/kubelet/evictionRank.ts',
  'engine/kubelet/usage/Cgroups.ts',
  'engine/kubelet/usage/MetricsServer.ts',
  'engine/kubelet/usage/nodeStats.ts',
  'engine/kubelet/usage/statsEndpoints.ts',
  'engine/network/kubeproxy/sourceRules.ts',
  'engine/preset/openPreset.ts',
  'lab/ModeLab.ts',
  'worker/experiments.ts',
  'worker/labAnswer.ts',
  'worker/objectAnswer.ts',
  'worker/overview/listPage.ts',
  'worker/overview/nodeField.ts',
  'worker/overview/overview.ts',
  'worker/overview/relatedGroups.ts',
  'worker/machineAnswers.ts',
  'worker/rulesAnswer.ts',
  'worker/sceneAnswer.ts',
  'worker/usageAnswers.ts',
  'worker/why.ts',
].map((path) => normalizePath(join(import.meta.dirname, '../..', path)));

const LOADER = 'virtual:load-deferred';
const CHUNK = '\0deferred';
const STUB = '\0stub:';

/**
 * Returns a module with the same exports as the file. Its functions forward to the module that `$fill`
 * gets; other exports are undefined until then.
 */
function stubOf(file: string): string {
  const text = readFileSync(file, 'utf8');
  const names = parseSync(file, text)
    .module.staticExports.flatMap((e) => e.entries)
    .filter((e) => !e.isType)
    .map((e) => e.exportName.name);
  const exports = names.map((name) =>
    new RegExp(`^export function ${name}\\b`, 'm').test(text)
      ? `export let ${name} = (...args) => real.${name}(...args);`
      : `export let ${name};`,
  );
  return `let real; ${exports.join('')} export const $fill = (m) => ({ ${names.join()} } = real = m);`;
}

function forEachModule(line: (file: string, i: number) => string): string {
  return DEFERRED.map(line).join('\n');
}

function loaderCode(): string {
  const { stringify } = JSON;
  return `${forEachModule((_, i) => `import { $fill as f${i} } from ${stringify(STUB + i)};`)}
export default async () => {
  const all = await import(${stringify(CHUNK)});
  ${forEachModule((_, i) => `f${i}(all.m${i});`)}
};`;
}

/**
 * Splits the cluster's worker in two files and serves `virtual:load-deferred`, which loads the
 * second. The sources import each other directly, and run so in Node and in tests.
 */
export function deferPlugin(): Plugin {
  const names = new Set(DEFERRED.map((file) => basename(file)));
  return {
    name: 'defer',
    enforce: 'pre',
    // WebKit evaluates a worker's entry again when another file imports it. This moves the shared
    // code out of the entry.
    options: (options) => ({ ...options, preserveEntrySignatures: 'strict' }),
    resolveId(id, importer = '') {
      if (id === LOADER) return `\0${LOADER}`;
      if (id === CHUNK || id.startsWith(STUB)) return id;
      if (!id.startsWith('.') || !names.has(basename(id))) return undefined;
      if (DEFERRED.includes(importer)) return undefined;
      const i = DEFERRED.indexOf(normalizePath(join(importer, '..', id)));
      return i < 0 ? undefined : STUB + i;
    },
    load(id) {
      if (id === `\0${LOADER}`) return loaderCode();
      if (id.startsWith(STUB)) return stubOf(DEFERRED[Number(id.slice(STUB.length))]!);
      if (id !== CHUNK) return undefined;
      return forEachModule((file, i) => `export * as m${i} from ${JSON.stringify(file)};`);
    },
  };
}

/** Serves an empty `virtual:load-deferred` for the development server, which does not split. */
export function noDeferPlugin(): Plugin {
  return {
    name: 'no-defer',
    apply: 'serve',
    resolveId: (id) => (id === LOADER ? `\0${LOADER}` : undefined),
    load: (id) => (id === `\0${LOADER}` ? 'export default async () => {};' : undefined),
  };
}
