import { expect, it } from 'vitest';
import { exposedApp } from '../../../tooling/testing/exposedApp.ts';
import { fill } from '../../../tooling/testing/page/actions.ts';
import { expectId } from '../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../tooling/testing/page/openPage.ts';
import { byId } from '../../../tooling/testing/page/queries.ts';
import type { Screen } from '../../base/screen/Screen.ts';

const WEB = 'Deployment/default/web';

/** Each view, with a part that shows that it is drawn. */
const VIEWS: readonly (readonly [Partial<Screen>, string])[] = [
  [{ view: 'cluster', details: true }, '.shelf li'],
  [{ view: 'application', show: 'pod', subject: 'Pod/default/client' }, '.inside-container'],
  [{ show: 'image', subject: WEB }, '.origin-plan'],
  [{ show: 'storage', subject: WEB }, '.storage-room .picture-frame'],
  [{ show: 'service', subject: 'Service/default/web' }, '[data-id="service/caller/client"]'],
  [{ show: 'matrix', subject: 'default', cell: { from: WEB, to: WEB } }, '.reach-question'],
  [{ show: 'time', subject: WEB }, '.time-picture'],
  [{ view: 'traffic', tab: 'path' }, '.path-stage'],
  [{ tab: 'race' }, '.race-board'],
  [{ users: true }, '.users-strip'],
  [{ panel: 'controlplane' }, '.member'],
];

function controlsIn(root: Element): readonly string[] {
  return (
    [...root.querySelectorAll('button, select, input, summary')]
      .filter((control) => !control.closest('[style*="display: none"], [data-no-picture]'))
      // These are the machines, programs and Pods themselves, and the map's labels.
      .filter((control) => !control.matches('.map-button:not(.edit-node), .flag, .legend > *'))
      .map(({ outerHTML }) => outerHTML)
  );
}

async function openExample() {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1&pace=1');
  await kubarium.apply(exposedApp());
  await kubarium.advance('60s');
  const [{ navigate }, { shownView }, { withoutControls }] = await Promise.all([
    import('../../base/screen/navigate.ts'),
    import('../../base/kit/picture/shownView.ts'),
    import('../../base/kit/picture/withoutControls.ts'),
  ]);
  return { navigate, shownView, withoutControls };
}

it('a view has no controls while it is saved, and has them again afterward', async () => {
  const { navigate, shownView, withoutControls } = await openExample();
  for (const [screen, part] of VIEWS) {
    navigate(screen);
    await expect.poll(() => shownView()?.querySelector(part) && part).toBe(part);
    const view = shownView()!;
    const count = controlsIn(view).length;
    expect(await withoutControls(view, () => Promise.resolve(controlsIn(view))), part).toEqual([]);
    expect(controlsIn(view).length, part).toBeGreaterThanOrEqual(count);
  }
});

it('a picture that fails leaves what was typed, and the keyboard focus', async () => {
  const { navigate, shownView, withoutControls } = await openExample();
  navigate({ view: 'application', show: 'access' });
  await fill(byId('access/name'), 'typed');
  const saved = withoutControls(shownView()!, () => {
    // A browser takes the keyboard focus from a hidden field.
    (document.activeElement as HTMLElement).blur();
    return Promise.reject(new Error('no canvas'));
  });
  await expect(saved).rejects.toThrow('no canvas');
  await expectId('access/name').toBeVisible();
  await expectId('access/name').toHaveValue('typed');
  await expectId('access/name').toHaveFocus();
});
