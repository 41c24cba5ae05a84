import { expect, it } from 'vitest';
import { expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { byRole, bySelector, only } from '../../../../tooling/testing/page/queries.ts';

/** Opens an embedded experiment, and returns the name of its first Pod. */
async function podName(parameters: string): Promise<string> {
  await openPage(`/?lang=en&embed=rollout${parameters}`, { waits: false });
  const drawn = () => only(bySelector('.experiment[aria-busy="false"]')).innerHTML;
  const name = /web-\w{8,10}-\w{5}/;
  await expect.poll(drawn).toMatch(name);
  return name.exec(drawn())![0];
}

it('an embedded experiment uses the seed, says that it has its own nodes, and has no API', async () => {
  const usual = await podName('');
  expect(document.body).not.toHaveTextContent('is ignored');
  expect(window.kubarium).toBeUndefined();
  expect(await podName('&seed=7&nodes=name=big,cpu=8')).not.toBe(usual);
  await expectOne(byRole('note')).toHaveTextContent('the nodes parameter is ignored');
  await expectId('link/open').toHaveAttribute('href', expect.stringContaining('seed=7'));
});
