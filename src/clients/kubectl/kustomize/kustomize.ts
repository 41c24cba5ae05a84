import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import { accumulate } from './accumulate.ts';
import { BuildError, inContext } from './BuildError.ts';
import type { Kustomization } from './config/Kustomization.ts';
import { readKustomization } from './config/readKustomization.ts';
import { checkedObject } from './readResources.ts';
import type { Resource } from './Resource.ts';
import { distinct } from './Resource.ts';
import type { ResourceId } from './ResourceId.ts';
import { idText, sortedByKind } from './ResourceId.ts';
import type { BuildEnv } from './Root.ts';
import { Root } from './Root.ts';
import { appendHash } from './steps/generators.ts';
import { updateReferences } from './steps/references.ts';
import { expandVars } from './steps/vars.ts';
import { setStrings } from './tree/Tree.ts';
import { toJson } from './tree/treeJson.ts';

/** An object of the output. */
export interface Built {
  readonly id: ResourceId;
  readonly yaml: string;
}

const LOCAL_CONFIG = 'config.kubernetes.io/local-config';

/** Annotations of kustomize's tools, which the output never has. */
const BOOKKEEPING =
  /^(?:(?:internal\.)?config\.kubernetes\.io\/(?:path|index)|internal\.config\.kubernetes\.io\/(?:id|seqindent|refBy|generatorBehavior|annotations-migration-resource-id)|config\.k8s\.io\/id|config\.kubernetes\.io\/origin|alpha\.config\.kubernetes\.io\/transformations)$/;

function ordered(all: Resource[], { sortOptions }: Kustomization): Resource[] {
  const { order, legacySortOptions } = sortOptions ?? { order: 'legacy' };
  if (order === 'legacy') return sortedByKind(all, (r) => r.id, legacySortOptions);
  if (order !== 'fifo')
    throw new BuildError("the field 'sortOptions.order' must be one of [fifo, legacy]");
  if (!legacySortOptions) return all;
  throw new BuildError(
    "the field 'sortOptions.legacySortOptions' is set but the selected sort order is 'fifo', not 'legacy'",
  );
}

function printed(r: Resource): Built {
  const kept = Object.entries(r.strings('annotations')).filter(([key]) => !BOOKKEEPING.test(key));
  setStrings(r.metadata, 'annotations', Object.fromEntries(kept));
  return { id: r.id, yaml: goYaml(inContext(idText(r.id), () => toJson(r.tree))) };
}

/**
 * Returns the objects that the kustomization in a directory describes. `-k` asks for an order of
 * its own, which `sortOptions` overrides with a warning. Models: sigs.k8s.io/kustomize 5.8.1
 */
export function kustomize(directory: string, env: BuildEnv, asksForOrder = false): Built[] {
  const root = new Root(env, directory);
  const k = readKustomization(root);
  const { resources, tables, vars } = accumulate(root, k);
  for (const r of resources) if (r.history.isHashed) appendHash(r);
  updateReferences(resources, tables.nameReference ?? []);
  const unused = expandVars(resources, vars, tables.varReference ?? []);
  if (unused.length > 0) env.log(`well-defined vars that were never replaced: ${unused.join(',')}`);
  for (const r of resources) checkedObject(r.tree);
  const shown = resources.filter(
    (r) => (r.strings('annotations')[LOCAL_CONFIG] ?? 'false') === 'false',
  );
  if (asksForOrder && k.sortOptions) {
    env.log(
      "Warning: Sorting order is set both in 'kustomization.yaml' ('sortOptions') and in a CLI flag ('--reorder'). Using the kustomization file over the CLI flag.",
    );
  }
  return ordered(distinct(shown), k).map(printed);
}

/** Returns the objects of a build as one manifest. */
export function manifestOf(objects: readonly Built[]): string {
  return objects.map(({ yaml }) => yaml).join('---\n');
}
