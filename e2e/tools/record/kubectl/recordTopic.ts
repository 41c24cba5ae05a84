import { apiPath } from '../../../../src/engine/api/apiPath.ts';
import { apiVersionOf } from '../../../../src/engine/api/Kind.ts';
import { KINDS } from '../../../../src/engine/api/kinds.ts';
import type { KubeObject } from '../../../../src/engine/api/meta/ObjectMeta.ts';
import { goldenNames, readGolden } from '../../../../src/tooling/testing/golden/goldenFiles.ts';
import type { RecordedCommand, Topic } from '../../../../src/tooling/testing/golden/Topic.ts';
import { TIMEOUT } from '../../../../src/tooling/testing/golden/Topic.ts';
import type { TraceRecording } from '../../../../src/tooling/testing/golden/tracesFormat.ts';
import { worldOf } from '../../../../src/tooling/testing/golden/worldOf.ts';
import type { ApiClient } from '../cluster/ApiClient.ts';
import { RealServer } from '../cluster/RealServer.ts';
import type { ScenarioInput } from '../cluster/Scenario.ts';
import {
  completed,
  isMentioned,
  Scenario,
  secondsBetween,
  sleepUntil,
} from '../cluster/Scenario.ts';
import { BUILT_VERSION } from '../common/programs.ts';
import { commandChange } from './commandChange.ts';
import { RestoredState } from './RestoredState.ts';

/** Seconds after which a command is cut off, unless its recording was cut off earlier. */
const COMMAND_S_MAX = 60;

/** Commands whose output comes from running containers, or from controllers at work. */
const NEEDS_CLUSTER = /^kubectl (logs |get .*(-w|--watch)\b)/;

type CommandInput = Pick<RecordedCommand, 'command'> & Partial<RecordedCommand>;

/** Runs commands one after the other, none before its recorded time after `stateAt`. */
async function answered(
  server: RealServer,
  commands: readonly CommandInput[],
  stateAt: number,
): Promise<RecordedCommand[]> {
  const out: RecordedCommand[] = [];
  for (const c of commands) {
    await sleepUntil(stateAt + (c.secondsAfterState ?? 0) * 1000);
    const began = Date.now();
    const seconds = (c.exitCode === TIMEOUT && c.took) || COMMAND_S_MAX;
    const signal = AbortSignal.timeout(Math.round(seconds * 1000));
    const said = await server.kubectl(c.command, { stdin: c.stdin, user: c.user, signal });
    out.push({
      ...c,
      ...said,
      secondsAfterState: secondsBetween(stateAt, began),
      took: secondsBetween(began),
    });
  }
  return out;
}

/** Reads the objects of a scenario's namespace, those that its steps name, and the machines. */
async function stateOf(api: ApiClient, r: TraceRecording): Promise<readonly KubeObject[]> {
  const lists = KINDS.map(async (k) => {
    const { items } = await api.get<{ items: KubeObject[] }>(apiPath(k, ''));
    return items.flatMap(({ metadata: { managedFields: _, ...metadata } = {}, ...rest }) => {
      const isKept = k.namespaced
        ? [r.namespace, 'default', 'kube-node-lease'].includes(metadata.namespace ?? '')
        : ['Node', 'Namespace'].includes(k.kind) || isMentioned(r, metadata.name ?? '');
      return isKept ? [{ apiVersion: apiVersionOf(k), kind: k.kind, metadata, ...rest }] : [];
    });
  });
  return (await Promise.all(lists)).flat();
}

/** Plays a topic's steps on a whole cluster, reads its state, and runs the commands there. */
async function fromSteps(name: string, input: Topic & ScenarioInput, work: string): Promise<Topic> {
  const r = completed(name, input);
  const scenario = await Scenario.prepare(r, work);
  const { server } = scenario.cluster;
  const failed = (await scenario.play()).find((step) => step.exitCode);
  if (failed) throw new Error(`${failed.command}: ${failed.stderr}`);
  const state = await stateOf(server.api, r);
  const at = Date.now();
  const commands = await answered(server, input.commands, at);
  return { ...input, namespace: r.namespace, stateAt: new Date(at).toISOString(), state, commands };
}

/**
 * Runs a topic's commands on an API server that holds its state. A stored answer stays if the new
 * one is the same, or if it needs a running cluster.
 */
async function fromState(topic: Topic, others: readonly Topic[], work: string): Promise<Topic> {
  const server = await RealServer.start(work, topic.namespace);
  const restored = new RestoredState(topic.stateAt);
  await restored.fill(worldOf(topic, others));
  const asked = topic.commands.filter(
    (c) => !NEEDS_CLUSTER.test(c.command) || !Object.hasOwn(c, 'exitCode'),
  );
  const answers = await answered(server, asked, restored.at);
  const commands = topic.commands.map((stored) => {
    const c = answers[asked.indexOf(stored)];
    return c
      ? { ...c, stdout: restored.asRecorded(c.stdout), stderr: restored.asRecorded(c.stderr) }
      : stored;
  });
  const recorded = { ...topic, commands };
  return {
    ...topic,
    commands: commands.map((c, i) => (commandChange(topic, recorded, i) ? c : topic.commands[i]!)),
  };
}

/** Returns the recording of a topic in a folder. */
export async function recordTopic(
  folder: string,
  name: string,
  work: string,
): Promise<Topic & { kubernetes: string }> {
  const read = (n: string): Topic => readGolden(folder, n) as Topic;
  const topic = read(name);
  const isRestored = Object.hasOwn(topic, 'state') && !Object.hasOwn(topic, 'steps');
  const others = goldenNames(folder)
    .map(read)
    .filter((t) => Object.hasOwn(t, 'state'));
  const recorded = isRestored
    ? await fromState(topic, others, work)
    : await fromSteps(name, { steps: [], ...topic }, work);
  return { ...recorded, kubernetes: BUILT_VERSION };
}
