import { on, once } from 'node:events';
import { WebSocket } from 'ws';
import type { ToLivePage } from '../../../../src/protocol/live.ts';
import { decodeMessage, encodeMessage } from '../../../../src/protocol/live.ts';
import type { Order, SendOrder } from '../../../../src/protocol/orders.ts';

/** Returns the sender of orders for a page's socket. It takes one order at a time. */
function ordersOver(socket: WebSocket): SendOrder {
  let count = 0;
  const send = async (order: Order): Promise<unknown> => {
    const id = ++count;
    const messages = on(socket, 'message', { close: ['close'] });
    socket.send(encodeMessage({ type: 'order', id, order }));
    for await (const [data] of messages) {
      const m = decodeMessage(String(data)) as ToLivePage;
      if (m.type === 'done' && m.id === id) return m.value;
      if (m.type === 'failed' && m.id === id) throw new Error(m.message);
    }
    throw new Error('kubarium serve has closed the socket of its page');
  };
  return send as SendOrder;
}

/** Throws unless the agent alone runs on every node, and no kernel has a rule of kube-proxy. */
async function verify(order: SendOrder): Promise<void> {
  const { nodes, components } = await order({ ask: 'rows' });
  for (const { name: node } of nodes) {
    const runs = (program: string): boolean =>
      components.some((c) => c.id === `${node}/${program}` && c.state === 'running');
    const tables = await order({ ask: 'kernelTables', node });
    if (!runs('ebpf-agent') || runs('kube-proxy') || tables?.rules !== null)
      throw new Error(`The mode ebpf is not in force on ${node}`);
  }
  console.error(`The mode ebpf is in force on ${nodes.length} nodes`);
}

/** Switches a served cluster as its page does, because no request to the API clears the old rules. */
export async function switchToEbpf(pageUrl: string): Promise<void> {
  const { host, origin, searchParams } = new URL(pageUrl);
  const socket = new WebSocket(`ws://${host}/live/${searchParams.get('live')}`, { origin });
  await once(socket, 'open');
  try {
    const order = ordersOver(socket);
    await order({ ask: 'command', command: { do: 'proxyMode', mode: 'ebpf' } });
    await verify(order);
  } finally {
    socket.close();
  }
}
