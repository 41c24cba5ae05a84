import { discover } from '../../../kubectl/discovery.ts';
import {
  AggregateFailure,
  errorText,
  ExitError,
  KubectlError,
  oneOrMany,
  StatusError,
  UnknownTypeError,
} from '../../../kubectl/errors.ts';
import { KUBECTL_START_US } from '../../../kubectl/startTime.ts';
import type { Finding } from '../../../network/client/NetTask.ts';
import type { NetAccess } from '../../../network/client/tools/NetAccess.ts';
import type { Process } from '../../../shell/system/SystemState.ts';
import type { Tool, ToolContext, Wait } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { MINUTE, SECOND } from '../../../sim/time.ts';
import type { Container } from '../Container.ts';
import { readDiscovery, writeDiscovery } from './discoveryCache.ts';
import { InClusterCall, PendingRequest } from './InClusterCall.ts';
import type { KubectlState } from './KubectlState.ts';
import { parseLine } from './parseLine.ts';
import type { Verb } from './verbs.ts';
import { VERBS } from './verbs.ts';
import { continueWatch } from './watch.ts';

const REQUESTS_MAX = 200;

type Context = ToolContext<KubectlState>;

/** Returns whether a process is a kubectl that has succeeded, and only waits for its deletions. */
export function awaitsDeletion({ program, state }: Process): boolean {
  return program === 'kubectl' && (state as KubectlState | undefined)?.deleted !== undefined;
}

/** Polls the deleted objects, one after the other, while they can be read. */
function waitUntilGone(c: Context, net: NetAccess, call: InClusterCall): number | Wait {
  const [first, ...deleted] = c.state!.deleted!;
  if (!first) return 0;
  if (!c.result) {
    net.send(c.pid, call.request({ method: 'GET', path: first.path }));
    return {};
  }
  if ((c.result as Finding).response?.body.includes(first.uid)) return { until: c.now + SECOND };
  c.state = { findings: [], deleted };
  return { until: c.now };
}

/** Runs the command with the responses so far. It prints when it has all that it needs. */
function repeat(c: Context, net: NetAccess, call: InClusterCall, verb: Verb): number | Wait {
  const state = c.state!;
  const continueWith = (changes: Partial<KubectlState>): Wait => {
    c.state = { ...state, inputs: call.inputs, findings: [], ...changes };
    return { until: c.now };
  };
  try {
    if (state.discovery === 'running') {
      // No custom kind is in the core group.
      const discovered = call.perform(discover(['/apis']));
      writeDiscovery(c, discovered);
      return continueWith({ discovered, discovery: 'done' });
    }
    const failure = oneOrMany(verb.run(call) ?? []);
    if (failure) throw failure;
  } catch (error) {
    if (error instanceof UnknownTypeError && !call.again)
      return continueWith({ discovery: 'running' });
    if (!(error instanceof PendingRequest)) throw error;
    if (state.findings.length >= REQUESTS_MAX)
      throw new NotModelled(`more than ${REQUESTS_MAX} requests of kubectl in a Pod`);
    c.state = { ...state, inputs: call.inputs };
    net.send(c.pid, error.request);
    return {};
  }
  call.print();
  const { watching, deleted } = call;
  if (watching) return continueWith({ watching });
  return deleted.length > 0 ? continueWith({ deleted }) : 0;
}

function step(c: Context, net: NetAccess): number | Wait {
  const { name, verb, line } = parseLine(c);
  const { findings, watching, deleted } = c.state!;
  if (c.result && !watching && !deleted)
    c.state = { ...c.state!, findings: [...findings, c.result as Finding] };
  const call = new InClusterCall(c, name, line, c.state!);
  try {
    if (deleted) return waitUntilGone(c, net, call);
    if (!watching) return repeat(c, net, call, verb);
    const next = continueWatch(c, net, call);
    call.print();
    return next;
  } catch (error) {
    if (error instanceof Error) call.print();
    throw error;
  }
}

/**
 * Returns kubectl for containers: the verbs that scripts need, over the Pod's network and with its
 * ServiceAccount. The terminal's kubectl cannot run here, because its state is not plain data.
 */
export function kubectlTool(container: Container): Tool<KubectlState> {
  return (c) => {
    if (!c.state) {
      c.state = { findings: [], discovered: readDiscovery(c) };
      container.resumeAfterWork(c.pid, KUBECTL_START_US);
      // A restart of the runtime would lose that step.
      return { until: c.now + MINUTE };
    }
    if (/^(?:help|--help|-h|)$/.test(c.args.join(' '))) {
      c.out(`Usage: kubectl COMMAND\nIn a simulated Pod: ${[...VERBS.keys()].join(', ')}\n`);
      return 0;
    }
    try {
      return step(c, container);
    } catch (error) {
      if (error instanceof ExitError) c.err(error.message);
      else if ([KubectlError, StatusError, AggregateFailure].some((type) => error instanceof type))
        c.err(errorText(error));
      else throw error;
      return 1;
    }
  };
}
