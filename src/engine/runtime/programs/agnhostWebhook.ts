import { base64Encode } from '../../go/base64.ts';
import { goJson } from '../../go/json/goJson.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { JsonSyntaxError, parseGoJson } from '../../go/json/parseGoJson.ts';
import { certificatesIn, keyPairError } from '../../api/certificates/keyPair.ts';
import { splitTarget } from '../../network/sockets/requestTarget.ts';
import { FileError } from '../../shell/ToolError.ts';
import type { FailureReason } from '../../sim/FailureReason.ts';
import { klog } from '../../startup/klog.ts';
import { admitHandler } from './agnhostAdmit.ts';
import { bind, failure, filesOf, GO_DEFAULT, headerOf, klogLine, text } from './common.ts';
import {
  agnhostLog,
  badPort,
  goBadRequest,
  goText,
  parseAgnhostFlags,
  remoteAddress,
} from './goServer.ts';
import type { Model, ProgramHost, Reply, ServerRequest, Start } from './Program.ts';

interface WebhookConfig {
  /** The PEM that it read at its start. A changed Secret needs a restart. */
  readonly certificate: string;
  readonly sidecarImage: string;
  /** With `-v=2` it logs each review. */
  readonly isVerbose: boolean;
}

/** Returns the certificate, or the fatal error of Go's `tls.LoadX509KeyPair`. */
function loadKeyPair(paths: readonly string[], cwd: string, host: ProgramHost): string | Start {
  const fatal = (message: string, reason: FailureReason): Start =>
    failure(klog('F', host.now, 'config.go:34', message), reason, 255);
  const texts: string[] = [];
  for (const path of paths) {
    if (path === '') return fatal('open : no such file or directory', { is: 'argumentInvalid' });
    try {
      texts.push(filesOf(host, cwd).read(path));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const call = error.reason === 'Is a directory' ? 'read' : 'open';
      return fatal(`${call} ${path}: ${error.reason.toLowerCase()}`, error.failure!);
    }
  }
  const error = keyPairError(texts[0]!, texts[1]!);
  if (error === undefined) return certificatesIn(texts[0]!);
  const at = paths[/certificate input|x509/.test(error) ? 0 : 1]!;
  return fatal(error, { is: 'configInvalid', at, detail: error });
}

function errorLine({ now }: ProgramHost, source: string, message: string): string {
  return `${klog('E', now, source, message)}\n`;
}

/** Returns a body's JSON, or the error of Go's decoder. */
function decode(body: string): Readonly<Record<string, unknown>> | string {
  try {
    const { value } = parseGoJson(body || '{}');
    const { kind, apiVersion } = isMap(value) ? value : {};
    if (typeof kind !== 'string') return `Object 'Kind' is missing in '${body}'`;
    if (typeof apiVersion !== 'string') return `Object 'apiVersion' is missing in '${body}'`;
    return kind === 'AdmissionReview' && /^admission\.k8s\.io\/v1(beta1)?$/.test(apiVersion)
      ? (value as Readonly<Record<string, unknown>>)
      : `no kind "${kind}" is registered for version "${apiVersion}"`;
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    return `couldn't get version/kind; json parse error: ${error.message}`;
  }
}

/** Go's server logs a handler's panic, and closes the connection. */
function panic(sent: ServerRequest, host: ProgramHost, before: string): Reply {
  const line = `http: panic serving ${remoteAddress(sent)}: runtime error: invalid memory address or nil pointer dereference`;
  return { ...text('', 0), stderr: before + agnhostLog(host, line) };
}

function review(sent: ServerRequest, config: WebhookConfig, host: ProgramHost): Reply {
  const handler = admitHandler(splitTarget(sent.path)[0]);
  if (!handler) return goText('404 page not found\n', 404);
  const type = headerOf(sent, 'content-type') ?? '';
  if (type !== 'application/json') {
    const message = `contentType=${type}, expect application/json`;
    return { ...goText(''), stderr: errorLine(host, 'main.go:104', message) };
  }
  const info = (source: string, message: string): string =>
    config.isVerbose ? klogLine(host.now, source, message) : '';
  let stderr = info('main.go:108', `handling request: ${sent.body ?? ''}`);
  const decoded = decode(sent.body ?? '');
  if (typeof decoded === 'string') {
    const message = `Request could not be decoded: ${decoded}`;
    stderr += errorLine(host, 'main.go:114', message);
    return { ...goText(`${message}\n`, 400), stderr };
  }
  const { kind, apiVersion, request } = decoded;
  const [decide, source, line] = handler;
  stderr += info(source, line);
  if (!isMap(request)) return panic(sent, host, stderr);
  const { allowed, status, patch, delayUs, panics } = decide(request, config.sidecarImage);
  if (panics) return panic(sent, host, stderr + errorLine(host, source, panics));
  const response = {
    uid: request['uid'] ?? '',
    allowed,
    ...(status && { status: { metadata: {}, ...status } }),
    ...(patch && { patch: base64Encode(goJson([patch])), patchType: 'JSONPatch' }),
  };
  const body = goJson({ kind, apiVersion, response });
  const reply = goText(body, 200, { 'Content-Type': 'application/json' });
  if (delayUs) return { ...reply, stderr, delayUs };
  return { ...reply, stderr: stderr + info('main.go:150', `sending response: ${body}`) };
}

/** An admission webhook with a path for each behavior. Models: test/images/agnhost/webhook */
export const agnhostWebhook: Model<WebhookConfig> = {
  knowsTls: true,
  start({ argv, cwd }, host) {
    const parsed = parseAgnhostFlags('webhook', argv, {
      'tls-cert-file': '',
      'tls-private-key-file': '',
      'sidecar-image': '',
      port: 443,
      v: 0,
    });
    if (!('flags' in parsed)) return parsed;
    const { flags } = parsed;
    const paths = [flags['tls-cert-file'], flags['tls-private-key-file']];
    const certificate = loadKeyPair(paths, cwd, host);
    if (typeof certificate !== 'string') return certificate;
    const config = { certificate, sidecarImage: flags['sidecar-image'], isVerbose: flags.v >= 2 };
    const sockets = [{ port: flags.port, protocol: 'tls' as const }];
    return (
      badPort(host, flags.port) ??
      bind(host, { onTerm: GO_DEFAULT, server: { model: 'agnhost-webhook', sockets, config } })
    );
  },
  certificate: ({ config }) => config!.certificate,
  respond(request, { config }, host) {
    if (splitTarget(request.path)[0] === '/readyz') return { ...goText('ok'), cacheable: true };
    return goBadRequest(request) ?? review(request, config!, host);
  },
};
