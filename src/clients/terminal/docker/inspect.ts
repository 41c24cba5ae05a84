import type { ImageConfig } from '../../../engine/api/DockerCall.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { rfc3339Micro } from '../../../engine/sim/rfc3339.ts';
import { nodeContainer } from '../nodeContainers.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { call, counted, forEachRef, ignoreRefusal } from './DockerRun.ts';
import { formatted, shownName } from './format.ts';
import { imageBytes } from '../../../engine/api/DockerCall.ts';

function configJson({
  user,
  exposed,
  env,
  entrypoint,
  cmd,
  workingDir,
  labels,
  stopSignal,
}: ImageConfig) {
  return {
    User: user,
    ExposedPorts: Object.fromEntries(exposed.map((port) => [port, {}])),
    Env: Object.entries(env).map((pair) => pair.join('=')),
    Entrypoint: entrypoint,
    Cmd: cmd,
    WorkingDir: workingDir,
    ...(stopSignal && { StopSignal: `SIG${stopSignal}` }),
    Labels: labels,
  };
}

const DESCRIBE = {
  async image(run: DockerRun, ref: string): Promise<object> {
    const image = await call(run, 'image', { ref });
    return {
      Id: `sha256:${image.id}`,
      RepoTags: image.tags.flatMap((name) => (name.includes('@') ? [] : shownName(run, name))),
      RepoDigests: image.repoDigests.map((name) => shownName(run, name)),
      Config: configJson(image.config),
      Architecture: 'amd64',
      Os: 'linux',
      Size: imageBytes(image),
    };
  },
  async container(run: DockerRun, ref: string): Promise<object> {
    const node = await nodeContainer(run.workstation, ref);
    const c = node ?? (await call(run, 'container', { ref }));
    const ports = c.ports.map(
      (p) => [`${p.container}/tcp`, [{ HostIp: '0.0.0.0', HostPort: String(p.host) }]] as const,
    );
    return {
      Id: c.id,
      Created: rfc3339Micro(c.createdAt),
      State: { Status: c.state, Running: c.state === 'running', ExitCode: c.exitCode },
      Image: `sha256:${c.imageId}`,
      Name: run.isPodman ? c.name : `/${c.name}`,
      HostConfig: { PortBindings: Object.fromEntries(ports) },
      Config: { ...configJson(c.config), Image: c.image },
      NetworkSettings: {
        Ports: Object.fromEntries(ports),
        IPAddress: c.ip,
        Networks: { [node ? 'kind' : 'bridge']: { IPAddress: c.ip } },
      },
    };
  },
};

/** Returns `inspect` for the first of these kinds that has a name. It prints only modelled fields. */
export function inspect(...kinds: readonly (keyof typeof DESCRIBE)[]): DockerVerb {
  return async (run) => {
    const o = parseOptions(run.args, 'f|format=');
    const all: object[] = [];
    const code = await forEachRef(run, counted(o.operands, 1, Infinity), async (ref) => {
      let found: object | undefined;
      for (const kind of kinds) found ??= await DESCRIBE[kind](run, ref).catch(ignoreRefusal);
      if (!found) throw new ToolError(`no such object: ${ref}`);
      all.push(found);
    });
    run.out(o.has('f') ? formatted(o.value('f')!, all) : `${JSON.stringify(all, null, 4)}\n`);
    return code;
  };
}
