/** What happens to an image name that the catalogue lacks. */
export interface ImageNote {
  readonly image: string;
  readonly kind: 'standIn' | 'private' | 'slip' | 'noTag' | 'missing';
  /** For a slip: the repository that was probably meant. */
  readonly meant?: string;
}

/** The ports of a running container. */
export interface ContainerView {
  /** `80`, `127.0.0.1:9000` */
  readonly listening: readonly string[];
  /** Its stand-in is assumed to listen on the port that is called. */
  readonly anyPort?: true;
  /** Ports that its spec declares and on which no process listens. */
  readonly closed: readonly number[];
}
