import type { SettingTable } from '../../startup/SettingTable.ts';
import { urlsError } from '../../api/etcdUrls.ts';

/** Flags that also exist with the prefix `experimental-`. */
const GRADUATED = `enable-distributed-tracing:b distributed-tracing-address distributed-tracing-service-name
  distributed-tracing-instance-id distributed-tracing-sampling-rate:i corrupt-check-time:d compact-hash-check-time:d
  compaction-batch-limit:i compaction-sleep-interval:d peer-skip-client-san-verification:b warning-apply-duration:d
  watch-progress-notify-interval:d=5s warning-unary-request-duration:d bootstrap-defrag-threshold-megabytes:i
  downgrade-check-time:d memory-mlock:b snapshot-catchup-entries:i`;

const EXPERIMENTAL = `${GRADUATED} initial-corrupt-check:b=true compact-hash-check-enabled:b enable-lease-checkpoint:b
  enable-lease-checkpoint-persist:b txn-mode-write-with-shared-buffer:b stop-grpc-service-on-defrag:b`;

const DISCOVERY = `token endpoints dial-timeout:d request-timeout:d keepalive-time:d keepalive-timeout:d insecure-transport:b
  insecure-skip-tls-verify:b cert key cacert user password fallback proxy srv srv-name`;

const prefixed = (prefix: string, words: string): string =>
  words.replaceAll(/\S+/g, `${prefix}-$&`);

/** The flags of etcd 3.6. */
export const ETCD_FLAGS: SettingTable = {
  isStandard: true,
  modelled: `name=default data-dir listen-peer-urls=http://localhost:2380 listen-client-urls=http://localhost:2379
    listen-metrics-urls advertise-client-urls=http://localhost:2379 initial-advertise-peer-urls=http://localhost:2380
    initial-cluster initial-cluster-state=new initial-cluster-token=etcd-cluster strict-reconfig-check:b=true
    force-new-cluster:b cert-file key-file trusted-ca-file peer-cert-file peer-key-file peer-trusted-ca-file`,
  others: `snapshot-count:i=10000 heartbeat-interval:i=100 election-timeout:i=1000 pre-vote:b=true max-learners:i=1
    client-cert-auth:b=true peer-client-cert-auth:b=true feature-gates=InitialCorruptCheck=true max-request-bytes:i=1572864
    log-level=info log-format=json logger=zap wal-dir initial-election-tick-advance:b listen-client-http-urls max-snapshots:i
    max-wals:i quota-backend-bytes:i backend-bbolt-freelist-type backend-batch-interval:d backend-batch-limit:i max-txn-ops:i
    max-concurrent-streams:i grpc-keepalive-min-time:d grpc-keepalive-interval:d grpc-keepalive-timeout:d socket-reuse-port:b
    socket-reuse-address:b enable-grpc-gateway:b raft-read-timeout:d raft-write-timeout:d auto-compaction-retention
    auto-compaction-mode v2-deprecation client-cert-file client-key-file client-crl-file client-cert-allowed-hostname
    auto-tls:b peer-client-cert-file peer-client-key-file peer-cert-allowed-cn peer-cert-allowed-hostname peer-auto-tls:b
    self-signed-cert-validity:i peer-crl-file cipher-suites cors host-whitelist tls-min-version tls-max-version auth-token
    bcrypt-cost:i auth-token-ttl:i enable-pprof:b metrics log-outputs enable-log-rotation:b log-rotation-config-json
    unsafe-no-fsync:b config-file version:b discovery ${prefixed('discovery', DISCOVERY)}
    ${GRADUATED} ${prefixed('experimental', EXPERIMENTAL)}`,
  check(name, value) {
    if (name === 'initial-cluster-state')
      return value === 'new' || value === 'existing' ? undefined : 'invalid value';
    return name.endsWith('-urls') && value !== '' ? urlsError(value.split(',')) : undefined;
  },
};
