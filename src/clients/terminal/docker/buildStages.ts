import type { ImageConfig, ImageRow } from '../../../engine/api/DockerCall.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import type { Instruction } from './Dockerfile.ts';

/** Returns the instructions that the target stage needs. As in BuildKit, the other stages are skipped. */
export function neededInstructions(
  all: readonly Instruction[],
  target: string | undefined,
): readonly Instruction[] {
  const names = all.flatMap(({ name, text }) =>
    name === 'FROM' ? (text.toLowerCase().split(/\s+/)[2] ?? '') : [],
  );
  const last = target === undefined ? names.length - 1 : names.indexOf(target.toLowerCase());
  if (last < 0) throw new ToolError(`target stage "${target}" could not be found`);
  const needed = new Set([-1, last]);
  for (const { name, flags, text, stage } of all.toReversed()) {
    if (!needed.has(stage)) continue;
    const refs =
      name === 'FROM'
        ? text.split(/\s/, 1)
        : flags.flatMap((flag) => /\bfrom="?([^,"]*)/.exec(flag)?.[1] ?? []);
    for (const [i, own] of names.slice(0, stage).entries()) {
      // A variable may name any stage, but a tag shows that an image is meant.
      const isMeant = (ref: string): boolean =>
        [own, `${i}`].includes(ref.toLowerCase()) || /^[^:/$]*\$/.test(ref);
      if (refs.some(isMeant)) needed.add(i);
    }
  }
  return all.filter(({ stage }) => needed.has(stage));
}

/** Returns the arguments that every build defines. */
export function platformArguments(): Record<string, string> {
  const values = Object.entries({
    PLATFORM: 'linux/amd64',
    OS: 'linux',
    ARCH: 'amd64',
    VARIANT: '',
  });
  return Object.fromEntries(
    ['BUILD', 'TARGET'].flatMap((side) => values.map(([name, value]) => [side + name, value])),
  );
}

const DISTROLESS_ENTRY_POINTS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/\/java(?!-base)/, ['/usr/bin/java', '-jar']],
  [/\/python/, ['/usr/bin/python3']],
  [/\/nodejs/, ['/nodejs/bin/node']],
];

/**
 * Returns the settings with which a stage begins. Those that only builds rely on are not in the
 * catalogue, where they would change the IDs by which recordings name base images.
 */
export function stageConfig({ from, config, history }: ImageRow): ImageConfig {
  if (history.length > 1) return config;
  if (/\/dotnet\/(?:core\/)?(?:aspnet|runtime|sdk)/.test(from)) {
    const older = from.includes('/sdk') ? {} : { ASPNETCORE_URLS: 'http://+:80' };
    const env = /:[2-7]\./.test(from) ? older : { ASPNETCORE_HTTP_PORTS: '8080', APP_UID: '1654' };
    return { ...config, env: env as ImageConfig['env'] };
  }
  if (!from.includes('/distroless/')) return config;
  const entrypoint = DISTROLESS_ENTRY_POINTS.find(([name]) => name.test(from))?.[1] ?? [];
  return { ...config, entrypoint, ...(from.includes('nonroot') && { user: '65532' }) };
}
