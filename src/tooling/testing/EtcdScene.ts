import { controlPlaneMachine } from '../../engine/api/machines.ts';
import type { EtcdCluster } from '../../engine/etcd/members/EtcdCluster.ts';
import type { OwnContainer } from '../../engine/startup/OwnContainer.ts';
import { ProgramExit } from '../../engine/startup/ProgramExit.ts';
import { RaftChecker } from '../../engine/checkers/checkRaft.ts';
import type { Handlers, Part } from '../../engine/sim/Actor.ts';
import { Actor } from '../../engine/sim/Actor.ts';
import { Simulation } from '../../engine/sim/Simulation.ts';
import { MS } from '../../engine/sim/time.ts';
import type { Etcd } from '../../engine/etcd/Etcd.ts';
import { EtcdActor } from '../../engine/etcd/EtcdActor.ts';
import type { EtcdRequest, EtcdResponse, EtcdWatchReply } from '../../engine/etcd/EtcdApi.ts';

interface Answer {
  readonly response: EtcdResponse;
  readonly start: number;
  readonly end: number;
  readonly request: EtcdRequest;
}

/** A client of one member that records all that it receives; test state only. */
class Client implements Part {
  readonly state = {};
  readonly answers: Answer[] = [];
  readonly events: EtcdWatchReply['events'][number][] = [];
  readonly closed: string[] = [];
  readonly #calls = new Map<number, { start: number; request: EtcdRequest }>();
  readonly #actor: Actor;
  #id = 0;
  readonly handlers: Handlers = {
    response: (d: { id: number; response: EtcdResponse }) => {
      const call = this.#calls.get(d.id)!;
      this.answers.push({ ...call, response: d.response, end: this.#actor.now });
    },
    event: (d: EtcdWatchReply) => void this.events.push(...d.events),
    refused: () => undefined,
    closed: (d: { reason: string }) => void this.closed.push(d.reason),
  };

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  call(member: Actor, request: EtcdRequest): void {
    const id = ++this.#id;
    this.#calls.set(id, { start: this.#actor.now, request });
    const call = { id, client: this.#actor.id, request };
    this.#actor.send(member, 'etcd.request', call, { bounce: 'etcdClient.refused' });
  }
}

class ClientActor extends Actor {
  readonly client = this.addPart('etcdClient', new Client(this));
}

/** etcd processes on machines cp-1, cp-2, … with a client each, checked after every step. */
export class EtcdScene {
  readonly sim: Simulation;
  readonly members: EtcdActor[] = [];
  readonly clients: ClientActor[];
  readonly checker = new RaftChecker();

  /** `spare` more machines have no member at first. */
  constructor(seed: number, size = 3, spare = 0) {
    this.sim = new Simulation(seed);
    const hosts = Array.from({ length: size + spare }, (_, i) => controlPlaneMachine(i));
    const founders = hosts.slice(0, size);
    for (const { name, ip } of hosts) {
      const place = { ip, founders, peers: () => this.members };
      this.members.push(new EtcdActor(this.sim, name, place));
    }
    this.clients = this.members.map((m) => new ClientActor(this.sim, m.machine, 'client'));
    for (const a of [...this.members.slice(0, size), ...this.clients]) this.sim.start(a);
  }

  get etcds(): Etcd[] {
    return this.members.map((m) => m.etcd);
  }

  run(us: number): void {
    const until = this.sim.now + us;
    while (this.sim.step(until)) this.checker.check(this.etcds);
    this.sim.idleUntil(until);
    if (this.sim.faults.length > 0) throw this.sim.faults[0]!.error;
  }

  leader(): EtcdActor | undefined {
    const up = this.members.filter((m) => m.up && m.etcd.state.role === 'leader');
    return up.sort((x, y) => y.etcd.state.term - x.etcd.state.term)[0];
  }

  put(i: number, key: string, value: unknown): Answer {
    return this.ask(i, put(key, value));
  }

  /** Starts a process without data as the member that was added for its machine. Returns false when it ends at once. */
  join(i: number, cluster: EtcdCluster): boolean {
    const { name, ip } = controlPlaneMachine(i);
    const own = `http://${ip}:2380`;
    const all = cluster.members.map(
      (m) => `${m.peerUrls[0] === own ? name : m.key}=${m.peerUrls[0]}`,
    );
    const flags = `--name=${name} --listen-peer-urls=${own} --initial-cluster=${all.join()} --initial-cluster-state=existing`;
    try {
      this.members[i]!.configure(testContainer(['etcd', ...flags.split(' ')]));
    } catch (error) {
      if (error instanceof ProgramExit) return false;
      throw error;
    }
    this.sim.start(this.members[i]!);
    return true;
  }

  /** Sends a request to a member and runs until its answer. */
  ask(i: number, request: EtcdRequest): Answer {
    const { client } = this.clients[i]!;
    client.call(this.members[i]!, request);
    const n = client.answers.length;
    for (let t = 0; t < 100 && client.answers.length === n; t++) this.run(100 * MS);
    return client.answers.at(-1)!;
  }
}

/** Returns the request that writes a key. */
export function put(key: string, value: unknown): EtcdRequest {
  return { type: 'txn', compare: [], success: [{ op: 'put', key, value }], failure: [] };
}

/** Returns a container with these files, whose whole disk is the machine's. */
export function testContainer(
  argv: readonly string[],
  files: Readonly<Record<string, string>> = {},
): OwnContainer {
  const ignore = (): void => undefined;
  const reports = {
    log: ignore,
    notModelled: ignore,
    cripple: ignore,
    recover: ignore,
    exit: ignore,
  };
  return {
    ip: '',
    image: 'etcd',
    argv,
    env: {},
    read: (path) => files[path],
    hostPath: (path) => path,
    ...reports,
  };
}
