import { base64Encode } from '../../../engine/go/base64.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import type { ConfigFile, Section } from '../cli/ConfigFile.ts';
import { configObject, SECTIONS } from '../cli/ConfigFile.ts';
import type { FlagTable } from '../../../engine/kubectl/cli/flags.ts';
import { FILE_FIELDS, Kubeconfigs } from '../cli/Kubeconfigs.ts';
import { absolutePath, childPath } from '../../../engine/shell/paths.ts';
import type { Json } from '../print/read.ts';
import { KubectlError, quoted, usageError } from '../../../engine/kubectl/errors.ts';
import { objectPrinter } from '../../../engine/kubectl/print/objectPrinter.ts';
import { textAt } from '../print/read.ts';
import { TABLE_TABS, tabbed } from '../../../engine/go/tabWriter.ts';

/** Returns the output of a verb. */
type Action = (file: ConfigFile, c: Invocation, files: Kubeconfigs) => string;

function reading(action: Action, flags: FlagTable = {}): Command {
  return {
    flags,
    async run(c) {
      const files = new Kubeconfigs(c);
      c.env.out(action(files.merged, c, files));
    },
  };
}

function writing(count: number, action: Action, flags: FlagTable = {}): Command {
  return {
    flags,
    async run(c) {
      if (c.args.length !== (c.flags.bool('current') ? 0 : count))
        throw usageError(c.verb, `Unexpected args: [${c.args.join(' ')}]`);
      const files = new Kubeconfigs(c);
      const text = action(files.merged, c, files);
      files.save();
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

/** Returns the field for the content of the file that another field names. */
function embedded({ env }: Invocation, field: string, path: string): readonly [string, unknown] {
  const text = env.readFile?.(path);
  if (text === undefined)
    throw new KubectlError(`could not stat ${field} file ${path}: no such file or directory`);
  return [`${field}-data`, base64Encode(text)];
}

function flattened(c: Invocation, entry: Json): Json {
  return Object.fromEntries(
    Object.entries(entry).map(([key, value]) =>
      FILE_FIELDS.includes(key) && value ? embedded(c, key, textAt(entry, key)) : [key, value],
    ),
  );
}

const view: Action = (file, c, files) => {
  const { flags } = c;
  if (flags.bool('minify')) file.current = flags.text('context') || file.current;
  const used = { ...file.context.get(file.current), context: file.current };
  const shown = ([key, value]: [string, unknown]): [string, unknown] => {
    if (flags.bool('raw')) return [key, value];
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
      else if (flags.bool('flatten'))
        file[section].set(name, flattened(c, files.resolved(section, name)));
      else file[section].set(name, Object.fromEntries(Object.entries(entry).map(shown)));
    }
  }
  const printer = objectPrinter(c);
  if (!printer) throw new KubectlError('--output must not be a table format');
  return printer.print(configObject(file));
};

/** A path is stored relative to the kubeconfig's folder if it lies in it, or else absolute. */
function fieldOf(c: Invocation, flag: string, folder: string): readonly [string, unknown] {
  const value = c.flags.text(flag);
  if (flag.startsWith('insecure')) return [flag, c.flags.bool(flag)];
  if (!FILE_FIELDS.includes(flag) || value === '') return [flag, value];
  if (c.flags.bool('embed-certs')) return embedded(c, flag, value);
  const [path, inside] = [absolutePath(c.env.cwd ?? '/', value), childPath(folder, '')];
  return [flag, path.startsWith(inside) ? path.slice(inside.length) : path];
}

/** Returns whether a new field removes an old one: a file and its data, or an authority and the lack of verification. */
function excludes([field, value]: readonly [string, unknown], old: string): boolean {
  const subject = (name: string): string =>
    name.replace(/-data$/, '').replace('insecure-skip-tls-verify', 'certificate-authority');
  return Boolean(value) && subject(field) === subject(old);
}

function setEntry(section: Section, fields: readonly string[], option: string): Command {
  const flags: Record<string, FlagTable[string]> = { [option]: { type: 'bool' } };
  for (const f of fields) flags[f] = { type: f.startsWith('insecure') ? 'bool' : 'string' };
  if (section === 'context') delete flags['namespace'];
  const action: Action = (file, c, files) => {
    const name = c.args[0] ?? file.current;
    if (name === '') throw new KubectlError('no current context is set');
    const old = file[section].get(name);
    const given = fields
      .filter((f) => c.flags.has(f))
      .map((f) => fieldOf(c, f, files.folderOf(section, name)));
    const kept = Object.entries(old ?? {}).filter(([key]) => !given.some((g) => excludes(g, key)));
    file[section].set(name, Object.fromEntries([...kept, ...given]));
    if (section === 'context') return `Context ${quoted(name)} ${old ? 'modified' : 'created'}.`;
    return `${section === 'user' ? 'User' : 'Cluster'} ${quoted(name)} set.`;
  };
  return writing(1, action, flags);
}

function deleteEntry(section: Section): Command {
  return writing(1, (file, { args: [name = ''] }, files) => {
    const path = files.pathOf(section, name);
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
    ['server', 'certificate-authority', 'insecure-skip-tls-verify', 'proxy-url'],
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
