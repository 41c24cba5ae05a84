import type { ServingSocket } from '../../startup/OwnContainer.ts';
import type { SecurityConfig } from '../podsecurity/policyOf.ts';

/** An entry of an EncryptionConfiguration. The first of its seals is written; '' is `identity`. */
export interface Encryption {
  readonly resources: readonly string[];
  readonly seals: readonly string[];
}

/** What an API server has read from its flags and files. Plain data. */
export interface ServerSettings {
  /** The tag of its image, when that names a release; absent: the simulated one. */
  readonly version?: string | undefined;
  readonly socket: ServingSocket;
  /** `--advertise-address`; '' for the machine's. */
  readonly advertised: string;
  readonly etcdServers: readonly string[];
  /** Why every handshake with etcd fails, and the flag that causes it. */
  readonly etcdHandshake?: {
    readonly flag: string;
    readonly value: string;
    readonly error: string;
  };
  /** `--authorization-mode`. */
  readonly modes: readonly string[];
  readonly allowsAnonymous: boolean;
  /** `--client-ca-file` holds the cluster's authority. */
  readonly acceptsCertificates: boolean;
  readonly disabledPlugins: readonly string[];
  /** Those that are off by default and simulated; absent without any. */
  readonly enabledPlugins?: readonly string[];
  /** Is negative, so that the settings in older snapshots have the plugin, as their manifests do. */
  readonly lacksNodeRestriction?: true;
  /** `--enable-aggregator-routing`: a webhook is dialled at an endpoint instead of its ClusterIP. */
  readonly routesToEndpoints?: true;
  readonly encryption?: readonly Encryption[];
  readonly podSecurity?: SecurityConfig;
  readonly nodePorts: readonly [first: number, last: number];
  /** For the taints not-ready and unreachable. */
  readonly tolerationSeconds: readonly [number, number];
}

/** Begins the error of a connection that etcd ends because of the client's certificate. */
export const ETCD_ALERT = 'error reading server preface: remote error: tls: ';

/** The settings in kubeadm's manifest. */
export const KUBEADM_SETTINGS: ServerSettings = {
  socket: { host: '0.0.0.0', port: 6443 },
  advertised: '',
  etcdServers: ['https://127.0.0.1:2379'],
  modes: ['Node', 'RBAC'],
  allowsAnonymous: true,
  acceptsCertificates: true,
  disabledPlugins: [],
  nodePorts: [30_000, 32_767],
  tolerationSeconds: [300, 300],
};
