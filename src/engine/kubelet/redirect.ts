import type { Container, Probe } from '../api/core/pod/containerFields.ts';
import type { CriAnswer } from '../runtime/Cri.ts';
import { absolutePath } from '../shell/paths.ts';
import { portOf, httpGetRequest } from './ports.ts';

/** The target of a redirect that the kubelet follows. */
export interface Redirect {
  readonly scheme: string;
  readonly port: number;
  readonly path: string;
  /** The requests before this one. */
  readonly hops: number;
}

/** The request that would follow this many is not sent. */
export const REDIRECTS_MAX = 10;

const FOLLOWED = new Set([301, 302, 303, 307, 308]);
const LOCATION = /^(?:(?:(https?):)?\/\/([^/:?#]+)(?::(\d+))?)?([^#]*)/;

type Action = Pick<Probe, 'httpGet'>;

interface Origin {
  readonly container: Container;
  /** A probe or a hook. */
  readonly action: Action;
  readonly podIP: string;
}

/** Returns the probe or hook that a redirect makes of another. */
export function redirected<A extends Action>(action: A, to: Redirect | undefined): A {
  if (!to) return action;
  const { scheme, port, path } = to;
  return { ...action, httpGet: { ...action.httpGet, scheme, port, path } };
}

function firstRequest({ container, action }: Origin): Redirect {
  const { scheme = 'HTTP', port } = action.httpGet!;
  const { path } = httpGetRequest(action.httpGet!);
  return { scheme: scheme.toLowerCase(), port: portOf(container, port) ?? 0, path, hops: 0 };
}

/** Returns the next request if an answer redirects to the same host. Models: pkg/probe/http RedirectChecker */
export function nextRequest(
  { status = 0, redirect }: Pick<CriAnswer, 'status' | 'redirect'>,
  origin: Origin,
  last = firstRequest(origin),
): Redirect | undefined {
  const host = origin.action.httpGet!.host || origin.podIP;
  if (!redirect?.location || !FOLLOWED.has(status)) return undefined;
  const [, scheme = last.scheme, name, port, rest = ''] = LOCATION.exec(redirect.location)!;
  const hops = last.hops + 1;
  if (name !== undefined) {
    const usual = scheme === 'https' ? 443 : 80;
    return name === host
      ? { scheme, port: Number(port ?? usual), path: rest || '/', hops }
      : undefined;
  }
  const directory = last.path.replace(/[^/?]*(\?.*)?$/, '');
  const path = rest.startsWith('/')
    ? rest
    : absolutePath(directory, rest) + (rest.endsWith('/') ? '/' : '');
  return { ...last, path, hops };
}
