import type { TrafficFrom } from '../../api/ClusterCommand.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import type { ClientOutput } from './clientProgram.ts';
import type { Finished } from './NetClients.ts';
import type { Finding } from './NetTask.ts';
import { clientOutput } from './clientOutput.ts';
import { parseCommand } from './parseCommand.ts';

/** Number of most recent results that are kept. */
const KEPT = 200;

/** A client program that a user ran, with its origin and result. */
export interface TrafficResult {
  readonly root: number;
  readonly from: TrafficFrom;
  readonly command: readonly string[];
  readonly finding: Finding;
  readonly output: ClientOutput;
}

/** The data that such a program carries until it ends. */
export type TrafficAsked = Pick<TrafficResult, 'root' | 'from' | 'command'>;

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'traffic', Traffic> {}
}

/** Collects the results of client programs that commands started. */
export class Traffic implements Part {
  readonly state = { results: new PMap<number, TrafficResult>() };
  readonly handlers = { done: (d: Finished<TrafficAsked>) => this.#done(d) };

  constructor(actor: Actor) {
    actor.addPart('traffic', this);
  }

  /** Returns a command's result; undefined while it runs or after it was discarded. */
  result(root: number): TrafficResult | undefined {
    return this.state.results.get(root);
  }

  #done({ data: asked, finding }: Finished<TrafficAsked>): void {
    const request = parseCommand(asked.command);
    if (request.kind === 'bad') return;
    const { results } = this.state;
    results.set(asked.root, {
      ...asked,
      finding,
      output: clientOutput(request, finding),
    });
    if (results.size > KEPT) results.delete(results.firstKey()!);
  }
}
