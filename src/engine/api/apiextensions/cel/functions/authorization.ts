import { CelError } from '../CelError.ts';
import { CelOpaque } from '../CelValue.ts';

/** The user whose permissions are checked. */
export interface Subject {
  readonly username: string;
  readonly groups: readonly string[];
}

/** An action to authorize. */
export interface Access {
  readonly verb: string;
  readonly resource: string;
  readonly group: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** The non-resource path; '' otherwise. */
  readonly path: string;
}

interface Decision {
  readonly allowed: boolean;
  readonly reason: string;
}

/** Returns the API server's authorization decision. */
type Decides = (user: Subject, access: Access) => Decision;

interface Question {
  readonly user: Subject;
  readonly decides: Decides;
  readonly access: Access;
}

type Asked = CelOpaque<Question>;

export const NOTHING: Access = {
  verb: '',
  resource: '',
  group: '',
  subresource: '',
  namespace: '',
  name: '',
  path: '',
};

function question(type: string, value: Question): Asked {
  const text = JSON.stringify([type, value.user.username, value.access]);
  return new CelOpaque(`kubernetes.authorization.${type}`, text, value);
}

/** Returns the variable `authorizer` of a request. */
export function authorizer(user: Subject, decides: Decides): Asked {
  return question('Authorizer', { user, decides, access: NOTHING });
}

/** Returns the variable `authorizer.requestResource`. */
export function resourceCheck(user: Subject, decides: Decides, access: Access): Asked {
  return question('ResourceCheck', { user, decides, access });
}

/** Returns a function that sets one field of an authorization check. */
const narrowed =
  (type: string, field: keyof Access, needed = false) =>
  ({ value }: Asked, text: string): Asked => {
    if (needed && text === '') throw new CelError(`${field} must not be empty`);
    return question(type, { ...value, access: { ...value.access, [field]: text } });
  };

function serviceAccount({ value }: Asked, namespace: string, name: string): Asked {
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  const username = `system:serviceaccount:${namespace}:${name}`;
  return question('Authorizer', { ...value, user: { username, groups } });
}

type Decided = CelOpaque<Decision>;

function check({ value: { user, decides, access } }: Asked, verb: string): Decided {
  const decision = decides(user, { ...access, verb });
  return new CelOpaque('kubernetes.authorization.Decision', JSON.stringify(decision), decision);
}

/**
 * Selectors are omitted, because roles do not use them.
 * Models: apiserver pkg/cel/library authz.go
 */
export const AUTHORIZATION = {
  allowed: ({ value }: Decided) => value.allowed,
  check,
  error: () => '',
  errored: () => false,
  group: narrowed('GroupCheck', 'group'),
  name: narrowed('ResourceCheck', 'name'),
  namespace: narrowed('ResourceCheck', 'namespace'),
  path: narrowed('PathCheck', 'path', true),
  reason: ({ value }: Decided) => value.reason,
  resource: narrowed('ResourceCheck', 'resource', true),
  serviceAccount,
  subresource: narrowed('ResourceCheck', 'subresource'),
};
