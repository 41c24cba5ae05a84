import { ApiServerActor } from '../../../engine/apiserver/ApiServerActor.ts';
import type {
  ApiReply,
  ApiRequest,
  ApiResponse,
  ApiWatchReply,
  WatchEvent,
} from '../../../engine/api/Request.ts';
import { EtcdActor } from '../../../engine/etcd/EtcdActor.ts';
import { webhookProgramIn } from '../../../engine/machine/webhookProgramIn.ts';
import type { Handlers, Part } from '../../../engine/sim/Actor.ts';
import { Actor } from '../../../engine/sim/Actor.ts';
import type { Keyframe } from '../../../engine/sim/Simulation.ts';
import { Simulation } from '../../../engine/sim/Simulation.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { CaseServer } from './apiCase.ts';
import { CASE_SERVICE_RANGE, CASE_USERS } from './apiCase.ts';
import { ServiceNetwork } from './ServiceNetwork.ts';

/** The server's, in the endpoints of the Service `kubernetes`. */
const ADDRESS = '192.168.10.1';

/** Sends one request at a time and keeps what comes back. */
class ReplayClient extends Actor implements Part {
  readonly state = {};
  response: ApiResponse | undefined;
  events: WatchEvent[] = [];
  closed = false;
  #id = 0;
  #waiting = 0;
  readonly handlers: Handlers = {
    response: (d: ApiReply) => {
      if (d.id === this.#waiting) this.response = d.response;
    },
    watch: (d: ApiWatchReply) => {
      if (d.id === this.#waiting) this.events.push(d.event);
    },
    closed: (d: { id: number }) => {
      if (d.id === this.#waiting) this.closed = true;
    },
    refused: () => {
      this.response = { code: 0, body: 'connection refused' };
    },
  };

  constructor(sim: Simulation) {
    super(sim, 'client', 'replay');
    this.addPart('api', this);
  }

  begin(server: Actor, request: ApiRequest): void {
    this.#waiting = ++this.#id;
    this.response = undefined;
    this.events = [];
    this.closed = false;
    const call = { id: this.#waiting, client: this.id, request };
    this.send(server, 'apiserver.request', call, { bounce: 'api.refused' });
  }
}

/** When the recordings were made: ages in tables count from there. */
const RECORDED = '2026-11-23T20:00:00Z';

/** One etcd, one API server, nothing else: as the recordings were made. */
export class ReplayCluster implements CaseServer {
  readonly #sim: Simulation;
  readonly #server: ApiServerActor;
  readonly #client: ReplayClient;
  readonly #fresh: Keyframe;

  constructor(seed = 1) {
    const sim = (this.#sim = new Simulation(seed, parseRfc3339(RECORDED)));
    const members: EtcdActor[] = [];
    const host = { name: 'cp-1', ip: '10.0.0.11' };
    members.push(
      new EtcdActor(sim, host.name, { ip: host.ip, founders: [host], peers: () => members }),
    );
    this.#server = new ApiServerActor(sim, 'cp-1', {
      member: () => members[0]!,
      tokens: CASE_USERS,
      ip: ADDRESS,
    });
    this.#server.apiServer.serviceCIDR = CASE_SERVICE_RANGE;
    this.#server.apiServer.webhookProgram = (pod, secrets) => webhookProgramIn(sim, pod, secrets);
    this.#client = new ReplayClient(sim);
    for (const a of sim.actors) sim.start(a);
    sim.start(new ServiceNetwork(sim, host.name));
    sim.runUntil(sim.now + 30 * SECOND);
    this.#fresh = sim.save();
  }

  /** Goes back to the fresh server. */
  reset(): void {
    this.#sim.load(this.#fresh);
  }

  /** Returns this server with a cache that still has a deleted object during the request after the deletion. */
  withLateCache(): CaseServer {
    const { cache } = this.#server.apiServer;
    const record = cache.record.bind(cache);
    let deleted = new Map<string, ReturnType<typeof record>>();
    return {
      pause: (seconds) => {
        deleted.clear();
        this.pause(seconds);
      },
      ask: (request) => {
        const outdated = deleted;
        deleted = new Map();
        cache.record = (key) => {
          if (request.method === 'DELETE') deleted.set(key, record(key));
          return record(key) ?? outdated.get(key);
        };
        try {
          return this.ask(request);
        } finally {
          cache.record = record;
        }
      },
    };
  }

  pause(seconds: number): void {
    this.#sim.runUntil(this.#sim.now + seconds * SECOND);
  }

  /** Sends a request and runs until it is answered; a watch until it is closed. */
  ask(request: ApiRequest): ApiResponse {
    const sim = this.#sim;
    const client = this.#client;
    sim.faults.length = 0;
    client.begin(this.#server, request);
    const until = sim.now + 60 * SECOND;
    while (client.response === undefined && sim.faults.length === 0 && sim.step(until));
    if (sim.faults.length > 0) throw sim.faults[0]!.error;
    const response = client.response ?? { code: 0, body: 'no answer' };
    if (response.watch !== true) return response;
    while (!client.closed && sim.step(until));
    return { ...response, body: client.events };
  }
}
