import { describe, expect, it } from 'vitest';
import { Stories } from '../../../app/base/story/Stories.ts';
import { commandFor } from '../../../app/panels/nodeEditor/commandFor.ts';
import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import { readLesson } from '../../../course/lessons/readLesson.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';

const LESSON = readLesson(`id: nodes
title: Nodes
start: { nodes: [{ name: one }] }
tasks: [{ id: a, text: a, check: [{ get: pod/a }] }]`) as { value: Lesson };

/** Starts a cluster whose only worker is `one`, with 4 CPUs. */
async function start() {
  const world = new LessonWorld();
  await world.open(LESSON.value);
  const run = async (line: string): Promise<string> => {
    const outcome = await world.run(line);
    if (!outcome.ok) throw new Error(outcome.output);
    await world.advance(15);
    return outcome.output.trim();
  };
  const command = async (given: ClusterCommand): Promise<void> => {
    await world.order({ ask: 'command', command: given });
    await world.advance(20);
  };
  const addPod = (name: string, requests: object, spec = {}) => {
    const containers = [{ name, image: 'nginx', resources: { requests } }];
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { containers, ...spec },
    };
    return run(`echo '${JSON.stringify(pod)}' | kubectl apply -f -`);
  };
  const pods = async () =>
    (await run(`kubectl get pods --no-headers | awk '{print $1, $3, $4}'`)).split('\n');
  return { world, run, command, addPod, pods };
}

const RESIZE = { do: 'resizeMachine', machine: 'one' } as const;

describe('resizing a machine', () => {
  it('[KU103] keeps the oldest Pods that fit, stops the others, and can be undone', async () => {
    const { world, run, command, addPod, pods } = await start();
    await addPod('old', { cpu: 1 });
    await addPod('newer', { cpu: 1 });
    await addPod('tiny', { cpu: '100m', memory: '2Gi' });
    await command({ ...RESIZE, cpu: 2 });
    expect(await pods()).toEqual(['newer OutOfcpu 0', 'old Running 0', 'tiny Running 0']);
    await world.undo();
    expect(await pods()).toContain('newer Running 0');
    expect(await run('kubectl exec old -- nproc')).toBe('4');
    await command({ ...RESIZE, cpu: 2, memory: '2Gi' });
    expect(await pods()).toEqual(['newer OutOfcpu 0', 'old Running 0', 'tiny OutOfmemory 0']);
    expect(await run('kubectl exec old -- nproc')).toBe('2');
    expect(await run('ssh one crictl ps')).not.toMatch(/newer|tiny/);
    await run('kubectl delete pod newer tiny --wait=false');
    expect(await pods()).toEqual(['old Running 0']);
  });

  it('lets a Deployment replace a rejected Pod once', async () => {
    const { run, command, pods } = await start();
    await run('kubectl create deployment web --image=nginx');
    await run('kubectl set resources deployment web --requests=cpu=2');
    await command({ ...RESIZE, cpu: 1 });
    expect((await pods()).map((row) => row.split(' ')[1]!).sort()).toEqual(['OutOfcpu', 'Pending']);
  });

  it('keeps a changed zone, waits for a machine that is off, and replays', async () => {
    const { world, run, command } = await start();
    const described = () => run('kubectl describe node one');
    await run('kubectl label node one topology.kubernetes.io/zone=far --overwrite');
    await command({ ...RESIZE, cpu: 6 });
    await command({ do: 'fault', fault: { kind: 'stop', target: 'one', how: 'power' } });
    await command({ ...RESIZE, cpu: 8 });
    expect(await described()).toMatch(/zone=far.*cpu: +6\n/s);
    await command({ do: 'fault', fault: { kind: 'start', target: 'one' } });
    expect(await described()).toMatch(/zone=far.*cpu: +8\n/s);
    await command({ do: 'addWorker', node: { name: 'two' } });
    const { input, hash } = await world.order({ ask: 'sharedMoment' });
    await world.order({ ask: 'start', config: input.config, input });
    expect(await world.order({ ask: 'hash' })).toBe(hash);
  });
});

it('refuses bad commands and changes nothing', async () => {
  const { world, command } = await start();
  const hash = await world.order({ ask: 'hash' });
  await expect(command({ ...RESIZE, cpu: 0 })).rejects.toThrow('cpu: "0"');
  await expect(command({ ...RESIZE, machine: 'client' })).rejects.toThrow('no machine');
  await expect(command({ do: 'addWorker', node: { name: 'one' } })).rejects.toThrow('exists');
  await expect(command({ do: 'addWorker', node: { name: 'a/b' } })).rejects.toThrow('name: "a/b"');
  expect(await world.order({ ask: 'hash' })).toBe(hash);
});

it('offers the node that a Pod selects, and gives each new node its own address', async () => {
  const { world, run, command, addPod, pods } = await start();
  await addPod('a', {}, { nodeSelector: { 'kubernetes.io/hostname': 'k8s-node1' } });
  const [offer] = await world.order({ ask: 'whatWouldHelp', of: { key: 'default/a' } });
  expect(offer).toMatchObject({ what: 'missingNode', node: 'k8s-node1' });
  await addPod('b', {}, { nodeName: 'k8s-node1' });
  for (const node of [{ name: 'k8s-node1' }, { name: 'worker-4' }, undefined])
    await command({ do: 'addWorker', node });
  expect(await pods()).toEqual(['a Running 0', 'b Running 0']);
  const addresses = await run(`kubectl get nodes -o jsonpath='{..addresses[0].address}'`);
  expect(new Set(addresses.split(' ')).size).toBe(5);
});

it('suggests exactly the edits that a Pending Pod needs', async () => {
  const { world, run, command, addPod, pods } = await start();
  const fit = async () => (await world.order({ ask: 'nodeEditing', name: 'one' }))!.fit;
  await run('kubectl taint node one a=b:NoSchedule soft:PreferNoSchedule; kubectl cordon one');
  await addPod('huge', { cpu: 128 });
  expect(await fit()).toBeUndefined();
  const nodeSelector = { disk: 'ssd', 'topology.kubernetes.io/zone': 'far' };
  await addPod('picky', { cpu: 4, memory: '8Gi' }, { nodeSelector });
  const { edits } = (await fit())!;
  expect(edits.map(({ what, value }) => `${what} ${value}`).join()).toBe(
    'cpu 6,memory 10Gi,zone far,label disk=ssd,untaint a=b:NoSchedule,uncordon ',
  );
  for (const edit of edits) {
    expect(await pods()).toContain('picky Pending 0');
    const action = commandFor('one', edit);
    await (typeof action === 'string' ? run(action) : command(action));
  }
  expect(await pods()).toContain('picky Running 0');
});

it('captions the effect of each kubectl command on a node', async () => {
  const { world, run, addPod } = await start();
  const captions = async (line: string) => {
    const since = world.now;
    await run(`kubectl ${line}`);
    const stories = new Stories();
    const rows = await world.order({ ask: 'trace', limit: 20_000 });
    stories.push(rows.filter((row) => row.at >= since));
    const heads = stories.newest!.hops.filter((hop) => hop.role === 'head');
    return heads.map(({ code, params }) => [code, params['name'], params['value']].join(' '));
  };
  for (const [line, last] of Object.entries({
    'label node one a=b': 'node.labeled one a=b',
    'label node one a-': 'node.unlabeled one a',
    'taint node one a=b:NoSchedule --dry-run=server': 'answered.unchanged one ',
    'taint node one a=b:NoSchedule': 'node.NoSchedule one a=b:NoSchedule',
    'taint node one c:PreferNoSchedule': 'node.PreferNoSchedule one c:PreferNoSchedule',
    'taint node one c-': 'node.untainted one c:PreferNoSchedule',
    'cordon one': 'node.cordoned one true',
    'taint node one a-': 'node.untainted one a=b:NoSchedule',
    'taint node one node.kubernetes.io/x:NoSchedule':
      'node.NoSchedule one node.kubernetes.io/x:NoSchedule',
    'taint node one node.kubernetes.io/x-': 'node.untainted one node.kubernetes.io/x:NoSchedule',
    'uncordon one': 'node.uncordoned one false',
  }))
    expect((await captions(line)).at(-1)).toBe(last);
  await addPod('a', {});
  expect(await captions('drain one --ignore-daemonsets --force')).toContain(
    'answered.eviction default/a ',
  );
});

it('captions a resize, and the size that the kubelet reports', async () => {
  const { world, command } = await start();
  await command({ ...RESIZE, cpu: 8 });
  const stories = new Stories();
  stories.push(await world.order({ ask: 'trace', limit: 20_000 }));
  const codes = stories.newest!.hops.flatMap(({ role, code }) => (role === 'head' ? code : []));
  expect([codes[0], codes.at(-1)]).toEqual(['work.MachineResized', 'node.resized']);
});

it('does not offer to add a node whose name a removed machine had', async () => {
  const { world, command, addPod } = await start();
  await command({ do: 'removeWorker', machine: 'one' });
  for (const name of ['one', 'other'])
    await addPod(name, {}, { nodeSelector: { 'kubernetes.io/hostname': name } });
  await command({ do: 'addWorker' });
  const problems = JSON.stringify(await world.order({ ask: 'problems' }));
  expect(problems.match(/Add the node \w+/g)).toEqual(['Add the node other']);
});
