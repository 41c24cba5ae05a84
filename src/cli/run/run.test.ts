import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { main } from './run.ts';

const SHOP = join(import.meta.dirname, '../../scenarios/templates/shop.yaml');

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
