import type { CommandLine } from '../cli/CommandLine.ts';
import type { Requests } from '../requests.ts';
import type { ChangingVerb } from './ChangingVerb.ts';
import { lockedBy, patchFound } from './ChangingVerb.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import {
  FILE_FLAGS,
  LOCAL_FLAG,
  PRINT_FLAGS,
  SELECT_FLAGS,
  RECORDING_FLAGS,
} from '../cli/flagTables.ts';
import { KubectlError } from '../errors.ts';
import type { Found } from '../targets.ts';
import { printResult } from '../print/printResult.ts';
import type { MetadataChanges } from './metadataChanges.ts';
import { metadataChanges, overwritten } from './metadataChanges.ts';
import { namesFiles } from '../manifest/manifestFiles.ts';

/** `kubectl annotate`. Models: kubectl pkg/cmd/annotate */
export const ANNOTATE: ChangingVerb = {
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
  const changes = metadataChanges(c.args, 'annotation');
  if (changes.resources.length === 0 && !namesFiles(c)) {
    throw new KubectlError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  }
  const none = Object.keys(changes.set).length === 0 && changes.remove.length === 0;
  if (none && !c.flags.bool('list')) {
    throw new KubectlError('at least one annotation update is required');
  }
  function* change(f: Found, single: boolean): Requests {
    if (c.flags.bool('list')) list(c, f, single);
    else yield* annotateOne(c, f, changes);
  }
  return { resources: changes.resources, change };
}

function list(c: CommandLine, f: Found, single: boolean): void {
  const { kind, group } = f.kind;
  const name = f.object.metadata?.name ?? '';
  if (!single) c.env.out(`Listing annotations for ${kind}.${group}/${name}:\n`);
  for (const [k, v] of Object.entries(f.object.metadata?.annotations ?? {})) {
    c.env.out(`${single ? '' : ' '}${k}=${v}\n`);
  }
}

function* annotateOne(c: CommandLine, f: Found, changes: MetadataChanges): Requests {
  const now = f.object.metadata?.annotations ?? {};
  if (!c.flags.bool('overwrite')) {
    const kept = overwritten(now, changes.set);
    if (kept.length > 0) {
      throw new KubectlError(
        `--overwrite is false but found the following declared annotation(s): ${kept.join('; ')}`,
      );
    }
  }
  const cause = withChangeCause(c, {}).metadata?.annotations;
  const annotations: Record<string, string | null> = { ...cause, ...changes.set };
  for (const k of changes.remove) annotations[k] = null;
  const patch = { metadata: { ...lockedBy(c), annotations } };
  printResult(
    c,
    yield* patchFound(c, f, 'merge-patch', { patch, manager: 'kubectl-annotate' }),
    'annotated',
  );
}
