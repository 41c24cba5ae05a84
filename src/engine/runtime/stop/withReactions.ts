import { baseName } from '../../shell/paths.ts';
import { SECOND } from '../../sim/time.ts';
import { descriptionOf } from '../descriptionOf.ts';
import { GRACEFUL, HASTY } from '../programs/common.ts';
import type { Command, ProgramHost, Start } from '../programs/Program.ts';
import { codeReactions } from './codeReactions.ts';
import { ASSUMED_CLEAN, exitWith } from './handlers.ts';
import type { Reactions } from './StopHandler.ts';
import { atEveryStop } from './stopSignal.ts';

/** Ends the event of a stand-in whose reaction to the stop signal is unknown. */
export const ASSUMED_STOP_NOTE = '. Its clean stop is only assumed';

const DESCRIBED = { drain: GRACEFUL, exit: exitWith(0), ignore: 'ignore' } as const;

/** httpd waits for its busy workers, and kills them after a little more than 10 s. */
const HTTPD_STOP = {
  ...GRACEFUL,
  drain: { queues: true, abandons: true, limitUs: 11 * SECOND },
} as const;

const SERVERS: readonly (readonly [RegExp, Reactions])[] = [
  [/^(?:nginx|php-fpm)$/, { QUIT: GRACEFUL, TERM: HASTY, INT: HASTY, USR1: 'ignore' }],
  [
    /^(?:httpd|apache2)(?:-foreground)?$/,
    { WINCH: GRACEFUL, TERM: HTTPD_STOP, INT: HTTPD_STOP, USR1: 'ignore' },
  ],
  [/^haproxy$/, { USR1: GRACEFUL, TERM: exitWith(143), INT: exitWith(130) }],
  [/^redis(?:-server)?$/, { TERM: HASTY, INT: HASTY }],
];

/** Returns a command without the image's entry point script. */
function ownCommand(command: Command, { image }: ProgramHost): Command {
  const [first = '', ...rest] = command.argv;
  if (first !== image.entrypoint[0] || (baseName(first) === image.main && image.base !== 'unknown'))
    return command;
  return { ...command, argv: /^-|\.js$/.test(rest[0] ?? '') ? [image.main, ...rest] : rest };
}

/** Adds how a program reacts to signals: as described, as is known of it or its source, or as assumed. */
export function withReactions(start: Start, given: Command, host: ProgramHost): Start {
  const { server, onTerm } = start;
  if (!server) return start;
  const { stop } = descriptionOf(host.spec);
  if (stop) return { ...start, reactions: atEveryStop(DESCRIBED[stop], host.spec) };
  const command = ownCommand(given, host);
  const name = baseName(command.argv[0] ?? '');
  if (!onTerm && !name.startsWith('python')) return start;
  if (onTerm && server.model !== 'stand-in') {
    const known = SERVERS.find(([names]) => names.test(name) || names.test(server.model));
    return known ? { ...start, reactions: known[1] } : start;
  }
  const reactions = codeReactions(command, host);
  const handled = reactions
    ? { ...start, reactions }
    : { ...start, onTerm: onTerm && ASSUMED_CLEAN };
  const reaction = reactions ? reactions['TERM'] : handled.onTerm;
  if (typeof reaction !== 'object' || !reaction.isAssumed || start.exit !== undefined)
    return handled;
  const notModelled = start.notModelled && start.notModelled + ASSUMED_STOP_NOTE;
  return { ...handled, notModelled, server: { ...server, isStopAssumed: true } };
}
