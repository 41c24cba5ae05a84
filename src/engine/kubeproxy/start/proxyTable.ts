import { goQuote } from '../../go/goQuote.ts';
import type { SettingTable } from '../../startup/SettingTable.ts';
import { isIP } from '../../go/ip.ts';

// Each word is a key of KubeProxyConfiguration in the notation of `SettingTable`, and after `|` its flag.
// A word that begins with `|` is a flag without a key.

const MODELLED = `apiVersion kind clientConnection.kubeconfig|kubeconfig clusterCIDR|cluster-cidr
  conntrack.maxPerCore:i=32768|conntrack-max-per-core conntrack.min:i=131072|conntrack-min
  hostnameOverride|hostname-override iptables.localhostNodePorts:b=true|iptables-localhost-nodeports
  iptables.masqueradeAll:b=false|masquerade-all iptables.masqueradeBit:i=14|iptables-masquerade-bit
  iptables.minSyncPeriod:d=1s|iptables-min-sync-period ipvs.minSyncPeriod:d=0s|ipvs-min-sync-period
  ipvs.scheduler|ipvs-scheduler ipvs.tcpTimeout:d|ipvs-tcp-timeout ipvs.udpTimeout:d|ipvs-udp-timeout
  metricsBindAddress=127.0.0.1:10249|metrics-bind-address mode|proxy-mode
  nftables.masqueradeAll:b=false nftables.masqueradeBit:i=14 nftables.minSyncPeriod:d=1s
  nodePortAddresses:l|nodeport-addresses |config |version:b`;

const OTHERS = `bindAddress=0.0.0.0|bind-address bindAddressHardFail:b=false|bind-address-hard-fail
  clientConnection.acceptContentTypes clientConnection.burst:i=10|kube-api-burst
  clientConnection.contentType=application/vnd.kubernetes.protobuf|kube-api-content-type
  clientConnection.qps:f=5|kube-api-qps configSyncPeriod:d=15m0s|config-sync-period
  conntrack.tcpBeLiberal:b=false|conntrack-tcp-be-liberal
  conntrack.tcpCloseWaitTimeout:d=1h0m0s|conntrack-tcp-timeout-close-wait
  conntrack.tcpEstablishedTimeout:d=24h0m0s|conntrack-tcp-timeout-established
  conntrack.udpStreamTimeout:d|conntrack-udp-timeout-stream conntrack.udpTimeout:d|conntrack-udp-timeout
  detectLocal.bridgeInterface|pod-bridge-interface detectLocal.interfaceNamePrefix|pod-interface-name-prefix
  detectLocalMode=ClusterCIDR|detect-local-mode enableProfiling:b=false|profiling featureGates|feature-gates
  healthzBindAddress=0.0.0.0:10256|healthz-bind-address iptables.syncPeriod:d=30s|iptables-sync-period
  ipvs.excludeCIDRs:l|ipvs-exclude-cidrs ipvs.strictARP:b=false|ipvs-strict-arp ipvs.syncPeriod:d=30s|ipvs-sync-period
  ipvs.tcpFinTimeout:d|ipvs-tcpfin-timeout
  logging.flushFrequency=5s logging.format=text logging.options=* logging.verbosity:i=0 logging.vmodule
  nftables.syncPeriod:d=30s oomScoreAdj:i=-999|oom-score-adj portRange=* windowsRunAsService:b=* winkernel=*
  showHiddenMetricsForVersion|show-hidden-metrics-for-version |boot-id-file |cleanup:b=false |healthz-port:i=10256
  |help:b |init-only:b=false |log-flush-frequency:d=5s |log-json-info-buffer-size |log-json-split-stream:b
  |log-text-info-buffer-size |log-text-split-stream:b |logging-format=text |machine-id-file |master
  |metrics-port:i=10249 |proxy-port-range=* |v:i=0 |vmodule |write-config-to`;

const PAIRS = [...`${MODELLED} ${OTHERS}`.matchAll(/(?:^|\s)([\w.]+)(:\w)?[^\s|]*\|(\S+)/g)];

const keysOf = (words: string): string => words.replace(/\|\S+/g, '');
const flagsOf = (words: string): string => words.replace(/(?:^|\s)[^\s|]\S*|\|/g, ' ');

/** The keys of the configuration file. */
export const PROXY_KEYS: SettingTable = { modelled: keysOf(MODELLED), others: keysOf(OTHERS) };

/** The flags that have a key, by key. */
export const FLAG_OF_KEY: ReadonlyMap<string, string> = new Map(PAIRS.map((p) => [p[1]!, p[3]!]));

/** The command line. A flag with a key is judged as that key. */
export const PROXY_FLAGS: SettingTable = {
  modelled: [flagsOf(MODELLED), ...PAIRS.map(([, , type = '', flag]) => flag + type)].join(' '),
  others: flagsOf(OTHERS),
  shorthands: { v: 'v', h: 'help' },
  check: (name, value) =>
    name === 'bind-address' && !isIP(value)
      ? `${goQuote(value)} is not a valid IP address`
      : undefined,
};
