import { fileNameIn, pathOnHost } from '../download/addresses.ts';
import { DownloadError } from '../download/DownloadError.ts';
import type {
  CaptureRequest,
  HttpRequest,
  LookupRequest,
  TaskRequest,
} from '../../engine/network/client/NetRequest.ts';
import type { Finding } from '../../engine/network/client/NetTask.ts';
import { authority, urlOf } from '../../engine/network/client/requestLine.ts';
import {
  clientHello,
  isClientHello,
  judgeHandshake,
  serverHello,
  serverNameOf,
} from '../../engine/network/tls/handshake.ts';
import type { TerminalTask } from '../../engine/network/client/TerminalTask.ts';
import { NETWORK_PATH } from '../../engine/api/networkPath.ts';
import { NET_TOOLS } from '../../engine/network/client/tools/netTools.ts';
import type { Tool, ToolContext } from '../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import type { AsyncPrograms } from './AsyncPrograms.ts';
import { downloadFile, downloadHints } from './downloadFile.ts';
import { installerHint } from './installerHint.ts';
import { openssl } from './openssl/openssl.ts';
import type { Workstation } from './Workstation.ts';
import type { LocalServer } from '../kubectl/client/LocalPorts.ts';
import { apiForCurl } from './apiForCurl.ts';
import { call, ignoreRefusal } from './docker/DockerRun.ts';
import { API_PORT } from '../../engine/api/kubeconfig/clusterEndpoint.ts';
import { firstNode } from './node/firstNode.ts';
import { firstNodeHint } from './node/nodeTools.ts';
import { shellWord } from '../../engine/shell/text/quoting.ts';
import { listAt, textAt } from '../kubectl/print/read.ts';
import { KIND_PREFIX } from './kindNodes.ts';
import { unloaded } from './unloaded.ts';
import { goYaml } from '../../engine/go/yaml/goYaml.ts';
import { readManifest } from '../../engine/kubectl/manifest/readManifest.ts';
import { BUILT_IN_WARNING, builtInManifest } from '../kubectl/resources/builtInManifest.ts';
import { isNumericHost } from '../../engine/go/ip.ts';

/** Where Pod and Service addresses and names can be used. */
const FROM_A_POD = 'kubectl run -it --rm --restart=Never box --image=busybox --';

const NAMES = [
  'nslookup',
  'dig',
  'curl',
  'wget',
  'nc',
  'telnet',
  'ping',
  'traceroute',
  'tcpdump',
  'redis-cli',
  'psql',
  'mysql',
];
const LOOPBACK = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[?::1\]?)$/;

/** The ranges of Services and Pods. */
const INTERNAL = /^10\.(?:9[6-9]|10\d|11[01]|244)\./;

/** The cluster resolves these, with or without its API. */
const NODE_NAME = /^(?:(?:cp|worker)-\d+|node-[a-z]|controlplane|node01)$/;

/** Names that are no Service's `name.namespace`. */
const OUTSIDE_NAME =
  /\.(?:com|org|net|io|edu|gov|sh|kr|info|test|example|invalid|(?<!cluster\.)local)$/;

/** Where the virtual machines of courses usually are: Vagrant, VirtualBox, minikube and kind. */
const HOME_NETWORK = /^(?:192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;

/** What curl and wget print as the address of a download; it is reserved for documentation. */
const DOWNLOAD_IP = '192.0.2.1';

/** The exit codes for a server that cannot be reached. */
const NO_CONNECTION = { curl: 7, wget: 4 };

const PROXY_VARIABLES = ['http_proxy', 'https_proxy', 'HTTPS_PROXY'];

const NODE_PORTS = { first: 30_000, last: 32_767 };

const NO_TIMES = {
  asked: [],
  server: '',
  localIP: '127.0.0.1',
  localPort: 0,
  resolvedUs: 0,
  connectedUs: 0,
  totalUs: 0,
};

type Addressed = Extract<TaskRequest, { host: string }>;

function isNodeName({ clusters }: Workstation, name: string): boolean {
  return NODE_NAME.test(name) || clusters?.hasMachine(name) === true;
}

async function fetchLocal(
  w: Workstation,
  request: Addressed,
  given?: LocalServer,
): Promise<Finding> {
  await w.ports.started();
  const server = given ?? w.ports.serverAt(request.port);
  const base = { ...NO_TIMES, ip: '127.0.0.1' };
  if (!server && request.kind !== 'echo') return fetchPublished(w, request);
  if (!server || request.kind !== 'http') return { ...base, outcome: 'ok' };
  const startedAt = w.transport.now();
  const result = await exchange(w, server, request);
  return { ...base, ...result, totalUs: w.transport.now() - startedAt };
}

/** Sends a request to a server of the terminal, after the handshake if it has one. */
async function exchange(
  w: Workstation,
  server: LocalServer,
  request: HttpRequest,
): Promise<Pick<Finding, 'outcome' | 'response' | 'handshake'> & Partial<Finding>> {
  const { method, path, body } = request;
  const headers = { Host: authority(request), ...request.headers };
  const ask = (line: ReturnType<typeof clientHello>) =>
    server({ method, ...line }).catch(() => undefined);
  if (!request.handshake) {
    const response = await ask({ path, headers, body });
    return { response, outcome: response ? 'ok' : 'closed' };
  }
  const hello = await ask(clientHello(request));
  if (!hello) return { outcome: 'closed', connectedUs: 1 };
  const greeted = { handshake: judgeHandshake(request, hello, w.transport.now()), connectedUs: 1 };
  if (greeted.handshake.failure) return { ...greeted, outcome: 'tls failed' };
  if (request.handshake === 'only') return { ...greeted, outcome: 'ok' };
  const response = await ask({ path, headers, body, tls: true, ...serverNameOf(request) });
  return { ...greeted, response, outcome: response ? 'ok' : 'closed' };
}

/** Forwards a request for localhost to a container of `docker run -p`, to a NodePort as Docker Desktop does, or to the host ports 80 and 443 as kind does. */
async function fetchPublished(w: Workstation, request: Addressed): Promise<Finding> {
  const local = { ip: '127.0.0.1', localIP: '127.0.0.1' };
  for (const { ip, ports } of (await call(w, 'containers', {}).catch(ignoreRefusal)) ?? []) {
    const port = ports.find(({ host }) => host === request.port)?.container;
    if (ip === '' || port === undefined) continue;
    const http = request.kind === 'http' && {
      address: '',
      origin: request.origin ?? { host: request.host, port: request.port },
    };
    const finding = await fetchRemote(w, {
      request: { ...request, ...http, host: ip, port },
      node: firstNode(w),
      hosts: '',
    });
    return {
      ...finding,
      ...local,
      outcome: finding.outcome === 'refused' ? 'reset' : finding.outcome,
    };
  }
  const mapped = w.config.context.startsWith(KIND_PREFIX) && (await fetchMapped(w, request));
  if (mapped) return { ...mapped, ...local };
  if (
    ![80, 443].includes(request.port) &&
    (request.port < NODE_PORTS.first || request.port > NODE_PORTS.last)
  )
    return { ...NO_TIMES, ...local, outcome: 'refused' };
  const own = request.kind === 'http' ? { address: local.ip } : { host: local.ip };
  return fetchRemote(w, { request: { ...request, ...own }, node: firstNode(w), hosts: '' });
}

/** Follows kind's `extraPortMappings`. The built-in Ingress controller has a load balancer in place of host ports. */
async function fetchMapped(w: Workstation, request: Addressed): Promise<Finding | undefined> {
  const { nodeContainers } = await import('./nodeContainers.ts').catch(unloaded);
  for (const { ip, ports } of await nodeContainers(w)) {
    const port = ports.find(({ host }) => host === request.port)?.container;
    if (port === undefined) continue;
    const origin = { host: request.host, port: request.port };
    const inner = { ...(request.kind === 'http' && { origin }), ...request, port };
    const direct = await fetchAt(w, inner, ip);
    const finding = direct.outcome === 'refused' ? await fetchBalancer(w, inner, false) : direct;
    if (finding) return finding;
  }
  return undefined;
}

async function fetchRemote(w: Workstation, task: TerminalTask): Promise<Finding> {
  // The request is recorded, and a key must not be.
  const { client: _, ...request } = task.request as HttpRequest;
  const body = { ...task, request };
  const waiting = task.request.kind === 'capture' && ({ background: true } as const);
  const answer = await w.transport.request({
    method: 'POST',
    path: NETWORK_PATH,
    body,
    ...waiting,
  });
  if (answer.code === 200) return answer.body as Finding;
  throw new ToolError(String(answer.body));
}

/** Calls `localhost` on a node: a port that a command has opened there, or one of the node's own. */
async function fetchOnNode(w: Workstation, task: TerminalTask, request: Addressed) {
  await w.ports.started();
  return w.ports.serverAt(request.port) ? fetchLocal(w, request) : fetchRemote(w, task);
}

/** Returns the certificate of the API server on a machine, if it answers. */
async function servedBy(w: Workstation, request: HttpRequest, host: string) {
  const hello = { ...request, host, address: '', handshake: 'only' } as const;
  return (await fetchRemote(w, { request: hello, node: '', hosts: '' })).handshake?.served;
}

/** Calls the API with the certificate of a node's server, or else of the first one that answers. */
async function fetchApi(w: Workstation, request: HttpRequest, node: string): Promise<Finding> {
  let served = await servedBy(w, request, node || firstNode(w));
  const first =
    !served && !node && (await w.clusters?.order({ ask: 'machine', node: firstNode(w) }));
  for (const other of first ? first.otherControlPlanes : [])
    served ??= await servedBy(w, request, other);
  if (!served) return { ...NO_TIMES, ip: request.host, outcome: 'refused' };
  const api = await apiForCurl(w, request.client);
  return fetchLocal(w, request, (line) =>
    isClientHello(line) ? Promise.resolve(serverHello(served)) : api(line),
  );
}

function addressOf(request: Addressed, hosts: string): string {
  const entries = hosts.split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return (
    ('address' in request && request.address) ||
    (entries.find((e) => e.includes(request.host))?.[0] ?? request.host)
  );
}

/** A finding, and what the terminal says before the program reports it. */
type Hinted = Finding & { readonly hint?: string };

function outsideHint(request: Addressed): string {
  const { host, port } = request;
  const path = request.kind === 'http' && request.path !== '/' ? request.path : '';
  return `hint: this terminal is outside the cluster, so it cannot reach Services or Pods directly. Send the request from a Pod instead:\n  ${FROM_A_POD} wget -qO- ${shellWord(`${host}:${port || 80}${path}`)}\n`;
}

/** Forwards a request for `localhost` to the LoadBalancer Service with that port, as Docker Desktop does. */
async function fetchBalancer(w: Workstation, request: Addressed, isHinted: boolean) {
  const { body } = await w.transport.request({ method: 'GET', path: '/api/v1/services' });
  for (const service of listAt(body, 'items')) {
    const ip = textAt(listAt(service, 'status.loadBalancer.ingress')[0], 'ip');
    if (!ip || !listAt(service, 'spec.ports').some((p) => p['port'] === request.port)) continue;
    const hint = `note: localhost forwards to the LoadBalancer Service ${textAt(service, 'metadata.name')} at ${ip}, as in Docker Desktop\n`;
    return { ...(await fetchAt(w, request, ip)), ...(isHinted && { hint }) };
  }
  return undefined;
}

/** Sends a request from outside of the cluster to an address, with its own `Host` header. */
function fetchAt(w: Workstation, request: Addressed, ip: string): Promise<Finding> {
  const own = request.kind === 'http' ? { address: ip } : { host: ip };
  return fetchRemote(w, { request: { ...request, ...own }, node: '', hosts: '' });
}

/** Answers curl or wget with a downloaded file. The clock is not used, so the result has no times. */
async function fetchDownload(w: Workstation, r: HttpRequest, signal: AbortSignal): Promise<Hinted> {
  if (!/^(?:GET|HEAD)$/.test(r.method) || r.headers['Authorization'] || r.headers['Cookie'])
    throw new NotModelled('a request to the internet other than GET without credentials');
  const found = { ...NO_TIMES, ip: DOWNLOAD_IP, connectedUs: 1, outcome: 'ok' } as const;
  const headers = { 'Content-Type': 'text/plain; charset=utf-8' };
  const builtIn = pathOnHost(urlOf(r)) ? undefined : builtInManifest(urlOf(r));
  if (builtIn) {
    const body = readManifest(builtIn)
      .map((document) => goYaml(document.value))
      .join('---\n');
    return {
      ...found,
      response: { status: 200, server: '', headers, body },
      hint: BUILT_IN_WARNING,
    };
  }
  const hint = installerHint(urlOf(r));
  try {
    const body = await downloadFile(w, urlOf(r), signal);
    return { ...found, response: { status: 200, server: '', headers, body }, hint };
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error;
    const { failure, message } = error;
    if (failure.reason === 'missing') {
      const response = { status: 404, server: '', headers, body: '404: Not Found' };
      return { ...found, response, hint: hint || `hint: ${message}\n` };
    }
    const text = `${message}\n${hint || downloadHints(w, urlOf(r), failure)}`.trimEnd();
    throw new ToolError(text, NO_CONNECTION[r.tool]);
  }
}

/** Returns the advice for a name that is not resolved. */
function unresolvedHint(w: Workstation, request: Addressed, host: string): string {
  const installed = request.kind === 'http' && installerHint(urlOf(request));
  if (installed) return installed;
  const file = request.kind === 'http' && /\.\w+$/.test(fileNameIn(request.path)) && urlOf(request);
  const isSecure = request.kind === 'http' && request.tls === true;
  if (!OUTSIDE_NAME.test(host) && !(file && isSecure && /^(?!.*\.svc\b).*\./.test(host)))
    return outsideHint(request);
  const more = file ? downloadHints(w, file, { reason: 'elsewhere' }) : '';
  return `hint: no Ingress or Gateway serves ${host}, and this terminal cannot reach that host on the internet. Check the host name\n${more}`;
}

/** Resolves the hosts of Ingresses and Gateways, as the docked browser does, and those of downloads. */
async function fetchNamed(
  w: Workstation,
  request: Addressed,
  host: string,
  signal: AbortSignal,
): Promise<Hinted> {
  if (w.node) return { ...NO_TIMES, ip: '', outcome: 'not found' };
  const ip = await w.order?.({ ask: 'outsideIP', host });
  if (ip) return fetchAt(w, request, ip);
  if (
    request.kind === 'http' &&
    host === request.host &&
    (pathOnHost(urlOf(request)) ?? builtInManifest(urlOf(request)))
  )
    return fetchDownload(w, request, signal);
  return { ...NO_TIMES, ip: '', outcome: 'not found', hint: unresolvedHint(w, request, host) };
}

/** Answers the query of `ping`, which resolves a name before it sends. */
async function lookUp(w: Workstation, name: string): Promise<Hinted> {
  const data =
    w.node && !isNodeName(w, name) ? '' : await w.order?.({ ask: 'outsideIP', host: name });
  const hint = `hint: ${name} does not match any node, Ingress host, or Gateway host, and this terminal cannot look up names on the internet. Check the spelling\n`;
  if (!data) return { ...NO_TIMES, ip: '', outcome: 'not found', ...(!w.node && { hint }) };
  const answer = { rcode: 'NOERROR', answers: [{ name, type: 'A', ttl: 0, data }] } as const;
  const asked = [{ name, type: 'A', answer, us: 0, id: 0, at: w.transport.now() }] as const;
  return { ...NO_TIMES, ip: data, outcome: 'ok', asked };
}

function readCapture(
  c: ToolContext,
  w: Workstation,
  request: CaptureRequest,
  programs: AsyncPrograms,
) {
  const task = { request, node: w.node?.name ?? firstNode(w), hosts: '' };
  // Closing fails when the node is off, and then the capture has ended anyway.
  const close = () => fetchRemote(w, { ...task, request: { ...request, closes: true } });
  if (request.id !== 0) programs.atExit(c.pid, () => void close().catch(() => undefined));
  else if (!w.node) c.err(firstNodeHint(w, c.name));
  return fetchRemote(w, task);
}

function send(
  c: ToolContext,
  w: Workstation,
  request: Addressed | LookupRequest,
  signal: AbortSignal,
): Promise<Hinted> {
  if (request.kind === 'lookup')
    return /^(?:dig|nslookup)$/.test(c.name) ? askNameServer(w, request) : lookUp(w, request.name);
  const [node = '', hosts = ''] = [w.node?.name, c.files.find('/etc/hosts')?.text];
  if (request.kind === 'http' && PROXY_VARIABLES.some((name) => c.env[name]))
    c.err(`note: not modelled: proxy settings. ${c.name} ignores them and connects directly\n`);
  const address = addressOf(request, hosts);
  const isApi = LOOPBACK.test(address)
    ? /^(?:cp-|controlplane$|$)/.test(node)
    : `https://${address}:6443` === w.config.server;
  if (isApi && 'tls' in request && request.port === API_PORT)
    return fetchApi(w, request, LOOPBACK.test(address) ? node : '');
  if ('client' in request && request.port === API_PORT && !LOOPBACK.test(address))
    return fetchApi(w, request, address);
  // The API's load balancer is no machine of the network.
  if (isApi && request.kind === 'echo' && !LOOPBACK.test(address))
    return Promise.resolve({ ...NO_TIMES, ip: address, outcome: 'ok' });
  if (node === '' && LOOPBACK.test(address)) {
    const isHinted = c.isTerminal(2);
    return fetchLocal(w, request).then(async (local) =>
      local.outcome === 'refused' ? ((await fetchBalancer(w, request, isHinted)) ?? local) : local,
    );
  }
  if (LOOPBACK.test(address)) return fetchOnNode(w, { request, node, hosts }, request);
  const opened = w.ports.serverOn(address, request.port);
  if (opened) return fetchLocal(w, request, opened.server).then((f) => ({ ...f, ip: opened.ip }));
  if (!isNodeName(w, address) && !isNumericHost(address))
    return fetchNamed(w, request, address, signal);
  if (node === '' && c.isTerminal(2) && INTERNAL.test(address) && c.name !== 'traceroute') {
    c.err(outsideHint(request));
    c.err(
      `hint: you can also run "ssh ${firstNode(w)}" and repeat the same command on that node\n`,
    );
  }
  const hint = `hint: if ${address} is a node IP address from your course material, replace it with one from "kubectl get nodes -o wide"\n`;
  return fetchRemote(w, { request, node, hosts }).then((finding) =>
    finding.outcome === 'timeout' && request.kind === 'http' && HOME_NETWORK.test(address)
      ? { ...finding, hint }
      : finding,
  );
}

/** Asks a name server from a node. Its own resolver, and that of the terminal, are not modelled. */
async function askNameServer(w: Workstation, request: LookupRequest): Promise<Finding> {
  if (w.node && request.server) return fetchRemote(w, { request, node: w.node.name, hosts: '' });
  throw new NotModelled(
    `this machine's name server (names resolve in a Pod: ${FROM_A_POD} nslookup NAME)`,
  );
}

/** Returns the containers' client programs, connected to the network outside of the cluster. */
export function networkTools(w: Workstation, programs: AsyncPrograms): Record<string, Tool> {
  const tool: Tool = (c) => {
    if (c.result instanceof Error) throw c.result;
    if (c.isTerminal(2)) c.err((c.result as Hinted | undefined)?.hint ?? '');
    return (NET_TOOLS.get(c.name) ?? openssl)({
      hasClientCertificates: true,
      send: (pid, request) =>
        programs.resumeWith(pid, (signal) =>
          request.kind === 'capture'
            ? readCapture(c, w, request, programs)
            : send(c, w, request as Addressed | LookupRequest, signal),
        ),
    })(c);
  };
  return Object.fromEntries([...NAMES, 'openssl'].map((name) => [name, tool]));
}
