/** An action to authorize. Models: apiserver pkg/authorization/authorizer Attributes */
export interface Access {
  readonly verb: string;
  /** '' for a non-resource path. */
  readonly resource: string;
  readonly group: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** The non-resource path; '' otherwise. */
  readonly path: string;
  /** The field selector of a list or watch, as written. */
  readonly fieldSelector?: string | undefined;
}

/** An authorization decision with its reason. */
export interface Decision {
  readonly allowed: boolean;
  readonly reason: string;
}
