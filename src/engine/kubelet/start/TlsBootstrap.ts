import { base64Decode, base64Encode } from '../../go/base64.ts';
import { hasCondition } from '../../api/certificates/certificatesigningrequest/conditions.ts';
import type { CertificateSigningRequest as Csr } from '../../api/certificates/certificatesigningrequest/fields.ts';
import { KUBELET_SIGNER, REQUESTS_PATH } from '../../api/certificates/kubeletRequests.ts';
import { fromPem, toPem } from '../../api/certificates/placeholders.ts';
import { KUBELET_CLIENT_PEM, PKI_FOLDER } from '../../api/nodePaths.ts';
import { kubeletCredentials } from '../../bootstrap/files/kubeconfigFiles.ts';
import type { Answer, ApiClient, ClientRequest, WatchStep } from '../../client/ApiClient.ts';
import type { HostFiles } from '../../runtime/files/HostFiles.ts';
import type { Actor, Part } from '../../sim/Actor.ts';
import type { StepsOf } from '../../sim/Steps.ts';
import { SECOND } from '../../sim/time.ts';
import type { KubeletLog } from '../kubeletLine.ts';
import type { Configuration } from './Configuration.ts';

/** The pause after a failure; the real one doubles from 2 s to 32 s. */
const RETRY_US = 8 * SECOND;

interface BootstrapParts {
  readonly api: ApiClient;
  readonly configuration: Configuration;
  readonly host: () => HostFiles;
  readonly log: KubeletLog;
  /** Has the controllers of requests begin to watch them. */
  readonly announce: () => void;
}

declare module '../../sim/Steps.ts' {
  interface Steps extends StepsOf<'tlsBootstrap', TlsBootstrap> {}
}

/**
 * Gets a kubelet's client certificate: the first one with its bootstrap kubeconfig, while its other
 * requests are anonymous, and each successor. Reduced: `kubelet.conf` is written at the end.
 * Models: pkg/kubelet/certificate, client-go util/certificate
 */
export class TlsBootstrap implements Part {
  readonly state = {
    /** The name of its request, and the id of the watch on it. */
    request: '',
    watch: 0,
    /** Whether it has asked for the successor of its certificate. */
    isRotating: false,
  };
  readonly handlers = {
    ask: () => this.#ask(),
    created: (a: Answer) => this.#created(a),
    changed: (step: Answer | WatchStep) => this.#changed(step),
  };
  readonly mayBeAbsent = true;
  readonly #actor: Actor;
  readonly #in: BootstrapParts;

  constructor(actor: Actor, parts: BootstrapParts) {
    this.#actor = actor;
    this.#in = parts;
    actor.addPart('tlsBootstrap', this);
  }

  onStart(): void {
    this.state.request = '';
    this.state.isRotating = false;
    if (this.#in.configuration.settings.bootstrap)
      this.#actor.after(0, 'tlsBootstrap.ask', undefined);
  }

  /** Asks for the successor of the present certificate, unless it has done so. */
  rotate(): void {
    this.#in.announce();
    if (this.state.isRotating) return;
    this.state.isRotating = true;
    this.#actor.after(0, 'tlsBootstrap.ask', undefined);
  }

  /** Returns a request with the identity of the bootstrap kubeconfig, if there is one. */
  #signed(request: ClientRequest): ClientRequest {
    const { bootstrap } = this.#in.configuration.settings;
    const { token, user } = bootstrap ?? {};
    const own = bootstrap && !user && { authorization: `Bearer ${token}` };
    return {
      ...request,
      ...(user && { user }),
      headers: { 'content-type': 'application/json', ...own },
    };
  }

  #ask(): void {
    const { api } = this.#in;
    if (this.state.request !== '') {
      const query = { watch: 'true', fieldSelector: `metadata.name=${this.state.request}` };
      const watch = this.#signed({ method: 'GET', path: REQUESTS_PATH, query });
      this.state.watch = api.request(watch, 'tlsBootstrap.changed', undefined);
      return;
    }
    const subject = `/O=system:nodes/CN=system:node:${this.#actor.machine}`;
    const request = base64Encode(toPem('CERTIFICATE REQUEST', { key: subject, subject }));
    const spec = {
      request,
      signerName: KUBELET_SIGNER,
      usages: ['digital signature', 'client auth'],
    };
    const body = { metadata: { generateName: 'csr-' }, spec };
    const create = this.#signed({ method: 'POST', path: REQUESTS_PATH, body });
    api.request(create, 'tlsBootstrap.created', undefined);
  }

  #created({ response }: Answer): void {
    if (response.code !== 201) {
      const why = this.#in.configuration.requestError('Post', REQUESTS_PATH, response);
      const err = `cannot create certificate signing request: ${why}`;
      return this.#retry(
        'Failed while requesting a signed certificate from the control plane',
        err,
      );
    }
    this.state.request = (response.body as Csr).metadata!.name!;
    this.#ask();
  }

  #changed(step: Answer | WatchStep): void {
    if ('response' in step) return step.response.watch ? undefined : this.#retry();
    if (step.step === 'closed') return this.#retry();
    const { event, cause, root } = step.reply;
    const csr = event.object as Csr;
    const end = event.type === 'DELETED' ? 'deleted' : hasCondition(csr, 'Denied') && 'denied';
    if (!end && !csr.status?.certificate) return;
    this.#in.api.cancel(this.state.watch);
    this.state.request = '';
    if (end)
      return this.#retry(
        'Certificate request was not signed',
        `certificate signing request is ${end}`,
      );
    this.#actor.sim.because(cause, root);
    this.#install(base64Decode(csr.status!.certificate!));
  }

  /** Retries are background activity. */
  #retry(text?: string, err = ''): void {
    if (text) this.#in.log({ at: 'certificate_manager.go:596', text, fields: { err } });
    this.#actor.sim.because(0, 0);
    this.#actor.after(RETRY_US, 'tlsBootstrap.ask', undefined);
  }

  #install(certificate: string): void {
    const { configuration, host } = this.#in;
    const { server: endpoint, bootstrap } = configuration.settings;
    const { machine: name, now: at, sim } = this.#actor;
    const files = kubeletCredentials({ name, endpoint, at }, bootstrap?.authority, certificate);
    sim.changes(sim.find(`${name}/containerd`)!);
    for (const [path, file] of Object.entries(files))
      if (bootstrap ? !path.startsWith(PKI_FOLDER) : path.includes('kubelet-client-'))
        host().put(path, file);
    const { from = 0, until = 0 } = fromPem('CERTIFICATE', certificate) ?? {};
    configuration.certified({ from, until, file: KUBELET_CLIENT_PEM });
    this.state.isRotating = false;
  }
}
