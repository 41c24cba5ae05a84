import type { ClusterCommand, RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ApiResponse } from '../../../engine/api/Request.ts';
import { Cluster } from '../../../engine/Cluster.ts';
import { stoppingFault } from '../../../engine/sim/StepFault.ts';
import type { TrafficAnswer } from '../../../protocol/networkAnswers.ts';
import { Refusal } from '../../run/Refusal.ts';
import { trafficAnswer } from '../traffic/trafficAnswer.ts';
import { beginSlice } from './beginSlice.ts';

/** The result of one slice. */
export interface ForkAnswer {
  /** Virtual time of the fork, µs. */
  readonly now: number;
  /** Names the request that was sent; 0 where none was. */
  readonly ticket: number;
  /** The API server's response, once it has arrived. */
  readonly response?: ApiResponse;
  /** The result of a `traffic` command, once there is one. */
  readonly traffic?: TrafficAnswer;
  /** The engine's fault after which the fork runs no further. */
  readonly fault?: string;
}

/** The goal of a slice: the response to a request, or a virtual time in µs. */
export interface ForkGoal {
  readonly ticket?: number;
  readonly until?: number;
}

/** A request to the API, or a client program that sends traffic. */
export type ForkRequest = Extract<ClusterCommand, { do: 'request' | 'traffic' }>;

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : JSON.stringify(error);
}

/**
 * A copy of a cluster that receives its own requests. It shares unchanged data with the original,
 * and runs only in slices that the page requests one by one: the page stops a fork by requesting no
 * more.
 */
export class Fork {
  readonly cluster: Cluster;
  /** Its requests, as one action. */
  readonly commands: RecordedCommand[] = [];
  readonly #answers = new Map<number, ApiResponse>();

  constructor(of: Cluster) {
    this.cluster = new Cluster(of.config);
    this.cluster.load(of.save());
    this.cluster.sim.trace.level = 'off';
    this.cluster.kubectl.listener = {
      answered: (ticket, response) => void this.#answers.set(ticket, response),
      streamed: () => undefined,
    };
  }

  get now(): number {
    return this.cluster.sim.now;
  }

  /** Sends a request and runs a slice towards its response. */
  request(request: ForkRequest): ForkAnswer {
    const refusal = request.do === 'traffic' ? this.cluster.refusal(request) : undefined;
    if (refusal !== undefined) throw new Refusal('BadArgument', refusal);
    const { now: at, seq, steps: step } = this.cluster.sim;
    const continues = this.commands.length > 0;
    this.commands.push({ command: request, at, seq, step, ...(continues && { continues }) });
    return this.run({ ticket: this.cluster.command(request) });
  }

  /** Runs until the goal is reached, but at most one slice. */
  run({ ticket = 0, until = Infinity }: ForkGoal): ForkAnswer {
    const { sim } = this.cluster;
    const isOver = beginSlice();
    const answered = (): boolean =>
      this.#answers.has(ticket) || this.cluster.traffic.result(ticket) !== undefined;
    while (!answered() && !stoppingFault(sim.faults)) {
      if (!sim.step(until)) {
        if (until !== Infinity) sim.idleUntil(until);
        break;
      }
      if (isOver()) break;
    }
    const response = this.#answers.get(ticket);
    this.#answers.delete(ticket);
    const traffic = trafficAnswer(this.cluster, ticket);
    const fault = stoppingFault(sim.faults);
    return {
      now: sim.now,
      ticket,
      ...(response ? { response } : {}),
      ...(traffic ? { traffic } : {}),
      ...(fault ? { fault: textOf(fault.error) } : {}),
    };
  }
}
