import type { HostFiles } from '../../runtime/files/HostFiles.ts';
import type { Assignment, Unit } from './unitFiles.ts';
import { lastOf, logicalLines } from './unitFiles.ts';

/** The words of `ExecStart`, and the files that they come from, the strongest first. */
interface CommandLine {
  readonly argv: readonly string[];
  readonly sources: readonly string[];
}

const VARIABLE = /^([A-Za-z_]\w*)\s*=\s*(.*)$/s;

const unquoted = (text: string): string => text.replace(/"([^"]*)"|'([^']*)'/g, '$1$2');

function words(text: string): readonly string[] {
  return (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map(unquoted);
}

/**
 * Returns a unit's command line, or the `EnvironmentFile` that is missing.
 * Models: systemd.exec(5) Environment=, EnvironmentFile=; systemd.service(5) Command lines
 */
export function commandLine(unit: Unit, host: Pick<HostFiles, 'text'>): CommandLine | Assignment {
  const env = new Map<string, string>();
  const command = lastOf(unit, 'ExecStart')!;
  const sources = [command.file];
  for (const { value, file } of unit.values.get('Environment') ?? []) {
    for (const word of words(value)) {
      const [, name, text] = VARIABLE.exec(word) ?? [];
      if (name) env.set(name, text!);
    }
    sources.unshift(file);
  }
  for (const assignment of unit.values.get('EnvironmentFile') ?? []) {
    const path = assignment.value.replace(/^-/, '');
    const content = host.text(path);
    if (content === undefined && path === assignment.value) return assignment;
    for (const [line] of logicalLines(content ?? '')) {
      const [, name, text] = VARIABLE.exec(line) ?? [];
      if (name) env.set(name, text!.replace(/^"((?:\\.|[^"\\])*)"|^'([^']*)'/, '$1$2'));
    }
    sources.unshift(path);
  }
  const argv = words(command.value).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? words(env.get(word.slice(1)) ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_, name: string) => env.get(name) ?? ''),
  );
  return { argv, sources };
}
