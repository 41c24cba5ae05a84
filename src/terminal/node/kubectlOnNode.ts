import { readBinary } from '../../engine/shell/binaries.ts';
import type { Env } from '../../kubectl/cli/Command.ts';
import { HOME } from '../HomeFiles.ts';
import type { Workstation } from '../Workstation.ts';

/** Commands that need no server. */
const OFFLINE = /^(?:|help|completion|config|kustomize|options|plugin)$/;

/**
 * Returns what kubectl has of a node: the version of its package. A machine that was set up by hand
 * has no kubeconfig until its user copies one; then the error is printed and the result is the exit code.
 */
export function kubectlOnNode(
  node: NonNullable<Workstation['node']>,
  args: readonly string[],
  env: Env,
): Pick<Env, 'version'> | number {
  const binary = env.readFile?.('/usr/bin/kubectl');
  if (binary === undefined) {
    env.err('bash: kubectl: command not found\n');
    return 127;
  }
  const paths = env.variables?.['KUBECONFIG']?.match(/[^:]+/g) ?? [`${HOME}/.kube/config`];
  const isConfigured =
    !node.lacksKubeconfig ||
    OFFLINE.test(args[0] ?? '') ||
    args.some((word) => /^(?:--kubeconfig|--client|--help|-h$|--dry-run=client)/.test(word)) ||
    paths.some((path) => env.readFile?.(path) !== undefined);
  if (isConfigured) return { version: readBinary(binary)?.version };
  env.err(`The connection to the server localhost:8080 was refused - did you specify the right host or port?
hint: root has no kubeconfig on ${node.name}; a control-plane node has /etc/kubernetes/admin.conf, and the terminal outside of ssh has its own
`);
  return 1;
}
