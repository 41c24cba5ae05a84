/** One change to a node, as the node editor makes it. */
export interface NodeEdit {
  readonly what:
    | 'cpu'
    | 'memory'
    | 'zone'
    | 'label'
    | 'unlabel'
    | 'taint'
    | 'untaint'
    | 'cordon'
    | 'uncordon'
    | 'drain'
    | 'remove';
  /** A quantity, a zone, `key=value` or `key=value:Effect`; '' for a change that needs none. */
  readonly value: string;
}
