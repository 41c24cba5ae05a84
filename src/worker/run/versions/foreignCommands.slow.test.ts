import { describe, expect, it } from 'vitest';
import { decodeShare } from '../../../app/base/link/shareCode.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { storedBelow } from '../../../engine/operations/replay/findCounterparts.ts';
import type { RunInput } from '../../../protocol/RunInput.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { bootedCluster } from '../../../tooling/testing/booted.ts';
import { releasedSample } from '../../../tooling/testing/releasedSample.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { RUN_QUESTIONS } from '../../runQuestions.ts';
import { Run } from '../Run.ts';
import { decodeSnapshot } from '../snapshot.ts';
import { convertRecording } from './convertRecording.ts';

/** Replays like an engine that draws more random numbers and writes more. Returns the failed changes too. */
function replay({ config, commands, until }: RunInput, extraDraws: number) {
  const cluster = bootedCluster(config);
  if (extraDraws > 0) {
    const body = { metadata: { name: 'extra' } };
    cluster.command({ do: 'request', method: 'POST', path: '/api/v1/namespaces', body });
  }
  for (let i = 0; i < extraDraws; i++) cluster.sim.prng.u32();
  const run = new Run(config, { cluster: cluster.save(), commands: [] });
  const failures: string[] = [];
  const outputs: string[] = [];
  run.cluster.kubectl.listener = {
    answered(ticket, { code, body }) {
      const command = run.commands.findLast(({ seq }) => seq < ticket)?.command;
      if (code >= 400 && command?.do === 'request' && command.method !== 'GET')
        failures.push(`${code} ${command.path.split('/').at(-1)}`);
      outputs.push((body as { stdout?: string } | undefined)?.stdout ?? '');
    },
    streamed: () => undefined,
  };
  run.repeat(commands, until, true);
  // The last response may take a little longer.
  const end = { ...until, at: until.at + 100_000, commands: Infinity };
  run.goTo(end, () => false);
  run.finishRepeat();
  return { run, failures, output: outputs.join('') };
}

const podsOf = ({ cluster }: Run) => storedBelow<Pod>(cluster, 'pods', 'default/');

function terminalOn(run: Run): TerminalLab {
  const lab = new TerminalLab();
  lab.driver.replace(run);
  return lab;
}

describe('a link of 1.1.0', async () => {
  const shared = await decodeShare(String(releasedSample('1.1.0-shop.kubarium')).trim());
  const config = scenarioConfig(shared.scenario, shared.seed);
  const input = { config, ...convertRecording({ ...shared, config }, '1.1') };
  const selected = shared.selected.split('/')[2]!;

  it.each(sweep([0, 1, 150], [0, 150]))('tells its story after %i extra draws', async (draws) => {
    const { run, failures, output } = replay(input, draws);
    // The name was mistyped in the recording, and PostgreSQL 18 refuses the path of its volume.
    expect(failures).toEqual(['404 web-57cb57466d-n6qzz', '500 exec']);
    expect(output).toContain('200 OK');
    expect(run.translation.misses).toEqual([]);
    expect(run.cluster.kubectl.state.streams.size).toBe(0);
    const names = RUN_QUESTIONS.counterparts(run, { text: shared.selected, existed: true });
    const lab = terminalOn(run);
    expect(await lab.run('kubectl get pods -l role=kept -o name')).toBe(`pod/${names[selected]}\n`);
    expect(await lab.run('kubectl get deployments')).toMatch(/db +0\/1[^]*web +4\/4/);
  });

  it('never redirects a name that the user types, also after a seek', async () => {
    const { run } = replay(input, 7);
    const before = podsOf(run);
    expect(await terminalOn(run).run(`kubectl delete pod ${selected}`)).toContain('NotFound');
    run.cluster.sim.runUntil(run.stamp().at + 5e6);
    const moment = run.moment();
    run.seek(shared.commands.at(-20)!.at, undefined);
    run.goTo(moment, () => false);
    expect(podsOf(run)).toEqual(before);
  });

  it('can be shared again, and then gives the same hash', async () => {
    const { run } = replay(input, 0);
    const lab = terminalOn(run);
    await lab.run('kubectl rollout restart deploy/web; sleep 30');
    const again = new Run(config);
    again.repeat(run.commands, run.stamp());
    again.goTo(run.moment(), () => false);
    expect(run.commands.filter(({ foreign }) => foreign)).toEqual([]);
    expect(RUN_QUESTIONS.hash(again)).toBe(RUN_QUESTIONS.hash(run));
    const moment = run.moment();
    run.seek(shared.commands.at(-20)!.at, undefined);
    run.goTo(moment, () => false);
    expect(RUN_QUESTIONS.hash(run)).toBe(RUN_QUESTIONS.hash(again));
  });
});

it('gives the Pods of a run of 1.1.0 their original IPs', () => {
  const snapshot = decodeSnapshot(releasedSample('1.1.0.snapshot.gz'));
  const original = new Run(snapshot.config, snapshot);
  const addresses = (run: Run) => podsOf(run).map((pod) => [pod.metadata!.name, pod.status?.podIP]);
  expect(addresses(replay(RUN_QUESTIONS.input(original), 0).run)).toEqual(addresses(original));
});

it.each([1, 150])('rebuilds the image in a link of 1.2.0 after %i extra draws', async (draws) => {
  const [, code] = String(releasedSample('1.2.0-build.link.txt')).trim().split('#run=');
  const shared = await decodeShare(code!);
  const { run } = replay(
    { ...shared, config: scenarioConfig(shared.scenario, shared.seed) },
    draws,
  );
  const lab = terminalOn(run);
  expect(await lab.run('docker images')).toMatch(/team\/shop +v1 +2abe6962d7c7/);
  expect(await lab.run('docker ps -aq')).toBe('');
  expect(await lab.run('docker run --rm team/shop:v1 cat /server.js')).toContain('createServer');
});

it('calls the webhook in a share file of 1.5.0, during the replay and afterward', async () => {
  const shared = await decodeShare(String(releasedSample('1.5.0.kubarium')));
  const config = scenarioConfig(shared.scenario, shared.seed);
  const lab = terminalOn(replay({ ...shared, config }, 1).run);
  await lab.run('kubectl run after --image=nginx:1.27');
  expect(await lab.run('kubectl get pods -l added-label=yes -o name')).toBe(
    'pod/after\npod/before\n',
  );
});

describe('a run of another engine', () => {
  const FIRST = '$(kubectl get pods -o name | head -1)';

  async function record(...lines: string[]): Promise<TerminalLab> {
    const lab = new TerminalLab();
    await lab.run('kubectl create deployment web --image=nginx --replicas=4; sleep 20');
    for (const line of lines) expect(await lab.run(`${line}; sleep 20`)).not.toMatch(/error/i);
    return lab;
  }
  const replayed = ({ driver }: TerminalLab) => replay(RUN_QUESTIONS.input(driver.run), 3);

  it('drains the Pods that are on the node now', async () => {
    const { run } = replayed(await record('kubectl drain worker-1 --ignore-daemonsets'));
    expect(podsOf(run).map(({ spec }) => spec!.nodeName)).toEqual(Array(4).fill('worker-2'));
  });

  it('tells a replacement from the older Pods', async () => {
    const newest = '$(kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -1)';
    const { run } = replayed(
      await record(`kubectl delete ${FIRST}`, `kubectl label ${newest} a=b`),
    );
    expect(await terminalOn(run).run(`kubectl get ${newest} --show-labels`)).toContain('a=b');
  });

  it('stays in the Namespace of a request', async () => {
    const lab = await record(
      'kubectl create deployment web --image=nginx -n kube-public',
      'kubectl delete pods --all -n kube-public',
      'kubectl delete pods --all',
    );
    expect(replayed(lab).failures).toEqual([]);
  });

  it('continues an exec session, and finds a node port', async () => {
    const port = '$(kubectl get service web -o jsonpath={.spec.ports[0].nodePort})';
    const node = '$(kubectl get node worker-1 -o jsonpath={.status.addresses[0].address})';
    const lab = await record(
      'kubectl expose deployment web --port=80 --type=NodePort',
      `kubectl exec ${FIRST} -- sh -c "echo first; sleep 5; curl -sI ${node}:${port}"`,
    );
    expect(replayed(lab).output).toMatch(/first[^]*200 OK/);
  });

  it('builds with steps that run for a while and give another image, and finds a container by its short ID', async () => {
    const steps = [
      'FROM busybox',
      'RUN sleep 3; echo a; sleep 3; hostname > /host',
      'RUN touch /done',
    ];
    const lab = await record(
      `printf '%s\\n' '${steps.join("' '")}' > Dockerfile; docker build -t app .`,
      'docker run -d --name kept app sleep 999; docker rm -f $(docker run -d app sleep 999 | cut -c-12)',
    );
    const again = terminalOn(replayed(lab).run);
    expect(await again.run('docker images -q app')).not.toBe(await lab.run('docker images -q app'));
    expect(await again.run('docker exec kept ls /done /host')).toBe('/done\n/host\n');
    expect(await again.run('docker ps -aq | wc -l')).toBe('1\n');
  });

  it('runs a command in the container that was named, although another is newer', async () => {
    const lab = await record(
      'docker create --name a busybox sleep 999; docker create --name b busybox sleep 999',
      'docker start a b; docker exec a touch /tmp/mark',
    );
    const again = terminalOn(replayed(lab).run);
    expect(await again.run('docker exec a ls /tmp')).toBe('mark\n');
    expect(await again.run('docker exec b ls /tmp')).toBe('');
  });

  it('reports a command whose Pod has no counterpart', async () => {
    const { run } = (await record()).driver;
    const target = `default/${podsOf(run)[0]!.metadata!.name}`;
    run.command({ do: 'fault', fault: { kind: 'kill-container', target } });
    const input = RUN_QUESTIONS.input(run);
    expect(replay(input, 3).run.translation.misses).toEqual([]);
    const { misses } = replay({ ...input, commands: input.commands.slice(-1) }, 3).run.translation;
    expect(misses).toEqual([{ at: input.until.at, reason: expect.stringContaining(target) }]);
  });
});
