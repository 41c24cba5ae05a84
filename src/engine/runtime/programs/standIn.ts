import type { StandIn } from '../../api/core/pod/standIn.ts';
import { parseStandIn, STAND_IN_ANNOTATION, standInText } from '../../api/core/pod/standIn.ts';
import { SECOND } from '../../sim/time.ts';
import type { NewContainer } from '../Cri.ts';
import { bind, failure, GRACEFUL, requestLine, text } from './common.ts';
import type { Model } from './Program.ts';

/** A stand-in without ports in an init container or a Job exits after this many seconds. */
const TASK_SECONDS = 5;

function planOf(spec: NewContainer): Required<StandIn> | string {
  const given = parseStandIn(standInText(spec.annotations, spec.name) ?? '');
  if ('invalid' in given) {
    return `annotation ${STAND_IN_ANNOTATION}: invalid "${given.invalid}"; example: "listen=8080 after=20s exit=3 needs=DB_URL"`;
  }
  const listen = given.listen ?? spec.ports;
  const usual = spec.isTask && listen.length === 0 ? TASK_SECONDS : Infinity;
  return { listen, after: given.exit === undefined ? usual : 0, exit: 0, needs: [], ...given };
}

function describe({ listen, after, exit, needs }: Required<StandIn>): string {
  return [
    listen.length === 0 ? 'listens on no port' : `answers HTTP on port ${listen.join(', ')}`,
    ...(needs.length > 0 ? [`needs ${needs.join(', ')}`] : []),
    ...(after < Infinity ? [`exits with ${exit} after ${after}s`] : []),
  ].join(' and ');
}

/** Returns the text of the event for a container whose image is not in the catalogue. */
export function standInNote(spec: NewContainer): string {
  const plan = planOf(spec);
  const start = `image "${spec.image}" is not in the catalogue. Its own program is a stand-in`;
  if (typeof plan === 'string') return `${start}; ${plan}`;
  return `${start} that ${describe(plan)}; the Pod annotation ${STAND_IN_ANNOTATION} changes this`;
}

/** Replaces a program of which nothing is known but what the Pod declares. */
export const standIn: Model = {
  start({ env }, host) {
    const plan = planOf(host.spec);
    if (typeof plan === 'string') return failure(`stand-in: ${plan}`, 2);
    const missing = plan.needs.find((name) => !Object.hasOwn(env, name) || env[name] === '');
    if (missing) return failure(`stand-in: the variable ${missing} is not set`);
    return bind(host, {
      stdout: `stand-in for ${host.spec.image}: ${describe(plan)}\n`,
      onTerm: GRACEFUL,
      server: { model: 'stand-in', sockets: plan.listen.map((port) => ({ port })) },
      ...(plan.after < Infinity && { exit: plan.exit, afterUs: plan.after * SECOND }),
    });
  },
  respond: (request, _, { spec, hostname }) => ({
    ...text(`Stand-in for ${spec.image} in Pod ${hostname}\n`),
    stdout: `${request.from} "${requestLine(request)}" 200\n`,
    cacheable: true,
  }),
  grpcHealth: () => 'SERVING',
};
