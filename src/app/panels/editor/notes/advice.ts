import type { Node, YAMLMap } from 'yaml';
import { isMap, isNode, isScalar, isSeq, visit } from 'yaml';
import type { OddText } from '../../../../kubectl/manifest/oddText.ts';
import { oddText } from '../../../../kubectl/manifest/oddText.ts';
import type { ManifestDocument } from '../../../../kubectl/manifest/readManifest.ts';
import { lineOf, readManifest } from '../../../../kubectl/manifest/readManifest.ts';
import { slipsIn } from './slipsIn.ts';

/** A short note about what is in the editor, and an edit that would help. */
export interface Advice {
  readonly code: 'shell' | 'dockerNamespace' | 'slip' | 'apiVersion' | OddText['code'];
  readonly line: number;
  readonly params: Readonly<Record<string, string>>;
  /** The text as the edit would leave it. */
  readonly fixed?: string;
  /** The name of the Pod or workload that the note is about. */
  readonly about?: string;
}

/** A longer text is not parsed, because this runs after every keystroke. */
const PARSED_MAX = 30_000;

const SHELL_IMAGE =
  /^(?:docker\.io\/)?(?:library\/)?(?:ubuntu|debian|busybox|alpine|fedora|bash)(?:[:@]|$)/;
const COMMAND = '["sleep", "infinity"]';

function lineIn(doc: ManifestDocument, node: Node): number {
  return doc.startLine + lineOf(doc.text, node.range![0]) - 1;
}

/** Returns where a document begins: at the start of a line, unless JSON precedes it there. */
function startIn(text: string, doc: ManifestDocument): number {
  const lineStart = text.split('\n', doc.startLine - 1).reduce((n, l) => n + l.length + 1, 0);
  return Math.max(lineStart, text.indexOf(doc.text.trimEnd(), lineStart));
}

function slipAdvice(text: string, doc: ManifestDocument): readonly Advice[] {
  return slipsIn(doc.tree?.contents).map(({ word, meant, kind }) => {
    const start = startIn(text, doc) + word.range![0];
    const typed = word.source ?? '';
    return {
      code: kind ? 'apiVersion' : 'slip',
      line: lineIn(doc, word),
      params: { typed, meant, ...(kind && { kind }) },
      // Quotes around the word stay.
      fixed: text.slice(0, start) + text.slice(start).replace(typed, meant),
    };
  });
}

/** Returns the containers of a document that the kubelet restarts after they have completed. */
function restartedContainers(doc: ManifestDocument): readonly YAMLMap[] {
  const found: YAMLMap[] = [];
  visit(doc.tree ?? null, {
    Map(_, spec) {
      const containers: unknown = spec.get('containers');
      if (isSeq(containers) && (spec.get('restartPolicy') ?? 'Always') === 'Always')
        found.push(...containers.items.filter(isMap));
    },
  });
  return found;
}

/** Adds the command after a container's image, and leaves all other text as it is. */
function withCommand(text: string, doc: ManifestDocument, container: YAMLMap, image: Node): string {
  const columnOf = (at: number): number => at - doc.text.lastIndexOf('\n', at - 1) - 1;
  const end = startIn(text, doc) + image.range![1];
  if (container.flow) return `${text.slice(0, end)}, "command": ${COMMAND}${text.slice(end)}`;
  const lineEnd = end + text.slice(end).search(/\r?\n|$/);
  const newLine = text.includes('\r\n') ? '\r\n' : '\n';
  const line = `${' '.repeat(columnOf(container.range![0]))}command: ${COMMAND}`;
  return text.slice(0, lineEnd) + newLine + line + text.slice(lineEnd);
}

function shellAdvice(text: string, doc: ManifestDocument): readonly Advice[] {
  return restartedContainers(doc).flatMap((container) => {
    const image: unknown = container.get('image', true);
    const runs = ['command', 'args', 'stdin', 'tty', '<<'].some((key) => container.get(key));
    if (runs || !isScalar(image) || !SHELL_IMAGE.test(String(image.value))) return [];
    return {
      code: 'shell',
      line: lineIn(doc, image),
      params: { image: String(image.value) },
      fixed: withCommand(text, doc, container, image),
      about: String(doc.tree!.getIn(['metadata', 'name'])),
    };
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

/** Returns advice for a manifest: on its characters, and on the objects of the documents that parse. */
export function adviceFor(text: string): readonly Advice[] {
  const docs = text.length > PARSED_MAX ? [] : readManifest(text);
  return [
    ...oddText(text.split('\n')),
    ...docs.flatMap((doc) => slipAdvice(text, doc)),
    ...docs.flatMap((doc) => shellAdvice(text, doc)),
    ...namespaceAdvice(docs),
  ];
}
