import type { LoadCommand } from '../../../engine/api/ClusterCommand.ts';
import { isNumericHost } from '../../../engine/go/ip.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Choice } from '../../../protocol/parties.ts';
import { OUTSIDE_CLIENT } from '../../../protocol/parties.ts';
import { isForwarded, parseAddress, urlOf } from '../application/request/address.ts';
import type { Port } from '../traffic/view/TrafficDriver.ts';
import { addressOf, Obstacle, TrafficDriver } from '../traffic/view/TrafficDriver.ts';
import { entryService } from './entryService.ts';

/** A new load balancer has its address by then. Until it does, requests would go to a single node, µs. */
const BALANCER_US = 3e6;

/** The name of a Pod that was added to send requests, as the end of its key. */
export const ADDED_CLIENT = /\/client(?:-\d+)?$/;

/** Who sends the requests, and where to. */
export type Aim = Pick<LoadCommand, 'command' | 'pod'>;

/** Finds out where users' requests can go, and adds the objects that they need. */
export class Sender {
  /** What has been added to the cluster. */
  added: 'example' | 'client' | undefined;
  readonly #order: Port['order'];
  readonly #driver: TrafficDriver;

  constructor(port: Port) {
    this.#order = port.order;
    this.#driver = new TrafficDriver(port);
  }

  /** Returns the aim of a browser outside of the cluster; undefined if it cannot repeat a request there. */
  async fromOutside(typed: string): Promise<Aim | undefined> {
    const address = parseAddress(typed);
    if (typeof address === 'string' || isForwarded(address)) return undefined;
    const { host } = address;
    const isKnown = isNumericHost(host) || (await this.#order({ ask: 'outsideIP', host })) !== '';
    return isKnown ? { command: ['curl', urlOf(address)] } : undefined;
  }

  /** Returns the aim of a Pod that calls a Service. Unless one is named, it is a Pod that no rollout replaces. */
  async fromPod({ service, client }: Choice): Promise<Aim> {
    const driver = this.#driver;
    driver.choice = { service, client };
    await driver.leave();
    const parties = await driver.parties();
    if (!parties.target) throw new Obstacle('noClient');
    const pods = parties.clients.filter((name) => name !== OUTSIDE_CLIENT);
    let pod = pods.find((name) => name === client) ?? pods.find((name) => ADDED_CLIENT.test(name));
    if (pod === undefined) {
      await driver.addClient();
      this.added ??= 'client';
      pod = driver.choice.client;
    }
    return { command: ['curl', `http://${addressOf(parties.target)}/`], pod };
  }

  /** Returns the aim for a Service and a client, which may be the one outside. */
  async between(choice: Choice): Promise<Aim> {
    const all =
      choice.client === OUTSIDE_CLIENT ? await this.#order({ ask: 'outsideAddresses' }) : [];
    const own = all.find(({ object }) => object === `Service/${choice.service}`);
    return (own && (await this.fromOutside(own.address))) ?? this.fromPod(choice);
  }

  /** Returns the aim for what the user has typed. A port-forward takes no load, but a typing mistake must not go unnoticed. */
  async typed(text: string): Promise<Aim> {
    const address = parseAddress(text);
    const isForward = typeof address !== 'string' && isForwarded(address);
    if (!isForward && !(await this.fromOutside(text))) throw new Obstacle('unknownAddress', text);
    return this.usual(text, false);
  }

  /** Returns the first aim that works: the browser's address, any other outside, a Service, or the example. */
  async usual(typed: string, mayAddExample: boolean): Promise<Aim> {
    let [first] = await this.#order({ ask: 'outsideAddresses' });
    const isEarly = first?.awaitsBalancer && first.address === typed;
    if (first?.awaitsBalancer) {
      await this.#order({ ask: 'advance', us: BALANCER_US });
      [first] = await this.#order({ ask: 'outsideAddresses' });
    }
    const outside =
      (await this.fromOutside(isEarly ? '' : typed)) ??
      (await this.fromOutside(first?.address ?? ''));
    if (outside) return outside;
    if (mayAddExample && !(await this.#driver.parties()).target) {
      await this.#driver.addExample();
      this.added = 'example';
      return this.fromPod(this.#driver.choice);
    }
    const { facts } = await this.#order({ ask: 'application', open: [], known: 0 });
    const entry = facts && entryService(facts);
    return this.fromPod({ service: entry ? parseKey(entry.key).fullName : '', client: '' });
  }
}
