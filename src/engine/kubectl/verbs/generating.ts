import { kindOfObject } from '../../api/kinds.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import { annotated } from '../apply/lastApplied.ts';
import { withChangeCause } from '../cli/changeCause.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import { dryRunOf, validateOf, writeQueryOf } from '../cli/dryRun.ts';
import type { FlagTable } from '../cli/flags.ts';
import { ExitError, KubectlError } from '../errors.ts';
import { printResult } from '../print/printResult.ts';
import type { Requests } from '../requests.ts';
import { createObject } from '../requests.ts';

export interface Creation {
  /** Prefix for the API server's error; if undefined, the error is passed on unchanged. */
  readonly failure?: string;
  readonly manager?: string;
}

/** The definition of a `kubectl create` generator. */
export interface ObjectGenerator<Line = CommandLine, Made = KubeObject> extends Creation {
  readonly flags: FlagTable;
  readonly required?: readonly string[];
  /** Builds the object; `command` holds the arguments after `--`. */
  readonly make: (c: Line, name: string, command: readonly string[]) => Made;
}

/** Returns the single name argument, or throws kubectl's error. */
export function nameArgument(c: CommandLine): string {
  const given = c.args.slice(0, c.beforeDash);
  if (given.length === 1) return given[0]!;
  throw new ExitError(
    1,
    `error: exactly one NAME is required, got ${c.args.length}\nSee 'kubectl ${c.verb} -h' for help and examples\n`,
  );
}

/** Creates an object (except in a client dry run) and prints the result. */
export function* createGenerated(
  c: CommandLine,
  made: KubeObject,
  said: string,
  { manager = 'kubectl-create', failure }: Creation,
): Requests {
  const kind = kindOfObject(made.apiVersion ?? '', made.kind ?? '');
  if (!kind) throw new KubectlError(`not modelled: ${made.kind ?? ''}`);
  const named = c.enforceNamespace && kind.namespaced;
  const placed = named ? { ...made, metadata: { ...made.metadata, namespace: c.namespace } } : made;
  const object = withChangeCause(c, placed);
  if (dryRunOf(c.flags) === 'client') {
    printResult(c, object, said, kind);
    return;
  }
  const body = c.flags.bool('save-config') ? annotated(object) : object;
  const query = { fieldValidation: validateOf(c.flags), ...writeQueryOf(c.flags, manager) };
  let answer: KubeObject;
  try {
    answer = yield* createObject(kind, kind.namespaced ? c.namespace : '', body, query);
  } catch (e) {
    if (failure === undefined) throw e;
    throw new KubectlError(`${failure} ${(e as Error).message}`);
  }
  printResult(c, answer, said, kind);
}

/** Builds an object of a group version. The order of its fields does not matter. */
export function generatedObject(
  apiVersion: string,
  kind: string,
  metadata: object,
  rest: object = {},
): KubeObject {
  return { apiVersion, kind, metadata, ...rest };
}
