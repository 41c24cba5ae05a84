import type { Kind } from '../../engine/api/Kind.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { fieldsOfStruct, threeWayPatch } from '../apply/threeWayPatch.ts';
import type { Invocation } from '../cli/Command.ts';
import { dryRunOf, dryRunSuffix, validateOf, writeQueryOf } from '../cli/dryRun.ts';
import { oneOrMany } from '../client/errors.ts';
import { inStructOrder, jsonText } from '../print/indentedJson.ts';
import { typeAndName, objectPrinter } from '../print/objectPrinter.ts';
import type { Json } from '../print/read.ts';
import type { Found, Targets } from '../resources/targets.ts';
import { readTargets } from '../resources/targets.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import { patchLocally } from '../resources/patchLocally.ts';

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

/**
 * Prints an object in the format of `-o`, or `deployment.apps/web scaled`. Where kubectl holds it as
 * a struct of its `kind`, its JSON has the struct's order.
 */
export function printResult(c: Invocation, o: KubeObject, operation: string, kind?: Kind): void {
  const printer = objectPrinter(c);
  const suffix =
    c.flags.bool('local') || c.verb === 'taint' || c.verb === 'patch'
      ? ''
      : dryRunSuffix(dryRunOf(c.flags));
  if (kind && printer?.format === 'json') {
    c.env.out(`${jsonText(inStructOrder(o, kind.fields))}\n`);
    return;
  }
  c.env.out(printer ? printer.print(o) : `${typeAndName(o)} ${operation}${suffix}\n`);
}

/** Returns the precondition from `--resource-version`. */
export function lockedBy(c: Invocation): { resourceVersion?: string } {
  const resourceVersion = c.flags.text('resource-version');
  return resourceVersion === '' ? {} : { resourceVersion };
}

interface PatchObjectInput {
  readonly patch: unknown;
  readonly manager: string;
  readonly subresource?: string | undefined;
}

/** Patches an object of the cluster; with `--dry-run=client` nothing is sent. */
export async function patchObject(
  c: Invocation,
  f: Found,
  type: string,
  { patch, manager, subresource = '' }: PatchObjectInput,
): Promise<KubeObject> {
  if (dryRunOf(c.flags) === 'client') {
    return subresource === '' ? patchLocally(f.object, type, patch) : f.object;
  }
  const { name = '', namespace = '' } = f.object.metadata ?? {};
  const strictness = c.verb === 'edit' && { fieldValidation: validateOf(c.flags) };
  const query = { ...writeQueryOf(c.flags, manager), ...strictness };
  if (c.flags.bool('record') && (c.verb === 'patch' || c.verb === 'scale')) {
    await c.client.patch(
      f.kind,
      { name, namespace },
      { type: 'merge-patch', body: withChangeCause(c, {}) },
      query,
    );
  }
  return c.client.patch(f.kind, { name, namespace, subresource }, { type, body: patch }, query);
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
