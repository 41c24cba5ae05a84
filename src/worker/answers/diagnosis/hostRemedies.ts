import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import type { NamedHost } from '../../../engine/runtime/calls/namedHosts.ts';
import { imageOf } from '../../../engine/runtime/images/imageOf.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import { placeOf } from './calls.ts';
import type { Action } from './Rule.ts';
import { only } from './similarName.ts';
import { declaredPorts } from './targetPorts.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';

/** Returns a text with a host replaced, if one of its words is clearly that host. */
function withHost(text: string, host: string, meant: string): string | undefined {
  const words = text.split(/([^\w.-]+)/);
  const all = words.flatMap((word, i) =>
    word.toLowerCase() === host && !words[i + 1]?.startsWith('://') ? i : [],
  );
  const after = (mark: RegExp) =>
    only(all.filter((i) => mark.test(words.slice(Math.max(0, i - 2), i).join(''))));
  const at = only(all) ?? after(/@$/) ?? after(/\/\/$|(?:host|server)\W+$/i);
  return at === undefined ? undefined : words.with(at, meant).join('');
}

/** Returns the button that replaces a host in its line. A workload is restarted for a changed ConfigMap. */
export function replaceHost(
  w: WorkloadSubject,
  named: NamedHost,
  meant: string,
): Action | undefined {
  if (!w.takesEdits && w.kind !== 'StatefulSet') return undefined;
  // An image's description is not in the manifest.
  if (named.how === 'image') return undefined;
  const { object, field } = placeOf(w, named);
  const step = (o: unknown, key: string | number) =>
    (o as Record<string, unknown> | undefined)?.[key];
  const written = field.reduce(step, w.evidence.get<unknown>(object));
  const texts: readonly (readonly [FieldPath, unknown])[] = Array.isArray(written)
    ? written.map((word, i) => [[...field, i], word])
    : [[field, written]];
  const edit = only(
    texts.flatMap(([path, text]) => {
      const value = typeof text === 'string' ? withHost(text, named.host, meant) : undefined;
      return value === undefined ? [] : ({ op: 'set', path, value } as const);
    }),
  );
  if (!edit) return undefined;
  const remedy = { do: 'edit', object, edits: [edit] } as const;
  if (object === w.key || w.isJob)
    return { button: { en: `Use ${meant}`, ko: `${meant}[으로/로] 바꾸기` }, remedy };
  const button = {
    en: `Use ${meant} and restart ${w.name}`,
    ko: `${meant}[으로/로] 바꾸고 ${w.name} 재시작하기`,
  };
  return { button, remedy: { ...remedy, restart: w.key } };
}

/** Returns the button that gives a workload the Service that a host names. */
export function createService(
  callee: WorkloadSubject,
  { host, port: named }: NamedHost,
): Action | undefined {
  const [name = ''] = host.split('.');
  const { sockets } = imageOf(callee.spec.containers?.[0]?.image ?? '');
  const own = [
    ...declaredPorts(callee.spec).map((p) => p.containerPort),
    ...(typeof sockets === 'object' ? sockets.map((s) => s.port) : []),
  ];
  const targetPort = own.includes(named) ? named : (own[0] ?? named);
  const selector = templateOf(callee.object)?.metadata?.labels;
  if (!targetPort || !selector || !/^[a-z][a-z\d-]{0,62}$/.test(name)) return undefined;
  const spec = { selector, ports: [{ port: named || targetPort, targetPort }] };
  const manifest = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: callee.namespace },
    spec,
  };
  return {
    button: { en: `Create the Service ${name}`, ko: `Service ${name} 만들기` },
    remedy: { do: 'create', manifest },
  };
}
