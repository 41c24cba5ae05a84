import { Files, NO_SUCH_FILE } from '../../../shell/Files.ts';
import { absolutePath } from '../../../shell/paths.ts';
import { FileError } from '../../../shell/ToolError.ts';
import { dateText } from '../../../sim/dateText.ts';
import { rfc3339 } from '../../../sim/rfc3339.ts';
import { accessLogTime } from '../../containerLog.ts';
import { userOf } from '../../environmentIn.ts';
import { decodePercent, splitTarget } from '../../../network/sockets/requestTarget.ts';
import { headerOf, parameterOf, requestLine } from '../common.ts';
import type { ProgramHost, ServerRequest, Upstream } from '../Program.ts';
import type { Captures } from './routing.ts';
import { capturesOf, findLocations, findSite, isDenied, locationParts } from './routing.ts';
import type { Directive, WebConfig } from './WebConfig.ts';
import { descendants, named } from './WebConfig.ts';
import { minutesEast } from '../localTime.ts';
import { readAssumed } from '../../../shell/assumedFiles.ts';
import { builtPage } from '../builtPage.ts';
import { excessOf, nginxSize, USUAL_BODY_LIMIT } from '../../../network/sockets/nginxBodyLimit.ts';
import type {
  ServerDirective,
  WebFailure,
  WebRefusal,
} from '../../../network/sockets/RequestFailure.ts';

/** The result of a request. Without `body` the server sends its own page for the status. */
export interface Outcome {
  readonly status: number;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The file that was sent. */
  readonly file?: string;
  /** A file that was not found, or a directory without an index or without files. */
  readonly missing?: string;
  /** A line for the error log. */
  readonly error?: string;
  readonly refusal?: WebRefusal;
  readonly upstream?: Upstream;
  readonly notModelled?: string;
}

const REDIRECTS_MAX = 10;
const TEXT_MAX = 1 << 20;

/** The accounts to which servers that start as root switch. */
const WORKER_UID = { nginx: 101, apache: 33, busybox: 0, python: 0 };

/** Handlers and checks that would decide the response. */
const NOT_MODELLED = [
  'fastcgi_pass',
  'uwsgi_pass',
  'grpc_pass',
  'auth_basic',
  'auth_request',
  'stub_status',
];

/** One request on its way through nginx's phases. Models: nginx ngx_http_core_module.c */
export class WebRequest {
  readonly #request: ServerRequest;
  readonly #host: ProgramHost;
  readonly #config: WebConfig;
  readonly #files: Files;
  readonly #site: Directive;
  readonly #hostName: string;
  readonly #variables = new Map<string, string>();
  /** The `if` and `location` blocks in effect, the innermost first. */
  #blocks: readonly Directive[] = [];
  #captures: Captures = [];
  #uri: string;
  #query: string;
  #isRewritten = false;
  #redirects = 0;
  #isBodyDiscarded = false;
  /** The fallback of `try_files` that is itself missing, which is the usual cause of a cycle. */
  #lastMiss: WebRefusal | undefined;

  constructor(request: ServerRequest, config: WebConfig, host: ProgramHost) {
    this.#request = request;
    this.#host = host;
    this.#config = config;
    const own = userOf(host.spec);
    const uid = WORKER_UID[config.flavor];
    const user = own.uid === 0 ? { uid, gid: uid, groups: [] } : own;
    this.#files = new Files(host.fs, { cwd: '/etc/nginx', user, umask: 0 }, host.now);
    this.#hostName = (headerOf(request, 'host') ?? '').toLowerCase().replace(/:\d+$/, '');
    this.#site = findSite(config.http, request.port, this.#hostName);
    const [path, query] = splitTarget(request.path);
    const uri = absolutePath('/', decodePercent(path));
    this.#uri = path.endsWith('/') && uri !== '/' ? `${uri}/` : uri;
    this.#query = query;
  }

  /** Handles the request, including `error_page`. */
  run(): Outcome {
    const early = this.#rewrite(this.#site);
    const outcome = typeof early === 'object' ? early : this.#locate();
    if (outcome.body !== undefined) return outcome;
    const page = this.setting('error_page').find((d) => d.args.includes(String(outcome.status)));
    if (!page) return outcome;
    const target = this.expand(page.args.at(-1)!);
    if (/^https?:/.test(target)) return this.#redirect(302, target);
    const shown = this.#goTo(target);
    if (shown.body === undefined) return outcome;
    const code = page.args.find((arg) => arg.startsWith('='))?.slice(1);
    const status = code === undefined ? outcome.status : Number(code) || shown.status;
    return { ...outcome, ...shown, status };
  }

  /** Returns directives from the innermost block that has any of these names. */
  setting(...names: readonly string[]): readonly Directive[] {
    const isNamed = (d: Directive): boolean => names.includes(d.name);
    const own = this.#blocks.find(({ block }) => block?.some(isNamed))?.block;
    const { block: site } = this.#site;
    return (own ?? (site?.some(isNamed) ? site : this.#config.http)).filter(isNamed);
  }

  /** Returns where the directive in effect is written. */
  placeOf(...names: readonly string[]): ServerDirective | undefined {
    const { name = '', at } = this.setting(...names).at(-1) ?? {};
    return at === undefined ? undefined : { name, at };
  }

  /** Returns why the server itself has failed the request. */
  failureOf({ refusal, status }: Outcome): WebFailure | undefined {
    if (!refusal || status < 400) return undefined;
    const { port, path } = this.#request;
    const { podKey: pod, spec } = this.#host;
    return { ...refusal, pod, container: spec.name, status, host: this.#hostName, port, path };
  }

  /** The most bytes in a request to the present location, or 0 for any number. */
  get bodyLimit(): number {
    if (this.#config.flavor !== 'nginx') return 0;
    return nginxSize(this.setting('client_max_body_size')[0]?.args[0]) ?? USUAL_BODY_LIMIT;
  }

  /** Replaces variables and captures. */
  expand(template: string): string {
    if (!template.includes('$')) return template;
    let length = 0;
    return template.replace(/\$(\d|\w+|\{\w+\})/g, (_, word: string) => {
      const name = word.replace(/\W/g, '');
      const value = /^\d$/.test(name) ? this.#captures[Number(name)] : this.#variable(name);
      length += value?.length ?? 0;
      return length > TEXT_MAX ? '' : (value ?? '');
    });
  }

  #variable(name: string): string | undefined {
    const request = this.#request;
    const { hostname, ip, now } = this.#host;
    if (name.startsWith('http_')) return headerOf(request, name.slice(5).replaceAll('_', '-'));
    if (name.startsWith('arg_')) return parameterOf(`?${this.#query}`, name.slice(4));
    if (name === 'time_local') return accessLogTime(now, minutesEast(this.#host));
    if (name === 'time_iso8601') return rfc3339(now).replace('Z', '+00:00');
    if (name === 'date_gmt') return dateText(now);
    const forwarded = headerOf(request, 'x-forwarded-for');
    const builtIn: Readonly<Record<string, string | undefined>> = {
      uri: this.#uri,
      request: requestLine(request),
      request_uri: request.path,
      request_method: request.method ?? 'GET',
      args: this.#query,
      query_string: this.#query,
      is_args: this.#query && '?',
      scheme: request.tls ? 'https' : 'http',
      host: this.#hostName,
      hostname,
      remote_addr: request.from,
      server_addr: ip,
      server_port: String(request.port),
      server_name: named(this.#site.block, 'server_name')[0]?.args[0],
      proxy_add_x_forwarded_for: forwarded ? `${forwarded}, ${request.from}` : request.from,
    };
    return Object.hasOwn(builtIn, name) ? builtIn[name] : this.#variables.get(name);
  }

  #redirect(status: number, target: string): Outcome {
    const { port, tls } = this.#request;
    const origin = `http${tls ? 's' : ''}://${this.#hostName}${port === (tls ? 443 : 80) ? '' : `:${port}`}`;
    return { status, headers: { Location: target.startsWith('/') ? origin + target : target } };
  }

  #withQuery(path: string): string {
    return this.#query === '' ? path : `${path}?${this.#query}`;
  }

  /** Runs `set`, `if`, `return` and `rewrite` of a block. `again`: a rewrite changed the URI. */
  #rewrite({ block = [] }: Directive): Outcome | 'last' | 'break' | 'again' | undefined {
    let result: 'again' | undefined;
    for (const d of block) {
      const [first = '', second] = d.args;
      if (d.name === 'return') {
        const outcome = this.#return(first, second);
        if (outcome.status < 400) return outcome;
        return {
          ...outcome,
          refusal: { is: 'configuredStatus', directive: this.placeOf('return') },
        };
      }
      if (d.name === 'set') this.#variables.set(first.slice(1), this.expand(second!));
      const holds = d.name === 'if' && this.#holds(d.args);
      if (holds) this.#blocks = [d, ...this.#blocks];
      const step = holds ? this.#rewrite(d) : d.name === 'rewrite' && this.#applyRule(d.args);
      if (step === 'again') result = step;
      else if (step) return step;
    }
    return result;
  }

  #return(code: string, given: string | undefined): Outcome {
    const status = Number(code);
    if (Number.isNaN(status)) return this.#redirect(302, this.expand(code));
    if (status === 444) return { status: 0, body: '' };
    if (status === 204 || given === undefined)
      return status < 300 ? { status, body: '' } : { status };
    const isRedirect = [301, 302, 303, 307, 308].includes(status);
    const body = this.expand(given);
    return isRedirect ? this.#redirect(status, body) : { status, body };
  }

  #applyRule([pattern, replacement, flag]: readonly string[]) {
    const captures = capturesOf(pattern!, this.#uri);
    if (!captures) return undefined;
    this.#captures = captures;
    const target = this.expand(replacement!);
    const [path, query] = splitTarget(target.replace(/\?$/, ''));
    this.#query = [query, target.endsWith('?') ? '' : this.#query].filter(Boolean).join('&');
    if (flag === 'permanent' || flag === 'redirect' || /^https?:/.test(path)) {
      return this.#redirect(flag === 'permanent' ? 301 : 302, this.#withQuery(path));
    }
    this.#uri = path;
    this.#isRewritten = true;
    return flag === 'last' || flag === 'break' ? flag : 'again';
  }

  #holds(args: readonly string[]): boolean {
    const inner = args.join('\0').replace(/^\(\0?|\0?\)$/g, '');
    const [left = '', operator, right = ''] = inner.split('\0');
    if (operator === undefined) return !/^0?$/.test(this.expand(left));
    if (/^!?-[fde]$/.test(left)) {
      const path =
        operator === '$request_filename' ? this.#pathOf(this.#uri) : this.expand(operator);
      const kind = this.#files.find(path)?.kind;
      const exists = kind !== undefined && (left.endsWith('e') || left.endsWith(kind[0]!));
      return exists !== left.startsWith('!');
    }
    const value = this.expand(left);
    if (operator.endsWith('=')) return (value === this.expand(right)) !== operator.startsWith('!');
    const captures = capturesOf(right, value, operator.endsWith('*'));
    if (captures) this.#captures = captures;
    return (captures !== undefined) !== operator.startsWith('!');
  }

  /** Redirects internally to a URI or a named location. */
  #goTo(target: string): Outcome {
    if (target.startsWith('@')) return this.#locate(target);
    [this.#uri, this.#query] = splitTarget(target);
    return this.#locate();
  }

  #locate(name = this.#uri): Outcome {
    if (this.#redirects++ > REDIRECTS_MAX) {
      const error = `rewrite or internal redirection cycle while processing "${this.#uri}"`;
      const directive = this.placeOf('try_files', 'rewrite');
      return { status: 500, error, refusal: this.#lastMiss ?? { is: 'redirectCycle', directive } };
    }
    const { blocks, captures = this.#captures } = findLocations(this.#site, name);
    const [location] = blocks;
    const isExact = location && locationParts(location)[1] === name;
    const withSlash = named(this.#site.block, 'location').find((d) => d.args.at(-1) === `${name}/`);
    if (!isExact && named(withSlash?.block, 'proxy_pass').length > 0) {
      return this.#redirect(301, this.#withQuery(`${name}/`));
    }
    this.#blocks = blocks;
    this.#captures = captures;
    this.#isRewritten = false;
    const step = this.#checkBody() ?? (location && this.#rewrite(location));
    if (typeof step === 'object') return step;
    return step === 'last' || step === 'again' ? this.#locate() : this.#content();
  }

  #checkBody(): Outcome | undefined {
    const { body } = this.#request;
    const excess = body && !this.#isBodyDiscarded && excessOf(body, this.bodyLimit);
    if (!excess) return undefined;
    this.#isBodyDiscarded = true;
    const directive = this.placeOf('client_max_body_size') ?? this.placeOf('proxy_pass', 'listen');
    const error = `client intended to send too large body: ${excess.bytes} bytes`;
    return { status: 413, error, refusal: { is: 'serverBodyLimit', directive, ...excess } };
  }

  #fileRefusal(is: 'noFile' | 'noIndex' | 'unreadableFile', file: string): WebRefusal {
    return { is, file, directive: this.placeOf('root', 'alias') };
  }

  #content(): Outcome {
    if (isDenied(this.setting('allow', 'deny'), this.#request.from)) {
      const refusal = { is: 'clientDenied', directive: this.placeOf('deny') } as const;
      return { status: 403, error: 'access forbidden by rule', refusal };
    }
    const [lacking] = this.setting(...NOT_MODELLED);
    if (lacking && lacking.args[0] !== 'off') return { status: 501, notModelled: lacking.name };
    const [tries] = named((this.#blocks[0] ?? this.#site).block, 'try_files');
    if (tries) {
      const uris = tries.args.map((arg) => this.expand(arg));
      const fallback = uris.pop()!;
      const at = uris.findIndex((uri, i) => {
        const kind = tries.args[i]!.endsWith('/') ? 'directory' : 'file';
        return this.#files.find(this.#pathOf(uri))?.kind === kind;
      });
      if (at >= 0) this.#uri = uris[at]!.replace(/(?<=.)\/$/, '');
      else if (fallback.startsWith('=')) {
        const missing = this.#pathOf(this.#uri);
        const refusal = this.#fileRefusal('noFile', missing);
        return { status: Number(fallback.slice(1)) || 500, missing, refusal };
      } else {
        if (fallback === this.#uri)
          this.#lastMiss = this.#fileRefusal('noFile', this.#pathOf(fallback));
        return this.#goTo(fallback);
      }
    }
    const [proxy] = this.setting('proxy_pass');
    return proxy ? this.#proxy(proxy.args[0]!) : this.#static();
  }

  /** Returns the part of a URI after the prefix of its location. */
  #afterPrefix(uri: string): string {
    const location = this.#blocks.find((d) => d.name === 'location');
    const [modifier, prefix] = location ? locationParts(location) : ['', ''];
    return modifier.startsWith('~') ? '' : uri.slice(prefix.length);
  }

  #pathOf(uri: string): string {
    const base = this.setting('root', 'alias').at(-1);
    const directory = this.expand(base?.args[0] ?? '/etc/nginx/html');
    return directory + (base?.name === 'alias' ? this.#afterPrefix(uri) : uri);
  }

  #static(): Outcome {
    const path = this.#pathOf(this.#uri);
    try {
      if (this.#files.stat(path).kind === 'directory') return this.#directory(path);
      const isCode = path.endsWith('.php') && this.#host.image.tools.includes('php');
      const page = builtPage(this.#host);
      if (page && (isCode || readAssumed(this.#files.read(path))))
        return { status: 200, body: page, file: 'page.txt' };
      if (isCode) return { status: 501, notModelled: 'code for php' };
      if (!/^(GET|HEAD)$/.test(this.#request.method ?? 'GET'))
        return { status: 405, refusal: { is: 'staticMethod' } };
      return { status: 200, body: this.#files.read(path), file: path };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const isForbidden = error.reason === 'Permission denied';
      const reason = isForbidden ? `13: ${error.reason}` : `2: ${NO_SUCH_FILE}`;
      const line = `open() "${path}" failed (${reason})`;
      return isForbidden
        ? { status: 403, error: line, refusal: this.#fileRefusal('unreadableFile', path) }
        : { status: 404, error: line, missing: path, refusal: this.#fileRefusal('noFile', path) };
    }
  }

  #directory(path: string): Outcome {
    const uri = this.#uri;
    if (!uri.endsWith('/')) return this.#redirect(301, this.#withQuery(`${uri}/`));
    const given = this.setting('index').flatMap((d) => d.args);
    const index = (given.length > 0 ? given : ['index.html']).find((n) =>
      this.#files.find(`${path}/${n}`),
    );
    if (index !== undefined) return this.#goTo(this.#withQuery(uri + index));
    const { flavor } = this.#config;
    if (this.setting('autoindex').at(-1)?.args[0] !== 'on') {
      const error = `directory index of "${path}" is forbidden`;
      const refusal = this.#fileRefusal('noIndex', path);
      return { status: flavor === 'busybox' ? 404 : 403, error, missing: path, refusal };
    }
    const items = this.#files
      .list(path)
      .filter((name) => !name.startsWith('.'))
      .map((name) =>
        this.#files.find(`${path}/${name}`)?.kind === 'directory' ? `${name}/` : name,
      )
      .map((name) => `<li><a href="${name}">${name}</a></li>\n`);
    const title = `${flavor === 'python' ? 'Directory listing for' : 'Index of'} ${uri}`;
    const body = `<html>\n<body>\n<h1>${title}</h1>\n<ul>\n${items.join('')}</ul>\n</body>\n</html>\n`;
    return { status: 200, body, file: 'index.html', ...(items.length === 0 && { missing: path }) };
  }

  /**
   * Returns the name to look up for a `proxy_pass` with variables. nginx asks its `resolver`, without
   * search domains or /etc/hosts, unless another `proxy_pass` has made it resolve the name at its start.
   */
  #lookedUp(name: string): string | Outcome {
    const { flavor, http } = this.#config;
    const isKnown = named(descendants(http), 'proxy_pass').some(
      ({ args: [url = ''] }) => !url.includes('$') && url.split(/[/:]+/)[1] === name,
    );
    if (flavor !== 'nginx' || isKnown || /^[\d.]+$/.test(name)) return name;
    const resolver = this.setting('resolver')[0]?.args[0];
    const refusal = { is: 'noResolver', directive: this.placeOf('proxy_pass') } as const;
    if (!resolver) return { status: 502, refusal, error: `no resolver defined to resolve ${name}` };
    // Docker's resolver and those of the internet cannot be reached.
    if (/^(?!10\.)\d+\.\d/.test(resolver))
      return {
        status: 502,
        ...(isWrongResolver(resolver, name) && { refusal }),
        error: `${name} could not be resolved (110: Operation timed out)`,
      };
    return name.replace(/\.?$/, '.');
  }

  #proxy(template: string): Outcome {
    const { upstream: result, method, body } = this.#request;
    if (typeof result === 'object')
      return { ...result, headers: { 'Content-Type': 'text/plain', ...result.headers } };
    const url = this.expand(template);
    const context = `while connecting to upstream "${url}"`;
    if (result === 'timeout') return { status: 504, error: `upstream timed out ${context}` };
    if (result === 'unresolved' && url !== template)
      return {
        status: 502,
        error: `${url.split(/[/:]+/)[1]} could not be resolved (3: Host not found)`,
      };
    if (result) {
      const status = this.#config.flavor === 'apache' ? 503 : 502;
      return { status, error: `connect() failed ${context}` };
    }
    const [, authority, own = ''] = /^http:\/\/(?!unix:)([^/]+)(.*)$/.exec(url) ?? [];
    if (authority === undefined) return { status: 501, notModelled: `proxy_pass to ${url}` };
    const group = named(this.#config.http, 'upstream').find((d) => d.args[0] === authority);
    const members = named(group?.block, 'server').filter(
      ({ args }) => !args.includes('backup') && !args.includes('down'),
    );
    const member = members[(this.#config.proxied ?? 0) % members.length]?.args[0];
    const [name = '', port] = (member ?? authority).split(':');
    const host = group || url === template ? name : this.#lookedUp(name);
    if (typeof host !== 'string') return host;
    const replaced =
      own === '' || this.#isRewritten ? this.#uri : own + this.#afterPrefix(this.#uri);
    const path = own !== '' && url !== template ? own : this.#withQuery(replaced);
    const set = this.setting('proxy_set_header').map(
      (d) => [d.args[0]!, this.expand(d.args[1]!)] as const,
    );
    const all = new Map([...Object.entries(this.#request.headers), ['Host', authority], ...set]);
    const headers = Object.fromEntries([...all].filter(([, value]) => value !== ''));
    const line = { path, headers, ...(method && { method }), ...(body && { body }) };
    return { status: 0, upstream: { host, port: Number(port) || 80, ...line } };
  }
}

/** A real cluster may have its DNS server at any private address, and reaches public names through a public one. */
function isWrongResolver(resolver: string, name: string): boolean {
  if (resolver.startsWith('127.') || !name.includes('.')) return true;
  return name.includes('.svc') && !/^(?:100|169|172|192)\./.test(resolver);
}
