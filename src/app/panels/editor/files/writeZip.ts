import { zipSync } from 'fflate/browser';
import { toBytes } from '../../../../engine/go/bytes.ts';
import { applyCommand } from '../apply/applyCommand.ts';
import { isUneditedExample } from '../opening/fileContents.ts';
import { folderPrefix, isKustomization } from '../../../../clients/kubectl/manifest/isManifest.ts';
import type { Contents } from './buildKustomization.ts';
import type { Zipped } from './filesNotes.ts';
import type { ApplyPlan } from './planApply.ts';
import { comesFirst, planApply } from './planApply.ts';
import { APPLY_SCRIPT, renamedLine, safeNames, UNIX_FILES } from '../opening/zipNames.ts';

/** The names that `kubectl apply -f FOLDER` reads. */
const READ_BY_KUBECTL = /\.(?:ya?ml|json)$/;

/** Returns the files that would make `kubectl apply -R -f .` fail, and that no other tool finds by name. */
function strangers({ skipped }: ApplyPlan, contents: Contents): ReadonlySet<string> {
  const folders = [...contents.keys()].filter(isKustomization).map(folderPrefix);
  const names = skipped
    .filter(({ reason }) => reason === 'compose' || reason === 'other')
    .map(({ name }) => name)
    .filter((name) => READ_BY_KUBECTL.test(name) && /^\s*[^\s#]/m.test(contents.get(name)!));
  return new Set(names.filter((name) => !folders.some((folder) => name.startsWith(folder))));
}

/** Returns the commands that do what Apply all does. One for the whole folder is used where it works. */
function commandsFor(
  { steps, skipped }: ApplyPlan,
  inZip: ReadonlyMap<string, string>,
): readonly string[] {
  const commands = steps.map(({ name, build }) => applyCommand(inZip.get(name)!, Boolean(build)));
  const isPlain =
    steps.every(({ name, build }) => !build && READ_BY_KUBECTL.test(name)) &&
    skipped.every(({ reason }) => reason !== 'chart' && reason !== 'unlisted');
  const first = commands.filter((_, index) => comesFirst(steps[index]!.text));
  return isPlain && steps.length > first.length + 1
    ? [...first, 'kubectl apply -R -f .']
    : commands;
}

/**
 * Packs files with their paths and exact bytes, and a script that applies them. Unedited examples are
 * left out beside other files, unless they are `applied`.
 */
export function writeZip(
  all: Contents,
  front: string,
  applied: readonly string[],
): Zipped & { readonly bytes: Uint8Array } {
  const examples = [...all].filter((file) => isUneditedExample(...file)).map(([name]) => name);
  const hasWork = examples.length < all.size;
  const leftOut = hasWork ? examples.filter((name) => !applied.includes(name)) : [];
  const contents = new Map([...all].filter(([name]) => !leftOut.includes(name)));
  const plan = planApply(contents, front, applied);
  const hidden = strangers(plan, contents);
  const names = [...contents.keys()];
  const safe = safeNames(names.map((name) => (hidden.has(name) ? `${name}.txt` : name)));
  const inZip = new Map(names.map((name, index) => [name, safe[index]!]));
  const renamed = [...inZip].filter(([name, path]) => name !== path);
  const commands = commandsFor(plan, inZip);
  const script = [
    '#!/bin/sh',
    '# Applies these files to the cluster of the current kubectl context.',
    ...renamed.map(renamedLine),
    'set -e',
    'cd "$(dirname "$0")"',
    ...commands,
  ];
  const files = [...inZip].map(([name, path]) => [path, toBytes(contents.get(name)!)] as const);
  const bytes = zipSync(
    {
      ...Object.fromEntries(files),
      [APPLY_SCRIPT]: toBytes(`${script.join('\n')}\n`),
    },
    UNIX_FILES,
  );
  return { bytes, commands, renamed, leftOut };
}
