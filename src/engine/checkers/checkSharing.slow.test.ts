import { expect, it } from 'vitest';
import type { ClusterCommand } from '../api/ClusterCommand.ts';
import type { Lease } from '../api/coordination/lease/fields.ts';
import { Cluster } from '../Cluster.ts';
import { rfc3339Micro } from '../sim/rfc3339.ts';
import { sharing } from '../sim/sharing.ts';
import { SECOND } from '../sim/time.ts';
import { checkSharing } from './checkSharing.ts';

const labels = { app: 'web' };
const metadata = { name: 'web' };
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const PODS = '/api/v1/namespaces/default/pods';
const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };

function create(path: string, spec: object): ClusterCommand {
  return { do: 'request', method: 'POST', path, body: { metadata, spec } };
}

const COMMANDS: readonly ClusterCommand[] = [
  create(DEPLOYMENTS, { replicas: 6, selector: { matchLabels: labels }, template }),
  { do: 'fault', fault: { kind: 'partition', target: 'cp-1' } },
  { do: 'fault', fault: { kind: 'link', target: 'worker-1', latencyMs: 300, lossPercent: 20 } },
  create('/api/v1/namespaces/default/services', { selector: labels, ports: [{ port: 80 }] }),
  { do: 'request', method: 'DELETE', path: PODS },
  { do: 'fault', fault: { kind: 'heal', target: 'cp-1' } },
  { do: 'fault', fault: { kind: 'restart', target: 'cp-2', how: 'power' } },
  { do: 'request', method: 'DELETE', path: `${DEPLOYMENTS}/web` },
];

it('[CH9] shared work gives the hashes of the plain way, through writes and faults', () => {
  const distinctRecords: number[] = [];
  checkSharing(() => {
    const c = new Cluster({ seed: 3, controlPlanes: 3, workers: 3 });
    c.boot();
    const records = c.etcds.map((e) => e.etcd.state.kvs.get('/registry/nodes/worker-1'));
    distinctRecords.push(new Set(records).size);
    const hashes = COMMANDS.map((command) => {
      c.command(command);
      c.sim.runUntil(c.sim.now + 25 * SECOND);
      return c.sim.hash();
    });
    expect(c.sim.faults).toEqual([]);
    return hashes;
  });
  expect(distinctRecords).toEqual([1, 3]);
});

it('[CH9] renewals of Leases equal the general path under edits and a policy', () => {
  const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
  const admission = '/apis/admissionregistration.k8s.io/v1';
  const rule = {
    apiGroups: ['*'],
    apiVersions: ['*'],
    operations: ['UPDATE'],
    resources: ['leases'],
  };
  const commands: readonly ClusterCommand[] = [
    {
      do: 'request',
      method: 'PATCH',
      path: `${leases}/worker-2`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { holderIdentity: 'other' } },
    },
    { do: 'request', method: 'DELETE', path: `${leases}/worker-2` },
    create(`${admission}/validatingadmissionpolicies`, {
      matchConstraints: { resourceRules: [rule] },
      validations: [{ expression: "object.metadata.name != 'worker-1'" }],
    }),
    create(`${admission}/validatingadmissionpolicybindings`, {
      policyName: 'web',
      validationActions: ['Deny'],
    }),
  ];
  checkSharing(() => {
    const c = new Cluster({ seed: 3, controlPlanes: 1, workers: 2 });
    c.boot();
    const hashes = commands.map((command) => {
      c.command(command);
      c.sim.runUntil(c.sim.now + 25 * SECOND);
      return c.sim.hash();
    });
    const { cache } = c.apiServers[0]!.apiServer;
    const isFresh = (name: string): boolean =>
      (cache.get('leases', 'kube-node-lease', name) as Lease).spec!.renewTime! >
      rfc3339Micro(c.sim.now - 15 * SECOND);
    expect(['worker-1', 'worker-2'].map(isFresh)).toEqual([false, true]);
    return hashes;
  });
});

it('[CH9] reports a result that depends on sharing', () => {
  expect(() => checkSharing(() => ['a', String(sharing.on)])).toThrow('hash 1 is true');
  expect(sharing.on).toBe(true);
});
