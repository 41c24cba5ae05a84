import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { aged, condition, object } from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import {
  backingOff,
  CONTAINER,
  containerEvent,
  failed,
  notModelled,
  SPEC,
  terminated,
  unready,
  waiting,
  workload,
} from '../../../../tooling/testing/diagnosis/workloads.ts';

const ending = (state: object, shape: Shape = {}, restarts = 2) =>
  workload({ pods: [unready(backingOff(state, restarts))], ...shape });
const initFailing = (restarts: number) =>
  workload({
    spec: { initContainers: [{ name: 'setup' }] },
    pods: [
      unready({ name: 'setup', ...backingOff(terminated(3), restarts) }, 'initContainerStatuses'),
    ],
  });
const WEB = { object: 'Deployment/web', pods: 'web-0' };
const BARE = { object: 'Pod/web', pods: 'web' };
const CALLS = ['calls Deployment/web'];
const LOGS = 'Logs: logs Pod/web-0 app';
const OOM = terminated(137, 'OOMKilled');
const limited = (memory: string) => ({ resources: { limits: { memory } } });
const NO_LIMIT = { says: 'app was killed when its node ran out of memory.', fix: undefined };

describeRule('out-of-memory', {
  usual: {
    ...WEB,
    field: `${CONTAINER}.resources.limits.memory`,
    says: 'app exceeded its memory limit of 64Mi and was killed.',
    fix: 'Go to the limit: line',
  },
  reports: {
    'the limit of the container': [
      ending(OOM, { container: limited('64Mi'), spec: limited('1Gi') }),
    ],
    'the limit of the Pod': [
      ending(OOM, { spec: limited('64Mi') }),
      { field: `${SPEC}.resources.limits.memory` },
    ],
    'a container without a limit': [ending(OOM), NO_LIMIT],
    'a bare Pod that has failed': [
      workload({ kind: 'Pod', pods: [failed(OOM)] }),
      { ...BARE, ...NO_LIMIT, field: 'spec.containers[0].resources.limits.memory' },
    ],
    'a bare Pod that restarts, once': [
      workload({ kind: 'Pod', pods: [unready({ state: OOM })] }),
      { ...BARE, ...NO_LIMIT, field: 'spec.containers[0].resources.limits.memory' },
    ],
  },
  ignores: {
    'another cause': ending(terminated(137)),
    'a bare Pod that has failed otherwise': workload({
      kind: 'Pod',
      pods: [failed(terminated(1))],
    }),
    'a Job, which tries again': workload({ kind: 'Job', pods: [failed(OOM)] }),
  },
});

const PROBE = { httpGet: { path: '/healthz', port: 80 } };
const killedBy = (type: string) => [
  ending(terminated(137), { container: { [`${type}Probe`]: PROBE } }),
  containerEvent('Killing', `Container app failed ${type} probe`),
  containerEvent('Unhealthy', `${type} probe failed: statuscode: 404`),
];

for (const [id, type, otherType] of [
  ['liveness-restarts', 'liveness', 'startup'],
  ['startup-probe-restarts', 'startup', 'liveness'],
] as const) {
  describeRule(id, {
    usual: {
      ...WEB,
      field: `${CONTAINER}.${type}Probe`,
      says: `The ${type} probe failed 3 times, so the kubelet restarted app: GET /healthz returns 404.`,
      fix: 'Go to the probe: line',
      failedProbes: 3,
    },
    reports: { 'a restart for this probe': [killedBy(type)] },
    ignores: {
      'a restart for the other probe': killedBy(otherType),
      'a crash': ending(terminated(1), { container: { [`${type}Probe`]: PROBE } }),
    },
  });
}

describeRule('init-container-fails', {
  usual: {
    ...WEB,
    field: `${SPEC}.initContainers[0].command`,
    says: 'The init container setup keeps failing with exit code 3, so web cannot start.',
    fix: 'Logs: logs Pod/web-0 setup',
    dependsOn: CALLS,
  },
  reports: { 'the second failure': [initFailing(1)] },
  ignores: { 'the first failure': initFailing(0), 'another container': ending(terminated(1)) },
});

const POSTGRES = {
  image: 'postgres',
  volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
};

describeRule('container-crashes', {
  usual: {
    ...WEB,
    field: `${CONTAINER}.image`,
    says: 'A Pod of web keeps crashing (exit code 1, 2 restarts).',
    fix: LOGS,
    dependsOn: CALLS,
  },
  reports: {
    'the second crash': [
      ending(terminated(1), {}, 1),
      { says: 'A Pod of web keeps crashing (exit code 1, 1 restart).', korean: '비정상 종료' },
    ],
    'the command': [
      ending(terminated(1), { container: { command: ['sh'], args: ['run'] } }),
      { field: `${CONTAINER}.command` },
    ],
    'the old volume path of PostgreSQL': [
      ending(terminated(1), { container: POSTGRES }),
      {
        field: `${CONTAINER}.volumeMounts[0].mountPath`,
        says: 'A Pod of web keeps crashing (exit code 1, 2 restarts): PostgreSQL 18 and later reject the old volume path. Mount the volume at /var/lib/postgresql.',
        fix: 'Change the path: set "/var/lib/postgresql"',
      },
    ],
    'that path with PGDATA': [
      ending(terminated(1), { container: { ...POSTGRES, env: [{ name: 'PGDATA', value: '/a' }] } }),
    ],
    'that path with an earlier version': [
      ending(terminated(1), { container: { ...POSTGRES, image: 'postgres:17' } }),
    ],
    "a command in place of a database's entry point": [
      ending(terminated(1), { container: { image: 'mysql', command: ['mysqld'] } }),
      {
        field: `${CONTAINER}.command`,
        says: "A Pod of web keeps crashing (exit code 1, 2 restarts): its command skips the database's setup script. Pass only the server's options, in args.",
      },
    ],
    'the arguments': [
      ending(terminated(1), { container: { args: ['run'] } }),
      { field: `${CONTAINER}.args` },
    ],
    'a program that ends, whatever its calls do': [
      ending(terminated(0)),
      {
        says: 'A Pod of web keeps exiting (exit code 0, 2 restarts).',
        dependsOn: undefined,
        korean: '끝납니다',
      },
    ],
    'one of several containers': [
      ending(terminated(1), { others: [{ name: 'logs' }] }),
      { says: 'The container app of web keeps crashing (exit code 1, 2 restarts).' },
    ],
    'a bare Pod': [
      ending(terminated(1), { kind: 'Pod' }),
      {
        ...BARE,
        field: 'spec.containers[0].image',
        says: 'web keeps crashing (exit code 1, 2 restarts).',
        fix: 'Logs: logs Pod/web app',
        dependsOn: ['calls Pod/web'],
      },
    ],
  },
  ignores: {
    'the first crash': ending(terminated(1), {}, 0),
    'an init container': initFailing(2),
    'a Job': ending(terminated(1), { kind: 'Job' }),
    'a program that is not modelled': [ending(terminated(1)), notModelled()],
  },
});

const EVICTED = failed({}, { reason: 'Evicted' });
const THRICE = [EVICTED, EVICTED, EVICTED];
const EXITED = failed(terminated(2));
const STARTING = { status: { phase: 'Pending', podIP: null } };
const barePod = (pod: object, patch: object = {}) => workload({ kind: 'Pod', pods: [pod], patch });
const REPLACED = {
  object: 'Deployment/web',
  field: SPEC,
  says: 'The kubelet terminated the Pods of web: Evicted.',
  fix: 'Show the Pod: inspect Pod/web-0',
  pods: 'web-0 web-1 web-2',
  korean: 'web의 Pod를',
};

describeRule('pod-failed', {
  usual: {
    ...BARE,
    field: 'spec.containers[0].command',
    says: 'web failed with exit code 2 and will not be restarted.',
    fix: 'Logs: logs Pod/web app',
  },
  reports: {
    'an exit code': [barePod(EXITED)],
    'the container that has failed': [
      workload({
        kind: 'Pod',
        others: [{ name: 'logs' }],
        pods: [
          failed(
            {},
            {
              containerStatuses: [
                { name: 'app', state: terminated(0) },
                { name: 'logs', state: terminated(2) },
              ],
            },
          ),
        ],
      }),
      { field: 'spec.containers[1].command', fix: 'Logs: logs Pod/web logs' },
    ],
    'the reason of the kubelet': [
      barePod(EVICTED),
      {
        field: 'spec',
        says: 'The kubelet terminated web: Evicted.',
        fix: 'Show the Pod: inspect Pod/web',
        korean: 'web을 종료',
      },
    ],
    'the third Pod of a workload': [workload({ pods: THRICE }), REPLACED],
    'the third Pod while the next one starts': [
      workload({ pods: [...THRICE, STARTING], patch: { spec: { replicas: 1 } } }),
      REPLACED,
    ],
    'the third Pod while one starts and one is lacking': [
      workload({ pods: [...THRICE, STARTING], patch: { spec: { replicas: 2 } } }),
      REPLACED,
    ],
  },
  ignores: {
    'a running Pod': barePod({}),
    'two Pods of a workload': workload({ pods: [EVICTED, EVICTED] }),
    'a workload with a working replacement': workload({ pods: [...THRICE, STARTING, {}] }),
    'a workload without replicas': workload({ pods: THRICE, patch: { spec: { replicas: 0 } } }),
    'a Job': workload({ kind: 'Job', pods: THRICE }),
    'a Pod without an exit code': barePod(failed({})),
    'a Pod of kubectl run': barePod(EXITED, {
      metadata: { managedFields: [{ manager: 'kubectl-run' }] },
    }),
    'a lack of memory': barePod(failed(OOM)),
    'a program that is not modelled': [barePod(EXITED), notModelled('web')],
  },
});

const gaveUp = (reason = 'BackoffLimitExceeded') => condition('Failed', 'True', { reason });
const job = (pods: object[], reason?: string, shape: Shape = {}) =>
  workload({ kind: 'Job', pods, patch: gaveUp(reason), others: [{ name: 'logs' }], ...shape });
const cronJob = (otherRun: object, seconds: number, patch: object = {}) => [
  workload({ kind: 'CronJob', pods: [EXITED], maker: { ...gaveUp(), ...aged(60) }, patch }),
  object(
    'Job',
    'web-other',
    { metadata: { ownerReferences: [{ kind: 'CronJob', uid: 'CronJob/web', controller: true }] } },
    otherRun,
    aged(seconds),
  ),
];
const COMPLETE = condition('Complete', 'True');
const LAST_JOB = {
  object: 'CronJob/web',
  field: `spec.jobTemplate.${CONTAINER}.command`,
  says: 'The last Job of web has failed: exit code 2.',
  identity: 'CronJob/web',
  dependsOn: ['calls CronJob/web'],
};

describeRule('job-failed', {
  usual: {
    object: 'Job/web',
    field: `${CONTAINER}.command`,
    says: 'The Job web has failed: exit code 2.',
    fix: LOGS,
    pods: 'web-0',
    identity: 'Job/web',
    dependsOn: ['calls Job/web'],
  },
  reports: {
    'the exit code of a failed Pod': [job([EXITED, { status: { phase: 'Succeeded' } }])],
    'the Pod that has an exit code': [
      job([EVICTED, failed({ terminated: { exitCode: 2 } })]),
      { pods: 'web-0 web-1', fix: 'Logs: logs Pod/web-1 app' },
    ],
    'a lack of memory': [job([failed(OOM)]), { says: 'The Job web has failed: OOMKilled.' }],
    'the reason of a Job whose Pods are gone': [
      job([]),
      {
        field: `${SPEC}.containers[1].command`,
        says: 'The Job web has failed: BackoffLimitExceeded.',
        fix: undefined,
        pods: undefined,
      },
    ],
    'a deadline': [
      job([EXITED], 'DeadlineExceeded'),
      {
        field: 'spec.activeDeadlineSeconds',
        says: 'The Job web has failed: DeadlineExceeded.',
        fix: undefined,
      },
    ],
    'a failure after a success': [cronJob(COMPLETE, 61), LAST_JOB],
    'a failure while the next Job runs': [cronJob({}, 59), LAST_JOB],
    'the only container of a Job whose Pods are gone': [
      job([], undefined, { others: [] }),
      { says: 'The Job web has failed: BackoffLimitExceeded.', fix: undefined, pods: undefined },
    ],
  },
  ignores: {
    'a Job that tries again': workload({ kind: 'Job', pods: [EXITED] }),
    'a success after a failure': cronJob(COMPLETE, 59),
    'a suspended CronJob': cronJob({}, 59, { spec: { suspend: true } }),
    'a program that is not modelled': [job([EXITED, EXITED]), notModelled()],
    'the condition on another kind': workload({ kind: 'StatefulSet', patch: gaveUp() }),
  },
});

const probed = (shape: Shape = {}, message = 'statuscode: 404') => [
  workload({ container: { readinessProbe: PROBE }, pods: [unready()], ...shape }),
  containerEvent('Unhealthy', `Readiness probe failed: ${message}`),
];

describeRule('readiness-fails', {
  usual: {
    ...WEB,
    field: `${CONTAINER}.readinessProbe`,
    says: 'The probe GET /healthz returns 404, and unready Pods get no new connections.',
    fix: 'Go to the probe: line',
    tone: 'amber',
  },
  reports: {
    'a failing probe': [probed()],
    'a server error, which may follow from a call': [
      probed({}, 'statuscode: 503'),
      {
        says: 'The probe GET /healthz returns 503, and unready Pods get no new connections.',
        dependsOn: CALLS,
      },
    ],
    'a rollout without a ready old Pod': [probed({ oldPods: [unready()] })],
  },
  ignores: {
    'a ready Pod': probed({ pods: [{}] }),
    'a rollout while an old Pod serves': probed({ oldPods: [unready(), {}] }),
  },
});

const late = (shape: Shape, reason = 'ProgressDeadlineExceeded') =>
  workload({ patch: condition('Progressing', 'False', { reason }), ...shape });
const behindOld = (pod: object, shape: Shape = {}) =>
  workload({ kind: 'StatefulSet', pods: [], oldPods: [pod], ...shape });
const SHOW = 'Show the Pod: inspect Pod/web-0';
const LATE = { field: 'spec.template', dependsOn: ['Deployment/web', ...CALLS] };
const OLD_POD = {
  object: 'StatefulSet/web',
  field: 'spec.template',
  says: 'The rollout is waiting for the old Pod web-old-0, which is not ready. Delete that Pod.',
  fix: 'Show the Pod: inspect Pod/web-old-0',
  pods: 'web-old-0',
  identity: undefined,
};
const BACKING_OFF = waiting('CrashLoopBackOff');

describeRule('rollout-stuck', {
  usual: {
    ...WEB,
    field: `${CONTAINER}.readinessProbe`,
    says: 'The new Pod is not ready: GET /healthz returns 404. 1 old Pod is still serving.',
    fix: 'Roll back: rollBack Deployment/web',
    tone: 'amber',
    identity: 'Deployment/web',
  },
  reports: {
    'a failing probe while an old Pod serves': [probed({ oldPods: [{}, unready()] })],
    'the number of old Pods': [
      probed({ oldPods: [{}, {}] }),
      { says: 'The new Pod is not ready: GET /healthz returns 404. 2 old Pods are still serving.' },
    ],
    'no rollback for a StatefulSet': [
      probed({ kind: 'StatefulSet', oldPods: [{}] }),
      { object: 'StatefulSet/web', identity: 'StatefulSet/web', fix: SHOW },
    ],
    'a passed deadline': [
      late({ pods: [unready(), {}], oldPods: [{}] }),
      { ...LATE, says: 'The new Pod is not ready. 1 old Pod is still serving.' },
    ],
    'a passed deadline without old Pods': [
      late({ pods: [unready()] }),
      {
        ...LATE,
        says: 'The new Pod is not ready.',
        fix: SHOW,
        korean: '새 Pod가 준비되지 않습니다.',
      },
    ],
    'an old Pod of a StatefulSet in a back-off': [behindOld(BACKING_OFF), OLD_POD],
    'an old Pod that cannot pull its image': [behindOld(waiting('ErrImagePull')), OLD_POD],
    'an old Pod that has restarted twice': [behindOld(unready({ restartCount: 2 })), OLD_POD],
  },
  ignores: {
    'a failing probe without old Pods': probed(),
    'a deadline that passed before the Pod was created': late({
      patch: condition('Progressing', 'False', {
        reason: 'ProgressDeadlineExceeded',
        lastUpdateTime: '2000-01-01T00:00:00Z',
      }),
      pods: [unready()],
    }),
    'a new Pod that is starting': workload({ pods: [unready()], oldPods: [{}] }),
    'another reason for no progress': late({ pods: [unready()] }, 'ReplicaSetCreateError'),
    'a passed deadline when all Pods are ready': late({}),
    'a passed deadline of a program that is not modelled': [
      late({ pods: [unready()] }),
      notModelled(),
    ],
    'a broken old Pod of a Deployment': behindOld(BACKING_OFF, { kind: 'Deployment' }),
    'a broken old Pod with the policy Parallel': behindOld(BACKING_OFF, {
      patch: { spec: { podManagementPolicy: 'Parallel' } },
    }),
    'an old Pod that is being created': behindOld(waiting('ContainerCreating')),
    'an old Pod that has restarted once': behindOld(unready({ restartCount: 1 })),
    'an old Pod that has recovered': behindOld(unready({ restartCount: 2, ready: true })),
  },
});
