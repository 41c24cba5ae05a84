import type { Certificate, ServedCertificate } from '../../api/certificates/Certificate.ts';
import { secretCertificate } from '../../api/certificates/keyPair.ts';
import { DAY_US, toPem } from '../../api/certificates/placeholders.ts';
import { readCertificates } from '../../api/certificates/readPem.ts';
import { coversByCommonName, coversName, goNameError } from '../../api/certificates/verify.ts';
import type { Secret } from '../../api/core/secret/fields.ts';
import type { Ingress } from '../../api/networking/ingress/fields.ts';
import type { Informer } from '../../client/Informer.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import { PMap } from '../../sim/PMap.ts';
import { rfc3339 } from '../../sim/rfc3339.ts';
import { klog } from '../../startup/klog.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { flagIn } from '../../startup/OwnContainer.ts';

const FAKE = '/O=Acme Co/CN=Kubernetes Ingress Controller Fake Certificate';

/** The certificate of a host. With a `reason` it is the default one. */
export interface HostCertificate {
  /** `namespace/name` of the Ingress whose `spec.tls` decided. */
  readonly ingress: string;
  /** `namespace/name` of the Secret that it names, or ''. */
  readonly secret: string;
  readonly reason?: 'noSecretName' | 'noSecret' | 'invalidSecret' | 'wrongName';
}

function secretsOf({ metadata, spec }: Ingress): readonly string[] {
  return (spec?.tls ?? []).flatMap((t) =>
    t.secretName ? `${metadata?.namespace}/${t.secretName}` : [],
  );
}

/**
 * Loads the Secrets of `spec.tls` and chooses the certificate of each host. Secrets are watched
 * from the first time that one is needed.
 * Models: ingress-nginx controller createServers, store syncSecret, certificate.lua
 */
export class IngressCertificates implements Part {
  readonly state = {
    /** The last valid content of each Secret in use. */
    loaded: new PMap<string, ServedCertificate>(),
    /** The hosts of rules whose Ingress has `spec.tls`. */
    hosts: new PMap<string, HostCertificate>(),
    /** When the fake certificate was made; 0 before the first sync. */
    fakeSince: 0,
  };
  readonly handlers = {};
  readonly #actor: Actor;
  readonly #secrets: Informer<Secret>;
  readonly #container: OwnContainer;

  constructor(actor: Actor, secrets: Informer<Secret>, container: OwnContainer) {
    this.#actor = actor;
    this.#secrets = secrets;
    this.#container = container;
    actor.addPart('certificates', this);
  }

  onStart(): void {
    this.state.loaded.clear();
    this.state.hosts.clear();
    this.state.fakeSince = this.#actor.now;
  }

  /** Returns the keys of the Secrets that some Ingresses and the controller's flags name. */
  used(ingresses: readonly Ingress[]): ReadonlySet<string> {
    return new Set([...ingresses.flatMap(secretsOf), this.#defaultSecret()].filter(Boolean));
  }

  /** Begins to watch Secrets if any is used. */
  prepare(ingresses: readonly Ingress[]): void {
    if (this.used(ingresses).size > 0) this.#secrets.start();
  }

  /** Applies the Ingresses of a new configuration, the oldest first. */
  sync(ingresses: readonly Ingress[]): void {
    const { loaded, hosts } = this.state;
    const used = this.used(ingresses);
    this.state.fakeSince ||= this.#actor.now;
    this.prepare(ingresses);
    for (const key of loaded.keys()) if (!used.has(key)) loaded.delete(key);
    for (const key of used) this.#load(key);
    hosts.clear();
    for (const i of ingresses.filter(({ spec }) => spec?.tls?.length)) {
      for (const { host = '' } of i.spec!.rules ?? [])
        if (host !== '' && !hosts.get(host)) hosts.set(host, this.#choose(i, host));
    }
  }

  /** Returns what `spec.tls` has decided for a name; undefined when no such Ingress has the host. */
  hostOf(name: string): HostCertificate | undefined {
    const { hosts } = this.state;
    return hosts.get(name) ?? hosts.get(name.replace(/^[^.]+\./, '*.'));
  }

  /** Returns the certificate for the name in a handshake. */
  served(serverName = ''): ServedCertificate {
    const { secret = '', reason } = this.hostOf(serverName) ?? {};
    const { loaded, fakeSince } = this.state;
    const from = fakeSince || this.#actor.now;
    const fake = { key: `fake ${from}`, subject: FAKE, issuer: FAKE, isCA: false };
    const facts = { ...fake, from, until: from + 365 * DAY_US, names: ['DNS:ingress.local'] };
    const own = reason ? undefined : loaded.get(secret);
    return own ?? loaded.get(this.#defaultSecret()) ?? { pem: toPem('CERTIFICATE', facts) };
  }

  #defaultSecret(): string {
    return flagIn(this.#container, 'default-ssl-certificate') ?? '';
  }

  #warn(source: string, message: string): void {
    this.#container.log(klog('W', this.#actor.now, source, message));
  }

  /** A Secret that has become invalid keeps its former certificate. */
  #load(key: string): void {
    const secret = this.#secrets.get(key);
    const served = secret && secretCertificate(secret);
    if (typeof served === 'object') return this.state.loaded.set(key, served);
    if (!secret) this.state.loaded.delete(key);
    const hasPair = secret?.data?.['tls.crt'] !== undefined && 'tls.key' in secret.data;
    const invalid = hasPair
      ? `unexpected error creating SSL Cert: ${creationError(served!)}`
      : `secret "${key}" contains no keypair or CA certificate`;
    const missing = this.#secrets.synced
      ? `no object matching key "${key}" in local store`
      : 'failed to list *v1.Secret';
    this.#warn(
      'backend_ssl.go:47',
      `Error obtaining X.509 certificate: ${secret ? invalid : missing}`,
    );
  }

  #factsOf(secret: string): Certificate | undefined {
    return readCertificates(this.state.loaded.get(secret)?.pem ?? '')[0];
  }

  /** A host that `spec.tls` does not list gets the first of its Secrets that covers it. */
  #secretFor(i: Ingress, host: string): string {
    const listed = i.spec!.tls!.find((t) => t.hosts?.some((h) => h.toLowerCase() === host));
    if (listed) return listed.secretName ? `${i.metadata?.namespace}/${listed.secretName}` : '';
    const covers = (facts?: Certificate) => facts && coversName(facts, host);
    return secretsOf(i).find((secret) => covers(this.#factsOf(secret))) ?? '';
  }

  #choose(i: Ingress, host: string): HostCertificate {
    const secret = this.#secretFor(i, host);
    const choice = { ingress: `${i.metadata?.namespace}/${i.metadata?.name}`, secret };
    if (secret === '') return { ...choice, reason: 'noSecretName' };
    const facts = this.#factsOf(secret);
    const warn = (line: number, text: string): void => this.#warn(`controller.go:${line}`, text);
    if (!facts) {
      const text = `local SSL certificate ${secret} was not found. Using default certificate`;
      warn(1468, `Error getting SSL certificate "${secret}": ${text}`);
      return { ...choice, reason: this.#secrets.get(secret) ? 'invalidSecret' : 'noSecret' };
    }
    if (!coversName(facts, host)) {
      const error = `for server "${host}": ${goNameError(facts, host)}`;
      warn(1482, `Unexpected error validating SSL certificate "${secret}" ${error}`);
      warn(
        1483,
        'Validating certificate against DNS names. This will be deprecated in a future version',
      );
      if (!coversByCommonName(facts, host)) {
        const names = 'a Common Name or Subject Alternative Name';
        warn(1488, `SSL certificate "${secret}" does not contain ${names} ${error}`);
        warn(1489, 'Using default certificate');
        return { ...choice, reason: 'wrongName' };
      }
    }
    const leftUs = facts.until - this.#actor.now;
    const about = `SSL certificate for server "${host}"`;
    const end = `(${rfc3339(facts.until).replace('T', ' ').replace('Z', ' +0000 UTC')})`;
    if (leftUs < 0) warn(1499, `${about} expired ${end}`);
    else if (leftUs < 10 * DAY_US) warn(1501, `${about} is about to expire ${end}`);
    return choice;
  }
}

/** Models: ingress-nginx ssl CreateSSLCert */
function creationError(pairError: string): string {
  if (/any PEM data in certificate|certificate PEM data|"CERTIFICATE"/.test(pairError))
    return "no certificate PEM data found, make sure certificate content starts with 'BEGIN CERTIFICATE'";
  if (pairError.startsWith('x509')) return pairError;
  return `certificate and private key does not have a matching public key: ${pairError}`;
}
