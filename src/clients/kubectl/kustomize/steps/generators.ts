import { baseName } from '../../../../engine/shell/paths.ts';
import { isUtf8 } from '../../../../engine/go/bytes.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import { quoted } from '../../../../engine/kubectl/errors.ts';
import { contentHash } from '../../../../engine/kubectl/verbs/contentHash.ts';
import { BuildError, inContext, notModelled } from '../BuildError.ts';
import type { Generator, GeneratorOptions, Strings } from '../config/Kustomization.ts';
import { Resource, withId } from '../Resource.ts';
import { idText } from '../ResourceId.ts';
import type { Root } from '../Root.ts';
import { Mapping, Scalar, scalarAt, setStrings } from '../tree/Tree.ts';
import { toJson } from '../tree/treeJson.ts';
import type { Step } from './Step.ts';

type Pair = readonly [key: string, value: string];

/** Go's line reader stops in silence at a longer line. */
const LINE_MAX = 65_535;

function split(text: string): Pair {
  const at = text.indexOf('=');
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

function envPairs(text: string): Pair[] {
  const lines = text.split('\n').map((line) => line.replace(/\r$/, '').trimStart());
  if (lines.some((line) => line.length > LINE_MAX))
    throw notModelled('a line of more than 64 KiB in an env file');
  return lines.filter((line) => /^[^#=]/.test(line)).map(split);
}

function literalPair(literal: string): Pair {
  if (literal.indexOf('=') <= 0)
    throw new BuildError(`invalid literal source ${literal}, expected key=value`);
  const [key, value] = split(literal);
  return [key, value.replace(/^(["'])(.*)\1$/s, '$2')];
}

function filePair(root: Root, source: string): Pair {
  if (!source.includes('=')) return [baseName(source), root.content(source)];
  const [[key, path], shown] = [split(source), `source ${quoted(source)}`];
  if (path.includes('=')) throw new BuildError(`${shown} key name or file path contains '='`);
  if (key === '')
    throw new BuildError(`missing key name for file path ${quoted(path)} in ${shown}`);
  if (path === '')
    throw new BuildError(`missing file path for key name ${quoted(key)} in ${shown}`);
  return [key, root.content(path)];
}

function pairsOf(root: Root, { name, envs = [], literals = [], files = [] }: Generator): Pair[] {
  const load = (what: string, sources: readonly string[], read: (s: string) => Pair[]): Pair[] =>
    inContext(`loading KV pairs: ${what} [${sources.join(' ')}]`, () => sources.flatMap(read));
  const pairs = [
    ...load('env source files:', envs, (path) => envPairs(root.text(path))),
    ...load('literal sources', literals, (literal) => [literalPair(literal)]),
    ...load('file sources:', files, (source) => [filePair(root, source)]),
  ];
  const seen = new Set<string>();
  const repeated = pairs.find(([key]) => seen.size === seen.add(key).size);
  if (!repeated) return pairs;
  throw new BuildError(`configmap ${name} illegally repeats the key \`${repeated[0]}\``);
}

/** Encodes values in base64, in lines of 70 characters when they are that long. */
function encoded(pairs: readonly Pair[]): Strings {
  const wrapped = (text: string): string =>
    text.length < 70 ? text : text.replace(/.{1,70}/g, '$&\n');
  return Object.fromEntries(pairs.map(([k, v]) => [k, wrapped(base64Encode(v))]));
}

function generated(root: Root, kind: string, entry: Generator): Resource {
  const { name = '', namespace = '', type, options = {} } = entry;
  if (name === '') throw new BuildError('a configmap must have a name');
  const pairs = pairsOf(root, entry);
  const r = new Resource(new Mapping());
  const { tree, metadata } = r;
  tree.put('apiVersion', new Scalar('v1'));
  tree.put('kind', new Scalar(kind));
  r.setName(name, namespace);
  if (kind === 'Secret') {
    tree.put('type', new Scalar(type || 'Opaque', 'str'));
    setStrings(tree, 'data', encoded(pairs));
    tree.child('data');
  } else {
    setStrings(tree, 'data', Object.fromEntries(pairs.filter(([, value]) => isUtf8(value))));
    setStrings(tree, 'binaryData', encoded(pairs.filter(([, value]) => !isUtf8(value))));
  }
  for (const [key, value] of Object.entries(options.labels ?? {}))
    metadata.child('labels').put(key, new Scalar(value, 'str', 'quoted'));
  setStrings(metadata, 'annotations', options.annotations ?? {});
  metadata.child('annotations');
  if (options.immutable) tree.put('immutable', new Scalar('true', 'bool'));
  r.history.isHashed = !options.disableNameSuffixHash;
  return r;
}

/** Puts a generated object in the place of an older one, whose name, labels and annotations stay. */
function absorb(old: Resource, made: Resource, keepsData: boolean): void {
  for (const field of ['labels', 'annotations'] as const)
    setStrings(made.metadata, field, { ...old.strings(field), ...made.strings(field) });
  if (old.history.ids.length > 0 || old.history.isHashed) made.metadata.child('annotations');
  made.setName(old.id.name, old.id.namespace);
  for (const field of keepsData ? ['data', 'binaryData'] : []) {
    const entries = [old, made].flatMap(({ tree }) => {
      const data = tree.get(field);
      return data instanceof Mapping ? [...data] : [];
    });
    setStrings(made.tree, field, Object.fromEntries(entries.map(([k, v]) => [k, scalarAt(v)])));
  }
  old.tree = made.tree;
  old.history.isHashed &&= made.history.isHashed;
}

/** Configures the generator of one ConfigMap or Secret. */
export function generatorStep(root: Root, kind: 'ConfigMap' | 'Secret', entry: Generator): Step {
  return (all) => {
    const made = generated(root, kind, entry);
    const { behavior = '' } = entry;
    const isUpdate = behavior === 'merge' || behavior === 'replace';
    const [old, second] = withId(all, made.id);
    if (!old && !isUpdate) return void all.push(made);
    if (old && !second && isUpdate) return absorb(old, made, behavior === 'merge');
    const { name, namespace } = made.id;
    const id = `id resid.ResId{Gvk:resid.Gvk{Group:"", Version:"v1", Kind:"${kind}", isClusterScoped:false}, Name:${quoted(name)}, Namespace:${quoted(namespace)}}`;
    const used = behavior === 'create' ? behavior : 'unspecified';
    const reason = second
      ? `found multiple objects that could accept merge of ${idText(made.id)}`
      : old
        ? `${id} exists; can not use behavior: '${used}', behavior must be merge or replace`
        : `${id} does not exist; cannot merge or replace`;
    throw new BuildError(`merging from generator: ${reason}`);
  };
}

/** Returns an entry of a kustomization with its `env`, and with the options of all generators. */
export function withCommonOptions(entry: Generator, common: GeneratorOptions = {}): Generator {
  const { env, envs = [], options: own = {} } = entry;
  const options = {
    labels: { ...common.labels, ...own.labels },
    annotations: { ...common.annotations, ...own.annotations },
    disableNameSuffixHash: Boolean(common.disableNameSuffixHash || own.disableNameSuffixHash),
    immutable: Boolean(common.immutable || own.immutable),
  };
  return { ...entry, envs: env ? [...envs, env] : envs, options };
}

/** Appends the hash of its content to the name of a generated object. */
export function appendHash(r: Resource): void {
  const { kind, name, namespace } = r.id;
  if (kind !== 'Secret' && kind !== 'ConfigMap')
    throw notModelled(`the hash of a generated object whose kind was changed to ${kind}`);
  const content = (field: string): unknown => {
    const node = r.tree.get(field);
    return node instanceof Scalar ? node.text : node ? toJson(node) : '';
  };
  const optional = kind === 'Secret' ? 'stringData' : 'binaryData';
  const hash = contentHash({
    kind,
    name: '',
    data: content('data'),
    type: kind === 'Secret' ? content('type') : undefined,
    [optional]: r.tree.get(optional) instanceof Mapping ? content(optional) : undefined,
  });
  r.rememberId();
  r.setName(`${name}-${hash}`, namespace);
}
