import { expect, it } from 'vitest';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { templateText } from '../../base/stores/templateText.ts';

it('a second Apply of the shop and its add-ons configures only the edited object', async () => {
  const driver = bootDriver({ nodes: 2, controlPlanes: 1 });
  const text = await templateText('shop');
  await applyText(text, driver, { namespace: 'default' });
  await driver.sleep(20e6);
  const edited = text.replace('nginx:1.27', 'nginx:1.28');
  const results = await applyText(edited, driver, { namespace: 'default' });
  expect(results.filter((r) => r.verb !== 'unchanged').map((r) => r.message)).toEqual([
    'deployment.apps/web configured',
  ]);
});
