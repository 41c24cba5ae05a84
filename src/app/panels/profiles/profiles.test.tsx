import { expect, it } from 'vitest';
import { click, fill } from '../../../tooling/testing/page/actions.ts';
import { expectCount, expectId, expectOne } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../tooling/testing/page/places.ts';
import { button, byId, byRole } from '../../../tooling/testing/page/queries.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;

it('a profile is a cluster of its own, a namespace a part of one', async () => {
  const { kubarium, user } = await openPage('/?lang=ko&seed=7&paused=1');
  const run = async (line: string) => (await kubarium.kubectl(line)).stdout;
  const expectPlace = (name: string) =>
    expectId('button/cluster').toHaveAccessibleName(`내 클러스터 › ${name}`);
  const dialog = byRole('dialog', '프로필, 클러스터, 네임스페이스');
  await run('create namespace shop');
  await openPlace('profile');
  await expectCount(byRole('radio', undefined, dialog), 5);
  await click(byRole('radio', 'shop', dialog));
  await expectOne(byRole('radio', 'shop', dialog)).toBeChecked();
  await user.keyboard('{Escape}');
  await expectPlace('shop');
  await kubarium.apply(POD);
  expect(await run('get pods -o name')).toBe('pod/web\n');
  expect(await run('get pods -n default -o name')).toBe('');
  const hash = await kubarium.hash();

  await openPlace('profile');
  await fill(byRole('textbox', '이름', dialog), 'dev');
  await click(button('만들기', dialog));
  await expectPlace('dev');
  await expectCount(byId('Node/worker-1'), 1);
  await expectCount(byId('Node/worker-2'), 0);
  expect(await run('get pods -A -o name')).not.toContain('pod/web\n');
  expect(await run('minikube profile list')).toMatch(/│ lab .* Paused │ 6 /);

  expect(await run('kubectl config use-context lab')).toContain('"lab"');
  expect(await kubarium.hash()).toBe(hash);
  await expectPlace('shop');
  await openPlace('profile');
  await click(button('삭제', dialog));
  await click(button('완전히 삭제', dialog));
  await expectCount(byRole('heading', 'dev', dialog), 0);
});
