import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, it } from 'vitest';
import { TestServer } from '../../../../tooling/testing/TestServer.ts';

const CORE = '/api/v1/namespaces/default';
const POST = { method: 'POST' };

let server: TestServer;

beforeAll(async () => {
  server = await TestServer.start();
  return () => server.stop();
}, 120_000);

it('publishes built-in and custom kinds in OpenAPI', async () => {
  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const before = await server.send('/openapi/v2');
  expect(before.json).toHaveProperty(
    [
      'definitions',
      'io.k8s.api.core.v1.PodSpec',
      'properties',
      'containers',
      'x-kubernetes-patch-merge-key',
    ],
    'name',
  );
  const cached = { headers: { 'if-none-match': before.headers.etag } };
  expect((await server.send('/openapi/v2', cached)).code).toBe(304);
  const version =
    '{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, nullable: true}}}}}';
  await server.post(
    path,
    `{metadata: {name: things.example.com}, spec: {group: example.com, scope: Cluster, names: {plural: things, kind: Thing}, versions: [${version}]}}`,
  );
  await server.until(path, /"Established","status":"True"/);
  const size = ['com.example.v1.Thing', 'properties', 'size'];
  expect((await server.send('/openapi/v2', cached)).json).toHaveProperty(
    ['definitions', ...size],
    {},
  );
  expect((await server.send('/openapi/v3')).json).toHaveProperty(['paths', 'apis/example.com/v1']);
  expect((await server.send('/openapi/v3/apis/example.com/v1')).json).toHaveProperty(
    ['components', 'schemas', ...size],
    { type: 'integer', nullable: true },
  );
});

it('reads a protobuf body, and refuses a cut one', async () => {
  const field = (n: number, ...parts: string[]): string =>
    String.fromCharCode(n * 8 + 2, parts.join('').length) + parts.join('');
  const port = field(1, '\x18\x50', field(4, '\x08\x01', field(3, 'http')));
  const service = field(
    2,
    field(1, field(1, 'binary'), field(8)),
    field(2, port, field(2, field(1, 'app'), field(2, 'web'))),
  );
  const body = `k8s\0${field(1, field(1, 'v1'), field(2, 'Service'))}${service}`;
  const options = { ...POST, headers: { 'content-type': 'application/vnd.kubernetes.protobuf' } };
  expect((await server.send(`${CORE}/services`, options, body)).json).toMatchObject({
    spec: { ports: [{ port: 80, targetPort: 'http' }], selector: { app: 'web' } },
  });
  expect((await server.send(`${CORE}/services`, options, body.slice(0, -3))).code).toBe(400);
});

it('compresses large responses, and counts requests', async () => {
  await server.post(
    `${CORE}/secrets`,
    `{metadata: {name: large}, stringData: {a: ${'x'.repeat(200_000)}}}`,
  );
  const { bytes } = await server.send(`${CORE}/secrets`, {
    headers: { 'accept-encoding': 'gzip' },
  });
  expect(JSON.parse(gunzipSync(bytes).toString())).toHaveProperty('items.0.metadata.name', 'large');
  expect(String((await server.send('/metrics')).bytes)).toContain(
    'apiserver_request_total{code="200",group="",resource="secrets",verb="LIST"} 1\n',
  );
});
