import { toPem } from '../../api/certificates/placeholders.ts';
import type { Kubeconfig, KubeconfigError } from '../../api/kubeconfig/loadKubeconfig.ts';
import { loadKubeconfig } from '../../api/kubeconfig/loadKubeconfig.ts';
import type { FindMachine } from '../../api/kubeconfig/reachServer.ts';
import { reachServer } from '../../api/kubeconfig/reachServer.ts';
import { formatTime } from '../../shell/text/formatTime.ts';
import type { CauseKind } from '../../startup/ProgramFailure.ts';
import type { ApiAccess } from './KubeletSettings.ts';
import type { Place, Startup } from './Startup.ts';
import { sourceAt } from './Startup.ts';
import { KUBELET_CLIENT_PEM } from '../../api/nodePaths.ts';

/** Why the kubelet's kubeconfig needs a TLS bootstrap. A missing file is not logged. */
interface Invalid {
  readonly kind: CauseKind;
  readonly place: Place;
  readonly err?: string;
}

const STANDALONE: ApiAccess = {
  server: '',
  reach: { stage: 'dial', error: 'Standalone mode, no API client', path: '' },
};

/** Models: pkg/kubelet/certificate/bootstrap isClientConfigStillValid */
function invalidity(start: Startup, config: Kubeconfig | KubeconfigError): Invalid | undefined {
  const { path } = config;
  if (start.host.text(path) === undefined)
    return { kind: 'file', place: start.place('kubeconfig') };
  if ('error' in config) {
    const err = `unable to read existing bootstrap client config from ${path}: ${config.error}`;
    return { kind: 'file', place: sourceAt(path, config.line), err };
  }
  const { certificate, certificateLine } = config;
  const invalid = { kind: 'certificate', place: sourceAt(path, certificateLine) } as const;
  if (!certificate) {
    const cause = 'data does not contain any valid RSA or ECDSA certificates';
    const source = `existing bootstrap client config read from ${path}`;
    return { ...invalid, err: `unable to load TLS certificates from ${source}: ${cause}` };
  }
  const { until = Infinity } = certificate;
  if (start.now <= until) return undefined;
  const end = formatTime('%F %T +0000 UTC', until);
  const err = `part of the existing bootstrap client certificate in ${path} is expired: ${end}`;
  return { ...invalid, err };
}

/** Reads the bootstrap kubeconfig in place of an invalid kubeconfig. */
function bootstrap(
  start: Startup,
  { kind, place, err }: Invalid,
  reachOf: (config: Kubeconfig) => ApiAccess['reach'],
): ApiAccess {
  if (err) start.log({ at: 'bootstrap.go:242', text: 'Unhandled Error', fields: { err } });
  const config = loadKubeconfig(start.text('bootstrap-kubeconfig'), (p) => start.host.text(p));
  if ('error' in config) {
    const error = `failed to run Kubelet: unable to load bootstrap kubeconfig: ${config.error}`;
    return start.fail(kind, error, place);
  }
  const { server, token } = config;
  const reach = reachOf(config);
  if ('error' in reach) return { server, reach };
  const authority = config.authority && toPem('CERTIFICATE', config.authority);
  const own = { token, user: reach.user, authority };
  return { server, reach: { machine: reach.machine, user: undefined }, bootstrap: own };
}

/** Reads the kubeconfig. Throws `ProgramExit`. Models: pkg/kubelet/certificate/bootstrap LoadClientConfig */
export function readCredentials(start: Startup, node: string, find: FindMachine): ApiAccess {
  const path = start.text('kubeconfig');
  if (path === '') return STANDALONE;
  const config = loadKubeconfig(path, (file) => start.host.text(file));
  const invalid = invalidity(start, config);
  const reachOf = (of: Kubeconfig) => reachServer(of, node, find, start.now);
  if (invalid && start.text('bootstrap-kubeconfig') !== '')
    return bootstrap(start, invalid, reachOf);
  if ('error' in config) {
    const err = `failed to run Kubelet: unable to load kubeconfig: ${config.error}`;
    return start.fail('file', err, invalid!.place);
  }
  const { server, skipsVerification, certificate: own } = config;
  const reach = reachOf(config);
  const file = start.host.text(path)!.includes(KUBELET_CLIENT_PEM) ? KUBELET_CLIENT_PEM : path;
  const certificate = own && { from: own.from ?? 0, until: own.until ?? 0, file };
  return { server, reach, skipsVerification, ...('user' in reach && { certificate }) };
}
