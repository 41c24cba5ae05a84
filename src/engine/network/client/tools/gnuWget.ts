import { dirName } from '../../../shell/paths.ts';
import { byteLength } from '../../../go/bytes.ts';
import type { Tool, ToolContext, Wait } from '../../../shell/Tool.ts';
import { FileError, NotModelled, ToolError } from '../../../shell/ToolError.ts';
import { readOperand } from '../../../shell/tools/input.ts';
import type { Options } from '../../../shell/tools/options.ts';
import { SECOND } from '../../../sim/time.ts';
import { statusText } from '../fetchOutput.ts';
import { attemptLog, headLog, isUnconnected, lengthLog, logTime, savedLog } from '../gnuWgetLog.ts';
import type { HttpRequest } from '../NetRequest.ts';
import type { Finding } from '../NetTask.ts';
import { secondsOption, wgetRequests } from '../parseFetch.ts';
import { urlOf } from '../requestLine.ts';
import { endsInHandshake, wgetTlsLog } from '../tlsOutput.ts';
import { wgetOptions } from '../wgetOptions.ts';
import { redirected } from './fetchTool.ts';
import type { NetAccess } from './NetAccess.ts';
import { failureReason, isUnresolved } from './NetAccess.ts';

const HEADERS = { 'User-Agent': 'Wget/1.21.3', Accept: '*/*' };

const TRIES = 20;
const REDIRECTS_MAX = 20;
/** The pause before a retry grows by a second with each one, up to this. */
const WAIT_MAX_SECONDS = 10;

/** Exit codes. Of several failures the lowest code counts. */
const EXIT = { file: 3, network: 4, certificate: 5, login: 6, server: 8 };

interface Downloads {
  /** Those that remain, the current one first. */
  readonly requests: readonly HttpRequest[];
  readonly redirects: number;
  readonly retries: number;
  /** The exit code of the failures so far. */
  readonly code?: number;
}

/** One step of the program. */
interface Step {
  readonly c: ToolContext<Downloads>;
  readonly o: Options;
  /** Logs `full`, or `terse` under `-nv`. */
  readonly log: (full: string, terse?: string) => void;
}

/** Returns a request as GNU's wget sends it: with its headers, and without the port 80 in `Host`. */
function asGnu(r: HttpRequest): HttpRequest {
  return { ...r, namesPort: false, headers: { ...HEADERS, ...r.headers } };
}

function begin({ c, o }: Step): Downloads {
  const requests = wgetRequests(o, (name) => readOperand(c, name)).map((r) => ({
    ...asGnu(r),
    ipv4Only: o.has('4'),
    connectTimeoutUs: secondsOption(o, 'connect-timeout') || r.connectTimeoutUs,
  }));
  if (requests.length === 0) throw new ToolError('missing URL');
  const { file } = requests[0]!;
  if (o.has('O') && file !== '') c.files.write(file, '');
  return { requests, redirects: 0, retries: 0 };
}

/** Returns the first of `name`, `name.1`, `name.2` … that is no file yet. */
function freeName(c: ToolContext, name: string): string {
  let free = name;
  for (let n = 1; c.files.find(free); n++) free = `${name}.${n}`;
  return free;
}

function save({ c, o, log }: Step, r: HttpRequest, f: Finding): number {
  const { body } = f.response!;
  const file = o.has('O') ? r.file : freeName(c, r.file);
  try {
    if (o.has('P') && !o.has('O')) c.files.makeDirectories(dirName(file));
    if (file !== '') c.files.append(file, body);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    log(`${file}: ${error.reason}\n\n`);
    const text = `Cannot write to '${file}' (${error.reason}).\n`;
    log(text, text);
    return EXIT.file;
  }
  log(`Saving to: '${file || 'STDOUT'}'\n`);
  if (file === '') c.out(body);
  const bytes = byteLength(body);
  log(
    savedLog(file, f, { now: c.now, isTerminal: c.isTerminal(2) }),
    `${logTime(c.now)} URL:${urlOf(r)} [${bytes}/${bytes}] -> "${file || '-'}" [1]\n`,
  );
  return 0;
}

/** Handles a response that is no redirect, and returns the exit code. */
function receive(step: Step, r: HttpRequest, f: Finding): number {
  const { c, o, log } = step;
  const response = f.response!;
  const status = statusText(response);
  if (response.status === 401) {
    log(
      '\nUsername/Password Authentication Failed.\n',
      'Username/Password Authentication Failed.\n',
    );
    return EXIT.login;
  }
  if (response.status >= 400) {
    const text = o.has('spider')
      ? 'Remote file does not exist -- broken link!!!\n'
      : `${logTime(c.now)} ERROR ${status.replace(' ', ': ')}.\n`;
    log(`${text}\n`, `${urlOf(r)}:\n${text}`);
    return EXIT.server;
  }
  log(lengthLog(response));
  if (!o.has('spider')) return save(step, r, f);
  const links = ' and could contain further links,\nbut recursion is disabled -- not retrieving';
  const isPage = response.headers?.['Content-Type']?.startsWith('text/html') ?? true;
  log(
    `Remote file exists${isPage ? links : ''}.\n\n`,
    `${logTime(c.now)} URL: ${urlOf(r)} ${status}\n`,
  );
  return 0;
}

/** Handles an attempt without a response. Returns the pause before the next one, or the exit code. */
function retry({ c, o, log }: Step, r: HttpRequest, f: Finding): number | Wait {
  if (isUnresolved(f)) {
    const text = `wget: unable to resolve host address '${r.host}'\n`;
    log(text, text);
    return EXIT.network;
  }
  log('', `failed: ${failureReason(f)}.\n`);
  if (isUnconnected(f) && f.outcome !== 'timeout' && !o.has('retry-connrefused'))
    return EXIT.network;
  const retries = c.state!.retries + 1;
  const tries = o.value('t') === 'inf' ? 0 : o.number('t', TRIES);
  if (tries > 0 && retries >= tries) {
    log('Giving up.\n\n');
    return EXIT.network;
  }
  log('Retrying.\n\n');
  c.state = { ...c.state!, retries };
  const seconds = Math.min(retries, o.number('waitretry', WAIT_MAX_SECONDS));
  return { until: c.now + Math.round(seconds * SECOND) };
}

/** Handles the result of an attempt. Returns the exit code of the download, or a wait before its next attempt. */
function conclude(step: Step, r: HttpRequest, f: Finding): number | Wait {
  const { c, log } = step;
  if (f.outcome === 'not http') throw new NotModelled('a response that is not HTTP');
  log(attemptLog(r, f), wgetTlsLog(r, f));
  if (endsInHandshake(r, f)) return f.handshake?.served ? EXIT.certificate : EXIT.network;
  if (!f.response) return retry(step, r, f);
  if (r.include) c.err(headLog(f.response));
  const next = redirected(r, f);
  if (!next) return receive(step, r, f);
  const { requests, redirects } = c.state!;
  log(`Location: ${f.response.headers!['Location']} [following]\n`);
  if (redirects >= REDIRECTS_MAX) {
    const text = `${REDIRECTS_MAX} redirections exceeded.\n`;
    log(text, text);
    return EXIT.server;
  }
  c.state = { ...c.state!, requests: requests.with(0, asGnu(next)), redirects: redirects + 1 };
  return { until: c.now };
}

/** Returns GNU's wget. Reduced: each attempt resolves the name and connects again. */
export function gnuWget(net: NetAccess): Tool<Downloads> {
  return (c) => {
    const o = wgetOptions('gnu', c.args);
    const log: Step['log'] = (full, terse = '') => {
      const text = o.has('q') ? '' : o.has('no-verbose') ? terse : full;
      if (o.has('o')) c.out(text);
      else c.err(text);
    };
    const step = { c, o, log };
    c.state ??= begin(step);
    const { requests, retries, code: before } = c.state;
    const request = requests[0]!;
    if (!c.result) {
      if (o.has('spider')) log('Spider mode enabled. Check if remote file exists.\n');
      const attempt = retries > 0 ? `(try:${String(retries + 1).padStart(2)})  ` : '';
      log(`--${logTime(c.now)}--  ${attempt}${urlOf(request)}\n`);
      net.send(c.pid, request);
      return {};
    }
    if ((c.result as Finding).response?.continuesAt) throw new NotModelled('a watch; use curl');
    const result = conclude(step, request, c.result as Finding);
    if (typeof result !== 'number') return result;
    const code = before && result ? Math.min(before, result) : before || result;
    if (requests.length === 1) return code;
    c.state = { requests: requests.slice(1), redirects: 0, retries: 0, code };
    return { until: c.now };
  };
}
