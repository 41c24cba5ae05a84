import { dirName } from '../../engine/shell/paths.ts';
import type { Tool, ToolContext, Wait } from '../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import { goDuration } from '../cli/goDuration.ts';
import type { AsyncProgram, AsyncPrograms } from './AsyncPrograms.ts';
import { kubectlProgram } from './kubectlProgram.ts';
import { minikube } from './minikube.ts';
import { NODE_TOOLS } from './nodeTools.ts';
import type { Keyboard, Workstation } from './Workstation.ts';
import { FROM_A_POD, networkTools, NODE_VARIABLE } from './networkTools.ts';
import { openssl, sshKeygen } from './keyTools.ts';
import { yq } from './yq.ts';

/** Clears a terminal's screen. */
const CLEAR = '\x1b[H\x1b[2J';

const HELP = `This is bash on a machine outside of the cluster.

kubectl, k        Kubernetes' command line: kubectl help
vi FILE           opens a file in the editor, as vim and nano do
ls, cat, mkdir    the editor's files are in the home directory
curl, wget        reach NodePorts, load balancers and kubectl port-forward
grep, sed, awk, jq, xargs, base64, watch and more: ls /bin
minikube          profiles, Services and nodes: minikube help
sleep 30          waits on the cluster's clock

Variables, aliases, loops, pipes, here-documents and & work as usual.
Tab completes. Up and Down recall commands, Ctrl+R searches them, Ctrl+C interrupts.
`;

/** Programs that courses use and the terminal lacks, with what to do instead. */
const MISSING: Readonly<Record<string, string>> = {
  helm: 'run "helm template" on your computer and drop its output on the page',
  'docker podman buildah': 'Pods can use any image name without a build',
  'kubeadm kind k3d': 'minikube start creates another cluster',
  'etcdctl etcdutl': 'the panel Control plane shows etcd',
  'systemctl journalctl crictl ctr': 'the map shows, stops and starts the processes of a node',
  'apt apt-get yum dnf brew snap git': 'the page reaches no network; drop files on it instead',
  'nslookup dig': `names resolve in a Pod: ${FROM_A_POD} nslookup NAME`,
  'python python3 node perl go': 'only shell scripts run',
};

const printing =
  (text: () => string): Tool =>
  (c) => {
    c.out(text());
    return 0;
  };

const failing =
  (error: (name: string) => Error): Tool =>
  (c) => {
    throw error(c.name);
  };

function editor(w: Workstation, keyboard: Keyboard): AsyncProgram {
  return async (c, io) => {
    const names = c.args.filter((a) => !/^[-+]./.test(a));
    for (const name of names.length > 0 ? names : ['new.yaml']) {
      if (name.startsWith('/etc/kubernetes/'))
        throw new NotModelled("the files of a node's control plane");
      if (name === '-') throw new NotModelled('editing standard input; redirect it into a file');
      c.files.makeDirectories(dirName(name));
      const text = c.files.find(name) ? c.files.read(name) : '';
      if (!w.files.open(c.files.realPath(name), text))
        throw new NotModelled('an editor outside of the page');
      io.out(`${name} is open in the editor; changes are saved as you type\n`);
    }
    await keyboard.pause();
    return 0;
  };
}

const wait: Tool = (c) => {
  const us = goDuration(c.args[0] ?? '');
  if (us === undefined) throw new ToolError(`invalid duration '${c.args.join(' ')}'`, 2);
  return c.exec(['sleep', String(us / 1e6)]);
};

/** Runs the rest of the line: the user is root already, and `$` is a copied prompt. */
const prefix: Tool = (c) => {
  const at = c.args.findIndex((a) => !a.startsWith('-'));
  return at < 0 ? 0 : c.exec(['env', ...c.args.slice(at)]);
};

/** Runs the commands of minikube that are other programs: kubectl, and clients on a node. */
function delegated(c: ToolContext): Wait | undefined {
  const [verb, ...rest] = c.args;
  if (verb === 'kubectl') return c.exec([verb, ...rest.slice(rest[0] === '--' ? 1 : 0)]);
  if (verb !== 'ssh') return undefined;
  const line = rest.join(' ');
  const [, node = 'cp-1', client] =
    /^(?:(?:-n|--node)[= ](\S+) )?(?:-- )?((?:curl|wget|nc|ping) .*)?/.exec(line)!;
  if (client) return c.exec(['sh', '-c', client], { ...c.env, [NODE_VARIABLE]: node });
  // The filters after a node's tool run here.
  return /^[\w =-]+\|/.test(line) ? c.exec(['sh', '-c', `minikube ssh ${line}`]) : undefined;
}

/** Returns the programs that the terminal has in addition to those of a container. */
export function terminalTools(
  w: Workstation,
  keyboard: Keyboard,
  programs: AsyncPrograms,
): ReadonlyMap<string, Tool> {
  const ownVerb = programs.tool((c, io) => minikube(c.args, { ...w, ...io }));
  const tools: Record<string, Tool> = {
    ...networkTools(w, programs),
    'kubectl k': programs.tool(kubectlProgram(w, keyboard)),
    'vi vim nano': programs.tool(editor(w, keyboard)),
    ':w :wq :wq! :x :q': printing(() => ''),
    'sudo $': prefix,
    minikube: (c) => delegated(c) ?? ownVerb(c),
    ssh: (c) =>
      c.exec([
        'minikube',
        'ssh',
        '-n',
        (c.args[0] ?? '').replace(/.*@/, ''),
        '--',
        ...c.args.slice(1),
      ]),
    kustomize(c) {
      if (c.args[0] !== 'build') throw new NotModelled('commands other than "kustomize build"');
      return c.exec(['kubectl', 'kustomize', ...c.args.slice(1)]);
    },
    wait,
    yq,
    openssl,
    'ssh-keygen': sshKeygen,
    // Completion of kubectl and its aliases is built in.
    complete: printing(() => ''),
    clear: printing(() => CLEAR),
    help: printing(() => HELP),
    history(c) {
      if (!/^\d*$/.test(c.args[0] ?? '')) throw new NotModelled(`option ${c.args[0]}`);
      const lines = w.history.map((line, i) => `${String(i + 1).padStart(5)}  ${line}\n`);
      c.out(lines.slice(-Number(c.args[0] ?? 0)).join(''));
      return 0;
    },
  };
  for (const [names, advice] of Object.entries(MISSING))
    tools[names] = failing((name) => new NotModelled(`${name} (${advice})`));
  for (const line of NODE_TOOLS) {
    tools[line.split(' ')[0]!] ??= failing(
      () => new ToolError(`runs on a node: minikube ssh -n worker-1 -- ${line}`, 127),
    );
  }
  return new Map(
    Object.entries(tools).flatMap(([names, tool]) => names.split(' ').map((name) => [name, tool])),
  );
}
