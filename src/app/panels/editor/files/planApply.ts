import { absolutePath } from '../../../../engine/shell/paths.ts';
import { notText } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import { editorText, isUneditedExample } from '../opening/fileContents.ts';
import {
  folderPrefix,
  isKustomization,
  isManifestName,
} from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { Build, Contents } from './buildKustomization.ts';
import { buildKustomization } from './buildKustomization.ts';
import type { SkippedFile } from './filesNotes.ts';
import { whyNoManifest } from '../../../../clients/kubectl/manifest/whyNoManifest.ts';

/** One `kubectl apply`: of a manifest, or with `build` of a kustomization. */
export interface ApplyStep {
  readonly name: string;
  readonly text: string;
  readonly build?: Build;
  /** Why nothing of it can be applied. */
  readonly error?: Build['error'];
}

/** What Apply all does with each file. Files that a kustomization reads are in neither list. */
export interface ApplyPlan {
  readonly steps: readonly ApplyStep[];
  readonly skipped: readonly SkippedFile[];
}

/** Returns whether other objects may need those of a text: it has a Namespace or defines a kind. */
export function comesFirst(text: string): boolean {
  return /\bkind["']?: *["']?(?:Namespace|CustomResourceDefinition)\b/.test(text);
}

/** Returns the step for the kustomization with this name. */
export function kustomizeStep(name: string, contents: Contents): ApplyStep {
  const build = buildKustomization(name, contents);
  return { name, text: build.text, build, error: build.error };
}

/** Looks at words and not at YAML, so that an overlay with a mistake still hides its base. */
function usedFolders(name: string, content: string): readonly string[] {
  const words = content.replace(/#.*/g, '').split(/[\s,'"[\]]+/);
  const own = absolutePath('/', folderPrefix(name));
  return words.map((word) => absolutePath(own, word)).filter((folder) => folder !== own);
}

/** Plans the kustomizations that no other one uses. Of overlays with the same objects, the first wins. */
function planKustomizations(names: readonly string[], contents: Contents): ApplyPlan {
  const used = new Set(names.flatMap((name) => usedFolders(name, contents.get(name)!)));
  const outermost = names.filter((name) => !used.has(absolutePath('/', folderPrefix(name))));
  const steps: ApplyStep[] = [];
  const skipped: SkippedFile[] = [];
  const ids = new Set<string>();
  // In a circle each is used by another one, and kustomize names that error.
  for (const name of outermost.length > 0 ? outermost : names) {
    if (/^kind: *["']?Component\b/m.test(contents.get(name)!)) continue;
    const step = kustomizeStep(name, contents);
    if (step.build!.ids.some((id) => ids.has(id))) skipped.push({ name, reason: 'overlay' });
    else {
      steps.push(step);
      for (const id of step.build!.ids) ids.add(id);
    }
  }
  return { steps, skipped };
}

function planFile(
  name: string,
  content: string,
  names: readonly string[],
): ApplyStep | SkippedFile {
  const decoded = editorText(name, content);
  const file = { name, text: 'text' in decoded ? decoded.text : content };
  const reason = whyNoManifest(file, names);
  if (reason) return { name, reason: reason === 'kustomization' ? 'unlisted' : reason };
  if ('text' in decoded) return file;
  if (!isManifestName(name)) return { name, reason: 'other' };
  const { line } = decoded;
  return { name, text: '', error: { file: name, line, message: notText(name, decoded) } };
}

/**
 * Decides what is applied, and in which order. `front` is the file in front: its overlay is preferred
 * to others. The unedited examples are applied only if the editor has nothing else, or if they
 * were `applied` before.
 */
export function planApply(
  contents: Contents,
  front: string,
  applied: readonly string[] = [],
): ApplyPlan {
  const names = [...contents.keys()].toSorted();
  const isInFront = (name: string): number => Number(folderPrefix(name) === folderPrefix(front));
  const kustomizations = names
    .filter(isKustomization)
    .toSorted((one, other) => isInFront(other) - isInFront(one));
  const isBelowKustomization = (name: string): boolean =>
    kustomizations.some((owner) => name.startsWith(folderPrefix(owner)));
  const built = planKustomizations(kustomizations, contents);
  const read = new Set(built.steps.flatMap((step) => step.build!.sources));
  const isExample = (name: string): boolean => isUneditedExample(name, contents.get(name)!);
  const hasOwn = names.some((name) => !isExample(name));
  const steps = [...built.steps];
  const skipped = [...built.skipped];
  for (const name of names.filter((other) => !read.has(other) && !isKustomization(other))) {
    const planned = planFile(name, contents.get(name)!, names);
    if (hasOwn && isExample(name) && !applied.includes(name))
      skipped.push({ name, reason: 'example' });
    else if ('reason' in planned) skipped.push(planned);
    else if (isBelowKustomization(name)) skipped.push({ name, reason: 'unlisted' });
    else steps.push(planned);
  }
  const rank = ({ text }: ApplyStep): number => Number(!comesFirst(text));
  return { steps: steps.toSorted((one, other) => rank(one) - rank(other)), skipped };
}
