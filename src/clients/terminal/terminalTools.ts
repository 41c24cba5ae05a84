import { TO_CONVERT } from '../kubectl/manifest/isCompose.ts';
import type { Tool, ToolContext, Wait } from '../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import { goDuration } from '../../engine/go/duration.ts';
import type { AsyncPrograms } from './AsyncPrograms.ts';
import { editorProgram } from './editors.ts';
import { kindTool, withNodes } from './kindTools.ts';
import { kubectlProgram } from './kubectlProgram.ts';
import { minikube } from './minikube.ts';
import { firstNode } from './node/firstNode.ts';
import { iptablesRestore } from './node/kernel/iptablesRestore.ts';
import { NODE_TOOLS, nodeProgram } from './node/nodeTools.ts';
import type { Keyboard, Workstation } from './Workstation.ts';
import { networkTools } from './networkTools.ts';
import { sshKeygen } from './sshKeygen.ts';
import { PROGRAM_CODE, timeoutAfterDownload } from './programCode.ts';
import { unloaded } from './unloaded.ts';
import { yq } from './yq.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { askingTool } from './node/askingTool.ts';
import { ssh } from './node/ssh.ts';
import { CLEAR } from './Workstation.ts';
import { killall, nodePs } from './node/processTools.ts';
import { UNMODELLED_PROGRAMS } from '../../engine/shell/tools/unmodelledTools.ts';
import { KERNEL_SETUP_TOOLS } from './node/kernelSetup.ts';
import { scp } from './node/scp.ts';
import { withPlugins } from './withPlugins.ts';
import { appArmorParser } from './node/appArmorTools.ts';
import { imageCommand } from './imageCommand.ts';

const HELP = `This is bash, running on a machine outside the cluster.

kubectl, k        manage the cluster (see "kubectl help")
helm              install charts (see "helm help")
docker, podman    build and run images (see "docker help")
image             make an image slow, crash, or fail (see "image help")
vi, vim, nano     edit a file (use nano if you do not know Vim)
ls, cat, mkdir    work with the editor's files, which are in your home directory
curl, wget        call NodePorts, load balancers, and forwarded ports, or download from GitHub
grep, sed, awk, jq, xargs, base64, watch, and more (see "ls /bin")
minikube          manage profiles, Services, and nodes (see "minikube help")
ssh NODE          log in to a node to use systemctl, journalctl, crictl, etcdctl, kubeadm, or apt
sleep 30          wait for 30 seconds of simulated time

Variables, aliases, loops, pipes, here-documents and & work as usual.
Press Tab to complete, Up or Down to recall a command, Ctrl+R to search, and Ctrl+C to interrupt.
`;

const INSTALLED = 'skip this step; kubectl, helm, kind, minikube, and docker are installed';

/** Programs that courses use and the terminal lacks, with what to do instead. */
const MISSING: Readonly<Record<string, string>> = {
  'buildah skopeo': 'see docker help',
  'docker-compose podman-compose kompose': TO_CONVERT,
  'k3d k3s k0s microk8s kops multipass colima vagrant':
    'to create another cluster, run "minikube start -p NAME"',
  'containerd containerd-shim-runc-v2 runc ctr nerdctl':
    'use crictl to inspect the containers on a node',
  'hostnamectl timedatectl resolvectl chronyc ufw firewall-cmd setenforce getenforce apparmor_parser aa-status rmmod depmod modinfo mkswap lsblk lscpu blkid findmnt fdisk':
    'the nodes are already set up; use systemctl and crictl to manage what runs on them',
  'exportfs showmount iscsiadm': 'skip this step; a PersistentVolume works without its server',
  'cloud-provider-kind': 'skip this step; LoadBalancer Services get an EXTERNAL-IP automatically',
  rsync: 'use scp to copy files to and from nodes',
  'yum dnf': 'skip this step; the nodes already have the usual tools',
  'brew choco snap winget scoop': INSTALLED,
  'etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy coredns':
    'it runs in a Pod; "kubectl describe pods -n kube-system" shows its version and flags',
  kubecolor: 'use kubectl; if that is an alias, run "unalias kubectl"',
  'apt-key add-apt-repository dpkg gpg git':
    'use curl or wget to download individual files instead',
  'kubectx kubens': 'use "kubectl config use-context" or "kubectl config set-context" instead',
  [`lsb_release file strings zip unzip man tmux htop pstree lsns lsof free uptime htpasswd ${UNMODELLED_PROGRAMS.join(' ')}`]:
    'run "help" to see which tools are available',
  'python python3 node perl pip pip3 npx java ruby php gcc make jinja2 stack cabal':
    'this terminal can run only shell scripts',
  'cfssl cfssljson easyrsa keytool certbot update-ca-certificates':
    'use openssl to create certificates',
  'mongosh mongo cqlsh sqlite3 amqp-publish grpcurl ab hey wrk siege socat nmap mtr':
    'use curl, wget, nc, or redis-cli to connect to a server',
  'aws az gcloud eksctl doctl terraform ansible ansible-playbook zypper':
    'this terminal cannot reach cloud providers or other remote systems',
  [`argocd calicoctl cmctl cosign falco flux istioctl k9s krew kube-bench kubeconform kubeseal
    helmfile kubeshark kubetail kubesec linkerd skaffold stern telepresence trivy velero`.replace(
    /\s+/g,
    ' ',
  )]: 'use kubectl, helm, or minikube instead',
  'cilium cilium-dbg hubble bpftool': 'in ebpf mode, Rules in the Traffic view lists the maps',
  'emacs code nvim': 'use vi or nano to edit files',
  'open xdg-open firefox': 'use curl, or the browser in the Application view',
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

const wait: Tool = (c) => {
  const us = goDuration(c.args[0] ?? '');
  if (us === undefined) throw new ToolError(`invalid duration '${c.args.join(' ')}'`, 2);
  return c.exec(['sleep', String(us / 1e6)]);
};

/** Runs the rest of the line: the user is root already, and `$` is a copied prompt. */
const prefix: Tool = (c) => {
  if (c.args[0] === '-u') throw new NotModelled('other users than root');
  const at = c.args.findIndex((a) => !a.startsWith('-'));
  return at < 0 || /^su(?: -)?(?: root)?$/.test(c.args.join(' '))
    ? 0
    : c.exec(['env', ...c.args.slice(at)]);
};

/** Runs the commands of minikube that are other programs. */
function delegated(c: ToolContext, w: Workstation): Wait | undefined {
  const [verb, ...rest] = c.args;
  if (verb === 'kubectl') return c.exec([verb, ...rest.slice(rest[0] === '--' ? 1 : 0)]);
  if (verb === 'image') {
    const [action, ...args] = rest;
    if (action === 'load' || action === 'pull') return c.exec(['docker', 'nodes', 'load', ...args]);
    if (action === 'build' && !args.includes('--all'))
      c.err(
        'note: every node gets this image here. Real minikube builds it only on the primary control plane node, unless you add --all\n',
      );
    if (action === 'build')
      return c.exec(['docker', ...rest], { ...c.env, MINIKUBE_ACTIVE_DOCKERD: 'minikube' });
    if (action === 'ls' || action === 'list')
      return c.exec(['ssh', firstNode(w), 'crictl', 'images', ...args]);
  }
  if (verb !== 'ssh') return undefined;
  const o = parseOptions(rest, '+n|node=');
  if (!o.has('n') && o.operands.length === 0 && c.isTerminal(0))
    c.err(
      `hint: you are logged in to ${firstNode(w)}. A hostPath volume is stored on the node where its Pod runs. To log in to that node, use "minikube ssh -n NODE"\n`,
    );
  return c.exec(['ssh', o.value('n') ?? firstNode(w), ...o.operands]);
}

/** Returns what to do instead of `go install PATH/PROGRAM@VERSION`, if the program is known. */
function installAdvice(line: string): string | undefined {
  const program = /^go (?:install|get) \S+\/([\w-]+)(?:@\S+)?$/.exec(line)?.[1];
  if (program === undefined) return undefined;
  if (/^(?:kubectl|helm|kind|minikube)$/.test(program)) return INSTALLED;
  return Object.entries(MISSING).find(([names]) => names.split(' ').includes(program))?.[1];
}

/** Returns the build tools, kubeadm and apt, whose code is loaded at their first run. */
function installers(w: Workstation, keyboard: Keyboard, programs: AsyncPrograms) {
  const tool = askingTool.bind(undefined, w, keyboard, programs);
  return {
    'mvn gradle npm yarn pnpm go cargo dotnet': programs.tool(
      async ({ name, args, cwd, user, now }, io) => {
        const advice = installAdvice([name, ...args].join(' '));
        if (advice) throw new NotModelled(`installing programs (${advice})`);
        const { localBuild } = await import('./docker/localBuild.ts').catch(unloaded);
        return localBuild(w, { name, args, cwd, user, now }, io);
      },
    ),
    kubeadm: tool(PROGRAM_CODE.kubeadm),
    'apt apt-get apt-cache apt-mark': tool(PROGRAM_CODE.apt),
  };
}

/** Returns the programs that the terminal has in addition to those of a container. */
export function terminalTools(
  w: Workstation,
  keyboard: Keyboard,
  programs: AsyncPrograms,
): ReadonlyMap<string, Tool> {
  const kubectl = programs.tool(kubectlProgram(w, keyboard));
  const ownVerb = programs.tool((c, io) => minikube(c.args, { ...w, ...io }));
  const tools: Record<string, Tool> = {
    ...networkTools(w, programs),
    ...KERNEL_SETUP_TOOLS,
    'kubectl k': withPlugins(kubectl),
    helm: kubectl,
    'docker podman': withNodes(w, programs, kubectl),
    'vi vim nano': programs.tool(editorProgram(w, keyboard)),
    ':w :wq :wq! :x :q': printing(() => ''),
    'sudo $': prefix,
    minikube: (c) => delegated(c, w) ?? ownVerb(c),
    ssh: programs.tool(ssh(w, keyboard)),
    scp: programs.tool(scp(w)),
    kind: kindTool(w, programs),
    image: programs.tool((c, io) => imageCommand(c.args, w.order, io)),
    kustomize(c) {
      if (c.args[0] !== 'build') throw new NotModelled('commands other than "kustomize build"');
      return c.exec(['kubectl', 'kustomize', ...c.args.slice(1)]);
    },
    ...installers(w, keyboard, programs),
    timeout: timeoutAfterDownload(programs),
    wait,
    yq,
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
  for (const [name, tool] of Object.entries(NODE_TOOLS))
    tools[name] = programs.tool(nodeProgram(w, tool));
  tools['iptables-restore'] = programs.tool((c, io) =>
    nodeProgram(w, iptablesRestore(c.isTerminal(0) ? '' : c.readAll()))(c, io),
  );
  if (w.node) {
    tools['apparmor_parser'] = appArmorParser;
    tools['ps'] = programs.tool(nodeProgram(w, nodePs));
    tools['killall'] = programs.tool(nodeProgram(w, killall));
    tools['pager'] = (c) => c.exec(['less', ...c.args]);
    tools['docker podman'] = failing(
      (name) =>
        new NotModelled(`${name} within ssh (use crictl to inspect the containers on a node)`),
    );
    tools['pgrep pidof pkill top'] = failing(
      (name) => new NotModelled(`${name} on a node (use ps, systemctl or crictl)`),
    );
  }
  return new Map(
    Object.entries(tools).flatMap(([names, tool]) => names.split(' ').map((name) => [name, tool])),
  );
}
