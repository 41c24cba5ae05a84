import { describe, expect, it } from 'vitest';
import type { RequestFailure } from '../../../../engine/network/sockets/RequestFailure.ts';
import { DiagnosisLab } from '../../../../tooling/testing/DiagnosisLab.ts';
import { rewriting } from '../../../../tooling/testing/requestApps.ts';
import {
  edited,
  HEALTHY_APP,
  ingressTo,
  inNginx,
  inWebPod,
  ONLY_BACKEND,
  plus,
  withPolicy,
} from '../../../../tooling/testing/smallApp.ts';
import { QUESTIONS } from '../../../questions.ts';
import { plainProblem } from '../wording.ts';

async function started(manifest: string, before = 'true'): Promise<DiagnosisLab> {
  const lab = new DiagnosisLab();
  await lab.type(manifest.includes('kind: Ingress') ? 'minikube addons enable ingress' : before);
  await lab.apply(manifest);
  await lab.type('sleep 15');
  return lab;
}

const sentences = (lab: DiagnosisLab) => lab.findings().map((f) => plainProblem(f).sentence);

function withPages(data: string, path = '/usr/share/nginx/html', mode = 0o644): string {
  const mounted = edited(
    'volumeMounts:\n',
    `volumeMounts:\n            - { name: pages, mountPath: ${path} }\n`,
  );
  return plus(
    { 'v1 ConfigMap pages': `data: { ${data} }` },
    edited(
      'volumes:\n',
      `volumes:\n        - { name: pages, configMap: { name: pages, defaultMode: ${mode} } }\n`,
      mounted,
    ),
  );
}

it('keeps the reason of a failed request, also through a proxy', async () => {
  const lab = await started(
    plus({ 'v1 Service empty': 'spec: { ports: [{ port: 80 }] }' }, withPolicy(ONLY_BACKEND)),
  );
  let last: RequestFailure | undefined;
  lab.driver.run.cluster.fabric.listeners.push({
    reported: (_, { failure }) => void (last = failure),
  });
  const reasons = {
    web: undefined,
    nothing: 'unknownName',
    empty: 'noEndpoints',
    '-m 1 web:81': 'noRoute',
    'localhost:81': 'portClosed',
    'https://web:80': 'lacksTls',
    'web/none': 'noFile',
    '-d a web': 'staticMethod',
    'web/api/': 'policy',
  };
  for (const [target, reason] of Object.entries(reasons)) {
    await lab.type(`kubectl exec deploy/web -- curl ${target}`);
    expect(last?.is, target).toBe(reason);
  }
});

describe('before any request', () => {
  it.each([
    ['The file there is named index.htm.', withPages('index.htm: a')],
    [
      'The page is mounted at /www/index.html.',
      edited('root /usr/share/nginx/html', 'root /srv', withPages('index.html: a', '/www')),
    ],
    ['no permission to read', withPages('index.html: a', undefined, 0o600)],
    ['Nothing listens on port 5678', edited('api:5678', '127.0.0.1:5678')],
    ['has not loaded /etc/nginx/conf.d/site.cfg', edited('path: site.conf', 'path: site.cfg')],
    ['as its resolver', edited('api:5678/', 'api:5678$uri')],
    ['with dnsPolicy: Default', inWebPod('dnsPolicy: Default')],
    ['It has no selector.', edited('  selector: { app: api }\n', '')],
    [
      'including /shop/a.css',
      rewriting(
        '/',
        ingressTo('web', 80, '/shop', withPages('index.html: <link href="a.css">, a.css: b')),
      ),
    ],
  ])('says "%s", and changes nothing', async (part, manifest) => {
    const lab = await started(manifest);
    const hash = QUESTIONS.hash(lab.driver.run);
    expect(sentences(lab)).toEqual([expect.stringContaining(part)]);
    expect(QUESTIONS.hash(lab.driver.run)).toBe(hash);
  });

  it('finds the old address of a Service that was created again', async () => {
    const lab = await started(HEALTHY_APP);
    await lab.type('kubectl delete service api; kubectl expose deploy api --port 5678; sleep 6');
    expect(sentences(lab)).toEqual([expect.stringContaining('old address of the Service api')]);
  });

  it('reports a workload without replicas once, and only if it has a client', async () => {
    const lab = await started(HEALTHY_APP);
    await lab.type(
      'kubectl scale deploy/api --replicas 0; sleep 6; kubectl exec deploy/web -- curl api:5678',
    );
    expect(lab.ids()).toEqual(['service-no-endpoints']);
    await lab.type(
      'kubectl scale deploy/web --replicas 0; kubectl scale deploy/api --replicas 1; sleep 6',
    );
    expect(lab.ids()).toEqual([]);
    await lab.type('kubectl run try --rm -i --restart Never --image busybox:1.36 -- wget web');
    expect(lab.ids()).toEqual(['request-fails']);
  });

  it('accepts locations without files, and a public resolver for a public name', async () => {
    const locations =
      'location /static/ {} location = /50x.html {} location /out/ { resolver 8.8.8.8; proxy_pass http://example.com$uri; }';
    const filled = inWebPod(
      'initContainers: [{ name: fill, image: busybox, command: [touch, /w/index.html], volumeMounts: [{ name: pages, mountPath: /w }] }]',
    )
      .replace('volumes:\n', '$&        - { name: pages, emptyDir: {} }\n')
      .replace(
        'volumeMounts:\n',
        '$&            - { name: pages, mountPath: /usr/share/nginx/html }\n',
      );
    const lab = await started(edited('listen 80;', `listen 80; ${locations}`, filled));
    expect(await lab.type('kubectl get deploy web')).toContain('2/2');
    expect(sentences(lab)).toEqual([]);
  });

  it('quotes no path that a template takes from a Secret', async () => {
    const lab = await started(
      plus({
        'v1 Secret hook': 'stringData: { TOKEN: tulip }',
        'v1 ConfigMap hook':
          "data: { default.conf.template: 'server { location /$TOKEN { proxy_pass http://localhost:81; } location /open { proxy_pass http://localhost:81; } }' }",
        'v1 Pod hook':
          'spec: { containers: [{ name: hook, image: nginx, envFrom: [secretRef: { name: hook }], volumeMounts: [{ name: t, mountPath: /etc/nginx/templates }] }], volumes: [{ name: t, configMap: { name: hook } }] }',
      }),
    );
    await lab.type('kubectl label pod hook app=hook; kubectl expose pod hook --port 80; sleep 6');
    expect(sentences(lab)).toEqual([expect.stringContaining('forwards /open')]);
  });

  it('accepts a server without a home page, and one that refuses on purpose', async () => {
    const lab = await started(
      edited('proxy_pass http://api:5678/', 'return 403', withPages('a.json: b')),
    );
    expect(sentences(lab)).toEqual([]);
  });
});

const GPUS = `for n in 1 2; do kubectl patch node worker-$n --subresource=status -p '{"status":{"capacity":{"nvidia.com/gpu":"1"}}}'; done; sleep 15`;

it.each([
  ['holds the nvidia.com/gpu', inNginx('resources: { limits: { nvidia.com/gpu: 1 } }'), GPUS],
  ['holds the cpu', inNginx('resources: { requests: { cpu: 3 } }'), undefined],
  [
    'holds the host port 80/TCP',
    inNginx('ports: [{ containerPort: 80, hostPort: 80 }]'),
    undefined,
  ],
  [
    'keeps the new Pod away',
    inWebPod(
      'affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }] } }',
    ),
    undefined,
  ],
  ['counts toward the quota pods=3', HEALTHY_APP, 'kubectl create quota small --hard pods=3'],
])('finds a rollout whose old Pod %s, and its advice helps', async (part, manifest, before) => {
  const lab = await started(manifest, before);
  await lab.type('kubectl rollout restart deploy/web; sleep 8');
  expect(sentences(lab)).toEqual([expect.stringContaining(`its own old Pod, which ${part}`)]);
  await lab.type(
    `kubectl patch deploy web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'`,
  );
  expect(await lab.type('kubectl rollout status deploy/web --timeout 2m')).toContain(
    'successfully',
  );
});

describe('the size of a request', () => {
  const STATUS = "curl -so /dev/null -w '%{http_code}' --data-binary";

  it('is limited by ingress-nginx, whose annotation overrides its ConfigMap', async () => {
    const lab = await started(ingressTo('api', 5678));
    const after = async (line: string) => {
      await lab.type(`${line}; sleep 5`);
      return [lab.ids().join(), await lab.type(`${STATUS} @big shop.test`), lab.ids().join()];
    };
    const annotate =
      'kubectl annotate --overwrite ingress shop nginx.ingress.kubernetes.io/proxy-body-size';
    expect(await after('seq 300000 > big')).toEqual(['', '413', 'request-too-large']);
    expect(
      await after(
        `kubectl patch -n ingress-nginx configmap ingress-nginx-controller -p '{"data":{"proxy-body-size":"2m"}}'`,
      ),
    ).toEqual(['', '200', '']);
    expect(await after(`${annotate}=1500K`)).toEqual(['', '413', 'request-too-large']);
    expect(await after(`${annotate}=0`)).toEqual(['', '200', '']);
  });

  it('is limited by the innermost block of nginx', async () => {
    const locations =
      'location /small { client_max_body_size 3; return 200; } location /any { client_max_body_size 0; return 200; }';
    const lab = await started(edited('listen 80;', `listen 80; ${locations}`));
    const lines = ['abc web/small', 'abcd web/small', '@big web/any', '@big web/api/'].map(
      (rest) => `${STATUS} ${rest}; echo`,
    );
    expect(
      await lab.type(`kubectl exec deploy/web -- sh -c "seq 200000 > big; ${lines.join('; ')}"`),
    ).toBe('200\n413\n200\n413\n');
  });
});
