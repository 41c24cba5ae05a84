import { cutBody } from '../../../../protocol/cutBody.ts';
import { session } from '../../../base/session/session.ts';
import { sessionTransport } from '../../../base/session/transport.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import { addressText, isObject } from './address.ts';
import type { BrowserRequest } from './BrowserRequest.ts';
import { headersOf, USER_AGENT } from './BrowserRequest.ts';
import type { Visited } from './requestStore.ts';

/** Opens `localhost` through the terminal's port-forward, or the object of a lesson through a new one. */
export async function openForwarded(request: BrowserRequest): Promise<Visited> {
  const { address, method } = request;
  const { host, port, path, tls } = address;
  if (tls) return { problem: 'forwardLimit', host };
  let root = 0;
  const transport = sessionTransport({
    run: true,
    hurry: true,
    isScripted: isObject(address) && method === 'GET',
    onRoot: (newest) => (root = newest),
  });
  const sent = {
    method,
    headers: { 'User-Agent': USER_AGENT, ...headersOf(request) },
    ...(request.body !== undefined && { body: request.body }),
  };
  let response;
  if (isObject(address)) {
    const { requestObject } = await import('../../../../course/lessons/requestObject.ts');
    const reach = { transport, order: session.order.bind(session) };
    response = await requestObject(address, sent, reach, new AbortController().signal);
  } else {
    const forward = useForwards.getState().find(({ localPort }) => localPort === port);
    if (!forward) return { problem: 'localhost', host, port };
    const headers = { Host: `${host}:${port}`, ...sent.headers };
    response = await forward.send({ ...sent, path, headers }, transport).catch(String);
  }
  if (typeof response === 'string')
    return { problem: isObject(address) ? 'object' : 'forwardLost', host, port };
  const { status, body, headers } = response;
  const answer = { status, ...cutBody(body), location: headers?.['Location'] ?? '' };
  return { forwarded: { root, outcome: 'answered', answer }, address: addressText(address) };
}
