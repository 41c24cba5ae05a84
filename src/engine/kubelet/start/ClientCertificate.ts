import { authenticationError } from '../../api/certificates/goVerify.ts';
import { YEAR_US } from '../../api/certificates/placeholders.ts';
import type { Containerd } from '../../runtime/Containerd.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import type { KubeletLog } from '../kubeletLine.ts';
import type { Configuration } from './Configuration.ts';
import type { OwnCertificate } from './KubeletSettings.ts';
import type { TlsBootstrap } from './TlsBootstrap.ts';
import { KUBELET_CLIENT_PEM } from '../../api/nodePaths.ts';

/** The share of a certificate's time after which it is rotated. The real one draws it from 0.7 to 0.9. */
const ROTATION_SHARE = 0.8;

const EXPIRED =
  'No valid client certificate is found but the server is not responsive. A restart may be necessary to retrieve new initial credentials.';

interface CertificateParts {
  readonly configuration: Configuration;
  readonly requests: () => TlsBootstrap;
  readonly runtime: () => Containerd;
  readonly log: KubeletLog;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'certificate', ClientCertificate> {}
}

/**
 * Rotates the kubelet's client certificate, and gives it up when it has expired.
 * Models: client-go util/certificate, pkg/kubelet/certificate/transport.go
 */
export class ClientCertificate implements Part {
  readonly state = {};
  readonly handlers = {
    /** The kubelet's server has refused the certificate of an API server. */
    refused: (error: string) =>
      void this.#in.log({
        at: 'server.go:376',
        text: 'Unable to authenticate the request due to an error',
        fields: { err: authenticationError(error) },
      }),
  };
  readonly mayBeAbsent = true;
  readonly #actor: Actor;
  readonly #in: CertificateParts;
  readonly #installed: OwnCertificate;

  constructor(actor: Actor, parts: CertificateParts) {
    this.#actor = actor;
    this.#in = parts;
    const from = actor.sim.epoch;
    this.#installed = { from, until: from + YEAR_US, file: KUBELET_CLIENT_PEM };
    actor.addPart('certificate', this);
  }

  /** Whether its requests have become anonymous. */
  get isExpired(): boolean {
    return this.#actor.now > (this.#own?.until ?? Infinity);
  }

  get #own(): OwnCertificate | undefined {
    const { read } = this.#in.configuration.state;
    return read ? read.certificate : this.#installed;
  }

  /** Is called with each answer of the API, which a kubelet gets at least every 10 s. */
  check(): void {
    const own = this.#own;
    if (!own || this.#actor.now < own.from + (own.until - own.from) * ROTATION_SHARE) return;
    if (!this.isExpired) return this.#in.requests().rotate();
    const { failures } = this.#in.runtime();
    if (failures.get('kubelet')) return;
    const log = this.#in.log({ at: 'transport.go:119', text: EXPIRED, fields: { err: '' } });
    failures.record({ program: 'kubelet', kind: 'certificate', log, source: { file: own.file } });
  }
}
