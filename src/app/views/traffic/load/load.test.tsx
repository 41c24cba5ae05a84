import { expect, it } from 'vitest';
import { click, clickId } from '../../../../tooling/testing/page/actions.ts';
import { expectCaption } from '../../../../tooling/testing/page/captions.ts';
import {
  expectCount,
  expectOne,
  expectTexts,
} from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byId, byRole, nth, textsOf } from '../../../../tooling/testing/page/queries.ts';
import { WEB_AND_SHELL } from '../../../../tooling/testing/webAndShell.ts';

const RACE_US = { userspace: 177, iptables: 79, ipvs: 79, nftables: 79 };

const radio = (mode: string) => byRole('radio', new RegExp(`^${mode}$`));

function cells(mode: string) {
  const rows = byRole('row', undefined, byRole('table', /^Load$/));
  return byRole('cell', undefined, () => rows().filter((row) => row.textContent.startsWith(mode)));
}

async function chooseMode(mode: string): Promise<void> {
  await click(radio(mode));
  await expectOne(radio(mode)).toBeChecked();
}

it('load keeps the times of the race in each mode, and shows who fails by an endpoint that refuses', async () => {
  const { kubarium, user } = await openPage('/?lang=en&seed=1&paused=1&panel=traffic');
  await kubarium.apply(WEB_AND_SHELL);
  await kubarium.advance('40s');
  const lab = byRole('region', 'Traffic lab');
  await click(button('Start load', lab));
  await expectCount(byRole('figure', 'Response time under load', lab), 1);
  await kubarium.pause();
  for (const [mode, raceUs] of Object.entries(RACE_US)) {
    await chooseMode(mode);
    await kubarium.advance('12s');
    await expectTexts(cells(mode)).toEqual(
      [/\d\sµs/, /\d\sµs/, /^0%$/, /\d\sms/].map((text) => expect.stringMatching(text)),
    );
    await expect
      .poll(() => Math.abs(parseInt(textsOf(cells(mode))[0]!) / raceUs - 1))
      .toBeLessThan(0.12);
    await expectOne(radio(mode)).toHaveAccessibleDescription(/^\d+\sµs/);
  }
  await expectCaption(/Response times are similar in nftables mode .* and ipvs mode/);

  const refuses = byRole('menuitemcheckbox', 'refuses connections');
  await click(button('Break an endpoint'));
  await click(refuses);
  await expectCount(refuses, 0);
  await click(button('Break an endpoint'));
  await expectOne(refuses).toHaveAttribute('aria-checked', 'true');
  await user.keyboard('{Escape}');
  await kubarium.advance('20s');
  await expectOne(nth(2, cells('nftables'))).toHaveTextContent(/^[1-3]\d%/);
  await expectCaption(/fail in nftables.*refused/);
  await chooseMode('userspace');
  await kubarium.advance('15s');
  await expectCount(byId('period/userspace'), 2);
  await expectOne(nth(2, cells('userspace'))).toHaveTextContent(/^0%$/);

  await click(byRole('tab', 'Application'));
  await expectOne(byRole('region', 'What Pod shell received')).toHaveTextContent(
    /200.*median.*p99/,
  );
  await expectCount(button('Add load'), 1);
  await clickId('button/stop-load');
  await expectCount(byId('button/stop-load'), 0);
});
