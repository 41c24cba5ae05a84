import type { ProjectFiles } from '../../../../course/lessons/project.ts';
import { objectAddress } from '../../../../protocol/objectAddress.ts';
import type { Translate } from '../../../base/kit/translate.ts';
import type { TaskButton } from '../../../base/stores/lessonStore.ts';
import { buttonCommands } from './buttonCommands.ts';
import { certificateCommands, definitionCommands, scriptCommands } from './extensionCommands.ts';
import type { Written } from './projectObjects.ts';
import { namesIn, objectsIn, valuesOf } from './projectObjects.ts';

/** `minikube tunnel` takes 8080 for the dashboard of Traefik. */
const FIRST_LOCAL_PORT = 8081;

/** What a kind needs on a real cluster. */
const DIFFERENT = ['Ingress', 'HorizontalPodAutoscaler', 'NetworkPolicy', 'Secret'] as const;

/** Returns where visitors arrive: the Service of an Ingress, or else the last Service or container with a port. */
function entranceOf(
  objects: readonly Written[],
  visit: string,
): readonly [target: string, port: number] | undefined {
  const routed = valuesOf('name', valuesOf('backend', objects));
  const ports = objects.flatMap(({ kind, name, object }) => {
    const isService = kind === 'Service';
    const [port] = valuesOf(isService ? 'port' : 'containerPort', object);
    const rank = isService ? 1 + Number(port === 80) + 2 * Number(routed.includes(name)) : 0;
    return typeof port === 'number' ? { target: `${kind.toLowerCase()}/${name}`, port, rank } : [];
  });
  const best = ports.sort((a, b) => a.rank - b.rank).at(-1);
  // A container need not declare the port that its lesson visits.
  const visited = objectAddress(visit);
  return best ? [best.target, best.port] : visited && [visited.host, visited.port];
}

/** Returns whether the files have a controller, and the object from which it makes what is visited. */
function makesVisited(files: ProjectFiles, objects: readonly Written[], visit: string): boolean {
  const name = objectAddress(visit)?.host.split('/')[1];
  return objects.some(({ kind }) => kind === 'Deployment') && namesIn(files).includes(name);
}

const inDefault = (objects: readonly Written[]): readonly Written[] =>
  objects.filter(({ namespace }) => namespace === 'default');

const commands = (...lines: readonly string[]): string => ['```sh', ...lines, '```'].join('\n');

function projectSteps(
  project: string,
  files: ProjectFiles,
  { local, visit, buttons }: { local: number; visit: string; buttons: readonly TaskButton[] },
  t: Translate<'project'>,
): readonly string[] {
  const all = objectsIn(files);
  const objects = inDefault(all);
  const definitions = definitionCommands(all);
  const canVisit = definitions.length === 0 || makesVisited(files, all, visit);
  const entrance = entranceOf(objects, canVisit ? visit : '');
  const waits = objects.flatMap(({ kind, name }) => {
    if (kind === 'Pod') return `kubectl wait --for=condition=Ready pod/${name} --timeout=5m`;
    return kind === 'Deployment' ? `kubectl rollout status deployment/${name}` : [];
  });
  // The folder's own controller creates this Deployment.
  if (definitions.length > 0 && entrance?.[0].startsWith('deployment/'))
    waits.push(
      `kubectl wait --for=create ${entrance[0]} --timeout=5m`,
      `kubectl rollout status ${entrance[0]}`,
    );
  const certificates = certificateCommands(all);
  const forward = entrance ? [`kubectl port-forward ${entrance[0]} ${local}:${entrance[1]}`] : [];
  const listed = entrance ? buttonCommands(buttons, entrance[0], local) : [];
  const requests = listed.flatMap(({ command }) => command ?? []);
  return [
    `## ${t('readme.run', { project })}`,
    commands(
      ...definitions,
      ...scriptCommands(project, files, all),
      `kubectl apply -f ${project}/`,
      ...certificates,
      ...waits,
      ...forward,
    ),
    ...(certificates.length > 0 ? [t('readme.webhook')] : []),
    ...(entrance ? [t('readme.open', { port: local })] : []),
    ...(requests.length > 0 ? [t('readme.buttons'), commands(...requests)] : []),
    ...listed.flatMap(({ label, command }) => (command ? [] : t('readme.noCommand', { label }))),
  ];
}

/** Returns the README that takes some projects to kind or minikube. `visits` and `buttons` are by project. */
export function realClusterSteps(
  projects: ReadonlyMap<string, ProjectFiles>,
  t: Translate<'project'>,
  visits: ReadonlyMap<string, string | undefined> = new Map(),
  buttons: ReadonlyMap<string, readonly TaskButton[]> = new Map(),
): string {
  const objects = inDefault([...projects.values()].flatMap(objectsIn));
  const kinds = new Set(objects.map(({ kind }) => kind));
  const differences = DIFFERENT.filter((kind) => kinds.has(kind)).map((kind) =>
    t(`readme.${kind}`),
  );
  const names = objects.map(({ kind, name }) => `${kind}/${name}`);
  const repeated = names.filter((name, n) => names.indexOf(name) < n);
  const paragraphs = [
    `# ${t('readme.title')}`,
    t('readme.install'),
    ...repeated.map((name) => t('readme.repeated', { name })),
    `## ${t('readme.create')}`,
    commands('kind create cluster'),
    t('readme.context'),
    commands('kubectl config current-context'),
    ...[...projects].flatMap(([project, files], n) =>
      projectSteps(
        project,
        files,
        {
          local: FIRST_LOCAL_PORT + n,
          visit: visits.get(project) ?? '',
          buttons: buttons.get(project) ?? [],
        },
        t,
      ),
    ),
    `## ${t('readme.different')}`,
    [t('readme.images'), ...differences].map((text) => `- ${text}`).join('\n'),
    `## ${t('readme.clean')}`,
    commands('kind delete cluster'),
    t('readme.deleted'),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
