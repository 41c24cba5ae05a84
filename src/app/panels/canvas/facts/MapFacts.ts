import type { ComponentRow, NodeRow, ObjectRow, PodRow } from '../../../../protocol/rows.ts';
import type { quorumOf } from '../../../base/graph/componentMark.ts';
import type { WorkloadLabels } from '../../../base/graph/WorkloadLabel.ts';

/** A Pod on the map. */
export interface PodFacts {
  readonly row: PodRow;
  /** Is set while its workload has old Pods. */
  readonly version: 'old' | 'new' | '';
  /** It is not in kubectl's namespace. */
  readonly isForeign: boolean;
}

/** A program on a machine, such as etcd or the kubelet. */
export interface ProgramFacts extends Pick<ComponentRow, 'state' | 'symptom' | 'version'> {
  /** A kube-proxy's mode, if the nodes have different ones, or else ''. */
  readonly mode: string;
  /** Only with Details, and only in the control plane. */
  readonly counters:
    | { readonly [Name in 'raft' | 'serves' | 'detail']: ComponentRow[Name] }
    | undefined;
}

/** A machine with what runs on it. */
export interface MachineFacts {
  /** Undefined until the cluster has answered. */
  readonly node: NodeRow | undefined;
  /** The cluster runs, but has no Node for it. */
  readonly lacksNode: boolean;
  /** By the name of the binary. */
  readonly programs: Readonly<Record<string, ProgramFacts>>;
  readonly pods: readonly PodFacts[];
  /** The volumes on its disk. */
  readonly volumes: readonly ObjectRow[];
  /** The id of the machine, program or Pod that is selected here, or ''. */
  readonly selected: string;
  /** The story begins with a fault on it. */
  readonly isAtFault: boolean;
  /** The terminal is logged in to it. */
  readonly isLoggedIn: boolean;
  readonly kubeadm: NodeRow['kubeadm'];
}

/** What the drawing of every machine needs to know about the rest of the cluster. */
export interface CommonFacts {
  /** Changes with a jump in time, which no Pod fades out for. */
  readonly epoch: number;
  readonly labels: WorkloadLabels;
  /** The newest version before and during an upgrade, or else ''. */
  readonly newestVersion: string;
  readonly quorum: ReturnType<typeof quorumOf>;
  /** The Pods for which the scheduler has found no node. */
  readonly refused: readonly PodRow[];
  /** Only this namespace is drawn; '' for all. */
  readonly namespace: string;
  /** The cluster's own Pods are never folded. */
  readonly system: boolean;
  /** A node's labels, taints and countdown could answer a question that is open. */
  readonly hidesCauses: boolean;
}

/** All that the map shows of a cluster, in any place. */
export interface MapFacts {
  readonly machines: Readonly<Record<string, MachineFacts>>;
  readonly common: CommonFacts;
  /** The Pods without a node, and the uid of the selected one or ''. */
  readonly waiting: Pick<MachineFacts, 'pods' | 'selected'>;
  /** The ids of the programs that kubeadm has not connected yet. */
  readonly unwired: readonly string[];
  readonly hidesSymptoms: boolean;
}

/** A machine of the outline that is drawn while the cluster starts. */
export const EXPECTED_MACHINE: MachineFacts = {
  node: undefined,
  lacksNode: false,
  programs: {},
  pods: [],
  volumes: [],
  selected: '',
  isAtFault: false,
  isLoggedIn: false,
  kubeadm: undefined,
};
