import type { GatewayProxyActor } from '../../engine/addons/gateway/proxy/GatewayProxyActor.ts';
import { IngressControllerActor } from '../../engine/addons/ingress/IngressControllerActor.ts';
import { isCalled } from '../../engine/apiserver/webhooks/calledWebhooks.ts';
import type { Cluster } from '../../engine/Cluster.ts';
import type { Containerd } from '../../engine/runtime/Containerd.ts';
import { SECOND } from '../../engine/sim/time.ts';
import type { Deciders } from '../read/Deciders.ts';
import { backlogs } from './backlogs.ts';
import { CallLog } from './CallLog.ts';
import { schedulerOf } from './schedulerOf.ts';
import { AREA } from '../../engine/runtime/files/Disk.ts';

/** A few slow requests are no overload. */
const OVERLOAD = { us: 2 * SECOND, requests: 10 };

/** Returns the deciding code of a simulated cluster. */
export function decidersOf(
  cluster: Cluster,
  runtimeOn: (node: string) => Containerd | undefined,
): Deciders {
  const running = () => cluster.sim.actors.filter(({ up }) => up);
  return {
    writes: CallLog.of(cluster).writes,
    lastRequests: () => CallLog.of(cluster).lastRequests,
    programsOn: (node) => runtimeOn(node)?.programs,
    filesVersion(node) {
      const runtime = runtimeOn(node);
      if (!runtime) return undefined;
      const { state, files } = runtime;
      return state.specs.version + state.disk.version + files.diskOf(AREA.remote).entries.version;
    },
    bodyLimit: (key) =>
      running()
        .filter((actor) => actor instanceof IngressControllerActor)
        .map(({ ingress }) => ingress.bodyLimitOf(key))
        .find((limit) => limit !== undefined) ?? 0,
    hasRoute: (gateway, page) =>
      running().some(
        (actor) =>
          actor.name.endsWith('/gateway-proxy') &&
          (actor as GatewayProxyActor).proxy.hasRoute(gateway, page),
      ),
    callsWebhook(hook) {
      const server = cluster.apiServers.find(({ apiServer }) => apiServer.ready)?.apiServer;
      return server !== undefined && isCalled(hook, server.env);
    },
    overloaded() {
      // Every workload asks, and a large cluster has too many of them and of machines.
      const all = cluster.config.preset ? [] : backlogs(cluster, OVERLOAD.us);
      const long = all.filter(({ requests }) => requests >= OVERLOAD.requests);
      return Object.fromEntries(long.map(({ container }) => [container.podUid, container.name]));
    },
    scheduler: () => schedulerOf(cluster)?.whySource,
    serverSettings: () => cluster.apiServers.find(({ up }) => up)?.apiServer.env.settings,
  };
}
