import { expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import { ImageLab } from '../../../tooling/testing/ImageLab.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';

const lab = new ImageLab();
const NAMES = ['team/hello:v1', 'ghcr.io/team/hello', 'localhost:5000/hello:v1'];
const POLICIES = ['', 'Always', 'IfNotPresent', 'IfNotPresent', 'Never'];
const digestIn = (text = '') => /sha256:\w{64}/.exec(text)?.[0];

/** Compares the picture with kubectl, and each Pod's digest with the page that it really has. */
async function comparePods(pages: ReadonlyMap<string, string>): Promise<number> {
  const { items } = JSON.parse(await lab.run('kubectl get pods -o json')) as { items: Pod[] };
  const listed = items
    .filter(({ metadata, spec }) => !metadata!.deletionTimestamp && spec!.nodeName)
    .map(({ metadata, spec, status }) => ({
      name: metadata!.name,
      node: spec!.nodeName,
      digest: digestIn(status!.containerStatuses?.[0]!.imageID),
    }));
  const drawn = lab
    .origin()
    .nodes.flatMap((node) =>
      node.pods.map(({ name, digest }) => ({ name, node: node.name, digest })),
    );
  expect(new Set(drawn)).toEqual(new Set(listed));
  const running = drawn.filter(({ digest }) => digest);
  for (const { name, digest } of running) {
    const page = await lab.run(`kubectl exec ${name} -- cat /usr/share/nginx/html/index.html`);
    expect(page).toBe(pages.get(digest!));
  }
  return running.length;
}

it.each(sweep([1, 2, 3, 4, 5, 6, 7, 8, 9], [1, 2, 3]))(
  'shows the digests of docker, crictl and kubectl after random pushes, loads and policies (seed %i)',
  async (seed) => {
    lab.restore();
    const random = new Prng(seed);
    const name = NAMES[seed % NAMES.length]!;
    const pages = new Map<string, string>();
    let [built, pushed]: (string | undefined)[] = [];
    let [policy, compared] = ['', 0];
    const build = async () => {
      const page = `page-${random.int(4)}`;
      pages.set((built = await lab.build(name, page)), page);
    };
    const push = async () => (pushed = digestIn(await lab.run(`docker push ${name}`)));
    const actions = [
      push,
      push,
      () => lab.run(`minikube image load ${name}`),
      () => lab.run(`kind load docker-image ${name} --nodes worker-${1 + random.int(3)}`),
      () => (policy = POLICIES[random.int(POLICIES.length)]!),
      () => lab.run('kubectl rollout restart deployment hello'),
    ];
    await lab.run('docker run -d -p 5000:5000 registry:3');
    for (let step = 0; step < 12; step++) {
      if (step === 0 || random.int(2)) await build();
      await actions[random.int(actions.length)]!();
      await lab.deploy(name, { replicas: 1 + random.int(4), policy });
      const { computer, registry, nodes, digests } = lab.origin();
      expect([computer!.digest, registry.digest, digests[0]]).toEqual([built, pushed, built]);
      const node = nodes[random.int(3)]!;
      expect(node.cache?.digest).toBe(
        digestIn(await lab.run(`ssh ${node.name} crictl images -q hello`)),
      );
      compared += await comparePods(pages);
    }
    expect(compared).toBeGreaterThan(0);
    expect(pages.size).toBe(new Set(pages.values()).size);
  },
  60_000,
);
