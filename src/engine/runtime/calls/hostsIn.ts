import { isServerPort, serverPort } from './protocols.ts';
import { SERVICE_SUFFIX } from './serviceNamed.ts';

/** A word of a text that may be a host. */
export interface HostWord {
  readonly host: string;
  /** 0 when the text has none. */
  readonly port: number;
  /** In lower case; '' without one. */
  readonly scheme: string;
  readonly path: string;
  /** The variable, option or setting that has it. */
  readonly key: string;
  /** Its form or the word before it shows that it is a host. Otherwise only a Service can show that. */
  readonly certain: boolean;
}

/** Only the beginning of a long text is searched, and only short words. */
const TEXT_MAX = 65_536;
const WORD_MAX = 512;

const ADDRESS =
  /^(?:([a-z][a-z\d+:]*):\/\/\/?)?(?:[^/@]*@)?([a-z][\w.-]*|127\.0\.0\.1)(?::(\d{2,5}))?([/?#].*)?$/i;
const SEPARATORS = /[\s"'`,;=()[\]{}<>|&\\]+/;
/** A variable that is left in a text, and comments. */
const UNKNOWN = /\$\(\w+\)|\$\{[^{}\n]{0,200}\}/g;
const COMMENT = /(?:^|\s)#.*/g;
/** Values that are no hosts, and the names of variables. */
const NO_NAME = /^(?:true|false|yes|no|on|off|none|null|auto|any|all|host)$/i;
const VARIABLE = /[A-Z].*_|_.*[A-Z]/;
/** It looks like a variable, but a person was meant to replace it. */
export const PLACEHOLDER = /^(?:replace|change|insert|your)_|_here$/i;
/** A connection string of keywords: `Server=db,1433;Database=shop`, `host=db port=5432 dbname=shop`. */
const KEYWORDS = /\b(?:database|dbname|initial catalog|user(?: id|name)?|uid)=/i;
/** Schemes whose first segment is no host. */
const NO_HOST = /^(?:file|unix|s3|gs|sqlite|jdbc:sqlite|secret|vault)$/i;

/** Names of variables, options and settings whose value is a host. */
export const HOST_KEY = /(?:host|hostname|addr|address|endpoint|fqdn)(?:e?s)?:?$/i;
/** Names whose value is often a host. */
const SERVER_KEY =
  /(?:^-h|server|service|svc|backend|upstream|broker|master|leader|target|url|uri|(?:proxy|cgi|wsgi|grpc)_pass|replicaof|slaveof)s?:?$/i;
/** Variables with a part of a login. Only a whole URL in them names a host, as in `URL_USER`. */
const CREDENTIAL =
  /(?:(?<!proxy_|cgi_|wsgi_|grpc_)pass|passw(?:or)?d|pwd?|secret|token|_key|user_?(?:name)?)$/i;
const CLIENTS = /^(?:curl|wget|nc|ncat|telnet|ping|nslookup|dig|getent)$/;
const NGINX_UPSTREAM = /\bupstream\s{1,8}([\w.-]{1,253})\s{0,8}\{/g;

function hostOf(word: string, key: string, isCommand: boolean): HostWord | undefined {
  const [, given = '', name, digits, path] = (word.length <= WORD_MAX && ADDRESS.exec(word)) || [];
  if (name === undefined || NO_HOST.test(given) || NO_NAME.test(name)) return undefined;
  if (VARIABLE.test(name) && !PLACEHOLDER.test(name)) return undefined;
  const [host, scheme, port] = [name.toLowerCase(), given.toLowerCase(), Number(digits ?? 0)];
  const isServer = SERVER_KEY.test(key);
  const followsKey = HOST_KEY.test(key) || isServer || isCommand;
  const isHostKey =
    HOST_KEY.test(key) || (isServer && (serverPort(key) > 0 || /(?:^|_)db_/i.test(key)));
  const certain =
    scheme !== '' ||
    SERVICE_SUFFIX.test(host) ||
    (port > 0 ? followsKey || isServerPort(port) : isHostKey && path === undefined);
  // A small number is the tag of an image: `postgres:16`.
  const isPossible = followsKey || port >= 80 || (host.includes('.') && path === undefined);
  if (port > 65_535 || !(certain || isPossible)) return undefined;
  return {
    host,
    port,
    scheme,
    path: path?.startsWith('/') ? path.replace(/#.*/, '') : '/',
    key,
    certain,
  };
}

/** Rewrites a connection string of keywords as `host=HOST:PORT`. */
function withHostKeyword(text: string): string {
  if (text.includes('\n') || text.includes('://') || !KEYWORDS.test(text)) return text;
  const [, host, own] =
    /(?:^|[;\s])(?:host|server|data source)=(?:tcp:)?([\w.-]+)(?:[,:](\d+))?/i.exec(text) ?? [];
  const port = own ?? /(?:^|[;\s])port=(\d+)/i.exec(text)?.[1];
  return host === undefined ? text : `host=${host}${port ? `:${port}` : ''}`;
}

/**
 * Returns the words of a text that may be hosts: in URLs, as `host:port`, after a word such as
 * `host`, or as the argument of a client program. `name` is the variable that has this text.
 */
export function hostsIn(text: string, name = ''): readonly HostWord[] {
  if (CREDENTIAL.test(name) && !text.includes('://')) return [];
  const start = text.slice(0, TEXT_MAX).replace(UNKNOWN, '*');
  const searched = name === '' ? start : withHostKeyword(start);
  const groups = new Set([...searched.matchAll(NGINX_UPSTREAM)].map((m) => m[1]));
  const found: HostWord[] = [];
  for (const statement of searched.replace(COMMENT, '').split(/[\n;|&]/)) {
    const words = statement.split(SEPARATORS).filter((word) => /[\w*]/.test(word));
    const isList = !/[\s=]/.test(statement.replaceAll(', ', ',').trim());
    const client = words.findIndex((word) => CLIENTS.test(word));
    words.forEach((word, i) => {
      // In `lookup $HOSTNAME web`, the word before is a value. In PHP's `$host = web`, it is a name.
      const before = words[i - 1] ?? '';
      const isValue = /^\$[A-Z_]+$/.test(before) && i > 1;
      const key = isList && name !== '' ? name : isValue ? '' : before;
      const host = hostOf(word, key, client >= 0 && i > client);
      const isGroup = groups.has(host?.host) && key !== 'server';
      if (host && !isGroup) found.push(host);
    });
  }
  return found;
}
