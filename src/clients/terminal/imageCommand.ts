import { descriptionKeys, responseText } from '../../engine/api/core/pod/descriptionText.ts';
import { shortImageName } from '../../engine/api/core/pod/ownCode.ts';
import { ToolError } from '../../engine/shell/ToolError.ts';
import type { ImageEntry } from '../../protocol/imageAnswers.ts';
import type { ProgramIo } from './AsyncPrograms.ts';
import type { SendOrder } from './Clusters.ts';
import type { Completions } from './completions.ts';
import { matching } from './completions.ts';

const HELP = `Describe what an image and tag does, without changing your manifests.

image set IMAGE OPTION...  replace its description and restart its containers
image unset IMAGE...       remove its description
image ls [IMAGE...]        list the descriptions

start=20s        needs 20 seconds of CPU time before it listens
delay=200ms      waits before each response
cpu=50ms         uses CPU time for each request
threads=4        can use up to 4 cores at once
/healthz=503     returns a status for a path (/api/* matches a prefix)
/=200:"Hi all"   returns a status and a text
/env=settings    shows its environment variables and mounted files
fail=1m          returns 500 for every request after a minute
exit=1           crashes at startup, or later if you add after=30s
memory=200Mi     uses this much memory at startup
grow=10Mi/m      leaks memory
stop=ignore      ignores the stop signal (or: drain, exit)
tag=missing      cannot be pulled (or: exists)
pull=node        is pulled with the nodes' own credentials, as on EKS
listen=80,443    listens on these ports (or: none)
calls=db:5432    calls these hosts for each request (or: none)
needs=DB_URL     crashes without these environment variables
probes=run       runs exec probes instead of assuming that they pass

Example: image set shop/web:v2 after=30s exit=1
`;

/** The options whose values are fixed. */
const CHOICES = [
  'stop=drain',
  'stop=exit',
  'stop=ignore',
  'tag=missing',
  'tag=exists',
  'pull=node',
  'probes=run',
];

type Verb = (args: readonly string[], order: SendOrder, io: ProgramIo) => Promise<void>;

const usageError = (text: string) => new ToolError(`${text} (see "image help")`, 2);

/** The shell has removed the quotes around a response's text. */
function requoted(argument: string): string {
  const [, head, text] = /^(\/[^\s=]*=\d+:)([^"].*)$/s.exec(argument) ?? [];
  return text ? head + responseText(text) : argument;
}

async function store(order: SendOrder, image: string, description: string): Promise<void> {
  await order({ ask: 'command', command: { do: 'describeImage', image, description } }).catch(
    (error: Error) => {
      throw new ToolError(error.message);
    },
  );
}

/** Returns a pulled image whose name differs only in its registry or owner. A new tag of a pulled image is no mistake. */
async function likelyImage(
  order: SendOrder,
  { image, repository, tag }: ImageEntry,
): Promise<string | undefined> {
  const namesakes = (await order({ ask: 'imageEntries' })).filter(
    (entry) =>
      entry.isDescribable &&
      entry.isPulled &&
      shortImageName(entry.image) === shortImageName(image),
  );
  if (namesakes.some((entry) => entry.repository === repository)) return undefined;
  return namesakes.find((entry) => entry.tag === tag)?.image;
}

const set: Verb = async ([image, ...options], order, { out, err }) => {
  const description = options.map(requoted).join(' ').trim();
  if (!image || !description) throw usageError('name an image and at least one option');
  const [old] = await order({ ask: 'imageEntries', images: [image] });
  await store(order, image, description);
  out(`image ${image} described${old?.description ? ` (was: ${old.description})` : ''}\n`);
  const meant = old && (await likelyImage(order, old));
  if (meant) err(`hint: no container runs ${image}. Did you mean ${meant}?\n`);
};

const unset: Verb = async (images, order, { out }) => {
  if (images.length === 0) throw usageError('name an image');
  const plain = (await order({ ask: 'imageEntries', images })).find((entry) => !entry.description);
  if (plain) throw new ToolError(`${plain.image} has no description (see "image ls")`);
  for (const image of images) {
    await store(order, image, '');
    const [left] = await order({ ask: 'imageEntries', images: [image] });
    out(
      left?.description
        ? `${image} uses the description of its tag\n`
        : `description of ${image} removed\n`,
    );
  }
};

const list: Verb = async (images, order, { out, err }) => {
  const entries = await order({ ask: 'imageEntries', ...(images.length > 0 && { images }) });
  const rows = [
    { image: 'IMAGE', description: 'DESCRIPTION' },
    ...entries.filter((entry) => entry.description),
  ];
  const width = Math.max(...rows.map(({ image }) => image.length));
  if (rows.length === 1) err('No descriptions found.\n');
  else
    out(rows.map(({ image, description }) => `${image.padEnd(width)}   ${description}\n`).join(''));
};

const VERBS = new Map(Object.entries({ set, unset, rm: unset, remove: unset, ls: list, list }));

/** Runs the command `image`, which sets, lists and removes the descriptions of images. */
export async function imageCommand(
  args: readonly string[],
  order: SendOrder | undefined,
  io: ProgramIo,
): Promise<number> {
  const [name = 'help', ...rest] = args;
  const verb = VERBS.get(name);
  if (name === 'help' || args.includes('--help') || args.includes('-h')) io.out(HELP);
  else if (!verb) throw usageError(`unknown command "${name}"`);
  else if (order) await verb(rest, order, io);
  else throw new ToolError('images can be described only in a simulated cluster');
  return 0;
}

/** Completes the last word of a line that starts with `image`. */
export async function completeImageCommand(
  line: string,
  order: SendOrder | undefined,
): Promise<Completions> {
  const [, ...words] = line.split(/\s+/);
  const typed = words.pop()!;
  if (words.length === 0) return matching(typed, ['set', 'unset', 'ls', 'help']);
  const isSet = words[0] === 'set';
  if (isSet && words.length > 1)
    return matching(
      typed,
      typed.includes('=') ? CHOICES : descriptionKeys().map((key) => `${key}=`),
    );
  const entries = (await order?.({ ask: 'imageEntries' })) ?? [];
  const offered = entries.filter((entry) => (isSet ? entry.isDescribable : entry.description));
  return matching(
    typed,
    offered.map(({ image }) => image),
  );
}
