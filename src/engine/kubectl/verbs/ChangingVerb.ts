import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { patchLocally } from '../apply/patchLocally.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import { dryRunOf, validateOf, writeQueryOf } from '../cli/dryRun.ts';
import type { FlagTable } from '../cli/flags.ts';
import type { Requests } from '../requests.ts';
import { sendPatch } from '../requests.ts';
import type { Found } from '../targets.ts';

/** A verb that reads some objects and then changes each. */
export interface ChangingVerb {
  readonly flags: FlagTable;
  /** Its error when no object was selected, if that is one. */
  readonly whenNone?: string;
  /** Checks a command line. Returns the arguments that name objects, and what to do with each. */
  plan(c: CommandLine): {
    readonly resources: readonly string[];
    readonly change: (f: Found, isSingle: boolean) => Requests;
  };
}

/** Returns the precondition from `--resource-version`. */
export function lockedBy(c: CommandLine): { resourceVersion?: string } {
  const resourceVersion = c.flags.text('resource-version');
  return resourceVersion === '' ? {} : { resourceVersion };
}

export interface PatchInput {
  readonly patch: unknown;
  readonly manager: string;
  readonly subresource?: string | undefined;
}

/** Patches an object of the cluster; with `--dry-run=client` nothing is sent. */
export function* patchFound(
  c: CommandLine,
  f: Found,
  type: string,
  { patch, manager, subresource = '' }: PatchInput,
): Requests<KubeObject> {
  if (dryRunOf(c.flags) === 'client') {
    return subresource === '' ? patchLocally(f.object, type, patch) : f.object;
  }
  const { name = '', namespace = '' } = f.object.metadata ?? {};
  const strictness = c.verb === 'edit' && { fieldValidation: validateOf(c.flags) };
  const query = { ...writeQueryOf(c.flags, manager), ...strictness };
  if (c.flags.bool('record') && (c.verb === 'patch' || c.verb === 'scale')) {
    yield* sendPatch(
      f.kind,
      { name, namespace },
      { type: 'merge-patch', body: withChangeCause(c, {}) },
      query,
    );
  }
  return yield* sendPatch(f.kind, { name, namespace, subresource }, { type, body: patch }, query);
}
