import type { LoginPart } from '../../sim/FailureReason.ts';
import { parseImageName } from '../images/imageName.ts';
import { filesOf } from './common.ts';
import type { Login } from './Login.ts';
import type { ProgramHost } from './Program.ts';
import { decodePercent } from '../../network/sockets/requestTarget.ts';

/** The end of a variable that names a server. The variables of its login begin in the same way. */
const HOST_SUFFIX = /(?:URL_HOST|HOST(?:NAME)?|ADDR(?:ESS)?|SERVER|UR[LI]|MYSQL|POSTGRES)$/i;

const SUFFIXES: Readonly<Record<LoginPart, RegExp>> = {
  user: /^USER(?:NAME)?$/i,
  password: /^PASS(?:WORD|WD)?$/i,
  database: /^(?:NAME|DB|(?:URL_)?DATABASE)$/i,
};

const DATABASE_URL = /^(?:postgres|mysql|mariadb|redis|tcp)[\w+]*:\/\/([^:@/]*):([^@/]+)@[^@]*$/;

/** A value that a program or an injector replaces before it is used. */
const PLACEHOLDER = /^\$\w+$|\$[({]|\{\{|^ENC\(|^\{cipher\}|^vault:|^\w+:\/\/|^\//;

/** Applications that use the account in their variables, and create neither it nor their database. */
const KNOWN_CLIENTS: readonly (readonly [image: RegExp, prefix: string])[] = [
  [/\/library\/wordpress$/, 'WORDPRESS_DB_'],
  [/\/library\/redmine$/, 'REDMINE_DB_'],
  [/\/library\/sonarqube$/, 'SONAR_JDBC_'],
  [/\/keycloak$/, 'KC_DB_'],
  [/\/gitea$/, 'GITEA__database__'],
  [/\/n8n$/, 'DB_POSTGRESDB_'],
  [/\/xwiki$/, 'DB_'],
];

const WORDPRESS_VARIABLES = {
  user: 'WORDPRESS_DB_USER',
  password: 'WORDPRESS_DB_PASSWORD',
  database: 'WORDPRESS_DB_NAME',
};

/** Adds the defaults of WordPress. Before 5.7 its image logged in as root, and created the database. */
function withWordPressDefaults(login: Login, { spec }: ProgramHost): Login {
  const { tag, digest } = parseImageName(spec.image);
  const isOld = /^(?:[34](?!\d)|5\.[0-6](?!\d)|php(?:5|7\.[0-2]))/.test(tag);
  const given = { ...login, variables: WORDPRESS_VARIABLES };
  if (isOld) return { user: 'root', password: '', ...given, database: undefined };
  if (digest && !/^\d/.test(tag)) return { ...given, database: undefined };
  return {
    user: 'example username',
    password: 'example password',
    database: 'wordpress',
    ...given,
  };
}

function loginInVariables(prefix: string, host: ProgramHost): Login {
  const { env } = host.spec;
  const names = Object.keys(env)
    .filter((name) => name.startsWith(prefix))
    .map((name) => name.replace(/_FILE$/, ''));
  let login: Login = { variables: {} };
  for (const [part, suffix] of Object.entries(SUFFIXES)) {
    const name = names.find((candidate) => suffix.test(candidate.slice(prefix.length)));
    if (name === undefined) continue;
    const path = env[`${name}_FILE`];
    const value = path ? filesOf(host).find(path)?.text.trimEnd() : env[name];
    login = { ...login, [part]: value, variables: { ...login.variables, [part]: name } };
  }
  return login;
}

/** Returns whether a known application may run other code, or have other settings than its variables. */
export function isCustomized({ built, command, mounts = [] }: ProgramHost['spec']): boolean {
  return (
    built !== undefined ||
    command.length > 0 ||
    mounts.some(({ path }) => path.includes('wp-config'))
  );
}

/** Returns the login that a container was given for the server in one of its variables. */
export function clientLogin(variable: string, host: ProgramHost): Login | undefined {
  const { spec, image } = host;
  const [, user, password = ''] = DATABASE_URL.exec(spec.env[variable] ?? '') ?? [];
  if (user === undefined && !HOST_SUFFIX.test(variable)) return undefined;
  const prefix = variable.replace(HOST_SUFFIX, '');
  const login: Login =
    user === undefined
      ? loginInVariables(prefix, host)
      : {
          user: decodePercent(user),
          password: decodePercent(password),
          variables: { password: variable },
        };
  if (PLACEHOLDER.test(login.password ?? '')) return undefined;
  if (
    isCustomized(spec) ||
    !KNOWN_CLIENTS.some(([name, own]) => own === prefix && name.test(image.repository))
  )
    return login.password ? { ...login, isGuessed: true } : undefined;
  return prefix === 'WORDPRESS_DB_' ? withWordPressDefaults(login, host) : login;
}
