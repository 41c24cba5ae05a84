import type { Service } from '../../../../src/engine/api/core/service/fields.ts';
import { kindOfObject } from '../../../../src/engine/api/kinds.ts';
import type { KubeObject } from '../../../../src/engine/api/meta/ObjectMeta.ts';
import { prefixOf, storedForm } from '../../../../src/engine/apiserver/storage.ts';
import { ETCD_URL } from '../cluster/RealServer.ts';

/** Seconds that the objects get to reach etcd and the API server's caches. */
const FILL_S = 4;

/** Resources that a real API server does not store under their names. */
const PLACES: Readonly<Record<string, string>> = {
  nodes: 'minions',
  services: 'services/specs',
  endpoints: 'services/endpoints',
  ingresses: 'ingress',
  replicationcontrollers: 'controllers',
  customresourcedefinitions: 'apiextensions.k8s.io/customresourcedefinitions',
  apiservices: 'apiregistration.k8s.io/apiservices',
};

/** A time as objects have it, as `describe` prints it, and as `diff` does; without fractions. */
const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d|\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d/g;

/** Moves all times in a text by whole seconds. */
function moved(text: string, seconds: number): string {
  return text.replace(TIME, (time) => {
    const isDescribed = time.includes(',');
    const date = new Date(Date.parse(isDescribed ? `${time} GMT` : `${time}Z`) + seconds * 1000);
    if (!(date.getUTCFullYear() > 2010)) return time;
    return isDescribed
      ? date.toUTCString().slice(0, -4)
      : date.toISOString().slice(0, 19).replace('T', time[10]!);
  });
}

/** Returns the IPAddresses of a Service. Without them the API server warns and repairs. */
function addressesOf(o: KubeObject): readonly KubeObject[] {
  if (o.kind !== 'Service') return [];
  const { name, namespace, creationTimestamp } = o.metadata ?? {};
  const addresses = ((o as Service).spec?.clusterIPs ?? []).filter((ip) => ip !== 'None');
  const labels = { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' };
  return addresses.map((ip) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IPAddress',
    metadata: { name: ip, labels, ...(creationTimestamp && { creationTimestamp }) },
    spec: { parentRef: { group: '', resource: 'services', namespace, name } },
  }));
}

async function put(key: string, value: string): Promise<string> {
  const body = JSON.stringify({ key: btoa(key), value: Buffer.from(value).toString('base64') });
  const response = await fetch(`${ETCD_URL}/v3/kv/put`, { method: 'POST', body });
  return ((await response.json()) as { header: { revision: string } }).header.revision;
}

/**
 * Recorded objects in a real etcd, as `SimulatedServer` has them in a simulated one. Their times are
 * moved to the present, so that they have their recorded ages.
 */
export class RestoredState {
  /** When they are as old as recorded, in milliseconds since the epoch. */
  readonly at: number;
  readonly #seconds: number;
  /** The recorded resourceVersion for each of this store. */
  readonly #versions = new Map<string, string | undefined>();

  constructor(recordedAt: string) {
    this.#seconds = Math.ceil((Date.now() - Date.parse(recordedAt)) / 1000) + FILL_S;
    this.at = Date.parse(recordedAt) + this.#seconds * 1000;
  }

  async fill(objects: readonly KubeObject[]): Promise<void> {
    await this.#put(objects.flatMap(addressesOf));
    await this.#put(objects);
  }

  async #put(objects: readonly KubeObject[]): Promise<void> {
    const writes = objects.map(async (o) => {
      const kind = kindOfObject(o.apiVersion ?? '', o.kind ?? '');
      if (!kind) return;
      const { namespace = '', name = '', resourceVersion } = o.metadata ?? {};
      const value = moved(JSON.stringify(storedForm(o)), this.#seconds);
      const key = prefixOf(PLACES[kind.resource] ?? kind.resource, namespace) + name;
      this.#versions.set(await put(key, value), resourceVersion);
    });
    await Promise.all(writes);
  }

  /** Returns an output with the times and resourceVersions of the recorded objects. */
  asRecorded(text: string): string {
    return moved(text, -this.#seconds).replace(
      /(?<=resourceVersion"?: ?")\d+/g,
      (version) => this.#versions.get(version) ?? version,
    );
  }
}
