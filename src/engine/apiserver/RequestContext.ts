import type { Kind } from '../api/Kind.ts';
import type { ApiCall, ApiRequest, UserInfo } from '../api/Request.ts';
import { customInfo } from './custom/definitions.ts';
import type { RequestInfo } from './requestInfo.ts';
import { requestInfo } from './requestInfo.ts';
import { userOf } from './authenticate.ts';

/** A request to a served resource, with its parsed path and headers. */
export interface RequestContext {
  readonly call: ApiCall;
  readonly request: ApiRequest;
  readonly info: RequestInfo;
  readonly kind: Kind;
  readonly user: UserInfo;
}

/** Parses a call's path, custom resources included. */
export function infoOf(call: ApiCall): RequestInfo {
  const info = requestInfo(call.request.path);
  return call.definition ? customInfo(info, call.definition) : info;
}

/** Returns the context of a call that was found to name a served kind. */
export function contextOf(call: ApiCall): RequestContext {
  const { request } = call;
  const info = infoOf(call);
  return { call, request, info, kind: info.kind!, user: userOf(request) };
}
