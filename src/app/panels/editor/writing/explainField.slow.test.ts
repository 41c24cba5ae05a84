import builtIn from 'virtual:kubernetes-schema';
import { expect, it } from 'vitest';
import { parseAllDocuments, visit } from 'yaml';
import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { explainField, suggestionNote, type Hints } from './explainField.ts';
import { withGatewayFields } from './gatewaySchema.ts';
import en from './hints.en.json';
import ko from './hints.ko.json';
import { entriesBelow, ITEM, scanDocuments, type YamlEntry } from './scanYaml.ts';
import { schemaField } from './schemaField.ts';
import { skeletonNames } from './skeletonNames.ts';
import { skeletons } from './skeletons.ts';

const schema = withGatewayFields(builtIn as JsonSchema);

const FILES = import.meta.glob<string>('../../../../course/scenarios/**/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Returns a manifest, or those that a lesson, lecture or experiment contains. */
function manifestsIn(text: string): readonly string[] {
  if (/^apiVersion:/m.test(text)) return [text];
  const found: string[] = [];
  for (const document of parseAllDocuments(text))
    visit(document, { Scalar: (_, { value }) => void found.push(String(value)) });
  return found.filter((value) => /^apiVersion:/m.test(value) && !value.includes('{{'));
}

function explain(text: string, word: string, hints: Hints = en): string | undefined {
  const lines = text.split('\n');
  const line = lines.findLastIndex((each) => each.includes(word));
  return explainField(lines, { line, column: lines[line]!.lastIndexOf(word) }, schema, hints);
}

function entryData({ children, value }: YamlEntry): unknown {
  if (children.length === 0) return value;
  if (children[0]!.key === ITEM) return children.map(entryData);
  return Object.fromEntries(children.map((child) => [child.key, entryData(child)]));
}

it('has a sentence in both languages for every field of the course, the templates and the skeletons', () => {
  const [seen, missing] = [new Set<string>(), new Set<string>()];
  for (const text of [
    ...Object.values(FILES).flatMap(manifestsIn),
    ...skeletons(skeletonNames([])).values(),
  ]) {
    const lines = text.split('\n');
    for (const entry of scanDocuments(lines).flatMap((root) => entriesBelow(root))) {
      const name = schemaField(schema, entry)?.names[0];
      if (!name || entry.key === ITEM || seen.has(name)) continue;
      seen.add(name);
      for (const hints of [en, ko]) {
        const sentence = explainField(lines, entry, schema, hints);
        if (!Object.values(hints).some((own) => sentence?.startsWith(own))) missing.add(name);
      }
    }
  }
  expect(seen.size).toBeGreaterThan(250);
  expect([...missing]).toEqual([]);
});

it('finds in the templates the structure that a parser finds', () => {
  const shape = (data: unknown): string =>
    JSON.stringify(data, (_, value: unknown) =>
      value && typeof value === 'object' && Object.keys(value).length > 0 ? value : 0,
    );
  for (const [path, text] of Object.entries(FILES).filter(([name]) => name.includes('/templates/')))
    expect(shape(scanDocuments(text.split('\n')).map(entryData)), path).toBe(
      shape(parseAllDocuments(text).map((document): unknown => document.toJS())),
    );
});

it.each([
  ['kind: Service\nspec:\n  selector:', 'selector', 'ServiceSpec.selector'],
  [
    'kind: Service\n---\nkind: Deployment\nspec:\n  selector:',
    'selector',
    'DeploymentSpec.selector',
  ],
  ['kind: Service\nspec: { selector: { name: a } }', 'name', 'ServiceSpec.selector'],
  ['kind: Pod\nspec:\n  containers: [{ name: a, env: [{ name: B }] }]', 'name', 'EnvVar.name'],
  ['kind: Backup\nmetadata:\n  name: a', 'name', 'ObjectMeta.name'],
] as const)('explains by the path in %j', (text, word, key) => {
  expect(explain(text, word, ko)).toBe(ko[key]);
});

it('puts our sentence beside a suggestion as plain text, and never the English of the API', () => {
  const [root] = scanDocuments([
    'kind: Pod',
    'spec: { containers: [{ image: a, stdinOnce: true }] }',
  ]);
  const field = (name: string) =>
    schemaField(
      schema,
      entriesBelow(root!).find(({ key }) => key === name)!,
    );
  expect(suggestionNote('required', field('image'), en)).toBe(
    'required · Container image, as name:tag.',
  );
  expect(suggestionNote('optional', field('stdinOnce'), ko)).toBe('');
});

it("falls back on the API's description, and is silent on what is no field", () => {
  expect(explain('kind: Pod\nspec:\n  hostPID: true', 'hostPID')).toContain('pid namespace');
  expect(explain('kind: Pod\nspec:\n  image: a', 'image')).toBeUndefined();
  expect(explain('kind: Pod\nconstructor: a', 'constructor')).toBeUndefined();
  expect(explain('kind: ConfigMap\ndata:\n  a: |\n    spec: b', 'spec')).toBeUndefined();
});
