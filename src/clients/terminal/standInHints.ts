import type { Container } from '../../engine/api/core/pod/containerFields.ts';
import { standInText } from '../../engine/api/core/pod/standIn.ts';
import { cloudOf } from '../../engine/api/helpers/cloudOf.ts';
import { templateOf } from '../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import type { ImageEntry, ImageNote } from '../../protocol/imageAnswers.ts';
import { retiredImageNote } from './retiredImageNote.ts';
import type { Workstation } from './Workstation.ts';
import { describeCommand } from '../../engine/api/core/pod/descriptionText.ts';

/** The images that each terminal has already looked up. */
const announced = new WeakMap<Workstation, Set<string>>();

/** Commands that the simulated shell runs in place of the image's program. */
const SHELL = /(?:^|\/)(?:(?:ba|a)?sh|sleep)$/;

/** For a manifest with more images, these are examples enough. */
const COMMANDS_MAX = 3;

function undescribedContainers(object: KubeObject): readonly Container[] {
  const { metadata, spec } = templateOf(object) ?? {};
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].filter(
    ({ name = '' }) => standInText(metadata?.annotations, name) === undefined,
  );
}

/** Returns the guesses on which an exercise about a container's command or probes would depend. */
function assumptionsOf(container: Container): readonly string[] {
  const { name, image, command: [program = ''] = [] } = container;
  const probes = [container.startupProbe, container.readinessProbe, container.livenessProbe];
  const isMounted = container.volumeMounts?.some((m) => program.startsWith(m.mountPath ?? ''));
  const notes: string[] = [];
  if (program.includes('/') && !/\/s?bin\//.test(program) && !isMounted)
    notes.push(
      `note: Kubarium assumes that ${image} contains ${program}. On a real cluster, the container will not start if that file is missing\n`,
    );
  // The probes of a script that the shell runs are not assumed.
  if (SHELL.test(program)) return notes;
  if (probes.some((probe) => probe?.exec))
    notes.push(
      `note: the exec probes of container ${name} are assumed to pass. To run them, give the Pod the annotation "kubarium/stand-in: probes=run"\n`,
    );
  if (probes.some((probe) => probe?.httpGet))
    notes.push(
      `note: the stand-in for ${image} responds to HTTP probes with status 200, even if the real application would fail them\n`,
    );
  return notes;
}

/** No registry is asked, so a failed pull is also a guess. */
function pullNote({ kind, image, meant }: ImageNote): string {
  if (kind === 'noTag')
    return `note: pulling ${image} will fail because the simulated registry does not have this tag. Check the spelling, or use a similar tag\n`;
  if (kind === 'slip')
    return `note: pulling ${image} will fail because the name looks like a typo. Did you mean ${meant}?\n`;
  return kind === 'private'
    ? `note: ${image} is assumed to be private. To run it as a stand-in, add a Secret for its registry to imagePullSecrets (any password works)\n`
    : '';
}

function cloudHint({ kind, image }: ImageNote): string {
  const cloud = kind === 'private' && cloudOf(image);
  const command = describeCommand(image, 'pull=node');
  return cloud
    ? `hint: on ${cloud}, nodes can pull it without a Secret. To assume that, run: ${command}\n`
    : '';
}

function retiredHints({ image, repository, tag, isAbsent }: ImageEntry): readonly string[] {
  const note = isAbsent ? '' : retiredImageNote(`${repository}:${tag}`);
  const command = describeCommand(image, 'tag=missing');
  return note ? [note, `hint: to make the pull fail here too, run: ${command}\n`] : [];
}

/** Announces each stand-in once, and says for each new workload what is assumed about it. */
export async function standInHints(
  w: Workstation,
  created: readonly KubeObject[],
  updated: readonly KubeObject[],
): Promise<readonly string[]> {
  const known = announced.get(w) ?? new Set();
  announced.set(w, known);
  const containers = [
    ...created.flatMap(undescribedContainers),
    ...updated.flatMap(undescribedContainers).filter(({ image = '' }) => !known.has(image)),
  ];
  const images = [...new Set(containers.map(({ image = '' }) => image))];
  if (images.length === 0) return [];
  const entries = (await w.order?.({ ask: 'imageEntries', images })) ?? [];
  const plain = entries.filter(({ description }) => description === '');
  const notes = ((await w.order?.({ ask: 'imageNotes', images })) ?? []).filter(
    ({ kind, image }) => kind === 'private' || plain.some((entry) => entry.image === image),
  );
  const standIns = notes.flatMap(({ kind, image }) => (kind === 'standIn' ? image : []));
  const isReplaced = ({ image, isPlaceholder }: ImageEntry): boolean =>
    standIns.includes(image) ||
    (isPlaceholder &&
      !notes.some((note) => note.image === image && !/^(?:oldFormat|removed)$/.test(note.kind)) &&
      containers.some((c) => c.image === image && !SHELL.test(c.command?.[0] ?? '')));
  const fresh = plain.filter(isReplaced).flatMap(({ image }) => (known.has(image) ? [] : image));
  const names = fresh.join(', ');
  for (const image of images) known.add(image);
  const isPlayed = ({ image = '' }: Container): boolean => standIns.includes(image);
  const apiClients = created
    .filter((object) => (templateOf(object)?.spec?.serviceAccountName ?? 'default') !== 'default')
    .filter((object) => undescribedContainers(object).some(isPlayed))
    .map(({ metadata }) => metadata?.name)
    .join(', ');
  return [
    names &&
      `note: Kubarium cannot run the code in ${names}, so it runs a stand-in program instead. The stand-in starts and passes probes, but does not behave like the real application\n`,
    ...fresh
      .slice(0, COMMANDS_MAX)
      .map(
        (image) => `hint: to make this version fail, run: ${describeCommand(image, 'exit=1')}\n`,
      ),
    ...notes.flatMap((note) => [pullNote(note), cloudHint(note)]),
    ...plain.flatMap(retiredHints),
    ...containers.filter(isPlayed).flatMap(assumptionsOf),
    apiClients &&
      `note: a stand-in does not use the Kubernetes API, so any objects that ${apiClients} would create will be missing\n`,
  ];
}
