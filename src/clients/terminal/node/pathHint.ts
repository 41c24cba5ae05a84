import { Files } from '../../../engine/shell/Files.ts';
import type { FileSystem } from '../../../engine/shell/FileSystem.ts';
import type { ToolContext } from '../../../engine/shell/Tool.ts';
import { MANIFEST_FOLDER } from '../../../engine/api/ClusterCommand.ts';
import { absolutePath, dirName, isWithin } from '../../../engine/shell/paths.ts';
import type { Workstation } from '../Workstation.ts';
import { firstNode } from './firstNode.ts';
import { kubeconfigPaths } from '../OwnKubeconfig.ts';

const FILE_TOOLS = /^(?:cat|ls|less|head|tail|find|e?grep|cp|mv|mkdir|tee|openssl)$/;

/** Paths that courses use on a node. */
const OF_NODES =
  /^\/(?:etc\/(?:kubernetes|cni)|(?:etc|usr\/lib)\/systemd|var\/lib\/kubelet|var\/log\/(?:pods|containers)|mnt)\b/;

/** Files that a real node has and a simulated one lacks. */
const UNMODELLED =
  /^\/(?:opt\/cni|(?:etc|usr\/lib)\/os-release|var\/log\/(?:syslog|kern\.log)|var\/lib\/kubelet\/\w+_manager_state)\b/;

/** Says that a file which a node lacks is on the terminal's machine. */
function outsideHint(c: ToolContext, outside: FileSystem | undefined): string {
  const { name, args, files, cwd, user, now } = c;
  if (!outside || !/^(?:cat|ls|less|head|tail|e?grep)$/.test(name)) return '';
  const there = new Files(outside, { cwd: '/', user, umask: 0o022 }, now);
  const path = args
    .filter((word) => /[./]/.test(word))
    .map((word) => absolutePath(cwd, word))
    .find((p) => /^\/(?:opt|tmp|root)\//.test(p) && !files.find(p) && there.find(p));
  return path
    ? `hint: ${path} is on your own machine, not on this node. To copy it to the node, run scp on your own machine\n`
    : '';
}

/** Returns a line for standard error when a program's arguments name such a path; otherwise ''. */
export function pathHint(c: ToolContext, w: Workstation): string {
  const { name, args, files } = c;
  const paths = FILE_TOOLS.test(name) ? args : [];
  const lacking = paths.find((path) => UNMODELLED.test(path) && files.find(path)?.kind !== 'file');
  if (lacking) return `${name}: not modelled: the content of ${lacking}\n`;
  if (w.node) return outsideHint(c, w.node.outside);
  const remote = paths.find((path) => OF_NODES.test(path) && !files.find(path));
  return remote
    ? `hint: ${remote} is on the nodes, not on this machine. Log in to a node first, for example with "ssh ${firstNode(w)}"\n`
    : '';
}

const PORTABLE_TOOLS =
  /^(?:cat|ls|less|more|head|tail|find|tree|stat|e?grep|sed|awk|yq|cp|mv|rm|tee|base64|sha256sum|wc|diff|openssl|vim?|nano)$/;
const OF_KUBEADM =
  /^\/(?:etc\/(?:kubernetes|cni|default\/kubelet)|(?:etc|usr\/lib|lib)\/systemd|var\/lib\/(?:kubelet|etcd)|var\/log\/(?:pods|containers))/;

/** Returns whether a program outside of `ssh` names files that kubeadm installs, and none of its own machine. */
export function needsNodeFiles(c: ToolContext): boolean {
  const { name, args, files, cwd } = c;
  if (!PORTABLE_TOOLS.test(name)) return false;
  const own = (path: string) =>
    isNodeCopy(absolutePath(cwd, path)) ? undefined : files.find(path);
  const isInside = isNodeCopy(cwd) && c.isTerminal(0) && args.some((word) => !word.startsWith('-'));
  const listsHere = isNodeCopy(cwd) && /^(?:ls|find|tree)$/.test(name);
  return (
    (isInside || listsHere || args.some((path) => OF_KUBEADM.test(path) && !own(path))) &&
    args.every((path) => own(path)?.kind !== 'file')
  );
}

/** Returns whether a path of the terminal only represents that of the first node; see `WorkstationFiles`. */
export function isNodeCopy(path: string): boolean {
  return path === dirName(MANIFEST_FOLDER) || isWithin(path, MANIFEST_FOLDER);
}

/** Returns the line that fetches a kubeconfig of the first node, for a `cp` of it to the terminal's own. */
export function kubeconfigCopy(
  { name, args, files, cwd }: ToolContext,
  w: Workstation,
): string[] | undefined {
  const [from = '', to = ''] = args.filter((word) => !word.startsWith('-'));
  const isOwn = name === 'cp' && kubeconfigPaths(w.files.home).includes(absolutePath(cwd, to));
  const wouldAsk = args.includes('-i') && files.find(to);
  if (!isOwn || !OF_KUBEADM.test(from) || files.find(from)) return undefined;
  const script = 't=$(mktemp); trap "rm $t" EXIT; scp "$1" $t && cp -i $t "$2"';
  return [...(wouldAsk ? ['bash', '-c', script, 'cp'] : ['scp']), `${firstNode(w)}:${from}`, to];
}
