import { basename, dirname, resolve, sep } from 'node:path';
import * as v from 'valibot';
import { fromBytes } from '../../../../engine/go/bytes.ts';
import { notText } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import { decodeManifest } from '../../../../engine/kubectl/manifest/decodeManifest.ts';
import { parseGoYaml } from '../../../../engine/go/yaml/parseGoYaml.ts';
import { copyHints } from '../../../kubectl/manifest/copyHints.ts';
import { readLoginFile } from './readLoginFile.ts';

// As in Go, a field that is missing or null has its zero value.
const text = v.nullish(
  v.pipe(v.union([v.string(), v.number(), v.boolean()]), v.transform(String)),
  '',
);
const flag = v.nullish(v.boolean(), false);
const listOf = <Item extends v.GenericSchema>(item: Item) => v.nullish(v.array(item), []);

/** The content of an entry is checked only when it is used, so an incomplete entry does no harm. */
const entries = listOf(v.nullish(v.looseObject({ name: text }), {}));
const FILE = v.object({
  'current-context': text,
  contexts: entries,
  clusters: entries,
  users: entries,
});

/** Returns the schemas of the entries. Their paths are relative to the folder of their own file. */
function entrySchemas(folder: string) {
  const path = v.pipe(
    text,
    v.transform((given) => given && resolve(folder, given)),
  );
  // A command without a separator is looked up in PATH.
  const command = v.pipe(
    text,
    v.transform((given) =>
      given.includes('/') || given.includes(sep) ? resolve(folder, given) : given,
    ),
  );
  const exec = v.object({
    apiVersion: text,
    command,
    args: listOf(text),
    env: listOf(v.object({ name: text, value: text })),
    installHint: text,
    interactiveMode: text,
    provideClusterInfo: flag,
  });
  return {
    context: v.object({ cluster: text, user: text, namespace: text }),
    cluster: v.object({
      server: text,
      'certificate-authority': path,
      'certificate-authority-data': text,
      'insecure-skip-tls-verify': flag,
      'tls-server-name': text,
      'proxy-url': text,
      extensions: listOf(v.object({ name: text, extension: v.optional(v.unknown()) })),
    }),
    user: v.object({
      'client-certificate': path,
      'client-certificate-data': text,
      'client-key': path,
      'client-key-data': text,
      token: text,
      tokenFile: path,
      // The spelling of @kubernetes/client-node.
      'token-file': path,
      username: text,
      password: text,
      as: text,
      'as-uid': text,
      'as-groups': listOf(text),
      'as-user-extra': v.nullish(v.record(v.string(), listOf(text)), {}),
      exec: v.nullish(exec),
      'auth-provider': v.nullish(
        v.object({ name: text, config: v.nullish(v.looseObject({ exec: v.nullish(exec) }), {}) }),
      ),
    }),
  };
}

type Schemas = ReturnType<typeof entrySchemas>;

/** A context, cluster or user of a kubeconfig, with absolute paths. */
export type Entry<Kind extends keyof Schemas> = v.InferOutput<Schemas[Kind]>;

/** One kubeconfig file. Its errors never quote the file, because it contains credentials. */
export class Kubeconfig {
  readonly #file: string;
  readonly #content: v.InferOutput<typeof FILE>;

  /** Reads the first YAML document of a file. An empty file is a kubeconfig without entries. */
  constructor(file: string) {
    this.#file = file;
    const decoded = decodeManifest(fromBytes(readLoginFile(file)));
    if ('refused' in decoded) throw this.#invalid(notText(basename(file), decoded));
    const source = decoded.text;
    const parsed = parseGoYaml(source);
    if ('error' in parsed) {
      const place = parsed.line ? ` at line ${parsed.line}` : '';
      throw this.#invalid(`invalid YAML${place}\n${copyHints(source, file).join('')}`.trimEnd());
    }
    this.#content = this.#check(FILE, parsed.value ?? {}, 'the file');
  }

  get currentContext(): string {
    return this.#content['current-context'];
  }

  get contextNames(): readonly string[] {
    return this.#content.contexts.map(({ name }) => name);
  }

  /** Returns the entry with a name, or undefined if this file has none. */
  find<Kind extends keyof Schemas>(kind: Kind, name: string): Entry<Kind> | undefined {
    const entry = this.#content[`${kind}s`].find((candidate) => candidate.name === name);
    if (!entry) return undefined;
    const schema = entrySchemas(dirname(this.#file))[kind];
    return this.#check(schema, entry[kind] ?? {}, `the ${kind} "${name}"`);
  }

  #check<Schema extends v.GenericSchema>(schema: Schema, value: unknown, subject: string) {
    const result = v.safeParse(schema, value);
    if (result.success) return result.output;
    const field = v.getDotPath(result.issues[0]);
    throw this.#invalid(
      field ? `${field} in ${subject} has the wrong type` : `${subject} is not a mapping`,
    );
  }

  #invalid(reason: string): Error {
    return new Error(`${this.#file} is not a valid kubeconfig: ${reason}`);
  }
}
