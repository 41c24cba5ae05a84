import type { BuiltImage } from '../../../engine/api/DockerCall.ts';
import { readTree, writeTree } from '../../../engine/shell/fileSets.ts';
import { baseName } from '../../../engine/shell/paths.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Member } from '../../../engine/shell/tools/files/tarFormat.ts';
import { readArchive, writeArchive } from '../../../engine/shell/tools/files/tarFormat.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { DockerRun, DockerVerb } from './DockerRun.ts';
import { call, counted, DaemonError } from './DockerRun.ts';
import { ensureImage, tagImage } from './images.ts';
import { fileNode } from '../../../engine/shell/fileNodes.ts';

/** The only member of the archive of `save`. */
const MANIFEST = 'manifest.json';

interface SavedImage {
  readonly RepoTags: readonly string[];
  readonly Image: BuiltImage;
}

function emit(run: DockerRun, path: string | undefined, members: readonly Member[]): void {
  if (path === undefined) run.out(writeArchive(members));
  else run.files.write(path, writeArchive(members));
}

function parseSaved(archive: string): readonly SavedImage[] {
  const text = readArchive(archive).find(({ path }) => path === MANIFEST)?.node.text ?? '';
  try {
    return (JSON.parse(text) as SavedImage[]).map(({ RepoTags, Image }) => ({
      RepoTags: RepoTags.map(String),
      Image: { ...Image, id: Image.id },
    }));
  } catch {
    throw new NotModelled('archives other than those of "docker save" in this terminal');
  }
}

async function loadArchive(run: DockerRun, archive: string): Promise<readonly string[]> {
  const names: string[] = [];
  for (const { RepoTags, Image: image } of parseSaved(archive)) {
    await call(run, 'load', { image });
    for (const name of RepoTags) names.push(await tagImage(run, image.id, name));
    if (RepoTags.length === 0) names.push(`sha256:${image.id}`);
  }
  return names;
}

/** `minikube image load` and `kind load`, for images and archives. */
export const loadIntoNodes: DockerVerb = async (run) => {
  const o = parseOptions(run.args, 'n|name= nodes= overwrite? daemon');
  const nodes = o.values('nodes').flatMap((list) => list.split(','));
  for (const name of counted(o.operands, 1, Infinity)) {
    const isArchive = name.endsWith('.tar');
    if (!isArchive) await ensureImage(run, name);
    for (const ref of isArchive ? await loadArchive(run, run.files.read(name)) : [name])
      await call(run, 'loadIntoNodes', { ref, ...(nodes.length > 0 && { nodes }) });
    if (!isArchive && !/:(?!latest$)[^/]+$/.test(name))
      run.err(
        'hint: by default, an image tagged "latest" is always pulled from its registry. To use the image you loaded, set imagePullPolicy to IfNotPresent or Never\n',
      );
  }
};

/** `save`. */
export const save: DockerVerb = async (run) => {
  const o = parseOptions(run.args, 'o|output= format= q|quiet');
  const saved: SavedImage[] = [];
  for (const ref of counted(o.operands, 1, Infinity)) {
    const { tags } = await call(run, 'image', { ref });
    const RepoTags = tags.filter((tag) => `/${tag}:`.includes(`/${ref}:`));
    saved.push({ RepoTags, Image: await call(run, 'save', { ref }) });
  }
  emit(run, o.value('o'), [{ path: MANIFEST, node: fileNode(JSON.stringify(saved)) }]);
  run.err(
    'not modelled: the Docker and OCI archive formats. You can load this archive only in Kubarium\n',
  );
};

/** The verbs that copy images and files. */
export const ARCHIVE_VERBS: Readonly<Record<string, DockerVerb>> = {
  'save, image save': save,
  async 'load, image load'(run) {
    const path = parseOptions(run.args, 'i|input= q|quiet').value('i');
    for (const name of await loadArchive(run, path ? run.files.read(path) : run.stdin))
      run.out(`Loaded image: ${name}\n`);
  },
  async export(run) {
    const o = parseOptions(run.args, 'o|output=');
    const files = await call(run, 'read', { ref: counted(o.operands, 1)[0]!, path: '/' });
    const members = Object.entries(files).map(([path, node]) => ({
      path: path.slice(1) + (node.kind === 'directory' ? '/' : ''),
      node,
    }));
    emit(run, o.value('o'), members.slice(1));
    run.err('not modelled: programs and libraries. The archive contains only the other files\n');
  },
  async cp(run) {
    const [from, to] = counted(parseOptions(run.args, 'q|quiet').operands, 2).map((word) => {
      const [, ref, path = word] = /^(\w[^/:]*):(.*)/.exec(word) ?? [];
      return { ref, path };
    });
    if (!from!.ref === !to!.ref)
      throw new ToolError('exactly one path must be that of a container');
    const { ref, path } = from!;
    const files = ref ? await call(run, 'read', { ref, path }) : readTree(run.files, path);
    if (!files['']) throw new DaemonError(`Could not find the file ${path}`);
    const target = { path: to!.path, name: baseName(path) };
    if (to!.ref) await call(run, 'write', { ...target, ref: to!.ref, files, owner: '' });
    else writeTree(run.files, files, { ...target, uid: 0, gid: 0 });
  },
};
