import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import type { Command, Invocation } from '../../cli/Command.ts';
import { KubectlError } from '../../../../engine/kubectl/errors.ts';
import { decodeFile } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import type { Json } from '../../print/read.ts';
import { listAt, maybeMap, textAt } from '../../print/read.ts';
import type { Found } from '../../../../engine/kubectl/targets.ts';
import { targetsOf } from '../../resources/targets.ts';
import { forEachObject } from '../changing.ts';
import type { EnvChange } from './envFrom.ts';
import { envFrom } from './envFrom.ts';
import { changeAll, SET_FLAGS, splitPairs } from './image.ts';
import { changeContainers, podSpecOf, withPodSpec } from './podSpec.ts';

/** `kubectl set env`. Models: kubectl pkg/cmd/set/set_env.go */
export const SET_ENV: Command = {
  flags: {
    ...SET_FLAGS,
    containers: { type: 'string', short: 'c', initial: '*' },
    env: { type: 'array', short: 'e' },
    from: { type: 'string' },
    keys: { type: 'list' },
    list: { type: 'bool' },
    overwrite: { type: 'bool', initial: 'true' },
    prefix: { type: 'string' },
  },
  run,
};

/** A `#` begins a comment anywhere in a line. */
const pairsIn = (text: string): readonly string[] => text.match(/^[^#\r\n]+=[^#\r\n]*/gm) ?? [];

async function run(c: Invocation): Promise<void> {
  const { resources, pairs } = splitPairs(c.args);
  const own = [
    ...pairs,
    ...c.flags
      .list('env')
      .flatMap((e) => (e === '-' ? pairsIn(decodeFile('STDIN', c.env.stdin)) : e)),
  ];
  if (c.flags.bool('list') && own.length === 0) {
    await forEachObject(c, targetsOf(c, resources, {}), (f) => listEnv(c, f));
    return;
  }
  if (c.flags.has('keys') && !c.flags.has('from')) {
    throw new KubectlError(
      'when specifying --keys, a configmap or secret must be provided with --from',
    );
  }
  const prefix = c.flags.text('prefix');
  const given = own.map(changeOf);
  const sources = c.flags.has('from') ? await envFrom(c) : [];
  const changes = [...given, ...sources].map((e) =>
    e.remove === true ? e : { ...e, name: prefix + e.name },
  );
  await changeAll(c, resources, 'env updated', { change: (o) => withEnv(c, o, changes) });
}

function listEnv(c: Invocation, f: Found): Promise<void> {
  const name = f.object.metadata?.name ?? '';
  for (const container of listAt(podSpecOf(f.object), 'containers')) {
    const title = `${f.kind.kind} ${name}, container ${textAt(container, 'name')}`;
    c.env.out(`# ${title}\n`);
    for (const e of listAt(container, 'env')) {
      const from = maybeMap(e, 'valueFrom');
      const [k, v] = [textAt(e, 'name'), textAt(e, 'value')];
      c.env.out(from ? `# ${k} from ${sourceText(from)}\n` : `${k}=${v}\n`);
    }
  }
  return Promise.resolve();
}

function sourceText(from: Json): string {
  const field = maybeMap(from, 'fieldRef');
  if (field) return `field path ${textAt(field, 'fieldPath')}`;
  const map = maybeMap(from, 'configMapKeyRef');
  if (map) return `configmap ${textAt(map, 'name')}, key ${textAt(map, 'key')}`;
  const secret = maybeMap(from, 'secretKeyRef');
  if (secret) return `secret ${textAt(secret, 'name')}, key ${textAt(secret, 'key')}`;
  return `resource field ${textAt(from, 'resourceFieldRef.resource')}`;
}

function withEnv(c: Invocation, o: KubeObject, changes: readonly EnvChange[]): KubeObject {
  return withPodSpec(o, (spec) => {
    const met = changeContainers(spec, c.flags.text('containers'), (container) => {
      let env = [...listAt(container, 'env')];
      for (const change of changes) {
        const old = c.flags.bool('overwrite')
          ? undefined
          : env.find((e) => e['name'] === change.name);
        if (old && !change.remove && old['value'] !== change.value) {
          throw new KubectlError(
            `'${change.name}' already has a value (${textAt(old, 'value')}), and --overwrite is false`,
          );
        }
        env = applied(env, change);
      }
      return { ...container, env };
    });
    return met.spec;
  });
}

/** `NAME=VALUE` sets, `NAME-` removes. */
function changeOf(word: string): EnvChange {
  const eq = word.indexOf('=');
  if (eq < 0) return { name: word.slice(0, -1), remove: true };
  return { name: word.slice(0, eq), value: word.slice(eq + 1) };
}

function applied(env: readonly Json[], { remove, ...next }: EnvChange): Json[] {
  const at = env.findIndex((e) => e['name'] === next.name);
  if (remove === true) return env.filter((_, i) => i !== at);
  return at < 0 ? [...env, next] : env.map((e, i) => (i === at ? next : e));
}
