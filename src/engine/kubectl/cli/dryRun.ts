import { KubectlError } from '../errors.ts';
import type { Flags } from './flags.ts';

/** The dry-run strategy of a write. */
export type DryRun = 'none' | 'client' | 'server';

/**
 * Parses `--dry-run`. Without a value it has its legacy meaning.
 * Models: kubectl pkg/cmd/util GetDryRunStrategy
 */
export function dryRunOf(flags: Flags): DryRun {
  const given = flags.bool('local') ? 'client' : flags.text('dry-run');
  switch (given) {
    case '':
    case 'none':
      return 'none';
    case 'client':
    case 'server':
      return given;
    case 'unchanged':
    case 'true':
      return 'client';
    case 'false':
      return 'none';
    default:
      throw new KubectlError(
        `Invalid dry-run value (${given}). Must be "none", "server", or "client".`,
      );
  }
}

/** Returns the dry-run suffix of a result line. */
export function dryRunSuffix(d: DryRun): string {
  return { none: '', client: ' (dry run)', server: ' (server dry run)' }[d];
}

/** Returns the field validation level that `--validate` selects. */
export function validateOf(flags: Flags): 'Strict' | 'Warn' | 'Ignore' {
  const given = flags.text('validate');
  switch (given) {
    case '':
    case 'true':
    case 'strict':
      return 'Strict';
    case 'warn':
      return 'Warn';
    case 'false':
    case 'ignore':
      return 'Ignore';
    default:
      throw new KubectlError(
        `invalid - validate option ${JSON.stringify(given)}; must be one of: strict (or true), warn, ignore (or false)`,
      );
  }
}

/** Returns a write's query parameters from the command line's flags. */
export function writeQueryOf(flags: Flags, manager: string): Readonly<Record<string, string>> {
  const own = flags.text('field-manager');
  return {
    ...(dryRunOf(flags) === 'server' ? { dryRun: 'All' } : {}),
    fieldManager: own === '' ? manager : own,
    ...(flags.has('validate') ? { fieldValidation: validateOf(flags) } : {}),
  };
}
