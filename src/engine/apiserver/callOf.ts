import type { ApiCall } from '../api/Request.ts';

/** The data of a request's steps: the call itself, a read or a task, or a task being written. */
export type Handling =
  | ApiCall
  | { readonly call: ApiCall }
  | { readonly task: { readonly call: ApiCall } };

/** Returns the call that a step belongs to. */
export function callOf(d: Handling): ApiCall {
  if ('task' in d) return d.task.call;
  return 'call' in d ? d.call : d;
}
