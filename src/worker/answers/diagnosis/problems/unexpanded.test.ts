import { describeRule } from '../../../../tooling/testing/diagnosis/describeRule.ts';
import { object, real, service } from '../../../../tooling/testing/diagnosis/objects.ts';
import type { Shape } from '../../../../tooling/testing/diagnosis/workloads.ts';
import { CONTAINER, workload } from '../../../../tooling/testing/diagnosis/workloads.ts';

const having = (env: Readonly<Record<string, string | object>>, shape: Shape = {}) =>
  workload({
    ...shape,
    container: {
      env: Object.entries(env).map(([name, value]) =>
        typeof value === 'string' ? { name, value } : { name, valueFrom: value },
      ),
      ...shape.container,
    },
  });
const URL = { URL: 'http://$(API)/items' };
const BY_LINK = { URL: 'http://$(API_SERVICE_HOST)/items' };
const from = (source: object): Shape => ({ container: { envFrom: [source] } });
const USUAL = {
  object: 'Deployment/web',
  field: `${CONTAINER}.env[0].value`,
  pods: 'web-0',
  breaks: ['calls Deployment/web', 'references Deployment/web'],
};
const NO_LINK =
  'URL keeps $(API_SERVICE_HOST) as text: no Service sets API_SERVICE_HOST. It must be in the same namespace and have a cluster IP, and enableServiceLinks must be on.';

describeRule('name-not-resolved', {
  usual: { ...USUAL, says: 'URL keeps $(API) as text: env and envFrom do not define API.' },
  reports: {
    'a reference to no variable': [having(URL)],
    'a reference to a variable in other letters': [
      having({ URL: 'http://$(api)', API: 'example.com' }),
      {
        says: 'URL keeps $(api) as text: env and envFrom do not define api, only API.',
        fix: 'Use API: set "http://$(API)"',
      },
    ],
    'a reference to a later variable, on which another depends': [
      having({ ...URL, API: 'example.com', COPY: '$(URL)' }),
      {
        says: 'URL keeps $(API) as text: API is defined later, and a value can use only the variables above it.',
      },
    ],
    'an escaped reference': [
      having({ URL: 'http://$$(API)' }),
      { says: 'URL keeps $(API) as text: $$ prevents the expansion. Write only one $.' },
    ],
    'a reference to an optional key that is missing': [
      having({ API: { configMapKeyRef: { name: 'a', key: 'b', optional: true } }, ...URL }),
      {
        field: `${CONTAINER}.env[1].value`,
        says: 'URL keeps $(API) as text: API is not set, because its optional key does not exist.',
      },
    ],
    'a reference in a Secret, without its text': [
      [
        having({}, from({ secretRef: { name: 'urls' } })),
        object('Secret', 'urls', { data: { URL: btoa(URL.URL) } }),
      ],
      {
        object: 'Secret/urls',
        field: 'data.URL',
        at: 'Deployment/web',
        says: 'URL keeps $(…) as text: Kubernetes does not expand references in a Secret. Write this value under env.',
      },
    ],
    'the variable of a headless Service': [
      [having(BY_LINK), service('api', [{}], { clusterIP: 'None' })],
      { says: NO_LINK },
    ],
    'the variable of a Service without links': [
      [having(BY_LINK, { spec: { enableServiceLinks: false } }), service('api')],
      { says: NO_LINK },
    ],
    'the variable of a Service that came after the container': [
      [having(BY_LINK), service('api'), { environment: BY_LINK }],
      {
        says: 'URL keeps $(API_SERVICE_HOST) as text: the container started before the Service api existed.',
        fix: 'Restart web: restart Deployment/web',
      },
    ],
    'the URL of a Service as a port': [
      [having({ URL: 'http://api:$(API_PORT)/', API_PORT: '80' }), service('api')],
      {
        says: 'URL has a URL in place of its port: the Service api sets API_PORT to tcp://…. Define your own API_PORT before you use it.',
      },
    ],
  },
  ignores: {
    'a reference to an earlier variable': having({ API: 'example.com', ...URL }),
    'a reference to a field': having({ API: { fieldRef: { fieldPath: 'status.hostIP' } }, ...URL }),
    'the variable of a Service': [having(BY_LINK), service('api')],
    'a reference that was expanded at the start': [
      having(BY_LINK),
      { environment: { URL: 'http://10.96.0.9/items' } },
    ],
    'a reference that Spring resolves': having({ URL: 'http://${API}/', API: 'example.com' }),
    'a reference into a missing ConfigMap': having(URL, from({ configMapRef: { name: 'urls' } })),
    'a reference into a Secret that may not be read': [
      having(URL, from({ secretRef: { name: 'urls', optional: true } })),
      real('Secret'),
    ],
    'a reference to a Secret whose values are hidden': [
      having({}, { container: { envFrom: [{ secretRef: { name: 'urls' } }], args: [URL.URL] } }),
      object('Secret', 'urls', { data: { API: '' } }),
    ],
    'a reference in a workload without replicas': having(URL, { pods: [] }),
  },
});

describeRule('login-fails', {
  usual: {
    ...USUAL,
    says: 'DB_PASSWORD keeps $(PGPW) as text: env and envFrom do not define PGPW.',
  },
  reports: {
    'a password that is a reference': [having({ DB_PASSWORD: '$(PGPW)' })],
    'such a password in an argument': [
      having({}, { container: { args: ['--requirepass', '$(PGPW)'] } }),
      {
        field: `${CONTAINER}.args`,
        says: 'args keeps $(PGPW) as text: env and envFrom do not define PGPW.',
      },
    ],
  },
  ignores: { 'a reference in a greeting': having({ GREETING: 'Hello $(NAME)' }) },
});
