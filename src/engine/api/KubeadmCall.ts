/** What kubeadm has made of a machine. */
export type MachineRole = 'prepared' | 'worker' | 'control-plane';

/** The runs of kubeadm that have phases. `token` represents all short ones that use the API. */
export type KubeadmAction = 'init' | 'join' | 'join-control-plane' | 'upgrade' | 'reset' | 'token';

/** A step of a run of kubeadm on a machine. The program itself runs in the terminal. */
export type KubeadmStep =
  | { readonly step: 'begin'; readonly action: KubeadmAction }
  /** `phase` is kubeadm's name for it: `preflight`, `kubelet-start`. */
  | {
      readonly step: 'phase';
      readonly phase: string;
      /** The machine's role from now on. */
      readonly role?: MachineRole;
      /** The range of all Pod addresses, which `init` sets. */
      readonly podCIDR?: string;
    }
  | { readonly step: 'end'; readonly failed: boolean };

/** The path of a request whose body is a `KubeadmRequest`. No client over HTTP can name it. */
export const KUBEADM_PATH = 'kubeadm';

/** A request that kubeadm sends from its machine. */
export interface KubeadmRequest {
  readonly machine: string;
  /** The machine of the API server; absent: any behind the cluster's address. */
  readonly server?: string | undefined;
  readonly request: {
    readonly method: string;
    readonly path: string;
    readonly query?: Readonly<Record<string, string>>;
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: unknown;
    /** The subject of the client's certificate. */
    readonly user?: { readonly username: string; readonly groups: readonly string[] };
  };
}
