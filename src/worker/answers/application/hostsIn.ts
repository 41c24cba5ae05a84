import { SERVICE_SUFFIX } from './serviceNamed.ts';

/** A word of a text that may be a host. */
export interface HostWord {
  readonly host: string;
  /** 0 when the text has none. */
  readonly port: number;
  /** Its form or the word before it shows that it is a host. Otherwise only a Service can show that. */
  readonly certain: boolean;
}

/** Only the beginning of a long text is searched, and only short words. */
const TEXT_MAX = 65_536;
const WORD_MAX = 512;

const ADDRESS =
  /^(?:([a-z][a-z\d+:]*):\/\/\/?)?(?:[^/@]*@)?([a-z][a-z\d.-]*)(?::(\d{2,5}))?([/?#].*)?$/i;
const SEPARATORS = /[\s"'`,;=()[\]{}<>|&\\]+/;
const SCHEME_PORTS: ReadonlyMap<string, number> = new Map([
  ['http', 80],
  ['https', 443],
]);
/** Schemes whose first segment is no host. */
const NO_HOST = /^(?:file|unix|s3|gs|sqlite|jdbc:sqlite|secret|vault)$/i;

/** Names of variables, options and settings whose value is a host. */
const HOST_KEY = /(?:host|hostname|addr|address|endpoint|fqdn)(?:e?s)?:?$/i;
/** Names whose value is often a host. */
const SERVER_KEY =
  /(?:^-h|server|service|svc|backend|upstream|broker|master|leader|target|url|uri|_pass|replicaof|slaveof)s?:?$/i;
const CLIENTS = /^(?:curl|wget|nc|ncat|telnet|ping|nslookup|dig|getent)$/;
const NGINX_UPSTREAM = /\bupstream\s{1,8}([\w.-]{1,253})\s{0,8}\{/g;

function hostOf(word: string, key: string, isCommand: boolean): HostWord | undefined {
  const [, scheme, name, digits, path] = (word.length <= WORD_MAX && ADDRESS.exec(word)) || [];
  if (name === undefined || NO_HOST.test(scheme ?? '')) return undefined;
  const host = name.toLowerCase();
  const port = Number(digits ?? SCHEME_PORTS.get(scheme ?? '') ?? 0);
  const followsKey = HOST_KEY.test(key) || SERVER_KEY.test(key) || isCommand;
  const certain =
    scheme !== undefined ||
    SERVICE_SUFFIX.test(host) ||
    (port > 0 ? followsKey : HOST_KEY.test(key) && path === undefined);
  const isPossible = followsKey || port > 0 || (host.includes('.') && path === undefined);
  return certain || isPossible ? { host, port, certain } : undefined;
}

/**
 * Returns the words of a text that may be hosts: in URLs, as `host:port`, after a word such as
 * `host`, or as the argument of a client program. `name` is the variable that has this text.
 */
export function hostsIn(text: string, name = ''): readonly HostWord[] {
  const searched = text.slice(0, TEXT_MAX);
  const groups = new Set([...searched.matchAll(NGINX_UPSTREAM)].map((m) => m[1]));
  const found: HostWord[] = [];
  for (const statement of searched.replace(/(?:^|\s)#.*/g, '').split(/[\n;|&]/)) {
    const words = statement.split(SEPARATORS).filter((word) => /\w/.test(word));
    const isList = !/[\s=]/.test(statement.replaceAll(', ', ',').trim());
    const client = words.findIndex((word) => CLIENTS.test(word));
    words.forEach((word, i) => {
      const key = isList && name !== '' ? name : (words[i - 1] ?? '');
      const host = hostOf(word, key, client >= 0 && i > client);
      const isGroup = groups.has(host?.host) && key !== 'server';
      if (host && !isGroup) found.push(host);
    });
  }
  return found;
}
