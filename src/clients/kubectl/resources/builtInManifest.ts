import { gatewayDefinitions } from '../../../course/scenarios/gateway/definitions.ts';
import AUTOSCALING from '../../../course/scenarios/templates/autoscaling.yaml?raw';
import { ingressObjects, manifestOf, metricsServerObjects } from '../addons/published.ts';
import type { Env } from '../cli/Command.ts';

const PHP_APACHE = 'https://k8s.io/examples/application/php-apache.yaml';

const METRICS_SERVER =
  /^https:\/\/github\.com\/kubernetes-sigs\/metrics-server\/releases\/(?:download\/v[\d.]+|latest\/download)\/components\.yaml$/;

const INGRESS_NGINX =
  /^https:\/\/raw\.githubusercontent\.com\/kubernetes\/ingress-nginx\/.*\/provider\/(cloud|baremetal|kind)\/deploy\.yaml$/;

const KIND_INGRESS = 'https://kind.sigs.k8s.io/examples/ingress/deploy-ingress-nginx.yaml';

/** Releases before 1.12 accept paths that the modelled webhook refuses. */
const OLDER_NGINX = /\/(?:controller-v|nginx-|release-)(?:0\.|1\.(?:\d|1[01])\b)/;

const GATEWAY_API =
  /^https:\/\/github\.com\/kubernetes-sigs\/gateway-api\/releases\/(?:download\/v1\.[\d.]+|latest\/download)\/standard-install\.yaml$/;

/** The kustomization by which the guides of NGINX Gateway Fabric install the same definitions. */
const GATEWAY_API_FOLDER =
  /^https:\/\/github\.com\/nginx(?:inc)?\/nginx-gateway-fabric\/config\/crd\/gateway-api\/standard(?:\?ref=[\w.]+)?$/;

/** Returns the gallery's equivalent of a manifest that courses download. */
export function builtInManifest(url: string): string | undefined {
  if (GATEWAY_API.test(url) || GATEWAY_API_FOLDER.test(url)) return gatewayDefinitions();
  if (url === PHP_APACHE) return AUTOSCALING.split('---\n', 2).join('---\n');
  if (METRICS_SERVER.test(url)) return manifestOf(metricsServerObjects('project'));
  const provider = url === KIND_INGRESS ? 'kind' : INGRESS_NGINX.exec(url)?.[1];
  const type = provider === 'baremetal' ? 'NodePort' : 'LoadBalancer';
  const patches = {
    Service: { spec: { type } },
    ...(OLDER_NGINX.test(url) && { ValidatingWebhookConfiguration: { webhooks: null } }),
  };
  return provider && manifestOf(ingressObjects('project', patches, provider === 'baremetal'));
}

/** Accompanies each use of a `builtInManifest`. */
export const BUILT_IN_WARNING =
  'Warning: nothing is downloaded; using a built-in equivalent of this file\n';

/** Like `builtInManifest`, and warns when there is one. */
export function builtInText({ err }: Pick<Env, 'err'>, url: string): string | undefined {
  const text = builtInManifest(url);
  if (text !== undefined) err(BUILT_IN_WARNING);
  return text;
}
