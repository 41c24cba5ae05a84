import { expect, it } from 'vitest';
import { drawAll } from '../../../../tooling/testing/diagramFaults.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { withAddresses } from './withAddresses.ts';

it('draws the addresses of a highlighted workload only', () => {
  const web = workload('web');
  const all = shop([{ ...web, pods: web.pods.map((pod) => ({ ...pod, ip: '10.244.1.2' })) }], []);
  const textWith = (keys: string[]) =>
    JSON.stringify(drawAll(withAddresses(all, keys))[0]!.things.map(({ text }) => text));
  expect(textWith([web.key])).toContain('10.244.1.2');
  expect(textWith([])).not.toContain('10.244.1.2');
});
