import type { NewContainer } from '../Cri.ts';
import { parseImageName } from '../images/imageName.ts';
import { imageOf } from '../images/imageOf.ts';
import type { Reaction, Reactions, SignalHandling } from './StopHandler.ts';
import type { SystemState } from '../../shell/system/SystemState.ts';
import type { Reasons } from '../../sim/Reason.ts';

/** `STOPSIGNAL` of the official images, by their main program. */
const OF_PROGRAM = new Map([
  ['nginx', 'QUIT'],
  ['kong', 'QUIT'],
  ['php-fpm', 'QUIT'],
  ['httpd-foreground', 'WINCH'],
  ['apache2-foreground', 'WINCH'],
  ['postgres', 'INT'],
  ['haproxy', 'USR1'],
]);

/** The official images, and those that are built on their current versions. */
const OFFICIAL =
  /^docker\.io\/(?:library|nginxinc|nginxdemos|docker|phpmyadmin|postgis|pgvector)\/|^ghcr\.io\/nginx\//;

/** The nginx image has had SIGQUIT since 1.19.5. */
const OLD_NGINX = /^1\.(?:\d|1[0-8]|19\.[0-4])(?!\d)/;

/** Returns the signal with which the runtime stops a container, whatever its command is. */
export function stopSignalOf({ image, built }: NewContainer): string {
  if (built?.stopSignal) return built.stopSignal;
  const { repository, main } = imageOf(image);
  const isOld = main === 'nginx' && OLD_NGINX.test(parseImageName(image).tag);
  return (OFFICIAL.test(repository) && !isOld && OF_PROGRAM.get(main)) || 'TERM';
}

/** Returns one reaction for all the signals that are used to stop a container. */
export function atEveryStop(reaction: Reaction, spec: NewContainer): Reactions {
  return { TERM: reaction, INT: reaction, QUIT: reaction, [stopSignalOf(spec)]: reaction };
}

/** Returns the reactions of a program in a container. */
export function reactionsOf({ onTerm, reactions }: SignalHandling, spec: NewContainer): Reactions {
  return reactions ?? (onTerm ? atEveryStop(onTerm, spec) : {});
}

/** Returns the stop signal if process 1 does not act on it, so that no grace period would be long enough. */
export function ignoredSignal(
  spec: NewContainer,
  program: SignalHandling | undefined,
  system: SystemState | undefined,
): Reasons['graceOver']['ignored'] {
  const signal = stopSignalOf(spec);
  const main = system?.processes.find(({ pid }) => pid === 1);
  // A program that a script has started with `exec` keeps its reactions in its state.
  const handling = program ?? (main?.state as SignalHandling | undefined);
  const reaction = handling ? reactionsOf(handling, spec)[signal] : undefined;
  const isTrapped = !program && !reaction && main?.reactions[signal] === 'handle';
  if (signal === 'KILL' || isTrapped || typeof reaction === 'object') return undefined;
  return { signal, isShell: /^(?:a|ba|da)?sh$/.test(main?.program ?? '') };
}
