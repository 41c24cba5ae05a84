import type { ToolContext, Wait } from '../../../shell/Tool.ts';
import { MS, SECOND } from '../../../sim/time.ts';
import type { HttpResponse } from '../../sockets/PodServers.ts';

/** An API server answers a held watch within a minute, so a longer silence is a lost connection. */
export const SILENCE_MAX_US = 90 * SECOND;

/** Events that follow each other closely then share a response. */
const PAUSE_US = 100 * MS;

/** Returns the wait for a part. It ends by itself if the result is lost in a restart of the runtime. */
export function forPart(c: ToolContext): Wait {
  return { until: c.now + 2 * SILENCE_MAX_US };
}

/** Returns the wait before a client asks for the part of a watch that follows a response. */
export function beforeNextPart(c: ToolContext, { body }: HttpResponse): Wait {
  return { until: c.now + (body === '' ? 0 : PAUSE_US) };
}
