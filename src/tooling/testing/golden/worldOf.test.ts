import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { momentsOf } from './momentsOf.ts';
import type { Topic } from './Topic.ts';
import { worldOf } from './worldOf.ts';

function object(kind: string, name: string, rest: object = {}): KubeObject {
  const metadata = { name, namespace: 'zoo', uid: name, creationTimestamp: '2026-01-01T00:00:00Z' };
  return { apiVersion: 'v1', kind, metadata, ...rest } as KubeObject;
}

function topic(second: number, state: readonly KubeObject[], stdout = ''): Topic {
  const stateAt = `2026-01-01T00:00:${String(second).padStart(2, '0')}.000Z`;
  const command = { command: 'kubectl describe node w', stdout, stderr: '', exitCode: 0 };
  const commands = [{ ...command, secondsAfterState: 1, took: 0 }];
  return { namespace: 'zoo', stateAt, state, commands };
}

const names = (t: Topic, others: readonly Topic[] = []): readonly string[] =>
  worldOf(t, others).map((o) => `${o.kind}/${o.metadata?.name}`);

describe('the world of recorded commands', () => {
  it('has kinds that only the recording before has, and no objects made later', () => {
    const before = topic(10, [object('ConfigMap', 'a'), object('Pod', 'gone')]);
    const after = topic(30, [object('ConfigMap', 'b'), object('Secret', 's')]);
    const world = names(topic(20, [object('Pod', 'p')]), [before, after]);
    expect(world).toEqual(
      expect.arrayContaining(['Pod/p', 'ConfigMap/a', 'ServiceAccount/default']),
    );
    for (const o of ['Pod/gone', 'ConfigMap/b', 'Secret/s']) expect(world).not.toContain(o);
  });

  it('has the Endpoints of a Service, made of its Pods', () => {
    const labels = { app: 'web' };
    const pod = object('Pod', 'p', { status: { podIPs: [{ ip: '10.0.0.1' }] } });
    const labelled = { ...pod, metadata: { ...pod.metadata, labels } };
    const service = object('Service', 'web', { spec: { selector: labels, ports: [{ port: 80 }] } });
    const world = worldOf(topic(20, [labelled, service]), []);
    expect(world.find((o) => o.kind === 'Endpoints')).toMatchObject({
      metadata: { name: 'web', creationTimestamp: service.metadata?.creationTimestamp },
      subsets: [{ notReadyAddresses: [{ ip: '10.0.0.1' }], ports: [{ port: 80 }] }],
    });
  });

  it('takes from a text when a Lease was renewed only where that may be', () => {
    const renewedAt = (text: string): unknown => {
      const world = worldOf(topic(20, [object('Node', 'w')], `  RenewTime:  ${text}\n`), []);
      return (world.find((o) => o.kind === 'Lease') as { spec?: object }).spec;
    };
    const now = { renewTime: '2026-01-01T00:00:21.000000Z' };
    const told = { renewTime: '2026-01-01T00:00:15.000000Z' };
    expect(renewedAt('Thu, 01 Jan 2026 00:00:15 +0000')).toMatchObject(told);
    expect(renewedAt('Thu, 01 Jan 2026 00:00:01 +0000')).toMatchObject(now);
  });

  it('tries each moment at which a text may change', () => {
    const event = object('Event', 'e', { eventTime: '2025-12-31T23:59:01.250000Z' });
    expect(momentsOf([event], 100_000, 1_300_000)).toEqual([
      100_000, 250_000, 1_000_000, 1_250_000,
    ]);
  });
});
