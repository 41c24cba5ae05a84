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

/** The images and containers of `docker`, newest first. Plain immutable data. */
export interface DockerState {
  readonly images: readonly StoredImage[];
  readonly containers: readonly DockerContainer[];
}

/** The state before the first use. */
export const NO_DOCKER: DockerState = { images: [], containers: [] };

/** The prefix of the runtime's Pods that the kubelet ignores. */
export const DOCKER_UID = 'docker-';
