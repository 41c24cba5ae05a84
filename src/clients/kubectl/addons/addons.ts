import type { Deployment } from '../../../engine/api/apps/deployment/fields.ts';
import { HOST_PORT_ANNOTATION } from '../../../engine/api/core/service/hostPortStandIn.ts';
import { MS, SECOND } from '../../../engine/sim/time.ts';
import GATEWAY from '../../../course/scenarios/gateway/controller.yaml?raw';
import { gatewayDefinitions } from '../../../course/scenarios/gateway/definitions.ts';
import { APPLY_DEFAULTS } from '../../../engine/kubectl/apply/applyRequests.ts';
import { applyObject } from '../apply/applyObject.ts';
import { Client } from '../client/Client.ts';
import { hasReason, KubectlError } from '../../../engine/kubectl/errors.ts';
import type { Transport } from '../client/Transport.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../manifest/manifestObjects.ts';
import { listAt, mapAt, textAt } from '../print/read.ts';
import { learnKinds } from '../resources/customKinds.ts';
import { ingressObjects, manifestOf, metricsServerObjects } from './published.ts';

interface Addon {
  /** Its Deployment, below `namespaces/`. */
  readonly deployment: string;
  readonly manifest: (client: Client) => string | Promise<string>;
  /** Its CustomResourceDefinitions. Those that the cluster has from elsewhere stay as they are. */
  readonly definitions?: () => string;
  /** Its Deployment answers a webhook, so minikube waits until that is ready. */
  readonly isAwaited?: true;
}

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** The label of the definitions that an add-on has installed. */
const INSTALLED = 'kubarium/addon';

/** Time for a definition to be served or an object to be deleted, and the interval of the checks. */
const WAIT_US = 60 * SECOND;
const CHECK_US = 200 * MS;

/** The nodes write their rules for a new endpoint within this time. */
const RULES_US = 1200 * MS;

/** Returns the address of a node; by default of the first. */
export async function nodeAddress(client: Client, name = ''): Promise<string> {
  const path = `/api/v1/nodes${name && `/${name}`}`;
  const answer = await client.ask({ method: 'GET', path });
  const addresses = listAt(listAt(answer, 'items')[0] ?? answer, 'status.addresses');
  return textAt(
    addresses.find((a) => a['type'] === 'InternalIP'),
    'address',
  );
}

/** Returns the controller of the Ingress template as minikube has it: the default class, at `minikube ip`, with its webhook. */
async function ingressManifest(client: Client): Promise<string> {
  const patches: Readonly<Record<string, object>> = {
    IngressClass: {
      metadata: { annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
    },
    Service: {
      metadata: { annotations: { [HOST_PORT_ANNOTATION]: 'true' } },
      spec: { type: 'NodePort', externalIPs: [await nodeAddress(client)] },
    },
  };
  return manifestOf(ingressObjects('minikube', patches));
}

const ADDONS = new Map<string, Addon>([
  [
    'gateway',
    {
      deployment: 'gateway-system/deployments/gateway-controller',
      manifest: () => GATEWAY,
      definitions: gatewayDefinitions,
    },
  ],
  [
    'ingress',
    {
      deployment: 'ingress-nginx/deployments/ingress-nginx-controller',
      manifest: ingressManifest,
      isAwaited: true,
    },
  ],
  [
    'metrics-server',
    {
      deployment: 'kube-system/deployments/metrics-server',
      manifest: () => manifestOf(metricsServerObjects('minikube')),
    },
  ],
]);

export const ADDON_NAMES: readonly string[] = [...ADDONS.keys()];

function objectsIn(text: string) {
  return manifestObjects(text, 'STDIN', { namespace: 'default', enforce: false }).infos;
}

function isEstablished(definition: unknown): boolean {
  const all = listAt(definition, 'status.conditions');
  return all.some((c) => c['type'] === 'Established' && c['status'] === 'True');
}

function descriptionOf(definition: unknown): string {
  return textAt(listAt(definition, 'spec.versions')[0], 'schema.openAPIV3Schema.description');
}

/** Installs and removes the add-ons of `ADDON_NAMES`, as an ordinary client. */
export class Addons {
  readonly #client: Client;
  readonly #sleep: (us: number) => Promise<void>;

  constructor(transport: Transport, signal = new AbortController().signal) {
    this.#client = new Client(transport, () => undefined, signal);
    this.#sleep = (us) => transport.sleep(us, signal);
  }

  async isEnabled(name: string): Promise<boolean> {
    const path = `/apis/apps/v1/namespaces/${ADDONS.get(name)!.deployment}`;
    return (await this.#client.send({ method: 'GET', path })).code === 200;
  }

  /**
   * Returns false if an add-on that is waited for has not become ready. It stays installed.
   * `onWait` is called when that wait begins.
   */
  async enable(name: string, onWait?: () => void): Promise<boolean> {
    const { definitions, manifest, deployment, isAwaited } = ADDONS.get(name)!;
    if (definitions) await this.#define(name, definitions());
    for (const info of objectsIn(await manifest(this.#client))) {
      if (info.kind.kind === 'Namespace')
        await this.#awaitRemoval(`/api/v1/namespaces/${info.name}`);
      await this.#apply(info);
    }
    if (!isAwaited) return true;
    onWait?.();
    return this.#awaitReady(`/apis/apps/v1/namespaces/${deployment}`);
  }

  /** Deleting a definition deletes its objects. */
  async disable(name: string): Promise<void> {
    const { definitions, manifest } = ADDONS.get(name)!;
    if (definitions) await learnKinds(this.#client);
    for (const info of objectsIn(await manifest(this.#client))) {
      const body = { propagationPolicy: 'Background' };
      await this.#client.delete(info.kind, info, body, {}).catch((error: unknown) => {
        if (!hasReason(error, 'NotFound')) throw error;
      });
    }
    for (const info of objectsIn(definitions?.() ?? '')) {
      const path = `${DEFINITIONS}/${info.name}`;
      const { body } = await this.#client.send({ method: 'GET', path });
      // A server-side apply of other definitions leaves the label.
      const isOwn =
        mapAt(body, 'metadata.labels')[INSTALLED] === name &&
        descriptionOf(body) === descriptionOf(info.object);
      if (isOwn) await this.#client.ask({ method: 'DELETE', path });
    }
  }

  #apply(info: Info): Promise<unknown> {
    const hooks = { warn: () => undefined, sleep: this.#sleep };
    return applyObject(this.#client, info, APPLY_DEFAULTS, hooks);
  }

  /** Reads an object until `isDone` accepts the response. */
  async #await(path: string, failure: string, isDone: (body: unknown) => boolean): Promise<void> {
    for (let waited = 0; waited < WAIT_US; waited += CHECK_US) {
      if (isDone((await this.#client.send({ method: 'GET', path })).body)) return;
      await this.#sleep(CHECK_US);
    }
    throw new KubectlError(failure);
  }

  async #awaitReady(path: string): Promise<boolean> {
    for (let waited = 0; waited < WAIT_US; waited += SECOND) {
      const { body } = await this.#client.send({ method: 'GET', path });
      if ((body as Deployment | undefined)?.status?.readyReplicas) {
        // The template's controller may have been ready long before the webhook's Service existed.
        await this.#sleep(RULES_US);
        return true;
      }
      await this.#sleep(SECOND);
    }
    return false;
  }

  /** Waits until an object that an earlier `disable` has deleted is gone. */
  #awaitRemoval(path: string): Promise<void> {
    const failure = `${path} is still being deleted`;
    return this.#await(path, failure, (o) => textAt(o, 'metadata.deletionTimestamp') === '');
  }

  async #define(addon: string, text: string): Promise<void> {
    const all = objectsIn(text);
    for (const info of all) {
      const path = `${DEFINITIONS}/${info.name}`;
      await this.#awaitRemoval(path);
      if ((await this.#client.send({ method: 'GET', path })).code === 200) continue;
      const metadata = { ...info.object.metadata, labels: { [INSTALLED]: addon } };
      await this.#apply({ ...info, object: { ...info.object, metadata } });
    }
    for (const { name } of all)
      await this.#await(`${DEFINITIONS}/${name}`, `${name} is not established`, isEstablished);
    await learnKinds(this.#client);
  }
}
