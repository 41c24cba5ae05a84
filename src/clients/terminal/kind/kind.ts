import { KUBERNETES_VERSION } from '../../../engine/api/release.ts';
import { shellWord } from '../../../engine/shell/text/quoting.ts';
import type { Environment } from '../../../engine/shell/Tool.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { textAt } from '../../kubectl/print/read.ts';
import type { ProfileRow } from '../../../protocol/profiles.ts';
import { KIND_PREFIX, kindMachine, nodesOfKind } from '../kindNodes.ts';
import type { Workstation } from '../Workstation.ts';
import { creation, parseConfiguration, say } from './creation.ts';

const OPTIONS = `n|name= config= image= wait= retain kubeconfig= internal A|all|all-clusters
q|quiet v|verbosity= h|help version`;

const HELP = `kind create cluster [--name NAME] [--config FILE] [--image IMAGE]
kind delete cluster [--name NAME], kind delete clusters NAME...|--all
kind get clusters|nodes|kubeconfig, kind export kubeconfig
kind load docker-image|image-archive IMAGE [--nodes NODE,...]
kind version`;

/** A command line, with the text of its `--config`. */
interface KindLine {
  readonly args: readonly string[];
  readonly env: Environment;
  readonly configuration: string;
}

interface Call {
  readonly o: Options;
  /** The cluster that the command is about. */
  readonly name: string;
  readonly config: Json;
  /** The file of `--kubeconfig` or `KUBECONFIG`. */
  readonly kubeconfig: string | undefined;
  /** kind's clusters by name. */
  readonly all: ReadonlyMap<string, ProfileRow>;
}

/** Returns the lines of a script. */
type Verb = (call: Call) => readonly string[];

const print = (line: string): string => `echo ${shellWord(line)}`;
const failure = (message: string) => [say(`ERROR: ${message}`), 'exit 1'];
const profileOf = (name: string): string => shellWord(KIND_PREFIX + name);
const view = (name: string) => `kubectl config view --raw --minify --context ${profileOf(name)}`;

/** kind merges its entries into the file that the user has chosen. */
const kubeconfigFile: Verb = ({ kubeconfig, name }) =>
  (kubeconfig ? [kubeconfig] : []).flatMap((path) => [
    `own=$(mktemp) file=${shellWord(path)}; KUBECONFIG= ${view(name)} > $own`,
    'merged=$(KUBECONFIG="$own:$file" kubectl config view --raw); rm $own',
    'mkdir -p "$(dirname "$file")"; echo "$merged" > "$file"',
  ]);

const ofExisting =
  (verb: Verb): Verb =>
  (call) =>
    call.all.has(call.name)
      ? verb(call)
      : failure(`could not locate any control plane nodes for cluster named '${call.name}'`);

const deletion: Verb = ({ name, all }) => [
  say(`Deleting cluster "${name}" ...`),
  ...(all.has(name) ? [`minikube delete -p ${profileOf(name)}`] : []),
];

const VERBS: Readonly<Record<string, Verb>> = {
  'create cluster': (call) =>
    call.all.has(call.name)
      ? failure(
          `failed to create cluster: node(s) already exist for a cluster with the name "${call.name}"`,
        )
      : [...creation(call.name, call.config, call.o), ...kubeconfigFile(call)],
  'delete cluster': deletion,
  'delete clusters'(call) {
    const names = call.o.has('A') ? [...call.all.keys()] : call.o.operands.slice(2);
    if (names.length === 0 && !call.o.has('A')) return failure('no cluster names provided');
    return names.flatMap((name) => deletion({ ...call, name }));
  },
  'get clusters': ({ all }) =>
    all.size > 0 ? [...all.keys()].map(print) : [say('No kind clusters found.')],
  'get nodes'({ o, name, all }) {
    const chosen = [...all].filter(([own]) => o.has('A') || own === name);
    if (chosen.length === 0) return [say(`No kind nodes found for cluster "${name}".`)];
    return chosen.flatMap(([own, size]) => nodesOfKind(own, size).map((n) => print(n.container)));
  },
  'get kubeconfig': ofExisting(({ name }) => [`KUBECONFIG= ${view(name)}`]),
  'export kubeconfig': ofExisting((call) => [
    `minikube start -p ${profileOf(call.name)} > /dev/null`,
    ...kubeconfigFile(call),
    say(`Set kubectl context to "${KIND_PREFIX}${call.name}"`),
  ]),
  version: () => [
    print(`kind version: simulated by Kubarium, with Kubernetes ${KUBERNETES_VERSION}`),
  ],
  help: () => [print(HELP)],
};

/** Returns the command that does the work of `kind`. Its clusters are profiles of minikube. */
export async function kind(
  w: Workstation,
  { args, env, configuration }: KindLine,
): Promise<readonly string[]> {
  const at = args.findIndex(
    (word, i) => !word.startsWith('-') && !/^(?:-n|--name)$/.test(args[i - 1] ?? ''),
  );
  if (args[at] === 'load') {
    const words = args.map((word, i) =>
      word.startsWith('--nodes=') || args[i - 1] === '--nodes'
        ? word.replace(/[^=,]+/g, (name) => kindMachine(w, name) ?? name)
        : word,
    );
    const rest = words.filter(
      (word, i) => i !== at && !/^(?:docker-image|image-archive)$/.test(word),
    );
    return ['docker', 'nodes', 'load', ...rest];
  }
  const o = parseOptions(args, OPTIONS);
  const typed = o.operands.slice(0, 2).join(' ') || (o.has('version') ? 'version' : 'help');
  const command = o.has('h') ? 'help' : typed;
  if (!Object.hasOwn(VERBS, command))
    throw new NotModelled(`kind ${command} ("kind help" lists the commands)`);
  const config = parseConfiguration(configuration);
  const name = o.value('n') ?? (env['KIND_CLUSTER_NAME'] || textAt(config, 'name') || 'kind');
  const profiles = ((await w.clusters?.list()) ?? []).filter((p) => p.name.startsWith(KIND_PREFIX));
  const all = new Map(profiles.map((p) => [p.name.slice(KIND_PREFIX.length), p]));
  const kubeconfig = o.value('kubeconfig') ?? env['KUBECONFIG']?.split(':')[0];
  return ['bash', '-ec', VERBS[command]!({ o, kubeconfig, name, config, all }).join('\n')];
}
