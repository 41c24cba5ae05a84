import type { Node } from 'yaml';
import { isNode } from 'yaml';
import { templateOf, templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import type { TextError } from '../../../../help/errors/manifestAdvice.ts';
import { isMap } from '../../../../engine/go/json/jsonValue.ts';
import { fieldPlace, writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { byDocument } from '../../../../clients/kubectl/manifest/byDocument.ts';
import { oddText } from '../../../../clients/kubectl/manifest/oddText.ts';
import type { ManifestDocument } from '../../../../engine/kubectl/manifest/readManifest.ts';
import { lineOf, readManifest } from '../../../../engine/kubectl/manifest/readManifest.ts';
import type { Mistake } from '../../../../clients/kubectl/repair/RepairSearch.ts';
import type { ObjectChange } from '../change/changeManifest.ts';
import { namespaceFor } from '../change/findObject.ts';
import { imageFields } from '../images/imageFields.ts';

/** A short note about what is in the editor, and an edit that would help. */
export interface Advice
  extends TextError, Partial<Pick<Mistake, 'edit' | 'reportedAt' | 'subject'>> {
  readonly line: number;
  /** Its document as the edit would leave it. */
  readonly fixed?: string;
  /** The edit, if it changes a field of an object in the cluster. */
  readonly change?: ObjectChange;
  /** The name of the Pod or workload that the note is about. */
  readonly about?: string;
}

/** A longer text is not parsed, because this runs after every line. */
const PARSED_MAX = 30_000;

const SHELL_IMAGE =
  /^(?:docker\.io\/)?(?:library\/)?(?:ubuntu|debian|busybox|alpine|fedora|bash)(?:[:@]|$)/;
const COMMAND = ['sleep', 'infinity'];

function lineIn(doc: ManifestDocument, node: Node): number {
  return doc.startLine + lineOf(doc.text, node.range![0]) - 1;
}

/** Finds the containers that only start a shell, and that the kubelet restarts when it has exited. */
export function shellAdvice(text: string): readonly Advice[] {
  if (text.length > PARSED_MAX || !imageFields(text).some(({ image }) => SHELL_IMAGE.test(image)))
    return [];
  const namespace = namespaceFor(text);
  return [...writtenObjects(text, namespace)].flatMap(([object, { info }]) => {
    const { containers, restartPolicy = 'Always' } = templateOf(info.object)?.spec ?? {};
    if (!Array.isArray(containers) || restartPolicy !== 'Always') return [];
    return containers.flatMap((container: unknown, index): readonly Advice[] => {
      if (!isMap(container)) return [];
      const image = String(container['image']);
      const runs = ['command', 'args', 'stdin', 'tty'].some((key) => container[key]);
      if (runs || !SHELL_IMAGE.test(image)) return [];
      const path = [...templatePath(info.kind.kind)!, 'spec', 'containers', index];
      const { line } = fieldPlace(text, object, [...path, 'image'], namespace)!;
      const edits = [{ op: 'set', path: [...path, 'command'], value: COMMAND }] as const;
      return [
        { code: 'shell', line, params: { image }, change: { object, edits }, about: info.name },
      ];
    });
  });
}

function namespaceAdvice(docs: readonly ManifestDocument[]): readonly Advice[] {
  const field = (doc: ManifestDocument, name: string): unknown =>
    doc.tree?.getIn(['metadata', name]);
  const made = docs.some(
    (d) => d.tree?.get('kind') === 'Namespace' && field(d, 'name') === 'docker',
  );
  const user = made ? undefined : docs.find((d) => field(d, 'namespace') === 'docker');
  const node: unknown = user?.tree?.getIn(['metadata', 'namespace'], true);
  return isNode(node) ? [{ code: 'dockerNamespace', line: lineIn(user!, node), params: {} }] : [];
}

/** The schema knows better which values must be strings. */
const oddLines = byDocument((text) =>
  oddText(text.split('\n')).filter(({ code }) => code !== 'notText'),
);

/** Returns advice on a manifest's characters and namespaces. One repair fixes all characters of a sort. */
export function adviceFor(text: string): readonly Advice[] {
  const odd = new Map(
    oddLines(text)
      .toReversed()
      .map((one) => [one.code, one]),
  );
  const namesDocker = text.length <= PARSED_MAX && /namespace"?: *["']?docker\b/.test(text);
  return [...odd.values(), ...namespaceAdvice(namesDocker ? readManifest(text) : [])];
}
