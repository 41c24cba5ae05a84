import type {
  Application,
  AppService,
  AppShelfItem,
  AppWorkload,
} from '../../../protocol/application.ts';
import { literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { nameObjects } from './nameAction.ts';
import type { Action } from './readAction.ts';

/** Describes what a workload's HorizontalPodAutoscaler measures, or else its range. */
function autoscaling({ key, gauge, wanted }: AppWorkload): string[] {
  if (!gauge) return [];
  const values = { ...gauge, workload: nameObjects([key]), count: wanted };
  return [translate(gauge.current ? 'proposal:scaled' : 'proposal:scales', values)];
}

/** Describes how a workload gets its configuration or its storage. */
function usage({ key, uses }: AppWorkload, object: string): string[] {
  const own = uses.filter((use) => use.object === object);
  if (own.length === 0) return [];
  const path = own.find(({ how }) => how !== 'env')?.path;
  const how = !path ? 'env' : own.some((use) => use.how === 'env') ? 'both' : 'mount';
  const names = { workload: nameObjects([key]), object: nameObjects([object]) };
  return [translate(`proposal:uses.${how}`, { ...names, ...literals({ path }) })];
}

/** Returns the configuration and the storage that an action has given to workloads. */
export function newUses({ keys, changes }: Action, { namespaces }: Application) {
  const sent = JSON.stringify(changes);
  const ways = [
    ...(/"(?:configMap|secret)(?:Key)?Ref"/.test(sent) ? ['env'] : []),
    ...(sent.includes('"volumes"') ? ['files', 'disk'] : []),
  ];
  return namespaces
    .flatMap(({ workloads }) => workloads)
    .filter(({ key }) => keys.includes(key))
    .flatMap((user) =>
      user.uses.flatMap(({ object, how }) => (ways.includes(how) ? { user, object } : [])),
    );
}

/** Describes how workloads get their configuration or storage, if an action has set that. */
export function describeNewUses(action: Action, application: Application): string[] {
  const sentences = newUses(action, application).flatMap(({ user, object }) => usage(user, object));
  return [...new Set(sentences)];
}

/** Says whether a recent Service selects a new Pod that has a label of its selector, with whatever value. */
export function describeSelection({ keys, recent, effects }: Action, { namespaces }: Application) {
  const [key = ''] = keys;
  const isNewPod = key.startsWith('Pod/') && effects?.created.some((one) => one.key === key);
  const nameOf = (label: string): string => label.split('=')[0]!;
  return (isNewPod ? namespaces : []).flatMap(({ workloads, services }) => {
    // `kubectl run` gives every Pod the label `run`, so it says nothing of the teacher's intent.
    const { labels = [] } = workloads.find((one) => one.key === key) ?? {};
    const names = labels.map(nameOf).filter((name) => name !== 'run');
    return services
      .filter((one) => recent.includes(one.key))
      .filter(({ selector }) => selector.some((label) => names.includes(nameOf(label))))
      .map((one) =>
        translate(`proposal:selection.${one.workloads.includes(key) ? 'matches' : 'differs'}`, {
          service: nameObjects([one.key]),
          pod: nameObjects([key]),
          ...literals({ labels: one.selector.join(',') }),
        }),
      );
  });
}

/** Describes what the names of some Services resolve to, unless they have no cluster IP. */
export function describeRecords(keys: readonly string[], { namespaces }: Application): string[] {
  return namespaces
    .flatMap(({ services }) => services)
    .filter(({ key, type }) => keys.includes(key) && type !== 'Headless' && type !== 'ExternalName')
    .map(({ key }) => translate('proposal:record', { service: nameObjects([key]) }));
}

function isolation(workloads: readonly AppWorkload[], policy: string): string[] {
  return (['ingress', 'egress'] as const).flatMap((direction) => {
    const selected = workloads.filter((one) =>
      one[direction]?.policies.some(({ key }) => key === policy),
    );
    const objects = nameObjects(selected.map(({ key }) => key));
    return objects ? translate(`proposal:policy.${direction}`, { objects }) : [];
  });
}

/** A name is all that a headless Service has, so what it resolves to is the point. */
function headless({ key, type, endpoints }: AppService): string[] {
  const count = endpoints.filter(({ ready }) => ready).length;
  if (type !== 'Headless' || count === 0) return [];
  return [translate('proposal:headless', { service: nameObjects([key]), count })];
}

function nodePorts({ key, type, ports: [first] }: AppService): string[] {
  if (type !== 'NodePort' || !first) return [];
  return [translate('proposal:nodePort', { service: nameObjects([key]), port: first.nodePort })];
}

function claimState({ key, kind, phase, size }: AppShelfItem): string[] {
  if (kind !== 'PersistentVolumeClaim' || !phase) return [];
  const values = { claim: nameObjects([key]), phase, size };
  return [translate(phase === 'Bound' ? 'proposal:claim.bound' : 'proposal:claim.unbound', values)];
}

/** Describes the autoscaler with the highest load, if any has a load. */
export function describeAutoscaling({ namespaces }: Application): string | undefined {
  const loaded = namespaces
    .flatMap(({ workloads }) => workloads)
    .filter(({ gauge }) => gauge?.ratio);
  return loaded.sort((a, b) => b.gauge!.ratio! - a.gauge!.ratio!).flatMap(autoscaling)[0];
}

/** Returns sentences about what an object does to others: it scales, configures, isolates or routes to them. */
export function describeRelations(key: string, { namespaces, calls }: Application): string[] {
  const workloads = namespaces.flatMap((one) => one.workloads);
  const called = namespaces
    .flatMap(({ services }) => services)
    .filter((one) => calls.some(({ from, service }) => from === key && service === one.key))
    .flatMap((service) => service.workloads);
  const routes = namespaces
    .flatMap(({ entrances }) => entrances)
    .find((one) => one.key === key)?.routes;
  return [
    ...workloads
      .filter((one) => one.gauge?.key === key || called.includes(one.key))
      .flatMap(autoscaling),
    ...workloads.flatMap((one) => usage(one, key)),
    ...isolation(workloads, key),
    ...namespaces
      .flatMap(({ services }) => services.filter((one) => one.key === key))
      .flatMap((one) => [...headless(one), ...nodePorts(one)]),
    ...namespaces
      .flatMap(({ shelf }) => shelf.filter((one) => one.key === key))
      .flatMap(claimState),
    ...(routes ?? []).map(({ host, path, service }) =>
      translate('proposal:route', {
        ...literals({ url: host + path || '/' }),
        service: nameObjects([service]),
      }),
    ),
  ];
}
