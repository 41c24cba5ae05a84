import { isWildcardOf } from '../../../engine/addons/ingress/routeOf.ts';
import type { Ingress } from '../../../engine/api/networking/ingress/fields.ts';
import type { RulingOf } from '../../../protocol/effects.ts';
import type { Journey } from '../../../protocol/journey.ts';
import type { Snapshot } from './Snapshot.ts';

function commonLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

/** Returns the path of an Ingress that has matched a request, or else the nearest one of its host. */
export function pathRuling(objects: Snapshot, journey: Journey): RulingOf<'path'> | undefined {
  const stop = journey.stops.find(({ code }) =>
    /^ingress\.(?:rule|no(?:Rule|Service|Port))$/.test(code),
  );
  const ingress = stop && (objects.present.get(stop.at) as Ingress | undefined);
  if (!stop || !ingress) return undefined;
  const asked = { host: journey.host.replace(/:\d+$/, ''), path: journey.path.replace(/\?.*/, '') };
  const paths = (ingress.spec?.rules ?? []).flatMap(({ host = '', http }, i) =>
    (http?.paths ?? []).map(({ path = '', pathType = '', backend }, j) => {
      const service = `Service/${ingress.metadata?.namespace}/${backend?.service?.name}`;
      return { field: `spec,rules,${i},http,paths,${j}`, rule: { host, path, pathType, service } };
    }),
  );
  const isRefused = stop.code === 'ingress.noRule';
  const [found] = isRefused
    ? paths
        .filter(
          ({ rule: { host } }) => [asked.host, ''].includes(host) || isWildcardOf(host, asked.host),
        )
        .sort(
          (a, b) => commonLength(b.rule.path, asked.path) - commonLength(a.rule.path, asked.path),
        )
    : paths.filter(({ field }) => field === stop.field?.path.join());
  if (!found) return undefined;
  return {
    rule: 'path',
    source: stop.at,
    place: stop.at,
    subject: { key: stop.at, workload: stop.at, count: 1, attempt: 'request' },
    required: found.rule,
    found: asked,
    outcome: isRefused ? 'refused' : 'chosen',
    action: 0,
  };
}
