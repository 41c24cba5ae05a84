import { expect, it } from 'vitest';
import { click, clickId, pressOn, slide } from '../../../../tooling/testing/page/actions.ts';
import { expectCaption, expectCaptionAfter } from '../../../../tooling/testing/page/captions.ts';
import {
  expectCount,
  expectId,
  expectOne,
  expectTexts,
} from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { openPlace } from '../../../../tooling/testing/page/places.ts';
import {
  button,
  byId,
  byRole,
  bySelector,
  byText,
  nth,
  textsOf,
} from '../../../../tooling/testing/page/queries.ts';

const ORDER = ['userspace', 'iptables', 'ipvs', 'nftables', 'ebpf'];
const MODES = {
  userspace: 'kube-proxy opens a second connection',
  nftables: 'finds the Service by its address',
  ebpf: 'The first packet already has the Pod’s address',
  iptables: 'checks the rules one by one until',
  ipvs: 'The IPVS rr scheduler picks the Pods in turn',
};

const modes = byRole('radiogroup', 'Mode');
const tab = (name: string) => byRole('tab', new RegExp(`^${name}$`));
const chooseMode = (mode: string) => click(byRole('radio', mode, modes));
const expectHop = (text: string) => expectOne(byRole('list', 'Hops')).toHaveTextContent(text);

/** Expects the numbers of requests that the backends have answered, smallest first. */
async function expectAnswers(counts: readonly number[]): Promise<void> {
  const cells = bySelector('td:last-child', byId('path/backends'));
  await expect
    .poll(() =>
      textsOf(cells)
        .map(Number)
        .sort((a, b) => a - b),
    )
    .toEqual(counts);
}

/** Expects what the buttons of the modes keep, in their order. */
async function expectTimes(times: readonly string[]): Promise<void> {
  for (const [i, mode] of ORDER.entries()) {
    const radio = nth(i, byRole('radio', undefined, modes));
    await expectOne(radio).toHaveAccessibleName(mode);
    await expectOne(radio).toHaveAccessibleDescription(times[i]);
  }
}

/** Takes the two clicks from a fresh page to a request. */
async function openExample(query = '') {
  const page = await openPage(`/?lang=en${query}`);
  await click(tab('Traffic'));
  const add = button('Add an example');
  await expectCaptionAfter(() => click(add), 'The client connects to the ClusterIP of web');
  return page;
}

it('two clicks lead to a request, and five more to five times', async () => {
  const { kubarium, user } = await openExample();
  await expectHop(MODES.iptables);
  await expectTimes(['not tried yet', '79 µs', 'not tried yet', 'not tried yet', 'not tried yet']);
  const backends = byRole('rowheader', undefined, byId('path/backends'));
  const order = textsOf(backends);
  await expectId('mode/equal').toHaveTextContent('only a few rules');
  await expectId('path').not.toHaveTextContent(/\+1\s000/);
  for (const [mode, hop] of Object.entries(MODES)) {
    await chooseMode(mode);
    await expectHop(hop);
    await expectAnswers([0, 0, 1]);
    await expectTexts(backends).toEqual(order);
  }
  await expectTimes(['177 µs', '79 µs', '79 µs, estimated', '79 µs', '74 µs, lower bound']);
  await expectId('mode/equal').toHaveTextContent('equally fast');
  await slide(byRole('slider', 'Services'), 'max');
  await expectTimes(['587 µs', '174 µs', '79 µs, estimated', '79 µs', '74 µs, lower bound']);
  await click(button('yours'));
  const { stdout } = await kubarium.kubectl('get cm kube-proxy -n kube-system -o yaml');
  expect(stdout).toMatch(/mode: "?ipvs/);
  await click(button('× 12'));
  await expectCaption('3 Pods answered 12 requests. The Pods are picked in turn');
  await expectAnswers([4, 4, 4]);
  await click(button('About DNAT'));
  await expectId('path/term').toHaveTextContent('changes a packet’s destination');
  await user.keyboard('{Escape}');
  // The focus returns in a later task, which would close a menu that has opened meanwhile.
  await expectOne(button('About DNAT')).toHaveFocus();
  await clickId('path/scheduler');
  await clickId('scheduler/sh');
  await expectHop('sh scheduler hashes the client’s address');
  await click(button(/^Pause$/));
  await clickId('beat/3');
  await click(button(/^Step$/));
  await expectCaption('DNAT rewrites the destination');
  await click(button('Step back'));
  await expectCaption('sh scheduler hashes');

  await openPlace('present');
  await expectCount(bySelector('.present [data-id="path"]'), 1);
  await user.keyboard('4');
  await expectHop(MODES.nftables);
  await user.keyboard('{PageDown}');
  await expectCaption(MODES.nftables);
  for (const first of ['leaves the Pod', 'first search domain', 'connects to the ClusterIP']) {
    await user.keyboard('{End}{PageDown}');
    await expectCaption(first);
  }
  await user.keyboard('{PageUp}');
  await expectCaption('This name exists');
  await user.keyboard('{PageDown}');
  await expectCaption('The client connects to the ClusterIP');
  await user.keyboard('r');
  await expectCount(byRole('table', 'Race'), 1);
  await user.keyboard('{Escape}');
  await expectCaptionAfter(() => click(tab('Path')), 'The client connects to the ClusterIP');
});

it('a rung opens the rules at its line; the drawer follows the mode', async () => {
  const { user } = await openExample('&seed=1&paused=1');
  const drawer = byRole('complementary', 'Rules');
  const line = bySelector('[aria-current]', drawer);
  const chosenTab = bySelector('[role="tab"][aria-selected="true"]', drawer);
  await click(button('Rule 3: 10.96.0.10:53'));
  await expectTexts(chosenTab).toEqual(['All rules']);
  await expectOne(line).toHaveTextContent('-A KUBE-SERVICES -d 10.96.0.10/32');
  await click(button(/^Rule 2: /));
  await expectTexts(chosenTab).toEqual(['This request']);
  await expectOne(line).toHaveTextContent('default/web cluster IP');
  await expectOne(byText('more lines that change nothing', drawer)).toBeVisible();
  for (const [mode, spot, text] of [
    ['nftables', /^Map element/, '. tcp . 80 : goto service-'],
    ['ebpf', /^Map element/, ':80/TCP slot 0: count 3'],
    ['ipvs', /^Virtual server/, 'Round robin'],
    ['userspace', /^Rule \d: /, '-j REDIRECT'],
  ] as const) {
    await chooseMode(mode);
    const way = bySelector('.rule-way', drawer);
    await expectOne(way).toHaveTextContent(mode === 'ipvs' ? '-> 10.244.' : text);
    await pressOn(nth(0, button(spot)), '{Enter}');
    await expectOne(line).toHaveTextContent(text);
  }
  await user.keyboard('{Escape}');
  await expectCount(drawer, 0);
  await click(tab('Rules'));
  await expectCount(drawer, 1);
  await expectOne(tab('Rules')).toHaveAttribute('aria-selected', 'true');
  await click(tab('Path'));
  await expectCount(drawer, 0);
});
