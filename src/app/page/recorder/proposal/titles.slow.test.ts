import { readFileSync } from 'node:fs';
import { beforeAll, expect, it, vi } from 'vitest';
import { DIAGRAM, loadProposalTexts, MAP, Teacher } from '../../../../tooling/testing/Teacher.ts';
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
  const file = readFileSync(new URL('../../lastAction/proposal.ko.json', import.meta.url), 'utf8');
  const findings = Object.entries(JSON.parse(file) as Record<string, string>).filter(([key]) =>
    /^(?:result|attempt|response|marked|unmarked|list|exit|load)\./.test(key),
  );
  expect(findings.length).toBeGreaterThan(80);
  expect(findings.filter(([, title]) => !title.endsWith('니다'))).toEqual([]);
});

it('says what a command has found, and that an object is missing only if it is', async () => {
  const teacher = Teacher.start();
  await teacher.type('minikube addons enable metrics-server', 60);
  await teacher.type('kubectl run web --image=nginx; kubectl expose pod web --port=80', 0);
  await teacher.add(DIAGRAM);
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
  ).toMatchInlineSnapshot(`
    "top pod web → No metrics are available for Pod web
    get pod lost → Pod lost does not exist
    describe pod lost → Pod lost does not exist
    logs web; kubectl logs lost → Pod lost does not exist
    get svc → Namespace default has 2 Services
    get networkpolicies → Namespace default has 0 NetworkPolicies
    get ns → The cluster has 4 Namespaces
    get pods -l run=web → 1 Pod matches run=web
    get all → Namespace default has 1 of 1 Pod ready
    get svc,cm → Namespace default has 2 Services"
  `);
  await teacher.type('kubectl run client --image=busybox -- sleep 9999', 15);
  expect(
    await titlesOf(teacher, [
      'exec client -- nslookup web.default.svc.cluster.local',
      'exec client -- ls /',
      'exec client -- cat /lost',
    ]),
  ).toMatchInlineSnapshot(`
    "exec client -- nslookup web.default.svc.cluster.local → Pod client finds Service web by its name
    exec client -- ls / → ls / succeeds in Pod client
    exec client -- cat /lost → cat /lost fails in Pod client with exit code 1"
  `);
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
  ).toMatchInlineSnapshot(`
    "taint node worker-1 gpu=true:NoSchedule → Node worker-1 has the taint gpu=true:NoSchedule
    taint node worker-1 spot:PreferNoSchedule → Node worker-1 has the taint spot:PreferNoSchedule
    taint node worker-1 gpu- → Node worker-1 no longer has the taint gpu=true:NoSchedule
    label node worker-1 worker-2 disk=ssd → Node worker-1 and Node worker-2 have the label disk=ssd
    label node worker-1 disk- → Node worker-1 no longer has the label disk
    label ns default pod-security.kubernetes.io/enforce-version=latest pod-security.kubernetes.io/enforce=baseline → Namespace default enforces baseline
    label ns default pod-security.kubernetes.io/warn=restricted → Namespace default warns about violations of restricted
    label ns default pod-security.kubernetes.io/enforce- → Namespace default no longer enforces baseline"
  `);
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
  ).toMatchInlineSnapshot(`
    "label deploy job team=a → Deployment job has the label team=a
    scale deploy job --replicas=2 → Deployment job has 0 of 2 Pods ready
    set image deploy/job busybox=busybox:typo → The image of Deployment job cannot be pulled
    scale deploy job --replicas=0 → Deployment job has no Pods
    scale deploy job --replicas=1 → The image of Deployment job cannot be pulled
    set resources deploy job --requests=cpu=64 → Pod job-6c5c88cd87-bksmv stays Pending
    label deploy job tier=b → Deployment job has the label tier=b"
  `);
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
  expect(titles.join('\n').replaceAll('`', '')).toMatchInlineSnapshot(`
    "Requests to web/ succeed under load
    All requests to web/lost fail
    Pod web has had 1 container restart
    Node worker-1 is off, but its status is still Ready
    Node worker-1 is ready
    Node worker-2 is still Ready
    kubelet has a problem on worker-3"
  `);
});

it('does not call a protected claim deleted, and counts the evicted Pods that are drawn', async () => {
  const teacher = Teacher.start();
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const pod = {
    nodeSelector: { 'kubernetes.io/hostname': 'worker-1' },
    containers: [{ name: 'web', image: 'nginx' }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  };
  for (const [kind, spec] of Object.entries({ PersistentVolumeClaim: claim, Pod: pod })) {
    const text = JSON.stringify({ apiVersion: 'v1', kind, metadata: { name: 'data' }, spec });
    await teacher.type(`echo '${text}' | kubectl apply -f -`, 20);
  }
  const onNode = JSON.stringify({ spec: { nodeName: 'worker-1' } });
  await teacher.type(`kubectl run agent -n kube-system --image=nginx --overrides='${onNode}'`, 20);
  await teacher.add(DIAGRAM);
  const titles = await titlesOf(teacher, [
    'delete pvc data --wait=false',
    'taint node worker-1 gpu=true:NoExecute',
  ]);
  expect(titles).toContain('PersistentVolumeClaim data is not gone yet');
  expect(titles).toContain('1 Pod is evicted');
});
