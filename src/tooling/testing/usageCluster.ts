import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createCluster } from '../../clients/library/library.ts';

/** Returns a small cluster with some templates applied, and shorthands for tests. */
export async function testCluster(templates: readonly string[] = [], nodes = 1) {
  const cluster = await createCluster({ seed: 1, nodes, controlPlanes: 1 });
  const apply = async (manifest: string | object): Promise<void> => {
    const failed = (await cluster.apply(manifest)).results.find((r) => r.verb === 'failed');
    if (failed) throw new Error(failed.message);
  };
  for (const id of templates) {
    await apply(
      readFileSync(
        join(import.meta.dirname, `../../course/scenarios/templates/${id}.yaml`),
        'utf8',
      ),
    );
  }
  return {
    ...cluster,
    apply,
    /** Returns both output streams of a kubectl command. */
    async run(line: string): Promise<string> {
      const { stdout, stderr } = await cluster.kubectl(line);
      return stdout + stderr;
    },
    /** Creates a Pod with one container `c`. */
    pod(name: string, container: object, spec: object = {}): Promise<void> {
      const containers = [{ name: 'c', image: 'nginx:1.27', ...container }];
      return apply({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec: { containers, ...spec },
      });
    },
  };
}
