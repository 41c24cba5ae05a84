import type { CommandLine } from '../cli/CommandLine.ts';
import type { Requests } from '../requests.ts';
import type { ChangingVerb } from './ChangingVerb.ts';
import { lockedBy, patchFound } from './ChangingVerb.ts';
import { labelValue } from '../../api/meta/names.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import {
  FILE_FLAGS,
  LOCAL_FLAG,
  PRINT_FLAGS,
  SELECT_FLAGS,
  RECORDING_FLAGS,
} from '../cli/flagTables.ts';
import { KubectlError, oneOrMany, quoted } from '../errors.ts';
import type { Found } from '../targets.ts';
import { printResult } from '../print/printResult.ts';
import type { MetadataChanges } from './metadataChanges.ts';
import { metadataChanges, overwritten } from './metadataChanges.ts';
import { namesFiles } from '../manifest/manifestFiles.ts';

/** `kubectl label`. Models: kubectl pkg/cmd/label */
export const LABEL: ChangingVerb = {
  flags: {
    ...SELECT_FLAGS,
    ...FILE_FLAGS,
    ...LOCAL_FLAG,
    ...PRINT_FLAGS,
    ...RECORDING_FLAGS,
    list: { type: 'bool' },
    overwrite: { type: 'bool' },
    'resource-version': { type: 'string' },
  },
  plan,
};

function plan(c: CommandLine): ReturnType<ChangingVerb['plan']> {
  const changes = metadataChanges(c.args, 'label');
  checkValues(changes);
  if (changes.resources.length === 0 && !namesFiles(c)) {
    throw new KubectlError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  }
  const none = Object.keys(changes.set).length === 0 && changes.remove.length === 0;
  if (none && !c.flags.bool('list')) {
    throw new KubectlError('at least one label update is required');
  }
  return { resources: changes.resources, change: (f, single) => labelOne(c, f, changes, single) };
}

function checkValues(changes: MetadataChanges): void {
  for (const value of Object.values(changes.set)) {
    const mistakes = labelValue(value);
    if (mistakes.length > 0) {
      throw new KubectlError(`invalid label value: ${quoted(value)}: ${mistakes.join(';')}`);
    }
  }
}

function* labelOne(c: CommandLine, f: Found, changes: MetadataChanges, single: boolean): Requests {
  const now = f.object.metadata?.labels ?? {};
  if (c.flags.bool('list')) {
    list(c, f, now, single);
    return;
  }
  const missing = changes.remove.filter((k) => now[k] === undefined);
  for (const k of missing) c.env.out(`label ${quoted(k)} not found.\n`);
  if (!c.flags.bool('overwrite')) {
    const kept = overwritten(now, changes.set);
    const error = oneOrMany(kept.map((k) => new KubectlError(`${k}, and --overwrite is false`)));
    if (error) throw error;
  }
  const added = Object.keys(changes.set).filter((k) => now[k] !== changes.set[k]);
  const removed = changes.remove.filter((k) => now[k] !== undefined);
  let object = f.object;
  if (added.length > 0 || removed.length > 0 || c.flags.bool('record')) {
    const labels: Record<string, string | null> = { ...changes.set };
    for (const k of removed) labels[k] = null;
    const patch = withChangeCause(c, { metadata: { ...lockedBy(c), labels } } as KubeObject);
    object = yield* patchFound(c, f, 'merge-patch', { patch, manager: 'kubectl-label' });
  }
  printResult(c, object, said(added.length > 0, removed.length > 0));
}

function said(added: boolean, removed: boolean): string {
  if (added && removed) return 'modified';
  if (added) return 'labeled';
  return removed ? 'unlabeled' : 'not labeled';
}

function list(
  c: CommandLine,
  f: Found,
  labels: Readonly<Record<string, string>>,
  single: boolean,
): void {
  const { kind, group } = f.kind;
  const name = f.object.metadata?.name ?? '';
  if (!single) c.env.out(`Listing labels for ${kind}.${group}/${name}:\n`);
  for (const [k, v] of Object.entries(labels)) c.env.out(`${single ? '' : ' '}${k}=${v}\n`);
}
