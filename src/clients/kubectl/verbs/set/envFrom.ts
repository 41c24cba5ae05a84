import type { Invocation } from '../../cli/Command.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { labelsAt } from '../../print/read.ts';
import { readTargets, targetsOf } from '../../resources/targets.ts';

/** An environment variable to set or to remove. */
export interface EnvChange {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: object;
  readonly remove?: boolean;
}

const REFERENCES: Readonly<Record<string, string>> = {
  ConfigMap: 'configMapKeyRef',
  Secret: 'secretKeyRef',
};

/** Returns a variable for every key of the ConfigMap or Secret of `--from`. */
export async function envFrom(c: Invocation): Promise<readonly EnvChange[]> {
  const { found, errors } = await readTargets(c, targetsOf(c, [c.flags.text('from')], {}));
  if (errors[0]) throw errors[0];
  const wanted = c.flags.list('keys');
  return found.flatMap(({ kind, object }) => {
    const reference = REFERENCES[kind.kind];
    if (reference === undefined) throw new KubectlError('unsupported resource specified in --from');
    const keys = Object.keys(labelsAt(object, 'data')).sort();
    const chosen = keys.filter((key) => wanted.length === 0 || wanted.includes(key));
    return chosen.map((key) => {
      const valueFrom = { [reference]: { key, name: object.metadata?.name ?? '' } };
      return { name: variableOf(c, key), valueFrom };
    });
  });
}

function variableOf(c: Invocation, key: string): string {
  const name = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase();
  if (name !== key) c.env.err(`Warning: key ${key} transferred to ${name}\n`);
  return name;
}
