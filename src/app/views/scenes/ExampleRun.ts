import type { Fault } from '../../../engine/api/ClusterCommand.ts';
import type { SceneName } from '../../../protocol/sceneNames.ts';
import { automation } from '../../base/session/automation.ts';
import { session } from '../../base/session/session.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import type { Story } from '../../base/story/Hop.ts';
import { Stories } from '../../base/story/Stories.ts';
import { findScene } from './findScene.ts';

/** One press of Next. */
export interface Press {
  readonly scene: Scene;
  readonly beat: number;
}

/** Acts on a paused cluster, and loads a scene of the last action. */
export class ExampleRun {
  story: Story | undefined;
  readonly #name: SceneName;

  constructor(name: SceneName) {
    this.#name = name;
  }

  /** Runs a command of kubectl, which may fail, lets some seconds pass, and returns its output. */
  async run(line: string, seconds = 0): Promise<string> {
    return (await this.#act(() => automation.kubectl(line), seconds)).stdout;
  }

  /** Causes a fault, and lets some seconds pass, if any are given. */
  async fault(fault: Fault, seconds?: number): Promise<void> {
    const cause = () => session.order({ ask: 'command', command: { do: 'fault', fault } });
    await (seconds === undefined ? cause() : this.#act(cause, seconds));
  }

  /** Returns the beats of the scene: all, or those with these names. */
  async presses(...names: readonly string[]): Promise<readonly Press[]> {
    const scene = await findScene(this.#name, { story: this.story });
    if (!scene) throw new Error(`nothing has happened that the scene ${this.#name} shows`);
    const isWanted = (beat: number): boolean =>
      names.length === 0 || names.includes(scene.beats[beat]!.name.replace(/.*:/, ''));
    return [...scene.beats.keys()].filter(isWanted).map((beat) => ({ scene, beat }));
  }

  async #act<Result>(action: () => Promise<Result>, seconds: number): Promise<Result> {
    const [last] = await session.order({ ask: 'trace', limit: 1 });
    const result = await action();
    await session.order({ ask: 'advance', us: seconds * 1e6 + 1000 });
    const stories = new Stories();
    stories.push(await session.order({ ask: 'trace', since: (last?.n ?? -1) + 1 }));
    this.story = stories.newest;
    return result;
  }
}

/** Returns the machine on which a component leads. */
export async function leaderOf(program: string): Promise<string> {
  await automation.shown();
  const components = Object.values(readCluster().components);
  return components.find(({ binary, state }) => binary === program && state === 'leader')!.machine;
}
