import { expect, it } from 'vitest';
import { diagramFaults, drawAll } from '../../../../tooling/testing/diagramFaults.ts';
import { shop, workload } from '../../../../tooling/testing/shopApplication.ts';
import { withMatchingLabels } from './withMatchingLabels.ts';

it.each([
  [['app=web'], 'app=web'],
  [['app.kubernetes.io/name=web', 'app.kubernetes.io/instance=shop'], '…name=web'],
])("draws %j on the subject's Pods only", (labels, shown) => {
  const all = shop([{ ...workload('web'), labels }, workload('db')], []);
  const sheets = drawAll(withMatchingLabels(all, ['Service/shop/web']));
  const textOf = (name: string) =>
    JSON.stringify(sheets[0]!.things.find(({ key }) => key === `Pod/shop/${name}`)!.text);
  expect(textOf('web-a')).toContain(shown);
  expect(textOf('db-a')).not.toContain('app=');
  expect(sheets.flatMap(diagramFaults)).toEqual([]);
});
