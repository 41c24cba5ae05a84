import { expect, it } from 'vitest';
import { SECOND } from '../../engine/sim/time.ts';
import { bootDriver } from '../library/bootDriver.ts';
import { createShell } from '../library/createShell.ts';
import { Run } from '../../worker/run/Run.ts';
import { decodeSnapshot, encodeSnapshot } from '../../worker/run/snapshot.ts';
import { lastChange } from '../../worker/run/lastChange.ts';

const SCRIPT = `set -e
printf 'FROM busybox\\nRUN echo a > /a\\nCMD while sleep 1; do cat /a; done' | minikube image build -t loop:1 -
docker run -d loop:1
kubectl run loop --image=loop:1
sleep 5
p=/etc/kubernetes/pki/etcd; etcdctl --{cacert=$p/ca.crt,cert=$p/peer.crt,key=$p/peer.key} snapshot save /tmp/b.db
ssh cp-3 mv /etc/kubernetes/manifests/etcd.yaml /tmp
sleep 10
kubectl delete pod loop --now
rm -r /var/lib/etcd
etcdutl snapshot restore /tmp/b.db --data-dir /var/lib/etcd
ssh cp-1 "cd /etc/kubernetes/manifests; mv etcd.yaml /tmp; sleep 3; mv /tmp/etcd.yaml .; sleep 3"
ssh cp-3 mv /tmp/etcd.yaml /etc/kubernetes/manifests
sleep 30
for n in 1 2 3; do
  ssh cp-$n etcdctl --{cacert=$p/ca.crt,cert=$p/peer.crt,key=$p/peer.key} get /registry/pods/default/loop --keys-only | grep loop
done
kubectl exec loop -- cat /a
ssh cp-1 cat /etc/kubernetes/manifests/etcd.yaml | ssh worker-1 'cat > /etc/kubernetes/manifests/etcd.yaml'
kubectl run client --image=bitnami/kubectl --command -- \\
  awk 'BEGIN { while (system("sleep 1; kubectl get pods")) print ++n }'
sleep 10`;

it('[KC26] [KC27] reaches the same state after docker and a restore of three etcd members, one of them behind, by replay, seek and snapshot', async () => {
  const driver = bootDriver({ controlPlanes: 3, nodes: 1 });
  let output = '';
  const add = (text: string): void => void (output += text);
  const io = { out: add, err: add, clear: () => undefined };
  expect(await createShell(driver).run(SCRIPT, io, new AbortController().signal), output).toBe(0);

  const { run } = driver;
  const { config, sim } = run.cluster;
  const end = sim.now + 5 * SECOND;
  const hashAtEnd = (other: Run): string => {
    while (other.step(end));
    other.idleUntil(end);
    expect(other.cluster.sim.faults).toEqual([]);
    return other.cluster.sim.hash();
  };
  const loaded = new Run(
    config,
    decodeSnapshot(encodeSnapshot({ config, commands: [], cluster: run.cluster.save() })),
  );
  const replayed = new Run(config);
  replayed.repeat(JSON.parse(JSON.stringify(run.commands)) as typeof run.commands, run.stamp());
  const hash = hashAtEnd(run);
  run.advanceHead();
  expect(run.seek(end - 30 * SECOND, undefined)).toBe(true);
  expect([loaded, replayed, run].map(hashAtEnd)).toEqual([hash, hash, hash]);
});

it('[KC26] counts a docker command as one change for Undo, and one that reads as none', async () => {
  const driver = bootDriver({ controlPlanes: 1, nodes: 1 });
  let output = '';
  const io = {
    out: (text: string) => void (output += text),
    err: () => undefined,
    clear: () => undefined,
  };
  const script = `docker run -d -p 81:80 --name w nginx > /dev/null; sleep 1
docker inspect -f '{{json .HostConfig.PortBindings}}' w; docker ps; docker logs w`;
  expect(await createShell(driver).run(script, io, new AbortController().signal)).toBe(0);
  expect(output).toContain('"HostPort":"81"');
  const writes = driver.run.commands.filter(
    ({ command }) => command.do === 'request' && command.method === 'POST',
  );
  expect(writes.at(-1)!.at).toBeGreaterThan(writes[0]!.at);
  expect(lastChange(driver.run)).toBe(writes[0]!.at);
});
