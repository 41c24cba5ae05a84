import { expect, it } from 'vitest';
import { diagramFaults, drawAll } from '../../../../tooling/testing/diagramFaults.ts';
import { randomApplication } from '../../../../tooling/testing/randomApplication.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { focusedApplication } from './focusedApplication.ts';

const WORKLOADS = ['web', 'web-api', 'db'].map((name) => workload(name));
const CALL = { from: 'Deployment/shop/web', service: 'Service/shop/db', first: 1, last: 1 };

function omittedFor(key: string, namedIn = '') {
  const { omitted } = focusedApplication(shop(WORKLOADS, [{ ...CALL, namedIn }]), [key]);
  return omitted.map(({ name }) => name);
}

it.each([
  ['Service/shop/db', ['web', 'web-api']],
  ['Pod/shop/web-api-deleted', ['web', 'db']],
  [WORKLOADS[0]!.uses[0]!.object, []],
  ['Role/shop/reader', []],
])('a picture of %s leaves out %j', (key, names) => {
  expect(omittedFor(key)).toEqual(names);
});

it('keeps a workload that is configured to call the subject', () => {
  expect(omittedFor('Service/shop/db', 'DB_HOST')).toEqual(['web-api']);
});

it('draws the part around any workload without a fault', () => {
  for (let seed = 1; seed <= 30; seed++) {
    const all = randomApplication(seed, [5, 2]);
    const { key } = all.namespaces[0]!.workloads[seed % 5]!;
    const sheets = drawAll(focusedApplication(all, [key]).facts);
    expect(
      sheets[0]!.things.some((thing) => thing.key === key),
      `${seed}`,
    ).toBe(true);
    expect(sheets.flatMap(diagramFaults), `${seed}`).toEqual([]);
  }
});
