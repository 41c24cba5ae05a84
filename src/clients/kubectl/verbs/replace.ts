import { replaceOne, replaceQuery } from '../../../engine/kubectl/verbs/fromManifest.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { FILE_FLAGS, PRINT_FLAGS, WRITE_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import { dryRunOf } from '../../../engine/kubectl/cli/dryRun.ts';
import {
  hasReason,
  KubectlError,
  oneOrMany,
  quoted,
  withSource,
} from '../../../engine/kubectl/errors.ts';
import { follow } from '../client/follow.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import { kindName } from '../../../engine/api/kindNames.ts';
import { readFiles } from '../resources/readFiles.ts';
import { namesFiles } from '../../../engine/kubectl/manifest/manifestFiles.ts';
import { printResult } from '../../../engine/kubectl/print/printResult.ts';
import { propagationOf } from '../../../engine/kubectl/verbs/deletion.ts';
import { sendRaw } from './raw.ts';
import { annotated } from '../../../engine/kubectl/apply/lastApplied.ts';

/** `kubectl replace`. Models: kubectl pkg/cmd/replace */
export const REPLACE: Command = {
  flags: {
    ...FILE_FLAGS,
    ...PRINT_FLAGS,
    ...WRITE_FLAGS,
    cascade: { type: 'string', bare: 'background', initial: 'background' },
    raw: { type: 'string' },
    force: { type: 'bool' },
    'grace-period': { type: 'int', initial: '-1' },
    wait: { type: 'bool' },
    timeout: { type: 'duration', initial: '0s' },
  },
  run: async (c) => {
    if (!namesFiles(c)) {
      throw new KubectlError('must specify --filename to replace');
    }
    if (c.flags.has('raw')) return sendRaw(c, 'PUT');
    const { infos: read, unusable } = readFiles(c);
    const infos = c.flags.bool('save-config')
      ? read.map((info) => ({ ...info, object: annotated(info.object) }))
      : read;
    const errors: Error[] = unusable.map((u) => u.error);
    if (infos.length === 0 && errors.length === 0) {
      throw new KubectlError('no objects passed to replace');
    }
    const force = c.flags.bool('force');
    if (force && dryRunOf(c.flags) !== 'none')
      throw new KubectlError('--dry-run can not be used when --force is set');
    if (force && errors.length > 0) throw oneOrMany(errors)!;
    if (force) for (const info of infos) await deleteFirst(c, info);
    for (const info of infos) {
      try {
        await (force ? createAgain(c, info) : c.client.perform(replaceOne(c, info)));
      } catch (e) {
        c.env.signal.throwIfAborted();
        errors.push(e as Error);
      }
    }
    const error = oneOrMany(errors);
    if (error) throw error;
  },
};

const FIVE_MINUTES_US = 300_000_000;

/** Deletes the object of a manifest and waits until it is gone. */
export async function deleteFirst(c: Invocation, info: Info): Promise<void> {
  const grace = c.flags.int('grace-period');
  const body = {
    ...(grace < 0 ? {} : { gracePeriodSeconds: grace }),
    propagationPolicy: propagationOf(c),
  };
  try {
    await c.client.delete(info.kind, { namespace: info.namespace, name: info.name }, body, {});
  } catch (e) {
    if (hasReason(e, 'NotFound')) return;
    throw withSource('deleting', info.source, e);
  }
  const from = info.kind.namespaced ? ` from ${info.namespace} namespace` : '';
  if (c.verb === 'replace')
    c.env.out(`${kindName(info.kind)} ${quoted(info.name)} deleted${from}\n`);
  const asked = c.flags.duration('timeout');
  const gone = await follow(c, info, asked === 0 ? FIVE_MINUTES_US : asked, (o) => o === undefined);
  if (!gone) throw new KubectlError('timed out waiting for the condition');
}

async function createAgain(c: Invocation, info: Info): Promise<void> {
  const made = await c.client.create(info.kind, info.namespace, info.object, replaceQuery(c));
  printResult(c, made, 'replaced');
}
