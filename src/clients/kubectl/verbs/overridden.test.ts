import { beforeAll, describe, expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Cluster } from '../../library/api.ts';
import { createCluster } from '../../library/library.ts';

const PATCH = { spec: { containers: [{ name: 'web', workingDir: '/srv' }] } };
const OPERATIONS = [{ op: 'add', path: '/spec/containers/0/workingDir', value: '/srv' }];

describe('--overrides', () => {
  let cluster: Cluster;
  beforeAll(async () => void (cluster = await createCluster({ controlPlanes: 1, nodes: 1 })));

  it.each([
    ['replaces a list by default', '', PATCH, undefined],
    ['merges a list by its keys', '--override-type=strategic', PATCH, 'nginx'],
    ['applies the operations of a JSON patch', '--override-type=json', OPERATIONS, 'nginx'],
  ])('%s', async (_, flag, patch, image) => {
    const { stdout, stderr } = await cluster.kubectl(
      `run web --image=nginx --dry-run=client -o json ${flag} --overrides='${JSON.stringify(patch)}'`,
    );
    expect(stderr).toBe('');
    const containers = (JSON.parse(stdout) as Pod).spec!.containers!;
    expect(containers.map((c) => [c.image, c.workingDir])).toEqual([[image, '/srv']]);
  });
});
