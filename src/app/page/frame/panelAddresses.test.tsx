import { it } from 'vitest';
import { expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byRole } from '../../../tooling/testing/page/queries.ts';

it.each([
  ['history', 'Timeline'],
  ['access', 'Access'],
  ['lessons', 'Lessons'],
  ['sequence', 'Sequence'],
  ['controlplane', 'Control plane'],
  ['traffic', 'Traffic lab'],
])('panel=%s opens %s', async (panel, name) => {
  await openPage(`/?lang=en&view=traffic&panel=${panel}`);
  await expectOne(byRole('region', new RegExp(`^${name}$`))).toBeVisible();
});
