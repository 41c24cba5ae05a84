import { templateOf } from '../../api/helpers/podTemplate.ts';
import type { LoginPart } from '../../sim/FailureReason.ts';
import { podTexts } from '../calls/podTexts.ts';
import { majorVersion } from '../images/databaseVersions.ts';
import { isPlayed } from '../isPlayed.ts';
import type { Login, LoginRejection } from './Login.ts';
import { settingsOf } from './plainServer.ts';
import type { ProgramHost } from './Program.ts';

/** What a database takes from its variables at the first start. Later starts ignore them. */
export type Accounts = readonly [
  rootPassword: string,
  user: string,
  password: string,
  database: string,
];

const INIT_SCRIPTS = '/docker-entrypoint-initdb.d';

type Credentials = Pick<Login, LoginPart>;

/** SQL, programs and options that add accounts or databases, or change how logins are checked. */
const CHANGES_ACCOUNTS =
  /(?:create|alter)\s+(?:user|role|database|schema)|createuser|createdb|identified\s+by|set\s+password|skip.grant|init.file|hba[._](?:conf|file)|PASSWORD_HASH/i;

/** Returns the databases of a PostgreSQL server. */
export function postgresDatabases([, , , own]: Accounts): readonly string[] {
  return [...new Set([own, 'postgres', 'template0', 'template1'])];
}

/** Returns whether a MySQL user is certain to have rights only on the database of the entry point. */
export function hasOneDatabase(user: string | undefined, host: ProgramHost): boolean {
  return (
    user !== 'root' && !mayHaveOtherAccounts(host, 'database', /\bgrant\s|skip.grant|init.file/i)
  );
}

/** Returns the databases of a MySQL server that a user sees. */
export function mysqlDatabases(
  [, , , own]: Accounts,
  user: string | undefined,
  host: ProgramHost,
): readonly string[] {
  const { image, spec } = host;
  // From MySQL 8 on, everyone may read some tables of `performance_schema`.
  const isRecent = image.main === 'mysqld' && majorVersion(image, spec.image) !== 5;
  const common = isRecent ? ['performance_schema'] : [];
  const system = hasOneDatabase(user, host) ? common : ['mysql', 'performance_schema', 'sys'];
  return [...new Set(['information_schema', ...system, own])].filter(Boolean).sort();
}

/** Decides a login to PostgreSQL, which needs no password from its own Pod. */
export function postgresRejection(
  login: Credentials,
  accounts: Accounts,
  isLocal = false,
): LoginRejection | undefined {
  const [, owner, expected] = accounts;
  const { user, password = expected, database = 'postgres' } = login;
  if (user !== owner) return { part: 'user' };
  if (!isLocal && expected !== '' && password !== expected) return { part: 'password', expected };
  const isOpen = database !== 'template0' && postgresDatabases(accounts).includes(database || user);
  return isOpen ? undefined : { part: 'database' };
}

/** Decides a login to MySQL or MariaDB. */
export function mysqlRejection(
  login: Credentials,
  accounts: Accounts,
  host: ProgramHost,
): LoginRejection | undefined {
  const [root, owner, secret] = accounts;
  const expected = login.user === 'root' ? root : secret;
  const { user, password = expected, database } = login;
  if (user !== 'root' && user !== owner) return { part: 'user' };
  if (password !== expected) return { part: 'password', expected };
  return !database || mysqlDatabases(accounts, user, host).includes(database)
    ? undefined
    : { part: 'database' };
}

/** Returns whether something that is not simulated may have given the real server other accounts. */
function mayHaveOtherAccounts(
  host: ProgramHost,
  part: LoginPart,
  changes = CHANGES_ACCOUNTS,
): boolean {
  const { spec, objects, podKey } = host;
  const hasUnreadScripts = spec.mounts?.some(
    ({ path, files }) =>
      path.startsWith(INIT_SCRIPTS) &&
      (!files || Object.keys(files).some((name) => !/\.(?:sql|sh)$/.test(name))),
  );
  if (hasUnreadScripts || spec.command.length > 0) return true;
  const settings = settingsOf({ argv: spec.args, env: spec.env, cwd: '/' }, host);
  if (settings.some((text) => changes.test(text))) return true;
  const [lookup, namespace] = [objects?.(), podKey.split('/')[0]!];
  return (lookup?.workloads(namespace) ?? []).some((workload) => {
    const template = templateOf(workload) ?? {};
    const { spec: pod = {} } = template;
    const tasks = (workload.kind === 'Job' ? pod.containers : pod.initContainers) ?? [];
    if (part !== 'password' && tasks.some((task) => isPlayed(task, template))) return true;
    const hooks = (pod.containers ?? []).map(({ lifecycle }) => JSON.stringify(lifecycle ?? ''));
    const texts = podTexts(lookup!, namespace, pod).flatMap(({ where, text }) =>
      where.startsWith(INIT_SCRIPTS) ? [] : text,
    );
    return [...hooks, ...texts].some((text) => changes.test(text));
  });
}

/** Returns a rejection only if the real server would reject the real client too. */
export function ifCertain(
  rejection: LoginRejection | undefined,
  login: Login,
  host: ProgramHost,
): LoginRejection | undefined {
  if (!rejection || login.user === undefined) return undefined;
  const isUnknown = login.isGuessed && rejection.part !== 'password';
  return isUnknown || mayHaveOtherAccounts(host, rejection.part) ? undefined : rejection;
}
