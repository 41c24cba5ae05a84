import { describe, expect, it } from 'vitest';
import type { ApiClient } from '../client/ApiClient.ts';
import type { Then } from '../controllers/common/Controller.ts';
import type { PodGCController } from '../controllers/podgc/PodGCController.ts';
import type { ThenCall } from '../network/client/Then.ts';
import type { Part } from './Actor.ts';
import { Actor } from './Actor.ts';
import { Simulation } from './Simulation.ts';
import type { PartName, StepsOf } from './Steps.ts';

declare module './Steps.ts' {
  interface Steps extends StepsOf<'tally', Tally>, StepsOf<PartName<'tally'>, Tally> {}
}

class Tally implements Part {
  readonly state = { sum: 0 };
  readonly handlers = {
    add: (n: number) => void (this.state.sum += n),
    double: () => void (this.state.sum *= 2),
  };
}

class TallyActor extends Actor {
  readonly tally = this.addPart('tally', new Tally());
  readonly spare = this.addNamedPart<'tally'>('spare', this.tally);
}

/** Is never run: the type check fails when one of these lines is accepted. */
function _mistakes(actor: TallyActor, api: ApiClient, text: string): unknown {
  // @ts-expect-error: misspelt name
  actor.after(1, 'tally.ad', 1);
  // @ts-expect-error: wrong payload
  actor.at(1, 'tally.add', '1');
  // @ts-expect-error: payload for a handler that takes none
  actor.send(actor, 'tally.double', 1);
  // @ts-expect-error: misspelt bounce
  actor.send(actor, 'tally.add', 1, { bounce: 'tally.ad' });
  // @ts-expect-error: the bounce does not take the message's payload
  actor.send(actor, 'tally.add', 1, { bounce: 'tally.double' });
  // @ts-expect-error: misspelt handler of a part that is named at run time
  actor.after(1, `${actor.spare}.ad`, 1);
  // @ts-expect-error: wrong payload for a part that is named at run time
  actor.after(1, `${actor.spare}.add`, '1');
  // @ts-expect-error: any text as the name of a part
  actor.after(1, `${text}.add`, 1);
  // @ts-expect-error: the continuation takes the runtime's answer, not the API server's
  api.get('/', 'kubelet.cleaned', 'uid');
  // @ts-expect-error: wrong data for the continuation
  api.get('/', 'balancers.held', 1);
  const ofController: Then<PodGCController>[] = [
    { then: 'looked' },
    // @ts-expect-error: misspelt name
    { then: 'lookd' },
    // @ts-expect-error: a timer is no continuation
    { failed: 'tick' },
    // @ts-expect-error: the continuation's data is missing
    { then: 'failedPod' },
  ];
  // @ts-expect-error: wrong data for the end of a client program
  const ofClient: ThenCall = { what: 'loads.found', data: 'run' };
  return [ofController, ofClient];
}

describe('Steps', () => {
  it('[SI6] reach their handlers by a fixed name and by a name chosen at run time', () => {
    const sim = new Simulation(1);
    const actor = new TallyActor(sim, 'a', 'tally');
    sim.start(actor);
    actor.after(1, 'tally.add', 2);
    actor.after(2, 'tally.double', undefined);
    actor.after(3, `${actor.spare}.add`, 1);
    sim.runUntil(sim.now + 3);
    expect(actor.tally.state.sum).toBe(5);
  });
});
