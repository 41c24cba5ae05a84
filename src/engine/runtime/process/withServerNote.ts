import { absolutePath } from '../../shell/paths.ts';
import type { Tool } from '../../shell/Tool.ts';
import type { Image } from '../images/Image.ts';
import type { ProgramHost } from '../programs/Program.ts';
import { hasOnlyPorts, NOT_OF_IMAGES, unwrittenFiles } from '../unknownFiles.ts';

const READS_FILES = /^(?:cat|ls|head|tail|less|more|stat|wc|du|find|grep|cp|rm)$/;
const FINDS_PROCESSES = /^(?:pkill|pgrep|pidof|killall)$/;

/**
 * In an image of which only the ports are modelled, says so when a tool misses a file or a process
 * that the real one may have.
 */
export function withServerNote(image: Image, name: string, tool: Tool): Tool {
  if (!hasOnlyPorts(image) && image.base !== 'unknown') return tool;
  if (FINDS_PROCESSES.test(name)) {
    return (c) => {
      const result = tool(c);
      if (result === 1)
        c.err(`${name}: not modelled: the processes that this image's program starts\n`);
      return result;
    };
  }
  if (!READS_FILES.test(name)) return tool;
  return (c) => {
    const isForced = name === 'rm' && c.args.some((word) => /^-\w*f/.test(word));
    const paths = name === 'cp' ? c.args.slice(0, -1) : c.args.slice(name === 'grep' ? -1 : 0);
    const isMissing = (path: string): boolean =>
      path.startsWith('/') && !NOT_OF_IMAGES.test(path) && !c.files.find(path, false);
    if (c.state === undefined && !isForced && paths.some(isMissing))
      c.err(
        `${name}: not modelled: the files that this image has, and those that its program writes\n`,
      );
    return tool(c);
  };
}

/** Says so when a tool misses a file, or lists nothing, in a volume whose writer is not modelled. */
export function withVolumeNote(host: ProgramHost, name: string, tool: Tool): Tool {
  if (!READS_FILES.test(name) || name === 'rm' || !host.spec.mounts?.some((m) => m.source))
    return tool;
  return (c) => {
    const words = c.state === undefined ? c.args.filter((word) => !word.startsWith('-')) : [];
    const read = name === 'cp' ? words.slice(0, -1) : words;
    const isLacking = (path: string): boolean => {
      const node = c.files.find(path);
      return (
        !node || (name === 'ls' && node.kind === 'directory' && host.fs.list(path).length === 0)
      );
    };
    const unwritten = read
      .filter((word) => word.includes('/') || /^(?:cat|ls)$/.test(name))
      .map((word) => absolutePath(c.cwd, word))
      .map((path) => isLacking(path) && unwrittenFiles(host, path))
      .find(Boolean);
    if (unwritten) c.err(`${name}: not modelled: ${unwritten}\n`);
    return tool(c);
  };
}
