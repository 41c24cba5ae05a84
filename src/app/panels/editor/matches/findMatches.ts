import type { MatchingPart } from '../../../base/stores/matchStore.ts';
import { entriesBelow, entryAt, entryPath, rootOf, type YamlEntry } from '../writing/scanYaml.ts';
import { concernsHosts, hostLinks } from './hostLinks.ts';
import type { Link } from './Link.ts';
import { linksFrom } from './linksFrom.ts';
import { Manifests, type MatchSources } from './Manifests.ts';
import { differenceIn, type Mark, markOf } from './Mark.ts';
import { backendAround, partsOf } from './partsOf.ts';

/** A place in the open file, counted from 0. */
interface Caret {
  readonly line: number;
  readonly column: number;
  readonly isTyping: boolean;
}

/** Each of these entries costs a search through all objects. */
const FOLLOWED_MAX = 100;
const LINKS_MAX = 50;

/** With the caret on one of these keys, all values below it are matched. */
const HEADINGS =
  /^(?:(?:pod|label|node|namespace)Selector|selector|matchLabels|matchExpressions|labels)$/;

const isLeaf = ({ children }: YamlEntry): boolean => children.length === 0;

function objectAt({ open, sources }: Manifests, line: number) {
  if (open.length === 0) return undefined;
  const lines = sources.files[0]!.text.split('\n');
  const inDocument = open.filter(({ root }) => {
    const first = root.children[0]!.line;
    const between = lines.slice(Math.min(first, line) + 1, Math.max(first, line) + 1);
    return !between.some((text) => text.startsWith('---'));
  });
  return inDocument.findLast(({ root }) => root.children[0]!.line <= line) ?? inDocument[0];
}

/** Returns the values that the caret means. The one that it is on comes first. */
function valuesAt(root: YamlEntry, { line, column }: Caret): readonly YamlEntry[] {
  const inLine = entriesBelow(root).filter((entry) => entry.line === line);
  const nearest = inLine.findLast((entry) => entry.column <= column) ?? inLine[0];
  if (!nearest) return [];
  if (HEADINGS.test(nearest.key) && !isLeaf(nearest))
    return entriesBelow(nearest).filter(isLeaf).slice(0, LINKS_MAX);
  const entry = inLine.slice(inLine.indexOf(nearest)).find(isLeaf);
  const path = entryPath(entry ?? nearest);
  const list = path.indexOf('matchExpressions');
  const own = list < 0 ? entry : entryAt(root, ...path.slice(0, list + 2), 'key');
  return [...new Set([...(own ? [own] : []), ...backendAround(nearest)])];
}

async function linksFromAll(all: Manifests, entries: readonly YamlEntry[], typed?: YamlEntry) {
  const followed = entries.slice(0, FOLLOWED_MAX);
  return (await Promise.all(followed.map((from) => linksFrom(all, from, from === typed)))).flat();
}

/** Spelling only narrows the search here. Each entry that is left is followed by its meaning. */
async function linksTo(all: Manifests, targets: readonly YamlEntry[], own: YamlEntry) {
  const words = new Set(targets.flatMap(({ key, value }) => [key, value]));
  const troubled = new Set(all.sources.problems.map(({ object }) => all.get(object)));
  const possible = [...new Set([own, ...all.roots])].flatMap((root) =>
    entriesBelow(root).filter((entry) => {
      if (entry.value === '') return false;
      if (words.has(entry.value) || (root === own && entry.parent!.key === 'matchLabels'))
        return true;
      return troubled.has(root) && all.problemAt(entry, entryPath(entry));
    }),
  );
  return (await linksFromAll(all, possible)).filter(({ to }) => targets.includes(to));
}

async function linksAround(all: Manifests, values: readonly YamlEntry[], isTyping: boolean) {
  const [first] = values;
  if (!first) return [];
  const hosts = concernsHosts(first) ? hostLinks(all) : [];
  const outgoing = [
    ...(await linksFromAll(all, values, isTyping ? first : undefined)),
    ...hosts.filter(({ from }) => values.includes(from)),
  ];
  // A name or a key also shows its other references.
  const definitions = outgoing
    .filter(({ is, state }) => state === 'matches' && ['name', 'key', 'volume'].includes(is))
    .map(({ to }) => to);
  const targets = values.length > 1 ? values : [first, ...definitions];
  const incoming = [
    ...(await linksTo(all, targets, rootOf(first))),
    ...hosts.filter(({ to }) => targets.includes(to)),
  ];
  return [...outgoing, ...incoming]
    .filter(({ state }) => !isTyping || state !== 'differs')
    .slice(0, LINKS_MAX);
}

/** Returns the caret's object, and what must match the value at the caret: for the diagram and for the files. */
export async function findMatches(
  sources: MatchSources,
  caret: Caret,
): Promise<{ object: string; parts: readonly MatchingPart[]; marks: readonly Mark[] }> {
  const all = new Manifests(sources);
  const object = objectAt(all, caret.line);
  const values = object ? valuesAt(object.root, caret) : [];
  const marks = new Map<YamlEntry, Mark>();
  const parts = new Map<string, MatchingPart>();
  const links = await linksAround(all, values, caret.isTyping);
  // Naming only the first of several open ports would recommend it.
  const sockets = new Set(links.filter(({ is }) => is === 'socket').map(({ to }) => to.value));
  const otherEnd = (entry: YamlEntry, link: Link): Mark => {
    const mark = markOf(entry, link, all.objectOf(entry));
    return mark.is === 'socket' ? { ...mark, text: [...sockets].join(', ') } : mark;
  };
  const add = (entry: YamlEntry, opposite: YamlEntry, link: Link): void => {
    const owner = all.objectOf(entry);
    const isAtCaret = values.includes(entry) && entry.line === caret.line;
    const other = isAtCaret ? otherEnd(opposite, link) : undefined;
    if (!marks.has(entry)) marks.set(entry, { ...markOf(entry, link, owner), other });
    for (const part of entry === link.from && link.host ? [] : partsOf(entry)) {
      const differs = entry === link.from && differenceIn(part.text, link);
      const id = `${owner.key} ${part.is} ${part.text}`;
      parts.set(id, { ...parts.get(id), key: owner.key, ...part, ...(differs && { differs }) });
    }
  };
  for (const link of links) {
    if (link.state !== 'begun') add(link.from, link.to, link);
    add(link.to, link.from, link);
  }
  return { object: object?.key ?? '', parts: [...parts.values()], marks: [...marks.values()] };
}
