import type { Command } from '../cli/Command.ts';
import { KubectlError } from '../../../engine/kubectl/errors.ts';
import { isOld, OLD_NUMBERS } from '../../../engine/api/oldNumbers.ts';
import { goYaml } from '../../../engine/go/yaml/goYaml.ts';
import { indentedJson } from '../../../engine/kubectl/print/indentedJson.ts';
import { labelsAt, listAt, textAt } from '../print/read.ts';
import { KUBERNETES_VERSION } from '../../../engine/api/release.ts';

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
    const gitVersion = c.env.version ?? KUBERNETES_VERSION;
    const all = {
      clientVersion: { major: '1', minor: gitVersion.split('.')[1], gitVersion },
      kustomizeVersion: KUSTOMIZE,
      ...(server ? { serverVersion: server } : {}),
    };
    if (output === 'json') c.env.out(`${indentedJson(all)}\n`);
    else if (output === 'yaml') c.env.out(goYaml(all));
    else {
      c.env.out(`Client Version: ${gitVersion}\nKustomize Version: ${KUSTOMIZE}\n`);
      if (server) c.env.out(`Server Version: ${textAt(server, 'gitVersion')}\n`);
      if ([gitVersion, textAt(server, 'gitVersion')].some(isOld)) c.env.err(OLD_NUMBERS);
    }
  },
};

/** `kubectl cluster-info`. Models: kubectl pkg/cmd/clusterinfo */
export const CLUSTER_INFO: Command = {
  flags: {},
  run: async (c) => {
    const [{ server }, path] = [c.env.config, '/api/v1/namespaces/kube-system/services'];
    const query = { labelSelector: 'kubernetes.io/cluster-service=true' };
    const list = await c.client.ask({ method: 'GET', path, query });
    c.env.out(`Kubernetes control plane is running at ${server}\n`);
    for (const service of listAt(list, 'items')) {
      const [name, port] = [
        textAt(service, 'metadata.name'),
        textAt(listAt(service, 'spec.ports')[0], 'name'),
      ];
      const title = labelsAt(service, 'metadata.labels')['kubernetes.io/name'] ?? name;
      c.env.out(`${title} is running at ${server}${path}/${name}${port && `:${port}`}/proxy\n`);
    }
    c.env.out(
      "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n",
    );
  },
};
