import { describe, expect, it } from 'vitest';
import { clusterOptions } from '../cli/clusterFlags.ts';
import NGINX from '../../course/scenarios/firstPod.yaml?raw';
import { createCluster } from './library.ts';

describe('described nodes', () => {
  it('register with their name, size, labels and taints', async () => {
    const registered = async (nodes: string) => {
      const cluster = await createCluster(clusterOptions({ nodes, 'control-planes': '1' }));
      return (await cluster.request({ path: '/api/v1/nodes/big' })).body;
    };
    expect(await registered('name=big,cpu=8,label=disk=ssd,taint=gpu:NoSchedule')).toMatchObject({
      metadata: { labels: { disk: 'ssd' } },
      spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] },
      status: { capacity: { cpu: '8', memory: '16Gi' } },
    });
    // The boot of a cluster with as many nodes must not be reused.
    expect(await registered('name=big,cpu=2')).toMatchObject({
      status: { capacity: { cpu: '2' } },
    });
  });

  it('are refused at the field of a mistake', async () => {
    await expect(createCluster({ nodes: [{}, { cpu: 0 }] })).rejects.toMatchObject({
      code: 'BadArgument',
      message: expect.stringContaining('nodes[1].cpu'),
    });
    expect(() => clusterOptions({ nodes: 'memory=lots' })).toThrow('--nodes[0].memory: "lots"');
  });

  it('in mixed, the largest gets the first Pod, and three replicas use all three', async () => {
    const cluster = await createCluster({ scenario: 'mixed' });
    const nodesOfPods = async (selector = '') => {
      await cluster.advance('20s');
      const { stdout } = await cluster.kubectl(
        `get pods ${selector} -o jsonpath={..spec.nodeName}`,
      );
      return stdout.split(' ').sort();
    };
    await cluster.apply(NGINX);
    expect(await nodesOfPods()).toEqual(['worker-3']);
    await cluster.kubectl(
      `create deployment web --replicas=3 --image=${/image: (\S+)/.exec(NGINX)![1]}`,
    );
    expect(await nodesOfPods('-l app=web')).toEqual(['worker-1', 'worker-2', 'worker-3']);
  });
});
