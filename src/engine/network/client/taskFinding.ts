import type { Draft } from '../../sim/Draft.ts';
import type { SimTime } from '../../sim/time.ts';
import type { Finding, NetTask, Outcome } from './NetTask.ts';
import type { RequestFailure } from '../sockets/RequestFailure.ts';
import type { Fabric } from '../path/Fabric.ts';
import { serviceEntry } from './serviceEntry.ts';

/** Neither the node's reset nor the response that never arrives tells the client that IPVS has lost its entry. */
function forgotten(fabric: Fabric, t: NetTask, now: SimTime): RequestFailure | undefined {
  if (t.phase !== 'exchange' || t.failure) return undefined;
  const entry = serviceEntry(fabric, t, now);
  if (!entry?.machine.kernel.hasIpvs || entry.tracked) return undefined;
  const { name, kernel } = entry.machine;
  return { is: 'forgotten', node: name, seconds: kernel.ipvsTimeouts.tcp };
}

function failureOf(
  t: NetTask,
  outcome: Outcome,
  response: Finding['response'],
): RequestFailure | undefined {
  switch (outcome) {
    case 'ok':
      if (!response || response.status < 400) return undefined;
      return response.failure ?? { is: 'programStatus', status: response.status };
    case 'not http':
      return t.request.kind === 'http' ? { is: 'notHttp' } : undefined;
    case 'not found':
      return { is: 'unknownName' };
    case 'dns failed':
      return { is: 'dnsError' };
    case 'tls failed':
      return { is: t.handshake?.failure === 'plain' ? 'lacksTls' : 'certificate' };
    case 'reset':
    case 'closed':
      return { is: 'cutOff' };
    case 'dns timeout':
    case 'refused':
    case 'unreachable':
    case 'timeout':
      return t.failure ?? { is: t.phase === 'resolve' ? 'dnsSilent' : 'noAnswer' };
  }
}

/** Returns the result of a task that ends, or has received a response, at `now`. */
export function taskFinding(
  t: NetTask,
  outcome: Outcome,
  response: Finding['response'],
  { fabric, now }: { readonly fabric: Fabric; readonly now: SimTime },
): Draft<Finding> {
  const finding: Draft<Finding> = {
    outcome,
    asked: t.asked,
    server: t.server,
    ip: t.ip,
    localIP: t.routedFrom ?? t.source.ip,
    localPort: t.sport,
    resolvedUs: t.resolvedUs,
    connectedUs: t.connectedUs,
    totalUs: now - t.startedAt,
  };
  if (response?.status === 0) finding.rawReply = response.body;
  else if (response) finding.response = response;
  const isBroken = outcome === 'reset' || outcome === 'timeout';
  const failure = (isBroken && forgotten(fabric, t, now)) || failureOf(t, outcome, response);
  if (failure) finding.failure = failure;
  if (t.unanswered) finding.unanswered = t.unanswered;
  if (t.icmp) finding.icmp = t.icmp;
  if (t.handshake) finding.handshake = t.handshake;
  if (t.endpoint !== undefined) finding.endpoint = t.endpoint;
  return finding;
}
