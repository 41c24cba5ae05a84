import type { ImageRow } from '../../../engine/api/DockerCall.ts';
import { matchesPattern } from '../../../engine/shell/text/patterns.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { retiredImageNote } from '../retiredImageNote.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { call, counted, forEachRef, ignoreRefusal } from './DockerRun.ts';
import { printRows, shortId, shownName, since, sizeText } from './format.ts';
import { isLoggedIn, registryOf } from './login.ts';
import { imageBytes } from '../../../engine/api/DockerCall.ts';

const ONE_LAYER = 'not modelled: the layers of the base image. They are shown as a single layer\n';

function noteIfRetired(run: DockerRun, name: string): void {
  const note = retiredImageNote(name);
  if (note) run.err(note);
}

async function pullImage(run: DockerRun, ref: string) {
  const pulled = await call(run, 'pull', { ref, hasCredentials: isLoggedIn(run, ref) });
  if (pulled.isStandIn)
    run.err(`not modelled: ${ref} is not in the catalogue; its program is a stand-in\n`);
  noteIfRetired(run, pulled.name);
  return pulled;
}

/** Returns an image, which is pulled if it is missing. */
export async function ensureImage(run: DockerRun, ref: string): Promise<ImageRow> {
  const present = await call(run, 'image', { ref }).catch(ignoreRefusal);
  if (present?.history.length === 1) noteIfRetired(run, present.from);
  if (present) return present;
  run.err(run.isPodman ? `Trying to pull ${ref}...\n` : `Unable to find image '${ref}' locally\n`);
  const { id, name } = await pullImage(run, ref);
  if (!run.isPodman) run.err(`Status: Pulled ${shownName(run, name)}\n`);
  return call(run, 'image', { ref: id });
}

/** Names an image and returns the name as it is shown. After `minikube docker-env` the nodes get it too. */
export async function tagImage(
  run: DockerRun,
  ref: string,
  given: string,
  buildArgs?: readonly string[],
): Promise<string> {
  const name = await call(run, 'tag', {
    ref,
    name: run.isPodman && !registryOf(given) ? `localhost/${given}` : given,
    ...(buildArgs && { buildArgs }),
  });
  if (run.variables?.['MINIKUBE_ACTIVE_DOCKERD']) await call(run, 'loadIntoNodes', { ref: name });
  return shownName(run, name);
}

async function removeImage(run: DockerRun, ref: string, force: boolean): Promise<void> {
  const { untagged, deleted } = await call(run, 'removeImage', { ref, force });
  for (const name of untagged) run.out(`Untagged: ${shownName(run, name)}\n`);
  if (deleted) run.out(`Deleted: ${run.isPodman ? '' : 'sha256:'}${deleted}\n`);
}

/** Removes the images that no container uses: all, or those without a name. */
export async function pruneImages(run: DockerRun, all: boolean): Promise<void> {
  const used = new Set((await call(run, 'containers', {})).map((c) => c.imageId));
  for (const { id, tags } of await call(run, 'images', {})) {
    if (!used.has(id) && (all || tags.length === 0)) await removeImage(run, id, true);
  }
}

/** The verbs below `docker image`, by their names. */
export const IMAGE_VERBS: Readonly<Record<string, DockerVerb>> = {
  async 'images, image ls, image list'(run) {
    const o = parseOptions(run.args, 'a|all q|quiet digests format=');
    const [pattern = '*'] = o.operands;
    const rows = (await call(run, 'images', {})).flatMap((image) =>
      (image.tags.length > 0 ? image.tags : ['<none>:<none>']).flatMap((full) => {
        const name = shownName(run, full);
        const [, Repository = '', Tag = '<none>'] = /^([^@]*)(?:@.*|:([^@]*))$/.exec(name)!;
        const pinned = image.repoDigests.find((d) =>
          shownName(run, d).startsWith(`${Repository}@`),
        );
        const isWanted = [name, Repository].some(
          (text) => matchesPattern(pattern, text) || text.endsWith(`/${pattern}`),
        );
        const CreatedSince = image.createdAt ? `${since(run, image.createdAt)} ago` : 'N/A';
        return isWanted
          ? {
              Repository,
              Tag,
              Digest: pinned?.split('@')[1] ?? '<none>',
              ID: shortId(image.id),
              CreatedSince,
              Size: sizeText(imageBytes(image)),
            }
          : [];
      }),
    );
    printRows(
      run,
      o,
      {
        Repository: 'REPOSITORY',
        Tag: 'TAG',
        ...(o.has('digests') && { Digest: 'DIGEST' }),
        ID: 'IMAGE ID',
        CreatedSince: 'CREATED',
        Size: 'SIZE',
      },
      rows,
    );
  },
  async 'pull, image pull'(run) {
    const [ref = ''] = counted(parseOptions(run.args, 'q|quiet tls-verify?').operands, 1);
    const { name, id } = await pullImage(run, ref);
    run.out(`${run.isPodman ? id : name}\n`);
  },
  async 'tag, image tag'(run) {
    const [ref = '', name = ''] = counted(parseOptions(run.args, '').operands, 2);
    await tagImage(run, ref, name);
  },
  async 'rmi, image rm, image remove'(run) {
    const o = parseOptions(run.args, `f|force${run.isPodman ? ' a|all' : ''}`);
    const refs = o.has('a')
      ? (await call(run, 'images', {})).flatMap(({ id, tags }) => (tags.length > 0 ? tags : id))
      : counted(o.operands, 1, Infinity);
    return forEachRef(run, refs, (ref) => removeImage(run, ref, o.has('f')));
  },
  async 'history, image history'(run) {
    const o = parseOptions(run.args, 'no-trunc format=');
    const { id, history } = await call(run, 'image', { ref: counted(o.operands, 1)[0]! });
    const rows = history.toReversed().map(({ by, bytes }, i) => ({
      ID: i === 0 ? shortId(id) : '<missing>',
      CreatedBy: by.length > 45 && !o.has('no-trunc') ? `${by.slice(0, 44)}…` : by,
      Size: sizeText(bytes),
    }));
    printRows(run, o, { ID: 'IMAGE', CreatedBy: 'CREATED BY', Size: 'SIZE' }, rows);
    run.err(ONE_LAYER);
  },
  async 'image tree'(run) {
    const image = await call(run, 'image', { ref: counted(run.args, 1)[0]! });
    const layers = image.history.filter(
      ({ by, bytes }) => bytes > 0 || /^(?:RUN|COPY|ADD) /.test(by),
    );
    const lines = layers.map(
      ({ by, bytes }, i) =>
        `${i < layers.length - 1 ? '├' : '└'}── Size: ${sizeText(bytes).padStart(7)} ${by}\n`,
    );
    run.out(
      `Image ID: ${shortId(image.id)}\nTags:     [${image.tags.join(' ')}]\nSize:     ${sizeText(imageBytes(image))}\nImage Layers\n${lines.join('')}`,
    );
    run.err(ONE_LAYER);
  },
};
