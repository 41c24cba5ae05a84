import type { IpvsScheduler } from '../../../../engine/api/ClusterCommand.ts';
import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { OUTSIDE_CLIENT } from '../../../../protocol/parties.ts';
import { session } from '../../../base/session/session.ts';
import { director } from '../../../base/stores/Director.ts';
import { offeredModes } from '../../../base/stores/proxyModes.ts';
import { driver, inTurn, readPicture, showPicture, withExample } from '../view/actions.ts';
import { failureText } from './failureText.ts';
import { loadCommand } from './loadCommand.ts';
import type { LoadChoice } from './loadStore.ts';
import { setDoing, setLoadChoice, useLoadTab } from './loadStore.ts';

/** Runs an action of the tab, which then shows its failure. */
export function attempt(action: () => Promise<unknown>): void {
  setDoing('');
  void action()
    .then(readPicture)
    .then(showPicture)
    .then(
      () => setDoing(''),
      (error: unknown) => setDoing('', failureText(error)),
    );
}

async function begin(): Promise<void> {
  if ((await driver.parties()).client === OUTSIDE_CLIENT)
    driver.choice = { ...driver.choice, client: '' };
  if (['', OUTSIDE_CLIENT].includes((await driver.parties()).client)) {
    setDoing('client');
    await driver.addClient();
  }
  const { target, client } = await driver.parties();
  if (!target) return;
  const command = loadCommand(target, client, useLoadTab.getState().choice);
  await session.order({ ask: 'command', command });
}

/** Starts the load and the clock. A missing client is added first, without a story. */
export function startLoad(): void {
  attempt(async () => {
    setDoing('start');
    await begin();
    director.play();
  });
}

/** Changes the settings. A load that `runs` begins anew with them. */
export function changeLoad(change: Partial<LoadChoice>, runs: boolean): void {
  setLoadChoice(change);
  if (runs) attempt(begin);
}

/** Chooses the Service (`default/web`). A load that `runs` moves to it. */
export function chooseService(service: string, runs: boolean): void {
  attempt(async () => {
    await driver.leave();
    driver.choice = { ...driver.choice, service };
    if (runs) await begin();
  });
}

/** Switches all kube-proxies, and runs the clock until the new rules are in force. */
export function switchMode(mode: ProxyMode, scheduler?: IpvsScheduler): void {
  if (!offeredModes().includes(mode)) return;
  const choose = (): Promise<void> => driver.setMode(mode, scheduler);
  attempt(() => inTurn(() => withExample(choose, () => setDoing('example'))));
}

/** Adds a Service with backends and a client. */
export function addExample(): void {
  attempt(() => {
    setDoing('example');
    return driver.addExample();
  });
}
