/**
 * Who may own the caption and the stage, highest rank first, and what each shows: a `scene` that the
 * page draws on the map or over it, `beats` that its view draws, a `note`, or the `story`.
 */
const RANKS = {
  /** Before or After of a finished task, which hides the live cluster. */
  result: 'note',
  /** A hop's scene, or one that the user opened. */
  scene: 'scene',
  /** A panel that hides the view, whose captions would describe something out of sight. */
  panel: 'story',
  /** An Apply that has sent nothing, or that was partly rejected. */
  refusal: 'note',
  /** The conclusion of Over time. */
  time: 'beats',
  /** A request in the view Application. */
  request: 'beats',
  /** The two pictures of the view Traffic. */
  path: 'beats',
  race: 'beats',
  /** One sentence in place of a long story. */
  summary: 'beats',
  /** The open cell of "Who may talk". */
  cell: 'note',
  rollout: 'beats',
  load: 'beats',
  /** The problem that the user went to. */
  problem: 'note',
  /** A lesson that shows the present state in place of the hops. */
  lesson: 'story',
  /** The owner while there is no claim. */
  story: 'story',
} as const;

export type Owner = keyof typeof RANKS;

/** The owners that show a kind of content. */
export type OwnerOf<Shows> = { [O in Owner]: (typeof RANKS)[O] extends Shows ? O : never }[Owner];

/** Returns whether an owner draws its beats itself, and so takes the presses in place of the story. */
export function drawsBeats(owner: Owner): owner is OwnerOf<'beats'> {
  return RANKS[owner] === 'beats';
}

/** Holds one claim for each owner. */
export class Claims<Claim extends { readonly owner: Owner }> {
  readonly #held = new Map<string, Claim>();
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  /** The claims by rank. The first is shown, and the others wait. */
  get ranked(): readonly Claim[] {
    return Object.keys(RANKS).flatMap((owner) => this.#held.get(owner) ?? []);
  }

  /** Adds a claim in place of its owner's last. Returns its release, which ends no other claim. */
  add(claim: Claim): () => void {
    this.#held.set(claim.owner, claim);
    this.#changed();
    return () => {
      if (this.#held.get(claim.owner) !== claim) return;
      this.#held.delete(claim.owner);
      this.#changed();
    };
  }
}
