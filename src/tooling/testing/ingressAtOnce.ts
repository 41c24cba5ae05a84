/** The published manifest of ingress-nginx, of which kubectl has an equivalent. */
export const NGINX_URL =
  'https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml';

/** Returns the command that creates an Ingress of its class. */
export function createIngress(name = 'web', host = name): string {
  return `kubectl create ingress ${name} --class nginx --rule "${host}.test/*=web:80"`;
}

/** The same Ingress as a document of a manifest. */
export const INGRESS_DOCUMENT = `---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web},
 spec: {ingressClassName: nginx, defaultBackend: {service: {name: web, port: {number: 80}}}}}
`;
