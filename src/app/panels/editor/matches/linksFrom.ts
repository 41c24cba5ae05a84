import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import {
  LABEL_REFERENCES,
  REFERENCES,
  referredText,
  selectedPods,
  templates,
} from '../writing/references.ts';
import {
  asEntry,
  entryAt,
  entryPath,
  rootOf,
  scalarAt,
  type YamlEntry,
} from '../writing/scanYaml.ts';
import { fieldBelow, rowFor, schemaField } from '../writing/schemaField.ts';
import { selectsLabels } from '../writing/selectsLabels.ts';
import type { Link } from './Link.ts';
import type { Manifests } from './Manifests.ts';

/** The fields whose number a process must listen on. */
const POD_PORT = /^(?:ServicePort\.targetPort|(?:\w+Action|NetworkPolicyPort)\.port)$/;

const sole = <Item>(list: readonly Item[]): readonly Item[] => (list.length === 1 ? list : []);

/** Returns the values that a problem's repair would write. */
function repairedValues(problem: Finding | undefined): readonly YamlEntry[] {
  if (problem?.remedy.do !== 'edit') return [];
  return problem.remedy.edits
    .flatMap((edit) => (edit.op === 'set' ? asEntry(edit.value) : []))
    .flatMap((entry) => (entry.children.length > 0 ? entry.children : entry));
}

/** Returns the selector that has an entry as a pair or as the key of an expression, and the labels within its reach. */
async function selectorAround(all: Manifests, entry: YamlEntry) {
  const { schema } = all.sources;
  const map = entry.parent!;
  const isExpression = entry.key === 'key' && map.parent?.key === 'matchExpressions';
  const holder = isExpression ? map.parent.parent : map.parent;
  const key = isExpression ? 'matchLabels' : map.key;
  const outer = holder && schemaField(schema, holder);
  const field = outer && fieldBelow(schema, outer, key);
  const gather = field && rowFor(LABEL_REFERENCES, field);
  if (!gather) return undefined;
  const maps = await gather(all.referrer(holder));
  return { selector: key === 'matchLabels' ? holder : map, maps, isExpression };
}

async function labelLinks(
  all: Manifests,
  from: YamlEntry,
  isTyped: boolean,
): Promise<readonly Link[]> {
  const around = await selectorAround(all, from);
  if (!around) return [];
  const { selector, maps, isExpression } = around;
  const key = isExpression ? from.value : from.key;
  const link = (to: YamlEntry, state: Link['state']): Link => {
    const is = templatePath(scalarAt(rootOf(to), 'kind')) ? 'podLabel' : 'label';
    return { from, to, is, state };
  };
  const selected = maps.filter((labels) => selectsLabels(selector, [labels]));
  if (selected.length > 0 || isExpression)
    return selected
      .flatMap((labels) => entryAt(labels, key) ?? [])
      .map((to) => link(to, 'matches'));
  if (isTyped) {
    const begun = maps
      .flatMap(({ children }) => children)
      .filter((to) =>
        `${to.key}=${to.value}`.startsWith(from.value ? `${key}=${from.value}` : key),
      );
    return sole(begun).map((to) => link(to, 'begun'));
  }
  // A workload that does not select its own Pods is rejected, so it never has a problem.
  const meant =
    all.get(all.problemAt(from, entryPath(from))?.other ?? '') ??
    (selector.key === 'selector' && rootOf(from));
  const labels = maps.find((map) => rootOf(map) === meant);
  const unused = (labels?.children ?? []).filter((label) => !entryAt(from.parent, label.key));
  const to =
    entryAt(labels, key) ?? unused.find(({ value }) => value === from.value) ?? sole(unused)[0];
  // An alias or a template's placeholder may resolve to the right value.
  if (!to || [from, to].some(({ value }) => !/^\w/.test(value))) return [];
  return [link(to, to.key === key && to.value === from.value ? 'matches' : 'differs')];
}

function meaningOf(from: YamlEntry, to: YamlEntry): Link['is'] {
  const list = to.parent?.parent?.key;
  if (from.key === 'key') return 'key';
  if (to.key === 'port' || to.key === 'containerPort') return to.key;
  if (list === 'ports') return 'portName';
  if (list === 'listeners') return 'listener';
  return to.parent?.parent === rootOf(to) ? 'name' : 'volume';
}

type Target = Pick<Link, 'to' | 'is'>;

/** Declaring a port does not open it, so the sockets of running Pods replace what is declared. */
async function withSockets(all: Manifests, from: YamlEntry, declared: readonly Target[]) {
  const own = templates([rootOf(from)]);
  const pods = own.length > 0 ? own : await selectedPods(all.referrer(from.parent!));
  return pods.map(rootOf).flatMap((root): readonly Target[] => {
    const numbers = declared.filter(({ to, is }) => is === 'containerPort' && rootOf(to) === root);
    const sockets = all.socketsOf(root);
    if (sockets.length === 0) return numbers;
    return sockets.map((port) => ({
      is: 'socket',
      to: numbers.find(({ to }) => to.value === port)?.to ?? asEntry(port, 'containerPort', root),
    }));
  });
}

/** Returns the links from an entry, if it refers to something. One that `isTyped` is never wrong. */
export async function linksFrom(
  all: Manifests,
  from: YamlEntry,
  isTyped: boolean,
): Promise<readonly Link[]> {
  const { schema } = all.sources;
  const map = from.parent!;
  const outer = schemaField(schema, map);
  const isDefault =
    outer?.struct === 'ServicePort' && from.key === 'port' && !entryAt(map, 'targetPort');
  const key = isDefault ? 'targetPort' : from.key;
  const field = outer && fieldBelow(schema, outer, key);
  // The schema of Gateway API loads only for the open file, but its structs are named by their key.
  const isRoute = scalarAt(rootOf(from), 'apiVersion').startsWith(GATEWAY_GROUP);
  const gather = field
    ? rowFor(REFERENCES, field)
    : isRoute && REFERENCES[`${map.parent?.key}.${key}`];
  if (!gather) return labelLinks(all, from, isTyped);
  const written = (await gather(all.referrer(map))).map((to) => ({ to, is: meaningOf(from, to) }));
  const isNumber = POD_PORT.test(field?.id ?? '') && /^\d*$/.test(from.value);
  const targets = isNumber ? await withSockets(all, from, written) : written;
  const where = (state: Link['state'], fits: (text: string, target: Target) => boolean) =>
    targets
      .filter(
        (target) => referredText(from, target.to) && fits(referredText(from, target.to), target),
      )
      .map((target): Link => ({ ...target, from, state }));
  const matching = where('matches', (text) => text === from.value);
  if (matching.length > 0) return matching;
  if (isTyped) return isDefault ? [] : sole(where('begun', (text) => text.startsWith(from.value)));
  const problem = all.problemAt(from, [...entryPath(map), key]);
  if (!problem) return [];
  const meant = repairedValues(problem).map(({ value }) => value);
  const repaired = where('differs', (text) => meant.includes(text));
  const offered = where('differs', (_, { is }) => is === 'socket' || is === 'port');
  const settings = (problem.counterparts ?? [])
    .flatMap((other) => entryAt(all.get(other.object), ...other.field) ?? [])
    .filter((to) => to.value !== '' && to.parent !== map)
    .map((to): Link => ({ from, to, is: 'setting', state: 'differs' }));
  return [...(repaired.length > 0 ? repaired : offered), ...settings];
}
