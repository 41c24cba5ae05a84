import { publicKeyPin } from '../../../../engine/api/certificates/publicKey.ts';
import { fromPem } from '../../../../engine/api/certificates/placeholders.ts';
import { SIGNATURE_PREFIX, tokenSignature } from '../../../../engine/api/helpers/bootstrapToken.ts';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import { base64Decode } from '../../../../engine/go/base64.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import { labelsAt, listAt, textAt } from '../../../kubectl/print/read.ts';
import { Api } from './Api.ts';
import { yamlMap } from './configuration.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';

const CLUSTER_INFO = '/api/v1/namespaces/kube-public/configmaps/cluster-info';
const PATIENCE = { timeoutUs: 5 * MINUTE, intervalUs: 5 * SECOND };

/** What a joining machine is told about the cluster. */
export interface Invitation {
  /** `host:port`. */
  readonly address: string;
  readonly token: string;
  /** None with `--discovery-token-unsafe-skip-ca-verification`. */
  readonly hashes: readonly string[];
}

/** The cluster as `cluster-info` describes it. */
export interface Discovered {
  readonly server: string;
  /** PEM. */
  readonly authority: string;
}

function checkHash(hash: string): void {
  const [format, hex, ...rest] = hash.split(':');
  const known = 'Known format(s) are: sha256';
  if (hex === undefined || rest.length > 0)
    fail(`invalid hash, expected "format:hex-value". ${known}`);
  if (format!.toLowerCase() !== 'sha256') fail(`unknown hash format "${format}". ${known}`);
  if (hex.length >> 1 !== 32)
    fail(`invalid hash "${hash}", expected a 32 byte SHA-256 hash, found ${hex.length >> 1} bytes`);
  if (!/^[\da-f]{64}$/i.test(hex))
    fail(`invalid hash "${hash}", could not decode SHA-256 from hex`);
}

/** Returns a client that has no identity and trusts any server. */
function insecureApi(run: KubeadmRun, address: string): Api {
  const cluster = { server: `https://${address}`, 'insecure-skip-tls-verify': true };
  const name = 'kubernetes';
  const contexts = [{ name, context: { cluster: name } }];
  const text = goYaml({ clusters: [{ name, cluster }], contexts, 'current-context': name });
  return Api.of(run, '/discovery', text);
}

/**
 * Reads `cluster-info` anonymously, and trusts it when the token has signed it and its authority has
 * one of the hashes. Models: cmd/kubeadm/app/discovery/token
 */
export async function discover(run: KubeadmRun, invitation: Invitation): Promise<Discovered> {
  const { address, token, hashes } = invitation;
  const id = token.slice(0, 6);
  const api = insecureApi(run, address);
  const data = await run.poll(PATIENCE, async () => {
    const map = await wrapped('failed to request the cluster-info ConfigMap', () =>
      api.once({ method: 'GET', path: CLUSTER_INFO }),
    );
    if (!labelsAt(map, 'data')[SIGNATURE_PREFIX + id])
      fail(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`);
    return labelsAt(map, 'data');
  });
  await wrapped('invalid discovery token CA certificate hash', () => hashes.forEach(checkHash));
  const text = data['kubeconfig'] ?? '';
  if (data[SIGNATURE_PREFIX + id] !== tokenSignature(token, text))
    fail(
      "failed to verify JWS signature of received cluster info object, can't trust this API Server",
    );
  const [entry] = listAt(yamlMap(text), 'clusters');
  const authority = base64Decode(textAt(entry, 'cluster.certificate-authority-data'));
  const certificate = fromPem('CERTIFICATE', authority);
  if (!certificate)
    fail(
      'failed to parse cluster CA from the cluster-info ConfigMap: data does not contain any valid RSA or ECDSA certificates',
    );
  const pin = publicKeyPin(certificate);
  if (hashes.length > 0 && !hashes.some((hash) => hash.toLowerCase() === pin))
    fail(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pin}" are pinned`,
    );
  return { server: textAt(entry, 'cluster.server'), authority };
}
