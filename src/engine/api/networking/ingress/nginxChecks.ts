import type { Ingress } from './fields.ts';
import { annotationOf } from './nginxAnnotations.ts';

function pathsOf({ spec }: Ingress) {
  return (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map((p) => ({ ...p, host: host || '_', path: p.path || '/' })),
  );
}

/** Only the type ImplementationSpecific may have an expression as its path. */
function pathError(ingress: Ingress): string | undefined {
  const lines = pathsOf(ingress)
    .filter((p) => p.pathType !== 'ImplementationSpecific' && !/^\/[\w./-]*$/.test(p.path))
    .map((p) => `path ${p.path} cannot be used with pathType ${p.pathType}`);
  return lines.length > 0 ? `ingress contains invalid paths: ${lines.join('\n')}` : undefined;
}

function snippetError({ metadata }: Ingress): string | undefined {
  const key = Object.keys(metadata?.annotations ?? {}).find((k) => k.endsWith('-snippet'));
  return (
    key &&
    `${key} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`
  );
}

/** Two Ingresses may have the same host and path only when one has the annotation `canary`. */
function overlapError(ingress: Ingress, served: readonly Ingress[]): string | undefined {
  const keyOf = ({ metadata }: Ingress): string => `${metadata?.namespace}/${metadata?.name}`;
  const isPlain = (i: Ingress): boolean => annotationOf(i, 'canary') === undefined;
  if (!isPlain(ingress)) return undefined;
  const others = served.filter((other) => keyOf(other) !== keyOf(ingress) && isPlain(other));
  for (const { host, path, backend } of pathsOf(ingress)) {
    const owner = others.find((o) => pathsOf(o).some((p) => p.host === host && p.path === path));
    if (owner && backend?.service)
      return `host "${host}" and path "${path}" is already defined in ingress ${keyOf(owner)}`;
  }
  return undefined;
}

/**
 * Returns why ingress-nginx's webhook, with its default settings, refuses an Ingress of its class.
 * `served` are those that it already has. Models: ingress-nginx 1.14 CheckIngress
 */
export function nginxError(ingress: Ingress, served: readonly Ingress[]): string | undefined {
  if (ingress.metadata?.deletionTimestamp) return undefined;
  return pathError(ingress) ?? snippetError(ingress) ?? overlapError(ingress, served);
}
