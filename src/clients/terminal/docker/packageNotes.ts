import type { ScriptCommand } from '../../../engine/api/core/pod/ownCode.ts';
import { lineCommands, scriptCommands } from '../../../engine/api/core/pod/ownCode.ts';
import type { ImageRow } from '../../../engine/api/DockerCall.ts';

const APT_INSTALL = /^apt(?:-get)? (?:.* )?install (?!.*\.deb\b)/;
const ASKS =
  /^(?:apt(?:-get)? (?:.* )?(?:install|(?:dist-|full-)?upgrade)|(?:yum|dnf) (?:.* )?(?:(?:group)?install|update|upgrade))(?: |$)/;
/** A variable may hold the option too. */
const ANSWERS = / (?:-[a-z]*(?:y|qq)|--yes|-q=?2|\$)/;
const ALWAYS_YES = /assume-?yes|(?:apt|yum|dnf)\.conf/i;
/** Any script may fetch the package lists. */
const MAY_UPDATE =
  /^apt.* (?:(?:--)?update|-U)\b|^(?:add-apt-|apt-add-|(?:ba)?sh\b|make\b|source |[.$]|\S*\/|\S+\.sh\b)|<</;
const REMOVES_LISTS = /^rm .*\/var\/lib\/apt\/lists|^apt(?:-get)? dist-?clean/;

const commandLine = ({ argv }: ScriptCommand): string => argv.join(' ');

/**
 * Returns why a real package manager would fail in a `RUN` instruction on an image. The history is
 * read instead of a mark in the image, which would change the digests that recordings rely on.
 */
export function packageNotes(
  argv: readonly string[],
  { from, history }: Pick<ImageRow, 'from' | 'history'>,
  mounted: readonly string[],
): string {
  // Only the official images are known to come without package lists and settings.
  if (!from.startsWith('docker.io/library/')) return '';
  const steps = history.map(({ by }) => by);
  const lines = steps
    .flatMap((by) =>
      by.startsWith('RUN ') ? scriptCommands(by.slice(4).replace(/[[\],]/g, ' ')) : [],
    )
    .map(commandLine);
  const isAnswered = ALWAYS_YES.test([...steps, ...argv].join());
  const mayHaveLists = (): boolean =>
    mounted.some((path) => path.startsWith('/var/lib')) ||
    lines.findLastIndex((line) => MAY_UPDATE.test(line)) >
      lines.findLastIndex((line) => REMOVES_LISTS.test(line));
  const notes = new Set<string>();
  const commands = lineCommands(argv);
  for (const [i, command] of commands.entries()) {
    const line = commandLine(command);
    lines.push(line);
    if (APT_INSTALL.test(line) && !mayHaveLists())
      notes.add(
        'note: a real build would fail here with "Unable to locate package", unless the image already has the packages. Run "apt-get update" first\n',
      );
    if (ASKS.test(line) && !ANSWERS.test(line) && !isAnswered && commands[i - 1]?.then !== '|')
      notes.add(
        `note: a real build would fail here as soon as ${command.argv[0]} asks for confirmation. Add -y\n`,
      );
  }
  return [...notes].join('');
}
