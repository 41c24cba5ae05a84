import { beforeAll, expect, it } from 'vitest';
import { bootDriver } from '../library/bootDriver.ts';
import { createShell, withTimeout } from '../library/createShell.ts';

/** Runs a line, and returns its standard error. */
let run: (line: string, isTyped?: boolean) => Promise<string>;

beforeAll(() => {
  const driver = bootDriver({ controlPlanes: 1, nodes: 2 });
  const shell = createShell(driver);
  run = async (line, isTyped = true) => {
    let errors = '';
    const io = {
      out: () => undefined,
      err: (text: string) => void (errors += text),
      clear: () => undefined,
      ...(isTyped && { ask: () => Promise.resolve(undefined) }),
    };
    await withTimeout(driver, 600e6, io, (signal) => shell.run(line, io, signal));
    return errors;
  };
});

const create = (kind: string, name: string, spec: string) =>
  run(
    `echo '{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}' | k create -f -`,
  );
const pod = (name: string, spec: string) =>
  create('Pod', name, `containers: [{name: a, image: nginx}], ${spec}`);
const on = (node: string): string => `nodeSelector: {kubernetes.io/hostname: ${node}}`;
const claiming = (...names: string[]): string =>
  `volumes: [${names.map((n) => `{name: ${n}, persistentVolumeClaim: {claimName: ${n}}}`).join()}]`;

it('announces an undescribed stand-in once and with each probe, but not to a script', async () => {
  const image = '--image=acme/shop';
  expect(await run(`k run scripted ${image}`, false)).toBe('');
  expect(await run(`k run dry ${image} --dry-run=server`)).toBe('');
  expect(await run(`k run described ${image} --annotations=kubarium/stand-in=exit=1`)).toBe('');
  expect(await run(`k create deploy first ${image}`)).toContain('the code in acme/shop,');
  expect(await run(`k run second ${image}`)).toBe('');
  const probed =
    'containers: [{name: a, image: acme/shop, readinessProbe: {exec: {command: [ls]}}}]';
  expect(await create('Pod', 'probed', probed)).toMatch(/^note: the exec probes .*probes=run/);
  expect(await run('k set image deploy first shop=acme/shop:2')).toContain('in acme/shop:2,');
  expect(await run('k scale deploy first --replicas=0; k label deploy first a=b')).toBe('');
  expect(await run('helm create c; helm install c ./c --set image.repository=acme/chart')).toMatch(
    /code in acme\/chart/,
  );
  await run('k create serviceaccount operator');
  const operator =
    'serviceAccountName: operator, containers: [{name: a, image: acme/shop, livenessProbe: {httpGet: {port: 80}}}]';
  expect(await create('Pod', 'operator', operator)).toMatch(
    /responds to HTTP probes with status 200.*objects that operator would create/s,
  );
});

it('offers a command that adds a missing node', async () => {
  const [, command] = /"(minikube .*?)"/.exec(await pod('placed', on('lab-node')))!;
  expect(await run(`${command}; k label node lab-node a=b`)).toBe('');
  expect(await run('k wait pod placed --for=condition=Ready --timeout=60s')).toBe('');
  expect(await run('ssh cp-1 "ping -c1 lab-node; curl -sS lab-node:10256/healthz"')).not.toMatch(
    /resolve|known/,
  );
  expect(await run(command!)).toContain('already taken');
  expect(await run('minikube node add a_b')).toContain('invalid name');
  expect(await run('minikube node stop')).toContain('not modelled');
});

it('offers a command that creates a missing StorageClass', async () => {
  const spec =
    'storageClassName: cloud-ssd, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
  const [hint, command] = (await create('PersistentVolumeClaim', 'cloud', spec)).split('\n');
  expect(hint).toContain('StorageClass cloud-ssd does not exist');
  await pod('stored', claiming('cloud'));
  expect(await run(`${command}; k wait pod stored --for=condition=Ready --timeout=60s`)).toBe('');
  expect(await create('PersistentVolumeClaim', 'later', spec)).not.toContain('does not exist');
});

it('explains what the default StorageClass does with a claim', async () => {
  const mode = 'accessModes: [ReadWriteMany]';
  const claim = (name: string, more = '') =>
    create(
      'PersistentVolumeClaim',
      name,
      `${mode}, resources: {requests: {storage: 1Gi}}, ${more}`,
    );
  expect(await claim('waiting')).toContain('stays Pending until you create a Pod');
  const term = '{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node2]}]}';
  const local = `local: {path: /a}, nodeAffinity: {required: {nodeSelectorTerms: [${term}]}}`;
  expect(
    await create('PersistentVolume', 'own', `${mode}, capacity: {storage: 1Gi}, ${local}`),
  ).toContain('minikube node add node2');
  expect(await claim('defaulted')).toContain('create it with storageClassName: ""');
  expect(await claim('static', 'storageClassName: ""')).toBe('');
});

it.each([
  ['named', 'nodeName: node1', /no node matches node1, so named cannot run/],
  ['selected', on('node1'), /no node matches kubernetes.io\/hostname=node1/],
  ['tainted', on('cp-1'), /selects only control plane nodes/],
  ['tolerant', `${on('cp-1')}, tolerations: [{operator: Exists}]`, /^$/],
  ['bound', 'nodeName: cp-1', /^$/],
  ['linux', 'nodeSelector: {kubernetes.io/os: linux}', /^$/],
  ['unlabelled', 'nodeSelector: {disk: ssd}', /^$/],
])('checks the nodes of the Pod %s', async (name, spec, expected) => {
  expect(await pod(name, spec)).toMatch(expected);
});

it('points out volumes that depend on the node', async () => {
  const mode = 'accessModes: [ReadWriteOnce]';
  for (const name of ['a', 'b', 'c'])
    await create('PersistentVolumeClaim', name, `${mode}, resources: {requests: {storage: 1Gi}}`);
  await pod('left', `${on('worker-1')}, ${claiming('a', 'b')}`);
  await pod('right', `${on('worker-2')}, ${claiming('c')}`);
  await run('sleep 20');
  expect(await pod('together', claiming('a', 'b'))).toBe('');
  expect(await pod('apart', claiming('a', 'c'))).toContain('are on different nodes');
  expect(await pod('shared', 'volumes: [{name: a, nfs: {server: nas, path: /a}}]')).toContain(
    'the NFS server nas',
  );
  const volume = `${mode}, capacity: {storage: 1Gi}, hostPath: {path: /data}`;
  expect(await create('PersistentVolume', 'host', volume)).toContain('directory on each node');
});

it.each([
  ['k create service externalname far --external-name=example.com', /requests to example.com/],
  ['k create service externalname near --external-name=a.b.svc.cluster.local', /^$/],
  [
    `echo '{apiVersion: v1, kind: Endpoints, metadata: {name: a}, subsets: [{addresses: [{ip: 10.1.1.1}, {ip: 192.0.2.7}]}]}' | k create -f -`,
    /requests to 192.0.2.7/,
  ],
  [
    'k create service externalname out --external-name=example.org; k run caller --image=nginx; sleep 20; k exec caller -- curl -s out',
    /not modelled: the internet \(example.org/,
  ],
  [
    `echo '{apiVersion: v1, kind: Service, metadata: {name: mirror}, spec: {ports: [{port: 80}]}}' | k create -f -
    echo '{apiVersion: v1, kind: Endpoints, metadata: {name: mirror}, subsets: [{addresses: [{ip: 192.0.2.8}], ports: [{port: 80}]}]}' | k create -f -
    k run near --image=nginx; sleep 20; k exec near -- curl -sm 1 mirror`,
    /not modelled: the internet \(192.0.2.8/,
  ],
  [
    'k run own --image=acme/own --command -- /app/start.sh',
    /assumes that \S+ contains \/app\/start.sh/,
  ],
  ['k create ingress a --rule=/=a:80', /without an ingress controller/],
  ['k create ingress b --class=alb --rule=/=a:80', /no IngressClass is named alb/],
  ['docker run --rm acme/tool', /A stand-in runs instead/],
  ['k run tag --image=nginx:1.27.99', /does not have this tag/],
  ['k run typo --image=ngnix', /Did you mean nginx/],
  ['k run private --image=registry.example.com/a', /assumed to be private/],
  ['k get csidrivers', /objects that a storage driver creates/],
  [
    `echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: many}, spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}' | k create -f -`,
    /local-path provisioner refuses ReadWriteMany/,
  ],
  ['k -n metallb-system create configmap config', /MetalLB is not needed/],
  ['ssh cp-1 systemctl start nfs-server', /skip this step/],
  ['ssh cp-1 exportfs -r', /skip this step/],
  ['k create deploy busy --image=nginx; k autoscale deploy busy --max=2', /are estimates/],
  ['curl -s shop.local', /no Ingress or Gateway serves shop.local/],
  ['curl -s a.b.svc.cluster.local', /outside the cluster/],
  ['curl -sm 1 192.168.56.30:30000', /is a node IP address from your course/],
  ['k label node node1 a=b', /"minikube node add node1"/],
  ['ssh k8s-master true', /node names .* "kubectl get nodes"/],
  ['k label node node1.example.com a=b', /minikube node add node1.example.com/],
  [
    `echo '{apiVersion: batch/v1beta1, kind: CronJob, metadata: {name: a}}' | k apply -f -`,
    /serves CronJob as batch\/v1\./,
  ],
  [
    `echo '{apiVersion: serving.knative.dev/v1beta1, kind: Service, metadata: {name: a}}' | k apply -f -`,
    /installed first\nhint: Service belongs to Knative[^\n]*\n$/,
  ],
  [`k get svc -o jsonpath='{..loadBalancer.ingress[0].*}'`, /also matches the ipMode/],
])('explains a command for another cluster: %s', async (line, expected) => {
  expect(await run(line)).toMatch(expected);
});

it('says that a real cluster cannot pull a retired image', async () => {
  expect(await run('k run retired --image=nginx:1.9.1')).toContain('schema 1');
  expect(await run('k set image pod/retired retired=bitnami/nginx:1.25')).toContain(
    'Use bitnamilegacy/nginx:1.25',
  );
});

it('offers to fail the pull of an image that a real cluster cannot pull', async () => {
  expect(await run('k run schema1 --image=nginx:1.7.9')).toContain(
    'image set nginx:1.7.9 tag=missing',
  );
});

it('names the cloud whose nodes need no Secret for a registry', async () => {
  expect(await run('k run azure --image=acme.azurecr.io/web:1')).toContain(
    'hint: on AKS, nodes can pull it without a Secret. To assume that, run: image set acme.azurecr.io/web:1 pull=node\n',
  );
});

it('notes an autoscaler that would make separate databases', async () => {
  const template = '{metadata: {labels: {app: db}}, spec: {containers: [{name: a, image: redis}]}}';
  const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: ${template}}}`;
  expect(await run(`echo '${set}' | k create -f -`)).toBe('');
  expect(await run('k autoscale statefulset db --max=3')).toContain(
    'note: Each replica of db is a separate database',
  );
});
