import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { FieldPath, Finding } from '../../../../protocol/problems.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import type { Referrer } from '../writing/references.ts';
import { asEntry, rootOf, scalarAt, type YamlEntry } from '../writing/scanYaml.ts';
import { objectsOf, type ScannedObject, scanObjects } from './scanObjects.ts';

/** What matches are found in. */
export interface MatchSources {
  /** The open file is first. Of two files with the same object, the earlier one counts. */
  readonly files: readonly EditorFile[];
  readonly namespace: string;
  readonly schema: JsonSchema;
  readonly facts: Application | undefined;
  readonly problems: readonly Finding[];
}

/** Files are read up to this many characters in all, and the cluster up to this many objects. */
const CHARACTERS_MAX = 200_000;
const DRAWN_MAX = 300;

const asMap = (pairs: readonly string[]) =>
  Object.fromEntries(pairs.map((pair) => pair.split('=') as [string, string]));

/** Returns the objects of the diagram, with the fields that it knows. */
function drawnIn({ name: namespace, workloads, services, shelf, entrances }: AppNamespace) {
  const object = (key: string, fields: { metadata?: object; spec?: object; data?: object }) => {
    const { kind, name } = parseKey(key);
    return { ...fields, kind, metadata: { ...fields.metadata, name, namespace } };
  };
  return [
    ...workloads.map(({ key, kind, labels }) => {
      const pod: object = { metadata: { labels: asMap(labels) } };
      return object(
        key,
        (templatePath(kind) ?? []).reduceRight((inner, step) => ({ [step]: inner }), pod),
      );
    }),
    ...services.map(({ key, selector, ports, type }) => {
      const clusterIP = type === 'Headless' ? 'None' : '';
      return object(key, { spec: { selector: asMap(selector), ports, clusterIP } });
    }),
    ...shelf.map(({ key, keys }) => object(key, { data: asMap(keys) })),
    ...entrances.map(({ key, routes }) => {
      const paths = routes.map(({ service: name, port }) => ({
        backend: { service: { name, port: Number(port) ? { number: port } : { name: port } } },
      }));
      return object(key, { spec: { rules: [{ http: { paths } }] } });
    }),
  ];
}

/** The objects in the editor's files, and those that only the diagram has. */
export class Manifests {
  readonly sources: MatchSources;
  /** Each object once. */
  readonly roots: readonly YamlEntry[];
  /** All objects of the open file. */
  readonly open: readonly ScannedObject[];
  readonly #byKey = new Map<string, YamlEntry>();
  readonly #byRoot = new Map<YamlEntry, ScannedObject>();

  constructor(sources: MatchSources) {
    this.sources = sources;
    let room = CHARACTERS_MAX;
    const written = sources.files.map((file) => {
      if (file.text.length > room) return [];
      room -= file.text.length;
      return scanObjects(file, sources.namespace);
    });
    const drawn = (sources.facts?.namespaces ?? [])
      .flatMap(drawnIn)
      .slice(0, DRAWN_MAX)
      .flatMap((data) => objectsOf(asEntry(data), ''));
    for (const objects of [...written, drawn]) {
      // Within a file the later object counts, as in an Apply.
      for (const { key, root } of objects.filter((one) => !this.#byKey.has(one.key)))
        this.#byKey.set(key, root);
      for (const object of objects) this.#byRoot.set(object.root, object);
    }
    this.open = written[0] ?? [];
    this.roots = [...this.#byKey.values()];
  }

  get(key: string): YamlEntry | undefined {
    return this.#byKey.get(key);
  }

  objectOf(entry: YamlEntry): ScannedObject {
    return this.#byRoot.get(rootOf(entry))!;
  }

  namespaceOf(entry: YamlEntry): string {
    return parseKey(this.objectOf(entry).key).namespace;
  }

  /** Returns the point of view of a field in `map`. */
  referrer(map: YamlEntry): Referrer {
    const find: Referrer['find'] = (kinds, namespace = this.namespaceOf(map)) =>
      Promise.resolve(
        this.roots
          .filter((root) => kinds.includes(scalarAt(root, 'kind')))
          .filter((root) => namespace === '' || this.namespaceOf(root) === namespace),
      );
    return { root: rootOf(map), map, find, guesses: false, namespace: this.sources.namespace };
  }

  /** Returns the problem with a field of an entry's object, or with a field around it. */
  problemAt(entry: YamlEntry, path: FieldPath): Finding | undefined {
    const { key } = this.objectOf(entry);
    return this.sources.problems
      .filter(({ object, field }) => object === key && field.length > 0)
      .filter(({ field }) => field.every((step, i) => step === path[i]))
      .toSorted((a, b) => b.field.length - a.field.length)[0];
  }

  /** Returns the ports on which the Pods of a workload are known to listen. */
  socketsOf(root: YamlEntry): readonly string[] {
    const { key } = this.objectOf(root);
    const workloads = this.sources.facts?.namespaces.flatMap((one) => one.workloads);
    const pods = workloads?.find((one) => one.key === key)?.pods ?? [];
    return [...new Set(pods.flatMap(({ sockets }) => sockets.map(({ port }) => String(port))))];
  }
}
