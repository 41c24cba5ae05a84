import { create } from 'zustand';
import type { Recording } from './Recording.ts';

/** The result of the last action in the strip. */
export interface Notice {
  readonly text: string;
  readonly tone?: 'warning' | 'error' | undefined;
}

interface State {
  readonly recording: Recording | undefined;
  /** The versions that Undo and Redo lead to, the nearest last. Undefined is an empty strip. */
  readonly undoable: readonly (Recording | undefined)[];
  readonly redoable: readonly (Recording | undefined)[];
  readonly notice: Notice | undefined;
}

/** The lecture that is being recorded. `recordingStore.ts`, which the player does not need, loads and changes it. */
export const useRecording = create<State>(() => ({
  recording: undefined,
  undoable: [],
  redoable: [],
  notice: undefined,
}));

/** Shows a recording, and removes the notice about the change before. */
export function showVersions(versions: Partial<Omit<State, 'notice'>>): void {
  useRecording.setState({ ...versions, notice: undefined });
}

/** Replaces the versions without a change by the teacher, so the notice stays. */
export function amendVersions(versions: Omit<State, 'notice'>): void {
  useRecording.setState(versions);
}

/** Shows a notice in the strip, or none. */
export function showNotice(notice: Notice | undefined): void {
  useRecording.setState({ notice });
}
