import { backend, FILTER_LIST, HEADER_NAME, METHODS } from './filterSchema.ts';
import type { Schema } from './schemaParts.ts';
import {
  about,
  checked,
  choice,
  conditions,
  CONTROLLER_NAME,
  DOMAIN_NAME,
  HOSTNAME,
  integer,
  keyedList,
  list,
  object,
  PORT,
  referenceTo,
  STRING,
  text,
} from './schemaParts.ts';

const RULES_MAX = 16;
const ROOT = { type: 'PathPrefix', value: '/' };
const PATH_CHARACTERS = "^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|[%][0-9a-fA-F]{2})+$";

const PARENT = object({
  ...referenceTo('Gateway'),
  port: about('Attaches only to the listeners on this port.', PORT),
  sectionName: about('Attaches only to the listener of this name.', DOMAIN_NAME),
});

const same = (field: string): string =>
  `has(a.${field}) == has(b.${field}) && (!has(a.${field}) || a.${field} == b.${field})`;

const SAME_PARENT = `a.name == b.name && a.kind == b.kind && a.group == b.group && ${same('__namespace__')}`;

const PARENTS = checked(list(PARENT, 32), {
  'sectionName must be specified when parentRefs includes 2 or more references to the same parent': `!self.exists(a, self.exists(b, ${SAME_PARENT} && has(a.sectionName) != has(b.sectionName)))`,
  'sectionName must be unique when parentRefs includes 2 or more references to the same parent': `self.all(a, self.exists_one(b, ${SAME_PARENT} && ${same('sectionName')}))`,
});

/** Returns a rule for the paths that are no regular expressions. */
function ofPlainPath(message: string, rule: string): readonly [string, string] {
  return [`${message} ['Exact', 'PathPrefix']`, `self.type == 'RegularExpression' || ${rule}`];
}

const PATH = checked(
  object({
    type: about(
      'PathPrefix compares whole elements: /cart matches /cart/1, not /carts. RegularExpression is not modelled.',
      choice('Exact PathPrefix RegularExpression', 'PathPrefix'),
    ),
    value: about('The path.', text(0, 1024), { default: '/' }),
  }),
  Object.fromEntries([
    ofPlainPath(
      "value must be an absolute path and start with '/' when type one of",
      "self.value.startsWith('/')",
    ),
    ...['//', '/./', '/../', '%2f', '%2F', '#'].map((part) =>
      ofPlainPath(`must not contain '${part}' when type one of`, `!self.value.contains('${part}')`),
    ),
    ...['/..', '/.'].map((end) =>
      ofPlainPath(`must not end with '${end}' when type one of`, `!self.value.endsWith('${end}')`),
    ),
    ofPlainPath(
      `must only contain valid characters (matching ${PATH_CHARACTERS}) for types`,
      `self.value.matches(r"${PATH_CHARACTERS}")`,
    ),
  ]),
);

function valueTests(description: string, name: string, maxLength: number): Schema {
  const test = object({
    'name!': about(name, HEADER_NAME),
    type: about('RegularExpression is not modelled.', choice('Exact RegularExpression', 'Exact')),
    'value!': about('The value that it must have.', text(1, maxLength)),
  });
  return about(description, keyedList('name', test, 16));
}

const MATCH = object({
  headers: valueTests(
    'Headers that must all match.',
    'The name of the header; case is ignored.',
    4096,
  ),
  method: about('The method that the request must have.', choice(METHODS)),
  path: about('The path that the request must have.', PATH, { default: ROOT }),
  queryParams: valueTests(
    'Query parameters that must all match.',
    'The name of the parameter.',
    1024,
  ),
});

const DURATION = { ...STRING, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$' };

const TIMEOUTS = checked(
  object({
    backendRequest: about('The limit for one call of a backend.', DURATION),
    request: about('The limit for the whole request.', DURATION),
  }),
  {
    'backendRequest timeout cannot be longer than request timeout':
      "!has(self.request) || !has(self.backendRequest) || duration(self.request) == duration('0s') || duration(self.backendRequest) <= duration(self.request)",
  },
);

/** Returns the rule that a replaced prefix has one prefix to replace. */
function onePrefix(type: string, field: string, inBackends: boolean): readonly [string, string] {
  const replaces = (owner: string): string =>
    `has(${owner}.filters) && ${owner}.filters.exists_one(f, has(f.${field}) && has(f.${field}.path) && f.${field}.path.type == 'ReplacePrefixMatch' && has(f.${field}.path.replacePrefixMatch))`;
  const applies = inBackends
    ? `has(self.backendRefs) && self.backendRefs.exists_one(b, ${replaces('b')})`
    : replaces('self');
  const when = inBackends
    ? `Within backendRefs, ${type === 'URLRewrite' ? 'When' : 'when'}`
    : 'When';
  return [
    `${when} using ${type} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`,
    `!(${applies}) || (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix')`,
  ];
}

const BACKEND = backend({
  filters: about('Filters for the requests that go to this backend.', FILTER_LIST),
  weight: about(
    "Its share of the rule's requests is its weight divided by the sum of all.",
    integer(0, 1_000_000),
    { default: 1 },
  ),
});

const RULE = checked(
  object({
    backendRefs: about(
      'The Services that get the requests. The share of an invalid one gets the status 500.',
      list(BACKEND, 16),
    ),
    filters: about('Changes to requests and responses, in their order.', FILTER_LIST),
    matches: about(
      'Alternatives: one must match, with all its fields. Among all rules the exact path wins, then the longest prefix, a method, the most headers, the most query parameters, the oldest route and the first rule.',
      list(MATCH, 64),
      { default: [{ path: ROOT }] },
    ),
    name: about('A name for the rule.', DOMAIN_NAME),
    timeouts: about(
      'Time limits such as 500ms or 10s, after which the status is 504. 0s is no limit.',
      TIMEOUTS,
    ),
  }),
  {
    'RequestRedirect filter must not be used together with backendRefs':
      '!has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || !self.filters.exists(f, has(f.requestRedirect))',
    ...Object.fromEntries(
      [false, true].flatMap((inBackends) => [
        onePrefix('RequestRedirect', 'requestRedirect', inBackends),
        onePrefix('URLRewrite', 'urlRewrite', inBackends),
      ]),
    ),
  },
);

const MATCH_COUNT = Array.from(
  { length: RULES_MAX },
  (_, i) => `(size(self) > ${i} ? size(self[${i}].matches) : 0)`,
).join(' + ');

export const ROUTE_SPEC = object({
  hostnames: about(
    'The host names for which the route answers. By default all that its listeners take.',
    list(HOSTNAME, 16),
  ),
  parentRefs: about('The Gateways to which the route attaches.', PARENTS),
  rules: checked(
    about('Which requests go where.', list(RULE, RULES_MAX, 1), {
      default: [{ matches: [{ path: ROOT }] }],
    }),
    {
      'While 16 rules and 64 matches per rule are allowed, the total number of matches across all rules in a route must be less than 128': `${MATCH_COUNT} <= 128`,
    },
  ),
});

export const ROUTE_STATUS = about(
  'What the controllers report.',
  object({
    'parents!': about(
      'One entry for each parent that a controller serves.',
      list(
        object({
          'conditions!': conditions('Accepted and ResolvedRefs.', 1),
          'controllerName!': about('The controller that wrote the entry.', CONTROLLER_NAME),
          'parentRef!': about('The parent, as the spec names it.', PARENT),
        }),
        32,
      ),
    ),
  }),
);
