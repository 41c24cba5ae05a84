import { durationText } from '../../go/duration.ts';
import { SECOND } from '../../sim/time.ts';
import { Flags } from '../../startup/Flags.ts';
import { klog } from '../../startup/klog.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import { COMMON_FLAGS, COMMON_SHORTHANDS, missingFile } from '../../startup/ServerStart.ts';
import type { SettingTable } from '../../startup/SettingTable.ts';
import type { Model, ProgramHost } from './Program.ts';

/** The command line of an add-on, and how the program ends for a wrong one. */
interface AddonFlags extends SettingTable {
  /** Returns the line and the exit code for the parser's error. */
  readonly refuse?: (error: string) => readonly [string, number];
  /** Returns them for a missing file or an invalid value. */
  readonly validate?: (flags: Flags, host: ProgramHost) => readonly [string, number] | undefined;
}

/** Returns the path in a flag when the container has no such file. */
function missing(flags: Flags, name: string, { fs }: ProgramHost): string | undefined {
  const path = flags.text(name);
  return path === '' || fs.get(path) ? undefined : path;
}

const AUDIT = `batch-buffer-size:i batch-max-size:i batch-max-wait:d batch-throttle-burst:i batch-throttle-enable:b
  batch-throttle-qps:f mode truncate-enabled:b truncate-max-batch-size:i truncate-max-event-size:i version`;

/** The flags of metrics-server that name a file, each with the wording of its absence. */
const METRICS_FILES = {
  kubeconfig: 'unable to construct lister client config: stat @: no such file or directory',
  'tls-cert-file': '%',
  'tls-private-key-file': '%',
  'client-ca-file': 'unable to load client CA provider: %',
  'kubelet-certificate-authority':
    'unable to construct a client to connect to the kubelets: unable to construct transport: %',
};

function metricsError(flags: Flags, host: ProgramHost): string | undefined {
  const us = flags.us('metric-resolution');
  if (us < 10 * SECOND)
    return `metric-resolution should be a time duration at least 10s, but value ${durationText(us)} provided`;
  for (const [name, wording] of Object.entries(METRICS_FILES)) {
    const path = missing(flags, name, host);
    if (path) return missingFile(path, wording);
  }
  return undefined;
}

/** metrics-server 0.8. Kubelets have no certificates here, so the way to reach them makes no difference. */
export const METRICS_FLAGS: AddonFlags = {
  modelled: 'bind-address metric-resolution:d=60s secure-port:i',
  others: `${COMMON_FLAGS} cert-dir=* kubelet-insecure-tls:b=* kubelet-preferred-address-types:l=*
    kubelet-use-node-status-port:b=* ${Object.keys(METRICS_FILES).join(' ')} advertise-address
    ${AUDIT.replace(/\S+/g, 'audit-log-$& audit-webhook-$&')} audit-log-compress:b audit-log-format audit-log-maxage:i
    audit-log-maxbackup:i audit-log-maxsize:i audit-log-path audit-policy-file audit-webhook-config-file
    audit-webhook-initial-backoff:d authentication-kubeconfig authentication-skip-lookup:b
    authentication-token-webhook-cache-ttl:d authentication-tolerate-lookup-failure:b authorization-always-allow-paths:l
    authorization-kubeconfig authorization-webhook-cache-authorized-ttl:d authorization-webhook-cache-unauthorized-ttl:d
    cors-allowed-origins:l debug-socket-path deprecated-kubelet-completely-insecure:b emulation-forward-compatible:b
    enable-priority-and-fairness:b external-hostname goaway-chance:f kubelet-client-certificate kubelet-client-key
    kubelet-port:i=10250 kubelet-request-timeout:d=10s livez-grace-period:d max-mutating-requests-inflight:i
    max-requests-inflight:i min-request-timeout:i node-selector request-timeout:d requestheader-client-ca-file
    runtime-config-emulation-forward-compatible:b shutdown-delay-duration:d shutdown-send-retry-after:b
    shutdown-watch-termination-grace-period:d storage-initialization-timeout:d strict-transport-security-directives:l`,
  shorthands: { ...COMMON_SHORTHANDS, l: 'node-selector' },
  refuse: (error) => [`Error: ${error}\npanic: ${error}`, 2],
  validate(flags, host) {
    const error = metricsError(flags, host);
    return error === undefined ? undefined : this.refuse!(error);
  },
};

/** ingress-nginx 1.15. The webhook is reported by its model. */
export const INGRESS_FLAGS: AddonFlags = {
  modelled: `configmap default-ssl-certificate publish-service publish-status-address version:b watch-ingress-without-class:b
    validating-webhook validating-webhook-certificate validating-webhook-key`,
  others: `add-dir-header:b alsologtostderr:b annotations-prefix=nginx.ingress.kubernetes.io apiserver-host bucket-factor:f
    certificate-authority controller-class=k8s.io/ingress-nginx deep-inspect:b default-backend-service
    default-server-port:i=8181 disable-catch-all:b=false disable-full-test:b disable-leader-election:b
    disable-svc-external-name:b=false disable-sync-events:b=false dynamic-configuration-retries:i election-id=* election-ttl:d
    enable-annotation-validation:b enable-metrics:b=false enable-ssl-chain-completion:b=false enable-ssl-passthrough:b=false
    enable-topology-aware-routing:b=false exclude-socket-metrics:l health-check-path=/healthz health-check-timeout:i
    healthz-host healthz-port:i=10254 http-port:i=80 https-port:i=443 ingress-class=nginx ingress-class-by-name:b=false
    internal-logger-address kubeconfig length-buckets:l log-backtrace-at log-dir log-file log-file-max-size:i logtostderr:b
    max-buckets:i maxmind-edition-ids maxmind-license-key maxmind-mirror maxmind-retries-count:i maxmind-retries-timeout:d
    metrics-per-host:b metrics-per-undefined-host:b monitor-max-batch-size:i one-output:b post-shutdown-grace-period:i
    profiler-address profiler-port:i profiling:b report-node-internal-ip-address:b=* report-status-classes:b
    shutdown-grace-period:i=0 size-buckets:l skip-headers:b skip-log-headers:b ssl-passthrough-proxy-port:i status-port:i
    status-update-interval:i stderrthreshold stream-port:i sync-period:d sync-rate-limit:f tcp-services-configmap
    time-buckets:l udp-services-configmap update-status:b=true update-status-on-shutdown:b v:i=0 vmodule watch-namespace
    watch-namespace-selector`,
  shorthands: { v: 'v' },
  refuse: (error) => [error, 2],
  validate(flags, host) {
    const fatal = (error: string) => [klog('F', host.now, 'main.go:64', error), 255] as const;
    if (flags.text('publish-service') && flags.text('publish-status-address'))
      return fatal('flags --publish-service and --publish-status-address are mutually exclusive');
    const path = missing(flags, 'kubeconfig', host);
    const start = 'Error while initiating a connection to the Kubernetes API server.';
    return path
      ? fatal(missingFile(path, `${start} Reason: stat @: no such file or directory`))
      : undefined;
  },
};

/** Returns a model that first reads its command line by a table. */
export function withFlags(table: AddonFlags, model: Model): Model {
  return {
    ...model,
    start(command, host) {
      const exit = ([line, code]: readonly [string, number]) => ({
        stderr: `${line}\n`,
        exit: code,
        failure: { is: 'argumentInvalid' } as const,
      });
      let flags: Flags;
      try {
        flags = new Flags(table, command.argv.slice(1));
      } catch (error) {
        if (!(error instanceof ProgramExit)) throw error;
        return exit(
          table.refuse?.(error.message.replace('Error: ', '')) ?? [error.message, error.code],
        );
      }
      const mistake = table.validate?.(flags, host);
      if (mistake) return exit(mistake);
      const start = model.start(command, host);
      const notModelled = [start.notModelled ?? [], flags.unmodelled()].flat().join(', ');
      return notModelled ? { ...start, notModelled } : start;
    },
  };
}
