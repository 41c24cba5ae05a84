import type { ParseArgsConfig } from 'node:util';
import { parseArgs } from 'node:util';

/** What the module of a sub-command exports. */
export interface Subcommand {
  /** The text of `--help`. Its first line is printed after a `UsageError`. */
  readonly USAGE: string;
  /** Runs with the arguments after the sub-command's name and returns the exit code. */
  readonly main: (args: readonly string[]) => Promise<number>;
}

/** A mistake in the arguments. The program exits with 2; after any other error with 1. */
export class UsageError extends Error {}

/** Calls Node's `parseArgs` and throws its errors as `UsageError`. */
export function parseFlags<T extends ParseArgsConfig>(config: T): ReturnType<typeof parseArgs<T>> {
  try {
    return parseArgs(config);
  } catch (error) {
    throw new UsageError((error as Error).message.split(/\.\s/, 1)[0], { cause: error });
  }
}

/** Parses the value of a flag as a whole number in a range. Returns undefined for an absent flag. */
export function integerFlag(
  flag: string,
  value: string | undefined,
  min: number,
  max: number,
): number | undefined {
  if (value === undefined) return undefined;
  if (/^\d+$/.test(value) && Number(value) >= min && Number(value) <= max) return Number(value);
  throw new UsageError(`${flag} must be a whole number from ${min} to ${max}, not "${value}"`);
}
