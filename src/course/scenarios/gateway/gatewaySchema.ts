import { GATEWAY_GROUP } from '../../../engine/api/gateway/fields.ts';
import type { Schema } from './schemaParts.ts';
import {
  about,
  checked,
  choice,
  conditions,
  DOMAIN,
  DOMAIN_NAME,
  DOMAIN_PATH,
  GROUP,
  HOSTNAME,
  integer,
  keyedList,
  KIND,
  list,
  mapOf,
  NAMESPACE,
  object,
  pendingStatus,
  PORT,
  REFERENCE,
  referenceTo,
  SELECTOR,
  text,
  WILDCARD_DOMAIN,
} from './schemaParts.ts';

const ADDRESS_TYPE = about(
  'IPAddress, Hostname, or a type that the controller defines.',
  text(1, 253, `^Hostname|IPAddress|NamedAddress|${DOMAIN_PATH}`),
  { default: 'IPAddress' },
);

function address(value: Readonly<Record<string, Schema>>, hostnameMessage: string): Schema {
  const ip = { anyOf: [{ format: 'ipv4' }, { format: 'ipv6' }] };
  const oneOf = [
    { properties: { type: { enum: ['IPAddress'] }, value: ip } },
    { properties: { type: { not: { enum: ['IPAddress'] } } } },
  ];
  return checked(
    { ...object({ type: ADDRESS_TYPE, ...value }), oneOf },
    {
      [`Hostname value must ${hostnameMessage} valid characters (matching ${WILDCARD_DOMAIN})`]: `self.type != 'Hostname' || !has(self.value) || self.value.matches(r'${WILDCARD_DOMAIN}')`,
    },
  );
}

function uniqueAddresses(type: string): Readonly<Record<string, string>> {
  const twins = `self.exists_one(b, b.type == a.type && has(b.value) && b.value == a.value)`;
  return {
    [`${type} values must be unique`]: `self.all(a, a.type != '${type}' || !has(a.value) || ${twins})`,
  };
}

function metadataMap(noun: 'Label' | 'Annotation', values: Schema, max: number): Schema {
  const key = `^(${DOMAIN}/)?([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]$`;
  return checked(about(`${noun}s for them.`, mapOf(values, max)), {
    [`${noun} keys must be in the form of an optional DNS subdomain prefix followed by a required name segment of up to 63 characters.`]: `self.all(k, k.matches(r'${key}'))`,
    [`If specified, the ${noun.toLowerCase()} key's prefix must be a DNS subdomain not longer than 253 characters in total.`]: `self.all(k, size(k.split('/')[0]) < 253)`,
  });
}

const ROUTE_KINDS = list(object({ group: { ...GROUP, default: GATEWAY_GROUP }, 'kind!': KIND }), 8);

const LISTENER_TLS = checked(
  object({
    certificateRefs: about(
      'Secrets of the type kubernetes.io/tls with the certificate and its key.',
      list(object(referenceTo('Secret')), 64),
    ),
    mode: about(
      'Terminate decrypts at the Gateway. Passthrough leaves that to the backend.',
      choice('Terminate Passthrough', 'Terminate'),
    ),
    options: about('Settings that the controller defines.', mapOf(text(0, 4096), 16)),
  }),
  {
    'certificateRefs or options must be specified when mode is Terminate':
      "self.mode != 'Terminate' || self.certificateRefs.size() > 0 || self.options.size() > 0",
  },
);

const LISTENER = object({
  allowedRoutes: about(
    'Which routes may attach. By default those of the same namespace.',
    object({
      kinds: about('The kinds of route. By default those that fit the protocol.', ROUTE_KINDS),
      namespaces: about(
        'The namespaces of the routes.',
        object({
          from: about("Same is the Gateway's own namespace.", choice('All Selector Same', 'Same')),
          selector: SELECTOR,
        }),
        { default: { from: 'Same' } },
      ),
    }),
    { default: { namespaces: { from: 'Same' } } },
  ),
  hostname: about(
    'The host name that it takes; all when absent. `*.example.com` stands for one or more labels. Of the listeners on a port, the most specific one gets a request.',
    HOSTNAME,
  ),
  'name!': about('A route names it as sectionName.', DOMAIN_NAME),
  'port!': about('The port to which clients connect.', PORT),
  'protocol!': about(
    'HTTP or HTTPS. TLS, TCP and UDP are for other kinds of route.',
    text(1, 255, `^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$|${DOMAIN}\\/[A-Za-z0-9]+$`),
  ),
  tls: about('The certificates of an HTTPS listener.', LISTENER_TLS),
});

const LISTENERS = checked(keyedList('name', LISTENER, 64, 1), {
  "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']":
    "!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])",
  'tls mode must be Terminate for protocol HTTPS':
    "!self.exists(l, l.protocol == 'HTTPS' && has(l.tls) && l.tls.mode != 'Terminate')",
  'tls mode must be set for protocol TLS': "!self.exists(l, l.protocol == 'TLS' && !has(l.tls))",
  "hostname must not be specified for protocols ['TCP', 'UDP']":
    "!self.exists(l, has(l.hostname) && l.protocol in ['TCP', 'UDP'])",
  'Listener name must be unique within the Gateway':
    'self.all(a, self.exists_one(b, b.name == a.name))',
  'Combination of port, protocol and hostname must be unique for each listener':
    'self.all(a, self.exists_one(b, b.port == a.port && b.protocol == a.protocol && has(b.hostname) == has(a.hostname) && (!has(a.hostname) || b.hostname == a.hostname)))',
});

const CLIENT_CHECK = object({
  validation: about(
    "How clients' certificates are verified.",
    object({
      'caCertificateRefs!': about(
        'The objects that hold the trusted authorities.',
        list(object({ ...REFERENCE, namespace: NAMESPACE }), 16, 1),
      ),
      mode: about(
        'Whether a client without a valid certificate is refused.',
        choice('AllowValidOnly AllowInsecureFallback', 'AllowValidOnly'),
      ),
    }),
  ),
});

const GATEWAY_TLS = object({
  backend: about(
    'TLS towards the backends.',
    object({
      clientCertificateRef: about(
        'The certificate that the Gateway presents.',
        object(referenceTo('Secret')),
      ),
    }),
  ),
  frontend: about(
    'TLS towards the clients.',
    object({
      'default!': about('For all HTTPS ports.', CLIENT_CHECK),
      perPort: checked(
        about(
          'Replaces the default for single ports.',
          keyedList(
            'port',
            object({
              'port!': about('The port.', PORT),
              'tls!': about('Its settings.', CLIENT_CHECK),
            }),
            64,
          ),
        ),
        {
          'Port for TLS configuration must be unique within the Gateway':
            'self.all(a, self.exists_one(b, b.port == a.port))',
        },
      ),
    }),
  ),
});

export const GATEWAY_SPEC = object({
  addresses: checked(
    about(
      'The addresses that the Gateway asks for. Without any, it is assigned one.',
      list(address({ value: about('The address.', text(0, 253)) }, 'be empty or contain only'), 16),
    ),
    { ...uniqueAddresses('IPAddress'), ...uniqueAddresses('Hostname') },
  ),
  allowedListeners: about(
    'Which ListenerSets may add listeners. Not modelled.',
    object({
      namespaces: about(
        'The namespaces of the ListenerSets.',
        object({
          from: about('None allows no ListenerSet.', choice('All Selector Same None', 'None')),
          selector: SELECTOR,
        }),
        { default: { from: 'None' } },
      ),
    }),
  ),
  'gatewayClassName!': about(
    'The GatewayClass whose controller serves this Gateway. The add-on installs the class kubarium.',
    text(1, 253),
  ),
  infrastructure: about(
    'Settings for the objects that the controller creates for this Gateway.',
    object({
      annotations: metadataMap('Annotation', text(0, 4096), 16),
      labels: metadataMap('Label', text(0, 63, '^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$'), 8),
      parametersRef: about(
        'An object with settings that the controller defines.',
        object(REFERENCE),
      ),
    }),
  ),
  'listeners!': about('The ports, protocols and host names that it accepts.', LISTENERS),
  tls: about('Client certificates, in both directions. Not modelled.', GATEWAY_TLS),
});

export const GATEWAY_STATUS = pendingStatus(['Accepted', 'Programmed'], {
  addresses: about(
    'The addresses at which clients reach the Gateway.',
    list(address({ 'value!': about('The address.', text(1, 253)) }, 'only contain'), 16),
  ),
  attachedListenerSets: about('The number of attached ListenerSets.', integer()),
  listeners: about(
    'The state of each listener.',
    keyedList(
      'name',
      object({
        'attachedRoutes!': about('The number of accepted routes on it.', integer()),
        'conditions!': conditions('Accepted, Programmed, ResolvedRefs and Conflicted.'),
        'name!': about('The name of the listener.', DOMAIN_NAME),
        supportedKinds: about('The kinds of route that can attach to it.', ROUTE_KINDS),
      }),
      64,
    ),
  ),
});
