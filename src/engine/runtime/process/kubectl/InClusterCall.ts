import type { HttpRequest } from '../../../network/client/NetRequest.ts';
import type { Finding } from '../../../network/client/NetTask.ts';
import { failureReason, plainRequest } from '../../../network/client/tools/NetAccess.ts';
import type { ToolContext } from '../../../shell/Tool.ts';
import type { Options } from '../../../shell/tools/options.ts';
import { SECOND } from '../../../sim/time.ts';
import { parseJson } from '../../programs/parseJson.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const DIAL_US = 30 * SECOND;

/** Ends kubectl with this message and the exit code 1. */
export class Failure extends Error {}

/** Abandons a run of the command until a request has its response. */
export class PendingRequest extends Error {
  readonly request: HttpRequest;

  constructor(request: HttpRequest) {
    super();
    this.request = request;
  }
}

interface RequestOptions {
  readonly method?: string;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** One run of a command line. It is repeated from its start after each response, and prints only at its end. */
export class InClusterCall {
  readonly o: Options;
  readonly now: number;
  /** Is '' for all namespaces. */
  readonly namespace: string;
  stdout = '';
  stderr = '';
  /** Objects that must be gone before the command ends. */
  readonly deleted: { readonly path: string; readonly uid: string }[] = [];
  readonly #host: string;
  readonly #token: string | undefined;
  readonly #findings: Iterator<Finding, undefined>;

  constructor({ files, env, now }: ToolContext, o: Options, findings: readonly Finding[]) {
    const read = (name: string) =>
      files.find(`${ACCOUNT}/${name}`) && files.read(`${ACCOUNT}/${name}`);
    this.o = o;
    this.now = now;
    this.namespace = o.has('A')
      ? ''
      : o.value('n') || env['POD_NAMESPACE'] || read('namespace') || 'default';
    this.#host = env['KUBERNETES_SERVICE_HOST'] ?? '';
    this.#token = read('token');
    this.#findings = findings.values();
  }

  /** Returns a request with the Pod's token. Without a token kubectl has no configuration. */
  request(path: string, options: RequestOptions = {}): HttpRequest {
    if (!this.#token || !this.#host)
      throw new Failure(
        'The connection to the server localhost:8080 was refused - did you specify the right host or port?',
      );
    const headers = {
      Authorization: `Bearer ${this.#token}`,
      'User-Agent': 'kubectl',
      'Content-Type': 'application/json',
      ...options.headers,
    };
    return plainRequest({
      ...options,
      host: this.#host,
      port: 443,
      tls: true,
      path,
      headers,
      connectTimeoutUs: DIAL_US,
    });
  }

  /** Returns the body of the response; undefined for a missing object under `--ignore-not-found`. */
  text(path: string, options?: RequestOptions): string | undefined {
    const finding = this.#findings.next().value;
    if (!finding) throw new PendingRequest(this.request(path, options));
    const { response, outcome } = finding;
    if (!response) {
      const why = outcome === 'timeout' ? 'i/o timeout' : failureReason(finding).toLowerCase();
      throw new Failure(`Unable to connect to the server: dial tcp ${this.#host}:443: ${why}`);
    }
    const { status, body } = response;
    if (status < 300) return body;
    if (status === 404 && this.o.has('ignore-not-found')) return undefined;
    if (status === 401)
      throw new Failure('error: You must be logged in to the server (Unauthorized)');
    const { reason, message = body.trim() } = (parseJson(body) ?? {}) as Readonly<
      Record<string, string>
    >;
    throw new Failure(`Error from server${reason ? ` (${reason})` : ''}: ${message}`);
  }

  /** Like `text`, for a body in JSON. */
  json(path: string, options?: RequestOptions): unknown {
    return parseJson(this.text(path, options) ?? '');
  }
}
