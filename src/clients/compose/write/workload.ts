import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import type { Made, Member, Project } from './Project.ts';

/** Returns the item that says when a service restarts. */
function restartItem(service: Item): Item | undefined {
  return service.get('restart') ?? service.get('deploy')?.get('restart_policy')?.get('condition');
}

/** Returns whether a service is meant to end: another waits for that, or nothing restarts or calls it. */
export function runsOnce({ members }: Project, { item, callers }: Member): boolean {
  const isAwaited = members.some((other) => {
    const needs = other.item.get('depends_on');
    return (
      needs?.isMap &&
      needs.get(item.key)?.get('condition')?.text() === 'service_completed_successfully'
    );
  });
  if (isAwaited || item.get('deploy')?.get('mode')?.text() === 'replicated-job') return true;
  const isCalled = callers.size > 0 || (item.get('ports') ?? item.get('expose')) !== undefined;
  return !isCalled && /^(?:no|none|false)$/.test(restartItem(item)?.text() ?? '');
}

/** Returns the Deployment, DaemonSet or Job of a service. */
export function workloadOf(project: Project, member: Member, pod: object): Made {
  const { item, name, uses } = member;
  const deploy = item.get('deploy');
  const restart = restartItem(item);
  const restarts = restart?.text() ?? '';
  const countAt = deploy?.get('replicas') ?? item.get('scale');
  const replicas = countAt?.count();
  const metadata = { name };
  const labels = { app: name };
  if (runsOnce(project, member)) {
    const spec = {
      restartPolicy: restarts.startsWith('on-failure') ? 'OnFailure' : 'Never',
      ...pod,
    };
    const template = { metadata: { labels }, spec };
    return {
      object: {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata,
        spec: { completions: replicas, parallelism: replicas, template },
      },
      purpose: {
        en: 'runs the container until it succeeds',
        ko: '컨테이너를 성공할 때까지 실행합니다',
      },
    };
  }
  if (restart && !/^(?:always|unless-stopped|any)$/.test(restarts))
    project.file.changed(restart, {
      en: `**${quoted(restarts)} is changed to Always:** Deployments and DaemonSets always restart their containers. For a task that runs once, use a Job.`,
      ko: `**${quoted(restarts)} 대신 항상 재시작합니다.** Deployment와 DaemonSet은 종료된 컨테이너를 항상 다시 시작합니다. 한 번만 실행할 작업에는 Job을 쓰세요.`,
    });
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
  if (deploy?.get('mode')?.text() === 'global' && !countAt)
    return {
      object: { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata, spec },
      purpose: {
        en: 'runs the container on every node',
        ko: '모든 노드에서 컨테이너를 실행합니다',
      },
    };
  // Two Pods must not write the same data during an update.
  const hasClaim = [...uses.keys()].some(({ object }) => object.kind === 'PersistentVolumeClaim');
  const strategy = hasClaim ? { type: 'Recreate' } : undefined;
  if (hasClaim && (replicas ?? 1) > 1)
    project.file.changed(countAt!, {
      en: '**The replicas share one claim,** so they must all run on the same node. To give each replica its own volume, use a StatefulSet.',
      ko: '**레플리카가 클레임 하나를 함께 쓰므로** 모두 같은 노드에서 실행되어야 합니다. 레플리카마다 볼륨을 두려면 StatefulSet을 쓰세요.',
    });
  return {
    object: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, strategy, ...spec },
    },
    purpose:
      (replicas ?? 1) === 1
        ? { en: 'keeps the container running', ko: '컨테이너를 계속 실행합니다' }
        : { en: `keeps ${replicas} Pods running`, ko: `Pod ${replicas}개를 계속 실행합니다` },
  };
}
