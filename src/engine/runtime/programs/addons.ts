import { PLACEHOLDER_CERTIFICATE } from '../../api/core/serviceaccount/token.ts';
import { base64Encode } from '../../go/base64.ts';
import { SECOND } from '../../sim/time.ts';
import { INGRESS_FLAGS, METRICS_FLAGS, withFlags } from './addonFlags.ts';
import {
  bind,
  failure,
  flagOf,
  GRACEFUL,
  socketOf,
  text,
  unmodelled,
  versionOf,
} from './common.ts';
import { plainServer, socketsOf } from './plainServer.ts';
import { API_SERVICE_TIMEOUT } from '../../network/kernel/lacksServices.ts';
import type { Command, Model, ProgramHost } from './Program.ts';
import type { Socket } from '../images/Image.ts';

/** The container of ingress-nginx. Requests to ports 80 and 443 go to `addons/ingress`. */
const ingressController: Model = {
  start(command, host) {
    const stdout = `NGINX Ingress controller\n  Release:       v${versionOf(host, '1.15.1')}\n`;
    if (command.argv.includes('--version')) return { stdout, exit: 0 };
    return bind(host, {
      stdout,
      stderr: 'not modelled: its further log lines and the access log\n',
      onTerm: GRACEFUL,
      server: { model: 'nginx-ingress-controller', sockets: socketsOf(command, host) },
    });
  },
  respond: () => ({ ...text('ok'), cacheable: true }),
};

/** Creates the Secret of ingress-nginx's webhook, or writes its CA into the webhook. */
const certgen: Model = {
  start({ argv }) {
    const flag = (name: string): string => encodeURIComponent(flagOf(argv, name) ?? '');
    const placeholder = base64Encode(PLACEHOLDER_CERTIFICATE);
    const running = {
      server: { model: 'kube-webhook-certgen', sockets: [] },
      notModelled: "keys: the webhook's certificate is a placeholder",
    };
    if (argv[1] === 'create') {
      const data = Object.fromEntries(
        ['ca', 'cert', 'key'].map((key) => [flag(`${key}-name`) || key, placeholder]),
      );
      const body = { metadata: { name: flag('secret-name') }, data };
      const path = `/api/v1/namespaces/${flag('namespace')}/secrets`;
      return { ...running, apiRequest: { method: 'POST', path, body } };
    }
    if (argv[1] !== 'patch') return unmodelled(argv.slice(0, 2).join(' '));
    const path = `/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/${flag('webhook-name')}`;
    return { ...running, apiRequest: { method: 'GET', path } };
  },
  onApiResponse({ code, body, denied }, { method, path }) {
    if (code === 409 && method === 'POST') return { stderr: 'secret already exists\n', exit: 0 };
    if (code < 200 || code > 299) {
      return failure((body as { readonly message?: string }).message ?? String(body), {
        is: 'apiRequestFailed',
        denied,
      });
    }
    if (method === 'POST') return { stderr: 'creating new secret\n', exit: 0 };
    if (method === 'PUT') return { stderr: 'Patched hook(s)\n', exit: 0 };
    const old = body as { readonly webhooks?: readonly { readonly clientConfig: object }[] };
    const caBundle = base64Encode(PLACEHOLDER_CERTIFICATE);
    const webhooks = (old.webhooks ?? []).map((hook) => ({
      ...hook,
      clientConfig: { ...hook.clientConfig, caBundle },
    }));
    return { apiRequest: { method: 'PUT', path, body: { ...old, webhooks } } };
  },
};

function secureSockets(command: Command, host: ProgramHost): readonly Socket[] {
  const secure = socketOf(flagOf(command.argv, 'secure-port'));
  return socketsOf(command, host)
    .filter((s) => s.protocol === 'tls' || s.port !== secure?.port)
    .map((s) => (s.protocol === 'tls' ? { ...s, ...secure } : s));
}

const NO_CLIENT_CA = `panic: unable to load configmap based request-header-client-ca-file: Get "https://10.96.0.1:443/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication": ${API_SERVICE_TIMEOUT}\n`;

/** The container of metrics-server. `usage/MetricsServer.ts` does its work. */
const metricsServer: Model = {
  start(command, host) {
    if (host.lacksServices())
      return { stderr: NO_CLIENT_CA, exit: 2, failure: { is: 'apiRequestFailed' } };
    const sockets = secureSockets(command, host);
    const stderr = `Serving securely on [::]:${sockets[0]?.port}\n`;
    return bind(host, { stderr, onTerm: GRACEFUL, server: { model: 'metrics-server', sockets } });
  },
};

/** Returns a container of the add-on gateway. `addons/gateway` does its work and opens its ports. */
function gatewayProgram(model: string, onTerm = GRACEFUL): Model {
  return {
    start: () => ({
      stdout: `starting ${model}\n`,
      onTerm,
      server: { model, sockets: [] },
    }),
    respond: () => ({ ...text('ready\n'), cacheable: true }),
  };
}

/** Returns a server that passes its probes and reports which work it does not do. */
function idle(notModelled: string): Model {
  return {
    start(command, host) {
      const image = { ...host.image, sockets: secureSockets(command, host) };
      return { notModelled, ...plainServer.start(command, { ...host, image }) };
    },
  };
}

/** The programs of add-ons that are installed from their published manifests. */
export const ADDON_MODELS: Readonly<Record<string, Model>> = {
  'nginx-ingress-controller': withFlags(INGRESS_FLAGS, ingressController),
  'wait-shutdown': { start: () => ({ exit: 0 }) },
  'kube-webhook-certgen': certgen,
  'metrics-server': withFlags(METRICS_FLAGS, metricsServer),
  'gateway-controller': withFlags(
    { modelled: '', others: '' },
    gatewayProgram('gateway-controller'),
  ),
  // It serves until the nodes have removed its endpoint.
  'gateway-proxy': withFlags(
    { modelled: 'gateway', others: '' },
    gatewayProgram('gateway-proxy', { us: 0, code: 0, drain: { afterUs: 2 * SECOND } }),
  ),
  'cert-manager': idle(
    "cert-manager's controller: Issuers and Certificates are stored, and no certificate is issued",
  ),
  'kube-apiserver kube-controller-manager kube-scheduler': idle(
    'a further instance of the control plane: it serves its port and does no work',
  ),
  cainjector: idle("cert-manager's CA injection"),
  'cert-manager-webhook': idle(
    "cert-manager's webhook: its resources are validated by their schemas only",
  ),
};
