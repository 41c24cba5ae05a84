import * as v from 'valibot';
import { beforeEach, expect, it, vi } from 'vitest';
import { LECTURE_STEP } from '../../../course/lessons/lecture/Lecture.ts';
import { SCENE_NAMES } from '../../../protocol/sceneNames.ts';
import { SUBVIEW_NAMES } from '../../../protocol/subviews.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { FIRST_SCREEN } from '../../base/screen/screenFields.ts';
import { TRAFFIC_TABS } from '../../base/stores/trafficTab.ts';
import { VIEWS } from '../../base/stores/views.ts';
import { select } from '../../base/stores/viewStore.ts';
import { currentPicture, loadCurrentPicture } from '../lectures/currentPicture.ts';
import { screenOfStep } from '../lectures/liveView.ts';
import { differencesFromPage } from './differencesFromPage.ts';

vi.mock('../../base/screen/currentScreen.ts', () => ({ currentScreen: vi.fn() }));

type Case = Partial<Screen> & { readonly named?: string };

const POD = 'Pod/shop/web';
const APPLICATION = { view: 'application' } as const;
const TIME = { ...APPLICATION, show: 'time' } as const;
const RACE = { view: 'traffic', tab: 'race' } as const;

/** A scene's fields and the workload are tested below. A leg and the strip need requests, and an overview a large cluster. */
type Audited = Exclude<
  keyof Screen,
  'scene' | 'beat' | 'moment' | 'about' | 'workload' | 'leg' | 'users' | 'overview'
>;

/** A new field of the screen does not compile until a slide keeps it or names it. */
const AUDIT: Readonly<Record<Audited, readonly Case[]>> = {
  view: VIEWS.map((view) => ({ view })),
  details: [{ details: true }],
  select: [{ select: POD }, { ...APPLICATION, select: POD }],
  inspect: [{ select: POD, inspect: 'yaml', named: 'inspector' }],
  panel: [
    { panel: 'controlplane' },
    { panel: 'timeline', named: 'history' },
    { panel: 'sequence', named: 'history' },
  ],
  enlarged: [{ panel: 'terminal', enlarged: true, named: 'terminal' }],
  section: [{ panel: 'lessons', section: 'lectures', named: 'lessons' }],
  chapter: [{ panel: 'lessons', chapter: 'pods', named: 'lessons' }],
  why: [{ why: POD, named: 'why' }],
  namespace: [{ namespace: 'shop' }],
  system: [{ details: true, system: true }],
  show: SUBVIEW_NAMES.map((show) => ({ ...APPLICATION, show, subject: POD })),
  subject: [{ ...APPLICATION, show: 'service', subject: 'Service/shop/web:admin:81' }],
  unfold: [{ ...APPLICATION, unfold: 'shop' }],
  focus: [{ ...APPLICATION, focus: 'Deployment/shop/web' }],
  rollout: [{ ...APPLICATION, rollout: 'Deployment/shop/web' }],
  cell: [{ ...APPLICATION, show: 'matrix', cell: { from: 'outside', to: POD } }],
  access: [
    {
      ...APPLICATION,
      show: 'access',
      access: { verb: 'get', resource: 'nodes', namespace: '', name: 'cp-1' },
    },
  ],
  row: [{ ...TIME, row: 'web-1' }],
  lane: [{ ...TIME, lane: 'cpu' }],
  closeup: [{ ...TIME, closeup: '1~2.5' }],
  since: [{ ...TIME, since: 5e6 }],
  table: [{ ...TIME, table: true }],
  tab: TRAFFIC_TABS.map((tab) => ({ view: 'traffic', tab })),
  target: TRAFFIC_TABS.map((tab) => ({ view: 'traffic', tab, target: 'shop/web' })),
  client: [{ view: 'traffic', client: 'shop/client' }],
  rules: [{ view: 'traffic', rules: true }],
  node: [{ view: 'traffic', rules: true, node: 'worker-2' }],
  services: [
    { ...RACE, services: 5000 },
    { view: 'traffic', services: 5000 },
  ],
  backend: [{ ...RACE, backend: 'iptables-nft' }],
};
const CASES = Object.values(AUDIT).flat();

async function record(screen: Partial<Screen>) {
  vi.mocked(currentScreen).mockReturnValue({ ...FIRST_SCREEN, ...screen });
  await loadCurrentPicture();
  const picture = currentPicture(9e6);
  const step = v.parse(LECTURE_STEP, { ...picture, id: 'new', text: 'Text' });
  return { step, differences: differencesFromPage(picture) };
}

beforeEach(() => select(''));

it.each(CASES.filter(({ named }) => !named))('a slide keeps %j', async (screen) => {
  const { step, differences } = await record(screen);
  expect(await screenOfStep(step, {})).toMatchObject(screen);
  expect(differences).toEqual([]);
});

it.each(CASES.filter(({ named }) => named))('a slide names what it lacks of %j', async (screen) => {
  select(screen.select ?? '');
  expect((await record(screen)).differences).toEqual([screen.named]);
});

it.each(SCENE_NAMES)('a slide keeps the event and the beat of the scene %s', async (scene) => {
  const { step } = await record({ scene, beat: 'second', moment: 7e6, about: POD });
  expect(step).toMatchObject({ scene, beat: 'second', ago: 2, select: POD });
});

it('a slide selects the workload that is chosen on the map with users', async () => {
  const workload = 'Deployment/shop/web';
  expect((await record({ workload })).step).toMatchObject({ select: workload });
});

it('names every difference, and not only the first', async () => {
  select(POD);
  expect((await record({ panel: 'timeline' })).differences).toEqual(['inspector', 'history']);
});
