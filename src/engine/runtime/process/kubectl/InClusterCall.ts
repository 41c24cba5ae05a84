import type { Kind } from '../../../api/Kind.ts';
import { KINDS } from '../../../api/kinds.ts';
import { queryText } from '../../../api/queryText.ts';
import type { CommandLine, Streams } from '../../../kubectl/cli/CommandLine.ts';
import type { Flags, ParsedLine } from '../../../kubectl/cli/flags.ts';
import { discoveredKind } from '../../../kubectl/discovery.ts';
import { ConnectionError } from '../../../kubectl/errors.ts';
import type { KubeRequest } from '../../../kubectl/KubeRequest.ts';
import { objectsIn, textsOf } from '../../../kubectl/manifest/manifestFiles.ts';
import type { ManifestObjects } from '../../../kubectl/manifest/readObjects.ts';
import type { Requests } from '../../../kubectl/requests.ts';
import { failureOf, warningsOf } from '../../../kubectl/responses.ts';
import type { TargetRules, Targets } from '../../../kubectl/targets.ts';
import { resolveTargets } from '../../../kubectl/targets.ts';
import type { HttpRequest } from '../../../network/client/NetRequest.ts';
import type { Finding } from '../../../network/client/NetTask.ts';
import { failureReason, plainRequest } from '../../../network/client/tools/NetAccess.ts';
import { SILENCE_MAX_US } from '../../../network/client/tools/watchParts.ts';
import type { ToolContext } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { SECOND } from '../../../sim/time.ts';
import { parseJson } from '../../programs/parseJson.ts';
import type { Deleted, KubectlState, Watching } from './KubectlState.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const DIAL_US = 30 * SECOND;

/** Abandons a run of the command until a request has its response. */
export class PendingRequest {
  readonly request: HttpRequest;

  constructor(request: HttpRequest) {
    this.request = request;
  }
}

/** One run of a command line. It is repeated from its start after each response, and prints only at its end. */
export class InClusterCall implements CommandLine {
  readonly verb: string;
  readonly args: readonly string[];
  readonly beforeDash: number;
  readonly flags: Flags;
  readonly env: Streams;
  readonly namespace: string;
  readonly enforceNamespace: boolean;
  readonly again: boolean;
  readonly now: number;
  /** The built-in and the discovered ones. */
  readonly kinds: readonly Kind[];
  readonly inputs: Record<string, string>;
  readonly deleted: Deleted[] = [];
  watching: Watching | undefined;
  readonly #c: ToolContext;
  readonly #output: (readonly ['out' | 'err', string])[] = [];
  readonly #warned = new Set<string>();
  readonly #findings: Iterator<Finding, undefined>;

  constructor(c: ToolContext, verb: string, line: ParsedLine, state: KubectlState) {
    this.#c = c;
    this.verb = verb;
    this.args = line.args;
    this.beforeDash = line.beforeDash;
    this.flags = line.flags;
    this.now = c.now;
    const given = line.flags.text('namespace');
    this.namespace = given || c.env['POD_NAMESPACE'] || this.#account('namespace') || 'default';
    this.enforceNamespace = given !== '';
    this.again = state.discovery !== undefined;
    this.kinds = [...KINDS, ...(state.discovered ?? []).map(discoveredKind)];
    this.inputs = { ...state.inputs };
    this.#findings = state.findings.values();
    this.env = this.#streams();
  }

  /** Writes the output of the command. */
  print(): void {
    for (const [stream, text] of this.#output.splice(0)) this.#c[stream](text);
  }

  /** Returns the objects of `-f`. */
  readFiles(selector = this.flags.text('selector')): ManifestObjects {
    const files = this.flags.list('filename');
    if (this.flags.has('kustomize')) throw new NotModelled('kubectl -k in a Pod');
    if (files.some((f) => /^https?:/.test(f))) throw new NotModelled('kubectl -f URL in a Pod');
    const texts = files.flatMap((path) => textsOf(this, path));
    return objectsIn(this, texts, selector, this.kinds.slice(KINDS.length));
  }

  targets(args = this.args, rules: TargetRules = {}): Targets {
    return resolveTargets(this, args, rules, this);
  }

  /** Returns a request with the Pod's token. Without a token kubectl has no configuration. */
  request({ method, path, query, headers, body }: KubeRequest): HttpRequest {
    const [host, token] = [this.#c.env['KUBERNETES_SERVICE_HOST'], this.#account('token')];
    if (!token || !host)
      throw new ConnectionError(
        'The connection to the server localhost:8080 was refused - did you specify the right host or port?',
      );
    return plainRequest({
      host,
      port: 443,
      tls: true,
      method,
      path: path + queryText(query),
      headers: { Authorization: `Bearer ${token}`, 'User-Agent': 'kubectl', ...headers },
      ...(body !== undefined && { body: typeof body === 'string' ? body : JSON.stringify(body) }),
      connectTimeoutUs: DIAL_US,
      maxTimeUs: SILENCE_MAX_US,
    });
  }

  /** Returns the text of a response, and prints its warnings. Throws its failure. */
  textOf(finding: Finding): string {
    const { response, outcome, ip } = finding;
    if (!response) {
      const why = outcome === 'timeout' ? 'i/o timeout' : failureReason(finding).toLowerCase();
      throw new ConnectionError(`Unable to connect to the server: dial tcp ${ip}:443: ${why}`);
    }
    const { status: code, headers = {}, body } = response;
    for (const warning of warningsOf({ code, headers, body })) {
      if (!this.#warned.has(warning)) this.env.err(`Warning: ${warning}\n`);
      this.#warned.add(warning);
    }
    if (code >= 300) throw failureOf({ code, body: parseJson(body) ?? body });
    return body;
  }

  /** Returns the text of the response to a request. */
  text(request: KubeRequest): string {
    const finding = this.#findings.next().value;
    if (!finding) throw new PendingRequest(this.request(request));
    return this.textOf(finding);
  }

  /** Like `text`, for a body in JSON. */
  ask(request: KubeRequest): unknown {
    return parseJson(this.text(request));
  }

  /** Sends each request of some work, and returns its result. It tries again without pausing. */
  perform<T>(work: Requests<T>): T {
    let step = work.next();
    while (!step.done) {
      let body: unknown;
      try {
        if ('path' in step.value) body = this.ask(step.value);
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        step = work.throw(error);
        continue;
      }
      step = work.next(body);
    }
    return step.value;
  }

  #account(name: string): string | undefined {
    const { files } = this.#c;
    return files.find(`${ACCOUNT}/${name}`) && files.read(`${ACCOUNT}/${name}`);
  }

  #streams(): Streams {
    const c = this.#c;
    const input = (path: string, read: () => string): string => {
      if (!Object.hasOwn(this.inputs, path)) this.inputs[path] = read();
      return this.inputs[path]!;
    };
    const isDirectory = (path: string): boolean => c.files.find(path)?.kind === 'directory';
    return {
      out: (text) => void this.#output.push(['out', text]),
      err: (text) => void this.#output.push(['err', text]),
      get stdin() {
        return input('-', () => c.readAll());
      },
      readFile: (path) =>
        Object.hasOwn(this.inputs, path) || (c.files.find(path) && !isDirectory(path))
          ? input(path, () => c.files.read(path))
          : undefined,
      listFiles: (path) => (isDirectory(path) ? c.files.list(path) : undefined),
      variables: c.env,
    };
  }
}
