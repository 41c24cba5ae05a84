import type { Pod } from '../../api/core/pod/fields.ts';
import { goTimeError } from '../../api/fields/goTime.ts';
import type { FieldError } from '../../api/meta/FieldError.ts';
import { forbidden, invalid } from '../../api/meta/FieldError.ts';
import { parseRfc3339 } from '../../sim/rfc3339.ts';
import { param, params, parseInteger } from '../query.ts';
import type { ApiRequest, ApiResponse } from '../../api/Request.ts';
import { badRequest, invalidObject } from '../status.ts';

interface Named {
  readonly name?: string;
}

function names(list: readonly Named[] | undefined): readonly string[] {
  return (list ?? []).map((c) => c.name ?? '');
}

/**
 * Returns the name of the selected container, or an error.
 * Models: registry/core/pod/strategy.go validateContainer
 */
export function containerOf(pod: Pod, asked: string): string | ApiResponse {
  const { initContainers, containers, ephemeralContainers } = pod.spec ?? {};
  const main = names(containers);
  const all = [...names(initContainers), ...main, ...names(ephemeralContainers)];
  const name = pod.metadata?.name ?? '';
  if (asked !== '') {
    if (all.includes(asked)) return asked;
    return badRequest(`container ${asked} is not valid for pod ${name}`);
  }
  if (main.length === 1) return main[0]!;
  const must = `a container name must be specified for pod ${name}`;
  return badRequest(main.length === 0 ? must : `${must}, choose one of: [${all.join(' ')}]`);
}

/** Validates log options. Models: core/validation ValidatePodLogOptions */
export function checkLogOptions(r: ApiRequest, name: string): ApiResponse | undefined {
  const errors: FieldError[] = [];
  const atLeast = (field: string, min: number, why: string): ApiResponse | undefined => {
    const [text] = params(r, field);
    const n = text === undefined ? undefined : parseInteger(text);
    if (typeof n === 'string') return badRequest(n);
    if (n !== undefined && n < min) errors.push(invalid(field, n, why));
    return undefined;
  };
  const wrong =
    atLeast('tailLines', 0, 'must be greater than or equal to 0') ??
    atLeast('limitBytes', 1, 'must be greater than 0');
  if (wrong) return wrong;
  const since = param(r, 'sinceTime');
  if (since !== '' && parseRfc3339(since) === undefined)
    return badRequest(goTimeError(since, false));
  if (param(r, 'sinceSeconds') !== '' && since !== '') {
    const why = 'at most one of `sinceTime` or `sinceSeconds` may be specified';
    errors.push(forbidden('[]', why));
  } else {
    const odd = atLeast('sinceSeconds', 1, 'must be greater than 0');
    if (odd) return odd;
  }
  // The feature PodLogsQuerySplitStreams is off.
  if (params(r, 'stream').length > 0) errors.push(forbidden('stream', 'may not be specified'));
  if (errors.length === 0) return undefined;
  return invalidObject({ group: '', kind: 'PodLogOptions' }, name, errors);
}

/** Refuses a Pod without a node. */
export function hosted(pod: Pod): ApiResponse | undefined {
  if (pod.spec?.nodeName) return undefined;
  return badRequest(`pod ${pod.metadata?.name ?? ''} does not have a host assigned`);
}

/** Returns the container that a command runs in, or an error. */
export function runningIn(r: ApiRequest, pod: Pod): string | ApiResponse {
  const container = containerOf(pod, param(r, 'container'));
  return typeof container === 'string' ? (hosted(pod) ?? container) : container;
}
