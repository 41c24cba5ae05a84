import type { BuiltImage, ContainerOptions } from '../../api/DockerCall.ts';

/** A container of `docker`. The runtime has it as a Pod with the uid `DOCKER_UID + id`. */
export interface DockerContainer extends ContainerOptions {
  readonly id: string;
  readonly source: BuiltImage;
  readonly createdAt: number;
}

/** An image in the store of `docker`, with its full names. */
export interface StoredImage extends BuiltImage {
  readonly tags: readonly string[];
  readonly createdAt: number;
}

/** An image of `docker` on a node. */
export interface CachedImage extends BuiltImage {
  /** It was copied there without a registry. */
  readonly isLoaded?: boolean;
}

/** An image in a registry, with the full name under which it was pushed. */
export interface PushedImage {
  readonly name: string;
  readonly image: BuiltImage;
}

/** A full name that the user once gave to an image. */
export interface Naming {
  readonly name: string;
  readonly digest: string;
  /** See `DockerApi.tag`. */
  readonly buildArgs?: readonly string[];
}

/** The images and containers of `docker`, newest first. Plain immutable data. */
export interface DockerState {
  readonly images: readonly StoredImage[];
  readonly containers: readonly DockerContainer[];
  /** They outlast `docker rmi`, so that a removed image is not taken for a published one. */
  readonly namings?: readonly Naming[];
  /** The content of the simulated registries. For a local one, which has files, only its history. */
  readonly pushes?: readonly PushedImage[];
}

/** The state before the first use. */
export const NO_DOCKER: DockerState = { images: [], containers: [] };

/** The prefix of the runtime's Pods that the kubelet ignores. */
export const DOCKER_UID = 'docker-';
