import { expect, it } from 'vitest';
import { click, pressOn } from '../../../../tooling/testing/page/actions.ts';
import { expectId, expectOne } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byRole, nth } from '../../../../tooling/testing/page/queries.ts';

const leg = (name: string) => byRole('radio', name, byRole('radiogroup', 'Part of the request'));
const expectHop = (text: string) => expectOne(byRole('list', 'Hops')).toHaveTextContent(text);

it('the map leads to Network, whose interfaces open tcpdump; a failure links to its leg', async () => {
  const { kubarium } = await openPage('/?lang=en&seed=1&paused=1', { reducedMotion: true });
  await click(button('Pod network'));
  await click(button('Follow a packet between Pods'));
  await click(button('Add an example'));
  await expectHop('as the next hop');
  await expectId('button/send').toHaveFocus();
  await click(byRole('radio', 'VXLAN', byRole('radiogroup', 'Between nodes')));
  await expectHop('flannel.1 encapsulates the packet');
  const ethernet = nth(0, button(/^tcpdump: worker-\d eth0$/));
  const tcpdump = byRole('region', 'tcpdump');
  await pressOn(ethernet, '{Enter}');
  await expectOne(tcpdump).toHaveTextContent(/\.8472:.*OTV.*\.80:.*Flags \[S\]/);
  await pressOn(button('Close', tcpdump), '{Escape}');
  await expectOne(ethernet).toHaveAttribute('aria-expanded', 'false');

  await pressOn(leg('Network'), '{ArrowLeft}');
  await expectHop('ClusterIP of web');
  await click(button(/^Try 30.000 Services$/));
  const iptables = byRole('radio', 'iptables');
  await expectOne(iptables).toHaveAccessibleDescription(/^174\sµs$/);
  await kubarium.kubectl('exec client -- curl -s nothing');
  await expectOne(leg('Name')).toHaveAccessibleDescription('nothing, failed');
  await click(leg('Network'));
  await click(button('See the cause in Name'));
  await expectOne(byRole('figure', 'Name lookup')).toHaveTextContent('NXDOMAIN');
  await expectOne(iptables).toHaveAccessibleDescription('not reached');

  await kubarium.kubectl('exec client -- curl -s web');
  await expectOne(leg('Name')).toHaveAccessibleDescription('web, passed');
  await click(byRole('radio', 'nftables'));
  await expectHop('finds the Service by its address');
  await click(byRole('tab', 'Race'));
  await expect.poll(() => location.href).toContain('tab=race');
});
