import { beforeAll, describe, expect, it } from 'vitest';
import { plainText } from '../../../protocol/markup.ts';
import {
  claim,
  pod,
  storageClass,
  StorageLab,
  volume,
} from '../../../tooling/testing/StorageLab.ts';

const HOME = '/var/lib/postgresql';
const PGDATA = `${HOME}/data`;
const MYSQL = 'mysql:8.0 /var/lib/mysql';
const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }));

interface Options {
  readonly storageClassName?: string;
  readonly replicas?: number;
  readonly container?: object;
  readonly spec?: object;
}

/** Returns a Deployment with a claim and a Service. `line` is `IMAGE [MOUNT_PATH [SUB_PATH]]`. */
function database(name: string, line: string, options: Options = {}): readonly object[] {
  const { storageClassName, replicas, container, spec } = options;
  const [image, mountPath, subPath] = line.split(' ');
  const volumeMounts = mountPath ? [{ name: 'disk', mountPath, subPath }] : [];
  const containers = [{ name: 'main', image, env, volumeMounts, ...container }];
  const [metadata, labels] = [{ name }, { app: name }];
  const template = {
    metadata: { labels },
    spec: pod(name, { disk: name }, { containers, ...spec }).spec,
  };
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { selector: labels, ports: [{ port: 3306 }] },
  };
  return [
    claim(name, { storageClassName }),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    ...(line.startsWith('mysql') ? [service] : []),
  ];
}

const CLASSES = [
  storageClass('ebs', 'ebs.csi.aws.com'),
  storageClass('xfs', 'ebs.csi.aws.com', { parameters: { 'csi.storage.k8s.io/fstype': 'xfs' } }),
  storageClass('efs', 'efs.csi.aws.com'),
  storageClass('azure', 'file.csi.azure.com', { mountOptions: ['nobrl'] }),
  storageClass('other', 'driver.longhorn.io'),
];
const EBS = { storageClassName: 'ebs' };

const problemsIn = (lab: StorageLab) =>
  lab
    .findings()
    .map((f) => `${f.at.split('/')[2]} ${f.id}`)
    .sort();
const problemOf = (lab: StorageLab, name: string) =>
  lab.findings().find((f) => f.at.endsWith(`/${name}`))!;
const sentenceOf = (lab: StorageLab, name: string) => plainText(problemOf(lab, name).says.en);

describe('[KU182] the volume of a database', () => {
  const lab = new StorageLab();
  const term = {
    matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['worker-2'] }],
  };
  const initContainers = [
    { name: 'clean', image: 'team/clean', volumeMounts: [{ name: 'disk', mountPath: '/d' }] },
  ];

  beforeAll(() =>
    lab.create(
      [
        CLASSES,
        database('parent', `postgres:16 ${HOME}`),
        database('mongo', 'mongo:7 /data'),
        database('newest', `postgres:18 ${HOME}`, EBS),
        database('digest', `postgres@sha256:${'ab'.repeat(32)} ${HOME}`),
        database('moved', `postgres:16 ${HOME}`, {
          container: { env: [...env, { name: 'PGDATA', value: `${HOME}/own` }] },
        }),
        database('idle', 'mysql:8.0', { replicas: 2 }),
        database('forgotten', 'mysql:8.0', { spec: { volumes: [] } }),
        database('cache', 'redis:7', { spec: { volumes: [] } }).slice(1),
        database('root', `postgres:16 ${PGDATA}`, EBS),
        database('old', 'mysql:5.7 /var/lib/mysql', EBS),
        database('ignoring', 'mysql:5.7 /var/lib/mysql', {
          ...EBS,
          container: { args: ['--ignore-db-dir', 'lost+found'] },
        }),
        database('recent', MYSQL, EBS),
        database('below', `postgres:16 ${PGDATA} data`, EBS),
        database('cleaned', `postgres:16 ${PGDATA}`, { ...EBS, spec: { initContainers } }),
        database('xfs', `postgres:16 ${PGDATA}`, { storageClassName: 'xfs' }),
        ...['efs', 'azure', 'other'].flatMap((storageClassName) => [
          database(`jenkins-${storageClassName}`, 'jenkins/jenkins:lts /var/jenkins_home', {
            storageClassName,
          }),
          database(`user-${storageClassName}`, `postgres:16 ${PGDATA}`, {
            storageClassName,
            spec: { securityContext: { runAsUser: 999 } },
          }),
        ]),
        volume('local', {
          storageClassName: 'local',
          local: { path: '/mnt/none' },
          nodeAffinity: { required: { nodeSelectorTerms: [term] } },
        }),
        database('local', 'redis:7 /data', { storageClassName: 'local' }),
      ].flat(),
      90,
    ),
  );

  it('reports only what would really fail or lose data', async () => {
    expect(problemsIn(lab)).toEqual([
      'forgotten data-outside-claim',
      'idle data-outside-claim',
      'local volume-cannot-mount',
      'mongo data-outside-claim',
      'old container-crashes',
      'parent data-outside-claim',
      'root container-crashes',
    ]);
    expect(await lab.type('kubectl get deployments | grep 0/ | cut -d" " -f1')).toBe(
      'local\nold\nroot\n',
    );
  });

  it.each([
    ['parent', `the image's own volume covers ${PGDATA}.`],
    ['idle', 'does not mount the claim idle. Each replica has its own data'],
    ['root', 'lost+found'],
    ['local', 'cannot be mounted on worker-2: path "/mnt/none"'],
  ])('names the cause of %s', (name, words) => {
    expect(sentenceOf(lab, name)).toContain(words);
  });

  it('offers a mount that also works on a disk', () => {
    expect(problemOf(lab, 'parent').remedy).toMatchObject({
      edits: [{ value: PGDATA }, { value: 'data' }],
    });
  });

  it('loses only the files in the volume of the image', async () => {
    const inBoth = (script: string) =>
      lab.type(`for d in parent newest; do kubectl exec deploy/$d -- sh -c '${script}'; done`);
    await inBoth(`touch $PGDATA/mark ${HOME}/mark; rm -rf ${HOME}/lost+found`);
    await lab.type('kubectl delete pod -l "app in (parent,newest)"; sleep 40');
    expect(await inBoth(`find ${HOME} -name mark -o -name lost+found | sort`)).toBe(
      `${HOME}/mark\n${HOME}/18/docker/mark\n${HOME}/mark\n`,
    );
    expect(await lab.type('kubectl logs deploy/parent')).toContain('init process complete');
  });
});

describe('[KU183] the lock on a data directory', () => {
  const probe = { tcpSocket: { port: 3306 } };

  it('keeps a second server out where the real one is', async () => {
    const lab = new StorageLab();
    const two = { replicas: 2 };
    const apart = (storageClassName: string, hostPort: number) => ({
      ...two,
      storageClassName,
      container: { ports: [{ containerPort: 3306, hostPort }] },
    });
    await lab.create(
      [
        CLASSES,
        database('mysql', MYSQL, two),
        database('probed', MYSQL, { ...two, container: { livenessProbe: probe } }),
        database('maria', 'mariadb:11 /var/lib/mysql', two),
        database('mongo', 'mongo:7 /data/db', two),
        database('click', 'clickhouse:25 /var/lib/clickhouse', two),
        database('search', 'elasticsearch:8.15.0 /usr/share/elasticsearch/data', two),
        database('metrics', 'prom/prometheus /prometheus', two),
        database('postgres', `postgres:16 ${PGDATA}`, two),
        database('redis', 'redis:7 /data', two),
        database('efs', MYSQL, apart('efs', 1001)),
        database('azure', MYSQL, apart('azure', 1002)),
        database('other', MYSQL, apart('other', 1003)),
      ].flat(),
      60,
    );
    const locked = 'click efs maria metrics mongo mysql probed search'
      .split(' ')
      .map((name) => `${name} data-locked`);
    expect(problemsIn(lab)).toEqual(locked);
    await lab.run(90, 90);
    expect(problemsIn(lab)).toEqual(locked);
    const pods = await lab.type('kubectl get pods -l app=mysql');
    const [holder, other] = [/(\S+) +1\/1 +Running +0 /, /(\S+) .* 1 \(/].map(
      (line) => line.exec(pods)![1],
    );
    expect(sentenceOf(lab, 'mysql')).toContain(`the Pod ${holder} has locked /var/lib/mysql`);
    expect(problemOf(lab, 'mysql').field).toEqual(['spec', 'replicas']);
    expect(await lab.type(`kubectl logs ${other} --previous`)).toContain(
      'Unable to lock ./ibdata1',
    );
  });

  it('stops a rolling update only if that waits for a readiness probe', async () => {
    const lab = new StorageLab();
    await lab.create(
      [
        database('plain', MYSQL),
        database('mongo', 'mongo:7 /data/db'),
        database('probed', MYSQL, { container: { readinessProbe: probe } }),
      ].flat(),
      30,
    );
    await lab.type('kubectl rollout restart deployment');
    await lab.run(60, 1);
    expect(new Set(lab.seen.flat().map((f) => `${f.at} ${f.id}`))).toEqual(
      new Set(['Deployment/default/probed data-locked']),
    );
    expect(await lab.type('kubectl logs deploy/plain')).toMatch(
      /Unable to lock.*ready for connections/s,
    );
    expect(problemOf(lab, 'probed').remedy).toMatchObject({
      edits: [{ value: { type: 'Recreate' } }],
    });
    await lab.type(
      `kubectl patch deployment probed -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'; sleep 30`,
    );
    expect(problemsIn(lab)).toEqual([]);
    expect(await lab.type('kubectl get pods --no-headers')).toMatch(/^(.* 1\/1 +Running .*\n){3}$/);
  });
});
