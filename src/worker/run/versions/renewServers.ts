import { certificatesIn } from '../../../engine/api/certificates/keyPair.ts';
import type { NewContainer } from '../../../engine/runtime/Cri.ts';
import { flagOf } from '../../../engine/runtime/programs/common.ts';
import type { Server } from '../../../engine/runtime/programs/Program.ts';
import type { SavedState } from '../../../engine/sim/state.ts';
import { loaded } from './addDiskAndServers.ts';

/** Returns the text of a file that a Secret or a ConfigMap has put into a container. */
function projectedText({ mounts = [] }: NewContainer, path = ''): string {
  const mount = mounts.findLast((one) => path.startsWith(`${one.path}/`));
  const content = mount?.files?.[path.slice(mount.path.length + 1)]?.content;
  return typeof content === 'string' ? content : '';
}

function renewedAgnhost(server: Server, spec: NewContainer): Server {
  const flag = (name: string) => flagOf([...spec.command, ...spec.args], name);
  switch (server.config) {
    case 'liveness':
    case 'fake-gitserver':
      return server;
    case 'webhook': {
      const certificate = certificatesIn(projectedText(spec, flag('tls-cert-file')));
      const config = { certificate, sidecarImage: flag('sidecar-image') ?? '', isVerbose: false };
      const sockets = server.sockets.map(({ port }) => ({ port, protocol: 'tls' as const }));
      return { ...server, model: 'agnhost-webhook', sockets, config };
    }
    case 'grpc-health-checking': {
      const [grpcPort, service] = [server.sockets[0]?.port, flag('service') ?? ''];
      const config = { grpcPort, service, unhealthyAfterUs: -1 };
      return { ...server, model: 'agnhost-grpc', config };
    }
    case 'serve-hostname':
      return { ...server, model: 'agnhost-hostname', config: { tcp: false, close: false } };
    case 'test-webserver':
      return { ...server, model: 'agnhost-webserver', config: undefined };
    default:
      return { ...server, model: 'agnhost-netexec', config: {} };
  }
}

function renewed(server: Server, spec: NewContainer): Server {
  const { model, config = '' } = server;
  if (model === 'agnhost') return renewedAgnhost(server, spec);
  const isReply = model === 'nc' && typeof config === 'string';
  return isReply ? { ...server, config: { reply: config, repeats: true } } : server;
}

/** Gives running servers of agnhost and netcat the models and settings with which they start today. */
export function renewServers(program: string, part: string, state: SavedState): SavedState {
  if (program !== 'containerd' || part !== 'containerd') return state;
  const specs = loaded<NewContainer>(state['specs']);
  const servers = loaded<readonly Server[]>(state['servers']);
  for (const id of servers.keys())
    servers.change(id, (own) => own.map((server) => renewed(server, specs.get(id)!)));
  return { ...state, servers: servers.snap() };
}
