import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../LessonWorld.ts';
import type { StepTarget, TimeExample } from './TimeExample.ts';
import { takeSteps } from './TimeExample.ts';

/** Runs an example on the worker's host. Returns that world, and the time at which the setup ended, µs. */
export async function runTimeExample({ setup, steps }: TimeExample, seed = 1) {
  const world = new LessonWorld();
  await world.order({ ask: 'start', config: scenarioConfig('lesson', seed), paused: true });
  const target: StepTarget = {
    async run(line) {
      // An order restarts the time for which the world lets a command wait.
      await world.order({ ask: 'now' });
      const { ok, output } = await world.run(line);
      if (!ok) throw new Error(`${line}: ${output}`);
    },
    command: (command) => world.order({ ask: 'command', command }),
    wait: (seconds) => world.advance(seconds),
  };
  await takeSteps(setup, target);
  const beganAt = world.now;
  await takeSteps(steps, target);
  return { world, beganAt };
}
