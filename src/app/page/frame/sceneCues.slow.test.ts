import i18next from 'i18next';
import { expect, it } from 'vitest';
import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { Lecturer } from '../../../tooling/testing/Lecturer.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { useOpenItem } from '../../base/item/itemStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import { hopSentence } from '../../base/stores/useSay.ts';
import { setPresenting } from '../../base/stores/viewStore.ts';
import { symptomOf } from '../../base/story/symptomOf.ts';
import election from '../../views/scenes/election/election.en.json';
import lease from '../../views/scenes/lease/lease.en.json';
import sketch from '../../views/scenes/stage/sketch.en.json';
import { secondScene } from './sceneCues.ts';

const lecturer = new Lecturer();
const takeover = () =>
  usePlayback.getState().story?.hops.find(({ code }) => code === 'work.BecameLeader');

/** Breaks the machine that leads etcd and the schedulers. Returns the scenes that have opened by themselves. */
async function scenesAfter(faultOn: (machine: string) => Fault): Promise<string[]> {
  await lecturer.start();
  for (const [name, texts] of Object.entries({ election, lease, sketch }))
    i18next.addResourceBundle('en', name, texts);
  const leaders = Object.values(readCluster().components).filter((c) => c.state === 'leader');
  expect(new Set(leaders.map(({ machine }) => machine))).toEqual(new Set(['cp-3']));
  void session.order({ ask: 'command', command: { do: 'fault', fault: faultOn('cp-3') } });
  const kinds = new Set<string>();
  await lecturer.watch(90, () => {
    const { scene } = useScene.getState();
    if (scene) kinds.add(scene.kind);
    return kinds.has('lease') || /takes over/.test(lecturer.captions.at(-1) ?? '');
  });
  return [...kinds];
}

const stop = (binary: string) => (machine: string) =>
  ({ kind: 'stop', target: `${machine}/${binary}` }) as const;

const CAUSES: [string, (machine: string) => Fault, string[]][] = [
  ['the stopped etcd member on cp-3', stop('etcd'), ['election']],
  ['the stopped API server on cp-3', stop('kube-apiserver'), []],
  [
    'cp-3, which is powered off',
    (target) => ({ kind: 'stop', target, how: 'power' }),
    ['election'],
  ],
  ['cp-3, which is cut off', (target) => ({ kind: 'partition', target }), ['election']],
];

it.each(sweep(CAUSES, CAUSES.slice(0, 1)))(
  'offers the takeover of the Lease, and names %s',
  async (cause, fault, scenes) => {
    expect(await scenesAfter(fault)).toEqual(scenes);
    expect(lecturer.captions.at(-1)).toContain(cause);
    expect(hopSentence(symptomOf(takeover()!))).not.toContain('cp-3');
    const { source, offer } = secondScene(takeover()!, usePlayback.getState().story!)!;
    expect(offer).toBe('offer.lease');
    director.scenes.open(source.load);
    await lecturer.watch(1);
    expect(useScene.getState().scene?.kind).toBe('lease');
  },
);

it('plays the takeover if the user has stopped the scheduler', async () => {
  expect(await scenesAfter(stop('kube-scheduler'))).toEqual(['lease']);
});

it('only offers the takeover in Present too', async () => {
  setPresenting(true);
  const scenes = await scenesAfter(stop('etcd')).finally(() => setPresenting(false));
  expect(scenes).toEqual(['election']);
});

it('plays both scenes in a lesson', async () => {
  useOpenItem.setState({ item: 'lesson' });
  const scenes = await scenesAfter(stop('etcd')).finally(() =>
    useOpenItem.setState({ item: 'playground' }),
  );
  expect(scenes).toEqual(['election', 'lease']);
});
