import type { Probe } from '../api/core/pod/containerFields.ts';
import type { CriCall } from '../runtime/Cri.ts';
import { SECOND } from '../sim/time.ts';
import { expandStatic } from './environment.ts';
import type { AnyContainer } from './podSpec.ts';
import { portOf, httpGetRequest } from './ports.ts';

/** Returns the runtime call for a probe. */
export function callOf(containerID: string, c: AnyContainer, probe: Probe): CriCall {
  const id = containerID.slice('containerd://'.length);
  const timeoutUs = (probe.timeoutSeconds ?? 1) * SECOND;
  if (probe.exec)
    return { call: 'exec', id, command: expandStatic(probe.exec.command, c), timeoutUs };
  const target = probe.httpGet?.port ?? probe.tcpSocket?.port ?? probe.grpc?.port;
  const port = portOf(c, target) ?? 0;
  if (probe.grpc)
    return { call: 'connect', id, port, timeoutUs, grpcService: probe.grpc.service ?? '' };
  const host = probe.tcpSocket?.host;
  if (!probe.httpGet) return { call: 'connect', id, port, timeoutUs, ...(host && { host }) };
  const tls = probe.httpGet.scheme?.toUpperCase() === 'HTTPS';
  return { call: 'connect', id, port, timeoutUs, tls, ...httpGetRequest(probe.httpGet) };
}
