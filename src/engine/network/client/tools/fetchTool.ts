import type { Tool, ToolContext, Wait } from '../../../shell/Tool.ts';
import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import { attempt, readOperand } from '../../../shell/tools/input.ts';
import { SECOND } from '../../../sim/time.ts';
import { clientOutput } from '../clientOutput.ts';
import type { ClientOutput } from '../clientProgram.ts';
import type { Detours } from '../detours.ts';
import { detour } from '../detours.ts';
import { redirectOutput, writtenOut } from '../fetchOutput.ts';
import type { HttpRequest } from '../NetRequest.ts';
import type { Finding } from '../NetTask.ts';
import type { FetchCommand } from '../parseFetch.ts';
import { parseFetch, parseUrl } from '../parseFetch.ts';
import { urlHost } from '../urlHost.ts';
import type { NetAccess } from './NetAccess.ts';
import { canBind } from './NetAccess.ts';
import { errorText } from './netcat/connectionText.ts';
import { beforeNextPart, forPart, SILENCE_MAX_US } from './watchParts.ts';

const REDIRECTS_MAX = 50;
const TRANSIENT = new Set([408, 429, 500, 502, 503, 504]);

/** `requests` holds those that remain, the current one first. */
interface Fetching extends FetchCommand {
  readonly redirects: number;
  readonly retries: number;
  /** A watch of which the first part is printed: that part, and where the next one is. */
  readonly watch?: { readonly first: Finding; readonly startedAt: number; readonly path: string };
}

/** Prints a client's output and returns its exit code. */
export function printOutput(c: ToolContext, output: ClientOutput): number {
  const { stdout, stderr, file, exit, closing = '' } = output;
  c.err(stderr.slice(0, stderr.length - closing.length));
  const isCurl = c.name === 'curl';
  const subject = isCurl
    ? '(23) Failure writing output to destination'
    : `can't open '${file?.path}'`;
  if (file && !attempt(c, subject, () => c.files.write(file.path, file.text)))
    return isCurl ? 23 : 1;
  c.out(stdout);
  c.err(closing);
  return exit;
}

/** Returns the request that follows a redirect; undefined for other responses. */
export function redirected(
  request: HttpRequest,
  { response }: Finding,
  detours?: Detours,
): HttpRequest | undefined {
  const location = response?.headers?.['Location'];
  if (!response || !location || Math.floor(response.status / 100) !== 3) return undefined;
  const { body: _body, ...withoutBody } = request;
  const next =
    request.method === 'POST' && response.status < 307
      ? { ...withoutBody, method: 'GET' }
      : request;
  if (/^\w+:\/\//.test(location)) {
    const url = parseUrl(request.tool, location);
    const { tls: _tls, handshake: _handshake, origin: _origin, ...plain } = next;
    const headers = url.host === urlHost(request) ? next.headers : {};
    return { ...plain, ...url, ...detour(url, detours), headers };
  }
  const directory = location.startsWith('/')
    ? ''
    : request.path.slice(0, request.path.lastIndexOf('/') + 1);
  return { ...next, path: directory + location };
}

/** Returns the arguments, with the trusted certificates that curl's environment names. */
function argumentsOf({ name, args, env, files }: ToolContext): readonly string[] {
  const bundle = name === 'curl' && (env['CURL_CA_BUNDLE'] || env['SSL_CERT_FILE']);
  return bundle && files.find(bundle) ? ['--cacert', bundle, ...args] : args;
}

const isAlpine = (c: ToolContext): boolean => c.files.find('/etc/alpine-release') !== undefined;

/** Gives an output the text that the image's C library has for `EHOSTUNREACH`. */
function inOwnWords(c: ToolContext, output: ClientOutput): ClientOutput {
  const ownText = (text: string): string => errorText({ isAlpine: isAlpine(c) }, text);
  return { ...output, stderr: output.stderr.replace('No route to host', ownText) };
}

/** BusyBox checks no certificate, except through the helper that Alpine adds. */
function withoutChecks(c: ToolContext, request: HttpRequest): HttpRequest {
  const isBlind = c.name === 'wget' && !isAlpine(c);
  if (!isBlind || !request.handshake || request.trust) return request;
  c.err('wget: note: TLS certificate validation not implemented\n');
  return { ...request, trust: { insecure: true } };
}

/** Prints the further parts of a watch as one response. Returns the exit code at its end. */
function followWatch(c: ToolContext<Fetching>, net: NetAccess): number | Wait {
  const [state, request] = [c.state!, c.state!.requests[0]!];
  const { first, startedAt, path } = state.watch!;
  const finding = c.result as Finding | undefined;
  const totalUs = c.now - startedAt;
  const leftUs = request.maxTimeUs > 0 ? request.maxTimeUs - totalUs : Infinity;
  if (!finding && leftUs > 0) {
    // The certificate was checked for the first part.
    const { handshake: _, ...checked } = request;
    net.send(c.pid, { ...checked, path, maxTimeUs: Math.min(leftUs, SILENCE_MAX_US) });
    return forPart(c);
  }
  const response = finding?.response;
  if (response?.status === 200) {
    if (request.file === '') c.out(response.body);
    else c.files.append(request.file, response.body);
  }
  if (response?.continuesAt) {
    c.state = { ...state, watch: { first, startedAt, path: response.continuesAt } };
    return beforeNextPart(c, response);
  }
  const end: Finding = response
    ? { ...first, totalUs }
    : {
        ...first,
        totalUs,
        response: undefined,
        outcome: finding?.outcome === 'timeout' || !finding ? 'timeout' : 'reset',
      };
  const { stderr, exit } = clientOutput({ ...request, verbose: false }, end);
  if (exit !== 0) c.err(stderr);
  c.out(writtenOut(request, { ...first, totalUs }));
  return exit;
}

/** Goes on with the next URL, or ends with the exit code of the last. */
function afterRequest(c: ToolContext<Fetching>, code: number): number | Wait {
  const { watch: _, requests, ...state } = c.state!;
  if (requests.length === 1 || (code !== 0 && c.name === 'wget')) return code;
  c.state = { ...state, requests: requests.slice(1), redirects: 0, retries: 0 };
  return { until: c.now };
}

/** Returns `curl` and BusyBox's `wget`. */
export function fetchTool(net: NetAccess): Tool<Fetching> {
  return (c) => {
    c.state ??= {
      ...parseFetch(c.name, argumentsOf(c), (name) => readOperand(c, name)),
      redirects: 0,
      retries: 0,
    };
    if (c.state.watch) {
      const result = followWatch(c, net);
      return typeof result === 'number' ? afterRequest(c, result) : result;
    }
    const { requests, retry, retries, redirects, followsRedirects } = c.state;
    const request = requests[0]!;
    const finding = c.result as Finding | undefined;
    if (!finding) {
      if (request.client && !net.hasClientCertificates) throw new NotModelled('--cert in a Pod');
      if (request.local?.ip && !canBind(net, request.local.ip)) {
        if (request.quiet) return 45;
        throw new ToolError('(45) bind failed with errno 99: Address not available', 45);
      }
      net.send(c.pid, withoutChecks(c, request));
      return {};
    }
    const next = followsRedirects && redirected(request, finding, c.state.detours);
    if (next) {
      if (redirects >= REDIRECTS_MAX) {
        if (c.name === 'wget') throw new ToolError('too many redirections');
        throw new ToolError(`(47) Maximum (${REDIRECTS_MAX}) redirects followed`, 47);
      }
      printOutput(c, redirectOutput(request, finding));
      c.state = { ...c.state, requests: requests.with(0, next), redirects: redirects + 1 };
      return { until: c.now };
    }
    const path = finding.response?.continuesAt;
    if (path) {
      c.state = { ...c.state, watch: { first: finding, startedAt: c.now - finding.totalUs, path } };
      return (
        printOutput(c, clientOutput({ ...request, writeOut: '' }, finding)) || { until: c.now }
      );
    }
    const code = printOutput(c, inOwnWords(c, clientOutput(request, finding)));
    const isTransient = retry?.exits.includes(code) || TRANSIENT.has(finding.response?.status ?? 0);
    if (retry && isTransient && retries < retry.times) {
      c.state = { ...c.state, retries: retries + 1 };
      return { until: c.now + (retry.delayUs || SECOND * (1 << Math.min(retries, 9))) };
    }
    return afterRequest(c, code);
  };
}
