import type {
  RequestFailure,
  WebFailure,
} from '../../../../engine/network/sockets/RequestFailure.ts';
import { josa } from '../../../../protocol/josa.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';
import { LOGIN_PARTS } from '../reasons/endClauses.ts';
import { accessText } from '../access/accessSentence.ts';

type Sentences = {
  readonly [Is in RequestFailure['is']]: (
    failure: RequestFailure & { readonly is: Is },
  ) => readonly [en: string, ko: string];
};

const nameIn = (key = ''): string => key.slice(key.lastIndexOf('/') + 1);
const amount = (bytes: number): string => bytes.toLocaleString('en');

/** A query may hold a token. */
const pathOf = ({ path }: { readonly path: string }): string => code(path.replace(/\?.*/s, ''));

function returns(f: WebFailure, en: string, ko: string): readonly [string, string] {
  return [
    `**${f.container} returns ${f.status} for ${pathOf(f)}:** ${en}.`,
    `**${f.container}[이/가] ${pathOf(f)} 요청에 ${f.status}[으로/로] 응답합니다.** ${ko}.`,
  ];
}

/** None quotes the name that a program has looked up, because it may come from a Secret. */
const SENTENCES: Sentences = {
  unknownName: () => [
    '**DNS has no address for the hostname.**',
    '**DNS에 이 호스트 이름의 주소가 없습니다.**',
  ],
  dnsError: () => [
    '**The DNS server returns an error.** Check its Corefile.',
    '**DNS 서버가 오류로 응답합니다.** Corefile을 확인하세요.',
  ],
  dnsSilent: () => ['**The DNS server does not respond.**', '**DNS 서버가 응답하지 않습니다.**'],
  noEndpoints: () => [
    '**The Service has no ready endpoint,** so the connection fails at once.',
    '**Service에 준비된 엔드포인트가 없어** 연결이 곧바로 실패합니다.',
  ],
  noRoute: ({ ip, port }) => [
    `**No Service exposes ${code(`${ip}:${port}`)},** and no node has that address.`,
    `**${code(`${ip}:${port}`)}[을/를] 노출하는 Service가 없고,** 이 주소를 쓰는 노드도 없습니다.`,
  ],
  noRules: ({ node }) => [
    `**${node} has no rules for Services,** so it sends the packet on unchanged.`,
    `**${node}에 Service 규칙이 없어** 패킷이 주소 변환 없이 그대로 나갑니다.`,
  ],
  noPod: ({ ip }) => [
    `**No Pod has the address ${code(ip)}.**`,
    `**주소가 ${code(ip)}인 Pod가 없습니다.**`,
  ],
  portClosed: ({ ip, port }) => [
    `**Nothing listens on port ${port}** at ${code(ip)}.`,
    `${code(ip)}에는 **${port} 포트에서 리슨하는 프로세스가 없습니다.**`,
  ],
  policy: ({ policies: [policy], port }) => [
    `**The NetworkPolicy ${nameIn(policy)} drops the packets** to port ${port}.`,
    `**NetworkPolicy ${nameIn(policy)}[이/가]** ${port} 포트로 가는 패킷을 차단합니다.`,
  ],
  notForwarded: ({ node }) => [
    `**${node} does not forward packets,** because \`net.ipv4.ip_forward\` is 0.`,
    `\`net.ipv4.ip_forward\`가 0이어서 **${node}[이/가] 패킷을 전달하지 않습니다.**`,
  ],
  tunnelBlocked: ({ node }) => [
    `**${node} blocks the VXLAN port.**`,
    `**${node}[이/가] VXLAN 포트를 막고 있습니다.**`,
  ],
  tableFull: ({ node }) => [
    `**The conntrack table of ${node} is full.**`,
    `**${node}의 conntrack 테이블이 가득 찼습니다.**`,
  ],
  expired: ({ node }) => [
    `**The packet’s TTL expires on ${node}.**`,
    `**${node}에서 패킷의 TTL이 만료됩니다.**`,
  ],
  ruleDrops: ({ node }) => [
    `**${node} drops the packet to the Service.** Check the Service’s traffic policy and source ranges.`,
    `**${node}[이/가] Service로 가는 패킷을 버립니다.** Service의 트래픽 정책과 허용된 출발지 범위를 확인하세요.`,
  ],
  lost: ({ node }) => [
    `**The packet does not reach ${node || 'any node'}.**`,
    `**패킷이 ${node || '노드'}에 도달하지 못합니다.**`,
  ],
  forgotten: ({ node, seconds }) => [
    `**IPVS on ${node} has forgotten the connection.** It does so after ${seconds} idle seconds, unless the client or the server sends TCP keepalives.`,
    `**${node}의 IPVS에서 이 연결이 만료되었습니다.** 클라이언트나 서버가 TCP keepalive를 보내지 않으면 유휴 연결은 ${seconds}초 뒤에 만료됩니다.`,
  ],
  cutOff: () => [
    '**The server closes the connection** without a response.',
    '**서버가 응답 없이 연결을 닫습니다.**',
  ],
  noAnswer: () => [
    '**No response arrives** before the client’s timeout.',
    '클라이언트의 제한 시간 안에 **응답이 오지 않습니다.**',
  ],
  notHttp: () => [
    '**The server on this port does not speak HTTP.**',
    '**이 포트의 서버는 HTTP를 쓰지 않습니다.**',
  ],
  needsTls: () => [
    '**The port expects HTTPS,** but the request is plain HTTP.',
    '**HTTPS를 받는 포트인데** 요청은 일반 HTTP입니다.',
  ],
  lacksTls: () => [
    '**The port expects plain HTTP,** but the request is HTTPS.',
    '**일반 HTTP를 받는 포트인데** 요청은 HTTPS입니다.',
  ],
  certificate: () => [
    '**The server has no certificate that the client accepts.**',
    '**클라이언트가 신뢰할 수 있는 인증서가 서버에 없습니다.**',
  ],
  loginRejected: ({ part }) => [
    `**The database rejects the application’s ${LOGIN_PARTS[part].en}.**`,
    `**데이터베이스가 애플리케이션의 ${LOGIN_PARTS[part].ko}[을/를] 거부합니다.**`,
  ],
  forbidden: ({ access }) => [
    `**The API server does not allow this client to ${accessText(access)}.**`,
    `**API 서버가 이 클라이언트의 ${accessText(access)} 요청을 허용하지 않습니다.**`,
  ],
  programStatus: ({ status }) => [
    `**The application itself returns ${status}.**`,
    `**애플리케이션이 직접 ${status}[으로/로] 응답합니다.**`,
  ],
  noRule: (f) => [
    `**No Ingress rule matches ${pathOf(f)} on ${code(f.host)}.**`,
    `**${code(f.host)}의 ${pathOf(f)}에 맞는 Ingress 규칙이 없습니다.**`,
  ],
  noListener: ({ host }) => [
    `**No listener matches the host ${code(host)},** so the Gateway rejects the request.`,
    `**호스트 ${code(host)}에 맞는 리스너가 없어** Gateway가 요청을 거부합니다.`,
  ],
  noMatch: (f) => [
    `**No route matches ${pathOf(f)} on ${code(f.host)},** so the Gateway returns 404.`,
    `**${code(f.host)}의 ${pathOf(f)}에 맞는 라우트가 없어** Gateway가 404로 응답합니다.`,
  ],
  misdirected: ({ host }) => [
    `**The host ${code(host)} and the TLS server name select different listeners.**`,
    `**호스트 ${code(host)}의 리스너가 TLS 서버 이름의 리스너와 다릅니다.**`,
  ],
  ingressBodyLimit: ({ bytes, limit }) => [
    `**The Ingress controller returns 413 for a body of ${amount(bytes)} bytes.** \`proxy-body-size\` allows ${amount(limit)}.`,
    `**본문이 ${amount(bytes)}바이트여서 Ingress 컨트롤러가 413으로 응답합니다.** \`proxy-body-size\` 한도는 ${amount(limit)}바이트입니다.`,
  ],
  noBackend: ({ service }) => [
    `**The Service ${nameIn(service)} has no ready endpoint for these requests.**`,
    `**Service ${nameIn(service)}에 요청을 받을 엔드포인트가 없습니다.**`,
  ],
  badReference: ({ message }) => [
    `**The route has a reference that cannot be used:** ${plain(message, MESSAGE_MAX)}.`,
    `**라우트에 쓸 수 없는 참조가 있습니다.** ${plain(message, MESSAGE_MAX)}`,
  ],
  noWeight: () => [
    '**The rule has no backend with a weight above 0.**',
    '**규칙에 가중치가 0보다 큰 백엔드가 없습니다.**',
  ],
  routeTimeout: () => [
    '**The backend takes longer than the route’s timeout.**',
    '**백엔드의 응답이 라우트의 제한 시간보다 오래 걸립니다.**',
  ],
  overloaded: () => [
    '**The Gateway has too many open requests.** A route may lead back to it.',
    '**Gateway가 처리 중인 요청이 너무 많습니다.** 라우트가 Gateway로 되돌아오는지 확인하세요.',
  ],
  noFile: (f) => returns(f, `${code(f.file)} does not exist`, `${code(f.file)}[이/가] 없습니다`),
  noIndex: (f) =>
    returns(f, `${code(f.file)} has no index file`, `${code(f.file)}에 인덱스 파일이 없습니다`),
  unreadableFile: (f) =>
    returns(
      f,
      `it has no permission to read ${code(f.file)}`,
      `${code(f.file)}[을/를] 읽을 권한이 없습니다`,
    ),
  clientDenied: (f) =>
    returns(f, 'a `deny` rule matches the client', '클라이언트가 `deny` 규칙에 해당합니다'),
  configuredStatus: (f) =>
    returns(
      f,
      'a `return` directive sets that status',
      '`return` 지시어에 그렇게 설정되어 있습니다',
    ),
  redirectCycle: (f) =>
    returns(f, 'its internal redirects form a loop', '내부 리다이렉트가 끝없이 반복됩니다'),
  staticMethod: (f) =>
    returns(
      f,
      'static files accept only GET and HEAD',
      '정적 파일에는 GET과 HEAD만 쓸 수 있습니다',
    ),
  noResolver: (f) =>
    returns(
      f,
      'a `proxy_pass` with a variable needs the cluster’s DNS server as its `resolver`',
      '`proxy_pass`에 변수를 쓰려면 `resolver`에 클러스터의 DNS 서버를 지정해야 합니다',
    ),
  serverBodyLimit: (f) =>
    returns(
      f,
      `the body has ${amount(f.bytes)} bytes, but \`client_max_body_size\` allows ${amount(f.limit)}`,
      `본문은 ${amount(f.bytes)}바이트인데 \`client_max_body_size\` 한도는 ${amount(f.limit)}바이트입니다`,
    ),
};

/** Says why a request has failed. */
export function requestSentence(failure: RequestFailure): Worded {
  const sentence: unknown = SENTENCES[failure.is];
  const [en, ko] = (sentence as (failure: RequestFailure) => readonly [string, string])(failure);
  return { en, ko: josa(ko) };
}
