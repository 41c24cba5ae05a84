import type { ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { flag, param } from '../../../engine/apiserver/query.ts';
import type { ApiRequest } from '../../../engine/apiserver/Request.ts';
import { requestInfo } from '../../../engine/apiserver/requestInfo.ts';
import { parseRfc3339, rfc3339Micro } from '../../../engine/sim/rfc3339.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { respond } from './respond.ts';

const POLL_MS = 200;

/** Returns the id of the request's container while it runs. */
function runningId(live: LiveCluster, request: ApiRequest): string | undefined {
  const { namespace, name } = requestInfo(request.path);
  const { spec, status }: Pod = live.env.get('pods', namespace, name) ?? {};
  const container = param(request, 'container') || spec?.containers?.[0]?.name;
  const all = [
    status?.containerStatuses,
    status?.initContainerStatuses,
    status?.ephemeralContainerStatuses,
  ].flat();
  return all.find((s) => s?.name === container && s?.state?.running)?.containerID;
}

/** Streams a container's log until the container ends, by polling the kubelet for newer lines. */
export async function followLog(
  live: LiveCluster,
  request: ApiRequest,
  response: ServerResponse,
): Promise<void> {
  const read = (query: ApiRequest['query']) =>
    live.request({ ...request, query: { ...query, timestamps: 'true' } });
  const { limitBytes: _, ...query } = request.query ?? {};
  const id = runningId(live, request);
  let newest = live.env.now;
  let left = Number(param(request, 'limitBytes')) || Infinity;
  let answer = await read(query);
  if (answer.code !== 200) return respond(response, answer);
  response.writeHead(200, { 'Content-Type': 'text/plain' }).flushHeaders();
  let ended = id === undefined || flag(request, 'previous');
  while (answer.code === 200 && !response.destroyed) {
    const stamped = answer.body as string;
    const plain = stamped.replace(/(?<=^|\n)(\d{4}-\S+Z) /g, (__, time: string) => {
      newest = Math.max(newest, parseRfc3339(time) ?? 0);
      return '';
    });
    const bytes = Buffer.from(flag(request, 'timestamps') ? stamped : plain).subarray(0, left);
    response.write(bytes);
    left -= bytes.length;
    if (ended || left <= 0) break;
    do await sleep(POLL_MS);
    while (response.writableNeedDrain);
    const current = runningId(live, request);
    ended = current !== id;
    const previous = String(ended && current !== undefined);
    answer = await read({
      container: param(request, 'container'),
      sinceTime: rfc3339Micro(newest + 1),
      previous,
    });
  }
  response.end();
}
