import { session, SessionError } from '../../../app/base/session/session.ts';
import {
  activeFile,
  dropVerdicts,
  FIRST_FILES,
  restoreFiles,
  setText,
  useEditor,
} from '../../../app/base/stores/editorStore.ts';
import { restoreTerminalFiles } from '../../../app/base/stores/terminalFiles.ts';
import { applyActive } from '../../../app/panels/editor/apply/applying.ts';
import { renamePath } from '../../../app/panels/editor/files/nameFiles.ts';
import { untilFilesSettle } from '../../../app/panels/editor/opening/awaitedFiles.ts';
import { nameAfterPaste } from '../../../app/panels/editor/opening/incoming.ts';
import {
  checkMode,
  Obstacle,
  TrafficDriver,
} from '../../../app/views/traffic/view/TrafficDriver.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import { DATAPLANES } from '../../../engine/api/Dataplane.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import { OUTSIDE_CLIENT } from '../../../protocol/parties.ts';
import type { LessonWorld } from '../LessonWorld.ts';
import { application, APPLICATIONS, demandingPod, hostOf, pick } from './manifests.ts';

const REFUSALS = ['BadArgument', 'NotSwitched'];

/** Does at random what users do, through the page's own code. The seed decides everything. */
export class Visitor {
  /** What it has done, for the report of a failure. */
  readonly log: string[] = [];
  /** The mode that was chosen, and the one whose path was drawn, each time. */
  readonly modes: (readonly [chosen: string, drawn: string])[] = [];
  /** When it last reloaded the page, µs. */
  reloadedAt = 0;
  readonly #world: LessonWorld;
  readonly #prng: Prng;
  readonly #traffic: TrafficDriver;
  /** Each undoes a fault. */
  readonly #repairs: (() => Promise<unknown>)[] = [];

  constructor(world: LessonWorld, seed: number) {
    this.#world = world;
    this.#prng = new Prng(seed);
    this.#traffic = new TrafficDriver({
      order: (order) => session.order(order),
      request: world.transport.request,
    });
  }

  /** Starts a cluster. Most visitors have an application, and some send load through its Ingress. */
  async arrive(): Promise<void> {
    const scenario = this.#pick('cluster', ['lesson', 'lesson', 'small', 'mixed']);
    await this.#world.order({ ask: 'start', config: scenarioConfig(scenario, 1), paused: true });
    restoreFiles({ files: FIRST_FILES, active: 1, binaries: new Map() });
    restoreTerminalFiles({ sources: new Map(), formerNames: new Map() });
    dropVerdicts();
    const begins = this.#pick('begins', ['empty', 'application', 'application', 'load', 'load']);
    if (begins === 'empty') return;
    if (begins === 'load') await this.#addIngressController();
    await this.#paste(application(this.#prng, 'web'));
    await applyActive();
    await this.#world.advance(12);
    if (begins === 'load') await this.#load('web');
  }

  /** Does one thing. The cluster may refuse it, as it does in the page. */
  async act(): Promise<void> {
    const actions = this.#actions();
    const name = this.#pick('\n', Object.keys(actions));
    await actions[name]!().catch((error: unknown) => {
      const code = error instanceof SessionError ? error.code : '';
      if (!(error instanceof Obstacle) && !REFUSALS.includes(code)) throw error;
      this.log.push(`(${String(error)})`);
    });
  }

  /** Lets some time pass, often too little for anything to settle. */
  wait(): Promise<void> {
    return this.#world.advance(this.#pick('wait', [0, 0.003, 0.2, 2, 6, 6, 12, 55]));
  }

  #actions(): Record<string, () => Promise<unknown>> {
    const app = () => this.#pick('', APPLICATIONS);
    const apply = (text: string) => this.#paste(text).then(() => applyActive());
    return {
      paste: () => this.#paste(application(this.#prng, app())),
      apply: () => applyActive(),
      pasteAndApply: () => apply(application(this.#prng, app())),
      demandingPod: () => apply(demandingPod(this.#prng)),
      rename: async () =>
        renamePath(activeFile(useEditor.getState()).name, this.#pick('', ['a.yaml', 'k8s/b.yml'])),
      request: () => this.#chooseParties(app()).then(() => this.#traffic.send()),
      mode: () => this.#chooseMode(app()),
      anotherMode: () => this.#chooseMode('web'),
      load: () => this.#load(this.#pick('', ['web', ...APPLICATIONS])),
      breakMachine: () => this.#breakMachine(),
      powerOff: () => this.#stop(this.#worker(), 'power'),
      anotherPowerOff: () => this.#stop(this.#worker(), 'power'),
      breakApplication: () => this.#breakApplication(app()),
      repair: async () => this.#repairs.pop()?.(),
      undo: () => this.#undo(),
      reload: async () => {
        this.#world.reload();
        this.reloadedAt = this.#world.now;
      },
    };
  }

  #pick<Item>(name: string, items: readonly Item[]): Item {
    const item = pick(this.#prng, items);
    this.log.push(`${name} ${String(item)}`);
    return item;
  }

  #worker(): string {
    return this.#pick(
      '',
      this.#world.cluster.config.workers.map(({ name }) => name),
    );
  }

  async #paste(text: string): Promise<void> {
    nameAfterPaste(text);
    setText(useEditor.getState().active, text);
    await untilFilesSettle();
  }

  #type(line: string): Promise<unknown> {
    this.log.push(line);
    return this.#world.type(line);
  }

  /** The add-on is reached at one node, and the template's through a load balancer at any. */
  async #addIngressController(): Promise<unknown> {
    if (this.#pick('', ['add-on', 'template', 'template']) === 'add-on')
      return this.#type('minikube addons enable ingress');
    const template = await this.#world.template('ingress');
    await this.#paste(template.slice(template.indexOf('# From here on')));
    return applyActive();
  }

  #load(name: string): Promise<unknown> {
    const command = ['curl', `http://${hostOf(name)}/`];
    return session.order({ ask: 'command', command: { do: 'load', command, perSecond: 5 } });
  }

  /** A Service with a node port is called from outside, as the simulated browser does. */
  async #chooseParties(name: string): Promise<void> {
    this.#traffic.choice = { service: `default/${name}`, client: '' };
    const { target, clients } = await this.#traffic.parties();
    if (!target) await this.#traffic.addExample();
    else if (target.nodePort > 0 && this.#pick('from', ['outside', 'Pod']) === 'outside')
      this.#traffic.choice = { ...this.#traffic.choice, client: OUTSIDE_CLIENT };
    else if (clients.every((one) => one === OUTSIDE_CLIENT)) await this.#traffic.addClient();
  }

  async #chooseMode(name: string): Promise<void> {
    const mode = this.#pick('', DATAPLANES);
    await this.#chooseParties(name);
    await this.#traffic.setMode(mode);
    for (const request of await this.#traffic.demonstrate()) {
      checkMode(mode, request);
      if (request.path) this.modes.push([mode, request.path.setting.mode]);
    }
  }

  #fault(fault: Fault): Promise<unknown> {
    return session.order({ ask: 'command', command: { do: 'fault', fault } });
  }

  #stop(target: string, how: 'power' | 'kill'): Promise<unknown> {
    this.#repairs.push(() => this.#fault({ kind: 'start', target }));
    return this.#fault({ kind: 'stop', target, how });
  }

  async #breakMachine(): Promise<unknown> {
    const what = this.#pick('', ['partition', 'kubelet', 'kube-proxy', 'etcd', 'kube-apiserver']);
    if (what === 'partition') {
      const target = this.#worker();
      this.#repairs.push(() => this.#fault({ kind: 'heal', target }));
      return this.#fault({ kind: 'partition', target });
    }
    if (what === 'kubelet' || what === 'kube-proxy')
      return this.#stop(`${this.#worker()}/${what}`, 'kill');
    for (const { name } of this.#world.cluster.config.controlPlanes.slice(0, 2))
      await this.#stop(`${name}/${what}`, 'kill');
    return undefined;
  }

  #breakApplication(name: string): Promise<unknown> {
    const [fault, repair] = pick(this.#prng, [
      [`scale deploy ${name} --replicas=0`, `scale deploy ${name} --replicas=2`],
      [`set selector service ${name} app=none`, `set selector service ${name} app=${name}`],
      [`set image deploy/${name} ${name}=ngnix`, `rollout undo deploy/${name}`],
      [`delete pods -l app=${name} --wait=false`, `rollout restart deploy/${name}`],
    ]);
    this.#repairs.push(() => this.#type(`kubectl ${repair}`));
    return this.#type(`kubectl ${fault}`);
  }

  async #undo(): Promise<void> {
    const at = await session.order({ ask: 'lastChange' });
    if (at > 0) await session.order({ ask: 'seek', at: at - 1, undo: true });
  }
}
