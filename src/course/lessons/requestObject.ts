import type { LocalRequest, LocalResponse } from '../../clients/kubectl/client/LocalPorts.ts';
import type { ObjectAddress } from '../../protocol/objectAddress.ts';
import type { Reach } from './runCommand.ts';
import { runCommand } from './runCommand.ts';

/** Runs `kubectl port-forward` for one request. Returns the response, or else kubectl's error. */
export async function requestObject(
  { host, port, path }: ObjectAddress,
  request: Omit<LocalRequest, 'path'>,
  reach: Reach,
  signal: AbortSignal,
): Promise<LocalResponse | string> {
  let result: Promise<LocalResponse | string> | undefined;
  const onForwards: Reach['onForwards'] = ([forward]) => {
    result ??= forward
      ?.send(
        { ...request, path, headers: { Host: 'localhost', ...request.headers } },
        reach.transport,
      )
      .catch((error: Error) => error.message)
      .finally(forward.stop);
  };
  const line = `kubectl port-forward --pod-running-timeout=1s ${host} :${port}`;
  const { output } = await runCommand(line, { ...reach, onForwards }, signal);
  return result ?? output;
}
