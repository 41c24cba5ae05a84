import type { StatefulSet } from '../../../engine/api/apps/statefulset/fields.ts';
import type { HorizontalPodAutoscaler } from '../../../engine/api/autoscaling/horizontalpodautoscaler/fields.ts';
import type { CronJob } from '../../../engine/api/batch/cronjob/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import { isPlayed } from '../../../engine/runtime/isPlayed.ts';
import type { AppPod, AppWorkload } from '../../../protocol/application.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectRow } from '../../rows/objectRow.ts';
import { podState } from '../../rows/podRow.ts';
import { calledAddresses } from './calledAddresses.ts';
import { gatesIn } from './gatesIn.ts';
import { gaugeOf } from './gaugeOf.ts';
import { nextRunOf } from './nextRunOf.ts';
import { podVersions } from './podVersions.ts';
import { usesOf } from './usesOf.ts';
import type { Workload } from '../../read/Workload.ts';
import { inOrder, labelTexts, named } from '../../read/Workload.ts';

/** Returns the claims that were made for a Pod: by its StatefulSet, or for ephemeral volumes. */
function claimsOf({ object, namespace }: Workload, { metadata, spec }: Pod): readonly string[] {
  const set = object.kind === 'StatefulSet' ? (object as StatefulSet) : undefined;
  return [
    ...(set?.spec?.volumeClaimTemplates ?? []).map((t) => `${t.metadata?.name}-${metadata?.name}`),
    ...(spec?.volumes ?? []).filter((v) => v.ephemeral).map((v) => `${metadata?.name}-${v.name}`),
  ].map((name) => `PersistentVolumeClaim/${namespace}/${name}`);
}

function podsOf(index: ClusterIndex, workload: Workload): readonly AppPod[] {
  const called = calledAddresses(index.internals?.calls);
  const versions = podVersions(index, workload);
  return workload.pods.map((stored: Stored, i) => {
    const pod = stored as Pod;
    const state = podState(pod);
    const ip = pod.status?.podIP;
    const isUnready = pod.status?.conditions?.some(
      (c) => c.type === 'Ready' && c.status !== 'True',
    );
    const isCutOff = state.class === 'good' && (isUnready === true || !index.isServing(stored));
    const isDeclared = (port: number): number =>
      Number(pod.spec?.containers?.some((c) => c.ports?.some((p) => p.containerPort === port)));
    return {
      ...named(stored),
      node: pod.spec?.nodeName ?? '',
      ...(ip && { ip }),
      ...(ip && called.includes(ip) && { address: ip }),
      status: state.status,
      class: isCutOff ? 'waiting' : state.class,
      restarts: (pod.status?.containerStatuses ?? []).reduce(
        (n, c) => n + (c.restartCount ?? 0),
        0,
      ),
      sockets: index
        .socketsOf(stored)
        .filter((socket) => socket.isOpen)
        .map(({ port, loopback }) => ({ port, loopback }))
        // A tile shows the first, which should be one that the manifest names.
        .sort((a, b) => isDeclared(b.port) - isDeclared(a.port)),
      ...versions[i]!,
      claims: claimsOf(workload, pod),
    };
  });
}

function countsOf({ object }: Workload, pods: readonly AppPod[]) {
  const { kind = '', spec } = object;
  const row = objectRow(object);
  const schedule = kind === 'CronJob' ? row.detail : '';
  const ready = pods.filter((p) => p.class === 'good').length;
  if (row.job && spec) return { wanted: row.wanted, ready: row.ready, schedule, job: row.job };
  if (kind === 'CronJob' || !WORKLOAD_RESOURCES.has(kind) || !spec) {
    const active = pods.filter((p) => p.class !== 'finished' && p.class !== 'leaving');
    return { wanted: active.length, ready, schedule };
  }
  const { replicas = row.wanted } = spec as { readonly replicas?: number };
  return { wanted: replicas, ready, schedule };
}

/** Returns the controller of a workload, or else its first owner. A static Pod's Node is none. */
function ownerOf({ metadata }: Stored) {
  const owners = metadata?.ownerReferences?.filter(({ kind }) => kind !== 'Node');
  return owners?.find(({ controller }) => controller) ?? owners?.[0];
}

/** Returns the cards of a Namespace. `all` has the workloads of every Namespace that was read. */
export function workloadFacts(
  index: ClusterIndex,
  namespace: string,
  all: readonly Workload[],
): readonly AppWorkload[] {
  const { objects } = index;
  const gatesOf = gatesIn(objects, namespace, all);
  const scalers = inOrder<HorizontalPodAutoscaler>(objects, namespace, 'horizontalpodautoscalers');
  const own = all.filter((w) => w.namespace === namespace);
  return own.map((workload) => {
    const { object, template, key } = workload;
    const pods = podsOf(index, workload);
    const [first] = template.spec?.containers ?? [];
    const built = index.internals?.images.builtOf(first?.image ?? '', pods[0]?.node);
    const nextRun = object.kind === 'CronJob' && nextRunOf(object as CronJob, index.source.now);
    const scaler = scalers.find(({ spec }) => {
      const { kind, name } = spec?.scaleTargetRef ?? {};
      return `${kind}/${namespace}/${name}` === key;
    });
    const owner = ownerOf(object);
    return {
      ...named(object),
      kind: object.kind ?? '',
      ...(owner && { owner: `${owner.kind} ${owner.name}` }),
      image: first?.image ?? '',
      ...(first && isPlayed(first, template, built) && { isPlayed: true }),
      labels: labelTexts(template.metadata?.labels),
      ...countsOf(workload, pods),
      ...(nextRun && { nextRun }),
      pods,
      uses: usesOf(template.spec ?? {}, namespace),
      ...(scaler && { gauge: gaugeOf(scaler) }),
      ...gatesOf(workload),
    };
  });
}
