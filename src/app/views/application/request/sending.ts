import type { ClusterCommand, TrafficFrom } from '../../../../engine/api/ClusterCommand.ts';
import type { Trust } from '../../../../engine/api/certificates/verify.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { session, SessionError } from '../../../base/session/session.ts';
import { showApplicationTab } from '../../../base/stores/applicationStore.ts';
import { showNow } from '../../../base/stores/draftStore.ts';
import type { Address, AddressProblem } from './address.ts';
import { addressText, isForwarded, parseAddress, redirected, urlOf } from './address.ts';
import { exceptionOf, useCertificates } from './certificateStore.ts';
import { player } from './JourneyPlayer.ts';
import { openForwarded, USER_AGENT } from './openForwarded.ts';
import type { Visited } from './requestStore.ts';
import { resultOf, setSending, showVisited, typeAddress, useRequest } from './requestStore.ts';
import { showPackets } from './showPackets.ts';
import { isNumericHost } from '../../../../go/ip.ts';

/** How long a client waits, s. The Ingress controller gives up after three tries of 60 s. */
const BROWSER_SECONDS = 200;
const POD_SECONDS = 70;

/** A client gives up this soon on a connection that is not accepted, s. */
const CONNECT_SECONDS = 5;

/** The first and the longest step of the clock while a request is open, µs. */
const FIRST_STEP_US = 20_000;
const STEP_MAX_US = 5e6;

const REDIRECTS_MAX = 5;

type TrafficCommand = Extract<ClusterCommand, { do: 'traffic' }>;

/** Runs a client program, and the clock at full speed until it has ended. */
async function run(command: TrafficCommand, seconds: number): Promise<Journey | undefined> {
  const root = await session.order({ ask: 'command', command });
  player.expect(root);
  for (let us = FIRST_STEP_US, waited = 0; waited <= seconds * 1e6; waited += us) {
    await session.order({ ask: 'advance', us });
    if (await session.order({ ask: 'traffic', root })) break;
    us = Math.min(2 * us, STEP_MAX_US);
  }
  return session.order({ ask: 'journey', root });
}

function curl(
  from: TrafficFrom,
  args: readonly string[],
  trust?: Trust,
): Promise<Journey | undefined> {
  const seconds = from.at === 'outside' ? BROWSER_SECONDS : POD_SECONDS;
  const limits = ['-m', String(seconds), '--connect-timeout', String(CONNECT_SECONDS)];
  const command = ['curl', '-sS', ...limits, ...args];
  return run({ do: 'traffic', from, command, ...(trust && { trust }) }, seconds);
}

/** Returns the arguments with which `curl` opens an address from outside; undefined for an unknown host. */
export async function curlArguments(address: Address): Promise<readonly string[] | undefined> {
  const { host, port } = address;
  const url = urlOf(address);
  if (isNumericHost(host)) return [url];
  const ip = await session.order({ ask: 'outsideIP', host });
  return ip === '' ? undefined : ['--resolve', `${host}:${port}:${ip}`, url];
}

/** Sends the browser's request. After a warning that the user has passed, it connects again. */
async function load({ tls }: Address, args: readonly string[]): Promise<Journey | undefined> {
  const { trusted, exceptions } = useCertificates.getState();
  const trust = { authorities: trusted.join(''), needsAlternativeNames: true };
  const journey = await curl({ at: 'outside' }, args, tls && trust);
  const isPassed =
    journey?.tls?.result === 'refused' && exceptions.includes(exceptionOf(journey.tls));
  return isPassed ? curl({ at: 'outside' }, args, { ...trust, insecure: true }) : journey;
}

async function openDirectly(address: Address): Promise<Visited> {
  const { host } = address;
  const args = await curlArguments(address);
  if (!args) return { problem: 'unknown', host };
  const journey = await load(address, ['-A', USER_AGENT, ...args]);
  return journey ? { journey, address: addressText(address) } : { problem: 'invalid', host };
}

/** Opens an address and follows its redirects. */
async function open(address: Address | AddressProblem, redirects = 0): Promise<Visited> {
  if (typeof address === 'string') return { problem: address, host: '' };
  const { host } = address;
  typeAddress(addressText(address));
  if (redirects > REDIRECTS_MAX) return { problem: 'loop', host };
  const visited = await (isForwarded(address) ? openForwarded : openDirectly)(address);
  // The API request that carries it is a POST, which would otherwise count as a later change.
  if ('forwarded' in visited) player.expect(visited.forwarded.root);
  const { status = 0, location = '' } = resultOf(visited)?.answer ?? {};
  if (status < 300 || status >= 400 || location === '') return visited;
  if ('journey' in visited) player.record(visited.journey);
  return open(redirected(address, location), redirects + 1);
}

/** Sends one request at a time. */
async function whileSending(
  client: 'browser' | 'pod',
  request: () => Promise<void>,
): Promise<void> {
  if (useRequest.getState().sending) return;
  showNow();
  setSending(client);
  try {
    await request();
  } catch (error) {
    if (!(error instanceof SessionError)) throw error;
    // `Left`: the user went to another moment or cluster.
    if (error.code === 'Left') player.clear();
    else player.explain(error.message);
  } finally {
    setSending(undefined);
  }
}

/** Sends a request with the diagram on the screen. */
function send(client: 'browser' | 'pod', request: () => Promise<void>): Promise<void> {
  return whileSending(client, () => {
    showApplicationTab('diagram');
    return request();
  });
}

/** Opens an address in the docked browser, and draws the request. */
export function visit(typed: string): Promise<void> {
  return send('browser', async () => {
    const visited = await open(parseAddress(typed));
    showVisited(visited);
    if ('journey' in visited) player.play(visited.journey, () => visit(typed));
    else player.clear();
  });
}

/** Sends a request from a Pod (`Pod/shop/web-0`) to an address (`api.shop:8080`), and draws it. */
export function sendFrom(pod: string, address: string): Promise<void> {
  return send('pod', async () => {
    const from = { at: 'pod', name: parseKey(pod).fullName } as const;
    const journey = await curl(
      from,
      address.endsWith(':443') ? ['-k', `https://${address}`] : [`http://${address}`],
    );
    if (journey) player.play(journey, () => sendFrom(pod, address));
    else player.clear();
  });
}

/** Sends a request and opens its packets in Traffic. One that has met no Service is drawn in the diagram instead. */
export function sendAndShowPackets(command: TrafficCommand): Promise<void> {
  return whileSending('pod', async () => {
    const journey = await run(command, POD_SECONDS);
    player.clear();
    if (!journey) return;
    if (journey.stops.some(({ sender }) => sender)) return showPackets(journey, 0);
    showApplicationTab('diagram');
    player.play(journey);
  });
}
