import type { HttpRequest } from './NetRequest.ts';

/** Returns the host of a request's URL, which need not be the one that it connects to. */
export function urlHost({ host, origin }: HttpRequest): string {
  return origin?.host ?? host;
}
