import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { hashHex, hashValue } from '../../../engine/sim/hash.ts';
import { nodeContainers } from '../nodeContainers.ts';
import type { DockerVerb } from './DockerRun.ts';
import { printRows, shortId } from './format.ts';

/** `docker network ls`: the networks that `docker inspect` names for containers and for kind's nodes. */
export const listNetworks: DockerVerb = async (run) => {
  const o = parseOptions(run.args, 'q|quiet format=');
  const hasNodes = (await nodeContainers(run.workstation)).length > 0;
  const rows = ['bridge', ...(hasNodes ? ['kind'] : [])].map((name) => ({
    ID: shortId(hashHex(hashValue(name))),
    Name: name,
    Driver: 'bridge',
    Scope: 'local',
  }));
  printRows(run, o, { ID: 'NETWORK ID', Name: 'NAME', Driver: 'DRIVER', Scope: 'SCOPE' }, rows);
  run.err('not modelled: the networks "host" and "none"\n');
};
