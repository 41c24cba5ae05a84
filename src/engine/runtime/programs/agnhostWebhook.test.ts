import { beforeAll, describe, expect, it } from 'vitest';
import { INSTALL_WEBHOOK, registerWebhooks } from '../../../tooling/testing/agnhostWebhook.ts';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';
import { admitHandler } from './agnhostAdmit.ts';

const marked = (value: string) => ({ 'webhook-e2e-test': value });
const labelled = (labels: object) => ({ object: { metadata: { labels } } });
const core = (resource: string) => ({ resource: { group: '', version: 'v1', resource } });
const containers = (...names: readonly string[]) => ({
  object: { spec: { containers: names.map((name) => ({ name })) } },
});
const [PODS, MAPS] = [core('pods'), core('configmaps')];
const DEFINITIONS = {
  resource: { group: 'apiextensions.k8s.io', version: 'v1', resource: 'customresourcedefinitions' },
};
const ATTACH = { ...PODS, name: 'to-be-attached-pod', subResource: 'attach' };
const DELETED = { operation: 'DELETE', oldObject: { data: marked('webhook-nondeletable') } };

/** Returns the patch's operation and path, the words of a refusal, or `allowed`. */
function decide(
  path: string,
  request: Readonly<Record<string, unknown>>,
  image = 'nginx',
): unknown {
  const { allowed, status, patch, panics } = admitHandler(path)![0](request, image);
  if (patch) return `${String(patch['op'])} ${String(patch['path'])}`;
  return allowed ? 'allowed' : (panics && 'panics') || (status?.['message'] ?? status?.['reason']);
}

describe("the paths of agnhost's webhook", () => {
  it.each([
    ['/always-deny', {}, 'this webhook denies all requests'],
    ['/add-label', labelled({}), 'add /metadata/labels'],
    ['/add-label', labelled({ a: 'b' }), 'add /metadata/labels/added-label'],
    ['/add-label', labelled({ 'added-label': 'no' }), 'replace /metadata/labels/added-label'],
    ['/add-label', labelled({ 'added-label': 'yes' }), 'allowed'],
    ['/add-label', { object: null }, 'unexpected end of JSON input'],
    ['/pods', { ...PODS, ...containers('web') }, 'allowed'],
    ['/pods', { ...PODS, object: { spec: { containers: [null, 1] } } }, 'allowed'],
    [
      '/pods',
      { ...PODS, ...labelled(marked('webhook-disallow')) },
      'the pod contains unwanted label;',
    ],
    [
      '/pods',
      { ...PODS, ...containers('a-webhook-disallow') },
      'the pod contains unwanted container name;',
    ],
    ['/pods', MAPS, 'expect resource to be { v1 pods}'],
    ['/pods/attach', { ...ATTACH, object: { container: 'container1' } }, 'allowed'],
    [
      '/pods/attach',
      { ...ATTACH, object: { container: 'container1', stdin: true } },
      "attaching to pod 'to-be-attached-pod' is not allowed",
    ],
    [
      '/pods/attach',
      { ...ATTACH, subResource: 'exec' },
      'expect subresource to be attach, got exec',
    ],
    ['/mutating-pods', { ...PODS, object: { metadata: { name: 'web' } } }, 'allowed'],
    [
      '/mutating-pods',
      { ...PODS, object: { metadata: { name: 'webhook-to-be-mutated' } } },
      'add /spec/initContainers',
    ],
    ['/mutating-pods-sidecar', { ...PODS, ...containers('web') }, 'add /spec/containers/-'],
    ['/mutating-pods-sidecar', { ...PODS, ...containers('webhook-added-sidecar') }, 'allowed'],
    [
      '/configmaps',
      { ...MAPS, object: { data: marked('webhook-disallow') } },
      'the configmap contains unwanted key and value',
    ],
    ['/configmaps', { ...MAPS, object: DELETED.oldObject }, 'allowed'],
    ['/configmaps', PODS, 'panics'],
    [
      '/mutating-configmaps',
      { ...MAPS, object: { data: { 'mutation-start': 'yes' } } },
      'add /data/mutation-stage-1',
    ],
    [
      '/custom-resource',
      DELETED,
      'the custom resource cannot be deleted because it contains unwanted key and value',
    ],
    [
      '/mutating-custom-resource',
      { object: { data: { 'mutation-start': 'yes', 'mutation-stage-1': 'yes' } } },
      'add /data/mutation-stage-2',
    ],
    ['/crd', { ...DEFINITIONS, ...labelled({}) }, 'allowed'],
    [
      '/crd',
      { ...DEFINITIONS, ...labelled(marked('webhook-disallow')) },
      'the crd contains unwanted label',
    ],
  ])('%s with %j', (path, request, expected) => {
    expect(decide(path, request)).toBe(expected);
  });

  it('adds no sidecar without an image', () => {
    expect(decide('/mutating-pods-sidecar', PODS, '')).toMatch(/^No image specified/);
  });
});

describe('[NW53] agnhost webhook in a Pod', () => {
  let lab: TerminalLab;
  beforeAll(async () => {
    lab = new TerminalLab(1, 1);
    expect(await lab.run(INSTALL_WEBHOOK)).toContain('successfully rolled out');
    await lab.run('kubectl exec -n hooks deploy/hook -- cp /tls/tls.crt /tmp/ca.crt');
  });

  const curl = (path: string, options = ''): Promise<string> =>
    lab.run(
      `kubectl exec -n hooks deploy/hook -- curl -sS --cacert /tmp/ca.crt ${options} https://hook.hooks.svc${path}`,
    );
  const post = (request: object): string =>
    `-H 'Content-Type: application/json' -d '${JSON.stringify({ kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1beta1', request })}'`;

  it('answers a review in its version, and logs it', async () => {
    const review = JSON.parse(await curl('/add-label', post({ uid: 'a', object: {} })));
    expect(review).toMatchObject({
      apiVersion: 'admission.k8s.io/v1beta1',
      response: { uid: 'a', allowed: true, patchType: 'JSONPatch' },
    });
    expect(JSON.parse(atob(review.response.patch))).toEqual([
      { op: 'add', path: '/metadata/labels', value: { 'added-label': 'yes' } },
    ]);
    expect(await lab.run('kubectl logs -n hooks deployment/hook')).toMatch(
      /handling request: .*\n.*calling add-label\n.*sending response: /,
    );
  });

  it('answers late, or never', async () => {
    expect(await curl('/always-allow-delay-5s', `-m 4 ${post({})}`)).toContain('timed out');
    expect(await curl('/always-allow-delay-5s', `-m 6 ${post({})}`)).toContain('"allowed":true');
    const hanging = post({ ...PODS, ...labelled(marked('wait-forever')) });
    expect(await curl('/pods', `-m 40 ${hanging}`)).toContain('timed out');
  });

  it('refuses what is no review', async () => {
    expect(await curl('/constructor')).toBe('404 page not found\n');
    expect(await curl('/pods')).toBe('');
    expect(await curl('/pods', "-H 'Content-Type: application/json' -d {")).toMatch(
      /^Request could not be decoded: /,
    );
    expect(await curl('/configmaps', post(PODS))).toContain('Empty reply from server');
  });

  it('can be registered', async () => {
    const hook = { path: '/always-deny', resources: ['limitranges'] };
    expect(await lab.run(registerWebhooks('Validating', 'deny', hook))).toContain('deny created');
  });

  it.each([
    ['', 'open : no such file or directory'],
    ['--tls-cert-file=/tls/a', 'open /tls/a: no such file or directory'],
    [
      '--tls-cert-file=/tls/tls.crt --tls-private-key-file=/tls/tls.crt',
      'tls: found a certificate rather than a key in the PEM for the private key',
    ],
  ])('does not start with the flags "%s"', async (flags, error) => {
    const output = await lab.run(`kubectl exec -n hooks deploy/hook -- /agnhost webhook ${flags}`);
    expect(output).toContain(`config.go:34] ${error}\n`);
    expect(output).toContain('[exit 255]');
  });

  it('keeps the certificate that it read at its start', async () => {
    await lab.run(`openssl req -x509 -nodes -newkey rsa:2048 -keyout b.key -out b.crt -subj /CN=b
kubectl create secret tls hook -n hooks --cert b.crt --key b.key --dry-run=client -o yaml | kubectl replace -f -
sleep 90`);
    expect(await lab.run('kubectl exec -n hooks deploy/hook -- cat /tls/tls.crt')).toBe(
      await lab.run('cat b.crt'),
    );
    expect(await curl('/readyz')).toBe('ok');
  });
});
