import { splitUrl } from '../../go/url.ts';
import { unescapeUrl } from '../../shell/text/unescapeUrl.ts';
import type { Draft } from '../../sim/Draft.ts';
import type { LoginPart } from '../../sim/FailureReason.ts';
import { memoize } from '../../sim/memoize.ts';
import {
  CACHE_VARIABLE,
  isCacheUrl,
  isWordPressImage,
  knownClient,
  isOldWordPress,
  WORDPRESS_HOST,
} from '../calls/knownClients.ts';
import { parseImageName } from '../images/imageName.ts';
import { filesOf } from './common.ts';
import type { Login } from './Login.ts';
import { mountAt } from './mountAt.ts';
import type { ProgramHost } from './Program.ts';

/** The end of a variable that names a server. The variables of its login begin in the same way. */
const HOST_SUFFIX = /(?:URL_HOST|HOST(?:NAME)?|ADDR(?:ESS)?|SERVER|UR[LI]|MYSQL|POSTGRES)$/i;

const prefixOf = memoize((variable) => variable.replace(HOST_SUFFIX, ''));

const PARTS = ['user', 'password', 'database'] as const;

const SUFFIXES: Readonly<Record<LoginPart, RegExp>> = {
  user: /^USER(?:NAME)?$/i,
  password: /^PASS(?:WORD|WD)?$/i,
  database: /^(?:NAME|DB|(?:URL_)?DATABASE)$/i,
};

const DATABASE_URL = /^(?:postgres|mysql|mariadb|redis|tcp)[\w+]*:\/\/([^:@/]*):([^@/]+)@[^@]*$/;

/** A value that an injector replaces before the program reads it. */
const INJECTED = /^vault:|^\w+:\/\/|\$\{vault:/;

/** A value that a program may replace before it is used. */
const PLACEHOLDER = /^\$\w+$|\$\{|\{\{|^ENC\(|^\{cipher\}|^\//;

type Credentials = Omit<Login, 'variables'>;

const WORDPRESS_DEFAULTS: Credentials = {
  user: 'example username',
  password: 'example password',
  database: 'wordpress',
};

/** Before 5.7. */
const OLD_WORDPRESS_DEFAULTS: Credentials = { user: 'root', password: '' };

const WORDPRESS_VARIABLES = {
  user: 'WORDPRESS_DB_USER',
  password: 'WORDPRESS_DB_PASSWORD',
  database: 'WORDPRESS_DB_NAME',
};

/** Returns a variable's value, or the text of the file in its `NAME_FILE`; undefined if that file is not known. */
export function valueOrFile(name: string, host: ProgramHost, unset?: string): string | undefined {
  const { [name]: value = unset, [`${name}_FILE`]: path } = host.spec.env;
  return path ? filesOf(host).find(path)?.text.trimEnd() : value;
}

/** PHP reads a missing file as empty. A volume or Vault's injector may have a file that is not simulated. */
function isMissingFile(path: string | undefined, host: ProgramHost): boolean {
  return Boolean(path) && !path!.startsWith('/vault/') && !mountAt(host, path!);
}

/** WordPress reads only its own variables. An old image creates the database, and also reads those of a Docker link. */
function wordPressLogin(host: ProgramHost): Login | undefined {
  const { tag, digest } = parseImageName(host.spec.image);
  const isOld = isOldWordPress(host.spec.image);
  const isUnknown = !isOld && Boolean(digest) && !/^\d/.test(tag);
  const defaults = isUnknown ? {} : isOld ? OLD_WORDPRESS_DEFAULTS : WORDPRESS_DEFAULTS;
  const read = (part: LoginPart) => {
    const name = WORDPRESS_VARIABLES[part];
    const isEmpty = isMissingFile(host.spec.env[`${name}_FILE`], host);
    return valueOrFile(name, host, defaults[part]) ?? (isEmpty ? '' : undefined);
  };
  const isLinked =
    isOld && Object.keys(host.spec.env).some((name) => name.startsWith('MYSQL_ENV_'));
  if (isLinked || INJECTED.test(read('password') ?? '')) return undefined;
  return {
    user: read('user'),
    password: read('password'),
    database: isOld || isUnknown ? undefined : read('database'),
    variables: WORDPRESS_VARIABLES,
  };
}

/** Returns the variable whose name suggests a part of a login. */
export function variableFor(
  part: LoginPart,
  prefix: string,
  names: readonly string[],
): string | undefined {
  return names
    .map((name) => name.replace(/_FILE$/, ''))
    .find((name) => name.startsWith(prefix) && SUFFIXES[part].test(name.slice(prefix.length)));
}

/** Derived: the variables of each login in an environment, by their prefix. Each request needs them. */
const knownVariables = new WeakMap<object, (prefix: string) => Login['variables']>();

function variablesOf(prefix: string, env: object): Login['variables'] {
  const found = PARTS.map((part) => [part, variableFor(part, prefix, Object.keys(env))] as const);
  return Object.fromEntries(found.filter(([, name]) => name !== undefined));
}

function loginInVariables(prefix: string, host: ProgramHost): Login {
  const { env } = host.spec;
  let known = knownVariables.get(env);
  if (!known) knownVariables.set(env, (known = memoize((start) => variablesOf(start, env))));
  const login: Draft<Login> = { variables: known(prefix) };
  for (const part of PARTS) {
    const name = login.variables[part];
    if (name !== undefined) login[part] = valueOrFile(name, host);
  }
  return login;
}

/** Returns whether a known application may run other code, or have other settings than its variables. */
function isCustomized({ built, command, mounts = [] }: ProgramHost['spec']): boolean {
  return (
    built !== undefined ||
    command.length > 0 ||
    mounts.some(({ path }) => path.includes('wp-config'))
  );
}

/** Returns whether a container runs the official WordPress as it is. */
export function isWordPress({ image, spec }: ProgramHost): boolean {
  return isWordPressImage(image.repository) && !isCustomized(spec);
}

/** podinfo takes its whole login from the URL, and sends a user only along with a password. */
function cacheLogin(url: string): Login | undefined {
  const { userinfo, path, query, fragment } = splitUrl(url);
  if (!isCacheUrl(url) || `${path}${query}${fragment}`.includes('@')) return undefined;
  const [user = '', password = ''] = userinfo.split(/:(.*)/s).map(unescapeUrl);
  const variables = { user: CACHE_VARIABLE, password: CACHE_VARIABLE };
  return { user: password && user, password, variables };
}

/** Returns the login as it is written in a URL, or in the variables beside a host. */
function writtenLogin(variable: string, host: ProgramHost): Login | undefined {
  const [, user, password = ''] = DATABASE_URL.exec(host.spec.env[variable] ?? '') ?? [];
  if (user !== undefined)
    return {
      user: unescapeUrl(user),
      password: unescapeUrl(password),
      variables: { password: variable },
    };
  const prefix = prefixOf(variable);
  return prefix === variable ? undefined : loginInVariables(prefix, host);
}

/** Returns whether the password for the server in a variable may be replaced before it is used. */
export function hasPlaceholderPassword(variable: string, host: ProgramHost): boolean {
  const { password = '' } = writtenLogin(variable, host) ?? {};
  return INJECTED.test(password) || PLACEHOLDER.test(password);
}

/** Returns the login that a container was given for the server in one of its variables. */
export function clientLogin(variable: string, host: ProgramHost): Login | undefined {
  if (isWordPress(host)) return variable === WORDPRESS_HOST ? wordPressLogin(host) : undefined;
  const { spec, image } = host;
  const known = isCustomized(spec) ? undefined : knownClient(image.repository);
  if (known && variable === CACHE_VARIABLE) return cacheLogin(spec.env[variable] ?? '');
  const login = writtenLogin(variable, host);
  if (!login || hasPlaceholderPassword(variable, host)) return undefined;
  const prefix = prefixOf(variable);
  // No program creates an account or a database that is named after a reference.
  const isCertain = known?.login === prefix || `${login.user}${login.database}`.includes('$(');
  if (isCertain) return login;
  return login.password ? { ...login, isGuessed: true } : undefined;
}
