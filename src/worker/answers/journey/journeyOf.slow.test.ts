import { readFileSync } from 'node:fs';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import type { TrafficFrom } from '../../../engine/api/ClusterCommand.ts';
import type { Journey } from '../../../protocol/journey.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { ownApp } from '../../../tooling/testing/ownApp.ts';

/** The bookshop without its add-ons. */
const SHOP = new URL('../../../course/scenarios/templates/shop.yaml', import.meta.url);

const world = new LessonWorld();
let withoutController: Uint8Array;
let shop: Uint8Array;

async function run(line: string): Promise<string> {
  const { ok, output } = await world.run(line);
  if (!ok) throw new Error(`${line.slice(0, 80)}: ${output}`);
  return output;
}

/** Changes the cluster and waits until the change is in force. */
async function change(line: string, seconds = 5): Promise<void> {
  await run(`kubectl -n bookshop ${line}`);
  await world.advance(seconds);
}

const apply = (yaml: string, seconds?: number) =>
  change(`apply -f - <<'END'\n${yaml}\nEND`, seconds);
const patch = (object: string, path: string, value: unknown) =>
  change(`patch ${object} --type=json -p '${JSON.stringify([{ op: 'add', path, value }])}'`);
const field = (object: string, path: string) =>
  run(`kubectl -n bookshop get ${object} -o jsonpath='{${path}}'`);

function policy(name: string, app: string, spec: object): Promise<void> {
  const podSelector = { matchLabels: { app } };
  const kind = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' };
  return apply(JSON.stringify({ ...kind, metadata: { name }, spec: { podSelector, ...spec } }));
}

async function curl(from: TrafficFrom, ...args: readonly string[]): Promise<Journey> {
  const command = ['curl', '-m', '200', '--connect-timeout', '5', ...args];
  const root = await world.order({ ask: 'command', command: { do: 'traffic', from, command } });
  for (let s = 0.1; !(await world.order({ ask: 'traffic', root })); s *= 2) await world.advance(s);
  return (await world.order({ ask: 'journey', root }))!;
}

async function browse(path: string, host = 'books.example.com'): Promise<Journey> {
  const ip = await world.order({ ask: 'outsideIP', host: 'books.example.com' });
  return curl({ at: 'outside' }, '--resolve', `${host}:80:${ip}`, `http://${host}${path}`);
}

async function call(app: string, url: string): Promise<Journey> {
  const name = await field(`pods -l app=${app}`, '.items[0].metadata.name');
  return curl({ at: 'pod', name: `bookshop/${name}` }, url);
}

/** Returns the request that the page would draw for a line of the terminal. */
async function typed(line: string): Promise<Journey | undefined> {
  const { mark } = await world.order({ ask: 'typedRequest', since: 0, after: 0 });
  await world.run(line);
  await world.advance(10);
  const { root } = await world.order({ ask: 'typedRequest', ...mark });
  return root === 0 ? undefined : world.order({ ask: 'journey', root });
}

/** Lists the codes of the stops; `!` marks the one at which the request died. */
const codes = (j: Journey | undefined) =>
  j?.stops.map((s) => s.code + (s.last ? '!' : '')).join(' ');

const TO_WEB = 'ingress.rule service.lists';
const TO_CATALOG = 'service.picks gate.in pod.answers answer.back';

beforeAll(async () => {
  await world.order({ ask: 'start', config: scenarioConfig('default', 5), paused: true });
  await apply(readFileSync(SHOP, 'utf8'), 60);
  withoutController = await world.order({ ask: 'snapshot' });
  await run('minikube addons enable ingress');
  await world.advance(70);
  shop = await world.order({ ask: 'snapshot' });
});

beforeEach(() => world.order({ ask: 'restore', bytes: shop }));

it('[WO60] records a handshake with the verdict of its client', async () => {
  const host = 'books.example.com';
  await run(`openssl req -x509 -nodes -newkey rsa -keyout /tmp/k -out /tmp/c -subj /CN=${host}
    kubectl -n bookshop create secret tls books --cert /tmp/c --key /tmp/k`);
  const saved = `kubectl -n bookshop get secret books -o jsonpath='{.data.tls\\.crt}' | base64 -d > /tmp/c`;
  await patch('ingress bookshop', '/spec/tls', [{ hosts: [host], secretName: 'books' }]);
  expect(codes(await browse('/'))).toBe('ingress.redirect answer.redirect');
  const ip = await world.order({ ask: 'outsideIP', host });
  const get = (flags: string) =>
    typed(`${saved}; curl ${flags} --resolve ${host}:443:${ip} https://${host}/`);
  const refused = await get('');
  expect(codes(refused)).toBe('tls.selfSigned!');
  expect(refused).toMatchObject({ host, outcome: 'tls', tls: { secret: 'bookshop/books' } });
  expect(codes(await get('-k'))).toBe(`tls.unchecked ${TO_WEB} pod.answers answer.back`);
  expect(codes(await get('--cacert /tmp/c'))).toBe(`tls.trusted ${TO_WEB} pod.answers answer.back`);
  expect(codes(await curl({ at: 'outside' }, `https://${ip}:80/`))).toBe('tls.plain!');
  expect(codes(await curl({ at: 'outside' }, `http://${ip}:443/`))).toBe(
    'ingress.needsTls! answer.error',
  );
});

it('[WO60] attributes TLS to the Ingress that has it when two share a host', async () => {
  const host = 'books.example.com';
  await change(`create ingress secure --class=nginx --rule=${host}/pay=web:80,tls`);
  const ip = await world.order({ ask: 'outsideIP', host });
  const secure = await curl(
    { at: 'outside' },
    '-k',
    '--resolve',
    `${host}:443:${ip}`,
    `https://${host}/`,
  );
  expect([secure.stops[0], (await browse('/')).stops[0]]).toMatchObject([
    { code: 'tls.unchecked', at: 'Ingress/bookshop/secure' },
    { code: 'ingress.redirect', at: 'Ingress/bookshop/secure' },
  ]);
});

it('[WO60] follows a request through the Ingress and nginx, with the field that decided each stop', async () => {
  const j = await browse('/books/');
  expect(codes(j)).toBe(`${TO_WEB} pod.passes ${TO_CATALOG}`);
  expect(j.stops.map((s) => s.field && `${s.field.object} ${s.field.path.join('.')}`)).toEqual([
    'Ingress/bookshop/bookshop spec.rules.0.http.paths.0',
    'Service/bookshop/web spec.selector',
    'ConfigMap/bookshop/settings data.site.conf',
    'Service/bookshop/catalog spec.selector',
    'NetworkPolicy/bookshop/only-web spec.ingress.0',
    undefined,
    undefined,
  ]);
  expect(j.stops[2]!.params).toMatchObject({ target: 'catalog:5678' });
  expect(j.stops[3]!.params).toMatchObject({ count: 2, pod: j.answer!.by });
  expect(j.answer).toMatchObject({ status: 200, body: '312 books in stock\n' });
  expect(j.us).toBe((await world.order({ ask: 'traffic', root: j.root }))!.totalUs);
  const log = await run(`kubectl -n bookshop logs ${j.stops[5]!.at.split('/')[2]}`);
  expect(log).toContain('GET / ');
  const [path] = await world.order({
    ask: 'requestPaths',
    root: j.root,
    sender: j.stops[3]!.sender!,
  });
  expect(path?.setting.service.name).toBe('catalog');
});

it.each(['ipvs', 'nftables', 'userspace'] as const)('has the same stops with %s', async (mode) => {
  await run('kubectl -n bookshop delete netpol only-web');
  await world.order({ ask: 'command', command: { do: 'proxyMode', mode, scheduler: 'rr' } });
  await world.advance(15);
  await change('expose deploy catalog --name=fresh --port=80 --target-port=5678');
  await change('create service clusterip none --tcp=80');
  const j = await call('web', 'fresh');
  expect(codes(j)).toBe('caller.named service.picks pod.answers answer.back');
  expect(j.answer?.by).toMatch(/^catalog…\w{5}$/);
  expect(codes(await call('web', 'none'))).toBe('caller.named service.empty!');
  expect(codes(await call('web', 'fresh:81'))).toBe('caller.named service.noPort!');
});

it('[WO61] ends at the Ingress without a controller, a rule, a Service or its port', async () => {
  const unknown = await browse('/', 'other.example.com');
  expect(codes(unknown)).toBe('ingress.noRule! answer.error');
  expect(unknown.answer).toMatchObject({ status: 404, by: 'ingress-nginx' });
  const backend = '/spec/rules/0/http/paths/0/backend/service';
  await patch('ingress bookshop', `${backend}/port/number`, 81);
  expect(codes(await browse('/'))).toBe('ingress.noPort! answer.error');
  await patch('ingress bookshop', `${backend}/name`, 'front');
  expect(codes(await browse('/'))).toBe('ingress.noService! answer.error');
  await patch('ingress bookshop', '/spec/ingressClassName', 'traefik');
  expect(codes(await browse('/'))).toBe('ingress.ignored! answer.error');
  await world.order({ ask: 'restore', bytes: withoutController });
  const refused = await browse('/');
  expect(codes(refused)).toBe('ingress.noController!');
  expect(refused).toMatchObject({ outcome: 'refused', host: 'books.example.com', path: '/' });
});

it('follows a backend that names the target port, which ingress-nginx accepts', async () => {
  const before = codes(await browse('/'));
  await patch('service web', '/spec/ports', [{ port: 81, targetPort: 80 }]);
  expect(before).toContain(TO_WEB);
  expect(codes(await browse('/'))).toBe(before);
});

it('ends at a Service without Pods, and at a Pod that does not listen on the targetPort', async () => {
  await patch('service catalog', '/spec/ports/0/targetPort', 80);
  await change('delete netpol only-web');
  const refused = await browse('/books/');
  expect(codes(refused)).toBe(`${TO_WEB} pod.passes service.picks pod.refuses! answer.error`);
  expect(refused.stops[4]!.field?.path).toEqual(['spec', 'ports', 0, 'targetPort']);
  expect(refused.answer).toMatchObject({ status: 502, by: refused.stops[2]!.params['name'] });
  await patch('service catalog', '/spec/selector/app', 'other');
  expect(codes(await browse('/books/'))).toBe(`${TO_WEB} pod.passes service.empty! answer.error`);
  await patch('service web', '/spec/selector/app', 'other');
  const empty = await browse('/');
  expect(codes(empty)).toBe('ingress.rule service.listsNone! answer.error');
  expect(empty.answer?.status).toBe(503);
});

it('ends at the gate that drops it, and brings the 504 back', async () => {
  expect(codes(await call('stock', 'catalog:5678'))).toBe(
    'caller.named service.picks gate.dropsIn!',
  );
  await patch('netpol only-web', '/spec/ingress/0/ports/0/port', 80);
  const late = await browse('/books/');
  expect(codes(late)).toBe(`${TO_WEB} pod.passes service.picks gate.dropsIn! answer.error`);
  expect(late.answer?.status).toBe(504);
  await policy('closed', 'web', {});
  expect(codes(await browse('/'))).toBe(`${TO_WEB} gate.dropsIn! answer.error`);
});

it('passes or ends at an egress gate, also with its DNS query', async () => {
  const dns = { ports: [{ port: 53, protocol: 'UDP' }] };
  await policy('out', 'web', { policyTypes: ['Egress'] });
  expect(codes(await call('web', 'catalog:5678'))).toBe('caller.asks gate.dropsDns!');
  await policy('out', 'web', { policyTypes: ['Egress'], egress: [dns] });
  expect(codes(await call('web', 'catalog:5678'))).toBe('caller.named gate.dropsOut!');
  await policy('second', 'web', {
    egress: [dns, { ports: [{ port: 5678 }] }],
    policyTypes: ['Egress'],
  });
  const j = await call('web', 'catalog:5678');
  expect(codes(j)).toBe(`caller.named gate.out ${TO_CATALOG}`);
  expect(j.stops[1]!.params).toMatchObject({ name: 'second', rule: 2 });
});

it('ends at the caller without a name, a DNS server or a receiver', async () => {
  const unknown = await call('web', 'db');
  expect(codes(unknown)).toBe('caller.noName!');
  expect(unknown).toMatchObject({ outcome: 'unresolved', host: 'db' });
  expect(codes(await call('web', '10.96.200.200'))).toBe('caller.noRoute!');
  const clusterIP = await field('service web', '.spec.clusterIP');
  expect(codes(await curl({ at: 'outside' }, clusterIP))).toBe('node.unreachable!');
  await change('scale -n kube-system deploy coredns --replicas=0', 40);
  const unanswered = await call('web', 'catalog:5678');
  expect([codes(unanswered), unanswered.outcome]).toEqual(['caller.noDns!', 'unresolved']);
});

it('follows an Ingress to an ExternalName', async () => {
  await change('create service externalname alias --external-name=web.bookshop.svc.cluster.local');
  await patch('ingress bookshop', '/spec/rules/0/http/paths/0/backend/service/name', 'alias');
  const found = await browse('/');
  expect(codes(found)).toBe('ingress.rule service.alias service.picks pod.answers answer.back');
  expect(found.stops[1]).toMatchObject({
    params: { name: 'alias', target: 'web.bookshop.svc.cluster.local' },
    field: { path: ['spec', 'externalName'] },
  });
  for (const target of ['db.example.org', '192.0.2.1']) {
    await patch('service alias', '/spec/externalName', target);
    expect(codes(await browse('/'))).toBe('ingress.rule service.aliasOutside! answer.error');
  }
});

it('knows every kind of Service, and a Pod’s own address', async () => {
  await change('expose deploy web --name=open --port=80 --type=LoadBalancer', 30);
  await change('expose deploy web --name=pods --port=80 --cluster-ip=None');
  await change(
    'create service externalname books --external-name=catalog.bookshop.svc.cluster.local',
  );
  await change('create service externalname far --external-name=db.example.org');
  const all = await world.order({ ask: 'outsideAddresses' });
  expect(all.map((a) => a.object.split('/')[2])).toEqual(['bookshop', 'open', 'open']);
  const [ingress, balancer, nodePort] = all.map((a) => a.address);
  const outside = async (url: string) => codes(await curl({ at: 'outside' }, url));
  expect(ingress).toBe('books.example.com/');
  expect(await outside(balancer!)).toBe('service.balancer pod.answers answer.back');
  expect(await outside(nodePort!)).toBe('service.nodePort pod.answers answer.back');
  const onLoopback = nodePort!.replace(/^[\d.]+/, '127.0.0.1');
  expect(codes(await curl({ at: 'node', name: 'worker-1' }, onLoopback))).toContain(
    'service.nodePort',
  );
  expect(await outside(nodePort!.replace(/:\d+/, ':81'))).toBe('node.closed!');
  expect(codes(await call('stock', 'pods'))).toBe(
    'caller.named service.headless pod.answers answer.back',
  );
  expect(codes(await call('web', 'books:5678'))).toBe(`caller.named service.alias ${TO_CATALOG}`);
  expect(codes(await call('web', 'far'))).toBe('caller.asks service.aliasOutside!');
  const ip = await field('pods -l app=web', '.items[0].status.podIP');
  expect(codes(await call('stock', ip))).toBe('caller.direct pod.answers answer.back');
});

it('names a process that listens on loopback, and one that does not speak HTTP', async () => {
  await change(
    'run shy --image=hashicorp/http-echo:1.0 --port=80 --expose -- -listen=127.0.0.1:80 -text=hi',
    20,
  );
  expect(codes(await call('web', 'shy'))).toBe('caller.named service.picks pod.loopback!');
  const redis = await call('web', 'stock:6379');
  expect(codes(redis)).toBe('caller.named service.picks pod.notHttp');
  expect(redis.outcome).toBe('connected');
});

it('names a program that is still starting', async () => {
  await change(
    'run slow --image=nginx --port=80 --expose --annotations=kubarium/stand-in=start=30s',
    20,
  );
  const early = await call('web', 'slow');
  expect(codes(early)).toBe('caller.named service.picks pod.starting!');
  await world.advance(20);
  expect(codes(await world.order({ ask: 'journey', root: early.root }))).toBe(codes(early));
});

it('names a program that is shutting down', async () => {
  await change('run slow --image=nginx --annotations=kubarium/stand-in=delay=20s', 20);
  const ip = await field('pod slow', '.status.podIP');
  await curl({ at: 'pod', name: 'bookshop/slow' }, '-m', '1', ip);
  await change('delete pod slow --wait=false', 2);
  expect(codes(await call('web', ip))).toContain('pod.draining!');
});

it('[WO62] finds the requests of the terminal, and no others', async () => {
  const exec = 'kubectl -n bookshop exec';
  const redirect = await typed(`${exec} deploy/web -- curl -s web/books`);
  expect(redirect?.stops.at(-1)).toMatchObject({ code: 'answer.redirect' });
  const followed = await typed(`${exec} deploy/web -- curl -sL web/books`);
  expect(followed).toMatchObject({ path: '/books/', answer: { status: 200 } });
  const redis = await typed(`${exec} deploy/stock -- redis-cli -h stock ping`);
  expect(codes(redis)).toBe('caller.named service.picks pod.accepts');
  expect(redis).toMatchObject({ outcome: 'connected', method: '', host: 'stock:6379' });
  const nc = await typed(
    'kubectl run nc --image=busybox --restart=Never -- nc -z stock.bookshop 6379',
  );
  expect(codes(nc)).toBe('caller.named service.picks pod.accepts');
  expect(nc).toMatchObject({ from: 'Pod/default/nc', host: 'stock.bookshop:6379' });
  const ip = await world.order({ ask: 'outsideIP', host: 'books.example.com' });
  const host = await typed(`curl -s -H 'Host: books.example.com' ${ip}`);
  expect(codes(host)).toBe(`${TO_WEB} pod.answers answer.back`);
  const loop =
    'create deploy loop --image=busybox -- sh -c "while wget -qO- web; do sleep 1; done"';
  expect(await typed(`kubectl -n bookshop ${loop}`)).toBeUndefined();
});

it('has a request from its first DNS query on', async () => {
  const name = `bookshop/${await field('pods -l app=web', '.items[0].metadata.name')}`;
  const command = {
    do: 'traffic',
    from: { at: 'pod', name },
    command: ['curl', 'web/books/'],
  } as const;
  const root = await world.order({ ask: 'command', command });
  while (!(await world.order({ ask: 'traffic', root }))) {
    const j = await world.order({ ask: 'journey', root });
    expect(j?.outcome).toMatch(/pending|answered/);
    expect(codes(j)).not.toContain('!');
    await world.order({ ask: 'step', n: 1, of: 'hop' });
  }
});

it('has the drop while the client still waits', async () => {
  const name = `bookshop/${await field('pods -l app=stock', '.items[0].metadata.name')}`;
  const command = {
    do: 'traffic',
    from: { at: 'pod', name },
    command: ['curl', 'catalog:5678'],
  } as const;
  const root = await world.order({ ask: 'command', command });
  await world.advance(0.1);
  const j = await world.order({ ask: 'journey', root });
  expect(j?.outcome).toBe('pending');
  expect(j?.stops.at(-1)).toMatchObject({ code: 'gate.dropsIn', last: true });
});

it('follows each call of a stand-in, or the one that fails', async () => {
  const env = { CACHE_URL: 'redis://cache', NEXT_URL: 'http://next:8080' };
  const app = ownApp({ own: { env }, cache: { image: 'redis:7', port: 6379 }, next: {} });
  await apply(app.replaceAll('"default"', '"bookshop"'), 15);
  const codes = ({ stops }: Journey) =>
    stops.map((s) => s.code).filter((code) => !/^(service|caller)/.test(code));
  const whole = await call('next', 'own:8080');
  expect(codes(whole)).toEqual([
    'pod.calls',
    'pod.accepts',
    'pod.calls',
    'pod.answers',
    'answer.back',
  ]);
  expect(whole.answer?.by).toMatch(/^own/);
  await change('scale deploy cache --replicas=0');
  const failed = await call('next', 'own:8080');
  expect([codes(failed), failed.answer?.status]).toEqual([['pod.calls', 'answer.error'], 502]);
});
