import type { Container } from '../engine/api/core/pod/containerFields.ts';
import { standInText } from '../engine/api/core/pod/standIn.ts';
import { templateOf } from '../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../engine/api/meta/ObjectMeta.ts';
import type { ImageNote } from '../protocol/imageAnswers.ts';
import type { Workstation } from './Workstation.ts';

/** The images that each terminal has already looked up. */
const announced = new WeakMap<Workstation, Set<string>>();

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
      `note: ${image} is assumed to contain ${program}; without that file, the real container would not start\n`,
    );
  // The probes of a script that the shell runs are not assumed.
  if (/(?:^|\/)(?:(?:ba|a)?sh|sleep)$/.test(program)) return notes;
  if (probes.some((probe) => probe?.exec))
    notes.push(
      `note: the exec probes of container ${name} are assumed to pass. To run them, give the Pod the annotation "kubarium/stand-in: probes=run"\n`,
    );
  if (probes.some((probe) => probe?.httpGet))
    notes.push(
      `note: the stand-in for ${image} answers HTTP probes with 200, even where the real program would fail them\n`,
    );
  return notes;
}

/** No registry is asked, so a failed pull is also a guess. */
function pullNote({ kind, image, meant }: ImageNote): string {
  if (kind === 'noTag')
    return `note: pulling ${image} will fail, because the simulated registry does not list this tag. If the real one has it, use a similar tag here\n`;
  if (kind === 'slip')
    return `note: pulling ${image} will fail, because its name is assumed to be a typo for ${meant}\n`;
  return kind === 'private'
    ? `note: ${image} is assumed to be private. With a Secret for its registry in imagePullSecrets (any password), it runs as a stand-in\n`
    : '';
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
  const notes = (await w.order?.({ ask: 'imageNotes', images })) ?? [];
  const standIns = notes.flatMap(({ kind, image }) => (kind === 'standIn' ? image : []));
  const names = standIns.filter((image) => !known.has(image)).join(', ');
  for (const image of images) known.add(image);
  const isPlayed = ({ image = '' }: Container): boolean => standIns.includes(image);
  const apiClients = created
    .filter((object) => (templateOf(object)?.spec?.serviceAccountName ?? 'default') !== 'default')
    .filter((object) => undescribedContainers(object).some(isPlayed))
    .map(({ metadata }) => metadata?.name)
    .join(', ');
  return [
    names &&
      `note: a stand-in replaces the program of ${names}. It starts and passes probes, but does not work or fail as the real one would\n`,
    ...notes.map(pullNote),
    ...containers.filter(isPlayed).flatMap(assumptionsOf),
    apiClients &&
      `note: a stand-in does not use the Kubernetes API, so any objects that ${apiClients} would create will be missing\n`,
  ];
}
