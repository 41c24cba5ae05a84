import { quoted } from '../../../engine/kubectl/errors.ts';
import { attempt, BuildError, inContext } from './BuildError.ts';
import { BUILT_IN_TABLES } from './config/builtInTables.ts';
import type { FieldTables } from './config/FieldTables.ts';
import { mergeTables, readTables } from './config/FieldTables.ts';
import type { Kustomization, Var } from './config/Kustomization.ts';
import { readKustomization } from './config/readKustomization.ts';
import { readResources, resourcesInFile } from './readResources.ts';
import type { Resource } from './Resource.ts';
import { distinct } from './Resource.ts';
import type { Root } from './Root.ts';
import { generatorSteps, transformerSteps } from './steps/fieldSteps.ts';
import { pluginStep } from './steps/pluginSteps.ts';
import type { Step } from './steps/Step.ts';
import { bindVars, mergeVars } from './steps/vars.ts';
import { MALFORMED } from './tree/readTrees.ts';

/** What kustomizations have produced so far. Hashes, references and vars wait for the end. */
export interface Accumulated {
  readonly resources: readonly Resource[];
  readonly tables: FieldTables;
  readonly vars: readonly Var[];
}

const NOTHING: Accumulated = { resources: [], tables: {}, vars: [] };

/** Merges tables, except in the usual build, which has only the built-in ones. */
function bothTables(old: FieldTables, added: FieldTables): FieldTables {
  const isUsual = added === BUILT_IN_TABLES && (old === added || old === NOTHING.tables);
  return isUsual ? added : mergeTables(old, added);
}

function joined(old: Accumulated, added: Accumulated): Accumulated {
  return {
    resources: distinct([...old.resources, ...added.resources]),
    tables: bothTables(old.tables, added.tables),
    vars: mergeVars(old.vars, added.vars),
  };
}

/** Adds a base, which is built alone, or a component, which goes on with what is there. */
function withDirectory(old: Accumulated, root: Root, isComponent: boolean): Accumulated {
  const path = `path '${root.directory}'`;
  const k = inContext(`couldn't make target for ${path}`, () => readKustomization(root));
  if (isComponent !== (k.kind === 'Component')) {
    throw new BuildError(
      isComponent
        ? `expected kind 'Component' for ${path} but got '${k.kind}'`
        : `expected kind != 'Component' for ${path}`,
    );
  }
  const built = inContext(`recursed accumulation of ${path}`, () =>
    accumulate(root, k, isComponent ? old : NOTHING),
  );
  return inContext(`recursed merging from ${path}`, () =>
    joined(isComponent ? NOTHING : old, built),
  );
}

/** Adds an entry of `resources`: a file, or else a directory. */
function withEntry(old: Accumulated, root: Root, path: string): Accumulated {
  const resources = attempt(() => {
    const read = inContext(`accumulating resources from '${path}'`, () =>
      distinct(resourcesInFile(root, path)),
    );
    return inContext(`merging resources from '${path}'`, () =>
      distinct([...old.resources, ...read]),
    );
  });
  if (!(resources instanceof BuildError)) return { ...old, resources };
  if (resources.message.includes(MALFORMED)) throw resources;
  return inContext(`accumulation err='${resources.message}'`, () =>
    withDirectory(old, root.open(path), false),
  );
}

function withComponent(old: Accumulated, root: Root, path: string): Accumulated {
  const component = attempt(() => root.open(path));
  if (component instanceof BuildError)
    throw new BuildError(`loader.New ${quoted(component.message)}`);
  const result = attempt(() => withDirectory(old, component, true));
  if (!(result instanceof BuildError)) return result;
  throw new BuildError(`accumulateDirectory: ${quoted(result.message)}`);
}

/** Returns the objects in `generators` or `transformers`: first the inline ones, then those of paths. */
function pluginConfigs(root: Root, entries: readonly string[] = []): readonly Resource[] {
  const inline = entries.map((entry) => attempt(() => distinct(readResources(entry))));
  const resources = distinct(inline.flatMap((found) => (found instanceof BuildError ? [] : found)));
  return entries
    .filter((_, i) => inline[i] instanceof BuildError)
    .reduce((old, path) => withEntry(old, root, path), { ...NOTHING, resources } as Accumulated)
    .resources;
}

function afterSteps(old: Accumulated, steps: readonly Step[]): Accumulated {
  let resources = [...old.resources];
  for (const step of steps) {
    step(resources);
    resources = resources.filter((r) => r.tree.size > 0);
  }
  return { ...old, resources };
}

function tablesOf(root: Root, { configurations = [] }: Kustomization): FieldTables {
  if (configurations.length === 0) return BUILT_IN_TABLES;
  const own = configurations.map((path) => readTables(root.text(path))).reduce(mergeTables, {});
  return mergeTables(BUILT_IN_TABLES, own);
}

/** Runs one kustomization: resources, generators, components, transformers. Models: KustTarget */
export function accumulate(root: Root, k: Kustomization, start = NOTHING): Accumulated {
  const read = inContext('accumulating resources', () =>
    (k.resources ?? []).reduce((old, path) => withEntry(old, root, path), start),
  );
  const own = tablesOf(root, k);
  const tables = inContext('merging config', () => bothTables(read.tables, own));
  const generators = inContext('loading generator plugins', () =>
    pluginConfigs(root, k.generators).map((r) =>
      inContext('failed to load generator', () => pluginStep(root, r, 'generator')),
    ),
  );
  const generated = afterSteps({ ...read, tables }, [...generatorSteps(root, k), ...generators]);
  const composed = inContext('accumulating components', () =>
    (k.components ?? []).reduce((old, path) => withComponent(old, root, path), generated),
  );
  const result = afterSteps(composed, [
    ...transformerSteps(root, k, composed.tables),
    ...pluginConfigs(root, k.transformers).map((r) => pluginStep(root, r, 'transformer')),
  ]);
  return inContext('merging vars', () => {
    bindVars(result.resources, k.vars ?? []);
    return { ...result, vars: mergeVars(result.vars, k.vars ?? []) };
  });
}
