import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import { quoted } from '../../../../engine/kubectl/errors.ts';
import { attempt, BuildError, inContext } from '../BuildError.ts';
import type { Patch } from '../config/Kustomization.ts';
import { readResources, resourcesInFile } from '../readResources.ts';
import { distinct, Resource, withId } from '../Resource.ts';
import { idText } from '../ResourceId.ts';
import type { Root } from '../Root.ts';
import { mergeTrees } from '../tree/mergeTrees.ts';
import { copyTree, Scalar, scalarAt, setStrings } from '../tree/Tree.ts';
import { applyOperations, readOperations } from './jsonPatches.ts';
import { patchTargets } from './selectors.ts';
import type { Step } from './Step.ts';

/** Returns the one resource that has the id of a patch, or had it earlier. */
function namedBy(all: readonly Resource[], patch: Resource): Resource {
  const found = withId(all, patch.id);
  if (found.length === 1) return found[0]!;
  const id = idText(patch.id);
  throw new BuildError(
    `${found.length > 0 ? 'multiple' : 'no'} matches for Id ${id}; failed to find unique target for patch ${id}`,
  );
}

/** Merges a patch into a resource, which keeps its namespace, and without options its name and kind. */
function merge(r: Resource, patch: Resource, options: Patch['options'] = {}): void {
  const { kind, name, namespace } = r.id;
  if (options.allowNameChange || options.allowKindChange) {
    r.rememberId();
    setStrings(patch.metadata, 'annotations', patch.strings('annotations'));
  }
  r.change(() => {
    if (!mergeTrees(r.tree, patch.tree)) r.tree.clear();
  });
  if (r.tree.size === 0) return;
  if (!options.allowKindChange) r.tree.put('kind', new Scalar(kind));
  r.setName(options.allowNameChange ? r.id.name : name, namespace);
}

/** Merges a copy of a patch into each target. In the copy, a label or annotation `null` is a string. */
function mergeCopies(
  targets: readonly Resource[],
  patch: Resource,
  options?: Patch['options'],
): void {
  for (const r of targets) {
    const copy = new Resource(copyTree(patch.tree));
    for (const field of ['labels', 'annotations'] as const)
      setStrings(copy.metadata, field, patch.strings(field));
    copy.tree.put('apiVersion', new Scalar(scalarAt(r.tree, 'apiVersion')));
    merge(r, copy, options);
  }
}

function mergeStep(patches: readonly Resource[], { target, options }: Patch, source: string): Step {
  return (all) => {
    if (target && patches.length > 1) {
      throw new BuildError(
        `Multiple Strategic-Merge Patches in one \`patches\` entry is not allowed to set \`patches.target\` field: ${source}`,
      );
    }
    for (const patch of patches) {
      if (target) {
        const shown = `${idText(target)}:a=${target.annotationSelector ?? ''}:l=${target.labelSelector ?? ''}`;
        const context = `unable to find patch target ${quoted(shown)} in \`resources\``;
        mergeCopies(
          inContext(context, () => patchTargets(all, target)),
          patch,
          options,
        );
        distinct(all);
      } else {
        const context = `no resource matches strategic merge patch ${quoted(idText(patch.id))}`;
        const r = inContext(context, () => namedBy(all, patch));
        merge(r, patch, options);
      }
    }
  };
}

/** Configures an entry of `patches`: strategic merge patches, or a JSON patch. */
export function patchStep(root: Root, entry: Patch): Step {
  const { path = '', target } = entry;
  const inline = entry.patch?.trim() ?? '';
  if (inline === '' && path === '')
    throw new BuildError(`must specify one of patch and path in\n${goYaml(entry)}`);
  if (inline !== '' && path !== '')
    throw new BuildError(`patch and path can't be set at the same time\n${goYaml(entry)}`);
  const source = inline ? `[patch: ${quoted(inline)}]` : `[path: ${quoted(path)}]`;
  const text =
    inline || inContext(`failed to get the patch file from path(${path})`, () => root.text(path));
  const patches = attempt(() => readResources(text));
  if (!(patches instanceof BuildError)) return mergeStep(patches, entry, source);
  const operations = attempt(() => readOperations(text));
  if (operations instanceof BuildError)
    throw new BuildError(`unable to parse SM or JSON patch from ${source}`);
  return (all) => {
    if (!target) throw new BuildError(`must specify a target for JSON patch ${source}`);
    for (const r of patchTargets(all, target)) {
      r.rememberId();
      applyOperations(r, operations);
    }
  };
}

/** Configures `patchesStrategicMerge`. Each entry is a patch or the path of a file. */
export function strategicMergeStep(root: Root, entries: readonly string[], inline = ''): Step {
  if (entries.length === 0 && inline === '')
    throw new BuildError('empty file path and empty patch content');
  const patches = entries.flatMap((entry) => {
    const found = attempt(() => readResources(entry));
    return found instanceof BuildError ? resourcesInFile(root, entry) : found;
  });
  patches.push(...readResources(inline));
  if (patches.length === 0)
    throw new BuildError(
      `patch appears to be empty; files=[${entries.join(' ')}], Patch=${inline}`,
    );
  return (all) => {
    for (const patch of patches) mergeCopies([namedBy(all, patch)], patch);
    distinct(all);
  };
}

/** An entry of `patchesJson6902`, whose `patch` is `jsonOp` here. */
export interface Json6902 extends Pick<Patch, 'path' | 'target'> {
  readonly jsonOp?: string | undefined;
}

/** Configures an entry of `patchesJson6902`. References do not follow a name that it changes. */
export function json6902Step(root: Root, { path = '', jsonOp = '', target }: Json6902): Step {
  if (!target?.name) throw new BuildError('must specify the target name');
  if (path === '' && jsonOp === '') throw new BuildError('empty file path and empty jsonOp');
  if (path !== '' && jsonOp !== '')
    throw new BuildError('must specify a file path or jsonOp, not both');
  const text = jsonOp || root.text(path);
  if (text === '') throw new BuildError(`patch file '${path}' empty seems to be empty`);
  const operations = readOperations(text);
  if (operations.length === 0)
    throw new BuildError(`patch appears to be empty; file=${path}, JsonOp=${text}`);
  return (all) => {
    for (const r of patchTargets(all, target)) applyOperations(r, operations);
  };
}
