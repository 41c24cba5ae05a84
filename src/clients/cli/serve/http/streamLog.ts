import { setTimeout as sleep } from 'node:timers/promises';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { flag, param } from '../../../../engine/apiserver/query.ts';
import type { ApiRequest } from '../../../../engine/api/Request.ts';
import { requestInfo } from '../../../../engine/apiserver/requestInfo.ts';
import { parseRfc3339, rfc3339Micro } from '../../../../engine/sim/rfc3339.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import type { ResponseStream } from './ResponseStream.ts';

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

/** Streams a container's log. With `follow` it polls the kubelet until the container ends. */
export async function streamLog(
  live: LiveCluster,
  request: ApiRequest,
  stream: ResponseStream,
): Promise<void> {
  const read = (query: ApiRequest['query']) =>
    live.request({ ...request, query: { ...query, timestamps: 'true' } });
  const { limitBytes: _, ...query } = request.query ?? {};
  const id = runningId(live, request);
  let newest = live.env.now;
  let left = Number(param(request, 'limitBytes')) || Infinity;
  let answer = await read(query);
  if (answer.code !== 200) return stream.refuse(answer);
  stream.accept('text/plain');
  const { body } = stream;
  let ended = id === undefined || flag(request, 'previous') || !flag(request, 'follow');
  while (answer.code === 200 && !body.destroyed) {
    const stamped = answer.body as string;
    const plain = stamped.replace(/(?<=^|\n)(\d{4}-\S+Z) /g, (__, time: string) => {
      newest = Math.max(newest, parseRfc3339(time) ?? 0);
      return '';
    });
    const bytes = Buffer.from(flag(request, 'timestamps') ? stamped : plain).subarray(0, left);
    if (bytes.length > 0) body.write(bytes);
    left -= bytes.length;
    if (ended || left <= 0) break;
    do await sleep(POLL_MS);
    while (body.writableNeedDrain);
    const current = runningId(live, request);
    ended = current !== id;
    const previous = String(ended && current !== undefined);
    answer = await read({
      container: param(request, 'container'),
      sinceTime: rfc3339Micro(newest + 1),
      previous,
    });
  }
  body.end();
}
