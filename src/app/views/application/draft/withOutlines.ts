import { templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import type { Application, AppNamespace, AppWorkload } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { PENDING } from '../../../base/draw/things.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';
import { namespacesAmong } from '../diagram/layout/united.ts';
import { missingService } from '../diagram/layout/units.ts';

function bareWorkload(key: string): AppWorkload {
  const { kind, name } = parseKey(key);
  const named = { key, name, uid: '' };
  const idle = { node: '', restarts: 0, sockets: [], version: '', updated: true, claims: [] };
  const pods = kind === 'Pod' ? [{ ...named, ...PENDING, ...idle }] : [];
  return {
    ...named,
    kind,
    pods,
    image: '',
    schedule: '',
    labels: [],
    uses: [],
    wanted: 1,
    ready: 0,
  };
}

function withOutline(ns: AppNamespace, key: string): AppNamespace {
  const { kind, namespace, name } = parseKey(key);
  if (namespace !== ns.name) return ns;
  if (templatePath(kind)) return { ...ns, workloads: [...ns.workloads, bareWorkload(key)] };
  if (kind === 'Service') return { ...ns, services: [...ns.services, missingService(key)] };
  const named = { key, name, uid: '' };
  if (kind === 'Ingress')
    return { ...ns, entrances: [...ns.entrances, { ...named, routes: [], controller: '' }] };
  return { ...ns, shelf: [...ns.shelf, { ...named, kind, keys: [], size: '', phase: '' }] };
}

/** Adds an empty object for each key, so that its outline stands where the object will be. */
export function withOutlines(facts: Application, keys: readonly string[]): Application {
  const namespaces = namespacesAmong(facts, [facts], keys.map(namespaceInKey));
  return { ...facts, namespaces: namespaces.map((ns) => keys.reduce(withOutline, ns)) };
}
