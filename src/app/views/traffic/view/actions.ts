import type { KeyAfter } from '../../../base/kit/translate.ts';
import type { IpvsScheduler, PodNetworkBackend } from '../../../../engine/api/ClusterCommand.ts';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import type { Choice } from '../../../../protocol/parties.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { session } from '../../../base/session/session.ts';
import { sessionTransport } from '../../../base/session/transport.ts';
import { director } from '../../../base/stores/Director.ts';
import { reportFailure, wasLeft } from '../../../base/stores/failureStore.ts';
import { offeredModes, proxyModeOrder } from '../../../base/stores/proxyModes.ts';
import {
  chooseParties,
  openRules,
  setLeg,
  setTrafficTab,
  showTraffic,
  useTrafficTab,
} from '../../../base/stores/trafficTab.ts';
import type { Scene } from '../../../base/stores/Scene.ts';
import { mayAddExample, showExampleNote } from '../../../base/stores/trafficExample.ts';
import { untilApplied } from '../../../panels/editor/apply/awaitApply.ts';
import { setCaptionLink } from '../captionLink.ts';
import { drawnLegs } from '../legs/legStates.ts';
import { SLOTS } from '../path/tally.ts';
import type { CaseId } from './cases.ts';
import { adds, isFromOutside } from './cases.ts';
import type { Call, WantedRequest } from './TrafficDriver.ts';
import { checkMode, crossesNodes, TrafficDriver, Obstacle } from './TrafficDriver.ts';
import { note, RequestPlayer } from './RequestPlayer.ts';
import {
  awaitCase,
  awaitMode,
  awaitPodNetwork,
  beginAction,
  drawLaterPacket,
  endAction,
  missingOf,
  setParties,
  shownKept,
  useTraffic,
  withholdResult,
} from './trafficStore.ts';

const transport = sessionTransport({ run: true, hurry: true });

/** The page's choice is part of the screen. */
class PageDriver extends TrafficDriver {
  override get choice(): Choice {
    return useTrafficTab.getState().parties;
  }

  override set choice(choice: Choice) {
    chooseParties(choice);
  }
}

/** The example is being added, and Undo is to drop the commands that follow together with it. */
let isJoined = false;

export const driver = new PageDriver({
  order: (order) => session.order(isJoined ? { ...order, continues: true } : order),
  request: (request) => transport.request(request),
});

export const player = new RequestPlayer(() => void next());

let queue: Promise<unknown> = Promise.resolve();

/** Runs some work after all that was asked for before it. */
export function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const result = queue.then(work);
  queue = result.catch(() => undefined);
  return result;
}

/** The parties of the view, and the setting that the picture draws. */
export type Picture = Pick<ReturnType<typeof useTraffic.getState>, 'parties' | 'setting'>;

export async function readPicture(): Promise<Picture> {
  const parties = await driver.parties();
  return { parties, setting: await driver.setting(parties) };
}

export function showPicture({ parties, setting }: Picture): void {
  const old = useTraffic.getState();
  if (!equalJson(parties, old.parties) || !equalJson(setting, old.setting))
    setParties(parties, setting);
}

const refresh = (): Promise<void> => readPicture().then(showPicture);

/** Shows the picture without a request, and says what can be done. */
export function rest(): void {
  const { parties, setting } = useTraffic.getState();
  driver.call = undefined;
  if (useTrafficTab.getState().leg !== 'service') return player.say(note('noRequest', 'waiting'));
  const missing = missingOf(parties);
  const service = parties?.target?.name ?? '';
  const ready = setting?.backends.length === 0 ? 'noEndpoints' : 'ready';
  const key = missing ? (`missing.${missing}` as const) : setting ? ready : 'noPicture';
  player.say(note(key, key === 'ready' ? 'good' : 'waiting', { service }));
}

useTrafficTab.subscribe(({ leg }, was) => {
  if (leg === was.leg) return;
  const { whole, busy } = useTraffic.getState();
  if (whole) player.replay();
  else if (busy === 0) rest();
});

function explain(error: unknown): void {
  driver.call = undefined;
  if (wasLeft(error)) return rest();
  const reason = error instanceof Obstacle ? error.reason : 'refused';
  const message = error instanceof Error ? error.message : String(error);
  player.say(note(`obstacle.${reason}`, 'failed', { message }));
}

function sayDoing(doing: KeyAfter<'trafficView:doing.'>): void {
  player.say({ ...note(`doing.${doing}`, 'waiting'), silent: true });
}

/** Runs an action after those before it, with a caption meanwhile. Resolves to whether it worked. */
function act(
  doing: KeyAfter<'trafficView:doing.'> | undefined,
  action: () => Promise<void>,
): Promise<boolean> {
  beginAction();
  return inTurn(async () => {
    try {
      if (doing) sayDoing(doing);
      await untilApplied();
      await action();
      return true;
    } catch (error) {
      await refresh().catch(reportFailure);
      explain(error);
      return false;
    } finally {
      endAction();
    }
  });
}

/** The leg Network is about the way between nodes, so it prefers a Pod on another node. */
function suitsLeg(request: WholeRequest): boolean {
  const { path, ok } = request;
  if (useTrafficTab.getState().leg !== 'network' || !ok || !path || path.sticky) return true;
  const { backends, node } = path.setting;
  return crossesNodes(request) || backends.every((b) => !b.eligible || b.node.name === node.name);
}

/** Shows the result of a change: the request that makes the point of the open case or leg. */
async function demonstrate(isWanted = suitsLeg, chosen?: Dataplane): Promise<void> {
  await refresh();
  if (!driver.call && missingOf(useTraffic.getState().parties)) return rest();
  const requests = await driver.demonstrate(isWanted);
  if (chosen) checkMode(chosen, requests.at(-1)!);
  for (const earlier of requests.slice(0, -1)) player.count(earlier);
  player.play(requests.at(-1)!);
}

/** Sends a request once the node's rules are written. For the second packet, the connection that is drawn is shown again. */
export function send(): Promise<boolean> {
  return act(undefined, async () => {
    const before = useTraffic.getState();
    if (before.later && before.whole?.path?.ok) return player.play(before.whole);
    await driver.awaitRules();
    const request = await driver.send();
    player.play(request);
    const { path } = request;
    if (path && shownKept(before).requests[path.setting.mode]?.ok !== path.ok) withholdResult();
  });
}

/** Handles a press after the last leg. The next request waits at its first beat. */
async function next(): Promise<void> {
  const { busy, parties, whole: before } = useTraffic.getState();
  if (busy > 0) return;
  const missing = driver.call ? undefined : missingOf(parties);
  if (!(await (missing ? addMissing(missing) : send()))) return;
  const { whole } = useTraffic.getState();
  if (before && whole && player.hasLegs) setLeg(drawnLegs(whole)[0]);
  director.captions.goTo(0);
}

/** Sends twelve requests, which are counted from zero. */
export function sendDozen(): Promise<boolean> {
  return act('send', async () => {
    await driver.awaitRules();
    const requests = [];
    for (let i = 0; i < SLOTS; i++) requests.push(await driver.send());
    player.startSeries(undefined);
    player.run(requests);
  });
}

export function addMissing(missing: 'service' | 'client'): Promise<boolean> {
  return act(missing, async () => {
    await (missing === 'service' ? driver.addExample() : driver.addClient());
    await demonstrate();
  });
}

/**
 * Runs the user's choice of a mode. In a cluster without a Service, the mode would have nothing to
 * show, so the example is added first. One Undo drops both.
 */
export async function withExample(
  choose: () => Promise<unknown>,
  onAdding?: () => void,
): Promise<void> {
  await untilApplied();
  if (!mayAddExample() || missingOf(await driver.parties()) !== 'service')
    return void (await choose());
  onAdding?.();
  session.separate();
  try {
    await session.together(() => driver.addExample());
    isJoined = true;
  } finally {
    // The mode is what the user has asked for, even if the example has failed.
    await choose().finally(() => (isJoined = false));
  }
  await session.caughtUp();
  showExampleNote();
}

/** Switches the mode of one machine's kube-proxy, outside of the view's own controls. */
export function switchWithExample(machine: string, mode: ProxyMode): Promise<void> {
  const order = proxyModeOrder(mode, { machine });
  const choose = async (): Promise<void> => {
    await session.order({ ...order, continues: isJoined });
    await driver.settle();
  };
  const switched = inTurn(() => withExample(choose));
  // The cluster shows by itself why the example could not start.
  return switched.catch(
    (error: unknown) => void (error instanceof Obstacle || reportFailure(error)),
  );
}

export function chooseMode(mode: Dataplane, scheduler?: IpvsScheduler): void {
  if (!offeredModes().includes(mode)) return;
  setTrafficTab('path');
  // The drawer stays open, but its rule belongs to the old mode.
  if (useTrafficTab.getState().rules) openRules();
  awaitMode(mode);
  void act('mode', async () => {
    await withExample(
      async () => {
        await driver.setMode(mode, scheduler);
        await demonstrate(suitsLeg, mode);
      },
      () => sayDoing('service'),
    );
    // The leg Name looks the same in every mode.
    const isAtName = player.hasLegs && useTrafficTab.getState().leg === 'name';
    if (isAtName && useTraffic.getState().request) setLeg('service');
  });
}

/** Switches the way between nodes, and calls the same Pod again so that only that way differs. */
export function choosePodNetwork(backend: PodNetworkBackend): void {
  awaitPodNetwork(backend);
  void act(undefined, async () => {
    const server = useTraffic.getState().whole?.crossing?.server.ip;
    await driver.setPodNetwork(backend);
    await demonstrate(server ? (r) => (r.crossing?.server.ip ?? server) === server : suitsLeg);
  });
}

/** Calls another name or address of the Service, or one of its Pods. */
export function chooseCall(call: Call): void {
  void act(undefined, async () => {
    driver.call = call;
    await demonstrate();
  });
}

export function chooseCase(id: CaseId): void {
  awaitCase(id);
  void act('case', async () => {
    drawLaterPacket(id === 'again');
    player.startSeries(undefined);
    await (adds(id) ? driver.enter(id) : driver.leave());
    await demonstrate();
    withholdResult();
  });
}

/** Chooses another client or Service. That ends a case which has its own. */
export function chooseParty(choice: Partial<Choice>): void {
  void act('send', async () => {
    const open = useTraffic.getState().parties?.target?.case ?? '';
    if (choice.service !== undefined || isFromOutside(open)) await driver.leave();
    driver.choice = { ...driver.choice, ...choice };
    driver.call = undefined;
    await demonstrate();
  });
}

/** Changes the endpoints of the user's own Service, and runs the clock so that the change takes effect. */
export function changeEndpoints(change: () => Promise<void>): void {
  void act(undefined, async () => {
    await change();
    director.play();
  });
}

/** Deletes the objects of the open case. */
export function endCase(): void {
  void act(undefined, () => driver.leave());
}

/** Runs the clock until a new Service can be called, and resolves to a Pod that can: `default/client`. */
export async function prepareClient(service: string): Promise<string> {
  driver.choice = { service, client: '' };
  await driver.awaitEndpoints();
  if (missingOf(await driver.parties()) === 'client') await driver.addClient();
  await driver.settle();
  return (await driver.parties()).client;
}

/** Opens the view with a request that was sent elsewhere, and a link in the caption. */
export function showRequest(wanted: WantedRequest, link: NonNullable<Scene['link']>): void {
  setCaptionLink(link);
  driver.wanted = wanted;
  setLeg('service');
  showTraffic('path');
}

/** Sends the first request, if there is a Service. It adds a client if there is none. */
export function showStart(): void {
  if (useTraffic.getState().whole) return;
  void act('send', async () => {
    if (missingOf(await driver.parties()) === 'client') await driver.addClient();
    await demonstrate();
  });
}
