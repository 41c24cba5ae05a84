import { imageOf } from './images/imageOf.ts';
import type { NewContainer } from './Cri.ts';

/** Linux refuses to start a program with a longer argument or variable (MAX_ARG_STRLEN). */
export const ARGUMENT_MAX = 131_072;

/** Returns a container's command line: `command` replaces the entry point, `args` the image's command. */
export function argvOf({ command, args, image }: NewContainer): readonly string[] {
  if (command.length > 0) return [...command, ...args];
  const { entrypoint, cmd } = imageOf(image);
  return [...entrypoint, ...(args.length > 0 ? args : cmd)];
}

/** Returns runc's message when an argument or a variable is too long. */
export function sizeError(spec: NewContainer): string | undefined {
  const argv = argvOf(spec);
  const fits = [...argv, ...Object.values(spec.env)].every((text) => text.length < ARGUMENT_MAX);
  return fits ? undefined : `exec ${argv[0]!.slice(0, 255)}: argument list too long`;
}
