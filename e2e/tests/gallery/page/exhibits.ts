import { byMode } from '../../../../src/engine/api/ProxyMode.ts';
import type { SceneName } from '../../../../src/protocol/sceneNames.ts';
import { automation } from '../../../../src/app/base/session/automation.ts';
import { handedIn } from '../../../../src/app/base/session/handedIn.ts';
import { session } from '../../../../src/app/base/session/session.ts';
import { readCluster } from '../../../../src/app/base/stores/clusterStore.ts';
import { director } from '../../../../src/app/base/stores/Director.ts';
import { proxyModeOrder } from '../../../../src/app/base/stores/proxyModes.ts';
import { useScene } from '../../../../src/app/base/stores/sceneStore.ts';
import { selectWhenThere } from '../../../../src/app/base/stores/selectWhenThere.ts';
import { setLeg, showTraffic } from '../../../../src/app/base/stores/trafficTab.ts';
import type { ViewId } from '../../../../src/app/base/stores/views.ts';
import { openTab, select, showView } from '../../../../src/app/base/stores/viewStore.ts';
import { applyActive } from '../../../../src/app/panels/editor/apply/applying.ts';
import {
  showApplicationTab,
  showSubview,
} from '../../../../src/app/base/stores/applicationStore.ts';
import { loadExamples } from '../../../../src/app/views/scenes/Examples.ts';
import { SCENE_NAMES } from '../../../../src/protocol/sceneNames.ts';
import { slowDeployment } from '../../../../src/app/views/scenes/rollout/slowDeployment.ts';
import type { Press } from '../../../../src/app/views/scenes/ExampleRun.ts';
import { ExampleRun } from '../../../../src/app/views/scenes/ExampleRun.ts';
import { loadActions } from '../../../../src/app/views/traffic/view/loadActions.ts';
import SERVICE from '../../../../src/course/scenarios/templates/service.yaml?raw';
import ONLINE_SHOP from '../../../../src/course/scenarios/templates/online-shop.yaml?raw';
import SHOP from '../../../../src/course/scenarios/templates/shop.yaml?raw';
import { runInTerminal } from '../../../../src/app/panels/terminal/pageShell.ts';
import { imageExamples } from '../../../../src/tooling/testing/imageExamples.ts';
import { diskUser } from '../../fixtures/diskUser.ts';
import type { Opened } from '../Gallery.ts';
import { until, untilStill } from './waiting.ts';
import { serviceExhibits } from './serviceExhibits.ts';
import { timeExhibits } from './timeExhibits.ts';

/** An example that has run. */
export interface Exhibition extends Pick<Opened, 'steps' | 'places'> {
  readonly isOnMap?: boolean;
  readonly show: (step: number) => Promise<void> | void;
}

type Named = (name: string) => string;
type Open = () => Promise<Exhibition>;

function ofPresses(presses: readonly Press[]): Exhibition {
  return {
    steps: presses.length,
    places: ['page', 'present'],
    isOnMap: presses[0]!.scene.OnMap !== undefined,
    async show(step) {
      const { scene, beat } = presses[step]!;
      if (useScene.getState().scene !== scene) {
        director.scenes.open(() => Promise.resolve(scene), beat);
        await until(() => useScene.getState().scene === scene);
      }
      director.captions.goTo(beat);
    },
  };
}

/** A view that has one picture. */
const STILL: Exhibition = { steps: 1, places: ['page'], show: () => undefined };
const ON_MAP: Exhibition = { ...STILL, isOnMap: true };

/** The bubble follows a resized map only at intervals, but a scrolled one at once. */
async function moveBubble(): Promise<void> {
  await untilStill();
  document.dispatchEvent(new Event('scroll'));
}

/** Returns the beats that a view plays itself. */
async function ofBeats(): Promise<Exhibition> {
  await until(() => (useScene.getState().scene?.beats.length ?? 0) > 1);
  director.pause();
  const steps = useScene.getState().scene!.beats.length;
  return { steps, places: ['page', 'present'], show: (step) => director.captions.goTo(step) };
}

/** Applies a template, lets it start, and shows a view. */
async function start(template: string, named: Named, view: ViewId): Promise<void> {
  await automation.apply(
    template.replace(/\b(bookshop|catalog|stock|web)\b/g, (name) => named(name)),
  );
  await automation.advance('60s');
  showView(view);
  await untilStill();
}

/** Gives the workers different sizes, labels, taints, a cordon and a local disk. */
async function unequalNodes(named: Named): Promise<Exhibition> {
  const name = named('big');
  const node = {
    name,
    cpu: 8,
    zone: named('zone-b'),
    labels: { [named('team')]: 'shop', tier: 'gold' },
  };
  for (const command of [
    { do: 'removeWorker', machine: 'worker-3' },
    { do: 'resizeMachine', machine: 'worker-1', cpu: 2, memory: '4Gi' },
    { do: 'addWorker', node },
  ] as const)
    await session.order({ ask: 'command', command });
  await automation.advance('60s');
  await automation.kubectl('kubectl label node worker-2 disktype=ssd');
  await automation.apply(diskUser(named('db')));
  await start(SERVICE, named, 'cluster');
  await automation.kubectl(
    `kubectl taint node ${name} ${named('gpu')}=true:NoSchedule spot:PreferNoSchedule`,
  );
  await automation.kubectl('kubectl cordon worker-1');
  await automation.advance('30s');
  await until(() => document.querySelector('.node-disk'));
  return { ...STILL, places: ['page', 'present'] };
}

async function imageOrigin(
  state: keyof ReturnType<typeof imageExamples>,
  named: Named,
): Promise<Exhibition> {
  for (const line of imageExamples(named('hello'))[state])
    await runInTerminal(line, new AbortController().signal);
  showView('application');
  showSubview('image', `Deployment/default/${named('hello')}`);
  await until(() => document.querySelector('.origin-picture'));
  return STILL;
}

async function legOfRequest(leg: 'name' | 'network', named: Named): Promise<Exhibition> {
  await session.order({ ask: 'command', command: { do: 'podNetwork', backend: 'vxlan' } });
  setLeg(leg);
  await start(SERVICE, named, 'traffic');
  await (await loadActions())!.addMissing('client');
  return ofBeats();
}

/** Returns whether the diagram is drawn for the width that the inspector leaves, with the selection in view. */
function isDiagramSettled(hasInspector: boolean): boolean {
  if (Boolean(document.querySelector('.inspector')?.clientWidth) !== hasInspector) return false;
  const diagram = document.querySelector<HTMLElement>('[data-id="diagram"]');
  if (!diagram || diagram.dataset['width'] !== `${diagram.clientWidth}`) return false;
  const selected = diagram.querySelector('[aria-selected="true"]')?.getBoundingClientRect();
  return !selected || selected.bottom <= diagram.getBoundingClientRect().bottom + 1;
}

const VIEW_EXAMPLES: Readonly<Record<ViewId, (named: Named) => Record<string, Open>>> = {
  cluster: (named) => ({
    start: () => Promise.resolve(STILL),
    nodes: () => unequalNodes(named),
    async offers() {
      await automation.play(100);
      await applyActive();
      await until(() => document.querySelector('[data-id="offer/three"]'));
      director.pause();
      return { ...ON_MAP, show: moveBubble };
    },
    pods: () => start(SERVICE, named, 'cluster').then(() => ON_MAP),
    async users() {
      await start(ONLINE_SHOP, named, 'cluster');
      await handedIn().sendRequests();
      await automation.pause();
      await automation.advance('5s');
      await automation.fault({ kind: 'stop', target: 'worker-2', how: 'power' });
      await automation.advance('15s');
      await until(() => document.querySelectorAll('.users-cross').length === 2);
      return { ...STILL, places: ['page', 'present'] };
    },
    async controlPlane() {
      await automation.advance('10s');
      openTab('controlplane');
      return STILL;
    },
  }),
  application: (named) => ({
    diagram: () => start(SHOP, named, 'application').then(() => STILL),
    async inspector() {
      await start(SHOP, named, 'application');
      selectWhenThere(`Service/${named('bookshop')}/${named('web')}`);
      return STILL;
    },
    async five() {
      await start(SHOP, named, 'application');
      for (const name of ['mail', 'cache'].map(named))
        await automation.kubectl(`create deploy ${name} -n ${named('bookshop')} --image=nginx`);
      await automation.advance('30s');
      const show = async (step: number): Promise<void> => {
        if (step === 0) select('');
        else selectWhenThere(`Service/${named('bookshop')}/${named('stock')}`);
        await until(() => isDiagramSettled(step === 1));
      };
      return { ...STILL, steps: 2, show };
    },
    imageLocal: () => imageOrigin('onlyLocal', named),
    imageMixed: () => imageOrigin('mixed', named),
    imageSecret: () => imageOrigin('secret', named),
    async pod() {
      await start(SHOP, named, 'application');
      const pod = [...readCluster().pods.values()].find(({ name }) => name.startsWith('stock'))!;
      showSubview('pod', `Pod/${pod.namespace}/${pod.name}`);
      return STILL;
    },
    async rollout() {
      await start(slowDeployment('web'), named, 'application');
      await automation.kubectl(`set image deployment/${named('web')} ${named('web')}=nginx:1.277`);
      await automation.advance('30s');
      await until(() => document.querySelector('.rollout'));
      return { ...STILL, places: ['page', 'present'] };
    },
    async matrix() {
      await start(SHOP, named, 'application');
      showApplicationTab('matrix');
      return STILL;
    },
  }),
  traffic: (named) => ({
    ...byMode((mode) => async () => {
      await session.order(proxyModeOrder(mode, {}));
      await start(SERVICE, named, 'traffic');
      await (await loadActions())!.addMissing('client');
      await (await loadActions())!.send();
      return ofBeats();
    }),
    name: () => legOfRequest('name', named),
    network: () => legOfRequest('network', named),
    async race() {
      await start(SERVICE, named, 'traffic');
      showTraffic('race');
      return STILL;
    },
    async load() {
      await start(SERVICE, named, 'traffic');
      await handedIn().sendRequests();
      await until(() => document.querySelector('.users-chart'));
      director.pause();
      await automation.advance('20s');
      return STILL;
    },
  }),
};

/** An example, and the cluster that it needs. */
interface Exhibit {
  readonly scenario: string;
  readonly open: Open;
}

async function sceneExhibits(name: SceneName, named: Named): Promise<[string, Exhibit][]> {
  const { scenario, steps, variants } = await loadExamples(name, named);
  return Object.entries(variants).map(([variant, run]) => {
    const open = async () => {
      for (const { name: step, value } of steps)
        await (step === 'wait' ? automation.advance(value) : automation.apply(value));
      return ofPresses(await run(new ExampleRun(name)));
    };
    return [variant, { scenario, open }];
  });
}

/** Loads the examples of a scene, or of a view. */
export async function loadExhibits(
  subject: string,
  named: Named,
): Promise<Record<string, Exhibit>> {
  if (subject === 'service') return serviceExhibits(named);
  if (subject === 'time') return timeExhibits(named);
  if (SCENE_NAMES.some((name) => name === subject))
    return Object.fromEntries(await sceneExhibits(subject as SceneName, named));
  const examples = Object.entries(VIEW_EXAMPLES[subject as ViewId](named));
  return Object.fromEntries(examples.map(([name, open]) => [name, { scenario: 'default', open }]));
}
