import { beforeAll, describe, expect, it } from 'vitest';
import { drawAll, ROOMS } from '../tooling/testing/diagramFaults.ts';
import { DiagnosisLab } from '../tooling/testing/DiagnosisLab.ts';
import { applicationAnswer } from './answers/application/applicationAnswer.ts';
import { sourceOf } from './simulated/sourceOf.ts';

/** A loop or an array of this length would not end, or would exceed the heap. */
const N = 2 ** 31 - 1;
const PROBE = `{exec: {command: ["true"]}, periodSeconds: ${N}, timeoutSeconds: ${N}, failureThreshold: ${N}}`;
const SPREAD = `[{maxSkew: ${N}, minDomains: ${N}, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]`;

const template = (more = ''): string =>
  `template: {metadata: {labels: {app: a}}, spec: {terminationGracePeriodSeconds: ${N}, topologySpreadConstraints: ${SPREAD}, containers: [{name: c, image: nginx, livenessProbe: ${PROBE}}], ${more}}}`;
const SET = `selector: {matchLabels: {app: a}}, minReadySeconds: 0, ${template()}`;
const JOB = `backoffLimit: ${N}, activeDeadlineSeconds: ${N}, ttlSecondsAfterFinished: ${N}, ${template('restartPolicy: Never')}`;
const HISTORY = `revisionHistoryLimit: ${N}`;

/** The namespace, the kind, its spec, and the Pods that exist under a quota of two. */
const CASES = [
  [
    'deployment',
    'apps/v1 Deployment',
    `replicas: ${N}, ${HISTORY}, progressDeadlineSeconds: ${N}, strategy: {rollingUpdate: {maxSurge: ${N}, maxUnavailable: ${N}}}, ${SET}`,
    2,
  ],
  ['replicaset', 'apps/v1 ReplicaSet', `replicas: ${N}, ${SET}`, 2],
  [
    'controller',
    'v1 ReplicationController',
    `replicas: ${N}, minReadySeconds: ${N}, ${template()}`,
    2,
  ],
  [
    'ordered',
    'apps/v1 StatefulSet',
    `replicas: ${N}, ${HISTORY}, ordinals: {start: 100000000}, ${SET}`,
    2,
  ],
  [
    'parallel',
    'apps/v1 StatefulSet',
    `replicas: ${N}, podManagementPolicy: Parallel, updateStrategy: {rollingUpdate: {partition: ${N}}}, ${SET}`,
    2,
  ],
  [
    'daemonset',
    'apps/v1 DaemonSet',
    `${HISTORY}, updateStrategy: {rollingUpdate: {maxSurge: ${N}, maxUnavailable: 0}}, ${SET}`,
    2,
  ],
  ['job', 'batch/v1 Job', `completions: ${N}, parallelism: ${N}, ${JOB}`, 2],
  [
    'indexed',
    'batch/v1 Job',
    `completionMode: Indexed, completions: ${N}, parallelism: 100000, successPolicy: {rules: [{succeededIndexes: 0-${N - 1}}]}, ${JOB}`,
    2,
  ],
  [
    'cronjob',
    'batch/v1 CronJob',
    `schedule: "@yearly", startingDeadlineSeconds: ${N}, successfulJobsHistoryLimit: ${N}, failedJobsHistoryLimit: ${N}, jobTemplate: {spec: {${JOB}}}`,
    0,
  ],
  [
    'deployment',
    'autoscaling/v2 HorizontalPodAutoscaler',
    `minReplicas: ${N}, maxReplicas: ${N}, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}`,
    2,
  ],
  ['ordered', 'policy/v1 PodDisruptionBudget', `maxUnavailable: ${N}, selector: {}`, 2],
  [
    'ordered',
    'networking.k8s.io/v1 NetworkPolicy',
    'podSelector: {}, ingress: [{ports: [{port: 1, endPort: 65535}]}]',
    2,
  ],
] as const;

describe('[CN1] the largest number in every count', () => {
  const lab = new DiagnosisLab();
  const namespaces = [...new Set(CASES.map(([namespace]) => namespace))];

  beforeAll(async () => {
    for (const n of namespaces) {
      await lab.type(`kubectl create ns ${n}; kubectl -n ${n} create quota q --hard=pods=2`);
    }
    await lab.run(1, 1);
    for (const [namespace, type, spec] of CASES) {
      const [apiVersion, kind] = type.split(' ');
      await lab.apply(
        `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: a, namespace: ${namespace}}, spec: {${spec}}}`,
      );
    }
    await lab.run(12, 6);
    await lab.type(
      'kubectl -n deployment rollout restart deploy a; kubectl -n parallel rollout restart sts a',
    );
    await lab.run(2, 2);
  }, 120_000);

  it.each(CASES)('%s: %s is synced and described', async (namespace, type, _, pods) => {
    const names = await lab.type(`kubectl -n ${namespace} get pods -o name`);
    expect(names.match(/^pod\//gm) ?? []).toHaveLength(pods);
    expect(await lab.type(`kubectl -n ${namespace} describe ${type.split(' ')[1]} a`)).toMatch(
      /^Name: +a$/m,
    );
  });

  it('is diagnosed and drawn', () => {
    expect(lab.driver.run.cluster.sim.faults).toEqual([]);
    expect(lab.ids()).toContain('quota-exceeded');
    const { facts } = applicationAnswer(sourceOf(lab.driver.run.cluster), { open: namespaces });
    const drawn = Object.values(ROOMS).flatMap((room) =>
      drawAll(facts!, { ...room, language: 'en' }),
    );
    expect(JSON.stringify(drawn)).toContain(`StatefulSet a, 2 of ${N} ready`);
  });
});
