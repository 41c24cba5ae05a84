import { imageOf } from './images/imageOf.ts';
import type { NewContainer } from './Cri.ts';

/** Linux refuses to start a program with a longer argument or variable (MAX_ARG_STRLEN). */
export const ARGUMENT_MAX = 131_072;

/** Returns a container's command line: `command` replaces the entry point, `args` the image's command. */
export function argvOf({
  command,
  args,
  image,
}: Pick<NewContainer, 'command' | 'args' | 'image'>): readonly string[] {
  if (command.length > 0) return [...command, ...args];
  const { entrypoint, cmd } = imageOf(image);
  return [...entrypoint, ...(args.length > 0 ? args : cmd)];
}
