import { shellWord } from '../../../../engine/shell/text/quoting.ts';
import type { Application } from '../../../../protocol/application.ts';
import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import { proposeLine } from '../../../base/stores/terminalLines.ts';
import type { Diagnostic } from '../diagnostics/Diagnostic.ts';

/** Returns the key of something that would break without an object. */
export function userOf(key: string, { namespaces, calls }: Application): string | undefined {
  const users = namespaces.flatMap(({ entrances, workloads }) => [
    ...entrances.filter(({ routes }) => routes.some(({ service }) => service === key)),
    ...workloads.filter(({ uses }) => uses.some((use) => use.object === key)),
  ]);
  return users[0]?.key ?? calls.find(({ service }) => service === key)?.from;
}

/** Returns the note on an object that has left its file. */
export function leftoverNote(
  key: string,
  user: string | undefined,
  context: string,
  t: Translate<'draft'>,
): Diagnostic {
  const { kind, namespace, name } = parseKey(key);
  const flag = ['', context].includes(namespace) ? [] : ['-n', namespace];
  const command = ['kubectl', 'delete', kind.toLowerCase(), name, ...flag].map(shellWord).join(' ');
  const warning = user ? ` ${t('leftover.used', literals({ user: kindAndName(user) }))}` : '';
  return {
    code: 'leftover',
    group: 'note',
    tone: 'amber',
    line: 0,
    sentence: t('leftover', literals({ object: kindAndName(key), command })) + warning,
    repair: { do: 'act', label: t('leftover.delete'), act: () => proposeLine(command) },
  };
}
