import type { Command } from '../cli/Command.ts';
import { KubectlError } from '../client/errors.ts';
import { goYaml } from '../print/goYaml.ts';
import { indentedJson } from '../print/indentedJson.ts';
import { textAt } from '../print/read.ts';

/** The release whose verbs these are. */
const CLIENT = { major: '1', minor: '36', gitVersion: 'v1.36.3' };
const KUSTOMIZE = 'v5.8.1';

/** `kubectl version`. Models: kubectl pkg/cmd/version */
export const VERSION: Command = {
  flags: { client: { type: 'bool' }, output: { type: 'string', short: 'o' } },
  run: async (c) => {
    const output = c.flags.text('output');
    if (output !== '' && output !== 'json' && output !== 'yaml') {
      throw new KubectlError("--output must be 'yaml' or 'json'");
    }
    const server = c.flags.bool('client')
      ? undefined
      : await c.client.ask({ method: 'GET', path: '/version' });
    const all = {
      clientVersion: CLIENT,
      kustomizeVersion: KUSTOMIZE,
      ...(server ? { serverVersion: server } : {}),
    };
    if (output === 'json') c.env.out(`${indentedJson(all)}\n`);
    else if (output === 'yaml') c.env.out(goYaml(all));
    else {
      c.env.out(`Client Version: ${CLIENT.gitVersion}\nKustomize Version: ${KUSTOMIZE}\n`);
      if (server) c.env.out(`Server Version: ${textAt(server, 'gitVersion')}\n`);
    }
  },
};

/** `kubectl cluster-info`. Models: kubectl pkg/cmd/clusterinfo */
export const CLUSTER_INFO: Command = {
  flags: {},
  run: (c) => {
    if (c.args[0] === 'dump') throw new KubectlError('not modelled: kubectl cluster-info dump');
    c.env.out(
      `Kubernetes control plane is running at ${c.env.config.server}\n\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n`,
    );
    return Promise.resolve();
  },
};
