import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { FILE_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import type { StatusError } from '../../../engine/kubectl/errors.ts';
import {
  ExitError,
  hasReason,
  KubectlError,
  oneOrMany,
  quoted,
} from '../../../engine/kubectl/errors.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { typeAndName } from '../../../engine/kubectl/print/objectPrinter.ts';
import { listItems, withoutManagedFields } from '../../../engine/kubectl/print/objectYaml.ts';
import type { Found } from '../../../engine/kubectl/targets.ts';
import { readTargets, targetsOf } from '../resources/targets.ts';
import { sendChange } from './changing.ts';

const HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

const NO_EDITOR = `not modelled: an editor outside of the page's terminal; set KUBE_EDITOR to a command, such as "sed -i s/OLD/NEW/"`;

/** An edit in progress: the objects as they were opened, and the temporary file. */
interface Draft {
  readonly c: Invocation;
  readonly found: readonly Found[];
  readonly path: string;
  /** Takes the edited text of objects that do not exist yet. */
  readonly create?: (text: string, path: string) => Promise<void>;
}

/** `kubectl edit`. Models: kubectl pkg/cmd/util/editor EditOptions.Run */
export const EDIT: Command = {
  flags: {
    ...FILE_FLAGS,
    record: { type: 'bool' },
    output: { type: 'string', short: 'o', initial: 'yaml' },
    validate: { type: 'string', bare: 'strict', initial: 'strict' },
  },
  async run(c) {
    const format = c.flags.text('output');
    if (format !== 'yaml') throw new KubectlError(`not modelled: kubectl edit -o ${format}`);
    const read = await readTargets(c, targetsOf(c, c.args, { typeMeansAll: true }));
    if (read.errors.length > 0) throw oneOrMany(read.errors)!;
    if (read.found.length === 0) throw new KubectlError('edit cancelled, no objects found');
    const found = read.found.map((f) => ({ ...f, object: withoutManagedFields(f.object) }));
    await editObjects({ c, found });
  },
};

/** Opens objects in the editor, and sends the changes or passes them to `create`. */
export async function editObjects(draft: Omit<Draft, 'path'>): Promise<void> {
  const { random, files } = draft.c.env;
  const path = `/tmp/kubectl-edit-${Math.floor((random?.() ?? 0) * 2 ** 32)}.yaml`;
  await editUntilAccepted({ ...draft, path });
  if (files?.find(path)) files.remove(path);
}

function textOf(found: readonly Found[]): string {
  const items = found.map((f) => f.object);
  return goYaml(
    items.length > 1 ? { apiVersion: 'v1', items, kind: 'List', metadata: {} } : items[0],
  );
}

/** Opens the editor again after each refusal, with the reasons as comments at the top. */
async function editUntilAccepted(draft: Draft): Promise<void> {
  const { edit, err } = draft.c.env;
  if (!edit) throw new KubectlError(NO_EDITOR);
  const original = textOf(draft.found);
  let [text, reasons] = [original, ''];
  do {
    const before = text;
    // Lines of a text within the object are indented, and stay even if they begin with #.
    text = (await edit(draft.path, HEADER + reasons + text)).replace(/^#.*\n?/gm, '');
    if (reasons !== '' && text === before)
      throw keptFile(draft, 'Edit cancelled, no valid changes were saved.');
    if (text === original) return err('Edit cancelled, no changes made.\n');
    if (!/^\s*[^#\s]/m.test(text)) return err('Edit cancelled, saved file was empty.\n');
    reasons = await send(draft, text);
  } while (reasons !== '');
}

function keptFile({ c, path }: Draft, failure: string | Error): Error {
  c.env.err(`A copy of your changes has been stored to ${quoted(path)}\n`);
  return typeof failure === 'string' ? new KubectlError(failure) : failure;
}

function comment(text: string): string {
  return `# ${text.replaceAll('\n', '\n# ')}\n#\n`;
}

function identityOf(o: KubeObject | undefined): string {
  return [o?.apiVersion, o?.kind, o?.metadata?.name].join();
}

/** Returns the opened object of which this is the edited form. */
function originalOf(draft: Draft, edited: KubeObject): Found {
  const named = draft.found.filter((f) => identityOf(f.object) === identityOf(edited));
  if (named.length === 0)
    throw keptFile(draft, 'At least one of apiVersion, kind and name was changed');
  const namespace = edited.metadata?.namespace ?? named[0]!.object.metadata?.namespace;
  const original = named.find((f) => f.object.metadata?.namespace === namespace);
  if (original) return original;
  throw keptFile(
    draft,
    `the namespace from the provided object ${quoted(namespace!)} does not match the namespace ${quoted(draft.c.namespace)}. You must pass '--namespace=${namespace}' to perform this operation.`,
  );
}

/** Sends the changes. Returns the comments with which the file is opened again, or ''. */
async function send(draft: Draft, text: string): Promise<string> {
  const { c, path } = draft;
  const documents = readManifest(text);
  const mistake = documents.find((d) => d.mistake)?.mistake;
  if (mistake) return comment(`The edited file had a syntax error: ${mistake.message}`);
  if (draft.create) {
    await draft.create(text, path).catch((e: Error) => Promise.reject(keptFile(draft, e)));
    return '';
  }
  let [reasons, exit] = ['', ''];
  for (const edited of documents.flatMap((d) => objectsIn(d.value as KubeObject))) {
    const f = originalOf(draft, edited);
    const type = [f.kind.resource, f.kind.group].filter(Boolean).join('.');
    const subject = `${type} ${quoted(f.object.metadata?.name ?? '')}`;
    try {
      const changed = await sendChange(c, f, edited, 'kubectl-edit');
      c.env.out(`${typeAndName(f.object)} ${changed ? 'edited' : 'skipped'}\n`);
    } catch (e) {
      c.env.signal.throwIfAborted();
      if (hasReason(e, 'Invalid')) {
        const causes = (e as StatusError).status.details?.causes ?? [];
        const lines = causes.map(({ field = '', message = '' }) => `\n* ${field}: ${message}`);
        reasons += comment(
          `${subject} was not valid${lines.length > 0 ? ':' : ''}${lines.join('')}`,
        );
        c.env.err(`error: ${subject} is invalid\n`);
      } else if (hasReason(e, 'NotFound')) {
        exit = `The edits you made on deleted resources have been saved to ${quoted(path)}\n`;
        c.env.err(`error: ${subject} could not be found on the server\n`);
      } else {
        exit = `You can run \`kubectl replace -f ${path}\` to try this update again.\n`;
        c.env.err(`error: ${subject} could not be patched: ${(e as Error).message}\n`);
      }
    }
  }
  if (exit === '') return reasons;
  c.env.err(exit);
  throw new ExitError(1);
}

function objectsIn(value: KubeObject): readonly KubeObject[] {
  return listItems(value) ?? [value];
}
