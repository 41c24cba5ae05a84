// Prints src/clients/cli/serve/protobuf/messages.txt from the sources of Kubernetes:
//   node src/tooling/build/reference/protobufTable.mjs SWAGGER_JSON GENERATED_PROTO...
// Field numbers and types come from the .proto files, JSON names from api/openapi-spec/swagger.json.
import { readFileSync } from 'node:fs';

const [swagger, ...files] = process.argv.slice(2);
const FIELD = /^ +(?:(optional|repeated) (\S+)|map<string, (\S+)>) (\w+) = (\d+);/gm;

/** `core.v1.Pod` of `.k8s.io.api.core.v1.Pod`. */
const short = (name) => name.split('.').slice(-3).join('.');
const letters = (name) => name.replace(/\W/g, '').toLowerCase();

const definitions = new Map(
  Object.entries(JSON.parse(readFileSync(swagger, 'utf8')).definitions).map(([name, d]) => [
    short(name),
    d,
  ]),
);

const messages = new Map();
for (const file of files) {
  const text = readFileSync(file, 'utf8');
  const pkg = /^package (\S+);/m.exec(text)[1];
  for (const [, own, body] of text.matchAll(/^message (\w+) \{\n([^]*?)^\}/gm)) {
    const message = short(`${pkg}.${own}`);
    const properties = definitions.get(message)?.properties;
    const fields = [...body.matchAll(FIELD)].map(([, label, single, mapped, name, number]) => {
      const given = single ?? mapped;
      const type = /^[a-z]/.test(given) ? given : short(`${pkg}.${given}`);
      const json = properties && Object.keys(properties).find((p) => letters(p) === letters(name));
      return { number, name, json, type, prefix: mapped ? '{}' : label === 'repeated' ? '[]' : '' };
    });
    messages.set(message, fields);
  }
}

/** Returns the JSON name of a field; '' for a struct that Go embeds. */
function jsonName(message, field) {
  const properties = definitions.get(message)?.properties;
  if (field.json) return field.json;
  if (field.name === 'localObjectReference' || field.name === 'rule') return '';
  if (!properties) return field.name;
  const inner = messages.get(field.type) ?? [];
  if (field.prefix === '' && inner.some((f) => f.name in properties)) return '';
  const free = Object.keys(properties).filter(
    (p) => !messages.get(message).some((f) => f.json === p),
  );
  const rest = free.filter((p) => p !== 'kind' && p !== 'apiVersion');
  if (rest.length !== 1) throw new Error(`no JSON name for ${message}.${field.name}`);
  return rest[0];
}

const wanted = new Set(
  [...definitions]
    .filter(([name, d]) => d['x-kubernetes-group-version-kind'] && !name.endsWith('List'))
    .map(([name]) => name),
);
for (const name of wanted) for (const field of messages.get(name) ?? []) wanted.add(field.type);

for (const name of [...messages.keys()]
  .filter((n) => wanted.has(n))
  .sort((a, b) => (a < b ? -1 : 1))) {
  const fields = messages
    .get(name)
    .map((f) => `${f.number}:${jsonName(name, f)}:${f.prefix}${f.type}`);
  process.stdout.write(`${[name, ...fields].join(' ')}\n`);
}
