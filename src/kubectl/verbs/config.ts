import { toBytes } from '../../engine/shell/text/bytes.ts';
import { base64Bytes } from '../../go/base64.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import type { ConfigFile, Section } from '../cli/ConfigFile.ts';
import { configObject, SECTIONS } from '../cli/ConfigFile.ts';
import type { FlagTable } from '../cli/flags.ts';
import { configPath, loadConfig, saveConfig } from '../cli/kubeconfig.ts';
import { KubectlError, quoted, usageError } from '../client/errors.ts';
import { objectPrinter } from '../print/objectPrinter.ts';
import { textAt } from '../print/read.ts';
import { TABLE_TABS, tabbed } from '../../go/tabWriter.ts';

/** Returns the output of a verb. */
type Action = (file: ConfigFile, c: Invocation) => string;

function reading(action: Action, flags: FlagTable = {}): Command {
  return { flags, run: async (c) => c.env.out(action(await loadConfig(c), c)) };
}

function writing(count: number, action: Action, flags: FlagTable = {}): Command {
  return {
    flags,
    async run(c) {
      if (c.args.length !== (c.flags.bool('current') ? 0 : count))
        throw usageError(c.verb, `Unexpected args: [${c.args.join(' ')}]`);
      const file = await loadConfig(c);
      const text = action(file, c);
      await saveConfig(c, file);
      c.env.out(`${text}\n`);
    },
  };
}

const lines = (all: readonly string[]): string => all.map((l) => `${l}\n`).join('');
const names = (section: Section): Command =>
  reading((file) => lines(['NAME', ...[...file[section].keys()].sort()]));

const getContexts: Action = (file, c) => {
  const all = c.args.length > 0 ? c.args : [...file.context.keys()].sort();
  const missing = all.find((n) => !file.context.has(n));
  if (missing !== undefined) throw new KubectlError(`context ${missing} not found`);
  if (c.flags.text('output') === 'name') return lines(all);
  const head = c.flags.bool('no-headers') ? [] : ['CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE'];
  const rows = all.map((n) =>
    [
      n === file.current ? '*' : '',
      n,
      ...['cluster', 'user', 'namespace'].map((f) => textAt(file.context.get(n), f)),
    ].join('\t'),
  );
  return tabbed(lines([...head, ...rows]), TABLE_TABS);
};

const view: Action = (file, c) => {
  const { flags } = c;
  if (flags.bool('minify')) file.current = flags.text('context') || file.current;
  const used = { ...file.context.get(file.current), context: file.current };
  const shown = ([key, value]: [string, unknown]): [string, unknown] => {
    if (flags.bool('raw') || flags.bool('flatten')) return [key, value];
    return [
      key,
      key.endsWith('-data')
        ? 'DATA+OMITTED'
        : /^(?:token|password)$/.test(key)
          ? 'REDACTED'
          : value,
    ];
  };
  for (const section of SECTIONS) {
    for (const [name, entry] of file[section]) {
      if (flags.bool('minify') && name !== textAt(used, section)) file[section].delete(name);
      else file[section].set(name, Object.fromEntries(Object.entries(entry).map(shown)));
    }
  }
  const printer = objectPrinter(c);
  if (!printer) throw new KubectlError('--output must not be a table format');
  return printer.print(configObject(file));
};

function fieldOf(c: Invocation, flag: string): readonly [string, unknown] {
  const value = c.flags.text(flag);
  if (flag.startsWith('insecure')) return [flag, c.flags.bool(flag)];
  if (!c.flags.bool('embed-certs') || !/certificate|key/.test(flag)) return [flag, value];
  const text = c.env.readFile?.(value);
  if (text === undefined)
    throw new KubectlError(`could not stat ${flag} file ${value}: no such file or directory`);
  return [`${flag}-data`, base64Bytes(toBytes(text))];
}

function setEntry(section: Section, fields: readonly string[], option: string): Command {
  const flags: Record<string, FlagTable[string]> = { [option]: { type: 'bool' } };
  for (const f of fields) flags[f] = { type: f.startsWith('insecure') ? 'bool' : 'string' };
  if (section === 'context') delete flags['namespace'];
  const action: Action = (file, c) => {
    const name = c.args[0] ?? file.current;
    const old = file[section].get(name);
    const given = fields.filter((f) => c.flags.has(f)).map((f) => fieldOf(c, f));
    file[section].set(name, { ...old, ...Object.fromEntries(given) });
    if (section === 'context') return `Context ${quoted(name)} ${old ? 'modified' : 'created'}.`;
    return `${section === 'user' ? 'User' : 'Cluster'} ${quoted(name)} set.`;
  };
  return writing(1, action, flags);
}

function deleteEntry(section: Section): Command {
  return writing(1, (file, c) => {
    const [name, path] = [c.args[0]!, configPath(c) || '/root/.kube/config'];
    if (file[section].delete(name)) return `deleted ${section} ${name} from ${path}`;
    throw new KubectlError(`cannot delete ${section} ${name}, not in ${path}`);
  });
}

const USE_CONTEXT = writing(1, (file, { args: [name = ''] }) => {
  if (!file.context.has(name))
    throw new KubectlError(`no context exists with the name: ${quoted(name)}`);
  file.current = name;
  return `Switched to context ${quoted(name)}.`;
});

const renameContext: Action = (file, { args: [from = '', to = ''] }) => {
  const entry = file.context.get(from);
  if (!entry || file.context.has(to)) {
    throw new KubectlError(
      `cannot rename the context ${quoted(from)}, ${entry ? `the context ${quoted(to)} already exists` : 'it does not exist'}`,
    );
  }
  file.context.set(to, entry).delete(from);
  if (file.current === from) file.current = to;
  return `Context ${quoted(from)} renamed to ${quoted(to)}.`;
};

/** Sets a property; without a value, removes it. */
const setProperty: Action = (file, { args: [property = '', value] }) => {
  const [list, name, field] = property.split('.');
  const section = SECTIONS.find((s) => `${s}s` === list);
  if (property === 'current-context') file.current = value ?? '';
  else if (section && name && field) {
    const { [field]: _, ...rest } = file[section].get(name) ?? {};
    file[section].set(name, value === undefined ? rest : { ...rest, [field]: value });
  } else if (section && name && value === undefined) file[section].delete(name);
  else throw new KubectlError(`unable to parse ${property}`);
  return `Property ${quoted(property)} ${value === undefined ? 'unset' : 'set'}.`;
};

/** `kubectl config`. Models: kubectl pkg/cmd/config */
export const CONFIG_VERBS: Readonly<Record<string, Command>> = {
  'current-context': reading(({ current }) => {
    if (current === '') throw new KubectlError('current-context is not set');
    return `${current}\n`;
  }),
  'delete-cluster': deleteEntry('cluster'),
  'delete-context': deleteEntry('context'),
  'delete-user': deleteEntry('user'),
  'get-clusters': names('cluster'),
  'get-contexts': reading(getContexts, {
    'no-headers': { type: 'bool' },
    output: { type: 'string', short: 'o' },
  }),
  'get-users': names('user'),
  'rename-context': writing(2, renameContext),
  set: writing(2, setProperty),
  'set-cluster': setEntry(
    'cluster',
    ['server', 'certificate-authority', 'insecure-skip-tls-verify'],
    'embed-certs',
  ),
  'set-context': setEntry('context', ['cluster', 'user', 'namespace'], 'current'),
  'set-credentials': setEntry(
    'user',
    ['token', 'client-certificate', 'client-key', 'username', 'password'],
    'embed-certs',
  ),
  unset: writing(1, setProperty),
  use: USE_CONTEXT,
  'use-context': USE_CONTEXT,
  view: reading(view, {
    minify: { type: 'bool' },
    raw: { type: 'bool' },
    flatten: { type: 'bool' },
    output: { type: 'string', short: 'o', initial: 'yaml' },
    template: { type: 'string' },
    'allow-missing-template-keys': { type: 'bool', initial: 'true' },
  }),
};
