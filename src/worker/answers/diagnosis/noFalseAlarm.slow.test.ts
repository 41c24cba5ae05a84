import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { TEMPLATES } from '../../../course/scenarios/templates.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import {
  CPU_REQUEST,
  edited,
  HEALTHY_APP,
  inNginx,
  inWebPod,
  plus,
  script,
  withAutoscaler,
  withClaim,
  withPolicy,
} from '../../../tooling/testing/smallApp.ts';
import { plainProblem } from './wording.ts';

const alone = (objects: Record<string, string>): string => plus(objects, '');
const afterSleep = (seconds: number, manifest = HEALTHY_APP): string =>
  inNginx(`command: [sh, -c, 'sleep ${seconds}; exec nginx -g "daemon off;"']`, manifest);
const probe = (type: string, more = ''): string =>
  `${type}Probe: { httpGet: { path: /, port: 80 }, ${more} }`;
const job = (line: string, policy: string): string =>
  `{ template: { spec: ${edited('name: job,', 'name: job, volumeMounts: [{ name: d, mountPath: /d }],', script(line, `restartPolicy: ${policy}, nodeName: worker-1, volumes: [{ name: d, hostPath: { path: /tmp } }], `))} } }`;
const redirect = (path: string, to: string): string =>
  `{ matches: [{ path: { value: ${path} } }], filters: [{ type: RequestRedirect, requestRedirect: { ${to} } }] }`;
const THIRD_TRY = 'echo >> /d/n; [ $(wc -l < /d/n) -gt 2 ]';
const NEW_IMAGE = 'kubectl set image deploy/web nginx=nginx:1.28';

/** A manifest, and lines that are typed 15 s apart. */
const HEALTHY: Readonly<Record<string, readonly [manifest: string, ...lines: string[]]>> = {
  'a rollout, a restart and a deletion': [
    inNginx(probe('readiness', 'initialDelaySeconds: 5')),
    NEW_IMAGE,
    'kubectl rollout restart deploy',
    'kubectl delete deploy,service,configmap --all',
  ],
  'a rollout that waits for room': [
    inNginx(
      'resources: { requests: { cpu: 3 } }',
      edited(
        'replicas: 2',
        'replicas: 2\n  strategy: { rollingUpdate: { maxUnavailable: 1 } }',
        inNginx(`lifecycle: { preStop: { sleep: { seconds: 8 } } }`),
      ),
    ),
    NEW_IMAGE,
  ],
  'a rollout at its quota': [
    plus(
      { 'v1 ResourceQuota small': 'spec: { hard: { pods: 3 } }' },
      edited(
        'replicas: 2',
        'replicas: 2\n  strategy: { rollingUpdate: { maxUnavailable: 1 } }',
        inNginx(probe('readiness', 'initialDelaySeconds: 8')),
      ),
    ),
    NEW_IMAGE,
  ],
  'a slow pull': [
    edited(
      '      labels: { app: web }',
      '      labels: { app: web }\n      annotations: { fake/pull.nginx: 40s }',
    ),
  ],
  'a server that starts late': [afterSleep(45)],
  'a readiness probe that fails at first': [
    afterSleep(25, inNginx(probe('readiness', 'periodSeconds: 2'))),
  ],
  'a long initial delay': [inNginx(probe('readiness', 'initialDelaySeconds: 50'))],
  'a startup probe': [
    afterSleep(45, inNginx(probe('readiness'), inNginx(probe('startup', 'failureThreshold: 30')))),
  ],
  'a slow init container': [
    inWebPod("initContainers: [{ name: wait, image: busybox:1.36, command: [sleep, '45'] }]"),
  ],
  'a container that is killed once': [HEALTHY_APP, 'kubectl exec deploy/web -- nginx -s stop'],
  'claims that wait for a Pod': [
    plus(
      {
        'v1 PersistentVolumeClaim spare':
          'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
      },
      withClaim(''),
    ),
  ],
  'an autoscaler without its first metrics': [
    HEALTHY_APP,
    'minikube addons enable metrics-server',
    `kubectl apply -f - <<'END'\n${withAutoscaler('web', inNginx(CPU_REQUEST))}END`,
  ],
  'Jobs that succeed at the third try': [
    alone({
      'batch/v1 Job a': `spec: ${job(THIRD_TRY, 'Never')}`,
      'batch/v1 Job b': `spec: ${job(THIRD_TRY.replaceAll('/n', '/m'), 'OnFailure')}`,
    }),
  ],
  'a suspended CronJob': [
    alone({
      'batch/v1 CronJob c': `spec: { suspend: true, schedule: '* * * * *', jobTemplate: { spec: ${job('false', 'Never')} } }`,
    }),
  ],
  'workloads scaled to zero': [
    HEALTHY_APP,
    'kubectl scale deploy --all --replicas=0',
    'kubectl delete configmap settings',
  ],
  'Services of all types': [
    plus({
      'v1 Service manual': 'spec: { ports: [{ port: 80 }] }',
      'v1 Service alias':
        'spec: { type: ExternalName, externalName: example.com, selector: { app: none } }',
      'v1 Service headless':
        'spec: { clusterIP: None, selector: { app: web }, ports: [{ port: 1234 }] }',
      'v1 Service udp': 'spec: { selector: { app: web }, ports: [{ port: 53, protocol: UDP }] }',
      'v1 Service public':
        'spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }',
    }),
  ],
  'optional references': [
    inNginx(
      'envFrom: [{ secretRef: { name: none, optional: true } }]',
      edited('key: GREETING', 'key: NONE, optional: true'),
    ),
  ],
  'a policy that denies on purpose, and requests by hand': [
    withPolicy('{ podSelector: { matchLabels: { app: web } } }'),
    'kubectl run try --image=busybox:1.36 --restart=Never -- sh -c "wget -T 1 http://web; wget http://wbe; wget -T 1 http://api:81"',
    'kubectl exec deploy/web -- curl -m 1 api:81',
  ],
  'a shared Gateway with a wildcard certificate from another Namespace': [
    alone({ 'v1 Namespace infra': '' }),
    `minikube addons enable gateway
    openssl req -x509 -nodes -newkey rsa:2048 -keyout k -out c -subj '/CN=*.shop.test'
    kubectl create secret tls wild --cert=c --key=k
    kubectl apply -f - <<'END'\n${plus({
      'gateway.networking.k8s.io/v1 Gateway edge infra':
        "spec: { gatewayClassName: kubarium, listeners: [{ name: https, protocol: HTTPS, port: 443, hostname: '*.shop.test', allowedRoutes: { namespaces: { from: All } }, tls: { certificateRefs: [{ name: wild, namespace: default }] } }] }",
      'gateway.networking.k8s.io/v1 HTTPRoute web':
        'spec: { parentRefs: [{ name: edge, namespace: infra }], hostnames: [www.shop.test], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }',
      'gateway.networking.k8s.io/v1 ReferenceGrant wild':
        "spec: { from: [{ group: gateway.networking.k8s.io, kind: Gateway, namespace: infra }], to: [{ group: '', kind: Secret }] }",
    })}END`,
  ],
  'redirects to HTTPS, to another host and to another path': [
    HEALTHY_APP,
    `minikube addons enable gateway
    openssl req -x509 -nodes -newkey rsa:2048 -keyout k -out c -subj /CN=shop.test
    kubectl create secret tls shop --cert=c --key=k
    kubectl apply -f - <<'END'\n${alone({
      'gateway.networking.k8s.io/v1 Gateway edge':
        'spec: { gatewayClassName: kubarium, listeners: [{ name: http, protocol: HTTP, port: 80 }, { name: https, protocol: HTTPS, port: 443, tls: { certificateRefs: [{ name: shop }] } }] }',
      'gateway.networking.k8s.io/v1 HTTPRoute upgrade': `spec: { parentRefs: [{ name: edge, sectionName: http }], rules: [${redirect('/', 'scheme: https')}] }`,
      'gateway.networking.k8s.io/v1 HTTPRoute web': `spec: { parentRefs: [{ name: edge, sectionName: https }], hostnames: [shop.test], rules: [{ backendRefs: [{ name: web, port: 80 }, { name: api, port: 5678, weight: 0 }] }, ${redirect('/a', 'hostname: example.org')}, ${redirect('/b', 'path: { type: ReplaceFullPath, replaceFullPath: /c }')}] }`,
    })}END`,
  ],
  'a drain within a disruption budget': [
    plus(
      {
        'policy/v1 PodDisruptionBudget web':
          'spec: { maxUnavailable: 1, selector: { matchLabels: { app: web } } }',
      },
      edited('replicas: 2', 'replicas: 4', inNginx(probe('readiness', 'initialDelaySeconds: 12'))),
    ),
    'true',
    'kubectl cordon worker-1; kubectl drain worker-1 --ignore-daemonsets &',
  ],
  'a claim that is deleted with its Pods': [
    inNginx('lifecycle: { preStop: { sleep: { seconds: 25 } } }', withClaim('')),
    'kubectl delete deploy,pvc,service --all --cascade=foreground --wait=false',
  ],
  'an image with unknown ports': [edited('nginx:1.27', 'example/shop:1.0')],
  'a Namespace that is deleted': [
    alone({ 'v1 Namespace shop': '' }),
    `kubectl apply -n shop -f - <<'END'\n${HEALTHY_APP}END`,
    'kubectl delete namespace shop --wait=false',
  ],
};

/** The templates that show a fault. */
const FAULTY: Readonly<Record<string, string>> = {
  ubuntu: 'container-crashes',
  'job-fails': 'job-failed',
  liveness: 'liveness-restarts',
  crash: 'container-crashes',
  'bad-image': 'image-not-found',
  pending: 'no-node-fits',
  'too-large': 'no-node-fits',
};

function templateText(id: string): string {
  return readFileSync(
    new URL(`../../../course/scenarios/templates/${id}.yaml`, import.meta.url),
    'utf8',
  );
}

it.each(Object.entries(HEALTHY))(
  'finds nothing at any moment of %s',
  async (_, [manifest, ...lines]) => {
    const lab = new DiagnosisLab();
    await lab.apply(manifest);
    for (const line of lines) {
      await lab.run(15);
      expect(await lab.type(line)).not.toMatch(/^error/i);
    }
    await lab.run(60);
    expect(lab.seen.flat().slice(0, 1).map(plainProblem)).toEqual([]);
  },
);

it.each(TEMPLATES)(
  'finds only what the template $id is meant to show',
  async ({ id, addons = [] }) => {
    const lab = new DiagnosisLab();
    for (const addon of addons) await lab.type(`minikube addons enable ${addon}`);
    await lab.apply(templateText(id));
    await lab.run(id in FAULTY ? 100 : 30, 2);
    expect([...new Set(lab.seen.flat().map((f) => f.id))]).toEqual([FAULTY[id] ?? []].flat());
  },
);
