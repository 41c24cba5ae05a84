import { base64Decode } from '../go/base64.ts';
import { goQuote } from '../go/goQuote.ts';
import type { Certificate } from '../api/certificates/Certificate.ts';
import {
  authenticationError,
  CERTIFICATE_HEADER,
  UNVERIFIED,
  verifyError,
} from '../api/certificates/goVerify.ts';
import { certificatesIn, keyPairError } from '../api/certificates/keyPair.ts';
import { YEAR_US } from '../api/certificates/placeholders.ts';
import { readCertificates } from '../api/certificates/readPem.ts';
import { ENDPOINT_IP } from '../api/kubeconfig/clusterEndpoint.ts';
import { PKI_FOLDER } from '../api/nodePaths.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { SECOND } from '../sim/time.ts';
import { klog } from '../startup/klog.ts';
import type { OwnContainer } from '../startup/OwnContainer.ts';
import { flagIn, ownContainer } from '../startup/OwnContainer.ts';
import type { ApiRequest } from '../api/Request.ts';

/** The flags of each pair, and the name of kubeadm's files. */
const USES = {
  serving: ['tls-cert-file', 'tls-private-key-file', 'apiserver'],
  kubelets: ['kubelet-client-certificate', 'kubelet-client-key', 'apiserver-kubelet-client'],
  etcd: ['etcd-certfile', 'etcd-keyfile', 'apiserver-etcd-client'],
} as const;

type Use = keyof typeof USES;

/** A certificate that was read together with its key. */
interface Pair {
  readonly file: string;
  readonly pem: string;
  readonly certificate: Certificate;
}

/** The least interval of the lines about refused certificates. */
const REPORT_US = 5 * SECOND;

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'certificates', ServerCertificates> {}
}

/** Returns the paths of the certificate and the key of a pair. */
function pathsOf(container: OwnContainer, use: Use): readonly (string | undefined)[] {
  return USES[use].slice(0, 2).map((flag) => flagIn(container, flag));
}

/** Returns the pair in two files, or why they are none. */
function readPair(container: OwnContainer, [file, keyFile]: readonly (string | undefined)[]) {
  const [crt, key] = [file, keyFile].map((path) => path && container.read(path));
  if (crt === undefined || key === undefined)
    return `open ${crt === undefined ? file : keyFile}: no such file or directory`;
  const pem = certificatesIn(crt);
  return keyPairError(crt, key) ?? { file: file!, pem, certificate: readCertificates(pem)[0]! };
}

/**
 * The certificates of an API server: the one that it serves, and those that it presents to kubelets
 * and to etcd. It reads them at its start, and again when their files change.
 * Models: apiserver pkg/server/dynamiccertificates, pkg/authentication/request/x509
 */
export class ServerCertificates implements Part {
  readonly state = {
    /** Is null while the process runs with the files of the boot. */
    pairs: null as Readonly<Partial<Record<Use, Pair>>> | null,
    /** Whether the record of the process's failure is about one of the pairs. */
    isRecorded: false,
    reportedAt: 0,
  };
  readonly handlers = {
    review: () => this.#review(),
  };
  readonly mayBeAbsent = true;
  /** The address of the machine. */
  ip = ENDPOINT_IP;
  readonly #actor: Actor;
  /** Derived. */
  #installed: Partial<Record<Use, Pair>> | undefined;

  constructor(actor: Actor) {
    this.#actor = actor;
  }

  /** The PEM that it serves; undefined when it has made its own. */
  get served(): string | undefined {
    return this.#all().serving?.pem;
  }

  onStart(): void {
    this.state.isRecorded = false;
    if (this.state.pairs) this.#actor.after(0, 'certificates.review', undefined);
  }

  /** Reads the pairs of a start. */
  read(container: OwnContainer): void {
    this.state.pairs = this.#readAll(container);
  }

  /** Reads the pairs that a file belongs to. One that has become unusable stays as it was. */
  reload(container: OwnContainer, changed: string): void {
    for (const use of Object.keys(USES) as Use[]) {
      const paths = pathsOf(container, use);
      if (!paths.some((path) => path && container.hostPath(path) === changed)) continue;
      const pair = readPair(container, paths);
      const old = this.#all();
      this.#actor.sim.changes(this.#actor);
      this.state.pairs = typeof pair === 'string' ? old : { ...old, [use]: pair };
      this.#actor.sim.schedule(this.#actor, this.#actor.now, 'certificates.review', undefined);
      if (typeof pair !== 'string' || use !== 'serving') continue;
      const text = `"Unhandled Error" err=${goQuote(`key failed with : ${pair}`)} logger="UnhandledError"`;
      container.log(klog('E', this.#actor.now, 'dynamic_serving_content.go:221', text));
    }
  }

  /** Returns a pair; undefined also for one of the boot that cannot have expired. */
  pair(use: Use): Pair | undefined {
    const { sim, now } = this.#actor;
    return this.state.pairs || now > sim.epoch + YEAR_US ? this.#all()[use] : undefined;
  }

  /** Returns why the peer of a pair refuses it now, or undefined. */
  errorOf(use: 'serving' | 'kubelets', host?: string): string | undefined {
    const pair = this.pair(use);
    return pair && verifyError(pair.certificate, this.#actor.now, host);
  }

  /** Returns whether the client certificate of a request is refused, and logs why. */
  refuses({ headers }: ApiRequest): boolean {
    const presented = headers?.[CERTIFICATE_HEADER];
    if (presented === undefined) return false;
    const [certificate] = readCertificates(base64Decode(presented));
    const error = certificate && verifyError(certificate, this.#actor.now);
    if (!error) return false;
    const text = `"Unable to authenticate the request" err=${goQuote(authenticationError(error))}`;
    this.#log(text);
    return true;
  }

  #all(): Readonly<Partial<Record<Use, Pair>>> {
    if (this.state.pairs) return this.state.pairs;
    const container = ownContainer(this.#actor);
    return container ? (this.#installed ??= this.#readAll(container, true)) : {};
  }

  /** The pairs of the boot are read from kubeadm's paths. */
  #readAll(container: OwnContainer, isBoot = false): Partial<Record<Use, Pair>> {
    const pairs = (Object.keys(USES) as Use[]).flatMap((use) => {
      const installed = ['crt', 'key'].map((end) => `${PKI_FOLDER}/${USES[use][2]}.${end}`);
      const pair = readPair(container, isBoot ? installed : pathsOf(container, use));
      return typeof pair === 'string' ? [] : [[use, pair] as const];
    });
    return Object.fromEntries(pairs);
  }

  /** Keeps the record of a refused pair, until the next date at which one changes. */
  #review(): void {
    const { now } = this.#actor;
    const container = ownContainer(this.#actor);
    const serving = this.errorOf('serving', this.ip);
    const served = serving ?? this.errorOf('serving', ENDPOINT_IP);
    const kubelets = this.errorOf('kubelets');
    const use = served ? 'serving' : 'kubelets';
    if (served ?? kubelets) {
      const { file } = this.pair(use)!;
      const log = served ? UNVERIFIED + served : authenticationError(kubelets!);
      const setting = `--${USES[use][0]}`;
      container?.record?.({ kind: 'certificate', log, setting, value: file, source: { file } });
    } else if (this.state.isRecorded) container?.recover();
    this.state.isRecorded = (served ?? kubelets) !== undefined;
    const dates = Object.values(this.#all()).flatMap(({ certificate: c }) => [c.from, c.until + 1]);
    const next = Math.min(...dates.filter((date) => date > now));
    if (next >= now + YEAR_US / 12) return;
    this.#actor.sim.because(0, 0);
    this.#actor.after(next - now, 'certificates.review', undefined);
  }

  #log(text: string): void {
    const { now } = this.#actor;
    if (now < this.state.reportedAt + REPORT_US) return;
    this.state.reportedAt = now;
    ownContainer(this.#actor)?.log(klog('E', now, 'authentication.go:75', text));
  }
}
