/** What a step has done to Pods. */
export interface PodChanges {
  /** The uids of those that it has created. */
  readonly markedPods?: readonly string[];
  /** Those that it has deleted, with the uids of their owners. */
  readonly gonePods?: readonly Readonly<Record<'uid' | 'name' | 'owner', string>>[];
}
