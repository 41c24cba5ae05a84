import { kindOfObject } from '../../../engine/api/kinds.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { annotated } from '../../apply/lastApplied.ts';
import { withChangeCause } from '../../cli/changeCause.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import { PRINT_FLAGS, WRITE_FLAGS } from '../../cli/Command.ts';
import { dryRunOf, validateOf, writeQueryOf } from '../../cli/dryRun.ts';
import type { FlagTable } from '../../cli/flags.ts';
import { ExitError, KubectlError } from '../../client/errors.ts';
import { printResult } from '../changing.ts';

/** The definition of a `kubectl create` generator. */
interface Generator {
  readonly flags: FlagTable;
  readonly required?: readonly string[];
  /** Builds the object; `command` holds the arguments after `--`. */
  readonly make: (
    c: Invocation,
    name: string,
    command: readonly string[],
  ) => KubeObject | Promise<KubeObject>;
  /** Prefix for the API server's error; if undefined, the error is passed on unchanged. */
  readonly failure?: string;
  readonly manager?: string;
}

/** Returns a `create` subcommand that builds one object from its arguments. */
export function generator(g: Generator): Command {
  return {
    flags: { ...PRINT_FLAGS, ...WRITE_FLAGS, ...g.flags },
    ...(g.required ? { required: g.required } : {}),
    run: async (c) => {
      const name = nameOf(c);
      const command = c.args.slice(1);
      const object = await g.make(c, name, command);
      await createAndPrint(c, object, 'created', {
        manager: g.manager ?? 'kubectl-create',
        failure: g.failure,
      });
    },
  };
}

/** Returns the single name argument, or throws kubectl's error. */
function nameOf(c: Invocation): string {
  const given = c.args.slice(0, c.beforeDash);
  if (given.length === 1) return given[0]!;
  throw new ExitError(
    1,
    `error: exactly one NAME is required, got ${c.args.length}\nSee 'kubectl ${c.verb} -h' for help and examples\n`,
  );
}

/** Creates an object (except in a client dry run) and prints the result. */
export async function createAndPrint(
  c: Invocation,
  made: KubeObject,
  said: string,
  { manager, failure }: { readonly manager: string; readonly failure?: string | undefined },
): Promise<void> {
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
    answer = await c.client.create(kind, kind.namespaced ? c.namespace : '', body, query);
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

/** Parses `a=1` from a repeatable flag; `refusal` prefixes the error for invalid text. */
export function pairOf(text: string, refusal: string): readonly [string, string] {
  const eq = text.indexOf('=');
  if (eq <= 0) throw new KubectlError(`${refusal}: ${text}`);
  return [text.slice(0, eq), text.slice(eq + 1)];
}
