import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { PodLab } from '../../tooling/testing/PodLab.ts';

const TEMPLATE = new URL('../../course/scenarios/templates/ingress.yaml', import.meta.url);

let lab: PodLab;
beforeAll(async () => {
  lab = await PodLab.create();
});

describe('add-ons from published manifests', () => {
  it('[AD31] certgen creates its Secret once its ServiceAccount may', async () => {
    const image = 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9';
    const args = '[create, --namespace=default, --secret-name=hook]';
    await lab.start('certgen', `{ image: ${image}, args: ${args} }`, 'restartPolicy: OnFailure');
    expect(await lab.kubectl('logs certgen')).toContain('cannot create resource "secrets"');
    await lab.kubectl(
      'create rolebinding edit --clusterrole=edit --serviceaccount=default:default',
    );
    await lab.cluster.advance('30s');
    expect(await lab.field('certgen', '.status.phase')).toBe('Succeeded');
    expect(await lab.kubectl('get secret hook')).toMatch(/Opaque +3/);
  });

  it("[AD31] cert-manager's webhook becomes ready and reports its limit", async () => {
    const probe = 'readinessProbe: { httpGet: { port: 6080, path: /healthz } }';
    await lab.start(
      'hook',
      `{ image: quay.io/jetstack/cert-manager-webhook:v1.19.1, ${probe} }`,
      'securityContext: { runAsNonRoot: true }',
    );
    expect(await lab.kubectl('get pod hook')).toContain('1/1');
    expect(await lab.events('hook')).toContain("not modelled: cert-manager's webhook");
  });

  it('[AD30] ingress-nginx rewrites paths and reports other annotations', async () => {
    const prefix = 'nginx.ingress.kubernetes.io';
    const annotations = { [`${prefix}/rewrite-target`]: '/$2', [`${prefix}/limit-rps`]: '1' };
    const backend = { service: { name: 'echo', port: { number: 80 } } };
    const paths = [{ path: '/shop(/|$)(.*)', pathType: 'ImplementationSpecific', backend }];
    await lab.kubectl('run echo --image=traefik/whoami --port=80 --expose');
    await lab.apply(readFileSync(TEMPLATE, 'utf8'));
    await lab.apply({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name: 'shop', annotations },
      spec: { ingressClassName: 'nginx', rules: [{ http: { paths } }] },
    });
    const get = (path: string) =>
      lab.sh('client', `curl -s 'ingress-nginx-controller.ingress-nginx${path}'`);
    expect(await get('/Shop/cart?id=1')).toContain('GET /cart?id=1 ');
    expect(await get('/shopping')).toContain('404 Not Found');
    expect(await lab.events('shop')).toMatch(/not modelled: [\w.]+\/limit-rps$/m);
  });
});
