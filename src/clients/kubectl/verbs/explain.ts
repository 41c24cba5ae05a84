import { CONFIG_MAP_FIELDS } from '../../../engine/api/core/configmap/fields.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { apiVersionOf } from '../../../engine/api/Kind.ts';
import { alternativeOf } from '../../../engine/api/kinds.ts';
import type { Command } from '../cli/Command.ts';
import type { Client } from '../client/Client.ts';
import { ExitError, KubectlError, quoted } from '../../../engine/kubectl/errors.ts';
import { BuiltInFields } from '../explain/BuiltInFields.ts';
import type { CustomSchema } from '../explain/customFields.ts';
import { customKind } from '../explain/customFields.ts';
import { explainText } from '../explain/explainText.ts';
import { listAt, valueAt } from '../print/read.ts';
import { knownKind, learnKinds } from '../resources/customKinds.ts';
import { findKind } from '../resources/resourceTypes.ts';

const SUGGEST = 'Use "kubectl api-resources" for a complete list of supported resources.';

type Explained = Pick<Kind, 'group' | 'version' | 'kind' | 'fields'>;

/** `pods.spec` and `deployments.apps.spec`: the kind and the path below it. */
function parsed(word: string): { kind: Kind; path: readonly string[] } {
  const [name = '', ...rest] = word.split('.');
  const kind = findKind(name);
  if (!kind) {
    throw new ExitError(1, `the server doesn't have a resource type ${quoted(name)}\n`);
  }
  const path = rest.join('.');
  const below = path === kind.group ? '' : path.replace(`${kind.group}.`, '');
  const own = kind.group !== '' && `${path}.`.startsWith(`${kind.group}.`) ? below : path;
  return { kind, path: own === '' ? [] : own.split('.') };
}

/** The kind as it reads under another version. */
function inVersion(kind: Kind, version: string): Explained {
  if (version === '' || version === apiVersionOf(kind)) return kind;
  const other = kind.custom ? knownKind(version, kind.kind) : alternativeOf(version, kind.resource);
  if (other) return other;
  const [short = '', group = ''] = version.split('/').reverse();
  const gvr = `${group === '' ? '' : group}/${short}, Resource=${kind.resource}`;
  throw new KubectlError(`couldn't find resource for ${quoted(gvr)}`);
}

/** Reads the schema from the definition. The real kubectl reads it from the API server's OpenAPI. */
async function schemaOf(client: Client, kind: Kind, version: string): Promise<CustomSchema> {
  const path = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${kind.resource}.${kind.group}`;
  const versions = listAt(await client.ask({ method: 'GET', path }), 'spec.versions');
  return (
    valueAt(
      versions.find((v) => v['name'] === version),
      'schema.openAPIV3Schema',
    ) ?? {}
  );
}

/** `kubectl explain`. Its texts are loaded with its first use. Models: kubectl pkg/cmd/explain */
export const EXPLAIN: Command = {
  flags: {
    'api-version': { type: 'string' },
    output: { type: 'string', short: 'o', initial: 'plaintext' },
    recursive: { type: 'bool', short: 'R' },
  },
  run: async ({ args, flags, env, client }) => {
    const [word] = args;
    if (word === undefined) {
      throw new KubectlError(`You must specify the type of resource to explain. ${SUGGEST}\n`);
    }
    if (args.length > 1) throw new KubectlError('We accept only this format: explain RESOURCE\n');
    const recursive = flags.bool('recursive');
    const known = findKind(word.split('.')[0]!);
    if (!known || known.custom) await learnKinds(client);
    const { kind, path } = parsed(word);
    const { group, version, kind: name, fields } = inVersion(kind, flags.text('api-version'));
    const { default: reference } = await import('virtual:kubernetes-reference');
    const builtIn = new BuiltInFields(reference);
    const root = kind.custom
      ? customKind(await schemaOf(client, kind, version), builtIn.kind(CONFIG_MAP_FIELDS))
      : builtIn.kind(fields);
    env.out(`${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${name}\n`);
    env.out(`VERSION:    ${version}\n\n`);
    const text = explainText(root, path, recursive);
    if (text === undefined) {
      throw new KubectlError(`field ${quoted(path.at(-1)!)} does not exist`);
    }
    env.out(`${text}\n`);
  },
};
