import type { Creation, ObjectGenerator } from '../../../../engine/kubectl/verbs/generating.ts';
import { createGenerated, nameArgument } from '../../../../engine/kubectl/verbs/generating.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import { PRINT_FLAGS, WRITE_FLAGS } from '../../../../engine/kubectl/cli/flagTables.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';

/** Returns a `create` subcommand that builds one object from its arguments. */
export function generator(
  g: ObjectGenerator<Invocation, KubeObject | Promise<KubeObject>>,
): Command {
  return {
    flags: { ...PRINT_FLAGS, ...WRITE_FLAGS, ...g.flags },
    ...(g.required ? { required: g.required } : {}),
    run: async (c) => {
      const name = nameArgument(c);
      const command = c.args.slice(1);
      const object = await g.make(c, name, command);
      await createAndPrint(c, object, 'created', g);
    },
  };
}

/** Creates an object (except in a client dry run) and prints the result. */
export function createAndPrint(
  c: Invocation,
  made: KubeObject,
  said: string,
  creation: Creation,
): Promise<void> {
  return c.client.perform(createGenerated(c, made, said, creation));
}

/** Parses `a=1` from a repeatable flag; `refusal` prefixes the error for invalid text. */
export function pairOf(text: string, refusal: string): readonly [string, string] {
  const eq = text.indexOf('=');
  if (eq <= 0) throw new KubectlError(`${refusal}: ${text}`);
  return [text.slice(0, eq), text.slice(eq + 1)];
}
