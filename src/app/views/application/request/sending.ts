import type { ClusterCommand, TrafficFrom } from '../../../../engine/api/ClusterCommand.ts';
import type { Trust } from '../../../../engine/api/certificates/verify.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { session, SessionError } from '../../../base/session/session.ts';
import { showApplicationTab } from '../../../base/stores/applicationStore.ts';
import { showNow } from '../../../base/stores/draftStore.ts';
import type { TaskButton } from '../../../base/stores/lessonStore.ts';
import type { Address, AddressProblem } from './address.ts';
import { addressText, isForwarded, isObject, parseAddress, resolved, urlOf } from './address.ts';
import type { BrowserRequest } from './BrowserRequest.ts';
import { afterRedirect, headersOf, USER_AGENT } from './BrowserRequest.ts';
import { exceptionOf, useCertificates } from './certificateStore.ts';
import { player } from './JourneyPlayer.ts';
import { openForwarded } from './openForwarded.ts';
import type { Form } from './readPage.ts';
import type { Visited } from './requestStore.ts';
import {
  resultOf,
  setSending,
  showPressed,
  showVisited,
  typeAddress,
  useRequest,
} from './requestStore.ts';
import { showPackets } from './showPackets.ts';
import { isNumericHost } from '../../../../engine/go/ip.ts';

/** How long a client waits, s. The Ingress controller gives up after three tries of 60 s. */
const BROWSER_SECONDS = 200;
const POD_SECONDS = 70;

/** A client gives up this soon on a connection that is not accepted, s. */
const CONNECT_SECONDS = 5;

/** The first and the longest step of the clock while a request is open, µs. */
const FIRST_STEP_US = 20_000;
const STEP_MAX_US = 5e6;

/** The limit of the Fetch standard. */
const REDIRECTS_MAX = 20;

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

async function openDirectly(request: BrowserRequest): Promise<Visited> {
  const { address, method, body } = request;
  const { host } = address;
  const args = await curlArguments(address);
  if (!args) return { problem: 'unknown', host };
  const journey = await load(address, [
    '-A',
    USER_AGENT,
    ...Object.entries(headersOf(request)).flatMap((header) => ['-H', header.join(': ')]),
    ...(method === 'GET' ? [] : ['-X', method]),
    ...args,
    ...(body === undefined ? [] : ['--data-raw', body]),
  ]);
  return journey ? { journey, address: addressText(address) } : { problem: 'invalid', host };
}

/** A request whose address may be unusable. */
type Wanted = Omit<BrowserRequest, 'address'> & { readonly address: Address | AddressProblem };

/** Sends a request and follows its redirects. `onAddress` gets each address. */
async function open(
  { address, ...content }: Wanted,
  onAddress?: (text: string) => void,
  redirects = 0,
): Promise<Visited> {
  if (typeof address === 'string') return { problem: address, host: '' };
  onAddress?.(addressText(address));
  if (redirects > REDIRECTS_MAX) return { problem: 'loop', host: address.host };
  const request = { ...content, address };
  const visited = await (isForwarded(address) ? openForwarded : openDirectly)(request);
  // The API request that carries it is a POST, which would otherwise count as a later change.
  if ('forwarded' in visited) player.expect(visited.forwarded.root);
  const { status = 0, location = '' } = resultOf(visited)?.answer ?? {};
  const next = afterRedirect(content, status);
  if (!next || location === '') return visited;
  if ('journey' in visited) player.record(visited.journey);
  return open({ ...next, address: resolved(address, location) }, onAddress, redirects + 1);
}

/** Resolves when the request that is being sent has ended. */
function whenIdle(): Promise<void> {
  return new Promise((resolve) => {
    const stop = useRequest.subscribe(({ sending }) => {
      if (sending) return;
      stop();
      resolve();
    });
  });
}

/** The keys of the requests that wait for the one that is being sent. */
const waiting = new Set<unknown>();

/**
 * Sends one request at a time, in the order of the presses. Those with the same `key` only read, so
 * one of them is enough among the waiting ones, however long a key is held down.
 */
async function whileSending(
  client: 'browser' | 'pod',
  request: () => Promise<void>,
  key: unknown = request,
): Promise<void> {
  if (waiting.has(key)) return;
  waiting.add(key);
  while (useRequest.getState().sending) await whenIdle();
  if (!waiting.delete(key)) return;
  showNow();
  setSending(client);
  try {
    await request();
  } catch (error) {
    if (!(error instanceof SessionError)) throw error;
    if (error.code !== 'Left') return player.explain(error.message);
    // The user went to another moment or cluster, for which the waiting requests were not meant.
    waiting.clear();
    player.clear();
  } finally {
    setSending(undefined);
  }
}

/** Sends a request of the browser, and draws it. Only one that changes nothing is offered again. */
function browse(
  wanted: Wanted,
  show: (visited: Visited) => void,
  onAddress?: (text: string) => void,
): Promise<void> {
  const { address, method } = wanted;
  const onlyReads = method === 'GET';
  const send = async (): Promise<void> => {
    // A port-forward has no stops to draw.
    if (typeof address === 'string' || !isObject(address)) showApplicationTab('diagram');
    const visited = await open(wanted, onAddress);
    show(visited);
    const again = onlyReads ? () => browse(wanted, show, onAddress) : undefined;
    if ('journey' in visited) player.play(visited.journey, again);
    else player.clear();
  };
  const key = JSON.stringify([address, show === showVisited]);
  return whileSending('browser', send, onlyReads ? key : undefined);
}

const openPage = (wanted: Wanted): Promise<void> => browse(wanted, showVisited, typeAddress);

/** Opens an address in the simulated browser, and draws the request. */
export function visit(typed: string): Promise<void> {
  return openPage({ address: parseAddress(typed), method: 'GET' });
}

function targetOn(page: string, reference: string): Address | AddressProblem {
  const from = parseAddress(page);
  return typeof from === 'string' ? from : resolved(from, reference);
}

/** Opens the target of a link on the page at an address. */
export function followLink(page: string, href: string): Promise<void> {
  return openPage({ address: targetOn(page, href), method: 'GET' });
}

/** Sends the values of a form on the page at an address. */
export function submitForm(page: string, form: Form, values: URLSearchParams): Promise<void> {
  const { action, isPost } = form;
  return isPost
    ? openPage({ address: targetOn(page, action), method: 'POST', body: values.toString() })
    : followLink(page, `${action.replace(/[?#].*/s, '')}?${values.toString()}`);
}

/** Sends the request of a lesson's button. The page and its address stay. */
export function press(button: TaskButton): Promise<void> {
  const { request, method, body } = button;
  return browse({ address: parseAddress(request), method, body }, (visited) =>
    showPressed({ button, visited }),
  );
}

/** Sends a request from a Pod (`Pod/shop/web-0`) to an address (`api.shop:8080`), and draws it. */
export function sendFrom(pod: string, address: string): Promise<void> {
  return whileSending('pod', async () => {
    showApplicationTab('diagram');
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
