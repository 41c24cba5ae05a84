import type { ChangingVerb, PatchInput } from '../../../engine/kubectl/verbs/ChangingVerb.ts';
import { patchFound } from '../../../engine/kubectl/verbs/ChangingVerb.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { fieldsOfStruct, threeWayPatch } from '../../../engine/kubectl/apply/threeWayPatch.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { dryRunOf } from '../../../engine/kubectl/cli/dryRun.ts';
import { KubectlError, oneOrMany } from '../../../engine/kubectl/errors.ts';
import type { Json } from '../print/read.ts';
import type { Found, Targets } from '../../../engine/kubectl/targets.ts';
import { readTargets, targetsOf } from '../resources/targets.ts';
import { withChangeCause } from '../../../engine/kubectl/cli/changeCause.ts';

/** Runs `act` on every target. Continues after failures and throws them at the end. */
export async function forEachObject(
  c: Invocation,
  targets: Targets,
  act: (f: Found) => Promise<void>,
): Promise<number> {
  const { found, errors } = await readTargets(c, targets);
  const failures = [...errors];
  for (const f of found) {
    try {
      await act(f);
    } catch (e) {
      c.env.signal.throwIfAborted();
      failures.push(e as Error);
    }
  }
  const error = oneOrMany(failures);
  if (error) throw error;
  return found.length;
}

/** Returns the command of a verb that kubectl in a Pod shares. */
export function changingCommand(verb: ChangingVerb): Command {
  return {
    flags: verb.flags,
    async run(c) {
      const { resources, change } = verb.plan(c);
      const t = targetsOf(c, resources, {});
      const count = await forEachObject(c, t, (f) => c.client.perform(change(f, t.single)));
      if (count === 0 && verb.whenNone) throw new KubectlError(verb.whenNone);
    },
  };
}

/** Patches an object of the cluster; with `--dry-run=client` nothing is sent. */
export function patchObject(
  c: Invocation,
  f: Found,
  type: string,
  input: PatchInput,
): Promise<KubeObject> {
  return c.client.perform(patchFound(c, f, type, input));
}

/**
 * Sends the difference between an object and its changed form as a strategic merge patch; returns
 * undefined when there is none.
 * Models: apimachinery strategicpatch CreateTwoWayMergePatch
 */
export async function sendChange(
  c: Invocation,
  f: Found,
  changed: KubeObject,
  manager: string,
): Promise<KubeObject | undefined> {
  const before = f.object as Json;
  const patch = threeWayPatch(before, withChangeCause(c, changed) as Json, before, {
    fieldOf: fieldsOfStruct(f.kind.fields),
  });
  if (Object.keys(patch).length === 0) return undefined;
  if (dryRunOf(c.flags) === 'client') return changed;
  const type = f.kind.custom ? 'merge-patch' : 'strategic-merge-patch';
  return patchObject(c, f, type, { patch, manager });
}
