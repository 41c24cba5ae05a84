import type { EditorFile } from '../../base/stores/editorStore.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import type { Hop } from '../../base/story/Hop.ts';

/** Offers a next step once the story of an Apply has reached its result. */
export interface Guide {
  /** Is true while the guide's own action and its story go on. */
  readonly busy: boolean;
  /** Returns whether the guide itself has applied a file. */
  wrote?(file: EditorFile): boolean;
  /** Returns whether a hop reports the result. */
  opensAt(hop: Hop): boolean;
  /** Returns whether the map shows the result. */
  isDue(): boolean;
  /** Returns the scene; `dismiss` closes it for good. */
  scene(dismiss: () => void): Scene;
}
