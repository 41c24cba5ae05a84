import type { CommandLine } from '../cli/CommandLine.ts';
import { dryRunOf, validateOf } from '../cli/dryRun.ts';
import { KubectlError } from '../errors.ts';
import type { ApplyOptions } from './applyRequests.ts';
import { APPLY_DEFAULTS } from './applyRequests.ts';

/** Returns the options that the flags of `kubectl apply` give. */
export function applyOptions(c: CommandLine): ApplyOptions {
  if (!c.flags.bool('overwrite'))
    throw new KubectlError('not modelled: kubectl apply --overwrite=false');
  const serverSide = c.flags.bool('server-side');
  const dryRun = dryRunOf(c.flags);
  if (serverSide && dryRun === 'client') {
    throw new KubectlError(
      "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
    );
  }
  const forceConflicts = c.flags.bool('force-conflicts');
  if (forceConflicts && !serverSide) {
    throw new KubectlError('--force-conflicts only works with --server-side');
  }
  const given = c.flags.text('field-manager');
  const manager = serverSide ? 'kubectl' : APPLY_DEFAULTS.fieldManager;
  return {
    dryRun,
    serverSide,
    forceConflicts,
    fieldManager: given === '' ? manager : given,
    validate: validateOf(c.flags),
  };
}
