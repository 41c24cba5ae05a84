import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { main } from './run.ts';

const SHOP = join(import.meta.dirname, '../../../course/scenarios/templates/shop.yaml');

/** Returns the exit code and the output of a strict run of the shop. */
async function runShop(...flags: string[]): Promise<readonly [number, string]> {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    const code = await main([SHOP, '--strict', '--for', '30s', ...flags]);
    return [code, write.mock.calls.map(([text]) => String(text)).join('')];
  } finally {
    write.mockRestore();
  }
}

it('names the add-on below each problem that needs one', async () => {
  const [code, text] = await runShop();
  expect(code).toBe(1);
  expect(text).toMatch(/shop\.yaml:14: .*\[ingress-no-controller]\n.* --addons ingress\.$/m);
  expect(text).toMatch(/\[hpa-no-metrics-server]\n.* --addons metrics-server\.$/m);
});

it('installs the add-ons of --addons first', async () => {
  const [code, text] = await runShop('--addons', 'ingress,metrics-server', '-o', 'json');
  expect([code, JSON.parse(text)]).toMatchObject([0, { ok: true, problems: [] }]);
});

it('refuses an unknown add-on', async () => {
  await expect(runShop('--addons', 'istio')).rejects.toThrow('--addons takes gateway, ingress,');
});

it('describes the images of --image first, and refuses a bad description', async () => {
  const [, text] = await runShop('--image', 'docker.io/redis:7 exit=3');
  expect(text).toContain('as described, redis:7 exits with code 3 at startup');
  await expect(runShop('--image', 'redis:7')).rejects.toThrow('needs an image and its options');
  await expect(runShop('--image', 'redis:7 exit=x')).rejects.toThrow('exit must be an exit code');
});
