import type { ClusterCommand } from '../../../../../engine/api/ClusterCommand.ts';
import type { KubeObject } from '../../../../../engine/api/meta/ObjectMeta.ts';
import type { Inventory } from '../../../../../course/lessons/checks.ts';
import type { ImageEntry } from '../../../../../protocol/imageAnswers.ts';
import type { FieldEdit, Finding } from '../../../../../protocol/problems.ts';

/** A file of the editor. */
export interface EditedFile {
  readonly name: string;
  readonly text: string;
  /** For the objects that name none. */
  readonly namespace: string;
  /** The keys of the objects that its last Apply has stored. */
  readonly appliedKeys: readonly string[];
}

/** The objects of one version of a file, by key. */
export type Version = ReadonlyMap<string, KubeObject>;

/** A difference between the versions. With an empty path it adds or removes the whole object. */
export type Change = FieldEdit & { readonly object: string };

/** An edit that has not been applied, and the cluster at the moment when it is compared. */
export interface Edit {
  readonly fileName: string;
  /** The key of the workload that is drawn. Both versions have it. */
  readonly subject: string;
  readonly applied: Version;
  readonly edited: Version;
  readonly changes: readonly Change[];
  /** Apply would be rejected, because only a new object can take the change. */
  readonly isImmutable: boolean;
  readonly snapshot: Uint8Array;
  readonly inventory: Inventory;
  /** The cluster's present problems. */
  readonly problems: readonly Finding[];
  /** The request that may have revealed one of the file's problems, as with a wrong path of an Ingress. */
  readonly lastRequest: ClusterCommand | undefined;
  /** The images that the user has described. */
  readonly described: readonly ImageEntry[];
}

/** Why an edit cannot be compared. */
export interface EditRefusal {
  readonly refused:
    | 'rejected'
    | 'hidden'
    | 'unchanged'
    | 'noWorkload'
    | 'largeCluster'
    | 'largeFile'
    | 'unread';
  readonly line?: number;
  readonly message?: string;
}
