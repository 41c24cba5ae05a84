import type { Command, Invocation } from '../cli/Command.ts';
import { PRINT_FLAGS } from '../../../engine/kubectl/cli/flagTables.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';
import { asKubeList } from '../../../engine/kubectl/print/ListWriter.ts';
import { objectPrinter } from '../../../engine/kubectl/print/objectPrinter.ts';
import { listAt, textAt } from '../print/read.ts';
import { kindNamed } from '../resources/resourceTypes.ts';
import { listObjects } from '../resources/targets.ts';

const TYPES = [
  'events',
  'replication-controllers',
  'services',
  'daemonsets',
  'deployments',
  'replicasets',
];

function write({ flags, env }: Invocation, file: string, text: string): void {
  const directory = flags.text('output-directory');
  if (directory === '-' || !env.writeFile) env.out(text);
  else env.writeFile(`${directory}/${file}`, text);
}

async function dumpList(c: Invocation, type: string, namespace: string) {
  const kind = kindNamed(type.replace('-', ''));
  const objects = await listObjects(c, kind, namespace);
  const printer = objectPrinter(c);
  if (printer)
    write(c, `${namespace}/${type}.${printer.format}`, printer.print(asKubeList(objects)));
  return objects;
}

async function dumpPods(c: Invocation, namespace: string): Promise<void> {
  for (const pod of await dumpList(c, 'pods', namespace)) {
    const name = textAt(pod, 'metadata.name');
    const path = apiPath(kindNamed('pods'), namespace, name, 'log');
    let text = '';
    for (const spec of [...listAt(pod, 'spec.initContainers'), ...listAt(pod, 'spec.containers')]) {
      const container = textAt(spec, 'name');
      const { code, body } = await c.client.send({ method: 'GET', path, query: { container } });
      const log = code === 200 ? String(body) : `Request log error: ${textAt(body, 'message')}\n`;
      const title = `logs for container ${container} of pod ${namespace}/${name} ====\n`;
      text += `==== START ${title}${log}==== END ${title}`;
    }
    write(c, `${namespace}/${name}/logs.txt`, text);
  }
}

/** `kubectl cluster-info dump`. Models: kubectl pkg/cmd/clusterinfo; lists have the kind `List`. */
export const CLUSTER_DUMP: Command = {
  flags: {
    ...PRINT_FLAGS,
    output: { type: 'string', short: 'o', initial: 'json' },
    'all-namespaces': { type: 'bool', short: 'A' },
    namespaces: { type: 'list' },
    'output-directory': { type: 'string', initial: '-' },
  },
  async run(c) {
    await dumpList(c, 'nodes', '');
    const given = c.flags.bool('all-namespaces')
      ? (await listObjects(c, kindNamed('namespaces'), '')).map((n) => textAt(n, 'metadata.name'))
      : c.flags.list('namespaces');
    for (const namespace of given.length > 0 ? given : ['kube-system', c.namespace]) {
      for (const type of TYPES) await dumpList(c, type, namespace);
      await dumpPods(c, namespace);
    }
    const directory = c.flags.text('output-directory');
    if (directory !== '-') c.env.out(`Cluster info dumped to ${directory}\n`);
  },
};
