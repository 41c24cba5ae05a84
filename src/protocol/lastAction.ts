/** The user's last action, by its first change. */
export interface LastAction {
  /** A request's method, `exec`, a fault's kind (`stop.controlPlane` for that target), or the name of another command. */
  readonly what: string;
  /** `deployments/web`, a machine, a path or a mode; or ''. */
  readonly subject: string;
  /** The number of further requests that belong to it. */
  readonly more: number;
}

/** An object that an action was aimed at. `namespace` is '' outside of Namespaces. */
export interface ActionTarget {
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}
