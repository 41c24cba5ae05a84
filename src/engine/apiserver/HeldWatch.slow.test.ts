import { expect, it } from 'vitest';
import { DEFINE_GREETING, INSTALL_GREETER } from '../../tooling/testing/greeterExample.ts';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../../worker/run/snapshot.ts';
import type { ApiCall } from '../api/Request.ts';
import { SECOND } from '../sim/time.ts';

const CURL =
  'curl -sSNk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"';
const MAPS = 'https://kubernetes.default/api/v1/namespaces/default/configmaps';

/** Returns a terminal with a Pod `w` that runs a script and may read. */
async function running(script: string): Promise<TerminalLab> {
  const lab = new TerminalLab(1, 1);
  await lab.run(`kubectl create rolebinding v --clusterrole=view --serviceaccount=default:default
kubectl create cm a; kubectl label cm a x=0
read -r script <<'END'
${script}; echo "ended $?"; sleep 1d
END
kubectl run w --image=alpine/k8s:1.36.3 -- bash -c "$script"
kubectl wait --for=condition=Ready pod/w --timeout=2m; sleep 2`);
  return lab;
}

function heldWatches({ driver }: TerminalLab): readonly [requests: number, watchers: number] {
  const { id, loopback, apiServer } = driver.run.cluster.apiServers[0]!;
  const watchers = apiServer.state.watchers.values().filter(({ client }) => client === id);
  return [loopback.state.fromNetwork.size, watchers.length];
}

it('[KC92] is one table across silence and compaction, and ends with its Pod', async () => {
  const lab = await running('kubectl get cm -l x -w --output-watch-events');
  await lab.run('kubectl label cm a x=1 --overwrite; sleep 200');
  lab.driver.run.cluster.apiServers[0]!.after(0, 'apiserver.compact', undefined);
  await lab.run('sleep 70; kubectl delete cm a; sleep 1');
  expect(await lab.run('kubectl logs w')).toMatch(
    /^EVENT {6}NAME {3}DATA {3}AGE\nADDED {6}a {6}0 .*\nMODIFIED {3}a {6}0 .*\nDELETED {4}a {6}0 .*\n$/,
  );
  expect(heldWatches(lab)).toEqual([1, 1]);
  await lab.run('kubectl delete pod w --now');
  expect(heldWatches(lab)).toEqual([0, 0]);
  expect(lab.driver.run.cluster.sim.faults).toEqual([]);
});

it('[KC92] gives curl one stream, its time limits and 410', async () => {
  const lab = await running('true');
  const curl = (words: string): Promise<string> =>
    lab.run(`kubectl exec w -- bash -c '${CURL} ${words}'`);
  await lab.run('(for i in 1 2 3; do sleep 1; kubectl label cm a x=$i --overwrite; done > log &)');
  const url = `${MAPS}?watch=1&labelSelector=x`;
  expect(await curl(`"${url}&timeoutSeconds=5" | jq -j .type,.object.metadata.labels.x`)).toBe(
    'ADDED0MODIFIED1MODIFIED2MODIFIED3',
  );
  expect(await curl(`-m 2 -o /dev/null -w %{http_code} "${url}"`)).toMatch(/\(28\)[^]*\[exit 28]/);
  lab.driver.run.cluster.apiServers[0]!.after(0, 'apiserver.compact', undefined);
  expect(await curl(`"${url}&resourceVersion=1" | jq .object.code`)).toBe('410\n');
  await lab.run('sleep 61');
  expect(heldWatches(lab)).toEqual([0, 0]);
});

it('[KC92] ends when the API server restarts, so that a loop watches again', async () => {
  const lab = await running('while true; do kubectl get cm a -w -o name; echo $?; sleep 20; done');
  const { sim, apiServers } = lab.driver.run.cluster;
  sim.stop(apiServers[0]!, 'kill');
  await lab.run('sleep 1');
  sim.start(apiServers[0]!);
  await lab.run('sleep 30; kubectl label cm a y=1; sleep 1');
  expect(await lab.run('kubectl logs w')).toBe('configmap/a\n0\nconfigmap/a\nconfigmap/a\n');
  expect(heldWatches(lab)).toEqual([1, 1]);
});

it('[KC92] keeps the cause and names the Pod, and is the same after a replay, a seek and a snapshot', async () => {
  const lab = new TerminalLab(1, 1);
  await lab.run(`${DEFINE_GREETING}\n${INSTALL_GREETER}`);
  const { run } = lab.driver;
  const { config, sim, apiServers } = run.cluster;
  const creations: (readonly [ApiCall['pod'], number])[] = [];
  apiServers[0]!.apiServer.witness = ({ request, pod }, { step }) => {
    const isWanted = request.method === 'POST' && /(?:greetings|deployments)$/.test(request.path);
    if (isWanted && step === 'authorized') creations.push([pod, sim.root]);
  };
  await lab.run('kubectl apply -f greeting.yaml; sleep 0.15');
  const saved = encodeSnapshot({ config, commands: [], cluster: run.cluster.save() });
  const replayed = new Run(config);
  replayed.repeat(JSON.parse(JSON.stringify(run.commands)) as typeof run.commands, run.stamp());

  const end = sim.now + 5 * SECOND;
  const hashAtEnd = (other: Run): string => {
    while (other.step(end));
    other.idleUntil(end);
    expect(other.cluster.sim.faults).toEqual([]);
    return other.cluster.sim.hash();
  };
  const hash = hashAtEnd(run);
  const root = creations[0]![1];
  expect(root).toBeGreaterThan(0);
  expect(creations).toMatchObject([
    [undefined, root],
    [{ key: expect.stringMatching(/^default\/greeter-/) as string, node: 'worker-1' }, root],
  ]);
  run.advanceHead();
  expect(run.seek(end - 6 * SECOND, undefined)).toBe(true);
  const loaded = new Run(config, decodeSnapshot(saved));
  expect([loaded, replayed, run].map(hashAtEnd)).toEqual([hash, hash, hash]);
});
