import type { Surroundings } from '../../clients/compose/Conversion.ts';
import { convertCompose } from '../../clients/compose/convertCompose.ts';
import { readManifest } from '../../engine/kubectl/manifest/readManifest.ts';
import { listAt, maybeMap } from '../../clients/kubectl/print/read.ts';
import { plainText } from '../../protocol/markup.ts';

/** Files by their paths, or variables by their names. */
type Files = Readonly<Record<string, string>>;

/** Converts a Compose file and reads the manifests back. A mistake is thrown with its line. */
export function converted(text: string, files: Files = {}, around: Partial<Surroundings> = {}) {
  const result = convertCompose(text, { read: (path) => files[path], ...around });
  if ('mistake' in result)
    throw new Error(`${result.mistake.line}: ${plainText(result.mistake.says.en)}`);
  const values = readManifest(result.manifests).map((document) => document.value);
  const byKey = Object.fromEntries(
    result.objects.map(({ kind, name }, index) => [`${kind}/${name}`, values[index]]),
  );
  const pod = (name = 'a') => maybeMap(byKey[`Deployment/${name}`], 'spec.template.spec')!;
  const container = (name = 'a') => listAt(pod(name), 'containers')[0]!;
  return {
    ...result,
    byKey,
    pod,
    container,
    env: (name = 'a') =>
      Object.fromEntries(
        listAt(container(name), 'env').map((entry) => [String(entry['name']), entry['value']]),
      ),
    /** The line and the bold beginning of each note. */
    said: result.notes.map(({ line, says }) => `${line} ${plainText(says.en.split('**')[1]!)}`),
    /** Each note in full, with its tone. */
    told: result.notes.map(({ tone, says }) => `${tone}: ${plainText(says.en)}`),
  };
}

/** Returns a file with one service `a`, whose fields begin in line 4. */
export function withFields(...fields: string[]): string {
  return [
    'services:',
    '  a:',
    '    image: example/a:1',
    ...fields.map((field) => `    ${field}`),
  ].join('\n');
}
