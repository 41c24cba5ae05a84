import type { Finished } from '../network/client/NetClients.ts';
import type { Outcome } from '../network/client/NetTask.ts';
import { proxyRequest } from '../network/client/proxyRequest.ts';
import { resolverConfig } from '../network/dns/ResolverConfig.ts';
import type { KernelActor } from '../network/kernel/KernelActor.ts';
import type { Actor } from '../sim/Actor.ts';
import type { CriAsked, CriCall } from './Cri.ts';
import { httpAnswer } from './httpAnswer.ts';
import type { RuntimeView } from './RuntimeView.ts';
import { isDottedQuad } from '../go/ip.ts';

const ERRORS: Readonly<Partial<Record<Outcome, string>>> = {
  refused: 'connection refused',
  unreachable: 'no route to host',
  timeout: 'timeout',
};

const kernelOf = ({ sim, machine }: Actor) => sim.find(`${machine}/kernel`) as KernelActor;

/** Connects from the machine to the `host` of a probe or hook. The machine does not use the cluster's DNS. */
export function connectToHost(actor: Actor, runtime: RuntimeView, asked: CriAsked): void {
  const {
    host: name = '',
    port,
    path,
    headers,
    timeoutUs,
  } = asked.request as Extract<CriCall, { call: 'connect' }>;
  const host = name === 'localhost' ? '127.0.0.1' : name;
  if (!isDottedQuad(host))
    return runtime.answer(asked, { error: `dial tcp: lookup ${name}: no such host` });
  const sent = { Host: `${name}:${port}`, 'User-Agent': 'kube-probe/1.36', ...headers };
  kernelOf(actor).clients.begin({
    request:
      path === undefined
        ? { kind: 'dial', host, port, connectTimeoutUs: timeoutUs }
        : proxyRequest({ host, port, path, headers: sent }, 0, timeoutUs),
    source: { from: 'host', machine: actor.machine, ip: '' },
    resolver: resolverConfig('', ''),
    then: { actor: actor.id, what: 'containerd.hostAnswered', data: asked },
  });
}

/** Closes the connection of `connectToHost` and sends its result to the kubelet. */
export function onHostAnswer(
  actor: Actor,
  runtime: RuntimeView,
  { task, data, finding }: Finished<CriAsked>,
): void {
  const { outcome, response } = finding;
  kernelOf(actor).clients.close(task);
  if (outcome !== 'ok') runtime.answer(data, { error: ERRORS[outcome] ?? 'EOF' });
  else runtime.answer(data, response ? httpAnswer(response) : { status: 0 });
}
