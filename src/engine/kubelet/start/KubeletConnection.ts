import type { UserInfo } from '../../api/Request.ts';
import type { ApiClientOptions } from '../../client/ApiClient.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { ClientCertificate } from './ClientCertificate.ts';
import type { Configuration } from './Configuration.ts';

/** The server and the identity that the kubelet's client takes from its kubeconfig. */
export class KubeletConnection implements ApiClientOptions {
  readonly userAgent = 'kubelet';
  readonly #configuration: Configuration;
  readonly #all: (machine?: string) => readonly Actor[];
  readonly #certificate: ClientCertificate;

  /** `all` returns the API servers behind the cluster's address, or behind that of a machine. */
  constructor(
    configuration: Configuration,
    all: (machine?: string) => readonly Actor[],
    certificate: ClientCertificate,
  ) {
    this.#configuration = configuration;
    this.#all = all;
    this.#certificate = certificate;
  }

  get user(): UserInfo {
    const { reach } = this.#configuration.settings;
    const user = 'user' in reach && !this.#certificate.isExpired && reach.user;
    return user || { username: 'system:anonymous', groups: [] };
  }

  host(): string | undefined {
    const { server, skipsVerification } = this.#configuration.settings;
    return skipsVerification ? undefined : server.replaceAll(/^https:\/\/|:\d+$/g, '');
  }

  onAnswer(): void {
    this.#certificate.check();
  }

  servers(): readonly Actor[] {
    const { reach } = this.#configuration.settings;
    if ('error' in reach) return [];
    return this.#all(reach.machine);
  }
}
