import { readFileSync } from 'node:fs';
import { beforeAll, expect, it, vi } from 'vitest';
import { DIAGRAM, loadProposalTexts, MAP, Teacher } from '../../../../testing/Teacher.ts';
import type { Fault } from '../../../../engine/api/ClusterCommand.ts';

vi.setConfig({ testTimeout: 120_000 });

beforeAll(loadProposalTexts);

/** Adds a slide after each line of kubectl, and returns the lines with their titles. */
async function titlesOf(teacher: Teacher, lines: readonly string[], seconds = 1): Promise<string> {
  const titles = [];
  for (const line of lines) {
    await teacher.type(`kubectl ${line}`, seconds);
    titles.push(`${line} → ${(await teacher.add(DIAGRAM)).title.replaceAll('`', '')}`);
  }
  return titles.join('\n');
}

it('states a finding as a polite sentence in Korean', () => {
  const file = readFileSync(new URL('proposal.ko.json', import.meta.url), 'utf8');
  const findings = Object.entries(JSON.parse(file) as Record<string, string>).filter(([key]) =>
    /^(?:result|attempt|response|marked|unmarked|list|exit|load)\./.test(key),
  );
  expect(findings.length).toBeGreaterThan(80);
  expect(findings.filter(([, title]) => !title.endsWith('니다'))).toEqual([]);
});

it('says what a command has found, and that an object is missing only if it is', async () => {
  const teacher = Teacher.start();
  await teacher.type('minikube addons enable metrics-server', 30);
  await teacher.type('kubectl run web --image=nginx; kubectl expose pod web --port=80', 0);
  expect(
    await titlesOf(teacher, [
      'top pod web',
      'get pod lost',
      'describe pod lost',
      'logs web; kubectl logs lost',
      'get svc',
      'get networkpolicies',
      'get ns',
      'get pods -l run=web',
      'get all',
      'get svc,cm',
    ]),
  ).toMatchInlineSnapshot();
  await teacher.type('kubectl run client --image=busybox -- sleep 9999', 15);
  expect(
    await titlesOf(teacher, [
      'exec client -- nslookup web.default.svc.cluster.local',
      'exec client -- ls /',
      'exec client -- cat /lost',
    ]),
  ).toMatchInlineSnapshot();
});

it('names a taint, a label and a Pod Security level', async () => {
  expect(
    await titlesOf(Teacher.start(), [
      'taint node worker-1 gpu=true:NoSchedule',
      'taint node worker-1 spot:PreferNoSchedule',
      'taint node worker-1 gpu-',
      'label node worker-1 worker-2 disk=ssd',
      'label node worker-1 disk-',
      'label ns default pod-security.kubernetes.io/enforce-version=latest pod-security.kubernetes.io/enforce=baseline',
      'label ns default pod-security.kubernetes.io/warn=restricted',
      'label ns default pod-security.kubernetes.io/enforce-',
    ]),
  ).toMatchInlineSnapshot();
});

it('is about an older problem of an object only if the change has touched its cause', async () => {
  const teacher = Teacher.start();
  await teacher.type('kubectl create deploy job --image=busybox -- false', 40);
  expect(
    await titlesOf(
      teacher,
      [
        'label deploy job team=a',
        'scale deploy job --replicas=2',
        'set image deploy/job busybox=busybox:typo',
        'scale deploy job --replicas=0',
        'scale deploy job --replicas=1',
        'set resources deploy job --requests=cpu=64',
        'label deploy job tier=b',
      ],
      15,
    ),
  ).toMatchInlineSnapshot();
});

it('says what the cluster makes of a load and of a fault', async () => {
  const teacher = Teacher.start();
  await teacher.type('kubectl run web --image=nginx; kubectl expose pod web --port=80', 0);
  await teacher.type('kubectl run client --image=nicolaka/netshoot -- sleep infinity', 40);
  const titles = [];
  for (const url of ['http://web', 'http://web/lost']) {
    const command = ['curl', url];
    await teacher.click({ do: 'load', command, perSecond: 1, pod: 'default/client' }, 12);
    titles.push((await teacher.add(MAP)).title);
  }
  await teacher.click({ do: 'stopLoad' }, 1);
  const faults: [Fault, number][] = [
    [{ kind: 'kill-container', target: 'default/web' }, 15],
    [{ kind: 'stop', target: 'worker-1' }, 5],
    [{ kind: 'start', target: 'worker-1' }, 20],
    [{ kind: 'partition', target: 'worker-2' }, 5],
    [{ kind: 'stop', target: 'worker-3/kubelet' }, 60],
  ];
  for (const [fault, seconds] of faults) {
    await teacher.click({ do: 'fault', fault }, seconds);
    titles.push((await teacher.add(MAP)).title);
  }
  expect(titles.join('\n').replaceAll('`', '')).toMatchInlineSnapshot();
});
