import type { Schema } from './schemaParts.ts';
import {
  about,
  checked,
  choice,
  DOMAIN_NAME,
  integer,
  keyedList,
  list,
  object,
  PORT,
  REFERENCE,
  referenceTo,
  setOf,
  STRING,
  text,
} from './schemaParts.ts';

export const METHODS = 'GET HEAD POST PUT DELETE CONNECT OPTIONS TRACE PATCH';
export const HEADER_NAME = text(1, 256, "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$");

/** Returns the schema of a reference to a backend, with further fields. */
export function backend(more: Readonly<Record<string, Schema>>): Schema {
  const port = about("The Service's port, not that of its Pods.", PORT);
  return checked(object({ ...referenceTo('Service'), port, ...more }), {
    'Must have port for Service reference':
      "self.group != '' || self.kind != 'Service' || has(self.port)",
  });
}

const HEADERS = keyedList(
  'name',
  object({
    'name!': about('The name of the header; case is ignored.', HEADER_NAME),
    'value!': about('Its value.', text(1, 4096)),
  }),
  16,
);

const HEADER_CHANGES = object({
  add: about('Appends values to those that a header has.', HEADERS),
  remove: about('Removes the headers with these names.', setOf(STRING, 16)),
  set: about('Replaces the values that a header has.', HEADERS),
});

const lowerFirst = (word: string): string => word[0]!.toLowerCase() + word.slice(1);

const PATH_CHANGE = checked(
  object({
    replaceFullPath: about('The new path.', text(0, 1024)),
    replacePrefixMatch: about('Replaces the prefix that the rule has matched.', text(0, 1024)),
    'type!': about(
      'Which of the two fields is used.',
      choice('ReplaceFullPath ReplacePrefixMatch'),
    ),
  }),
  Object.fromEntries(
    ['ReplaceFullPath', 'ReplacePrefixMatch'].flatMap((type) => {
      const field = lowerFirst(type);
      return [
        [
          `${field} must be specified when type is set to '${type}'`,
          `self.type != '${type}' || has(self.${field})`,
        ],
        [
          `type must be '${type}' when ${field} is set`,
          `self.type == '${type}' || !has(self.${field})`,
        ],
      ];
    }),
  ),
);

function corsList(description: string, items: Schema, max: number, message: string): Schema {
  return checked(about(description, setOf(items, max)), {
    [message]: "size(self) <= 1 || !('*' in self)",
  });
}

const ORIGIN =
  '(^\\*$)|(^(http(s)?):\\/\\/(((\\*\\.)?([a-zA-Z0-9\\-]+\\.)*[a-zA-Z0-9-]+|\\*)(:([0-9]{1,5}))?)$)';

const CORS = object({
  allowCredentials: about('Allows cookies and other credentials.', { type: 'boolean' }),
  allowHeaders: corsList(
    'The allowed request headers.',
    HEADER_NAME,
    64,
    "AllowHeaders cannot contain '*' alongside other methods",
  ),
  allowMethods: corsList(
    'The allowed methods.',
    choice(`${METHODS} *`),
    9,
    "AllowMethods cannot contain '*' alongside other methods",
  ),
  allowOrigins: corsList(
    'The allowed origins.',
    text(1, 253, ORIGIN),
    64,
    "AllowOrigins cannot contain '*' alongside other origins",
  ),
  exposeHeaders: about('The response headers that scripts may read.', setOf(HEADER_NAME, 64)),
  maxAge: about('Seconds for which a browser keeps the answer.', integer(1), { default: 5 }),
});

const MIRROR = checked(
  object({
    'backendRef!': about('The backend that gets the copies.', backend({})),
    fraction: checked(
      about(
        'The share of the requests that is copied.',
        object({
          denominator: about('The whole.', integer(1), { default: 100 }),
          'numerator!': about('The part.', integer(0)),
        }),
      ),
      {
        'numerator must be less than or equal to denominator': 'self.denominator >= self.numerator',
      },
    ),
    percent: about('The same share in percent.', integer(0, 100)),
  }),
  {
    'Only one of percent or fraction may be specified in HTTPRequestMirrorFilter':
      '!has(self.percent) || !has(self.fraction)',
  },
);

const REDIRECT = object({
  hostname: about("The host of the new address. By default the request's.", DOMAIN_NAME),
  path: about("Its path. By default the request's.", PATH_CHANGE),
  port: about("Its port. By default that of `scheme`, or else the listener's.", PORT),
  scheme: about("Its scheme. By default the request's.", choice('http https')),
  statusCode: about(
    'The status of the response.',
    { type: 'integer' },
    { enum: [301, 302, 303, 307, 308], default: 302 },
  ),
});

const REWRITE = object({
  hostname: about('Replaces the header Host.', DOMAIN_NAME),
  path: about('Replaces the path or its prefix.', PATH_CHANGE),
});

/** Each type of filter with its field. */
const FILTERS: readonly (readonly [type: string, field: string, schema: Schema])[] = [
  ['CORS', 'cors', about('Answers cross-origin requests. Not modelled.', CORS)],
  [
    'RequestHeaderModifier',
    'requestHeaderModifier',
    about('Changes headers before the request is forwarded.', HEADER_CHANGES),
  ],
  [
    'ResponseHeaderModifier',
    'responseHeaderModifier',
    about('Changes headers of the response.', HEADER_CHANGES),
  ],
  [
    'RequestMirror',
    'requestMirror',
    about('Copies requests to another backend. Not modelled.', MIRROR),
  ],
  [
    'RequestRedirect',
    'requestRedirect',
    about('Answers with a redirect; no backend is called.', REDIRECT),
  ],
  ['URLRewrite', 'urlRewrite', about('Changes the host or path that the backend sees.', REWRITE)],
  [
    'ExtensionRef',
    'extensionRef',
    about('A filter that a controller defines. Not modelled.', object(REFERENCE)),
  ],
];

const FILTER = checked(
  object({
    ...Object.fromEntries(FILTERS.map(([, field, schema]) => [field, schema])),
    'type!': about(
      'The type of the filter. The field of the same name holds its settings.',
      choice(
        'RequestHeaderModifier ResponseHeaderModifier RequestMirror RequestRedirect URLRewrite ExtensionRef CORS',
      ),
    ),
  }),
  Object.fromEntries(
    FILTERS.flatMap(([type, field]) => [
      [
        `filter.${field} must be nil if the filter.type is not ${type}`,
        `self.type == '${type}' || !has(self.${field})`,
      ],
      [
        `filter.${field} must be specified for ${type} filter.type`,
        `self.type != '${type}' || has(self.${field})`,
      ],
    ]),
  ),
);

export const FILTER_LIST = checked(list(FILTER, 16), {
  'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both':
    "self.all(f, f.type != 'RequestRedirect') || self.all(f, f.type != 'URLRewrite')",
  ...Object.fromEntries(
    FILTERS.filter(([type]) => type !== 'RequestMirror' && type !== 'ExtensionRef').map(
      ([type]) => [
        `${type} filter cannot be repeated`,
        `size(self.filter(f, f.type == '${type}')) < 2`,
      ],
    ),
  ),
});
