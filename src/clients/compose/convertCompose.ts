import type { Conversion, ConvertedObject, Lines, Remark, Surroundings } from './Conversion.ts';
import { ComposeError } from './Conversion.ts';
import { ComposeFile } from './read/ComposeFile.ts';
import { quoted } from './read/quoted.ts';
import { manifestText } from './write/manifestText.ts';
import { noteLeftOut, noteTheRest } from './write/noteTheRest.ts';
import { planPod } from './write/podSpec.ts';
import { portsOf, servicesOf } from './write/ports.ts';
import type { Made, Project } from './write/Project.ts';
import { projectOf } from './write/projectOf.ts';
import { runsOnce, workloadOf } from './write/workload.ts';

const OVERRIDES = ['compose', 'docker-compose'].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);

/** Returns the objects of each service, with the lines that they are made from. */
function objectsOf(project: Project): readonly ReadonlyMap<Made, readonly Lines[]>[] {
  // All Pods are read first: their settings say which ports of other services they call.
  const plans = project.members.map((member) => planPod(project, member));
  return project.members.map((member, i) => {
    const { usualImage, spec } = plans[i]!;
    const isJob = runsOnce(project, member);
    const ports = portsOf(project, member, isJob ? undefined : usualImage);
    const from = ['ports', 'expose'].flatMap((key) => member.item.get(key) ?? []);
    const services = isJob && ports.length === 0 ? [] : servicesOf(project, member, ports);
    return new Map<Made, readonly Lines[]>([
      [workloadOf(project, member, spec(ports)), []],
      ...services.map((service) => [service, from] as const),
      ...member.uses,
    ]);
  });
}

function noteUnused({ file, members, shared }: Project): void {
  for (const section of ['volumes', 'secrets', 'configs'])
    for (const entry of file.root.get(section)?.entries() ?? [])
      if (!shared.has(`${section} ${entry.key}`))
        noteLeftOut(file, entry, { en: 'no service uses it.', ko: '쓰는 서비스가 없습니다.' });
  for (const { item } of members) noteTheRest(file, item);
  noteTheRest(file, file.root);
}

/** Compose adds an override file by itself, unless it is told which files to read. */
function noteOverride(file: ComposeFile, { name }: Surroundings): void {
  if (name === undefined || file.listed.length > 0) return;
  const override = OVERRIDES.find((other) => other !== name && file.find(other) !== undefined);
  if (!override) return;
  const setting = quoted(`COMPOSE_FILE=${name}:${override}`);
  file.leftOut(file.root, {
    en: `**${quoted(override)} is left out.** To merge it with this file, put ${setting} in \`.env\`.`,
    ko: `**${quoted(override)}[은/는] 빠집니다.** 이 파일과 합치려면 \`.env\`에 ${setting}[을/를] 적으세요.`,
  });
}

function convert(text: string, around: Surroundings): Conversion {
  const file = new ComposeFile(text, around);
  const project = projectOf(file);
  const byMember = objectsOf(project);
  noteUnused(project);
  noteOverride(file, around);
  const made = [...new Set(byMember.flatMap((objects) => [...objects.keys()]))];
  const texts = made.map(({ object }) => manifestText(object));
  let line = 1;
  const objects = made.map(({ object, purpose }, i): ConvertedObject => {
    const lines = { line, endLine: line + texts[i]!.split('\n').length - 1 };
    line = lines.endLine + 2;
    return { kind: object.kind, name: object.metadata.name, purpose, ...lines };
  });
  const linesOf = ({ line, endLine }: Lines): Lines => ({ line, endLine });
  const services = project.members.map(({ item, name }, i) => ({
    name,
    ...linesOf(item),
    ties: [...byMember[i]!].map(([object, from]) => ({
      object: made.indexOf(object),
      from: from.map(linesOf),
    })),
  }));
  return {
    manifests: `${texts.join('\n---\n')}\n`,
    objects,
    services,
    notes: file.notes,
    unset: [...file.unsetNames],
  };
}

/** Converts a Compose file into manifests, or returns its first mistake. */
export function convertCompose(
  text: string,
  around: Surroundings,
): Conversion | { readonly mistake: Remark } {
  try {
    return convert(text, around);
  } catch (error) {
    if (error instanceof ComposeError) return { mistake: error.remark };
    throw error;
  }
}

/** Returns the files that `COMPOSE_FILE` lists in a folder. A mistake in `.env` is left to the conversion. */
export function filesListedIn(around: Surroundings): readonly string[] {
  try {
    return new ComposeFile('services: {any: {}}', around).listed;
  } catch (error) {
    if (error instanceof ComposeError) return [];
    throw error;
  }
}
