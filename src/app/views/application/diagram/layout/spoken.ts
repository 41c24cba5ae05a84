import type {
  AppCall,
  AppEntrance,
  AppPod,
  AppService,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import type { Setting } from './Drawing.ts';
import type { Sheet } from './Sheet.ts';
import { nameInKey } from './keys.ts';
import { isOpenToOutside } from './units.ts';

const list = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(', ');

/** Returns the calls that are drawn. While causes are hidden, these are the ones that got through. */
export function shownCalls({ calls, reached }: Pick<Setting, 'calls' | 'reached'>) {
  if (!reached) return calls;
  return calls
    .filter((c) => c.first > 0 && reached.has(c.service))
    .map(({ dropped: _, ...c }): AppCall => ({ ...c, namedIn: '' }));
}

/** Returns the sentence about those of a Service's calls that a policy would drop, or ''. */
export function dropNote(calls: readonly AppCall[], { t }: Setting): string {
  const [first, ...more] = calls.filter((c) => c.dropped);
  if (!first) return '';
  return more[0]
    ? t('dropsMany', { n: more.length + 1 })
    : t('drops', { name: nameInKey(first.from) });
}

/** Returns `2 of 3 ready`, or what takes its place for a kind. */
export function countOf(w: AppWorkload, { t, draft }: Pick<Setting, 't' | 'draft'>): string {
  if (w.kind === 'CronJob') return '';
  if (
    draft &&
    w.ready === w.wanted &&
    w.pods.length === w.wanted &&
    w.pods.some(({ key }) => draft.created.has(key))
  )
    return t('count.pods', { count: w.wanted });
  const ready = w.ready > w.wanted ? 'count.surplus' : 'count.ready';
  return t(w.kind === 'Job' ? 'count.done' : ready, { ready: w.ready, wanted: w.wanted });
}

/** Returns `Owner: Greeting hello`, or ''. */
export function ownedBy({ owner }: AppWorkload, { t }: Pick<Setting, 't'>): string {
  return owner ? t('owner', { owner }) : '';
}

/** Returns what is wrong with a Pod or what it is doing; '' for a ready one. */
export function podReason(pod: AppPod, { t }: Setting): string {
  if (pod.class === 'good') return '';
  if (pod.status === 'ContainerCreating') return t('pod.starting');
  if (pod.status !== 'Running') return pod.status;
  return t(pod.class === 'unknown' ? 'pod.unknown' : 'pod.notReady');
}

export function spokenPod(pod: AppPod, setting: Setting): string {
  const { t } = setting;
  const ports = pod.sockets.map((s) => (s.loopback ? `127.0.0.1:${s.port}` : s.port)).join(' ');
  return list(
    `Pod ${pod.name}`.trim(),
    podReason(pod, setting) || t(setting.draft?.created.has(pod.key) ? 'change:new' : 'pod.ready'),
    pod.node && t('say.on', { node: pod.node }),
    pod.version,
    ports && t('say.listens', { ports }),
    ...pod.claims.map((key) => `PVC ${nameInKey(key)}`),
  );
}

export function spokenWorkload(w: AppWorkload, setting: Setting): string {
  const called = shownCalls(setting).filter((c) => c.from === w.key && c.first > 0);
  const names = called.map((c) => nameInKey(c.service)).join(', ');
  const uses = [...new Set(w.uses.map((use) => nameInKey(use.object)))].join(', ');
  return list(
    `${w.kind} ${w.name}`,
    countOf(w, setting),
    w.schedule,
    ownedBy(w, setting),
    w.isPlayed && setting.t('played'),
    names && setting.t('say.calls', { names }),
    uses && setting.t('say.uses', { names: uses }),
  );
}

export function spokenService(s: AppService, sheet: Sheet): string {
  const { setting } = sheet;
  const { t, reached } = setting;
  if (!s.uid) return list(`Service ${s.name}`, sheet.absenceOf('Service'));
  const calls = shownCalls(setting).filter((c) => c.service === s.key);
  const names = (seen: boolean): string =>
    calls.flatMap((c) => (c.first > 0 === seen ? [nameInKey(c.from)] : [])).join(', ');
  const ready = s.endpoints.filter((e) => e.ready).length;
  const all = s.endpoints.length;
  return list(
    `Service ${s.name}`,
    s.type !== 'ClusterIP' && s.type,
    ...s.ports.map((p) => t(p.targetPort ? 'say.ports' : 'say.port', { ...p })),
    s.selector.length > 0 && t('say.selects', { selector: s.selector.join(' ') }),
    s.selector.length > 0 &&
      (setting.draft && ready === all
        ? t('count.pods', { count: all })
        : t('say.endpoints', { ready, all })),
    ...s.elsewhere,
    isOpenToOutside(s) && (s.outside[0] ?? t('noAddress')),
    reached && !reached.has(s.key) && t('say.untried'),
    names(true) && t('calledBy', { names: names(true) }),
    names(false) && t('say.namedBy', { names: names(false) }),
    dropNote(calls, setting),
  );
}

export function spokenEntrance(e: AppEntrance, { t, reached }: Setting): string {
  if (reached) return list(`Ingress ${e.name}`, ...new Set(e.routes.map((r) => r.host || '*')));
  return list(
    `Ingress ${e.name}`,
    ...e.routes.map((r) =>
      t('say.route', { from: r.host + r.path || '*', to: nameInKey(r.service) }),
    ),
    ...(e.tls ?? []).map(({ host, secret }) => `HTTPS ${host} ${nameInKey(secret)}`.trim()),
    e.controller === undefined
      ? ''
      : t(e.controller ? 'servedBy' : 'noController', { name: e.controller }),
  );
}
