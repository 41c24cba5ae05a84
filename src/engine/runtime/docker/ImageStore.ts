import type { BuiltImage, DockerApi, ImageRow, PushResult } from '../../api/DockerCall.ts';
import { NotModelled, ToolError } from '../../shell/ToolError.ts';
import { baseImage, withDigest } from '../images/builtImage.ts';
import { findImage } from '../images/catalogue.ts';
import { fullImageName, imageNameError, parseImageName, pinnedName } from '../images/imageName.ts';
import { digestOf } from '../images/imageDigest.ts';
import { isLocalHost, isPrivateName } from '../images/registry.ts';
import type { DockerRuntime } from './DockerRuntime.ts';
import type { StoredImage } from './DockerState.ts';
import { pushImage } from './push.ts';
import { pullFromRegistry } from './registries.ts';
import { describedTag } from '../described/describedImages.ts';
import type { Simulation } from '../../sim/Simulation.ts';

const IMAGES_MAX = 500;

function checkedName(name: string): string {
  const error = imageNameError(name);
  if (error !== undefined) throw new ToolError(error);
  return fullImageName(name);
}

/** The images of `docker`, which are separate from those of the nodes. Methods throw `ToolError`. */
export class ImageStore {
  readonly #runtime: DockerRuntime;
  readonly #sim: Simulation;

  constructor(sim: Simulation, runtime: DockerRuntime) {
    this.#sim = sim;
    this.#runtime = runtime;
  }

  get all(): readonly StoredImage[] {
    return this.#runtime.state.docker.images;
  }

  /** Returns the stored name for a reference. podman's builds have the prefix `localhost/`. */
  tagOf(ref: string): string | undefined {
    return [ref, `localhost/${ref}`]
      .map(fullImageName)
      .find((name) => this.all.some(({ tags }) => tags.includes(name)));
  }

  get(ref: string): StoredImage {
    const [tag, prefix] = [this.tagOf(ref), ref.replace(/^sha256:/, '')];
    const image = this.all.find(({ id, tags }) =>
      tag ? tags.includes(tag) : prefix.length > 2 && id.startsWith(prefix),
    );
    if (!image) throw new ToolError(`No such image: ${ref}`);
    return image;
  }

  /** Returns an image without its names. */
  content(ref: string): BuiltImage {
    const { tags: _, createdAt: __, ...image } = this.get(ref);
    return image;
  }

  /** Returns an image as it is listed. */
  row({ files: _, ...image }: StoredImage): ImageRow {
    const { pushes = [] } = this.#runtime.state.docker;
    const pushed = pushes.flatMap((push) => (push.image.id === image.id ? push.name : []));
    const pulled = image.history.length === 1 ? [image.from] : [];
    const pinned = [...pushed, ...pulled].map((name) => pinnedName(name, digestOf(image)));
    return { ...image, repoDigests: [...new Set(pinned)] };
  }

  /** Stores a new image and returns its ID. */
  add(content: Omit<BuiltImage, 'id'>, createdAt: number): string {
    return this.store(withDigest(content), createdAt);
  }

  /** Stores an image under the ID that it has, and returns that. */
  store(image: BuiltImage, createdAt = 0): string {
    if (this.all.some(({ id }) => id === image.id)) return image.id;
    if (this.all.length >= IMAGES_MAX) throw new NotModelled(`more than ${IMAGES_MAX} images`);
    this.#set([{ ...image, tags: [], createdAt }, ...this.all]);
    return image.id;
  }

  /** Gives an image a name of the user's choice, and returns the full name. */
  tag(ref: string, given: string, buildArgs?: readonly string[]): string {
    const [name, image] = [checkedName(given), this.get(ref)];
    this.#moveTag(name, image.id);
    if (name === image.from && image.history.length === 1) return name;
    const { state } = this.#runtime;
    const [digest, { namings = [] }] = [digestOf(image), state.docker];
    const args = buildArgs?.map(String) ?? namings.find((n) => n.digest === digest)?.buildArgs;
    const others = namings.filter((n) => n.name !== name || n.digest !== digest);
    const naming = { name, digest, ...(args && { buildArgs: args }) };
    state.docker = { ...state.docker, namings: [naming, ...others.slice(0, IMAGES_MAX)] };
    return name;
  }

  pull(ref: string, hasCredentials: boolean): ReturnType<DockerApi['pull']> {
    const name = checkedName(ref);
    const tag = describedTag(this.#sim, name);
    const { error, built } = pullFromRegistry(this.#sim, { image: name, hasCredentials, tag });
    if (error) throw new ToolError(error.text.replace(/^.*?: (?=failed to resolve)/, ''));
    const id = this.store(built ?? baseImage(name));
    this.#moveTag(name, id);
    return { name, id, isStandIn: !built && findImage(name).base === 'unknown' };
  }

  push(ref: string, hasCredentials: boolean | undefined): PushResult {
    const name = checkedName(ref);
    if (!this.tagOf(ref))
      throw new ToolError(`An image does not exist locally with the tag: ${ref}`);
    const image = this.content(ref);
    pushImage(this.#runtime, { name, image }, hasCredentials);
    const { registry, repository, tag } = parseImageName(name);
    const access = isLocalHost(registry) ? 'local' : isPrivateName(name) ? 'private' : 'public';
    return { registry, repository, tag, digest: digestOf(image), access };
  }

  remove(ref: string, force: boolean): ReturnType<DockerApi['removeImage']> {
    const [tag, { id, tags }] = [this.tagOf(ref), this.get(ref)];
    if (tag && tags.length > 1) {
      this.#untag([tag]);
      return { untagged: [tag], deleted: '' };
    }
    const user = this.#runtime.state.docker.containers.find(({ source }) => source.id === id);
    if (!force && (user || tags.length > 1)) {
      const reason = user
        ? `is being used by container ${user.id.slice(0, 12)}`
        : 'is referenced in multiple repositories';
      throw new ToolError(`conflict: unable to delete ${ref} (must be forced) - image ${reason}`);
    }
    this.#set(this.all.filter((image) => image.id !== id));
    return { untagged: tags, deleted: id };
  }

  #moveTag(name: string, id: string): void {
    this.#untag([name]);
    this.#set(this.all.map((i) => (i.id === id ? { ...i, tags: [...i.tags, name] } : i)));
  }

  #untag(names: readonly string[]): void {
    this.#set(this.all.map((i) => ({ ...i, tags: i.tags.filter((tag) => !names.includes(tag)) })));
  }

  #set(images: readonly StoredImage[]): void {
    const { state } = this.#runtime;
    state.docker = { ...state.docker, images };
  }
}
