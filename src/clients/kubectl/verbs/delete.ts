import { DELETE_FLAGS, deleteOne, deletionOf } from '../../../engine/kubectl/verbs/deletion.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { hasReason, KubectlError, oneOrMany } from '../../../engine/kubectl/errors.ts';
import { follow } from '../client/follow.ts';
import { kindName } from '../../../engine/api/kindNames.ts';
import type { Target } from '../../../engine/kubectl/targets.ts';
import { listObjects, targetsOf } from '../resources/targets.ts';
import { sendRaw } from './raw.ts';

/** `kubectl delete`. Models: kubectl pkg/cmd/delete */
export const DELETE: Command = {
  flags: {
    ...DELETE_FLAGS,
    interactive: { type: 'bool', short: 'i' },
    raw: { type: 'string' },
    timeout: { type: 'duration', initial: '0s' },
  },
  run,
};

/** Default time to wait for a deletion: a week. */
const WEEK_US = 168 * 3_600_000_000;

async function run(c: Invocation): Promise<void> {
  if (c.flags.has('raw')) return sendRaw(c, 'DELETE');
  const o = deletionOf(c);
  const ignore = c.flags.bool('ignore-not-found') || c.flags.bool('all');
  const t = targetsOf(c, c.args, {});
  const errors: Error[] = [...t.errors];
  const deleted: { target: Target; uid: string }[] = [];
  const targets = await expanded(c, t.targets, errors);
  if (c.flags.bool('interactive') && !(await confirm(c, targets)))
    return c.env.out('deletion is cancelled\n');
  for (const target of targets) {
    try {
      deleted.push({ target, uid: await c.client.perform(deleteOne(c, target, o)) });
    } catch (e) {
      c.env.signal.throwIfAborted();
      if (!(ignore && hasReason(e, 'NotFound'))) errors.push(e as Error);
      else deleted.push({ target, uid: '' });
    }
  }
  const error = oneOrMany(errors);
  if (error) throw error;
  if (deleted.length === 0 && !(ignore && t.targets.length > 0 && t.single)) {
    c.env.out('No resources found\n');
    return;
  }
  if (!c.flags.bool('wait') || o.dryRun !== 'none') return;
  for (const d of deleted) await waitGone(c, d.target, d.uid);
}

async function confirm({ env }: Invocation, targets: readonly Target[]): Promise<boolean> {
  const question = 'Do you want to continue? (y/N): ';
  env.out(`You are about to delete the following ${targets.length} resource(s):\n`);
  for (const t of targets) env.out(`${kindName(t.kind)}/${t.name}\n`);
  if (!env.ask) env.out(question);
  return /^y\b/i.test((await env.ask?.(question, env.signal)) ?? env.stdin);
}

/** Expands collections into their objects. */
async function expanded(
  c: Invocation,
  targets: readonly Target[],
  errors: Error[],
): Promise<readonly Target[]> {
  const out: Target[] = [];
  for (const t of targets) {
    if (t.name !== '') {
      out.push(t);
      continue;
    }
    try {
      for (const o of await listObjects(c, t.kind, t.namespace)) {
        const { name = '', namespace = '' } = o.metadata ?? {};
        out.push({ kind: t.kind, namespace, name });
      }
    } catch (e) {
      c.env.signal.throwIfAborted();
      errors.push(e as Error);
    }
  }
  return out;
}

async function waitGone(c: Invocation, t: Target, uid: string): Promise<void> {
  const asked = c.flags.duration('timeout');
  const gone = await follow(c, t, asked === 0 ? WEEK_US : asked, (o) => {
    return o === undefined || (uid !== '' && o.metadata?.uid !== uid);
  });
  if (!gone) {
    throw new KubectlError(`timed out waiting for the condition on ${t.kind.resource}/${t.name}`);
  }
}
