import type { FieldSpec, Image } from '../config/Kustomization.ts';
import { matchesPattern } from '../tree/fieldPath.ts';
import type { Tree } from '../tree/Tree.ts';
import { asScalar, fieldOf, Scalar } from '../tree/Tree.ts';
import type { Step } from './Step.ts';
import { visitFields } from './visitFields.ts';

function changedImage(image: string, { newName, newTag, digest, tagSuffix }: Image): string {
  const hostEnd = Math.max(image.indexOf('/'), 0);
  const [, path, tag = '', oldDigest = ''] = /^([^:@]*):?([^@]*)@?(.*)$/s.exec(
    image.slice(hostEnd),
  )!;
  const name = newName || image.slice(0, hostEnd) + path;
  const joined = (t = '', d = ''): string => name + (t && `:${t}`) + (d && `@${d}`);
  if (newTag || digest) return joined(newTag, digest);
  return tagSuffix ? joined(tag + tagSuffix) : joined(tag, oldDigest);
}

/** Visits the image of every item in lists named `containers` or `initContainers`, at any depth. */
function visitContainers(node: Tree, visit: (image: Tree) => void): void {
  if (node instanceof Scalar) return;
  for (const [key, child] of node.entries()) {
    visitContainers(child, visit);
    if ((key !== 'containers' && key !== 'initContainers') || !Array.isArray(child)) continue;
    for (const image of child.map((container) => fieldOf(container, 'image')))
      if (image) visit(image);
  }
}

/**
 * Changes the images whose name matches a pattern. A field that is both in a container and in the
 * specs is changed twice, so `tagSuffix` is appended twice, as in the real kustomize.
 */
export function setImage(entry: Image = {}, specs: readonly FieldSpec[] = []): Step {
  const pattern = `^${entry.name ?? ''}(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$`;
  const visit = (node: Tree): void => {
    const image = asScalar(node);
    if (matchesPattern(pattern, image.text)) image.assign(changedImage(image.text, entry));
  };
  return (all) => {
    for (const r of all.filter(({ id }) => id.kind !== 'CustomResourceDefinition')) {
      visitContainers(r.tree, visit);
      visitFields(r, specs, { visit });
    }
  };
}
