import type { CronJob } from '../../../engine/api/batch/cronjob/fields.ts';
import type { Job } from '../../../engine/api/batch/job/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { ObjectMeta } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Application, AppWorkload } from '../../../protocol/application.ts';
import type { StandingRule } from '../../../protocol/effects.ts';
import type { EndlessLoad } from '../../../protocol/load.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { isAbout } from '../../base/stores/problemKey.ts';

/** What the page's rows do not tell about a cluster. The maps are by key. */
export interface Details {
  readonly application: Application;
  readonly standing: readonly StandingRule[];
  readonly problems: readonly Finding[];
  readonly load: EndlessLoad | undefined;
  readonly pods: ReadonlyMap<string, Pod>;
  readonly jobs: ReadonlyMap<string, Job>;
  readonly cronJobs: ReadonlyMap<string, CronJob>;
  readonly nodes: ReadonlyMap<string, { readonly metadata?: ObjectMeta }>;
}

async function readKind<Stored>(kind: string, order: SendOrder) {
  const { objects } = await order({ ask: 'inventory', kinds: readCluster().large ? [] : [kind] });
  return new Map(
    objects.map((one) => {
      const { namespace, name } = one.metadata ?? {};
      return [[kind, namespace, name].filter(Boolean).join('/'), one as Stored];
    }),
  );
}

/** Reads the details at this moment. */
export async function readDetails(
  order: SendOrder,
  problems: readonly Finding[],
): Promise<Details> {
  const [{ facts }, { standing }, { load }, pods, jobs, cronJobs, nodes] = await Promise.all([
    order({ ask: 'application', open: [], known: 0 }),
    order({ ask: 'rulesInForce' }),
    order({ ask: 'load' }),
    readKind<Pod>('Pod', order),
    readKind<Job>('Job', order),
    readKind<CronJob>('CronJob', order),
    readKind<{ metadata?: ObjectMeta }>('Node', order),
  ]);
  const application = facts ?? { namespaces: [], calls: [] };
  return { application, standing, problems, load, pods, jobs, cronJobs, nodes };
}

/** Returns the workload that has a key, or that has a Pod with it. */
export function workloadIn({ namespaces }: Application, key: string): AppWorkload | undefined {
  return namespaces
    .flatMap(({ workloads }) => workloads)
    .find((one) => one.key === key || one.pods.some((pod) => pod.key === key));
}

/** Returns the Pod with a key, or else a Pod of that workload's newest template. */
export function podOf(key: string, { application, pods }: Details): Pod | undefined {
  const newest = workloadIn(application, key)?.pods.findLast(({ updated }) => updated);
  return pods.get(key) ?? (newest && pods.get(newest.key));
}

/** Returns whether a Pod's Ready condition is true. */
export function isReady({ status }: Pod): boolean {
  return status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') ?? false;
}

/** Returns the first problem of any of some objects. */
export function problemOf(keys: readonly string[], { problems }: Details): Finding | undefined {
  return problems.find((one) => keys.some((key) => isAbout(one, key) || one.other === key));
}
