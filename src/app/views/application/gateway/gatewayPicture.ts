import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import type { AppHttpRoute } from '../../../../protocol/gateways.ts';
import type { GatewayPart, Setting } from '../diagram/layout/Drawing.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';
import type { Sheet } from '../diagram/layout/Sheet.ts';
import { span, widthOf } from '../diagram/layout/text.ts';
import { paddedGateways } from '../diagram/layout/united.ts';
import { Band } from './Band.ts';
import { drawClasses } from './classes.ts';
import { gatewaySymptoms } from './symptoms.ts';

const ROUTES_MAX = 20;
/** Below this width of the diagram the Services are below the routes. */
const BESIDE_FROM = 620;
/** The least and the most width of the band, and what the Services beside it need. */
const WIDTH = { least: 216, most: 320, services: 270 };
/** The room for the percentages and the lanes between the band and the Services. */
const GUTTER = 108;

/** Routes with a problem are drawn in any case. */
function shownRoutes(routes: readonly AppHttpRoute[], { findings }: Setting) {
  const isTroubled = (r: AppHttpRoute): number => Number(findings.some((f) => f.at === r.key));
  const first = new Set(
    routes.toSorted((a, b) => isTroubled(b) - isTroubled(a)).slice(0, ROUTES_MAX),
  );
  return routes.filter((route) => first.has(route));
}

/** Returns the width at which the heads of routes need no further line. */
function wantedWidth(routes: readonly AppHttpRoute[]): number {
  const lines = routes.flatMap(({ name, hostnames }) => [
    widthOf(span(`${name} `, 'name'), span('HTTPRoute', 'dim')),
    ...hostnames.map((host) => widthOf(span(host, 'address'))),
  ]);
  return Math.min(WIDTH.most, Math.max(240, ...lines.map((w) => w + 92)));
}

/** Plans the part of a frame that has its Gateways, routes and grants. `left` is the frame's edge. */
export function gatewayPicture(
  ns: AppNamespace,
  setting: Setting,
  left: number,
): GatewayPart<Sheet> {
  const { reached, stacked, width } = setting;
  const all = reached ? gatewaySymptoms(ns.gatewayApi!, reached) : ns.gatewayApi!;
  const routes = shownRoutes(all.routes, setting);
  const apiIn = ({ namespaces }: Application) =>
    namespaces.find(({ name }) => name === ns.name)?.gatewayApi ?? [];
  const own = { ...all, routes };
  // Routes that are left out would seem to be deleted.
  const versions =
    reached || routes.length < all.routes.length
      ? [own]
      : [...setting.earlier.flatMap(apiIn), own, ...setting.later.flatMap(apiIn)];
  const { api, vacant } = paddedGateways(own, versions);
  const x = left + (stacked ? 18 : 36);
  const isBeside = !stacked && width >= BESIDE_FROM;
  const w = isBeside
    ? Math.max(WIDTH.least, Math.min(wantedWidth(api.routes), width - x - GUTTER - WIDTH.services))
    : Math.min(WIDTH.most, width - x - 28);
  const used = new Set(ns.workloads.flatMap((workload) => workload.uses.map((use) => use.object)));
  const secrets = new Set(
    all.gateways
      .flatMap((g) => g.listeners.flatMap((l) => l.secrets))
      .filter((key) => !used.has(key) && namespaceInKey(key) === ns.name),
  );
  const backends = routes.flatMap((r) => r.rules.flatMap((rule) => rule.backends));
  const services = [...new Set(backends.map((b) => b.service))];
  return {
    shelf: ns.shelf.filter(({ key }) => !secrets.has(key)),
    backends: services,
    beside: isBeside ? x + w + GUTTER : 0,
    draw(sheet) {
      for (const key of vacant) sheet.vacant.add(key);
      for (const key of secrets) sheet.certificates.add(key);
      const band = new Band(sheet, { x, w, isBeside, secrets, services, shelf: ns.shelf });
      return band.draw(api, all.routes.length - routes.length);
    },
    finish: (sheet) => drawClasses(sheet, all.gateways),
  };
}
