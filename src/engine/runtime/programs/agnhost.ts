import { AGNHOST_TOOLS } from '../process/agnhost/agnhostTools.ts';
import { AGNHOST_NETWORK_TOOLS } from '../process/agnhost/networkTools.ts';
import { agnhostGrpc } from './agnhostGrpc.ts';
import { agnhostHostname } from './agnhostHostname.ts';
import { agnhostNetexec } from './agnhostNetexec.ts';
import { agnhostNettest } from './agnhostNettest.ts';
import { agnhostPorter } from './agnhostPorter.ts';
import { agnhostWebhook } from './agnhostWebhook.ts';
import { agnhostWebserver } from './agnhostWebserver.ts';
import {
  bind,
  failure,
  flagOf,
  GO_DEFAULT,
  GRACEFUL,
  socketOf,
  text,
  unmodelled,
} from './common.ts';
import type { Model } from './Program.ts';
import { livenessReply } from './samples.ts';

/** Sub-commands that serve: the flag for the port, and its default. */
const SERVERS = new Map<string, readonly [flag: string, port: string]>([
  ['liveness', ['port', '8080']],
  ['fake-gitserver', ['port', '8000']],
]);

/** Kubernetes' test image; its config is the sub-command. Models: test/images/agnhost */
export const agnhost: Model<string> = {
  start(line, host) {
    const { argv } = line;
    const [, command = 'help', ...args] = argv;
    if (command === 'entrypoint-tester') return { stdout: `[${argv.join(' ')}]\n`, exit: 0 };
    if (command === 'test-webserver') return agnhostWebserver.start({ ...line, argv: args }, host);
    if (command === 'nettest') return agnhostNettest.start({ ...line, argv: args }, host);
    if (command === 'grpc-health-checking') return agnhostGrpc.start({ ...line, argv: args }, host);
    if (command === 'porter') return agnhostPorter.start({ ...line, argv: args }, host);
    if (command === 'netexec') return agnhostNetexec.start({ ...line, argv: args }, host);
    if (command === 'serve-hostname') return agnhostHostname.start({ ...line, argv: args }, host);
    if (command === 'webhook') return agnhostWebhook.start({ ...line, argv: args }, host);
    // These wait for the network, for time or for signals, so they run as tools of the shell.
    if (AGNHOST_NETWORK_TOOLS.has(command) || AGNHOST_TOOLS.has(command)) return { exec: argv };
    const [flag, usual] = SERVERS.get(command) ?? [];
    if (flag === undefined) return unmodelled(`agnhost ${command}`);
    const port = flagOf(args, flag) ?? usual;
    const socket = socketOf(port);
    if (!socket)
      return failure(`Error: invalid argument "${port}" for "--${flag}" flag`, {
        is: 'addressInvalid',
        address: port ?? '',
      });
    return bind(host, {
      onTerm: command === 'liveness' ? GO_DEFAULT : GRACEFUL,
      server: { model: 'agnhost', sockets: [socket], config: command },
    });
  },
  respond(request, server, host) {
    const { config: command, startedAt } = server;
    const uptimeUs = host.now - startedAt;
    return command === 'liveness'
      ? livenessReply(request.path, uptimeUs)
      : text('I am a fake git server');
  },
};
