import type { CauseKind } from '../../../engine/startup/ProgramFailure.ts';

/** A way to break a component and to mend it by commands of the terminal. `{node}` represents a machine's name. */
export interface UsualFault {
  readonly id: string;
  /** The program's name, or `certificates`. */
  readonly component: string;
  readonly title: { readonly en: string; readonly ko: string };
  /** The role of the machine that `{node}` must name. */
  readonly on: 'control-plane' | 'worker';
  /** The fault has an effect only with this Pod network, so the cluster is switched to it first. */
  readonly backend?: 'vxlan';
  readonly breaks: readonly string[];
  readonly mends: readonly string[];
  readonly symptom: {
    readonly command: string;
    /** A part of the command's output, which is there while the fault holds and not otherwise. */
    readonly shows: string;
    /** The longest wait for it to appear or to go; 60 when absent. */
    readonly seconds?: number;
  };
  /** The kind of the `ProgramFailure` that it leaves, if it leaves one. */
  readonly cause?: CauseKind;
  /** No program reports it, so the diagnosis names no component for it and it is set as no puzzle. */
  readonly isSilent?: true;
}

/** Returns a command or a symptom of a fault for a machine. */
export function forNode(text: string, node: string): string {
  return text.replaceAll('{node}', node);
}
