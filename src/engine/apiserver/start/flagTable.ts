import { goQuote } from '../../go/goQuote.ts';
import { addressError, COMMON_FLAGS, COMMON_SHORTHANDS } from '../../startup/ServerStart.ts';
import type { SettingTable } from '../../startup/SettingTable.ts';

/** Parses `30000-32767`, `30000+2767` or one port. Returns the error of util/net.PortRange otherwise. */
export function parsePortRange(text: string): readonly [first: number, last: number] | string {
  const mark = /[-+]/.exec(text)?.[0];
  if (text.includes('-') && text.includes('+')) return `unable to parse port range: ${text}`;
  const at = mark ? text.indexOf(mark) : text.length;
  const words = mark ? [text.slice(0, at), text.slice(at + 1)] : [text, text];
  const bad = words.find((word) => !/^\d+$/.test(word));
  if (bad !== undefined) return `strconv.Atoi: parsing ${goQuote(bad)}: invalid syntax`;
  const [first = 0, second = 0] = words.map(Number);
  const last = mark === '+' ? first + second : second;
  if (Math.max(first, last) > 65_535) return `the port range cannot be greater than 65535: ${text}`;
  return last < first ? `end port cannot be less than start port: ${text}` : [first, last];
}

function check(name: string, value: string): string | undefined {
  const range = name === 'service-node-port-range' && parsePortRange(value);
  return typeof range === 'string' ? range : addressError(name, value);
}

const audit = (prefix: string): string =>
  `batch-buffer-size:i batch-max-size:i batch-max-wait:d batch-throttle-burst:i batch-throttle-enable:b batch-throttle-qps:f mode truncate-enabled:b truncate-max-batch-size:i truncate-max-event-size:i version`.replace(
    /\S+/g,
    `audit-${prefix}-$&`,
  );

/** The flags of kube-apiserver 1.36.3. */
export const API_SERVER_FLAGS: SettingTable = {
  modelled: `admission-control-config-file encryption-provider-config
    advertise-address anonymous-auth:b=true authorization-mode:l=AlwaysAllow bind-address=0.0.0.0 client-ca-file
    default-not-ready-toleration-seconds:i=300 default-unreachable-toleration-seconds:i=300 disable-admission-plugins:l
    enable-admission-plugins:l enable-aggregator-routing:b etcd-cafile etcd-certfile etcd-keyfile etcd-servers:l kubelet-client-certificate
    kubelet-client-key proxy-client-cert-file proxy-client-key-file requestheader-client-ca-file secure-port:i=6443
    service-account-key-file:l service-account-signing-key-file service-node-port-range=30000-32767 tls-cert-file
    tls-private-key-file`,
  others: `${COMMON_FLAGS} ${audit('log')} ${audit('webhook')} admission-control:l
    aggregator-reject-forwarding-redirect:b=true allow-privileged:b=true api-audiences:l apiserver-count:i audit-log-compress:b
    audit-log-format audit-log-maxage:i audit-log-maxbackup:i audit-log-maxsize:i audit-log-path audit-policy-file
    audit-webhook-batch-initial-backoff:d audit-webhook-config-file audit-webhook-initial-backoff:d authentication-config
    authentication-token-webhook-cache-ttl:d authentication-token-webhook-config-file authentication-token-webhook-version
    authorization-config authorization-policy-file authorization-webhook-cache-authorized-ttl:d
    authorization-webhook-cache-unauthorized-ttl:d authorization-webhook-config-file authorization-webhook-version
    coordinated-leadership-lease-duration:d coordinated-leadership-renew-deadline:d coordinated-leadership-retry-period:d
    cors-allowed-origins:l debug-socket-path default-watch-cache-size:i delete-collection-workers:i egress-selector-config-file
    emulation-forward-compatible:b enable-bootstrap-token-auth:b=true enable-garbage-collector:b=true
    enable-logs-handler:b=false enable-priority-and-fairness:b=true
    encryption-provider-config-automatic-reload:b endpoint-reconciler-type=lease etcd-compaction-interval:d=5m
    etcd-count-metric-poll-period:d etcd-db-metric-poll-interval:d etcd-healthcheck-timeout:d=2s etcd-prefix=/registry
    etcd-readycheck-timeout:d=2s etcd-servers-overrides:l event-ttl:d=1h external-hostname goaway-chance:f
    kubelet-certificate-authority kubelet-port:i kubelet-preferred-address-types:l=InternalIP,ExternalIP,Hostname
    kubelet-read-only-port:i kubelet-timeout:d kubernetes-service-node-port:i lease-reuse-duration-seconds:i livez-grace-period:d
    max-connection-bytes-per-sec:i max-mutating-requests-inflight:i max-requests-inflight:i min-request-timeout:i oidc-ca-file
    oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim oidc-signing-algs:l oidc-username-claim
    oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file request-timeout:d runtime-config
    runtime-config-emulation-forward-compatible:b service-account-extend-token-expiration:b
    service-account-issuer:l=https://kubernetes.default.svc.cluster.local service-account-jwks-uri service-account-lookup:b=true
    service-account-max-token-expiration:d service-account-signing-endpoint service-cluster-ip-range=10.96.0.0/12
    shutdown-delay-duration:d shutdown-send-retry-after:b shutdown-watch-termination-grace-period:d storage-backend=etcd3
    storage-initialization-timeout:d storage-media-type strict-transport-security-directives:l token-auth-file tracing-config-file
    watch-cache:b=true watch-cache-sizes:l`,
  shorthands: COMMON_SHORTHANDS,
  check,
};
