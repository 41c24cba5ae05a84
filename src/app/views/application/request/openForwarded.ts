import { session } from '../../../base/session/session.ts';
import { sessionTransport } from '../../../base/session/transport.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import type { Address } from './address.ts';
import { addressText, isObject } from './address.ts';
import type { Visited } from './requestStore.ts';

/** Some servers send their page only to a browser. */
export const USER_AGENT = 'Mozilla/5.0';

/** As much of a body as a journey has. */
const BODY_MAX = 4000;

/** Opens `localhost` through the terminal's port-forward, or the object of a lesson through a new one. */
export async function openForwarded(address: Address): Promise<Visited> {
  const { host, port, path, tls } = address;
  if (tls) return { problem: 'forwardLimit', host };
  let root = 0;
  const transport = sessionTransport({
    run: true,
    hurry: true,
    isScripted: isObject(address),
    onRoot: (newest) => (root = newest),
  });
  const agent = { 'User-Agent': USER_AGENT };
  let response;
  if (isObject(address)) {
    const { requestObject } = await import('../../../../lessons/requestObject.ts');
    const reach = { transport, order: session.order.bind(session) };
    response = await requestObject(address, agent, reach, new AbortController().signal);
  } else {
    const forward = useForwards.getState().find(({ localPort }) => localPort === port);
    if (!forward) return { problem: 'localhost', host, port };
    const headers = { Host: `${host}:${port}`, ...agent };
    response = await forward.send({ method: 'GET', path, headers }, transport).catch(String);
  }
  if (typeof response === 'string')
    return { problem: isObject(address) ? 'object' : 'forwardLost', host, port };
  const { status, body, headers } = response;
  const answer = { status, body: body.slice(0, BODY_MAX), location: headers?.['Location'] ?? '' };
  return { forwarded: { root, outcome: 'answered', answer }, address: addressText(address) };
}
