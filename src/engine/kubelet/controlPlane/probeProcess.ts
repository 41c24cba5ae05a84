import type { Container, Probe } from '../../api/core/pod/containerFields.ts';
import type { Actor } from '../../sim/Actor.ts';
import { asContained } from '../../startup/OwnContainer.ts';
import { portOf } from '../ports.ts';
import { probeOutcome } from '../probeOutcome.ts';

/** Returns the answer of a program. Those with a `socket` use HTTPS, and etcd's metrics port does not. */
function answerOf(
  process: Actor,
  c: Container,
  httpGet: NonNullable<Probe['httpGet']>,
  ip: string,
) {
  const program = asContained(process);
  if (!program?.probe) return {};
  const { path: given = '/' } = httpGet;
  const [host, path] = [httpGet.host || ip, given.startsWith('/') ? given : `/${given}`];
  const port = portOf(c, httpGet.port) ?? 0;
  const status = program.probe({ host: host === 'localhost' ? '127.0.0.1' : host, port, path });
  if (status === undefined) return { error: 'connection refused' };
  if ((httpGet.scheme === 'HTTPS') === (program.socket !== undefined)) return { status };
  return program.socket
    ? { status: 400 }
    : { error: 'http: server gave HTTP response to HTTPS client' };
}

/** Runs a probe against a process of the control plane. Returns the text of a failure. */
export function probeProcess(
  process: Actor,
  c: Container,
  probe: Probe,
  ip: string,
): string | undefined {
  if (!probe.httpGet) return undefined;
  const answer = answerOf(process, c, probe.httpGet, ip);
  if (answer.status === 200) return undefined;
  const outcome = probeOutcome(probe, c, () => ip, answer);
  return outcome.result === 'failure' ? outcome.text : undefined;
}
