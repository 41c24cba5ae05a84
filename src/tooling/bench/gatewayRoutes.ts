import { GATEWAY_GROUP } from '../../engine/api/gateway/fields.ts';
import { MS, SECOND } from '../../engine/sim/time.ts';
import { TerminalLab } from '../testing/TerminalLab.ts';
import { cpuSeconds, figure, median, print } from './Figure.ts';

const ROUTES = `/apis/${GATEWAY_GROUP}/v1/namespaces/default/httproutes`;
const ROUNDS = 9;
const PER_ROUND = 60;

const SET_UP = `minikube addons enable gateway
k run web --image=httpd --port=80 --expose
k apply -f - <<EOF
{apiVersion: ${GATEWAY_GROUP}/v1, kind: Gateway, metadata: {name: web},
 spec: {gatewayClassName: kubarium, listeners: [{name: http, port: 80, protocol: HTTP}]}}
EOF
k wait --for=condition=Programmed gateway/web`;

/** A third of the routes differ only by host, a third by path and a third by header. */
function requestFor(i: number) {
  const own = (kind: number): string => (i % 3 === kind ? `r${i}` : 'all');
  return { host: `${own(0)}.example.com`, path: `/${own(1)}`, tenant: own(2) };
}

function routeSpec(i: number, version: number): object {
  const { host, path, tenant } = requestFor(i);
  const matches = [
    { path: { value: path }, headers: [{ name: 'tenant', value: tenant }] },
    { path: { value: `${path}/v${version}` }, headers: [{ name: 'tenant', value: tenant }] },
  ];
  const backendRefs = [{ name: 'web', port: 80 }];
  return { parentRefs: [{ name: 'web' }], hostnames: [host], rules: [{ matches, backendRefs }] };
}

/** Returns the two operations on a cluster with a Gateway and so many routes. */
async function open(routes: number) {
  const lab = new TerminalLab();
  await lab.run(SET_UP);
  for (let i = 0; i < routes; i++) {
    const type = { apiVersion: `${GATEWAY_GROUP}/v1`, kind: 'HTTPRoute' };
    const body = { ...type, metadata: { name: `r${i}` }, spec: routeSpec(i, 0) };
    await lab.driver.request({ method: 'POST', path: ROUTES, body });
  }
  await lab.driver.sleep(10 * SECOND);
  const { cluster } = lab.driver.run;
  const settle = (): void => cluster.sim.runUntil(cluster.sim.now + 50 * MS);
  const change = (n: number): void => {
    const i = (n * 7) % routes;
    const headers = { 'content-type': 'application/merge-patch+json' };
    const body = { spec: routeSpec(i, n) };
    cluster.command({ do: 'request', method: 'PATCH', path: `${ROUTES}/r${i}`, headers, body });
    settle();
  };
  const request = (n: number): void => {
    const { host, path, tenant } = requestFor((n * 7) % routes);
    const command = [
      'curl',
      '-H',
      `Host: ${host}`,
      '-H',
      `Tenant: ${tenant}`,
      `203.0.113.10${path}`,
    ];
    cluster.command({ do: 'traffic', from: { at: 'outside' }, command });
    settle();
  };
  const taken = async (): Promise<string> => lab.run('k logs deploy/web-kubarium --tail=1');
  return { change, request, taken };
}

/** The CPU of a request and of a changed route, with all components, among 1,000 routes and among 10. */
export async function gatewayRoutes(id: string): Promise<void> {
  const clusters = [await open(10), await open(1000)];
  for (const operation of ['request', 'change'] as const) {
    const rounds = Array.from({ length: ROUNDS }, (_, round) =>
      clusters.map((c) =>
        cpuSeconds(() => {
          for (let n = 1; n <= PER_ROUND; n++) c[operation](round * PER_ROUND + n);
        }),
      ),
    );
    const [few, many] = clusters.map(
      (_, i) => (1000 * median(rounds.map((r) => r[i]!))) / PER_ROUND,
    );
    const what = operation === 'request' ? 'a request' : 'a changed route';
    print(figure(id, `${what} among 10 routes`, few!, { unit: 'ms' }));
    print(
      figure(id, `${what} among 1,000 against 10`, many! / few!, { unit: 'x', target: '<= 3' }),
    );
  }
  for (const c of clusters)
    if (!(await c.taken()).includes('route=default/r'))
      throw new Error('no route took the requests');
}
