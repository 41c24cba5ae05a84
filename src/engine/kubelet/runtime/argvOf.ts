import { imageOf } from '../images/imageOf.ts';
import type { NewContainer } from './Cri.ts';

/** Returns a container's command line: `command` replaces the entry point, `args` the image's command. */
export function argvOf({ command, args, image }: NewContainer): readonly string[] {
  if (command.length > 0) return [...command, ...args];
  const { entrypoint, cmd } = imageOf(image);
  return [...entrypoint, ...(args.length > 0 ? args : cmd)];
}
