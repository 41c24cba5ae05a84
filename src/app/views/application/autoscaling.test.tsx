import { expect, it } from 'vitest';
import { click } from '../../../tooling/testing/page/actions.ts';
import {
  expectCount,
  expectId,
  expectOne,
  expectTexts,
} from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole, bySelector, nth } from '../../../tooling/testing/page/queries.ts';

const LOAD = 'while sleep 0.01; do wget -q -O- http://php-apache; done';
const PODS = '[data-id^="Pod/default/php-apache"]';

const expectRegion = (name: string) => expectOne(byRole('region', name));

it('the walkthrough of the autoscaler scales up, and down five minutes after the load', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1');

  async function run(line: string): Promise<string> {
    const { stdout, stderr, exitCode } = await kubarium.kubectl(line);
    expect(exitCode, stderr).toBe(0);
    return stdout;
  }

  /** Returns the replica count after each of some intervals. */
  async function replicas(count: number, interval: string): Promise<number[]> {
    const counts: number[] = [];
    while (counts.length < count) {
      await kubarium.advance(interval);
      counts.push(Number(await run('kubectl get deploy php-apache -o jsonpath={.spec.replicas}')));
    }
    return counts;
  }

  await run('kubectl apply -f https://k8s.io/examples/application/php-apache.yaml');
  await run('kubectl autoscale deployment php-apache --cpu=50% --min=1 --max=10');
  await kubarium.advance('20s');
  await click(byRole('button', undefined, byId('HorizontalPodAutoscaler/default/php-apache')));
  await expectRegion('Scaling decision').toHaveTextContent('metrics-server is not installed');
  await run('minikube addons enable metrics-server');
  await kubarium.advance('1m');
  expect(await run('kubectl get hpa')).toContain('cpu: 0%/50%');

  await run(
    `kubectl run load-generator --image=busybox:1.28 --restart=Never -- /bin/sh -c "${LOAD}"`,
  );
  const rising = await replicas(8, '15s');
  expect(rising).toEqual(rising.toSorted((a, b) => a - b));
  expect(rising.find((count) => count > 1)).toBeLessThanOrEqual(4);
  // The load takes about 650m, which is within the tolerance for both counts.
  const peak = rising.at(-1);
  expect([6, 7]).toContain(peak);
  expect(await run('kubectl get hpa')).toMatch(/cpu: (4[5-9]|5[0-5])%\/50%/);
  await expectRegion('Scaling decision').toHaveTextContent('÷ target 50%');
  await expectTexts(`${PODS} [style*="--cpu:"]`).not.toHaveLength(0);

  await run('kubectl delete pod load-generator --now --wait=false');
  expect(await replicas(4, '70s')).toEqual([peak, peak, peak, peak]);
  await expectRegion('Scaling decision').toHaveTextContent(
    'The autoscaler recently recommended more replicas',
  );
  expect(await replicas(1, '80s')).toEqual([1]);
  await expectCount(bySelector(PODS), 1);
  await click(nth(0, bySelector(`${PODS} button`)));
  await expectRegion('Usage').toHaveTextContent('limit 500m');

  await click(button('Send requests'));
  await expectCount(byRole('button', 'Stop the requests'), 1);
  await click(button('Requests per second'));
  await click(byRole('menuitemcheckbox', /^50 requests/));
  await expectId('users/rate').toHaveTextContent('50');
  await kubarium.pause();
  await kubarium.advance('90s');
  await click(byRole('button', undefined, bySelector('.users-headline')));
  await click(byRole('button', undefined, byRole('region', 'Load over time')));
  await expectId('time/subject').toHaveTextContent(/^php-apache$/);
  // The Pods fold into one row during the replay, and the link's lane must outlast that.
  await expectRegion('Pods over time').toHaveTextContent('9 Pods (new)');
  await expectRegion('Pods over time').toHaveTextContent('limit 500m');
});
