import type { Finding } from '../../../network/client/NetTask.ts';
import type { NetAccess } from '../../../network/client/tools/NetAccess.ts';
import type { Tool, ToolContext, Wait } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { SECOND } from '../../../sim/time.ts';
import { Failure, InClusterCall, PendingRequest } from './InClusterCall.ts';
import { VERBS } from './verbs.ts';
import type { Process } from '../../../shell/system/SystemState.ts';

const REQUESTS_MAX = 200;
const INSTEAD =
  "to run it with the Pod's permissions, use the terminal's kubectl with --as=system:serviceaccount:NAMESPACE:NAME";

interface KubectlState {
  readonly findings: readonly Finding[];
  /** Is set when the command has printed its output. */
  readonly deleted?: InClusterCall['deleted'];
}

function parseLine({ args, env, files }: ToolContext) {
  if (env['KUBECONFIG'] || files.find(`${env['HOME']}/.kube/config`))
    throw new NotModelled('a kubeconfig in a Pod');
  const words = args.filter(
    (w, i) => !w.startsWith('-') && !/^(?:-n|--namespace)$/.test(args[i - 1] ?? ''),
  );
  const length = /^(?:auth|rollout)$/.test(words[0] ?? '') ? 2 : 1;
  const name = words.slice(0, length).join(' ') || 'help';
  const [options, run] = VERBS.get(name) ?? [];
  if (!run)
    throw new NotModelled(
      `kubectl ${name} in a Pod (there are ${[...VERBS.keys()].join(', ')}; ${INSTEAD})`,
    );
  // Go's flags also have the forms `-n=NAME` and `--all=false`.
  const plain = args
    .filter((w) => !/^--(?!wait)[\w-]+=false$/.test(w))
    .map((w) => w.replace(/^(-\w)=/, '$1'));
  const o = parseOptions(plain, `n|namespace= ${options}`);
  return { o, run, words: o.operands.slice(length) };
}

/** Returns whether a process is a kubectl that has succeeded, and only waits for its deletions. */
export function awaitsDeletion({ program, state }: Process): boolean {
  return program === 'kubectl' && (state as KubectlState | undefined)?.deleted !== undefined;
}

/** Polls the deleted objects, one after the other, while they can be read. */
function waitUntilGone(
  c: ToolContext<KubectlState>,
  net: NetAccess,
  call: InClusterCall,
): number | Wait {
  const [first, ...deleted] = c.state!.deleted!;
  if (!first) return 0;
  if (!c.result) {
    net.send(c.pid, call.request(first.path));
    return {};
  }
  if ((c.result as Finding).response?.body.includes(first.uid)) return { until: c.now + SECOND };
  c.state = { findings: [], deleted };
  return { until: c.now };
}

/**
 * Returns kubectl for containers: a few verbs, over the Pod's network and with its ServiceAccount.
 * The terminal's kubectl cannot run here, because its state is not plain data.
 */
export function kubectlTool(net: NetAccess): Tool<KubectlState> {
  return (c) => {
    if (/^(?:help|--help|-h|)$/.test(c.args.join(' '))) {
      c.out(`Usage: kubectl COMMAND\nIn a simulated Pod: ${[...VERBS.keys()].join(', ')}\n`);
      return 0;
    }
    const { o, run, words } = parseLine(c);
    const findings = c.state ? [...c.state.findings, c.result as Finding] : [];
    const call = new InClusterCall(c, o, findings);
    let code = 1;
    try {
      if (c.state?.deleted) return waitUntilGone(c, net, call);
      code = run(call, words) ?? 0;
    } catch (error) {
      if (error instanceof Failure) call.stderr += `${error.message}\n`;
      else if (!(error instanceof PendingRequest)) throw error;
      else if (findings.length >= REQUESTS_MAX)
        call.stderr += `not modelled: more than ${REQUESTS_MAX} requests of kubectl in a Pod\n`;
      else {
        c.state = { findings };
        net.send(c.pid, error.request);
        return {};
      }
    }
    c.out(call.stdout);
    c.err(call.stderr);
    c.state = { findings: [], deleted: call.deleted };
    return code || { until: c.now };
  };
}
