import type { DockerApi } from '../../api/DockerCall.ts';
import { Files } from '../../shell/Files.ts';
import { readTree, writeTree } from '../../shell/fileSets.ts';
import { byteLength } from '../../go/bytes.ts';
import { ToolError } from '../../shell/ToolError.ts';
import type { Actor } from '../../sim/Actor.ts';
import { hashHex, hashValue } from '../../sim/hash.ts';
import { baseImage, isIntact, resolveUser } from '../images/builtImage.ts';
import { lineText } from '../containerLog.ts';
import { ContainerStore } from './ContainerStore.ts';
import type { DockerRuntime } from './DockerRuntime.ts';
import { runtimeOf } from './DockerRuntime.ts';
import { ImageStore } from './ImageStore.ts';
import { storeOnNode } from './nodeCache.ts';
import { isWithin } from '../../shell/paths.ts';
import { AS_ROOT, AssumedPaths } from '../build/AssumedPaths.ts';
import { resolvePath } from '../build/assumeStep.ts';
import { planLocalBuild } from '../build/planLocalBuild.ts';
import { completeBase } from '../build/completeBase.ts';
import type { FileNode } from '../../shell/FileSystem.ts';

const hashOf = (value: unknown): string => hashHex(hashValue(value));

function imageApi({ sim }: Actor, images: ImageStore) {
  return {
    images: () => images.all.map((image) => images.row(image)),
    image: ({ ref }) => images.row(images.get(ref)),
    pull: ({ ref, hasCredentials }) => images.pull(ref, hasCredentials),
    tag: ({ ref, name, buildArgs }) => images.tag(ref, name, buildArgs),
    removeImage: ({ ref, force }) => images.remove(ref, force),
    push: ({ ref, hasCredentials }) => images.push(ref, hasCredentials),
    emptyImage: () => images.add(baseImage('scratch'), 0),
    save: ({ ref }) => images.content(ref),
    load({ image }) {
      if (!isIntact(image)) throw new ToolError('the content does not match its digest');
      images.store(image);
    },
    loadIntoNodes({ ref, nodes }) {
      const [image, name] = [images.content(ref), images.tagOf(ref)];
      if (name === undefined)
        throw new ToolError(`${ref} is an ID; a Pod needs the name of the image`);
      const unknown = nodes?.find((node) => !sim.find(`${node}/containerd`)?.up);
      if (unknown !== undefined) throw new ToolError(`unknown or stopped node: "${unknown}"`);
      const loaded = { ...image, isLoaded: true };
      for (const actor of sim.actors) {
        const node = actor.up && runtimeOf(actor);
        if (!node || nodes?.includes(actor.machine) === false) continue;
        sim.changes(actor);
        storeOnNode(node, name, loaded);
      }
    },
  } satisfies Partial<DockerApi>;
}

/** Returns the operations of the container engine for one step. They throw `ToolError`. */
export function dockerApi(actor: Actor, runtime: DockerRuntime): DockerApi {
  const [images, containers] = [
    new ImageStore(actor.sim, runtime),
    new ContainerStore(actor, runtime),
  ];
  const instance = (ref: string) => containers.instance(containers.get(ref));
  const filesOf = (ref: string): Files =>
    new Files(runtime.files.of(instance(ref).id), AS_ROOT, actor.now);
  return {
    ...imageApi(actor, images),
    containers: () => containers.all.map((c) => containers.row(c)),
    container: ({ ref }) => containers.row(containers.get(ref)),
    create(options) {
      const image = images.content(options.image);
      const id = containers.create(options, image);
      if (options.isBuildStep && image.history.length === 1) completeBase(filesOf(id), image.from);
      return id;
    },
    planLocalBuild,
    assume({ ref, paths }) {
      const assumed = new AssumedPaths(runtime.programs.hostOf(instance(ref).id));
      return paths.flatMap((path) => assumed.assume(resolvePath('/', path)) ?? []);
    },
    start: ({ ref }) => containers.start(containers.get(ref)),
    remove({ ref, force }) {
      if (!force && instance(ref).state === 'running') {
        throw new ToolError(
          `cannot remove container "${ref}": container is running: stop the container before removing or force remove`,
        );
      }
      containers.remove(containers.get(ref));
    },
    logs: ({ ref }) =>
      runtime.processes.logOf(instance(ref).id).map((line) => ({ ...line, text: lineText(line) })),
    read: ({ ref, path }) => readTree(filesOf(ref), path),
    write({ ref, path, name, files, owner }) {
      const container = containers.get(ref);
      const user = resolveUser({ ...container.source, files: containers.layer(container) }, owner);
      if (typeof user === 'string') throw new ToolError(user);
      writeTree(filesOf(ref), files, { ...user, path, name });
    },
    commit({ ref, config, by, discarded = [] }) {
      const container = containers.get(ref);
      const { source } = container;
      const isDiscarded = (path: string): boolean => discarded.some((root) => isWithin(path, root));
      const files = Object.fromEntries<FileNode | null>([
        ...Object.entries(containers.layer(container)).filter(([path]) => !isDiscarded(path)),
        ...Object.entries(source.files).filter(([path]) => isDiscarded(path)),
      ]);
      let bytes = 0;
      for (const [path, file] of Object.entries(files)) {
        if (file && hashOf(file) !== hashOf(source.files[path] ?? null))
          bytes += byteLength(file.text) + (file.zeros ?? 0);
      }
      return images.add(
        { ...source, config, files, history: [...source.history, { by, bytes }] },
        actor.now,
      );
    },
  };
}
