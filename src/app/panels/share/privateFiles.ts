import { parseDocument } from 'yaml';
import { isCompose } from '../../../clients/kubectl/manifest/isCompose.ts';
import { isAbsolute } from '../../../clients/compose/read/pathInside.ts';
import { absolutePath, baseName } from '../../../engine/shell/paths.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { editorText } from '../editor/opening/fileContents.ts';
import {
  folderPrefix,
  isKustomization,
  isYamlName,
} from '../../../clients/kubectl/manifest/isManifest.ts';
import { hasSecret } from './secrets.ts';

/** A word in a file's path that announces a secret. */
const SECRET_WORD =
  /passw(?:or)?d|passphrase|credential|api[-_]?key|secrets?(?![a-z])|tokens?(?![a-z])|(?<![a-z])(?:pass|pwd?)(?![a-z])|비밀번호/i;

/** Key stores, and the files in which tools keep logins. */
const LOGIN_FILE = /\.(?:key|p12|pfx|jks|keystore|netrc|npmrc|pgpass|dockerconfigjson)$/i;

/** A private key as PEM, or in a kubeconfig. */
const PRIVATE_KEY = /PRIVATE KEY-----|\bclient-key-data"?:/;

/**
 * Returns whether a file is named like one with environment variables, which are often passwords:
 * `.env`, `.env.local`, `app.env`, `.envrc`, and `env`, as browsers save `.env`.
 */
export function isEnvFile(name: string): boolean {
  return (
    /(?:^|\.)env(?:rc)?(?:-\d+| \(\d+\))?(?:$|\.)|\.env[-_]/i.test(baseName(name)) &&
    !/^env\.(?:ya?ml|json)$/i.test(baseName(name))
  );
}

/** Returns whether the values of a private file may have been copied into converted manifests that are shared. */
export function hasConvertedVariables(
  privateNames: ReadonlySet<string>,
  excluded: ReadonlySet<string>,
): boolean {
  const { files } = useEditor.getState();
  return (
    files.some(({ name, converted }) => converted && !excluded.has(name)) && privateNames.size > 0
  );
}

function looksPrivate(name: string, text: string): boolean {
  if (isEnvFile(name) || LOGIN_FILE.test(name) || PRIVATE_KEY.test(text)) return true;
  // Such a name often belongs to a Pod that only uses a Secret.
  const isRecipe = /\bapiVersion["']?:/.test(text) || isKustomization(name) || isCompose(text);
  return SECRET_WORD.test(name) && (!isRecipe || hasSecret(text));
}

/** Returns the strings at a path in a YAML value. `*` is every entry, and a list stands for its items. */
function stringsAt(value: unknown, path: readonly string[]): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => stringsAt(item, path));
  const [key, ...rest] = path;
  if (key === undefined) return typeof value === 'string' ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  const entries = Object.entries(value).filter(([name]) => key === '*' || name === key);
  return entries.flatMap(([, entry]) => stringsAt(entry, rest));
}

/** The fields in which a Compose file or a kustomization names files with secrets. */
const SECRET_FIELDS = [
  'secrets.*.file',
  'services.*.env_file',
  'services.*.env_file.path',
  'secretGenerator.files',
  'secretGenerator.envs',
  'secretGenerator.env',
];

function secretPaths(name: string, text: string): readonly string[] {
  if (!isYamlName(name) && !isKustomization(name)) return [];
  if (!/secrets|env_file|secretGenerator/.test(text)) return [];
  let value: unknown;
  try {
    value = parseDocument(text, { merge: true, logLevel: 'silent' }).toJS();
  } catch {
    // An alias without an anchor: the file cannot be used, so it reads no other.
    return [];
  }
  // A generator's file may follow its key, and a variable of Compose may have a default.
  return SECRET_FIELDS.flatMap((field) => stringsAt(value, field.split('.'))).map((path) =>
    path
      .replace(/\$\{\w+:?-([^}]*)\}/g, '$1')
      .replace(/^[^=]*=/, '')
      .replaceAll('\\', '/'),
  );
}

/** Returns whether a path in the file `owner` means the file `name`. */
function leadsTo(owner: string, path: string, name: string): boolean {
  // The editor does not know where its files came from.
  if (isAbsolute(path) || path.includes('$')) return baseName(path) === baseName(name);
  return absolutePath(absolutePath('/', folderPrefix(owner)), path) === absolutePath('/', name);
}

/** Returns the names of the files that are shared only if the user ticks them. */
export function privateFiles(contents: ReadonlyMap<string, string>): ReadonlySet<string> {
  const files = [...contents].map(([name, content]) => {
    const decoded = editorText(name, content);
    return { name, text: 'text' in decoded ? decoded.text : content };
  });
  const named = files.flatMap(({ name: owner, text }) =>
    secretPaths(owner, text).map((path) => ({ owner, path })),
  );
  const isNamed = (name: string): boolean =>
    named.some(({ owner, path }) => leadsTo(owner, path, name));
  return new Set(
    files.filter(({ name, text }) => looksPrivate(name, text) || isNamed(name)).map((f) => f.name),
  );
}
